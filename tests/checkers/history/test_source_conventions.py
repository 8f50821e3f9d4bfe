"""Each tool's implicit conventions are applied, whatever the file's encoding and line endings."""

from __future__ import annotations

import gzip
import io
import re
from collections.abc import Callable

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.read import DEFAULT_INITIAL, read_history
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.models import MODELS
from capgame.errors import BadInput
from capgame.i18n import tr
from tests.support.quotes import QuotableText, quote, refusal


def history(text: str | bytes, **how: object) -> RecordedHistory:
    return read_history(io.BytesIO(text.encode() if isinstance(text, str) else text), "h", **how)  # type: ignore[arg-type]


def judged(text: str, model: str = "cas-register", **how: object) -> str:
    return MODELS[model].check(history(text, **how), CheckBudget()).verdict.value


Line = tuple[int, str, str, str]  # process, type, f, value
RUN: list[Line] = [
    (0, "invoke", "write", "1"), (0, "ok", "write", "1"),
    (1, "invoke", "cas", "[1 2]"), (1, "fail", "cas", "[1 2]"),
    (0, "invoke", "read", "nil"), (0, "ok", "read", "1"),
]  # fmt: skip
STALE = [*RUN[:2], (0, "invoke", "write", "2"), (0, "ok", "write", "2"), *RUN[4:]]


def edn(lines: list[Line]) -> str:
    return "\n".join(
        f"{{:process {who}, :type :{type_}, :f :{f}, :value {value}, :index {place}}}"
        for place, (who, type_, f, value) in enumerate(lines)
    )


def columns(lines: list[Line], before: str = "", gap: str = "\t") -> str:
    return "".join(f"{before}{who}{gap}:{type_}{gap}:{f}{gap}{value}\n" for who, type_, f, value in lines)


def as_json(lines: list[Line]) -> str:
    objects = (
        f'{{"process":{who},"type":"{type_}","f":"{f}","value":{value.replace("nil", "null").replace(" ", ",")},'
        f'"time":{100 * place},"index":{place}}}'
        for place, (who, type_, f, value) in enumerate(lines)
    )
    return f"[{', '.join(objects)}\n]"


CONSOLE = "INFO [2026-01-30 20:00:09,000] jepsen worker 0 - jepsen.util "
SAME: dict[str, Callable[[list[Line]], str]] = {
    "history.edn": edn,
    "history.txt": columns,
    "pasted from a terminal": lambda lines: columns(lines, gap=" "),
    "with errors, pasted": lambda lines: columns(lines, gap=" ").replace("2]\n", "2] [:down no leader]\n"),
    "the console": lambda lines: "INFO - starting\n" + columns(lines, CONSOLE) + "\tat a.b.C.d(E.java:122)\n",
    "a later jepsen.log": lambda lines: columns(lines, "2026-01-30 20:00:09,000{GMT}\tINFO\t[main] jepsen.util: "),
    "an array of JSON": as_json,
}


@pytest.mark.parametrize("how", SAME)
def test_every_jepsen_output_format_gives_the_same_verdict(how: str) -> None:
    """By default a failed cas asserts nothing."""
    assert judged(SAME[how](RUN)) == "valid"
    assert judged(SAME[how](STALE)) == "invalid"
    assert judged(SAME[how](RUN), differs=True) == "invalid"


def test_in_old_etcd_logs_a_failed_cas_means_a_mismatch() -> None:
    assert judged(columns(RUN, "INFO  jepsen.util - ")) == "invalid"
    assert judged(columns(RUN, "INFO  jepsen.util - "), differs=False) == "valid"


SAVED: dict[str, Callable[[str], bytes]] = {
    "CRLF": lambda text: text.replace("\n", "\r\n").encode(),
    "CR": lambda text: text.replace("\n", "\r").encode(),
    "blank rows": lambda text: ("\n\n" + text.replace("\n", "\n \t\n")).encode(),
    "a byte order mark": lambda text: text.encode("utf-8-sig"),
    "UTF-16": lambda text: text.encode("utf-16"),
    "UTF-16, without a mark": lambda text: text.encode("utf-16-be"),
    "gzip": lambda text: gzip.compress(text.encode()),
    "gzip of UTF-16": lambda text: gzip.compress(text.encode("utf-16")),
}


