"""The sequence diagram of a cause, from the fault to the affected client, traced from the run."""

from __future__ import annotations

import pytest
from quotes import QuotableText, quote
from run_cache import replayed_once  # noqa: F401 - a fixture

from capgame.game.headless import run_level
from capgame.game.results.schema import RunResult
from capgame.i18n import tr, tr_term
from capgame.levels.catalogue import find_level
from capgame.views.analysis.rerun import rerun_night
from capgame.views.debrief.summary import summarize_run
from capgame.views.sequence.story import build_cause_diagrams
from capgame.views.sequence.tracing import trace_operations
from capgame.views.sequence.view import CauseDiagrams, SequenceStep, StepKind, format_step_times

pytestmark = pytest.mark.usefixtures("replayed_once")


@pytest.fixture(scope="module")
def result() -> RunResult:
    return run_level(find_level("two-rooms"), moves=["19s promote n2"]).result


@pytest.fixture(scope="module")
def diagrams(result: RunResult) -> CauseDiagrams:
    return build_cause_diagrams(find_level("two-rooms"), result)


@pytest.mark.slow
def test_diverged_write_diagram_runs_from_the_cut_to_the_lost_write(diagrams: CauseDiagrams) -> None:
    story = diagrams.wrong["diverged-write"]
    assert [step.kind for step in story.steps] == ["fault", "move", "ok", "wrong", "lost"]
    assert story.steps[0].sentence == tr("faults.cut-off-from", side="north", other="south", count=1) + "."
    assert story.steps[1].sentence == tr("story.ordered-takeover", move="promote n2", node="n2")
    assert QuotableText(story.steps[2].sentence).endswith(
        tr("checkers.acknowledged", when="by n1") + ". " + quote("story.message-was-lost", nodes="n2")
    )
    assert story.steps[3].sentence == quote("judge.although")
    assert story.steps[4].sentence == tr("story.give-up", nodes="n1", count=1)
    assert story.steps[4].at_us - story.steps[0].at_us > 14_000_000  # it spans the cut, and not the write's 3 ms
    had = {line.name: line.holds_write for line in story.lifelines if line.is_node}
    assert had == {"n1": (False, False, True, True, False), "n2": (False,) * 5}
    assert [(hop.source, hop.target, hop.lost) for hop in story.hops] == [("n1", "n2", True)]


@pytest.mark.slow
def test_unserved_request_diagram_ends_with_recovery(diagrams: CauseDiagrams) -> None:
    story = diagrams.unserved[0]
    assert story is not None
    assert [step.sentence for step in story.steps] == [
        tr("faults.crash-past", target="n1", count=1) + ".",
        tr("story.asks", who="north3", node="n1", what="r f89"),
        tr("story.gives-up", took="1.0 s"),
        tr("story.served-again", group="NORTH", what=tr_term("reads"), node="n1"),
    ]


def test_every_cause_has_a_diagram(diagrams: CauseDiagrams, result: RunResult) -> None:
    assert list(diagrams.wrong) == list(dict.fromkeys(sorted(result.counts, key=list(diagrams.wrong).index)))
    assert len(diagrams.unserved) == len(result.refusals)


@pytest.mark.slow
def test_traced_operations_have_the_times_of_the_original_run(result: RunResult) -> None:
    run = rerun_night(find_level("two-rooms"), result)
    operations = run.service.judge.history.operations[100:110]
    trails = trace_operations(run, operations, {op.id: op.ended for op in operations}).values()
    for trail in trails:
        assert trail.hops[0].sent_us == trail.operation.at
        assert trail.operation.ended in [hop.arrives_us for hop in trail.hops if hop.target is None]
    assert any(trail.holders_at(trail.operation.ended) for trail in trails)


@pytest.mark.slow
@pytest.mark.parametrize("night", ["MOON", pytest.param("", marks=pytest.mark.soak)])
def test_stale_read_diagram_uses_a_read_caused_by_the_blamed_cut(night: str) -> None:
    """Not the run's first stale read, which only outran replication."""
    level = find_level("first-cut")
    run = run_level(level, strategy="pb-async", seed=night)
    lines = summarize_run(level, run)
    assert quote("faults.cut-off-from", side="n3", other="n1 and n2", count=1) in QuotableText(lines.happened)
    story = build_cause_diagrams(level, run.result, lines.cause_start_us).wrong["stale-read"]
    assert [step.kind for step in story.steps] == ["fault", "ok", "wrong"]
    assert story.steps[0].at_us == lines.cause_start_us
    assert story.steps[1].sentence.endswith(
        tr("checkers.acknowledged", when="by n1")
        + ". "
        + tr("story.have-it", count=1, nodes="n2")
        + " "
        + tr("story.message-was-lost", nodes="n3")
    )
    assert {line.name: line.holds_write[-1] for line in story.lifelines if line.is_node} == {
        "n1": True,
        "n2": True,
        "n3": False,
    }


def test_stale_replica_is_never_shown_holding_the_write() -> None:
    """Before any fault, the write is still in flight when it is read."""
    level = find_level("first-cut")
    run = run_level(level, strategy="pb-async", until_us=5_000_000)
    story = build_cause_diagrams(level, run.result).wrong["stale-read"]
    write, read = story.steps
    assert "n3" not in write.sentence
    assert quote("judge.from-undated", node="n3") in QuotableText(read.sentence)
    assert not any(any(line.holds_write) for line in story.lifelines if line.name == "n3")
    assert all(hop.target != "n3" for hop in story.hops)
    assert len(set(format_step_times(story.steps))) == 2


def test_step_times_have_just_enough_decimals_to_differ() -> None:
    at = [SequenceStep(us, "ok", "") for us in (1_911_467, 1_930_787, 12_000_000, 12_000_000)]
    assert format_step_times(at) == ["1.91", "1.93", "12.00", "12.00"]
    assert format_step_times(at[1:]) == ["1.9", "12.0", "12.0"]


@pytest.mark.parametrize("seed", ["A", "B", "C"])
def test_an_oversold_seat_is_shown_with_a_sale_from_the_other_side_of_the_cut(seed):
    level = find_level("overbooked")
    diagram = build_cause_diagrams(level, run_level(level, strategy="crdt", seed=seed).result).wrong["oversold"]
    sellers = [step.participants[1] for step in diagram.steps if step.kind in (StepKind.OK, StepKind.WRONG)]
    assert sorted(seller == "n3" for seller in sellers) == [False, True]
