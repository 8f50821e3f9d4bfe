"""Fault kinds and verbs are enums in the code, and plain strings to everything outside it."""

import ast
import json
import pickle
from pathlib import Path

import pytest

import capgame
from capgame.sim.moves import VERBS, Move, MoveKind, parse_move
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import FAULTS, FaultKind

PACKAGE = Path(capgame.__file__).parent


def test_fault_and_move_tables_follow_their_enums():
    assert list(FAULTS) == list(FaultKind)
    assert list(VERBS) == list(MoveKind)


def test_kind_enums_format_and_serialize_like_their_strings():
    def outputs(word):
        return [str(word), repr((word,)), f"{word:>12}", "%s %r" % (word, word), json.dumps({word: word}), hash(word)]  # noqa: UP031

    for kind in (*FaultKind, *MoveKind):
        assert outputs(kind) == outputs(kind.value)
        assert pickle.loads(pickle.dumps(kind)) == kind.value


def test_plain_strings_make_the_same_faults_and_moves():
    assert Move("tune", ("r", "2")) == parse_move("tune r 2")
    assert Move("tune", ("r", "2")).knob_change == ("r", "2")
    assert Fault(0, "crash", "n1") == Fault(0, FaultKind.CRASH, "n1")
    assert Fault(0, "crash", "n1").spec is FAULTS[FaultKind.CRASH]


def unsafe_comparisons(source):
    """Yield the lines that compare a kind with a string literal, or by identity, which fails for a plain string."""
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Compare):
            operands = [node.left, *node.comparators]
            by_identity = any(isinstance(op, ast.Is | ast.IsNot) for op in node.ops)
        elif isinstance(node, ast.Match):
            operands, by_identity = [node.subject, *(case.pattern for case in node.cases)], False
        else:
            continue
        parts = [part for operand in operands for part in ast.walk(operand)]
        names = {getattr(part, "attr", None) or getattr(part, "id", None) for part in parts}
        literals = {part.value for part in parts if isinstance(part, ast.Constant)}
        if (names & {"word", "verb", "verbs", "allow"} and literals & {*FAULTS, *VERBS}) or (
            by_identity and names & {"FaultKind", "MoveKind"}
        ):
            yield node.lineno


@pytest.mark.parametrize(
    "source",
    ['fault.word == "cut"', 'verb in ("force", "x")', "move.verb is MoveKind.TUNE", 'match verb:\n case "shed": 1'],
)
def test_an_unsafe_comparison_is_recognized(source):
    assert list(unsafe_comparisons(source)) == [1]


@pytest.mark.slow
def test_no_code_compares_a_kind_with_a_string_literal():
    paths = sorted(PACKAGE.rglob("*.py"))
    assert [f"{path}:{line}" for path in paths for line in unsafe_comparisons(path.read_text("utf-8"))] == []
