"""Parsing moves, and the errors for invalid ones."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from capgame.errors import BadInput
from capgame.sim.moves import VERBS, Move, parse_move
from capgame.sim.moves.parser import parse_timed_move, split_script
from tests.support.quotes import QuotableText, is_not, quote, refusal


def test_a_move_may_have_a_time() -> None:
    assert parse_move("route eu n1") == Move("route", ("eu", "n1"))
    assert parse_move("  16s  route eu   n1 ") == Move("route", ("eu", "n1"), 16_000_000)
    assert parse_timed_move("1m2.5s thaw n1") == Move("thaw", ("n1",), 62_500_000)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("", quote("moves.empty")),
        ("16s", quote("moves.no-verb")),
        ("-1s route eu n1", is_not("-1s", "values.not-negative", expected=quote("values.instant"))),
        ("rout eu n1", quote("errors.did-you-mean", names="route…")),
        ("ROUTE eu n1", quote("errors.did-you-mean", names="route…")),
        ("zzz", quote("errors.choices", names="route, tune…", count=2)),
        ("route eu", quote("moves.write-usage", usage="route GROUP NODE|home")),
        ("fence", quote("moves.whole-move", name="fence", count=0, least=1)),
        ("fence n1 n2", quote("moves.whole-move", name="fence", count=2, least=1)),
        ("16 route eu n1", quote("moves.write-usage", usage="16s")),
        ("0:6 route eu n1", quote("moves.write-usage", usage="6s")),
        ("\x1b[2J", quote("errors.is-not", expected=quote("moves.a-verb"))),
    ],
)
def test_invalid_move_is_rejected_with_advice(text: str, expected: str) -> None:
    with pytest.raises(BadInput) as refused:
        parse_move(text)
    assert expected in QuotableText(refused.value)
    assert "\x1b" not in str(refused.value)


def test_scripted_move_needs_a_time() -> None:
    with refusal("moves.for-example", example="16s route eu n1"):
        parse_timed_move("route eu n1")


def test_a_script_is_one_move_a_line() -> None:
    text = "# the reference\n16s route eu n1  # at the page\n\n42s route eu home\n"
    assert list(split_script(text)) == [(2, "16s route eu n1"), (4, "42s route eu home")]


WORDS = st.from_regex(r"[a-z][a-z0-9.-]{0,8}", fullmatch=True)


@given(st.data(), st.none() | st.integers(0, 10**9))
def test_formatted_move_round_trips(data: st.DataObject, at: int | None) -> None:
    row = data.draw(st.sampled_from(list(VERBS.values())))
    args = tuple(data.draw(WORDS) for _ in row.arguments)
    move = Move(row.name, args, at)
    assert parse_move(move.line) == move


@given(st.text(max_size=30))
def test_any_text_parses_as_a_move_or_raises_bad_input(text: str) -> None:
    try:
        move = parse_move(text)
    except BadInput:
        return
    assert move.verb in VERBS


def test_percent_sign_is_optional() -> None:
    assert parse_move("shed eu 30%") == parse_move("shed eu 30")
