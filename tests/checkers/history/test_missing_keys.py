"""Keyed histories in which some lines lack their key."""

from __future__ import annotations

import io
from collections.abc import Callable

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.read import read_history
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.models import MODELS
from tests.support.quotes import QuotableText, is_not, quote, refusal

Line = tuple[int, str, str, str]  # process, type, f, value
KEYED: list[Line] = [
    (0, "invoke", "write", "[6 2]"), (0, "ok", "write", "[6 2]"),
    (0, "invoke", "write", "[7 3]"), (0, "ok", "write", "[7 3]"),
    (1, "invoke", "read", "[6 nil]"), (1, "ok", "read", "[6 2]"),
    (1, "invoke", "cas", "[7 [3 4]]"), (1, "ok", "cas", "[7 [3 4]]"),
    (1, "invoke", "read", "[7 nil]"), (1, "ok", "read", "[7 4]"),
]  # fmt: skip


def edn(lines: list[Line]) -> str:
    return "\n".join(f"{{:process {who}, :type :{type_}, :f :{f}, :value {value}}}" for who, type_, f, value in lines)


def as_json(lines: list[Line]) -> str:
    objects = (
        f'{{"process":{who},"type":"{type_}","f":"{f}","value":{value.replace("nil", "null").replace(" ", ",")}}}'
        for who, type_, f, value in lines
    )
    return "\n".join(objects)


def log(lines: list[Line]) -> str:
    return "".join(f"{who}\t:{type_}\t:{f}\t{value}\n" for who, type_, f, value in lines)


WRITTEN: dict[str, Callable[[list[Line]], str]] = {"edn": edn, "json": as_json, "log": log}


def history(text: str, keyed: bool | None = None) -> RecordedHistory:
    return read_history(io.BytesIO(text.encode()), "h", keyed=keyed)


def judged(recorded: RecordedHistory) -> str:
    return MODELS["cas-register"].check(recorded, CheckBudget()).verdict.value


def without(**values: str) -> list[Line]:
    """Return the keyed history with some values replaced: `_5="2"` replaces the sixth."""
    lines = list(KEYED)
    for place, value in values.items():
        lines[int(place[1:])] = (*lines[int(place[1:])][:3], value)
    return lines


@pytest.mark.parametrize("written", WRITTEN.values(), ids=WRITTEN)
@pytest.mark.parametrize(
    ("values", "line"),
    [
        ({"_0": "2"}, 1), ({"_1": "2"}, 2), ({"_4": "nil"}, 5), ({"_5": "2"}, 6),
        ({"_6": "[3 4]"}, 7), ({"_7": "[3 4]"}, 8),
    ],
    ids=["write asked", "write answered", "read asked", "read answered", "cas asked", "cas answered"],
)  # fmt: skip
def test_a_missing_key_is_taken_from_the_other_line_of_the_operation(
    written: Callable[[list[Line]], str], values: dict[str, str], line: int
) -> None:
    clean, found = history(written(KEYED)), history(written(without(**values)))
    assert found.operations == clean.operations
    assert (clean.notes, len(found.notes)) == ((), 1)
    assert quote("formats.key-missing", lines=line) in QuotableText(found.notes[0])


def test_a_nil_result_without_a_key_proves_no_anomaly() -> None:
    """It could mean an unwritten key or a lost result, so no anomaly may rest on it."""
    text = edn(without(_5="nil"))
    assert judged(history(text)) == "unknown"
    assert judged(read_history(io.BytesIO(text.encode()), "h", initial=None)) == "unknown"
    assert judged(history(edn(without(_5="[6 3]")))) == "invalid"


@pytest.mark.parametrize("values", [{"_0": "2", "_1": "2"}, {"_6": "[3 4]", "_7": "[3 4]"}], ids=["write", "cas"])
def test_an_update_without_a_key_may_apply_to_any_key(values: dict[str, str]) -> None:
    found = history(edn(without(**values)))
    assert judged(found) == "valid"
    assert quote("formats.nameless") in QuotableText(found.notes[0])
    assert [found.lines[op.id - 1] for op in found.operations] == list(found.lines)


def test_a_read_without_a_key_is_skipped_and_gives_unknown() -> None:
    found = history(edn(without(_4="nil", _5="9")))
    assert (judged(found), [it.count for it in found.skipped]) == ("unknown", [1])
    assert len(found.operations) == 4


def test_a_completion_for_another_key_is_rejected() -> None:
    with refusal("h:6:1: answer: " + is_not("[7 2]", "formats.about-key", key=6, process=1, line=5)):
        history(edn(without(_5="[7 2]")))


def test_a_mostly_unkeyed_file_is_rejected_unless_keyed_is_given() -> None:
    plain = [(0, "invoke", "write", "9"), (0, "ok", "write", "9"), (0, "invoke", "read", "nil"), (0, "ok", "read", "9")]
    text = edn([*plain, *plain, *KEYED[:2], *KEYED[4:6]])
    with refusal("h:11:1: value: '[6 2]' …" + quote("formats.values-advice")):
        history(text)
    assert judged(history(text, keyed=True)) == "unknown"  # two reads have no key
    assert history(text, keyed=False).operations[-1].value == (6, 2)


MAP, PAIR = "{{:value {0} :version {1}}}", "[{1} {0}]"


@pytest.mark.parametrize(
    ("version", "key"), [(MAP, "{}"), (MAP, "[7 {}]"), (PAIR, "{}")], ids=["maps", "maps of a key", "pairs"]
)
def test_versions_that_appear_only_in_completions_are_stripped(version: str, key: str) -> None:
    """A timed-out write has no version, but must still match the read of its value."""
    lines = [
        (0, "invoke", "write", key.format(5)), (0, "ok", "write", key.format(version.format(5, 4))),
        (1, "invoke", "read", key.format("nil")), (1, "ok", "read", key.format(version.format(5, 4))),
        (0, "invoke", "write", key.format(6)), (0, "info", "write", key.format(6)),
        (1, "invoke", "read", key.format("nil")), (1, "ok", "read", key.format(version.format(6, 5))),
    ]  # fmt: skip
    found = history(edn(lines))
    assert (judged(found), len(found.notes)) == ("valid", 1)
    lines[-1] = (1, "ok", "read", key.format(version.format(8, 5)))
    assert judged(history(edn(lines))) == "invalid"


def test_pairs_are_values_unless_an_invocation_names_a_key() -> None:
    """If only pairs explain the history, it is unknown until `--values` is given."""
    lines = [
        (who, type_, f, "nil" if (type_, f) == ("invoke", "read") else value) for who, type_, f, value in KEYED[:6]
    ]
    found, model = history(edn(lines)), MODELS["register"]
    result = model.check(found, CheckBudget())
    assert result.verdict.value == "unknown"
    assert quote("checkers.other-values") in QuotableText(result.why)
    assert judged(history(edn(lines), keyed=False)) == "invalid"
    assert judged(history(edn(lines), keyed=True)) == "valid"
