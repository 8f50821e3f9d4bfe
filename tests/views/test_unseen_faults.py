"""An `unseen` fault shows its symptoms first, and its cause after a probe or a delay."""

import re
from dataclasses import replace
from types import SimpleNamespace
from typing import Any

import pytest

from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.game.session import Session
from capgame.i18n import join_names, tr, tr_term
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_bytes
from capgame.levels.nights import draw_night
from capgame.levels.paging import may_hide_fault, page_calls, page_times
from capgame.levels.scenarios import force_cause
from capgame.sim.stepped import run_stepped
from capgame.tui.engine.autopause import AutoPause
from capgame.tui.engine.stepping import _has_visible_event
from capgame.tui.preferences.options import default_options
from capgame.tui.shift.headlines import _paused_headline
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.quiet import is_quiet
from tests.support.every_verb import run_until
from tests.support.previews import instant_preview
from tests.support.quotes import QuotableText, quote
from tests.support.shift_moments import logged_lines
from tests.support.small_shifts import WRITES, small

S = 1_000_000
LEVEL = """
capgame: 1
id: unseen
title: Unseen
act: 2
cluster:
  regions:
    a: {nodes: n1, clients: 10/s}
    b: {nodes: n2 n3, clients: 10/s}
  rtt: {inside: 2ms, a~b: 10ms}
strategies:
  raft: {leader: n2}
workload: {kind: register, keys: 4, reads: 50%%}
deadline: 200ms
duration: 14s
seed: OWL
faults:
  - {at: 2s, unseen: 6s, say: Something is wrong., %s}
moves: {budget: 3, allow: [probe, clock]}
score: {uptime: 50%%}
"""
FAULTS = {
    "cut: n1 | *": tr("faults.found-cut-off", peers="n2 and n3", count=2),
    'cut: "* -/> n1"': tr("faults.found-unheard", peers="n2 and n3", count=2),
    "link: n1 <-> n2, delay: 300ms": tr(
        "faults.found-slow-link", peers="n2", count=1, figures=tr("faults.figure-trip", time="610 ms")
    ),
    "clock: n1, jump: 30s": tr("console.is-ahead", by="30.0 s"),
    "clock: n1, skew: -30s": tr("console.server-behind", by="30.0 s"),
    "disk-full: n1": tr("console.is-full"),
    "lose-sync: n1": tr("console.is-lying"),
    "slow: n1, factor: 3": tr("console.is-slow", factor=3),
    "pause: n1": tr("console.seen-paused", node="n1"),
    "crash: n1": tr("console.seen-down", node="n1"),
}


def level(fault):
    return load_bytes((LEVEL % fault).encode(), "unseen.yaml")


def at(seconds, fault, *moves):
    return run_level(level(fault), moves=moves, until_us=seconds * S).session


def causes(seen):
    """Return every sign of a fault that the map could show."""
    marked = [node.name for node in seen.nodes if node.state != "ok" or node.disk or node.clock_us]
    return [*marked, *seen.cuts, *seen.noise, *seen.faults]


@pytest.mark.sampled
@pytest.mark.parametrize("fault", FAULTS)
def test_unseen_fault_is_hidden_until_its_delay_is_over(fault):
    early, late = build_shift_view(at(7, fault)), build_shift_view(at(8, fault))
    assert early.unseen
    assert not causes(early)
    assert not any(group.why for group in early.groups)
    assert not late.unseen
    assert len(causes(late)) == 2


@pytest.mark.sampled
@pytest.mark.parametrize(("fault", "finding"), FAULTS.items())
def test_probe_of_the_node_reveals_the_fault(fault, finding):
    seen = build_shift_view(at(5, fault, "4s probe n1"))
    assert not seen.unseen
    assert causes(seen)
    assert any(finding in line.text for line in seen.log)


def with_more(*faults):
    """Return YAML for several faults, of which only the first has the level's page."""
    return faults[0] + "".join(f"}}\n  - {{at: 2s, unseen: 6s, {one}" for one in faults[1:])


