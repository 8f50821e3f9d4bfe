"""The live view of a run, however late the keeper's projections arrive."""

from __future__ import annotations

from dataclasses import replace
from decimal import Decimal

import pytest

from capgame.checkers.anomaly import AnomalyKind
from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.game.results.projection import ProductProjection, ProjectedLoss, RunProjection
from capgame.game.session import Session
from capgame.i18n import tr, using_language
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.sim.stepped import run_stepped
from capgame.tui.engine.live_view import LiveView, describe_loss
from capgame.tui.engine.projector import Projector
from capgame.tui.shift.headlines import loss_headline
from capgame.views.shift.budgets import no_projection
from capgame.views.shift.builder import ShiftViewCache, build_shift_view
from capgame.views.shift.view import ProductView
from tests.support.previews import instant_preview
from tests.support.quotes import QuotableText, quote
from tests.support.workers import client_on

S = 1_000_000


def test_spent_budget_is_reported_without_a_projection() -> None:
    """On a busy machine a projection may be a quarter of the shift late."""
    session = Session(configure_run(find_level("first-cut")))
    seen, found = LiveView(Projector(client_on()), session, watched=False), []
    for at in (20 * S, 30 * S):
        run_stepped(session.advance(at))
        seen.refresh(session, everything=True)
        found.append(seen.current_loss(session))
    assert found == [None, tr("game.budget-gone", name=tr("screens.uptime"))]


@pytest.mark.parametrize(
    ("level", "at", "moves"),
    [("first-cut", 16, ("route eu n1", "route eu n1")), ("two-rooms", 24, ("promote n2",))],
)
@pytest.mark.slow
def test_cached_view_is_refreshed_after_a_move_language_change_or_advance(level, at, moves):
    session, viewer = Session(configure_run(find_level(level))), ShiftViewCache()
    run_stepped(session.advance(at * S))
    first = viewer.view(session, no_projection)
    assert viewer.view(session, no_projection).nodes is first.nodes
    for move in moves:
        session.submit(move)
        assert viewer.view(session, no_projection) == build_shift_view(session) != first
    with using_language("zh_CN"):
        assert viewer.view(session, no_projection) == build_shift_view(session)
    run_stepped(session.advance(at * S + 1))
    assert viewer.view(session, no_projection) == build_shift_view(session)


# ── lost for good, or only as it stands

FULL = """
capgame: 1
id: full
title: Full
act: 2
cluster:
  regions: {a: {nodes: n1 n2, clients: 10/s}}
  rtt: {inside: 2ms}
  monitor: {sites: [a], at: a}
  fog: %s
strategies: {pb: {is: primary-backup, primary: n1, replication: async}}
workload: {kind: register, keys: fresh, reads: 40%%}
deadline: 200ms
duration: 20s
seed: OWL
score: {uptime: 50%%, truth: 90%%, contracts: [no-lost-writes]}
"""

LOSSY = """
capgame: 1
id: lossy
title: Lossy
act: 3
cluster: {regions: {a: {nodes: n1 n2 n3, clients: 10/s}}, rtt: {inside: 2ms}}
strategies: {quorum: {conflict: lww}}
workload: {kind: register, keys: %s, reads: 50%%}
deadline: 200ms
duration: 20s
seed: OWL
score: {uptime: 50%%, truth: 90%%}
"""


