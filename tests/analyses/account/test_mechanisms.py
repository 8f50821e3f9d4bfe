"""Accounts of levels that are not shipped name the faults and the mechanism that the run shows."""

from __future__ import annotations

from pathlib import Path
from statistics import median_high, median_low

import pytest

from capgame.analyses.account import reasons
from capgame.analyses.account.investigation import account_of, observed_account
from capgame.analyses.account.items import Basis
from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.render.report.summary import summarize_run
from capgame.render.report.text import text_report
from tests.analyses.account.reading import cause_seconds, main_view, mechanism, views_of
from tests.support.own_units import small_level

FOLDER = Path(__file__).parents[2] / "views" / "explanations"


def load(name, *faults, changes=()):
    """Load a level of the folder, with faults added and (old, new) texts replaced."""
    text = (FOLDER / f"{name}.yaml").read_text(encoding="utf-8")
    for old, new in changes:
        assert old in text
        text = text.replace(old, new)
    return load_text(text + (f"faults: [{', '.join(f'{{{fault}}}' for fault in faults)}]\n" if faults else ""))


def slow_clock_then_cut(node):
    return f"at: 1s, clock: {node}, drift: -80%", f"at: 3s, cut: {node} | *, for: 10s"


@pytest.mark.parametrize("workload", ["register, keys: 3, reads: 80%", "bank, accounts: 3, deposit: 100%"])
def test_a_read_quorum_that_no_side_has_is_named_although_the_write_quorum_is_smaller(workload):
    text = small_level(strategies="{quorum: {r: 3, w: 2}}", workload=workload)
    views = views_of(run_level(load_text(text), traced=False))
    failed = next(view for view in views if not view.is_wrong_answer)
    assert tr("account.needs-read", needed=3) in failed.why


def test_quorums_that_do_not_overlap_are_named_with_their_sizes():
    level = load("sloppy", changes=[("r: 2, w: 2, sloppy: off", "r: 2, w: 1, sloppy: off")])
    view = main_view(level, strategy="strict")
    assert mechanism(view) == ("no-overlap", "n2")
    assert tr("mechanisms.no-overlap", r=2, w=1, n=3) == view.why


def test_sloppy_quorum_is_named_where_r_plus_w_exceeds_n():
    view = main_view(load("sloppy"))
    assert mechanism(view) == ("stand-ins", "n2")


def test_a_write_in_progress_read_without_write_back_is_named():
    level = load("unfinished-write")
    view = main_view(level)
    assert mechanism(view) == ("no-write-back", "n3")
    assert [cause.fault for cause in view.item.causes] == list(level.faults[:2])


@pytest.mark.slow
@pytest.mark.parametrize("offer", ["quorum, r: 2, w: 2, sloppy: off", "crdt, gossip: 20ms"])
def test_timestamps_from_a_skewed_clock_are_named(offer):
    level = load("lease", "at: 2s, clock: n2, jump: -5s", changes=[("chain: {detect: 1s}", f"lww: {{is: {offer}}}")])
    assert mechanism(main_view(level, strategy="lww")) == ("skewed-timestamps", "n2")


@pytest.mark.slow
@pytest.mark.parametrize(("offer", "node"), [("lease", "n1"), ("chain", "n3")])
def test_a_lease_that_outlived_its_clock_is_named_with_both_faults(offer, node):
    view = main_view(load("lease", *slow_clock_then_cut(node), "at: 2s, link: n2 -> n1, delay: 5ms"), strategy=offer)
    assert mechanism(view) == ("outlived-lease", node)
    assert (view.item.basis, cause_seconds(view)) == (Basis.NEEDED, [1, 3])


@pytest.mark.slow
def test_a_leader_that_reads_without_a_lease_is_not_blamed_on_the_clock():
    level = load("lease", *slow_clock_then_cut("n1"), changes=[("reads: local", "reads: local, check-quorum: off")])
    view = main_view(level, strategy="local")
    assert mechanism(view) == ("deposed-reader", "n1")
    assert (view.item.basis, cause_seconds(view)) == (Basis.NEEDED, [3])


@pytest.mark.slow
def test_an_unreplicated_write_lost_in_a_failover_is_named():
    view = main_view(find_level("keep-the-receipt"), "page 1 + 1s promote n2", strategy="async")
    assert mechanism(view) == ("lossy-failover", "n2")


@pytest.mark.slow
def test_a_disk_that_lost_what_it_acknowledged_is_named():
    level = load("wrong-culprit")
    run = run_level(level, traced=False)
    view = views_of(run)[0]
    assert mechanism(view) == ("lost-disk", "n3")
    assert {level.faults[0], level.faults[2]} <= {cause.fault for cause in view.item.causes}
    crash = tr("mechanisms.disk-lost-at", node="n3", at="4.0 s")
    assert all(crash[:13] in answer.sentence for answer in run.result.by_kind["lost-write"])
    assert not any("n1 had been" in answer.sentence for answer in run.result.by_kind["stale-read"])


