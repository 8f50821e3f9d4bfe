"""The pager, headline and debrief claim no more than is true, and don't repeat themselves."""

from __future__ import annotations

import re

import pytest

from capgame.analyses.account import reasons
from capgame.analyses.account.investigation import account_of
from capgame.game.headless import run_level
from capgame.game.session import Session
from capgame.history.operation import OK
from capgame.i18n import tr
from capgame.levels.catalogue import find_edition, find_level
from capgame.levels.loader import load_text
from capgame.levels.nights import force_cause
from capgame.levels.paging import page_calls
from capgame.views.debrief.view import debrief_view
from capgame.views.preview.dispatch import PREVIEWERS
from capgame.views.preview.help import describe_knobs
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.timeline import fault_spans
from capgame.views.shift.workload_state import spare_share, workload_panel
from tests.support.every_verb import level, run_until
from tests.support.previews import change, instant_preview, known_state, outlook_of
from tests.support.quotes import quote

S = 1_000_000
BACK = "reconfigure n1 n3 n4 n2"
CLOCKS = """
capgame: 1
id: clocks
title: Clocks
act: 9
cluster:
  regions: {a: {nodes: n1 n2, clients: 4/s}, b: {nodes: n3, clients: 4/s}}
  rtt: {inside: 2ms, a~b: 20ms}
  prefer: [n1, n2, n3]
strategies: {quorum: {conflict: lww}}
workload: {kind: register, keys: 4, reads: 50%%}
deadline: 400ms
duration: 12s
seed: OWL
score: {uptime: 50%%, truth: 50%%}
moves: {budget: 5, allow: [reconcile]}
faults: [{%s}]
"""
BANK = """
capgame: 1
id: bank
title: Bank
act: 9
cluster:
  regions: {a: {nodes: n1, clients: {0s: 1/s, 7s: 0/s}}, b: {nodes: n2, clients: {0s: 12/s, 7s: 0/s}}}
  rtt: {inside: 2ms, a~b: 20ms}
strategies: {escrow: {shares: even, stand-in-limit: %d}}
workload: {kind: bank, withdraw: 100%%, deposit: 0%%, balance: 0%%, accounts: 1, opening: 100, sums: 2..4}
deadline: 400ms
duration: 12s
seed: OWL
score: {uptime: 50%%, truth: 50%%}
faults: [{at: 1s, cut: n1 | n2}]
"""


def rejoining(until_s: float, *more: str) -> Session:
    """Return a run in which n2 was removed from the chain and is added again at 43 s."""
    moves = ["13s reconfigure n1 n3 n4", "13s route b n1", f"41s {BACK}", *more]
    return run_until(force_cause(find_level("chain-gang"), "busy"), round(until_s * S), offer="craq", moves=moves)


def wiped_shares(bank) -> set[str]:
    """Return the nodes whose shares the account says were lost with their disks."""
    items = account_of(run_level(bank)).items
    return {node for item in items if isinstance(item.reason, reasons.ShareExhausted) for node in item.reason.wiped}


def pager_texts(session: Session) -> list[str]:
    return [line.text for line in session.log.lines]


@pytest.mark.slow
def test_rejoining_chain_node_is_shown_as_catching_up():
    session = rejoining(43.8, "42.5s probe n2")
    seen = build_shift_view(session)
    assert [node.name for node in seen.nodes if node.catching_up] == ["n2"]
    assert seen.headline.tag == tr("headline.tag-catching-up", node="N2")
    assert tr("trouble.is-catching-up", who="n2") in seen.headline.sentence
    assert tr("console.move-begun", text=BACK, nodes="n2", count=1) in pager_texts(session)
    assert tr("console.move-done", text="reconfigure n1 n3 n4") in pager_texts(session)
    assert tr("console.is-catching-up") in session.cluster.news[-1][1]


@pytest.mark.slow
@pytest.mark.parametrize("second", [40, 50])
def test_a_node_that_is_left_out_or_has_joined_is_not_catching_up(second):
    assert not any(node.catching_up for node in build_shift_view(rejoining(second)).nodes)


@pytest.mark.parametrize(("crash_s", "is_told"), [(4, False), (5, False), (6, True)])
def test_fault_end_is_not_reported_for_a_crashed_node(crash_s, is_told):
    faults = ("at: 2s, for: 3s, slow: n2, factor: 5", f"at: {crash_s}s, for: 9s, crash: n2")
    lines = pager_texts(run_until(level("raft", faults=faults), 7 * S))
    assert (tr("faults.slow-over", target="n2", count=1) in lines) is is_told