def test_probe_reports_the_worst_first_and_omits_the_delay_of_a_cut_link():
    faults = with_more("link: n1 <-> n2, delay: 300ms", 'link: "c:b -> n1", loss: 15%', "cut: n1 | *")
    ((_, report),) = at(5, faults, "4s probe n1").cluster.move_reports
    cut_off = tr("faults.found-cut-off", peers="n2 and n3", count=2)
    loss = tr("faults.figure-loss", percent=15)
    bad = tr("faults.found-bad-link", peers=tr("faults.customers", group="b"), count=1, figures=loss)
    role = tr_term(build_shift_view(at(5, faults)).nodes[0].role)
    assert report.startswith(tr("console.seen-up", node="n1", role=role, trouble=f"{cut_off}; {bad}"))


def test_probe_reports_each_link_with_its_own_measurements():
    faults = with_more("link: n2 -> n1, delay: 7s", "link: n2 <-> n3, delay: 150ms, loss: 10%")
    ((_, report),) = at(5, faults, "4s probe n2").cluster.move_reports
    far, near = (tr("faults.figure-trip", time=time) for time in ("7,010 ms", "302 ms"))
    lossy = join_names([near, tr("faults.figure-loss", percent=19)], "")
    assert tr("faults.found-slow-link", peers="n1", count=1, figures=far) in report
    assert tr("faults.found-slow-link", peers="n3", count=1, figures=lossy) in report


def test_equally_degraded_links_share_a_clause_in_cluster_order():
    faults = with_more("link: n2 <-> n3, delay: 100ms", "link: n2 <-> n1, delay: 100ms")
    ((_, report),) = at(5, faults, "4s probe n2").cluster.move_reports
    trips = tr("faults.figure-trip", time="202–210 ms")
    assert tr("faults.found-slow-link", peers="n1 and n3", count=2, figures=trips) in report


def test_probe_lists_nodes_before_clients():
    ((_, report),) = at(5, "cut: a | b", "4s probe n1").cluster.move_reports
    assert f"n2, n3 and {tr('faults.customers', group='b')}" in report


def test_faults_that_together_slow_every_link_share_one_label():
    faults = with_more("link: n1 <-> n2, delay: 35ms", "link: n3 <-> *, delay: 190ms")
    assert {one.label for one in build_shift_view(at(5, faults, "4s probe n1")).faults} == {
        tr("faults.every-delay-label")
    }
    (found,) = build_shift_view(at(5, faults, "4s probe n3")).faults  # which has not seen the link between the others
    assert "n3" in found.label


def test_a_probe_elsewhere_or_too_early_finds_nothing():
    assert build_shift_view(at(6, "disk-full: n1", "4s probe n3")).unseen
    assert build_shift_view(at(6, "disk-full: n1", "0s probe n1")).unseen


def test_crashed_and_paused_nodes_look_the_same():
    dead, paused = (build_shift_view(at(5, f"{word}: n1")).nodes[0] for word in ("crash", "pause"))
    assert dead == paused
    assert dead.seen_us_ago == 3 * S


def test_clock_pauses_when_a_fault_is_found():
    stops = AutoPause(default_options())
    assert stops.next_page_time(at(4, "disk-full: n1", "4s probe n1"), 14 * S) == 5 * S
    probed = at(5, "disk-full: n1", "4s probe n1")
    assert tr("console.is-full") in stops.check_page(probed).message
    assert stops.next_page_time(probed, 14 * S) is None  # the monitoring has nothing to add
    assert stops.next_page_time(at(5, "disk-full: n1"), 14 * S) == 8 * S
    assert quote("faults.cut-say") in QuotableText(stops.check_page(at(8, "cut: n1 | *")).message)


