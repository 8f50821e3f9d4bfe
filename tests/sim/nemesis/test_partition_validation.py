"""Cuts that are invalid for a given cluster, and their errors."""

from __future__ import annotations

import pytest

from capgame.i18n import tr
from capgame.sim.nemesis.partitions.parser import parse_cut, parse_machines
from capgame.sim.nemesis.partitions.topology import Topology
from capgame.sim.nemesis.partitions.validation import check_cut, check_machines
from tests.support.quotes import QuotableText, quote

LEVEL = Topology({"us": ("n1", "n2"), "eu": ("n3",)}, groups=("us", "eu"))


def complaints(text: str, topology: Topology = LEVEL) -> list[str]:
    return [str(problem) for problem in check_cut(parse_cut(text), topology, text)]


@pytest.mark.parametrize(
    "text",
    ["n3 | n1 n2", "us | eu", "n1 | *", "halves", "majority", "leader | *", "leader | n1 n2", "c:eu -/> primary",
     "us | n3 c:eu", "* c:us -/> n3"],
)  # fmt: skip
def test_valid_cut_has_no_problems(text: str) -> None:
    assert complaints(text) == []


def test_unknown_names_are_reported_with_column_and_suggestion() -> None:
    first, second = complaints("usa | n1 c:ue")
    assert "'usa'" in first
    assert quote("faults.column", column=1) in QuotableText(first)
    assert quote("errors.did-you-mean", names="us or c:us") in QuotableText(first)
    assert "'c:ue'" in second
    assert quote("faults.column", column=10) in QuotableText(second)
    assert "c:eu" in second


@pytest.mark.parametrize(
    ("text", "beside"),
    [
        ("us | n1", tr("faults.there-as", end="n1", taken="us")),
        ("n1 | n2 n1", tr("faults.there-already", end="n1")),
        ("* | *", tr("faults.there-already", end="*")),
        ("us | n3 c:us", tr("faults.there-as", end="c:us", taken="us")),
        ("[n1] ~n3~ [n3]", tr("faults.there-already", end="n3")),
    ],
)
def test_endpoint_on_two_sides_is_rejected(text: str, beside: str) -> None:
    (complaint,) = complaints(text)
    assert beside in complaint


@pytest.mark.parametrize("text", ["c:us | c:eu", "us eu | *"])
def test_cut_that_affects_no_link_is_rejected(text: str) -> None:
    (complaint,) = complaints(text)
    assert quote("faults.any-link") in QuotableText(complaint)


def test_rings_and_bridges_need_nodes() -> None:
    assert "'us'" in complaints("ring(us n3 n2 n1)")[0]
    assert quote("faults.bridge-nodes") in QuotableText(complaints("[n1] ~*~ [n3]")[0])


def test_random_cut_needs_enough_nodes() -> None:
    lonely = Topology({"us": ("n1",)})
    assert quote("faults.halves-needs") in QuotableText(complaints("halves", lonely)[0])
    assert quote("faults.majority-needs") in QuotableText(complaints("majority", Topology({"us": ("n1", "n2")}))[0])


def test_crash_target_must_be_a_known_machine() -> None:
    assert check_machines(parse_machines("n1 eu leader", "crash"), LEVEL, "crash") == []
    problems = check_machines(parse_machines("c:us n8", "crash"), LEVEL, "crash")
    assert [problem.value for problem in problems] == ["c:us", "n8"]