def test_fault_end_is_still_reported_for_running_nodes():
    faults = ("at: 2s, for: 3s, slow: n2 n3, factor: 5", "at: 5s, for: 9s, crash: n2")
    session = run_until(level("raft", faults=faults), 7 * S)
    assert [line.text for line in session.log.lines if line.at == 5 * S] == [
        tr("faults.slow-over", target="n3", count=1)
    ]


def test_a_link_is_not_back_to_normal_if_it_is_cut_in_the_same_instant():
    link = "at: 2s, for: 3s, link: n1 <-> n2, delay: 50ms"
    lines = [
        [line.text for line in run_until(level("raft", faults=(link, cut)), 7 * S).log.lines if line.at == 5 * S]
        for cut in ("at: 4s, for: 9s, cut: n1 | n2 n3", "at: 5s, for: 9s, cut: n1 | n2 n3")
    ]
    assert lines[0][0] in lines[1]


@pytest.mark.parametrize(
    ("jump", "is_set_right", "expected"),
    [
        ("45s", False, "strategies.quorum-done-clocks-apart"),
        ("45s", True, "console.move-done"),
        ("-45s", False, "strategies.quorum-clocks-apart"),
        ("-45s", True, "strategies.quorum-clocks-agree"),
    ],
)
def test_reconcile_reports_whether_skewed_clocks_will_undo_it(jump, is_set_right, expected):
    fault = f"at: 1s, {'for: 4s, ' * is_set_right}clock: n3, jump: {jump}"
    session = run_until(load_text(CLOCKS % fault), 11 * S, moves=["6s reconcile all lww"])
    (record,) = session.operator.records
    assert tr(expected, text=record.move.text) in [record.why, *pager_texts(session)]


def test_first_page_is_the_same_for_every_cause():
    likes = find_edition("ten-million-likes", "853b7386079dfeb5")  # two faults ring at once
    assert {page_calls(force_cause(likes, cause.name))[0].says[0] for cause in likes.causes} == {likes.faults[0].say}


@pytest.mark.parametrize(
    ("fault", "moves", "is_over"),
    [
        ("clock: n4, jump: 20s", ["3s clock n4"], True),
        ("clock: eu, jump: 20s", ["2s clock n5", "3s clock n4"], True),
        ("clock: eu, jump: 20s", ["3s clock n4"], False),
        ("clock: n4, jump: 20s, drift: 10%", ["3s clock n4"], False),
        ("clock: leader, jump: 20s", [], False),
    ],
)
def test_debrief_ends_a_clock_fault_where_the_shift_did(fault, moves, is_over):
    shift = level("raft", faults=(f"at: 1s, {fault}",), duration="6s", rates=("2/s", "2/s"))
    run = run_level(shift, moves=moves)
    (span,) = debrief_view(run.result, shift, None).faults
    assert span.ends == (fault_spans(run.judged)[0].ends if is_over else None)
    assert (span.ends is not None and span.ends < 6 * S) is is_over


@pytest.mark.slow
def test_the_outlook_of_a_promotion_includes_a_repair_that_is_under_way():
    text = level("primary-backup", duration="14s").source.replace("cluster:\n", "cluster:\n  lag: {n4: 3s}\n")
    text, losses = re.sub(r"keys: \d+", "keys: fresh", text), []
    for moves in ((), ("5s repair n4",)):
        outlook = outlook_of(run_until(load_text(text), 5 * S + 100_000, moves=moves), "promote n4")
        losses.append(outlook.products[0].charged)
    unrepaired, repaired = losses
    assert repaired < unrepaired


@pytest.mark.parametrize(("limit", "id_"), [(0, "things.total"), (500, "things.overdrawn")])
def test_bank_total_is_the_remaining_balance(limit, id_):
    session = run_until(load_text(BANK % limit), 9 * S)
    paid = sum(op.value for op in session.judge.history.operations if op.f == "withdraw" and op.completion is OK)
    assert workload_panel(session.service).rows[-1].text == tr(id_, amount=abs(100 - paid))


