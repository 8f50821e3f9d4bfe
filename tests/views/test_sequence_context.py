"""The faults and summaries shown around an operation in a sequence diagram."""

from __future__ import annotations

from dataclasses import replace
from functools import cache
from pathlib import Path

import pytest
from quotes import QuotableText, quote

from capgame.game.headless import HeadlessRun, run_level
from capgame.game.scoring.refusals import ResponseStatus, response_status
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_file
from capgame.nemesis.faults import Fault
from capgame.views.analysis.impacts import _describe_unserved
from capgame.views.sequence.layout import SurroundingEvents
from capgame.views.sequence.story import build_cause_diagrams

S = 1_000_000
CUT = Fault(1 * S, "cut", "n3 | n1 n2", 5 * S)
LATER = (Fault(3 * S, "pause", "n3", S // 2), Fault(4 * S, "pause", "n3", S // 2))
LEVEL = replace(find_level("first-cut"), faults=(CUT, *LATER), duration_us=9 * S)


@cache
def played() -> HeadlessRun:
    return run_level(LEVEL)


def test_only_the_latest_of_many_faults_are_shown() -> None:
    found = SurroundingEvents(played()).relevant_faults(("n1", "n3"), 0, 9 * S)
    assert [active.began for active in found] == [3 * S, 4 * S]


def test_fault_that_began_after_a_refusal_is_not_shown() -> None:
    story = next(story for story in build_cause_diagrams(LEVEL, played().result).unserved if story)
    assert [step.sentence for step in story.steps if step.kind == "fault"] == [
        tr("faults.cut-off-from", side="n3", other="n1 and n2", count=1) + "."
    ]


def test_requests_are_called_refused_only_if_all_were() -> None:
    missed = {
        kind: [op for op in played().service.judge.offered if response_status(op) is kind] for kind in ResponseStatus
    }
    refused, others = missed[ResponseStatus.REFUSED], missed[ResponseStatus.UNANSWERED]
    plural = played().service.workload.plural
    assert QuotableText(_describe_unserved("eu", refused[:10], plural)).endswith(quote("causes.refused"))
    assert QuotableText(_describe_unserved("eu", [*refused[:9], *others[:1]], plural)).endswith(
        quote("causes.unserved")
    )


@pytest.mark.slow
def test_paused_worker_has_the_same_name_in_the_fault_and_its_job() -> None:
    level = load_file(Path(__file__).parent.parent / "levels" / "sleepy-worker.yaml")
    level = replace(level, faults=(replace(level.faults[0], at=S, for_us=6 * S),), duration_us=8 * S)
    story = build_cause_diagrams(level, run_level(level, strategy="raft").result).wrong["double-execution"]
    job = story.steps[-1].participants[0]
    slept = next(step for step in story.steps if step.kind == "fault")
    assert slept.participants == (job,)
    assert slept.sentence.startswith(f"{job} (")