@pytest.mark.parametrize("how", SAVED)
@pytest.mark.parametrize("written", [edn, columns, as_json], ids=["edn", "txt", "json"])
def test_encoding_compression_and_line_endings_do_not_change_the_history(
    how: str, written: Callable[[list[Line]], str]
) -> None:
    plain, saved = history(written(STALE)), history(SAVED[how](written(STALE)))
    assert saved.operations == plain.operations


@pytest.mark.parametrize("end", ["\n", "\r", "\r\n"], ids=["LF", "CR", "CRLF"])
@pytest.mark.parametrize("written", [edn, columns], ids=["edn", "txt"])
def test_line_numbers_are_right_for_every_line_ending(end: str, written: Callable[[list[Line]], str]) -> None:
    text = "; a comment\n" + written(STALE) + "\n" if written is edn else written(STALE)
    plain = history(text)
    assert list(history(text.replace("\n", end)).lines) == list(plain.lines)
    assert len(set(plain.lines)) == len(plain.operations)
    with pytest.raises(BadInput, match=f"h:{text.count(chr(10)) + 1}:"):
        history((text + "0 :ok :read nil" if written is columns else text + "{:process x}").replace("\n", end))


@pytest.mark.parametrize(
    ("text", "initial"),
    [
        (edn([(0, "invoke", "read", "nil"), (0, "ok", "read", "0")]), None),
        ("{:process 0 :type :invoke :f :read :value [7 nil]} {:process 0 :type :ok :f :read :value [7 0]}", None),
        ("{:process 0 :type :invoke :f :read :value nil} {:process 0 :type :ok :f :read :value 0}", 0),
        ('{"process":0,"type":"invoke","f":"read","at_us":5}\n{"process":0,"type":"ok","f":"read","value":0}', 0),
    ],
    ids=["Jepsen", "independent keys", "Knossos' samples", "ours"],
)
def test_the_default_initial_value_depends_on_the_source(text: str, initial: int | None) -> None:
    assert history(text).initial == initial
    assert judged(text) == ("unknown" if initial is None else "valid")
    assert judged(text, initial=None) == "invalid"
    assert judged(text, initial=0) == "valid"


def test_all_jepsen_output_files_default_to_a_nil_initial_value() -> None:
    lines = [(2, "invoke", "read", "nil"), (2, "ok", "read", "0"), (0, "invoke", "cas", "[0 1]")]
    numbered = edn(lines)
    timed = "".join(
        f"{{:type :{type_}, :f :{f}, :value {value}, :process {who}, :time {place}}}\n"
        for place, (who, type_, f, value) in enumerate(lines)
    )
    assert [judged(text) for text in (columns(lines), numbered, timed, f"[{timed}]")] == ["unknown"] * 4
    assert [judged(text, initial=0) for text in (columns(lines), numbered, timed, f"[{timed}]")] == ["valid"] * 4
    bare = re.sub(", :time [0-9]+", "", timed)
    assert judged(bare) == "valid"  # a sample of Knossos'


def test_a_nil_read_after_a_write_is_unknown_unless_the_initial_value_is_given_as_nil() -> None:
    text = edn([*RUN[:2], (0, "invoke", "read", "nil"), (0, "ok", "read", "nil"), (1, "invoke", "cas", "[nil 2]")])
    assert judged(text) == "unknown"
    assert judged(text, initial=None) == "invalid"


def test_the_completion_value_overrides_the_invocation_value() -> None:
    """Knossos completes histories the same way."""
    text = edn([RUN[0], (0, "ok", "write", "3"), (0, "invoke", "read", "nil"), (0, "ok", "read", "3")])
    assert judged(text, "register") == "valid"


def test_a_completion_without_its_key_keeps_the_invoked_value() -> None:
    lines = [
        (0, "invoke", "write", "[7 1]"), (0, "ok", "write", "true"), (0, "invoke", "read", "[7 nil]"),
        (0, "ok", "read", "[7 1]"),
    ]  # fmt: skip
    assert judged(edn(lines), "register") == "valid"


def test_versions_are_stripped_from_values() -> None:
    lines = [
        (0, "invoke", "write", "[nil 3]"), (0, "ok", "write", "[1 3]"),
        (1, "invoke", "cas", "[nil [3 4]]"), (1, "ok", "cas", "[2 [3 4]]"),
        (2, "invoke", "write", "[nil 5]"), (2, "info", "write", "[nil 5]"),
        (0, "invoke", "read", "[nil nil]"), (0, "ok", "read", "[3 5]"),
    ]  # fmt: skip
    keyed = [(who, type_, f, f"[7 {value}]") for who, type_, f, value in lines]
    for text in (edn(lines), edn(keyed)):
        assert judged(text) == "valid"
        assert history(text).notes
        assert judged(text.replace("[3 5]", "[3 3]")) == "invalid"