@pytest.mark.parametrize(
    ("how", "expected"), [("disk: wipe", True), ("disk: keep", False), ("disk: wipe, unseen: 9s", False)]
)
def test_money_lost_with_a_disk_is_reported_once_the_crash_is_seen(how: str, expected: bool) -> None:
    bank = load_text((BANK % 0).replace("at: 1s, cut: n1 | n2", f"at: 0s, for: 3s, crash: n1, {how}"))
    gone = tr("things.stranded-money", amount=50, nodes="n1", count=1)
    assert build_shift_view(run_until(bank, 2 * S)).at_risk == (gone if expected else "")
    assert wiped_shares(bank) == ({"n1"} if "wipe" in how else set())


@pytest.mark.slow
@pytest.mark.parametrize("fog", ["off", "on"])
def test_stranded_money_is_reported_as_an_upper_bound(fog: str) -> None:
    """n2 pays out behind a cut and nobody learns of it. In fog, only the debrief reports it."""
    text = (BANK % 0).replace("opening: 100", "opening: 400").replace("20ms}", f"20ms}}\n  fog: {fog}")
    text = text.replace("  fog:", "  monitor: {sites: [a], at: a}\n  fog:")
    bank = load_text(text.replace("n1 | n2}", "n1 | n2}, {at: 3s, for: 3s, crash: n2, disk: wipe}"))
    heard_of = 180  # what n1 last knew of n2's share
    assert 0 < spare_share(run_until(bank, 3 * S - 1).service, "n2") < heard_of
    gone = tr("things.stranded-money", amount=heard_of, nodes="n2", count=1)
    assert gone.startswith(f"Up to ${heard_of}")  # the words are the point
    assert build_shift_view(run_until(bank, 4 * S)).at_risk == ("" if fog == "on" else gone)
    assert wiped_shares(bank) == set()  # n2 would have used up its share by then anyway
    richer = bank.source.replace("opening: 400", "opening: 4000").replace("for: 3s, crash", "for: 500ms, crash")
    assert wiped_shares(load_text(richer)) == {"n2"}


def test_r_and_w_range_up_to_the_number_of_replicas():
    session = run_until(load_text(level("quorum").source.replace("[read-repair]", "[r, w]")), S)
    three = tr("strategies.takes-count", low=1, high=3)  # of five nodes
    assert three in dict(describe_knobs(session.config))["w"]
    assert instant_preview(session, "tune r").allowed_values == three


@pytest.mark.parametrize(
    ("fault", "id_"),
    [
        ("cut: n1 | *", "preview.exchange-alone"),
        ("cut: us | eu", "preview.exchange-partly"),
        ("cut: n1 | *, unseen: 9s", "preview.exchange"),
    ],
)
def test_repair_across_a_visible_cut_warns_in_its_preview(fault, id_):
    session = run_until(level("crdt", faults=(f"at: 1s, {fault}",)), 2 * S)
    fact = instant_preview(session, "repair n1")
    assert fact.sentence == quote(id_, node="n1")
    assert fact.harmful is (id_ == "preview.exchange-alone")


@pytest.mark.parametrize(("conflict", "id_"), [("lww", "preview.restamped"), ("siblings", "preview.merged-lww")])
def test_reconcile_preview_says_whether_values_get_new_timestamps(conflict, id_):
    text = (CLOCKS % "at: 1s, clock: n3, jump: 45s").replace("conflict: lww", f"conflict: {conflict}")
    session = run_until(load_text(text), 6 * S)
    assert PREVIEWERS["reconcile"](known_state(session), ("all", "lww")).sentence == tr(id_)


def test_a_freeze_is_not_blamed_for_requests_that_fail_without_it():
    level = find_level("just-looking")
    session = run_level(level, strategy="raft", seed="NEBO4", moves=["page 1 + 1s freeze n3"], until_us=14 * S).session
    assert session.cluster.machines["n3"].frozen
    assert tr("trouble.is-frozen", who="n3") not in build_shift_view(session).headline.sentence
    assert tr("preview.reads-as-usual", node="n3") in instant_preview(session, "reads n3").sentence


LIKES = """
capgame: 1
id: likes
cluster:
  regions: {a: {nodes: n1 n2, clients: 20/s}, b: {nodes: n3, clients: 20/s}}
  rtt: {inside: 2ms, a~b: 100ms}
strategies: {quorum: {r: 2, w: 2}}
workload: {kind: counter, keys: 6, add: 100%}
deadline: 1s
duration: 16s
moves: {allow: [route]}
score: {uptime: 50%}
"""


@pytest.mark.slow
def test_a_route_that_makes_last_write_wins_lose_more_shows_that():
    session = run_until(load_text(LIKES), 2 * S)
    assert change(session, "route a n3")[1] > 0 >= change(session, "route b n1")[1]
