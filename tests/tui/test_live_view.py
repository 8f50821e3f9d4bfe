"""What the screen knows of a run, however late the process beside the game answers."""

from __future__ import annotations

from dataclasses import replace
from decimal import Decimal

import pytest
from quotes import quote

from capgame.checkers.verdict import Kind
from capgame.draw.panels import left_text
from capgame.game.conclusion import Ahead, Loss, Projection
from capgame.game.headless import run_level
from capgame.game.session import Session
from capgame.game.setting import choose
from capgame.levels.catalogue import find, load_text
from capgame.sim.stepped import step
from capgame.telling.evidence import told
from capgame.telling.scene import Viewer, unprojected, view
from capgame.telling.shift_view import ProductView
from capgame.tui.background import KeeperProcess, Projector
from capgame.tui.headlines import LiveView, gone, lost
from capgame.words import say, speaking

S = 1_000_000


def test_a_budget_that_was_charged_away_is_gone_without_an_answer() -> None:
    """On a busy machine the clock went on for a quarter of the shift."""
    session = Session(choose(find("first-cut")))
    seen, found = LiveView(Projector(KeeperProcess()), session, watched=False), []
    for at in (20 * S, 30 * S):
        step(session.advance(at))
        seen.renew(session, everything=True)
        found.append(seen.gone(session))
    assert found == [None, say("game.budget-gone", name=say("screens.uptime"))]


@pytest.mark.parametrize(
    ("level", "at", "moves"),
    [("first-cut", 16, ("route eu n1", "route eu n1")), ("two-rooms", 24, ("promote n2",))],
)
def test_a_run_that_stands_is_seen_as_if_anew(level, at, moves):
    """After a move, another language, or a microsecond."""
    session, viewer = Session(choose(find(level))), Viewer()
    step(session.advance(at * S))
    first = viewer.view(session, unprojected)
    assert viewer.view(session, unprojected).nodes is first.nodes
    for move in moves:
        session.submit(move)
        assert viewer.view(session, unprojected) == view(session) != first
    with speaking("zh_CN"):
        assert viewer.view(session, unprojected) == view(session)
    step(session.advance(at * S + 1))
    assert viewer.view(session, unprojected) == view(session)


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
    """The view at 0:08, where `found` has what the projections of some seconds would charge, and break."""
    session = Session(choose(load_text(FULL % fog)))
    for second in range(1, 9):
        step(session.advance(second * S))

    def projected(at):
        charged, broken = found.get(at // S, (0, ()))
        losses = (Loss(Kind.LOST_WRITE, "write", ("n1",), 1, Decimal(charged)),) if charged else ()
        return Projection(at, (Ahead(Decimal(0), Decimal(charged), broken, losses),))

    return view(session, projected)


def test_a_contract_that_would_be_broken_if_it_ended_now_is_only_at_risk():
    said = lost(seen_with({8: (1, ("no-lost-writes",))}))
    assert (said.tag, said.sentence) == (say("game.contract-at-risk").upper(), say("game.would-lose-missing"))


def test_a_budget_that_may_be_saved_is_not_called_spent():
    seen = seen_with({8: (500, ())})
    assert gone(seen) == say("game.budget-at-risk", name=say("screens.truth"))
    assert left_text(seen.truth) == quote("screens.budget-at-risk")


def test_writes_that_would_lose_the_shift_are_said_to_stop_counting_only_where_they_can_be_overwritten():
    def seen(keys):
        session = Session(choose(load_text(LOSSY % keys)))
        losses = (Loss(Kind.LOST_WRITE, "write", ("n1",), 500, Decimal(500)),)
        return view(session, lambda at: Projection(at, (Ahead(Decimal(0), Decimal(500), (), losses),)))

    assert lost(seen(4)).sentence == seen(4).headline.sentence == say("game.would-lose-writes")
    assert lost(seen("fresh")).sentence == say("game.would-lose")


def test_replicas_that_differ_are_told_with_what_that_would_cost():
    session = Session(choose(load_text(LOSSY % 4)))
    price = session.judge.meters.tally.truth.size / 50
    losses = (Loss(Kind.DIVERGED_WRITE, "write", ("n1", "n2"), 3, price),)
    seen = view(session, lambda at: Projection(at, (Ahead(Decimal(0), price, (), losses),)))
    assert seen.at_risk == say("harm.apart.costs", count=3, percent=2)


def test_what_has_been_charged_is_lost_for_good_whatever_else_is_at_risk():
    seen = seen_with({8: (500, ())})
    said = lost(replace(seen, savable=False, uptime=replace(seen.uptime, left_ppm=-1)))
    assert said.tag == say("game.budget-gone", name=say("screens.uptime")).upper()
    assert said.sentence == say("game.cannot-win")


def test_in_fog_a_loss_that_has_not_come_true_is_never_told():
    """A projection empties a full disk, and a primary that is about to be fenced takes one more write."""
    loss = (1, ("no-lost-writes",))
    passing, lasting = (seen_with(found, fog="on") for found in ({3: loss}, {3: loss, 8: loss}))
    assert (gone(passing), passing.at_risk) == ("", "")
    assert gone(lasting) == say("game.contract-at-risk")


def test_what_a_probe_has_seen_is_not_put_down_to_the_monitor():
    text = FULL % "on" + "faults: [{at: 1s, crash: n1}]\nmoves: {budget: 3, allow: [probe, restart]}\n"
    session = run_level(load_text(text), moves=["3s probe n1"], until_us=5 * S).session
    assert told(session, "restart", ("n1",), view(session).nodes).says == say("evidence.probed-down", node="n1")


def test_a_loss_that_has_come_true_since_it_was_foreseen_is_not_counted_twice():
    tally = Session(choose(load_text(FULL % "off"))).judge.meters.tally
    most = tally.truth.size
    ahead = Ahead(Decimal(0), most, (), (), spent=(Decimal(0), Decimal(0)))
    charged = replace(tally, truth=replace(tally.truth, spent=most))
    assert ahead.on(tally).truth.spent == ahead.on(charged).truth.spent == most
    assert ahead.on(charged).holds


def test_who_may_still_win_is_told_what_is_left_and_to_go_on():
    seen = seen_with({8: (500, ())})
    assert seen.truth.left_count == quote("scene.truth-at-risk")
    assert lost(seen).suggestions[0] == ("space", say("keys.resume"))


def test_another_products_budget_that_is_only_at_risk_is_not_called_gone():
    other = ProductView("bank", "raft", 1, -1, 0, shown=False)
    seen = replace(seen_with({8: (500, ())}), savable=False)
    assert gone(replace(seen, products=(other,))) == say("game.contract-broken")
    spent = other._replace(spent=(False, True))
    assert gone(replace(seen, products=(spent,))) == say("game.budget-gone", name=say("game.truth-of", name="bank"))