def test_retry_applied_twice_is_named_and_is_not_a_stale_read():
    level = load("one-node-stale")
    run = run_level(level, traced=False)
    view = views_of(run)[0]
    assert set(run.result.counts) == {"double-charge", "money-made"}
    assert mechanism(view) == ("repeated-retry", "n1")


@pytest.mark.parametrize(
    ("changes", "kind"),
    [
        ((), "double-charge"),
        (
            [("bank, accounts: 2, opening: 1000, withdraw: 50%, balance", "counter, keys: 2, add: 50%, read")],
            "double-add",
        ),
    ],
)
def test_each_repeated_update_is_charged_once(changes, kind):
    run = run_level(load("double-charge-count", changes=changes), traced=False)
    charged = [run.service.judge.history.operations[answer.operations[0] - 1] for answer in run.result.anomalies]
    assert set(run.result.counts) == {kind}
    assert all(op.anew for op in charged)
    assert len({op.id for op in charged}) == len(charged)


def test_duplicate_that_later_timeouts_hide_from_the_final_sum_is_still_charged():
    lost_requests = '  - {at: 3s, for: 2s, pause: n1}\n  - {at: 8s, for: 10s, cut: "c:dc -/> n1"}'
    run = run_level(load("double-charge-count", changes=[("  - {at: 3s, for: 2s, pause: n1}", lost_requests)]))
    assert run.result.counts == {"double-charge": 10}  # as many as the reads prove
    assert run_level(load("double-charge-count")).result.counts["double-charge"] >= 10


@pytest.mark.slow
def test_an_account_without_reruns_names_no_cause():
    item = account_of(run_level(load("wrong-culprit"), traced=False), events=0).main_item
    assert (item.basis, item.causes) == (Basis.UNKNOWN, ())


def test_mechanism_without_evidence_is_not_named():
    run = run_level(load("sloppy"), traced=False)
    assert observed_account(run).main_item.reason
    run.service.cluster.evidence.sightings.clear()
    assert observed_account(run).main_item.reason is None


@pytest.mark.slow
def test_a_job_longer_than_its_deadline_is_named_and_warned_of():
    level = load("hold-over-deadline")
    view = main_view(level)
    assert tr("mechanisms.overlong-job", hold="3s", deadline="400ms") == view.why
    assert [warning.thing for warning in level.warnings] == ["workload.hold"]
    assert not load("two-typicals").warnings


@pytest.mark.slow
def test_the_typical_latency_is_the_median_of_its_own_item():
    run = run_level(load("two-typicals"))
    late = [item for item in observed_account(run).items if isinstance(item.reason, reasons.Late)]
    assert late
    for item in late:
        latencies = [op.ended - op.at for op in run.service.judge.offered if op.id in item.operations]
        assert median_low(latencies) - 1000 <= item.reason.median_us <= median_high(latencies) + 1000


@pytest.mark.slow
@pytest.mark.parametrize("fault", ["cut: n3 | *", "crash: n3"])
def test_late_answers_that_cost_most_are_not_blamed_on_the_theorem(fault):
    level = load("lease", f"at: 2s, {fault}, for: 3s", changes=[("duration: 20s", "duration: 12s\ndeadline: 18ms")])
    run = run_level(level, strategy="index", traced=False)
    uptime = run.result.uptime
    assert uptime.late > uptime.refused + uptime.unanswered > 0
    assert not account_of(run).main_item.needs_partition


@pytest.mark.slow
def test_a_read_that_raft_cannot_confirm_on_slow_links_names_the_election_timeout():
    level = load("slow-index")
    run = run_level(level)
    view = views_of(run)[0]
    assert (view.item.basis, view.item.regions[0]) == (Basis.STRATEGY, "a")
    assert "election timeout" in view.why
    assert "reach" not in text_report(run)
    assert (run.result.digest, run.result.refusals[0].cause) == (
        "ad25a5e29bd52973",
        "refused: n1 cannot reach a majority",
    )
    assert all(op.in_time for op in run.service.judge.offered if op.f == "write")
    assert run_level(load("slow-index", changes=[("timeout: 200ms", "timeout: 300ms")])).result.won


def test_a_majority_register_on_slow_links_has_no_election_timeout():
    changes = [("raft: {leader: n1, election-timeout: 200ms, check-quorum: off}", "majority: {timeout: 200ms}")]
    assert "no majority answered n1 in time" in main_view(load("slow-index", changes=changes)).why


@pytest.mark.slow
@pytest.mark.parametrize("name", ["unfinished-write", "one-node-stale", "hold-over-deadline"])
def test_there_is_no_advice_where_no_play_does_better(name):
    level = load(name)
    assert not summarize_run(run_level(level, traced=False)).advice
