"""Faults and moves are stored beside the operations, and become annotations."""

from __future__ import annotations

import io

import pytest

from capgame.checkers.explanation.nemesis_events import collect_annotations
from capgame.checkers.history.events import History
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.history.read import read_history
from capgame.checkers.history.write import edn_lines, json_lines

S = 1_000_000


def recorded(lines):
    return read_history(io.BytesIO("\n".join(lines).encode()), "h")


def ours():
    """Return a history with one operation, a partition around it, a crash without an end, and a move."""
    history = History()
    history.note("nemesis", 1 * S, "begins cut n3 | n1 n2")
    op = Operation(1, 1, "eu", "read", "k1", None, 2 * S, -1)
    history.invoke(op)
    history.note("move", 3 * S, "route eu n1")
    history.complete(op, Completion.OK, 4 * S, 0, "n1")
    history.note("nemesis", 5 * S, "begins crash n2")
    history.note("nemesis", 6 * S, "ends cut n3 | n1 n2")
    return history


@pytest.mark.parametrize("lines", [edn_lines, json_lines])
def test_faults_and_moves_round_trip_as_annotations(lines):
    found = collect_annotations(recorded(lines(ours())))
    assert [(it.text, it.at, it.kind) for it in found] == [
        ("cut n3 | n1 n2", 1 * S, "fault"),
        ("route eu n1", 3 * S, "move"),
        ("crash n2", 5 * S, "fault"),
    ]
    cut, move, crash = found
    assert cut.until == 6 * S
    assert move.until is None
    assert crash.until > 10**15  # nobody says when it ended


def test_a_jepsen_nemesis_start_lasts_until_the_next_stop():
    found = collect_annotations(
        recorded(
            [
                "{:process :nemesis, :type :info, :f :start, :value nil, :time 1000}",
                "{:process 0, :type :invoke, :f :read, :value nil, :time 2000}",
                "{:process 0, :type :ok, :f :read, :value 3, :time 3000}",
                "{:process :nemesis, :type :info, :f :stop, :value :network-healed, :time 4000}",
            ]
        )
    )
    assert [(it.text, it.at, it.until) for it in found] == [("start", 1, 4)]


def test_at_most_a_thousand_nemesis_entries_are_kept():
    line = "{:process :nemesis, :type :info, :f :tick, :value 1, :time 1}"
    assert len(recorded([line] * 5_000).remarks) == 1_000
