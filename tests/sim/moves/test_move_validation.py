"""Validation, completion and listing agree on the moves that a level allows."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from capgame.errors import BadInput
from capgame.sim.moves import VERBS, LegalMoves, parse_move
from capgame.sim.moves.validation import complete_command, enumerate_moves, validate_move
from tests.support.quotes import QuotableText, is_not, quote, refusal

FIRST_CUT = LegalMoves(allow=("route",), groups=("us", "eu"), nodes=("n1", "n2", "n3"))
TUNED = LegalMoves(
    allow=("tune", "freeze"),
    nodes=("n1", "n2"),
    knobs={"pre-vote": ("on", "off"), "election-timeout": ()},
)


def legal(text: str, board: LegalMoves) -> bool:
    try:
        validate_move(parse_move(text), board)
    except BadInput:
        return False
    return True


@pytest.mark.parametrize("text", ["route eu n1", "route us home"])
def test_a_legal_move_passes(text: str) -> None:
    assert legal(text, FIRST_CUT)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            "promote n1",
            quote("errors.is-not", expected=quote("moves.allowed-here"))
            + " — "
            + quote("moves.allowed", allowed="route"),
        ),
        ("route ap n1", is_not("ap", "moves.of-verb-here", value="GROUP", verb="route")),
        ("route eu n4", quote("errors.choices", names="n1, n2, n3, home", count=4)),
        ("route eu eu", is_not("eu", "moves.choice-here", verb="route")),
    ],
)
def test_an_illegal_move_says_what_is_legal(text: str, expected: str) -> None:
    with pytest.raises(BadInput) as refused:
        validate_move(parse_move(text), FIRST_CUT)
    assert expected in QuotableText(refused.value)


def test_rebalance_to_the_same_node_is_rejected() -> None:
    with refusal(is_not("n1", "moves.another", value="NODE")):
        validate_move(parse_move("rebalance n1 n1 5"), LegalMoves(allow=("rebalance",), nodes=("n1", "n2")))


def test_tune_accepts_only_the_knobs_of_the_level() -> None:
    assert legal("tune pre-vote off", TUNED)
    assert legal("tune election-timeout 300ms", TUNED)  # its range is the strategy's business
    assert not legal("tune pre-vote maybe", TUNED)
    assert not legal("tune reads lease", TUNED)


def test_leading_zeros_do_not_bypass_the_range_check() -> None:
    board = LegalMoves(allow=("shed",), groups=("eu",))
    assert legal("shed eu 0000000000050", board)
    assert not legal("shed eu 0000000000500", board)


def test_undo_move_is_legal_where_its_move_is() -> None:
    assert legal("thaw n1", TUNED)
    assert not legal("thaw n1", FIRST_CUT)


@pytest.mark.parametrize(
    ("text", "completions"),
    [
        ("", ["route"]),
        ("ro", ["route"]),
        ("route", ["route"]),
        ("route ", ["route us", "route eu"]),
        ("route e", ["route eu"]),
        ("route eu ", ["route eu n1", "route eu n2", "route eu n3", "route eu home"]),
        ("route  eu   h", ["route eu home"]),
        ("route eu n1 ", []),
        ("route ap ", []),
        ("promote ", []),
        ("x", []),
    ],
)
def test_partial_command_is_completed_with_legal_words_only(text: str, completions: list[str]) -> None:
    assert complete_command(text, FIRST_CUT) == completions


def test_knobs_and_their_values_are_completed() -> None:
    assert complete_command("tune p", TUNED) == ["tune pre-vote"]
    assert complete_command("tune pre-vote o", TUNED) == ["tune pre-vote on", "tune pre-vote off"]
    assert complete_command("tune election-timeout ", TUNED) == []


def test_enumerate_moves_lists_every_complete_move() -> None:
    assert [move.text for move in enumerate_moves(TUNED)] == [
        "tune pre-vote on",
        "tune pre-vote off",
        "freeze n1",
        "freeze n2",
        "thaw n1",
        "thaw n2",
    ]


NAMES = st.lists(st.from_regex(r"[a-z]{1,3}[0-9]?", fullmatch=True), min_size=1, max_size=3, unique=True).map(tuple)
BOARDS = st.builds(
    LegalMoves,
    allow=st.lists(st.sampled_from(sorted(VERBS)), unique=True).map(tuple),
    groups=NAMES,
    nodes=NAMES,
    knobs=st.dictionaries(st.sampled_from(["reads", "pre-vote"]), NAMES, max_size=2),
)


@given(BOARDS)
@pytest.mark.slow
def test_every_listed_move_is_legal_and_completes_word_by_word(board: LegalMoves) -> None:
    for move in enumerate_moves(board):
        validate_move(move, board)
        words = move.text.split()
        for count in range(len(words)):
            typed = " ".join(words[:count]) + (" " if count else "")
            assert " ".join(words[: count + 1]) in complete_command(typed, board)