def seen_with(found, fog="off"):
    """Return the view at 0:08. `found` maps seconds to the projected charge and broken contracts."""
    session = Session(configure_run(load_text(FULL % fog)))
    for second in range(1, 9):
        run_stepped(session.advance(second * S))

    def projected(at):
        charged, broken = found.get(at // S, (0, ()))
        losses = (ProjectedLoss(AnomalyKind.LOST_WRITE, "write", ("n1",), 1, Decimal(charged)),) if charged else ()
        return RunProjection(at, (ProductProjection(Decimal(0), Decimal(charged), broken, losses),))

    return build_shift_view(session, projected)


def test_projected_contract_breach_is_shown_as_at_risk():
    headline = loss_headline(seen_with({8: (1, ("no-lost-writes",))}))
    assert (headline.tag, headline.sentence) == (tr("game.contract-at-risk").upper(), tr("game.would-lose-missing"))


def test_recoverable_budget_is_not_called_spent():
    seen = seen_with({8: (500, ())})
    assert describe_loss(seen) == tr("game.budget-at-risk", name=tr("screens.truth"))
    assert seen.truth.usage.label.status[-1] == quote("display.more-at-risk")


def test_overwrite_advice_is_given_only_if_keys_can_be_overwritten():
    def seen(keys, strategy="quorum: {conflict: lww}"):
        session = Session(configure_run(load_text((LOSSY % keys).replace("quorum: {conflict: lww}", strategy))))
        losses = (ProjectedLoss(AnomalyKind.LOST_WRITE, "write", ("n1",), 500, Decimal(500)),)
        return build_shift_view(
            session, lambda at: RunProjection(at, (ProductProjection(Decimal(0), Decimal(500), (), losses),))
        )

    assert loss_headline(seen(4)).sentence == seen(4).headline.sentence == tr("game.would-lose-writes")
    assert loss_headline(seen("fresh")).sentence == tr("game.would-lose")
    assert loss_headline(seen(4, "primary-backup: {}")).sentence == tr("game.would-lose")


def test_diverged_replicas_are_shown_with_their_projected_cost():
    session = Session(configure_run(load_text(LOSSY % 4)))
    price = session.judge.meters.tally.truth.size / 50
    losses = (ProjectedLoss(AnomalyKind.DIVERGED_WRITE, "write", ("n1", "n2"), 3, price),)
    seen = build_shift_view(session, lambda at: RunProjection(at, (ProductProjection(Decimal(0), price, (), losses),)))
    assert seen.at_risk == tr("harm.apart.costs", count=3, percent=2)


def test_spent_budget_is_final_whatever_else_is_at_risk():
    seen = seen_with({8: (500, ())})
    headline = loss_headline(replace(seen, savable=False, uptime=replace(seen.uptime, left_ppm=-1)))
    assert headline.tag == tr("game.budget-gone", name=tr("screens.uptime")).upper()
    assert headline.sentence == tr("game.cannot-win")


def test_transient_projected_loss_is_not_shown_in_fog():
    """A projection empties a full disk, and a primary that is about to be fenced takes one more write."""
    loss = (1, ("no-lost-writes",))
    passing, lasting = (seen_with(found, fog="on") for found in ({3: loss}, {3: loss, 8: loss}))
    assert (describe_loss(passing), passing.at_risk) == ("", "")
    assert describe_loss(lasting) == tr("game.contract-at-risk")


def test_probe_result_is_not_attributed_to_the_monitor():
    text = FULL % "on" + "faults: [{at: 1s, crash: n1}]\nmoves: {budget: 3, allow: [probe, restart]}\n"
    session = run_level(load_text(text), moves=["3s probe n1"], until_us=5 * S).session
    assert instant_preview(session, "restart n1").sentence.startswith(tr("evidence.probed-down", node="n1"))


def test_projected_loss_is_not_counted_again_once_charged():
    tally = Session(configure_run(load_text(FULL % "off"))).judge.meters.tally
    most = tally.truth.size
    ahead = ProductProjection(Decimal(0), most, (), (), spent=(Decimal(0), Decimal(0)))
    charged = replace(tally, truth=replace(tally.truth, spent=most))
    assert ahead.on(tally).truth.spent == ahead.on(charged).truth.spent == most
    assert ahead.on(charged).holds


def test_winnable_shift_shows_what_is_left_and_suggests_resuming():
    seen = seen_with({8: (500, ())})
    assert seen.truth.left_count == quote("scene.truth-at-risk")
    assert quote("display.more-at-risk") in QuotableText(seen.truth.usage.texts[0])
    assert loss_headline(seen).suggestions[0] == ("space", tr("keys.resume"))


def test_another_products_budget_that_is_only_at_risk_is_not_called_gone():
    other = ProductView("bank", "raft", 1, -1, 0, shown=False)
    seen = replace(seen_with({8: (500, ())}), savable=False, broken="A promise is broken.")
    assert describe_loss(replace(seen, products=(other,))) == tr("game.contract-broken")
    spent = other._replace(spent=(False, True))
    assert describe_loss(replace(seen, products=(spent,))) == tr(
        "game.budget-gone", name=tr("game.truth-of", name="bank")
    )
