"""The debrief's numbers come from the result, and its sentences say how the run ended."""

from __future__ import annotations

from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st
from results import SMALL_CUT, make_result

from capgame.game.results.schema import RunResult
from capgame.i18n import tr, tr_term
from capgame.views.debrief.causes import apportion, unserved_causes, wrong_answer_causes
from capgame.views.debrief.ending import describe_ending
from capgame.views.wording.anomalies import anomaly_name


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


@given(st.integers(0, 1000), st.lists(st.integers(0, 10_000), max_size=9))
def test_apportioned_points_add_up(whole: int, parts: list[int]) -> None:
    """Each share is whole and off by less than a point."""
    shares = apportion(whole, parts)
    assert sum(shares) == (whole if sum(parts) else 0)
    assert all(abs(share - whole * part / sum(parts)) < 1 for share, part in zip(shares, parts, strict=True) if part)


def test_wrong_answers_are_grouped_by_kind_with_the_costliest_first() -> None:
    lost = stale(9_000_000, 30, "n1") | {"kind": "lost-write"}
    causes = wrong_answer_causes(
        result("lost", half(900, 1, 9), half(100, 34, 18), anomalies=[stale(1_000_000), stale(4_000_000), lost])
    )  # fmt: skip
    assert [(cause.count, cause.label, cause.points, cause.attribution) for cause in causes] == [
        (1, tr("harm.lost-write.name", count=1), 794, "by n1"),
        (2, tr("harm.stale-read.name", count=2), 106, "by n3"),
    ]  # fmt: skip
    assert (causes[1].first_us, causes[1].last_us) == (1_000_000, 4_000_000)
    prices = tr("causes.price-each", count=2, cost=4, price=2)
    assert causes[1].sentence == tr("causes.the-first", sentence="at 1000000.") + " " + prices


def test_attribution_names_one_node_and_counts_several() -> None:
    two = [stale(1), stale(2, node="n4")]
    assert wrong_answer_causes(result("lost", half(900, 1, 9), half(1, 4, 1), anomalies=two))[0].attribution == tr(
        "causes.by-many", count=2
    )
    alone = [stale(1) | {"nodes": []}]
    assert wrong_answer_causes(result("lost", half(900, 1, 9), half(1, 4, 1), anomalies=alone))[0].attribution == ""


def test_anomaly_with_price_zero_is_listed_without_points() -> None:
    causes = wrong_answer_causes(result("won", half(900, 1, 9), half(1000, 0, 18), anomalies=[stale(1, 0)]))
    assert (causes[0].count, causes[0].points) == (1, 0)


def test_refusals_keep_their_order_and_attribution() -> None:
    refusals = [refused(250), refused(8, "us")]
    causes = unserved_causes(result("lost", half(241, 258, 125), half(1000, 0, 18), refusals=refusals))
    assert [(c.mark, c.label, c.count, c.attribution, c.points) for c in causes] == [
        ("–", tr_term("refused") + ", EU", 250, tr("causes.could-majority"), 735),
        ("–", tr_term("refused") + ", US", 8, tr("causes.could-majority"), 24),
    ]  # fmt: skip


def test_causes_that_differ_only_in_node_names_are_merged() -> None:
    """The merged cause has the text of the largest, and is ranked by the total."""

    def says(count: int, why: str, group: str = "eu") -> dict[str, Any]:
        words = {"cause": f"refused: {why}", "sentence": f"writes were refused: {why}.", "group": group}
        return refused(count) | words

    refusals = [says(60, "the disk is full"), says(40, "n2 hears no leader"), says(30, "n3 hears no leader"),
                says(20, "n3 hears no leader", "us")]  # fmt: skip
    causes = unserved_causes(result("lost", half(241, 150, 9), half(1000, 0, 18), refusals=refusals))
    assert [(cause.count, cause.refusal_index) for cause in causes] == [(70, 1), (60, 0), (20, 3)]
    assert causes[0].sentence.startswith(
        "writes were refused: n2 hears no leader. " + tr("causes.the-same-with", nodes="n3") + " "
    )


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
    assert describe_ending(SMALL_CUT, document) == (lead, sentence)


def test_anomaly_kinds_have_display_names() -> None:
    assert [anomaly_name("stale-read", 2), anomaly_name("new-old-inversion", 1)] == [
        tr("harm.stale-read.name", count=2),
        tr("harm.new-old-inversion.name", count=1),
    ]
