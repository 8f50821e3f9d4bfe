"""The experiment behind "how it works" has the offer's knobs and the level's kind of data."""

import pytest

from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.playground.strategy_experiment import strategy_experiment
from tests.support.sampling import level_names, soak_except

pytestmark = pytest.mark.slow

VARIED_LEVELS = (
    "chain-gang",
    "not-for-the-boss",
    "one-bad-port",
    "opening-night",
    "payday",
    "the-like-button",
    "the-undead-leader",
    "your-monitor-is-lying",
)


# An update, then across a cut: an update on the larger side, and a read and updates on the smaller. Then a last read.
@pytest.mark.parametrize(
    ("name", "offer", "served", "harms"),
    [
        ("sold-out", "raft", "..---.", set()),
        ("overbooked", "crdt", "......", {"oversold"}),
        ("overbooked", "escrow", "....-.", set()),
        ("two-out-of-three", "majority", "..--.", set()),
        ("keep-the-receipt", "sync", ".---.", set()),
        ("two-rooms", "pb-async", "...-.", {"stale-read"}),
    ],
)
def test_the_outcomes_are_those_of_the_offer(name, offer, served, harms):
    run = run_level(load_text(strategy_experiment(configure_run(find_level(name), offer=offer))))
    operations = [sent.operation for sent in run.service.requests.sent.values()]
    assert "".join("." if op.completion == "ok" else "-" for op in operations) == served
    assert {*run.result.by_kind} == harms


@pytest.mark.parametrize("name", soak_except(level_names(), *VARIED_LEVELS))
def test_every_shipped_offer_has_one_whose_first_update_succeeds(name):
    level = find_level(name)
    for offer in level.offers:
        for part in configure_run(level, offer=offer.name).parts:
            run = run_level(load_text(strategy_experiment(part)), until_us=2_900_000)
            assert (run.config.strategy, run.config.level.workload.kind) == (part.strategy, part.level.workload.kind)
            assert run.service.requests.sent[0].operation.completion == "ok", (level.id, part.offer.name)
