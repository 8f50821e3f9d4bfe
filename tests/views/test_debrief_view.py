"""The debrief's numbers come from the result, and its sentences say how the run ended."""

from __future__ import annotations

from typing import Any

import pytest

from capgame.game.results.schema import RunResult
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.views.debrief.ending import describe_ending
from capgame.views.debrief.lanes import LaneMark, lane_marks
from capgame.views.wording.anomalies import anomaly_name
from tests.support.results import SMALL_CUT, make_result


def half(points: int, spent: float, budget: float, **more: Any) -> dict[str, Any]:
    return {"points": points, "spent": spent, "budget": budget, **more}


def result(outcome: str, uptime: dict[str, Any], truth: dict[str, Any], **more: Any) -> RunResult:
    counts = {"offered": 1_793, "in_time": 1_535, "late": 0, "refused": 258, "unanswered": 0}
    return make_result(outcome=outcome, uptime=counts | uptime, truth={"charged": truth["spent"]} | truth, **more)


def stale(at_us: int, price: float = 2, node: str = "n3") -> dict[str, Any]:
    return {"kind": "stale-read", "at_us": at_us, "price": price, "nodes": [node, "n1"], "sentence": f"at {at_us}"}


def refused(count: int, group: str = "eu") -> dict[str, Any]:
    return {
        "cause": "refused: no leader", "group": group, "count": count, "first_us": 1, "last_us": 2,
        "ceiling": "yours", "sentence": "reads had no leader.",
    }  # fmt: skip


@pytest.mark.parametrize(
    ("document", "lead", "sentence"),
    [
        (
            result("lost", half(241, 258, 98.5), half(1000, 0, 17.9), refusals=[refused(258)]),
            tr("causes.lost-uptime"),
            (
                tr("causes.missed", missing=258, offered=1793, budget=98) + " "
                + tr("causes.none-wrong")
            ),
        ),
        (
            result("lost", half(241, 258, 125.5), half(900, 2, 18), refusals=[refused(200), refused(58, "us")]),
            tr("causes.lost-uptime"),
            tr("causes.missed", missing=258, offered=1793, budget=125),
        ),
        (
            result("lost", half(900, 1, 9), half(0, 46, 17.9), anomalies=[stale(1)] * 23, counts={"stale-read": 23}),
            tr("causes.lost-truth"),
            tr("causes.cost", usage="23 stale reads × 2 = 46 of 17"),
        ),
        (
            result("lost", half(1, 258, 100), half(0, 20, 18), anomalies=[stale(1, 20)], counts={"stale-read": 1}),
            tr("causes.lost-both"),
            (
                tr("causes.missed", missing=258, offered=1793, budget=100) + " "
                + tr("causes.cost", usage="1 stale read × 20 = 20 of 18")
            ),
        ),
        (
            result("lost", half(900, 1, 9), half(900, 1, 9), contracts={"no-lost-writes": "broken"}),
            tr("causes.lost-contract"),
            tr("causes.broke.no-lost-writes"),
        ),
        (
            result("lost", half(900, 1, 9), half(900, 1, 9), contracts={"a": "kept", "money-conserved": "broken"}),
            tr("causes.lost-contract"),
            tr("causes.broke.money-conserved"),
        ),
        (
            result("won", half(1000, 0, 100), half(1000, 0, 18)),
            tr("causes.kept"),
            tr("causes.nothing-lost"),
        ),
        (
            result("pending", half(1000, 0, 100), half(1000, 0, 18), virtual_s=12.25),
            tr("causes.stopped", at="12.2 s"),
            tr("causes.not-over"),
        ),
    ],
    ids=["uptime", "uptime, and some truth", "truth", "both", "no", "promised", "whole", "pending"],
)  # fmt: skip
def test_ending_sentence_names_the_promise_and_the_amount(document: RunResult, lead: str, sentence: str) -> None:
    assert describe_ending(ScoredRun(SMALL_CUT, document)) == (lead, sentence)


def test_anomaly_kinds_have_display_names() -> None:
    assert [anomaly_name("stale-read", 2), anomaly_name("new-old-inversion", 1)] == [
        tr("harm.stale-read.name", count=2),
        tr("harm.new-old-inversion.name", count=1),
    ]


def test_a_lane_has_no_mark_for_a_refused_move_or_a_free_undo():
    texts = "freeze n1", "freeze n2", "promote n2", "thaw n1", "route eu home"
    moves = [{"at_us": at, "text": text, "result": "refused" if at == 2 else "done"} for at, text in enumerate(texts)]
    expected = LaneMark(0, "freeze n1", 3), LaneMark(1, "freeze n2", 9), LaneMark(4, "route eu home")
    assert lane_marks(make_result(moves=moves), 9) == expected
