"""Debriefs of levels that are not shipped name the faults and the mechanism that the run shows."""

from __future__ import annotations

from pathlib import Path

import pytest
from every_verb import run_until
from previews import change, instant_preview
from quotes import QuotableText, quote

from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.report.text import text_report
from capgame.trials.runner import Runner
from capgame.views.analysis.claims import FaultsSuffice, MechanismAtWork
from capgame.views.analysis.fault_set import find_fault_set
from capgame.views.debrief.diagnosis import diagnose
from capgame.views.debrief.ranking import ranked_impacts
from capgame.views.debrief.summary import summarize_run
from capgame.views.debrief.theorem import theorem_sentence
from capgame.views.shift.builder import build_shift_view

S = 1_000_000
FOLDER = Path(__file__).with_name("explanations")


def load(name, *faults, changes=()):
    """Load a level of the folder, with faults added and (old, new) texts replaced."""
    text = (FOLDER / f"{name}.yaml").read_text(encoding="utf-8")
    for old, new in changes:
        assert old in text
        text = text.replace(old, new)
    return load_text(text + (f"faults: [{', '.join(f'{{{fault}}}' for fault in faults)}]\n" if faults else ""))


def summarize(level, **choices):
    return summarize_run(level, run_level(level, traced=False, **choices))


def mechanisms(summary):
    return [(claim.name, claim.node) for claim in summary.claims if isinstance(claim, MechanismAtWork)]


def blamed(summary):
    (claim,) = (claim for claim in summary.claims if isinstance(claim, FaultsSuffice))
    return claim.faults, claim.is_minimal


def slow_clock_then_cut(node):
    return f"at: 1s, clock: {node}, drift: -80%", f"at: 3s, cut: {node} | *, for: 10s"


def test_quorums_that_do_not_overlap_are_named_with_their_sizes():
    level = load("sloppy", changes=[("r: 2, w: 2, sloppy: off", "r: 2, w: 1, sloppy: off")])
    summary = summarize(level, strategy="strict")
    assert mechanisms(summary) == [("no-overlap", "n2")]
    assert tr("mechanisms.no-overlap", r=2, w=1, n=3) in summary.happened


def test_sloppy_quorum_is_named_where_r_plus_w_exceeds_n():
    summary = summarize(load("sloppy"))
    assert mechanisms(summary) == [("stand-ins", "n2")]


def test_a_write_in_progress_read_without_write_back_is_named():
    summary = summarize(load("unfinished-write"))
    assert mechanisms(summary) == [("no-write-back", "n3")]
    assert blamed(summary) == ((0, 1), True)
    assert not summary.advice


@pytest.mark.slow
@pytest.mark.parametrize("offer", ["quorum, r: 2, w: 2, sloppy: off", "crdt, gossip: 20ms"])
def test_timestamps_from_a_skewed_clock_are_named(offer):
    level = load("lease", "at: 2s, clock: n2, jump: -5s", changes=[("chain: {detect: 1s}", f"lww: {{is: {offer}}}")])
    assert mechanisms(summarize(level, strategy="lww"))[0] == ("skewed-timestamps", "n2")


@pytest.mark.slow
@pytest.mark.parametrize(("offer", "node"), [("lease", "n1"), ("chain", "n3")])
def test_a_lease_that_outlived_its_clock_is_named_with_both_faults(offer, node):
    summary = summarize(load("lease", *slow_clock_then_cut(node), "at: 2s, link: n2 -> n1, delay: 5ms"), strategy=offer)
    assert mechanisms(summary) == [("outlived-lease", node)]
    assert blamed(summary) == ((0, 1), True)


@pytest.mark.slow
def test_a_leader_that_reads_without_a_lease_is_not_blamed_on_the_clock():
    level = load("lease", *slow_clock_then_cut("n1"), changes=[("reads: local", "reads: local, check-quorum: off")])
    summary = summarize(level, strategy="local")
    assert mechanisms(summary) == [("deposed-reader", "n1")]
    assert blamed(summary) == ((1,), True)


@pytest.mark.slow
def test_an_unreplicated_write_lost_in_a_failover_is_named():
    summary = summarize(find_level("keep-the-receipt"), strategy="async", moves=["page 1 + 1s promote n2"])
    assert mechanisms(summary) == [("lossy-failover", "n2")]


