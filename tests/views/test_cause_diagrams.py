"""The sequence diagram of an item, from the fault to the affected client, traced from the run."""

from __future__ import annotations

import pytest

from capgame.analyses.account.investigation import account_of
from capgame.game.headless import HeadlessRun, run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.views.playback.cases.example import example_of_item
from capgame.views.playback.cases.recording import trace_operations
from capgame.views.sequence.view import SequenceStep, StepKind, format_step_times
from tests.support.item_examples import case_of, diagram_of, item_of
from tests.support.quotes import QuotableText, quote
from tests.support.run_cache import replayed_once  # noqa: F401 - a fixture

pytestmark = pytest.mark.usefixtures("replayed_once")


@pytest.fixture(scope="module")
def run() -> HeadlessRun:
    return run_level(find_level("two-rooms"), moves=["19s promote n2"])


@pytest.mark.slow
def test_diverged_write_diagram_runs_from_the_cut_to_the_lost_write(run: HeadlessRun) -> None:
    story = diagram_of(run, item_of(run, "diverged-write"))
    assert [step.kind for step in story.steps] == ["fault", "move", "ok", "wrong", "lost"]
    assert story.steps[0].sentence == tr("faults.cut-off-from", side="NORTH", other="SOUTH", count=1) + "."
    assert story.steps[1].sentence == tr("story.ordered-takeover", move="promote n2", node="n2")
    assert QuotableText(story.steps[2].sentence).endswith(
        quote("case.confirmed-in") + " " + quote("story.message-is-lost", nodes="n2")
    )
    assert quote("case.answered", answer=tr("case.record-not-found")) in QuotableText(story.steps[3].sentence)
    assert story.steps[4].sentence == tr("story.give-up", nodes="n1", count=1)
    assert story.steps[4].at_us - story.steps[0].at_us > 14_000_000  # it spans the cut, and not the write's 3 ms
    had = {line.name: line.holds_write for line in story.lifelines if line.is_node}
    assert had == {"n1": (False, False, True, True, False), "n2": (False,) * 5}
    assert [(hop.source, hop.target, hop.lost) for hop in story.hops] == [("n1", "n2", True)]


@pytest.mark.slow
def test_unserved_request_diagram_ends_with_recovery(run: HeadlessRun) -> None:
    item = next(item for item in account_of(run).items if not item.anomalies)
    story = diagram_of(run, item)
    assert [step.sentence for step in story.steps] == [
        tr("faults.crash-past", target="n1", count=1) + ".",
        quote("case.record-read-asks"),
        quote("case.unanswered"),
        quote("story.served-again", node="n1"),
    ]


@pytest.mark.soak
def test_every_items_diagram_and_case_tell_the_same_requests_in_the_same_words(run: HeadlessRun) -> None:
    for item in account_of(run).items:
        diagram = diagram_of(run, item)
        steps = case_of(run, item)
        drawn = [step.sentence.partition(". ")[0].rstrip(".") for step in diagram.steps if step.label]
        played = [step.sentence.partition(". ")[0] for step in steps if step.animation.frames]
        assert drawn == played != []
        assert steps[-1].sentence.startswith(diagram.conclusion)


@pytest.mark.slow
def test_traced_operations_have_the_times_of_the_original_run(run: HeadlessRun) -> None:
    operations = run.service.judge.history.operations[100:110]
    trails = trace_operations(run, 0, operations, {op.id: op.ended for op in operations}).values()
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
    item = account_of(run).main_item
    (cut,) = item.causes
    story = diagram_of(run, item)
    assert [step.kind for step in story.steps] == ["fault", "ok", "wrong"]
    assert story.steps[0].at_us == cut.at_us
    assert story.steps[1].sentence.endswith(
        tr("story.have-it", count=1, nodes="n2") + " " + tr("story.message-is-lost", nodes="n3")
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
    story = diagram_of(run, item_of(run, "stale-read"))
    write, read = story.steps
    assert "n3" not in write.sentence
    assert read.participants[1] == "n3"
    assert not any(any(line.holds_write) for line in story.lifelines if line.name == "n3")
    assert all(hop.target != "n3" for hop in story.hops)
    assert len(set(format_step_times(story.steps))) == 2


def test_step_times_have_just_enough_decimals_to_differ() -> None:
    at = [SequenceStep(us, "ok", "") for us in (1_911_467, 1_930_787, 12_000_000, 12_000_000)]
    assert format_step_times(at) == ["1.91", "1.93", "12.00", "12.00"]
    assert format_step_times(at[1:]) == ["1.9", "12.0", "12.0"]


@pytest.mark.slow
@pytest.mark.parametrize("seed", ["A", "B", "C"])
def test_an_oversold_seat_is_shown_with_a_sale_from_the_other_side_of_the_cut(seed):
    level = find_level("overbooked")
    run = run_level(level, strategy="crdt", seed=seed)
    diagram = diagram_of(run, item_of(run, "oversold"))
    sellers = [step.participants[1] for step in diagram.steps if step.kind in (StepKind.OK, StepKind.WRONG)]
    assert sorted(seller == "n3" for seller in sellers) == [False, True]


@pytest.mark.slow
def test_a_later_crash_that_did_not_lose_a_write_is_left_out(run: HeadlessRun) -> None:
    item = next(item for item in account_of(run).items if item.kind == "lost-write")
    assert [active.target for active in example_of_item(run, item).case.causes] == ["north | south"]
    assert not any("went down" in step.sentence for step in (*case_of(run, item), *diagram_of(run, item).steps))
