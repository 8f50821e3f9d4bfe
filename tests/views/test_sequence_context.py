"""The faults shown around an operation in a sequence diagram."""

from __future__ import annotations

from dataclasses import replace
from functools import cache
from pathlib import Path

import pytest

from capgame.game.headless import HeadlessRun, run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_file
from capgame.sim.nemesis.faults import Fault
from capgame.views.sequence.layout import SurroundingEvents
from tests.support.item_examples import diagram_of, item_of

S = 1_000_000
CUT = Fault(1 * S, "cut", "n3 | n1 n2", 5 * S)
LATER = (Fault(3 * S, "pause", "n3", S // 2), Fault(4 * S, "pause", "n3", S // 2))
LEVEL = replace(find_level("first-cut"), faults=(CUT, *LATER), duration_us=9 * S)


@cache
def played() -> HeadlessRun:
    return run_level(LEVEL)


def test_only_the_latest_of_many_faults_are_shown() -> None:
    found = SurroundingEvents(played(), 0).relevant_faults(("n1", "n3"), 0, 9 * S)
    assert [active.began for active in found] == [3 * S, 4 * S]


def test_the_first_leader_is_not_said_to_take_over() -> None:
    assert [reign.node for reign in played().service.cluster.takeovers] == ["n1"]
    assert SurroundingEvents(played(), 0).takeover_steps(0, 9 * S) == []


def test_fault_that_began_after_a_refusal_is_not_shown() -> None:
    item = item_of(played(), None)
    story = diagram_of(played(), replace(item, operations=item.operations[:1]))
    assert [step.sentence for step in story.steps if step.kind == "fault"] == [
        tr("faults.cut-off-from", side="n3", other="n1 and n2", count=1) + "."
    ]


@pytest.mark.slow
def test_paused_worker_has_the_same_name_in_the_fault_and_its_job() -> None:
    level = load_file(Path(__file__).parent.parent / "levels" / "sleepy-worker.yaml")
    level = replace(level, faults=(replace(level.faults[0], at=S, for_us=6 * S),), duration_us=8 * S)
    run = run_level(level, strategy="raft")
    story = diagram_of(run, item_of(run, "double-execution"))
    job = story.steps[-1].participants[0]
    slept = next(step for step in story.steps if step.kind == "fault")
    assert slept.participants == (job,)
    assert slept.sentence.startswith(f"{job} (")
