"""Which reads the counter checker treats as final: those marked `:final?`, as in Maelstrom, or a guess."""

from __future__ import annotations

import io

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.read import read_history
from capgame.checkers.models import MODELS

# process, type, f, value and whether it is marked; the first read comes late, after the last add
LINES = [
    (0, "invoke", "add", 4, False),
    (0, "ok", "add", 4, False),
    (1, "invoke", "read", None, False),
    (1, "ok", "read", 0, False),
    (1, "invoke", "read", None, True),
    (1, "ok", "read", 4, True),
]


def edn(process, type_, f, value, marked):
    mark = ", :final? true" if marked else ""
    return f"{{:process {process}, :type :{type_}, :f :{f}, :value {'nil' if value is None else value}{mark}}}"


def json(process, type_, f, value, marked):
    mark = ', "final?": true' if marked else ""
    return (
        f'{{"process": {process}, "type": "{type_}", "f": "{f}", "value": {"null" if value is None else value}{mark}}}'
    )


def judged(lines):
    recorded = read_history(io.BytesIO("\n".join(lines).encode()), "h")
    return recorded.final, MODELS["pn-counter"].check(recorded, CheckBudget()).verdict.value


@pytest.mark.parametrize("form", [edn, json])
def test_only_marked_reads_are_final(form) -> None:
    assert judged([form(*it) for it in LINES]) == ({3}, "valid")
    wrong = [(*it[:3], 3 if it[3] == 4 and it[2] == "read" else it[3], it[4]) for it in LINES]
    assert judged([form(*it) for it in wrong]) == ({3}, "invalid")


@pytest.mark.parametrize("form", [edn, json])
def test_without_a_mark_only_the_last_read_of_a_process_is_taken_as_final(form) -> None:
    assert judged([form(*it[:4], False) for it in LINES]) == (frozenset(), "valid")


@pytest.mark.parametrize("form", [edn, json])
def test_a_mark_on_either_the_invocation_or_the_completion_is_enough(form) -> None:
    for place in (4, 5):
        assert judged([form(*it[:4], number == place) for number, it in enumerate(LINES)]) == ({3}, "valid")


@pytest.mark.parametrize("form", [edn, json])
def test_a_failed_final_read_gives_unknown(form) -> None:
    failed = [*LINES[:5], (1, "fail", "read", None, True)]
    assert judged([form(*it) for it in failed]) == ({3}, "unknown")


def test_final_marks_survive_sorting_by_index() -> None:
    lines = [edn(*it).replace("}", f", :index {place}}}") for place, it in enumerate(LINES)]
    assert judged([*lines[2:], *lines[:2]]) == ({3}, "valid")


ADD = ["0 :invoke :add 4", "0 :ok :add 4"]


def log_read(process, value, f="read"):
    return [f"{process} :invoke :{f} nil", f"{process} :ok :{f} {value}"]


@pytest.mark.parametrize(
    ("lines", "verdict"),
    [
        ([*log_read(1, 0), *log_read(2, 4)], "unknown"),
        ([*log_read(1, 0), ":nemesis :info :stop nil", *log_read(2, 4)], "valid"),
        ([":nemesis :info :stop nil", *log_read(1, 0)], "unknown"),
        ([*log_read(1, 9)], "invalid"),
        ([*log_read(1, 0), "2 :invoke :add 1", *log_read(3, 5)], "valid"),
        ([*log_read(1, 0), "INFO jepsen: Waiting for recovery...", *log_read(2, 4)], "valid"),
        (["INFO jepsen: Waiting for recovery...", *log_read(2, 0)], "invalid"),
        (["INFO jepsen: Waiting for recovery...", *log_read(2, 0), *ADD, *log_read(2, 8)], "valid"),
        ([*log_read(1, 0), *log_read(2, 4, "final-read")], "valid"),
        ([*log_read(1, 4), *log_read(2, 0, "final-read")], "invalid"),
    ],
    ids=[
        "a short read may lag",
        "a read before the heal is not final",
        "nor need one after it be",
        "more than was ever added",
        "an add that never returned",
        "a read before the recovery",
        "a read after the recovery",
        "a recovery in the middle",
        "final-read, right",
        "final-read, wrong",
    ],
)
def test_a_guess_about_final_reads_never_makes_a_log_invalid(lines, verdict) -> None:
    assert judged([*ADD, *lines])[1] == verdict
