"""The syntax of cuts, and the errors for invalid ones."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from capgame.errors import BadInput
from capgame.i18n import tr
from capgame.sim.nemesis import descriptions
from capgame.sim.nemesis.partitions import parser, syntax
from capgame.sim.nemesis.partitions.syntax import (
    BridgeCut,
    Cut,
    CutName,
    CutSide,
    OneWayCut,
    RandomHalvesCut,
    RandomMajorityCut,
    RingCut,
    SymmetricCut,
)
from tests.support.quotes import QuotableText, quote, refusal


def side(text: str) -> CutSide:
    return tuple(CutName(name) for name in text.split())


@pytest.mark.parametrize(
    ("text", "cut"),
    [
        ("us | eu ap", SymmetricCut((side("us"), side("eu ap")))),
        ("a|b|c d", SymmetricCut((side("a"), side("b"), side("c d")))),
        ("[n1 n2] | [n3 n4 n5]", SymmetricCut((side("n1 n2"), side("n3 n4 n5")))),
        ("n1 | *", SymmetricCut((side("n1"), side("*")))),
        ("n4 -/- [n1 n3]", SymmetricCut((side("n4"), side("n1 n3")))),
        ("n4-/-n1", SymmetricCut((side("n4"), side("n1")))),
        ("us-east | eu-west-1", SymmetricCut((side("us-east"), side("eu-west-1")))),
        ("n1 -/> n2", OneWayCut(side("n1"), side("n2"))),
        ("* -/> n1", OneWayCut(side("*"), side("n1"))),
        ("* c:dc -/> primary", OneWayCut(side("* c:dc"), side("primary"))),
        ("ops -/- n1", SymmetricCut((side("ops"), side("n1")))),
        ("[n1 n2] ~n3~ [n4 n5]", BridgeCut(side("n1 n2"), side("n3"), side("n4 n5"))),
        ("ring(n1 n2 n3 n4 n5)", RingCut(side("n1 n2 n3 n4 n5"))),
        ("halves", RandomHalvesCut()),
        (" majority ", RandomMajorityCut()),
    ],
)
def test_every_cut_shape_parses(text: str, cut: Cut) -> None:
    assert parser.parse_cut(text) == cut


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("us | eu ap", tr("faults.out-of-reach", side="us", other="eu and ap")),
        ("a | b c | d", tr("faults.all-apart", sides="a, (b, c) and d")),
        ("* -/> n1", tr("faults.hears-nobody", target="n1", count=1)),
        ("n1 -/> *", tr("faults.nobody-hears", source="n1")),
        ("n1 -/> [n2 n3]", tr("faults.hears-nothing", target="n2 and n3", source="n1", count=2)),
        ("n1 n2 ~n3~ n4 n5", tr("faults.only-hears", middle="n3", left="(n1, n2)", right="(n4, n5)", count=1)),
        ("ring(n1 n2 n3 n4)", tr("faults.ring", nodes="n1, n2, n3 and n4")),
        ("c:eu | n4 n5", tr("faults.out-of-reach", side=tr("faults.customers", group="eu"), other="n4 and n5")),
        ("n4 -/> c:eu", tr("faults.hears-nothing", target=tr("faults.customers", group="eu"), source="n4", count=2)),
    ],
)
def test_cut_is_described_in_words(text: str, expected: str) -> None:
    assert descriptions.describe_cut(text) == expected


@pytest.mark.parametrize(
    ("text", "column", "complaint"),
    [
        ("", 1, quote("faults.side-empty")),
        ("n1 |", 5, quote("faults.side-empty")),
        ("| n1", 1, quote("faults.side-empty")),
        ("n1 | | n2", 6, quote("faults.side-empty")),
        ("[n1 n2 | n3", 1, quote("faults.never-closed")),
        ("n1 n2] | n3", 6, quote("faults.never-opened")),
        ("[] | n3", 1, quote("faults.brackets-empty")),
        ("[[n1] | n3", 1, quote("faults.never-closed")),
        ("n1 n2", 6, quote("faults.second-side")),
        ("n1, n2 | n3", 3, quote("faults.no-meaning", mark=",")),
        ("n1 & n3", 4, quote("faults.no-meaning", mark="&")),
        ("n1 | n2 -/> n3", 9, quote("faults.too-much")),
        ("n1 -/- n2 -/- n3", 11, quote("faults.too-much")),
        ("n1 -> n2", 4, quote("faults.for-links")),
        ("n1 ~n2 | n3", 4, quote("faults.tilde")),
        ("ring n1 n2 n3 n4", 6, quote("faults.ring-bracket")),
        ("ring(n1 n2 n3 n4", 5, quote("faults.never-closed")),
        ("ring(n1 n2 n3)", 5, quote("faults.ring-small")),
        ("halves | n1", 8, quote("faults.too-much")),
        ("n1 | \x1b[31mn2", 6, quote("faults.no-meaning")),
    ],
)
def test_invalid_cut_is_rejected_with_its_column(text: str, column: int, complaint: str) -> None:
    with pytest.raises(BadInput) as refused:
        parser.parse_cut(text, "cut")
    (problem,) = refused.value.problems
    assert problem.thing == "cut"
    assert problem.column == column
    assert QuotableText(problem.expected).startswith(quote("faults.a-cut"))
    assert complaint in QuotableText(problem.expected)
    assert problem.advice
    assert "\x1b" not in str(problem)


def test_one_way_and_two_way_links_parse() -> None:
    assert parser.parse_link("n1 <-> n3") == SymmetricCut((side("n1"), side("n3")))
    assert parser.parse_link("c1 c2 -> c3 c4") == OneWayCut(side("c1 c2"), side("c3 c4"))


@pytest.mark.parametrize("text", ["n1", "n1 | n3", "n1 -/> n3", "n1 <-> n3 <-> n4", "n1 <->"])
def test_cut_syntax_is_rejected_as_a_link(text: str) -> None:
    with refusal("faults.a-link"):
        parser.parse_link(text)


def test_machine_list_parses_and_rejects_cut_syntax() -> None:
    assert parser.parse_machines("[ap1 aa]", "crash") == parser.parse_machines("ap1 aa", "crash") == side("ap1 aa")
    with refusal("faults.column", column=4):
        parser.parse_machines("n1 | n2", "crash")


NAMES = st.sampled_from(["n1", "n2", "us", "us-east", "c:us", "ops", "leader", "*"]).map(CutName)
SIDES = st.lists(NAMES, min_size=1, max_size=3).map(tuple)
CUTS = st.one_of(
    st.lists(SIDES, min_size=2, max_size=4).map(tuple).map(SymmetricCut),
    st.builds(OneWayCut, SIDES, SIDES),
    st.builds(BridgeCut, SIDES, SIDES, SIDES),
    st.lists(NAMES, min_size=syntax.MIN_RING_NODES, max_size=6).map(tuple).map(RingCut),
    st.sampled_from([RandomHalvesCut(), RandomMajorityCut()]),
)


@given(CUTS)
def test_formatted_cut_round_trips(cut: Cut) -> None:
    assert parser.parse_cut(syntax.format_cut(cut)) == cut


@given(st.one_of(st.builds(OneWayCut, SIDES, SIDES), st.tuples(SIDES, SIDES).map(SymmetricCut)))
def test_formatted_link_round_trips(link: SymmetricCut | OneWayCut) -> None:
    assert parser.parse_link(syntax.format_link(link)) == link


@given(st.text(max_size=12) | st.text("n1 |[]~*()-/><", max_size=16))
def test_any_text_parses_as_a_cut_or_raises_bad_input(text: str) -> None:
    for parse in (parser.parse_cut, parser.parse_link):
        try:
            parse(text)
        except BadInput as refused:
            column = refused.problems[0].column
        else:
            column = 1
        assert 1 <= column <= len(text) + 1