@pytest.mark.slow
def test_a_disk_that_lost_what_it_acknowledged_is_named():
    level = load("wrong-culprit")
    run = run_level(level, traced=False)
    summary = summarize_run(level, run)
    assert mechanisms(summary) == [("lost-disk", "n3")]
    assert {0, 2} <= set(blamed(summary)[0])
    crash = tr("mechanisms.disk-lost-at", node="n3", at="4.0 s")
    assert all(crash[:13] in answer.sentence for answer in run.result.by_kind["lost-write"])
    assert not any("n1 had been" in answer.sentence for answer in run.result.by_kind["stale-read"])


def test_retry_applied_twice_is_named_and_is_not_a_stale_read():
    level = load("one-node-stale")
    run = run_level(level, traced=False)
    summary = summarize_run(level, run)
    assert set(run.result.counts) == {"double-charge", "money-made"}
    assert mechanisms(summary) == [("repeated-retry", "n1")]
    assert not summary.advice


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
def test_a_search_without_reruns_does_not_claim_that_every_fault_mattered():
    level = load("wrong-culprit")
    run = run_level(level, traced=False)
    runner = Runner(level, budget=0)
    assert not find_fault_set(level, run, ranked_impacts(run)[0], runner).claim.is_minimal


def test_mechanism_without_evidence_is_not_named():
    level = load("sloppy")
    run = run_level(level, traced=False)
    run.service.cluster.evidence.sightings.clear()
    summary = summarize_run(level, run)
    assert not mechanisms(summary)
    assert summary.happened.endswith(tr("harm.stale-read.how", by="n2"))


@pytest.mark.slow
def test_a_job_longer_than_its_deadline_is_named_and_warned_of():
    level = load("hold-over-deadline")
    summary = summarize(level)
    assert tr("mechanisms.overlong-job", hold="3s", deadline="400ms") in summary.happened
    assert not summary.advice
    assert [warning.thing for warning in level.warnings] == ["workload.hold"]
    assert not load("two-typicals").warnings


@pytest.mark.slow
def test_a_report_has_one_typical_latency():
    report = QuotableText(text_report(run_level(load("two-typicals"))))
    assert quote("summary.late", took=9601) in report
    assert quote("refusals.late", took=6545) in report


def test_a_freeze_is_not_blamed_for_requests_that_fail_without_it():
    level = find_level("just-looking")
    session = run_level(level, strategy="raft", seed="NEBO4", moves=["page 1 + 1s freeze n3"], until_us=14 * S).session
    assert session.cluster.machines["n3"].frozen
    assert tr("trouble.is-frozen", who="n3") not in build_shift_view(session).headline.sentence
    assert tr("preview.reads-as-usual", node="n3") in instant_preview(session, "reads n3").sentence


@pytest.mark.slow
@pytest.mark.parametrize(("fault", "sentence"), [("cut: n3 | *", "mostly-late"), ("crash: n3", "stopped")])
def test_late_answers_that_cost_most_are_not_blamed_on_the_theorem(fault, sentence):
    level = load("lease", f"at: 2s, {fault}, for: 3s", changes=[("duration: 20s", "duration: 12s\ndeadline: 18ms")])
    run = run_level(level, strategy="index", traced=False)
    uptime = run.result.uptime
    assert uptime.late > uptime.refused + uptime.unanswered > 0
    assert theorem_sentence(run) == tr(f"tradeoff.{sentence}")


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


@pytest.mark.slow
def test_a_read_that_raft_cannot_confirm_on_slow_links_names_the_election_timeout():
    level = load("slow-index")
    run = run_level(level)
    why = "no majority answered n1 within the election timeout"
    assert summarize_run(level, run).happened == f"Nothing was broken. Reads from A were refused: {why}."
    assert why in diagnose(level, run.result).text
    assert "reach" not in text_report(run)
    assert (run.result.digest, run.result.refusals[0].cause) == (
        "ad25a5e29bd52973",
        "refused: n1 cannot reach a majority",
    )
    assert all(op.in_time for op in run.service.judge.offered if op.f == "write")
    assert run_level(load("slow-index", changes=[("timeout: 200ms", "timeout: 300ms")])).result.won


def test_a_majority_register_on_slow_links_has_no_election_timeout():
    changes = [("raft: {leader: n1, election-timeout: 200ms, check-quorum: off}", "majority: {timeout: 200ms}")]
    assert summarize(load("slow-index", changes=changes)).happened.endswith("no majority answered n1 in time.")