PIECES = """
{{:process 0, :type :invoke, :f :write, :value 1, :time 10{0}}}
{{:process 0, :type :ok, :f :write, :value 1, :time 20{1}}}
{{:process 0, :type :invoke, :f :write, :value 2, :time 90{4}}}
{{:process 0, :type :ok, :f :write, :value 2, :time 95{5}}}
{{:process 1, :type :invoke, :f :read, :value nil, :time 40{2}}}
{{:process 1, :type :ok, :f :read, :value 1, :time 50{3}}}
""".lstrip()
NUMBERED = PIECES.format(*(f", :index {place}" for place in range(6)))


@pytest.mark.parametrize(
    "text", [NUMBERED, PIECES.format(*[""] * 6), *(NUMBERED.replace(":index 4", f":index {slip}") for slip in (1, 9))]
)
def test_concatenated_client_logs_are_sorted(text: str) -> None:
    """By index, or by time if an index is duplicated or puts a completion before its invocation."""
    found = history(text)
    assert [(op.id, op.value, op.called, op.returned) for op in found.operations] == [
        (1, 1, 0, 1), (2, 1, 2, 3), (3, 2, 4, 5)
    ]  # fmt: skip
    assert (list(found.lines), found.where(2)) == ([1, 5, 3], "h:5")
    assert quote("formats.sorted") in QuotableText(found.notes[0])
    assert judged(text) == "valid"
    assert judged(text, by_lines=True) == "invalid"


def test_times_that_go_back_within_a_process_do_not_trigger_sorting() -> None:
    text = PIECES.format(*[""] * 6).replace("process 1", "process 0")
    assert judged(text) == "invalid"
    assert not history(text, initial=DEFAULT_INITIAL).notes


def lines_of(*operations: str) -> str:
    return "".join(f'{{"process":{one}}}\n' for one in operations)


def test_a_key_field_only_in_the_completion_applies_to_the_invocation() -> None:
    written = ('0,"type":"invoke","f":"write","value":2', '0,"type":"ok","f":"write","key":"x","value":2')
    first = ('0,"type":"invoke","f":"write","key":"x","value":1', '0,"type":"ok","f":"write","key":"x","value":1')
    read = ('1,"type":"invoke","f":"read"', '1,"type":"ok","f":"read","key":"x","value":1')
    assert judged(lines_of(*first, *read), "register") == "valid"
    assert judged(lines_of(*first, *written, *read), "register") == "invalid"
    assert (
        tr("formats.key-missing", lines="3", what=tr("formats.key-from-answer"), count=1)
        in history(lines_of(*first, *read)).notes
    )


def test_a_completion_for_another_key_is_rejected() -> None:
    text = lines_of('0,"type":"invoke","f":"read","key":"y"', '0,"type":"ok","f":"read","key":"x","value":1')
    with refusal("h:2:…" + quote("errors.is-not", expected=quote("formats.asked-about", key="y", line=1))):
        history(text)


def test_an_update_without_a_key_may_apply_to_any_key() -> None:
    asked = [f'0,"type":"{type_}","f":"write","key":"x","value":1' for type_ in ("invoke", "ok")]
    lost = [f'0,"type":"{type_}","f":"write","value":2' for type_ in ("invoke", "ok")]
    read = ['1,"type":"invoke","f":"read","key":"x"', '1,"type":"ok","f":"read","key":"x","value":2']
    assert judged(lines_of(*asked, *lost, *read), "register") == "valid"
    assert judged(lines_of(*asked, *read), "register") == "invalid"


def test_a_read_needs_no_key_if_no_other_read_has_one() -> None:
    """A bank's snapshot is such a read."""
    moved = [f'0,"type":"{type_}","f":"deposit","key":"a","value":1' for type_ in ("invoke", "ok")]
    read = ['1,"type":"invoke","f":"read"', '1,"type":"ok","f":"read","value":1']
    assert [op.f for op in history(lines_of(*moved, *read)).operations] == ["deposit", "read"]
