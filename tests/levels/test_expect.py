"""Claims: how they are parsed, rejected and evaluated."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass
from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st

from capgame.errors import BadInput
from capgame.levels.expectations import ClaimFailed, ClaimHeld, Expectation
from tests.support.quotes import QuotableText, is_not, quote

RESULT: dict[str, object] = {
    "outcome": "lost",
    "stars": 0,
    "score": 412,
    "uptime": {
        "value": 0.93,
        "spent": 84,
        "ceilings": {"majority": 0.98, "one_history": None, "any_replica": 1.0},
    },
    "truth": {"value": 1.0, "charged": 2.5},
    "counts": {"stale-read": 23},
    "contracts": {"no-lost-writes": "kept"},
}


@pytest.mark.parametrize(
    "text",
    [
        "outcome is lost",
        "outcome is not won",
        "stars is 0",
        "stars < 1",
        "stars <= 0",
        "score > 411",
        "score >= 412",
        "score>=412",
        "truth is 100%",
        "uptime is 93%",
        "uptime.value >= 93%",
        "uptime.spent is 84",
        "uptime.ceilings.majority < 99%",
        "uptime.ceilings.one_history is none",
        "uptime.ceilings.any_replica is not none",
        "truth.charged is 2.5",
        "counts.stale-read >= 20",
        "counts.lost-write is 0",
        "contracts.no-lost-writes is kept",
    ],
)
def test_true_claim_holds(text: str) -> None:
    assert Expectation.parse(text).judge(RESULT) == ClaimHeld()


@pytest.mark.parametrize(
    ("text", "got"),
    [
        ("outcome is won", "lost"),
        ("stars is 3", "0"),
        ("truth < 100%", "100%"),
        ("uptime > 93%", "93%"),
        ("uptime.ceilings.one_history >= 1%", "none"),
        ("counts.stale-read < 20", "23"),
        ("truth.charged >= 3", "2.5"),
        ("digest is 0123456789abcdef", "none"),
    ],
)
def test_false_claim_reports_the_actual_value(text: str, got: str) -> None:
    assert Expectation.parse(text).judge(RESULT) == ClaimFailed(text, got)


@dataclass
class World:
    """A cluster state with fixed answers."""

    leads: str | None = "n1"
    share: int | None = 990_000

    def leader(self) -> str | None:
        return self.leads

    def primary(self) -> str | None:
        return self.leads

    def term(self, node: str) -> int:
        return {"n1": 4}.get(node, 0)

    def served(self, group: str, window_us: int) -> int | None:
        assert (group, window_us) == ("eu", 2_000_000)
        return self.share

    def wrong(self, window_us: int) -> int:
        return window_us // 1_000_000

    def alive(self, node: str) -> bool:
        return node == "n1"

    def queue(self, node: str) -> int:
        return 12


@pytest.mark.parametrize(
    ("text", "judged"),
    [
        ("24s leader is n1", ClaimHeld()),
        ("24s leader is none", ClaimFailed("24s leader is none", "n1")),
        ("24s primary is not n3", ClaimHeld()),
        ("24s term(n1) >= 4", ClaimHeld()),
        ("1m30s term(n1) is 5", ClaimFailed("1m30s term(n1) is 5", "4")),
        ("24s served(eu, 2s) >= 99%", ClaimHeld()),
        ("24s served( eu,2s )>99%", ClaimFailed("24s served( eu,2s )>99%", "99%")),
        ("24s wrong(5s) is 5", ClaimHeld()),
        ("24s alive(n1) is yes", ClaimHeld()),
        ("24s alive(n2) is yes", ClaimFailed("24s alive(n2) is yes", "no")),
        ("24s queue(n1) < 10", ClaimFailed("24s queue(n1) < 10", "12")),
    ],
)
def test_timed_claim_is_judged_on_the_cluster_state(text: str, judged: object) -> None:
    assert Expectation.parse(text).judge_at(World()) == judged


def test_served_claim_fails_for_a_group_without_requests() -> None:
    claim = Expectation.parse("24s served(eu, 2s) >= 99%")
    assert claim.judge_at(World(share=None)) == ClaimFailed(claim.text, "none")


def test_timed_claim_parses_its_instant_and_arguments() -> None:
    claim = Expectation.parse("24s served(eu, 500ms) >= 99.5%")
    assert (claim.at, claim.subject, claim.arguments) == (24_000_000, "served", ("eu", 500_000))
    assert (claim.op, claim.value) == (">=", Fraction(995, 1000))


@pytest.mark.parametrize(
    ("text", "complaint"),
    [
        ("", "expectation: " + quote("errors.is-not-at-all", expected=quote("loader.an-expectation"))),
        ("stars", "expectation: " + is_not("stars", "loader.an-expectation")),
        ("stars is", "expectation: " + is_not("stars is", "loader.an-expectation")),
        ("stars == 3", "expectation: " + is_not("stars == 3", "loader.an-expectation")),
        (
            "star is 3",
            "path: " + is_not("star", "loader.a-result-key") + " — " + quote("errors.did-you-mean", names="stars"),
        ),
        (
            "counts.stale is 3",
            "path: "
            + is_not("counts.stale", "loader.a-result-key")
            + " — "
            + quote("errors.did-you-mean", names="counts.stale-read…"),
        ),
        ("stars is high", "value: " + is_not("high", "loader.kind-number")),
        (
            "uptime >= 0.93",
            "share: " + is_not("0.93", "values.share") + " — " + quote("moves.write-usage", usage="93%"),
        ),
        ("outcome > lost", "operator: " + is_not(">", "loader.no-order", found="outcome")),
        ("uptime >= none", "operator: " + is_not(">=", "loader.no-order")),
        (
            "leader is n1",
            "expectation: "
            + is_not("leader is n1", "loader.no-instant")
            + " — "
            + quote("loader.example", example="`24s…"),
        ),
        (
            "24s ledaer is n1",
            "function: " + is_not("ledaer", "loader.a-function") + " — " + quote("errors.did-you-mean", names="leader"),
        ),
        ("24 leader is n1", "at: " + is_not("24", "values.instant") + " — " + quote("moves.write-usage", usage="24s")),
        (
            "24s term is 3",
            "term: "
            + quote("errors.is-not", value="'nothing'", expected="term(node)")
            + " — "
            + quote("loader.write", example="term(node)"),
        ),
        (
            "24s leader(n1) is n1",
            "leader: "
            + quote("errors.is-not", value="'n1'", expected="leader")
            + " — "
            + quote("loader.write", example="leader"),
        ),
        (
            "24s served(eu, 2) is 1%",
            "window: " + is_not("2", "values.duration") + " — " + quote("moves.write-usage", usage="2s or 2ms"),
        ),
        ("24s served(eu", "— " + quote("loader.quote-this")),
        ("24s alive(n1) is maybe", "value: " + is_not("maybe", "loader.kind-answer")),
    ],
)
def test_invalid_claim_is_rejected_with_an_explanation(text: str, complaint: str) -> None:
    with pytest.raises(BadInput) as refused:
        Expectation.parse(text)
    assert complaint in QuotableText(refused.value)


@given(st.text(max_size=60))
def test_any_text_parses_as_a_claim_or_raises_bad_input(text: str) -> None:
    with suppress(BadInput):
        Expectation.parse(text)


@pytest.mark.parametrize(
    ("text", "figure"),
    [
        ("score is 500", "412"),
        ("score >= 500", "412"),
        ("score > 500", "411"),
        ("score < 400", "413"),
        ("uptime.spent <= 80", "84"),
        ("uptime >= 99%", "93%"),
        ("uptime > 99%", "92.9%"),
        ("truth.charged >= 3", "2"),
        ("truth <= 99%", ""),  # up to 100% is anything
        ("counts.lost-write >= 2", ""),  # and so is 0 or more
        ("counts.lost-write > 0", ""),
        ("stars is 3", ""),  # that is what it is to prove
        ("outcome is won", ""),
        ("uptime.ceilings.one_history >= 1%", ""),
    ],
)
def test_false_claim_suggests_the_figure_that_would_make_it_true(text: str, figure: str) -> None:
    """Unless the claim would then be trivial."""
    failed = Expectation.parse(text).judge(RESULT)
    assert isinstance(failed, ClaimFailed)
    assert failed.figure == figure
    if figure:
        assert Expectation.parse(" ".join([*text.split()[:-1], figure])).judge(RESULT) == ClaimHeld()
