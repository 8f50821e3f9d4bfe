"""A written history reads back with the same operations in the same order."""

from __future__ import annotations

import io
import random
from dataclasses import replace

import pytest

from capgame.checkers.history.events import History
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.history.read import detect_format, read_history
from capgame.checkers.history.recorded import HistoryMetadata
from capgame.checkers.history.source import HistorySource
from capgame.checkers.history.write import edn_lines, json_lines
from capgame.values.sequential import READ_OPERATIONS

WRITERS = {"jepsen-edn": edn_lines, "json-lines": json_lines}
# By workload: the updates with how their argument is drawn and what they may truthfully deny; the reads with answers.
UPDATES = {
    "write": (lambda _, n: n, ""),
    "cas": (lambda draw, n: (draw.randrange(n + 1), n), "differs"),
    "add": (lambda _, n: n, ""),
    "remove": (lambda draw, n: draw.randrange(n + 1), "absent"),
    "deposit": (lambda draw, _: draw.randrange(100), ""),
    "withdraw": (lambda draw, _: draw.randrange(100), "insufficient"),
    "transfer": (lambda draw, _: (f"a{draw.randrange(3)}", draw.randrange(100)), "insufficient"),
    "reserve": (lambda _, n: n, "sold-out"),
    "cancel": (lambda _, n: n, "absent"),
    "append": (lambda _, n: f'x {n} "y" \\ \n ß \u2028 {chr(0x1F600)};', ""),
    "post": (lambda _, n: n, ""),
    "set-acl": (lambda _, n: n, ""),
    "acquire": (lambda _, n: n, "held"),
    "release": (lambda _, n: n, "absent"),
}
ANSWERS = {
    "read": lambda draw, n: draw.randrange(n + 1),
    "balance": lambda draw, _: draw.randrange(-5, 500),
    "view": lambda draw, n: tuple(sorted(draw.sample(range(n + 1), min(n, draw.randrange(4))))),
    "list": lambda draw, _: tuple(range(draw.randrange(4))),
    "get": lambda draw, _: draw.choice(["", "x", "] [", ":k", "nil", "k 1"]),
}


def story(seed: int) -> History:
    """Return a few dozen operations of all workloads, with every kind of completion or none."""
    draw, history, idle, waiting, processes = random.Random(seed), History(), [], [], 0
    for at in range(0, 80_000, 1_000):
        if draw.random() < 0.1:
            history.note(draw.choice(["nemesis", "move"]), at, 'cut n3 | n1 "n2"')
        if waiting and draw.random() < 0.5:
            op = waiting.pop(draw.randrange(len(waiting)))
            complete(history, op, at, draw)
            if op.completion is not Completion.INFO:
                idle.append(op.process)
            continue
        processes += not idle
        number = len(history.operations) + 1
        f = draw.choice([*UPDATES, *ANSWERS])
        value = UPDATES[f][0](draw, number) if f in UPDATES else None
        process = idle.pop(0) if idle else processes
        group = draw.choice(["eu", "us", ""])
        op = Operation(number, process, group, f, draw.choice(["k1", "a 2", ""]), value, at, called=-1)
        history.invoke(op)
        waiting.append(op)
    return history


def complete(history: History, op: Operation, at: int, draw: random.Random) -> None:
    completion = draw.choice(list(Completion))
    known = op.f in READ_OPERATIONS and completion is Completion.OK
    value = ANSWERS[op.f](draw, len(history.operations)) if known else None
    no = UPDATES[op.f][1] if op.f in UPDATES and completion is not Completion.INFO and draw.random() < 0.4 else ""
    why = draw.choice(["", "no quorum", 'said "no"']) if completion is not Completion.OK else ""
    op.attempts = draw.choice([1, 1, 3])
    op.anew = draw.choice([0, op.attempts - 1])
    history.complete(op, completion, at, value, draw.choice(["n1", None]), why, no)


@pytest.mark.parametrize("form", WRITERS)
@pytest.mark.slow
def test_random_histories_round_trip_and_their_format_is_detected(form: str) -> None:
    for seed in range(60):
        history = story(seed)
        text = "".join(f"{line}\n" for line in WRITERS[form](history)).encode()
        assert detect_format(HistorySource(io.BytesIO(text), "story")) == form
        found = read_history(io.BytesIO(text), "story")
        assert found.operations == history.operations
        assert found.timed
        assert [op.completion for op in found.operations] == [op.completion for op in history.operations]


@pytest.mark.parametrize("form", WRITERS)
def test_metadata_round_trips_without_shifting_event_indexes(form: str) -> None:
    history, about = story(3), HistoryMetadata("bank", {"opening": 100, "accounts": 5, "name": 'a "b"'})
    text = "".join(f"{line}\n" for line in WRITERS[form](history, about)).encode()
    found = read_history(io.BytesIO(text), "story")
    assert found.operations == history.operations
    assert (found.workload, found.parameters) == ("bank", about.parameters)
    assert found.where(1) == f"story:{history.operations[0].called + 2}"


@pytest.mark.parametrize("form", WRITERS)
def test_each_operation_keeps_its_source_line(form: str) -> None:
    history = story(7)
    text = "".join(f"{line}\n" for line in WRITERS[form](history)).encode()
    found = read_history(io.BytesIO(text), "story")
    assert [found.where(op.id) for op in history.operations] == [f"story:{op.called + 1}" for op in history.operations]
    assert found.where(0) == found.where(len(history.operations) + 1) == ""


def test_a_cas_mismatch_is_written_as_fail_in_edn() -> None:
    """To Knossos, an `ok` would mean that the register changed."""
    history = History()
    op = Operation(1, 1, "eu", "cas", "k3", (4, 5), 0, called=-1)
    history.invoke(op)
    history.complete(op, Completion.OK, 1_000, node="n1", no="differs")
    ended = list(edn_lines(history))[1]
    assert ended == (
        '{:process 1, :type :fail, :f :cas, :value ["k3" [4 5]], :time 1000000, :index 1, '
        ':group "eu", :node "n1", :error :differs, :no :differs}'
    )
    stripped = ended.replace(", :no :differs", "")
    foreign = read_history(io.BytesIO(f"{next(iter(edn_lines(history)))}\n{stripped}".encode()), "foreign").operations[
        0
    ]
    assert foreign == replace(op, completion=Completion.FAIL, no="", why="differs")
