"""A debrief blames the read of an update that was never confirmed, and not the correct reads that contradict it."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from capgame.analyses.account.investigation import observed_account
from capgame.analyses.account.reasons import DirtyReads
from capgame.checkers.budget import CheckBudget
from capgame.checkers.explanation.culprit import with_one_culprit
from capgame.checkers.explanation.witness import find_witness
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.models import MODELS
from capgame.game.headless import run_level
from capgame.game.results.dirty_reads import find_dirty_reads
from capgame.game.results.schema import RunResult
from capgame.game.results.serialization import as_json, from_json
from capgame.levels.loader import load_text
from capgame.render.report.text import text_report
from capgame.views.account.items import item_views
from capgame.views.replica_pair import ExchangeOutcome
from capgame.views.sequence.view import StepKind
from tests.oracle.cases import check_cases
from tests.oracle.debriefs import check_debrief, check_ending
from tests.oracle.report import Report
from tests.recount.leader_runs import generate_case
from tests.support.item_examples import case_of, diagram_of, item_of

FOLDER = Path(__file__).with_name("explanations")
SYNC = "primary-backup: {primary: n1, replication: sync, reads: nearest, failover: auto, detect: 3s}"
MANUAL = SYNC.replace("failover: auto", "failover: manual")
REGISTER = "{kind: register, keys: 4, reads: 50%}"
CUT = "{at: 5s, for: 15s, cut: a | b}"


def play(*changes, name="dirty-read", requests=None, moves=()):
    """Run a level of the folder with (old, new) texts replaced. A request is `TIME NODE OPERATION KEY [VALUE]`."""
    text = (FOLDER / f"{name}.yaml").read_text(encoding="utf-8")
    if requests is not None:
        fields = (zip(("at", "to", "op", "key", "value"), request.split(), strict=False) for request in requests)
        listed = ", ".join("{" + ", ".join(f"{key}: {value}" for key, value in each) + "}" for each in fields)
        text = text[: text.index("requests:")] + f"requests: [{listed}]\n" * bool(listed) + text[text.index("score:") :]
    for old, new in changes:
        assert old in text
        text = text.replace(old, new)
    level = load_text(text)
    return level, run_level(level, moves=moves)


def causes(run):
    """Return for each wrong answer the node and the value of the dirty read behind it, or None."""
    dirty = (wrong.dirty_read for wrong in run.result.anomalies)
    return [each and (each.read.node, each.read.value) for each in dirty]


def assert_oracle_agrees(level, run):
    report = Report()
    for check in (check_ending, check_debrief, check_cases):
        check(level, run, report)
    assert not report.findings, report.summary()
    assert blames_dirty_reads(run)


def blames_dirty_reads(run):
    explanations = [item.explanation for item in observed_account(run).items if item.explanation]
    return any(isinstance(explanation.reason, DirtyReads) for explanation in explanations)


def why_wrong(level, run):
    return next(view.why for view in item_views(observed_account(run), level) if view.is_wrong_answer)


@pytest.mark.slow
def test_the_blamed_read_is_the_culprit_that_check_finds():
    _, run = play()
    recorded, model = RecordedHistory(run.service.judge.history.operations, initial=0), MODELS["cas-register"]
    judged = model.judge(recorded, CheckBudget())
    witness = find_witness(recorded, model.judge, judged.anomalies[0], 5000)
    (culprit,) = with_one_culprit(model, recorded, judged, witness).anomalies
    assert [wrong.dirty_read.read.id for wrong in run.result.anomalies] == [culprit.operations[0]] * 3


@pytest.mark.slow
def test_the_digest_the_charges_and_the_json_are_those_of_the_live_count():
    _, run = play()
    document = as_json(run.result)
    assert document["digest"] == "f1d872603149bced"
    assert [wrong["operations"][0] for wrong in document["anomalies"]] == [4, 5, 6]
    assert "dirty_read" not in document["anomalies"][0]
    assert from_json(RunResult, document) == run.result


@pytest.mark.soak
def test_the_item_and_the_report_name_the_dirty_read():
    level, run = play()
    assert item_of(run, "stale-read").explanation.reason == DirtyReads(("n2",))
    report = " ".join(text_report(run).split())
    assert why_wrong(level, run) in report
    assert report.count("never confirmed") == 1
    assert "local copy" not in report
    assert_oracle_agrees(level, run)


@pytest.mark.slow
def test_the_case_and_the_diagram_mark_the_dirty_read_as_the_wrong_one():
    _, run = play()
    item = item_of(run, "stale-read")
    closing = case_of(run, item)[-1]
    outcomes = {node: exchange.outcome for node, exchange in closing.animation.end.exchanges.items()}
    assert outcomes == {"n1": ExchangeOutcome.CORRECT, "n2": ExchangeOutcome.WRONG}
    assert closing.sentence.startswith("A read at n2 showed a write that was never confirmed.")
    diagram = diagram_of(run, item)
    assert [step.participants for step in diagram.steps if step.kind is StepKind.WRONG] == [("a2", "n2")]
    assert closing.sentence.startswith(diagram.conclusion)


@pytest.mark.slow
def test_a_counter_that_goes_back_is_explained_by_the_unconfirmed_add():
    level, run = play(name="counter-goes-back", moves=["11s promote n3"])
    assert causes(run) == [("n2", 6)] * 2
    assert (
        "A read at n2 showed an update that was never confirmed."
        in case_of(run, item_of(run, "went-back"))[-1].sentence
    )
    assert_oracle_agrees(level, run)


@pytest.mark.soak
def test_a_cart_that_goes_back_is_explained_by_the_unconfirmed_add():
    requests = ["2s n1 add c0 1", "6s n1 add c0 2", "7s n2 view c0", "7.5s n1 view c0", "26s n1 view c0"]
    level, run = play((REGISTER, "{kind: cart, carts: 1, view: 50%, add: 50%}"), requests=requests)
    assert causes(run) == [("n2", (1, 2))] * 2
    assert_oracle_agrees(level, run)


def test_an_item_that_returns_is_explained_by_the_unconfirmed_removal():
    requests = ["2s n1 add c0 1", "6s n1 remove c0 1", "7s n2 view c0", "26s n1 view c0"]
    _, run = play((REGISTER, "{kind: cart, carts: 1, view: 50%, add: 30%, remove: 20%}"), requests=requests)
    assert causes(run) == [("n2", ())]


@pytest.mark.soak
def test_each_key_has_its_own_dirty_read():
    requests = ["2s n1 write x 1", "6s n1 write x 2", "6.1s n1 write y 3", "7.5s n2 read x", "7.6s n2 read y"]
    level, run = play(requests=[*requests, "16s n3 read y", "17s n4 read x", "18s n5 read x"])
    assert causes(run) == [("n2", 3), ("n2", 2), ("n2", 2)]
    assert len(item_of(run, "stale-read").explanation.operations) == 3
    assert_oracle_agrees(level, run)


@pytest.mark.slow
def test_a_backup_that_shows_a_write_before_it_is_committed_is_blamed_even_if_the_write_lasts():
    level, run = play((SYNC, MANUAL))
    assert run.service.judge.history.operations[-1].value == 2
    assert causes(run) == [("n2", 2)] * 2
    assert_oracle_agrees(level, run)


def test_a_read_that_misses_the_write_after_the_primary_has_shown_it_is_not_excused():
    requests = ["2s n1 write x 1", "6s n1 write x 2", "7s n2 read x", "7.5s n1 read x"]
    second_cut = CUT + "\n  - {at: 19s, for: 9s, cut: n5 | n1 n2 n3 n4}"
    changes = (SYNC, MANUAL.replace("sync", "semi-sync, acks: 3")), (CUT, second_cut)
    _, run = play(*changes, requests=[*requests, "24s n1 read x", "25s n5 read x"])
    assert causes(run) == [("n2", 2), None]


@pytest.mark.parametrize(("reads", "expected"), [(1, None), (2, ("n1", 2))])
def test_without_a_leader_a_write_that_lasts_is_blamed_only_if_more_answers_contradict_it(reads, expected):
    later = [f"{10 + index}s n4 read x" for index in range(reads)]
    requests = ["2s n1 write x 1", "6s n1 write x 2", "8s n1 read x", *later]
    _, run = play((SYNC, "quorum: {n: 5, r: 1, w: 5}"), requests=requests)
    assert causes(run) == [expected] * reads


def test_a_stale_read_of_a_confirmed_write_keeps_its_explanation():
    level, run = play((SYNC, MANUAL.replace("sync", "async")))
    assert causes(run) == [None]
    assert "Reads at n3 were answered from a local copy" in why_wrong(level, run)


@pytest.mark.parametrize("strategy", [MANUAL.replace("sync", "async"), MANUAL.replace("sync", "semi-sync"), "crdt: {}"])
def test_a_write_that_only_lost_its_reply_makes_no_dirty_read(strategy):
    requests = ["2s n1 write x 1", "6s n1 write x 2", "12s n1 read x", "13s n3 read x", "14s n4 read x"]
    lost_reply = CUT + "\n  - {at: 5.9s, for: 4s, link: n1 -> c:a, loss: 100%}"
    _, run = play((SYNC, strategy), (CUT, lost_reply), requests=requests)
    assert run.result.counts == {"new-old-inversion": 2}
    assert causes(run) == [None] * 2
    assert not blames_dirty_reads(run)


def test_a_later_confirmed_write_proves_that_a_backup_showed_a_committed_one():
    requests = ["2s n1 write x 1", "6s n1 write x 2", "11s n1 write y 3", "12s n2 read x", "13s n3 read x"]
    lost_reply = CUT + "\n  - {at: 5.9s, for: 4s, link: n1 -> c:a, loss: 100%}"
    _, run = play((SYNC, MANUAL.replace("sync", "semi-sync")), (CUT, lost_reply), requests=requests)
    assert run.result.counts == {"new-old-inversion": 1}
    assert causes(run) == [None]


def test_a_write_that_is_confirmed_late_makes_no_dirty_read():
    requests = ["2s n1 write x 1", "6s n1 write x 2", "6.1s n2 read x", "6.2s n1 read x"]
    _, run = play(("a~b: 4ms", "a~b: 400ms"), (CUT, "{at: 25s, for: 1s, cut: a | b}"), requests=requests)
    assert causes(run) == [None]


def test_a_counter_read_that_also_misses_a_confirmed_add_is_not_excused():
    requests = ["4.5s n1 add k0 1", "6s n1 add k0 5", "7s n2 read k0", "8s n3 read k0"]
    changes = (
        ("acks: 2", "acks: 1"),
        ("{at: 9s, for: 8s, crash: n1 n2}", "{at: 5.9s, for: 9s, link: n2 -> n1, loss: 100%}"),
    )
    _, run = play(*changes, name="counter-goes-back", requests=requests)
    assert run.result.counts == {"went-back": 1}
    assert causes(run) == [None]


@pytest.mark.slow
@pytest.mark.parametrize("strategy", [SYNC, MANUAL])
@pytest.mark.parametrize(
    ("workload", "model"),
    [
        ("{kind: register, keys: 2}", "linearizable"),
        ("{kind: config}", "linearizable"),
        ("{kind: cart, carts: 2, view: 50%, add: 35%, remove: 15%}", "linearizable"),
    ],
)
def test_the_oracle_agrees_with_the_dirty_reads_of_a_busy_night(strategy, workload, model):
    clients = ("n2, clients: 0/s", "n2, clients: 12/s"), ("n5, clients: 0/s", "n5, clients: 2/s")
    score = "uptime: 50%, correctness: 99%", f"uptime: 10%, correctness: 99.9%, model: {model}"
    assert_oracle_agrees(*play((SYNC, strategy), (REGISTER, workload), *clients, score, requests=[]))


def test_a_write_that_a_real_server_was_sent_twice_leaves_the_old_explanation():
    _, run = play()
    history = run.service.judge.history
    assert find_dirty_reads(run.service)
    first = history.operations[0]
    history.invoke(replace(first, id=len(history.operations) + 1, completion=None, returned=None, part_of=first.id))
    assert find_dirty_reads(run.service) == {}


@pytest.mark.slow
def test_a_chain_shows_only_committed_writes_and_so_has_no_dirty_reads():
    level, moves = generate_case(10)
    run = run_level(level, moves=moves, traced=False)
    assert run.result.strategy == "chain"
    assert run.result.counts["stale-read"] > 0
    assert find_dirty_reads(run.service) == {}