@pytest.mark.parametrize(("then", "stops"), [("a | b", False), ("n2 | n3", True)])
def test_finding_superseded_by_a_visible_fault_does_not_pause(then, stops):
    session = at(8, f"cut: n1 | n2}}\n  - {{at: 5s, cut: {then}")
    assert session.service.has_failing_clients
    assert (AutoPause(default_options()).check_page(session) is not None) is stops
    assert any(line.text == quote("console.found") for line in logged_lines(session))


def test_finding_does_not_pause_while_everybody_is_served():
    session = at(8, "slow: n1, factor: 2")
    assert AutoPause(default_options()).check_page(session) is None
    assert logged_lines(session)[-1].text == quote("console.found")


@pytest.mark.parametrize(("lasts", "expected"), [("3s", False), ("7s", True)])
def test_fault_end_is_reported_only_if_the_fault_was_found(lasts, expected):
    lines = [line.text for line in logged_lines(at(10, f"slow: n1, factor: 2, for: {lasts}"))]
    assert (tr("faults.slow-over", target="n1", count=1) in lines) is expected


@pytest.mark.sampled
@pytest.mark.parametrize("fault", [*FAULTS, "link: c:a -> [n2 n3], loss: 5%", "link: n1 <-> *, loss: 5%"])
def test_pager_describes_the_fault_without_target_syntax(fault):
    key, _, rest = fault.partition(": ")
    target, comma, options = rest.partition(",")
    text = LEVEL % f'{key}: "{target.strip(chr(34))}"{comma}{options}, for: 7s'
    lines = [line for line in logged_lines(watched(text, 9)) if line.kind in ("fault", "info")]
    assert lines[-1].at == 9 * S
    assert not [line.text for line in lines if re.search(r"->|-/|\*|\[|c:a", line.text)]


def test_clock_move_on_a_correct_clock_is_accepted_and_reveals_nothing():
    (record,) = at(5, "clock: n1, jump: 30s", "4s clock n2").operator.records
    assert record.accepted


def test_unseen_fault_pages_only_with_its_authored_text():
    worded = level("crash: n1")
    assert [page.says for page in page_calls(worded)] == [("Something is wrong.",)]
    assert not page_calls(replace(worded, faults=(replace(worded.faults[0], say=""),)))


def test_unseen_does_not_change_the_digest():
    hidden = level("cut: n1 | *")
    shown = load_bytes(hidden.source.replace("unseen: 6s, ", "").encode(), "unseen.yaml")
    assert run_level(hidden).result.digest == run_level(shown).result.digest


def test_corrected_clock_is_no_longer_blamed():
    session = at(9, "clock: n1, jump: 30s", "4s clock n1")
    assert session.explain(session.service, "n1", 3 * S)
    assert not session.explain(session.service, "n1", 8 * S)


def test_page_says_that_the_fault_is_not_on_the_map():
    assert tr("game.not-on-the-map") in AutoPause(default_options()).check_page(at(4, "disk-full: n1")).message


def test_fault_that_ends_as_it_would_be_found_does_not_pause():
    assert AutoPause(default_options()).check_page(at(8, "disk-full: n1, for: 6s")) is None


def watched(text, seconds):
    session = Session(configure_run(load_bytes(text.encode(), "unseen.yaml")), watched=True)
    run_stepped(session.advance(int(seconds * S)))
    return session


@pytest.mark.slow
def test_lost_messages_and_peer_lists_do_not_reveal_an_unseen_cut():
    early, late = (build_shift_view(watched(LEVEL % "cut: n1 | *", seconds)) for seconds in (7, 9))
    assert [any(flight.lost for flight in seen.flights) for seen in (early, late)] == [False, True]
    assert [seen.nodes[0].hears for seen in (early, late)] == [("n2", "n3"), ()]


def test_anomaly_is_shown_without_its_unseen_cause():
    text = (LEVEL % "cut: n1 | *").replace(
        "raft: {leader: n2}", "pb: {is: primary-backup, primary: n2, reads: nearest}"
    )
    text = text.replace("reads: nearest", "reads: nearest, replication: async")
    early, late = (
        [line.anomaly for line in build_shift_view(watched(text, seconds)).log if line.anomaly] for seconds in (7, 9)
    )
    assert [any(wrong.because for wrong in lines) for lines in (early, late)] == [False, True]
    assert early


