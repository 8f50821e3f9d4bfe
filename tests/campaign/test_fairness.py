"""No shift is lost before the player can act, unless the briefing warns about the offer."""

import pytest

from capgame.game.config import configure_run
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.levels.paging import page_times
from capgame.levels.reference_plays import winning_offers
from capgame.sim.stepped import run_headless
from tests.support.sampling import level_names, sample_cases, soak_size

SOON_US = 2_000_000  # a probe, and a second to think


def lost_too_soon(level, offer, seed):
    """Return whether a budget or contract is already lost when the quickest response to the first page could come."""
    setting = configure_run(level, offer=offer, seed=seed)
    if level.drill and not page_times(setting.level):
        return False  # a scenario without a page allows no moves, and tests only the design
    session = Session(setting, traced=False)
    run_headless(session.timeline, lambda: session.advance(page_times(setting.level)[0] + SOON_US))
    return not all(service.judge.meters.tally.holds for service in session.services)


def unfair(name, nights):
    level = find_level(name)
    if not level.moves.allow:
        return []  # the choice of strategy is the only decision, and there may be no page
    offers = winning_offers(level) or [offer.name for offer in level.offers]
    seeds = [f"N{night}" for night in range(nights)]
    return [(offer, seed) for offer in offers for seed in seeds if lost_too_soon(level, offer, seed)]


def test_offer_that_is_lost_by_the_first_page_has_a_warning():
    level = find_level("first-cut")
    assert lost_too_soon(level, "pb-async", level.seed)
    assert "pb-async" not in winning_offers(level)


@pytest.mark.sampled
@pytest.mark.parametrize("name", sample_cases(level_names(), 11))
def test_first_page_comes_before_the_shift_is_lost(name):
    assert unfair(name, 1) == []


@pytest.mark.soak
@pytest.mark.parametrize("name", level_names())
def test_first_page_comes_before_the_shift_is_lost_on_a_hundred_seeds(name):
    assert unfair(name, soak_size(100, 3)) == []
