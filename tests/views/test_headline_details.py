"""A headline names the trouble as far as the player can know it, and nothing that is over."""

from __future__ import annotations

import pytest

from capgame.game.config import configure_run
from capgame.game.results.projection import project_run
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels.catalogue import find_edition, find_level
from capgame.sim.stepped import run_stepped
from capgame.tui.shift.headlines import loss_headline
from capgame.views.shift.builder import build_shift_view
from tests.support.every_verb import run_until
from tests.support.quotes import QuotableText, quote

S = 1_000_000
BLIND = find_level("your-monitor-is-lying")  # the cause of its own night


def headline_at(level, second, *moves):
    return QuotableText(build_shift_view(run_until(level, int(second * S), moves=moves)).headline.sentence)


@pytest.mark.slow
def test_overload_refusals_are_named_in_fog():
    assert quote("reasons.overloaded", node="n2") in headline_at(BLIND, 33, "page 1 + 3s route tower n2")


@pytest.mark.slow
def test_full_disk_is_not_named_in_fog_without_a_probe():
    sentence = headline_at(BLIND, 44)
    assert quote("headline.failed") in sentence
    assert "disk" not in sentence


@pytest.mark.slow
def test_headline_says_that_clients_still_use_the_old_primary_after_a_promotion():
    moves = "44s repair n3", "47s promote n3"
    assert quote("headline.still-asks") not in headline_at(BLIND, 48, *moves)
    assert quote("headline.still-asks", group="HALL", node="n1") in headline_at(BLIND, 51, *moves)
    assert quote("headline.still-asks") not in headline_at(BLIND, 51, *moves, "47s route hall n3")


def test_headline_says_that_clients_still_use_the_old_primary_after_its_restart():
    session = run_until(BLIND, 26 * S, seed="A0", moves=["page 1 + 1s promote n2", "page 1 + 4s restart n1"])
    assert [reign.node for reign in session.cluster.leaderships] == ["n1", "n2", "n1"]
    assert quote("headline.still-asks", group="HALL", node="n1") in QuotableText(
        build_shift_view(session).headline.sentence
    )


@pytest.mark.slow
def test_contract_at_risk_reports_wiped_data_and_promises_no_recovery():
    level = find_edition("stampede", "f208480ccf27f25e")
    settled = Session(configure_run(level, offer="escrow"))
    run_stepped(settled.advance(20 * S))
    projection = run_stepped(project_run(settled))
    seen = build_shift_view(run_until(level, 20 * S, offer="escrow"), lambda _: projection)
    assert QuotableText(seen.broken).startswith(quote("harm.books.wiped", count=3))  # and 2 were doubled
    assert quote("scene.promised") not in QuotableText(seen.broken)
    assert loss_headline(seen).sentence == tr("game.would-lose-wiped")