def test_single_step_does_not_stop_at_an_unseen_fault():
    texts = LEVEL % "slow: n1, factor: 2", (LEVEL % "slow: n1, factor: 2").replace("unseen: 6s, ", "")
    assert [_has_visible_event(watched(text, 2.1), 19 * S // 10) for text in texts] == [False, True]


def test_clock_does_not_fast_forward_while_a_fault_is_unseen():
    text = (LEVEL % "slow: n1, factor: 2").replace("unseen: 6s", "unseen: 8s")
    assert [is_quiet(watched(text, seconds), decision_window_us=4 * S) for seconds in (9, 11)] == [False, True]


@pytest.mark.parametrize(("how", "mended"), [("jump: 30s", True), ("drift: -80%", False)])
def test_headline_timeline_and_blame_agree_whether_a_clock_was_set_right(how, mended):
    session = at(12, f"clock: n1, {how}", "9s clock n1")
    seen = build_shift_view(session)
    assert (seen.headline.mood == "calm") is mended
    assert (seen.faults[0].ends is not None) is mended
    assert (not session.explain(session.service, "n1", session.now)) is mended


def test_silent_node_shows_no_epoch():
    silent, heard = build_shift_view(at(5, "crash: n1")).nodes[:2]
    assert not silent.epoch_letter
    assert heard.epoch_letter


@pytest.mark.parametrize("word", ["crash", "pause"])
def test_a_probe_finds_the_full_disk_of_a_machine_that_has_stopped(word):
    seen = build_shift_view(at(5, f"disk-full: n1}}\n  - {{at: 3s, {word}: n1", "4s probe n1"))
    assert any(quote("console.and-full") in QuotableText(line.text) for line in seen.log)


@pytest.mark.parametrize(("node", "rate"), [("n1", "1.5"), ("n2", "60")])
def test_probe_reports_the_current_capacity(node, rate):
    text = (LEVEL % "slow: n1, factor: 40").replace("cluster:\n", "cluster:\n  capacity: 60/s\n")
    session = run_level(load_bytes(text.encode(), "slow.yaml"), moves=[f"4s probe {node}"], until_us=5 * S).session
    assert any(quote("console.can-do", rate=rate) in QuotableText(line.text) for line in build_shift_view(session).log)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("rate", "finding"), [(22, quote("console.load-takes", taken="22", rate="60")), (70, quote("console.is-loaded"))]
)
def test_probe_reports_background_load(rate, finding):
    text = (LEVEL % f"load: n1, rate: {rate}/s").replace("cluster:\n", "cluster:\n  capacity: 60/s\n")
    session = run_level(load_bytes(text.encode(), "load.yaml"), moves=["4s probe n1"], until_us=5 * S).session
    assert any(finding in QuotableText(line.text) for line in build_shift_view(session).log)


def test_clock_move_does_not_reveal_a_wrong_time_server():
    right, wrong = (at(5, f"clock: {node}, skew: 30s", "4s clock n1").operator.records[0] for node in ("n2", "n1"))
    assert right.why == wrong.why == tr("console.clock-in-step", node="n1")


def test_no_preview_says_that_a_clock_is_right_while_something_is_unseen():
    session = at(4, "disk-full: n1")
    assert instant_preview(session, "clock n2").sentence == tr("preview.clock-unseen", node="n2")


def test_pending_probe_completes_during_settling():
    text = (LEVEL % "slow: n1, factor: 40").replace("cluster:\n", "cluster:\n  capacity: 60/s\n")
    run = run_level(load_bytes(text.encode(), "slow.yaml"), moves=["4s probe n1"], until_us=4 * S + 1)
    assert run.judged.operator.records[0].done


@pytest.mark.parametrize(("refund", "left"), [("", 3), (", refund: off", 2)])
def test_unneeded_clock_move_costs_attention_if_refunds_are_off(refund, left):
    text = (LEVEL % "clock: n2, jump: 30s").replace("[probe, clock]", "[probe, clock]" + refund)
    session = run_level(load_bytes(text.encode(), "paid.yaml"), moves=["4s clock n1"], until_us=5 * S).session
    assert build_shift_view(session).attention.have == left


@pytest.mark.sampled
@pytest.mark.parametrize("fault", [fault for fault in FAULTS if fault.startswith(("cut", "link", "clock"))])
def test_probe_also_reports_visible_faults(fault):
    both = f"disk-full: n3}}\n  - {{at: 2s, {fault}"
    ((_, report),) = at(5, both, "4s probe n1").cluster.move_reports
    assert FAULTS[fault] in report


@pytest.mark.parametrize(
    ("drift", "finding"),
    [
        ("-80%", quote("console.drifts-behind", percent="20", by="2.4 s")),
        ("50%", quote("console.drifts-ahead", percent="150", by="1.5 s")),
    ],
)
def test_probe_reports_clock_drift_and_offset(drift, finding):
    ((_, report),) = at(5, f"clock: n1, drift: {drift}", "4s probe n1").cluster.move_reports
    assert finding in QuotableText(report)


def test_probe_and_pager_report_when_clients_can_reach_a_node_again():
    session = at(8, 'cut: "c:a -/- n1", for: 4s', "3s probe n1", "6.5s probe n1")
    (_, during), (_, after) = session.cluster.move_reports
    assert tr("faults.found-cut-off", peers=tr("faults.customers", group="a"), count=1) in during
    assert during != quote("console.in-reach")
    assert after == quote("console.in-reach")
    assert any(line.at == 6 * S and line.text == quote("faults.cut-over") for line in build_shift_view(session).log)


@pytest.mark.parametrize("since", ["1s", "3s"])
def test_a_cut_is_blamed_before_a_slow_link(since):
    session = at(5, f"cut: n1 | *}}\n  - {{at: {since}, link: n1 <-> n2, delay: 50ms")
    assert session.explain(session.service, "n1", 4 * S) == quote("faults.cut-cause")


def test_of_two_faults_the_newer_is_blamed():
    session = at(5, "clock: n1, jump: 30s}\n  - {at: 3s, cut: n1 | *")
    assert session.explain(session.service, "n1", 4 * S) == quote("faults.cut-cause")


@pytest.mark.parametrize("cause", ["hidden", "harmless"])
def test_unseen_fault_warning_does_not_depend_on_the_cause(cause: str) -> None:
    more = """
causes: {hidden: {was: A cable., third-star: 900}, harmless: {was: Nothing.}}
pages: [{at: 1s, say: Long before.}, {at: 5s, say: Just before.}, {at: 7s, say: Meanwhile.}, {at: 10s, say: After.}]
"""
    shift = force_cause(small("{at: 5100ms, cut: n2 | n3, unseen: 4s, if: hidden}", WRITES + more), cause)
    for second, hides in ((1, False), (5, True), (7, True), (10, False)):
        session = run_until(shift, second * S)
        run: Any = SimpleNamespace(pause_reason=AutoPause(default_options()).check_page(session), session=session)
        headline = _paused_headline(build_shift_view(session), run, brief=True)
        assert (tr("game.not-on-the-map") in headline.sentence) is hides


def test_probe_is_not_suggested_before_moves_are_allowed() -> None:
    session = run_until(find_level("odd-one-out"), page_times(draw_night(find_level("odd-one-out")))[0] - 1)
    assert may_hide_fault(session.level, session.now)
    run: Any = SimpleNamespace(pause_reason=None, session=session)
    assert "probe" not in [
        cap.label for cap in _paused_headline(build_shift_view(session), run, brief=True).suggestions
    ]
