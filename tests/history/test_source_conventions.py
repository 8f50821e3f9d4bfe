"""What a source leaves unsaid is taken as those who wrote it mean it, however the file was saved."""

from __future__ import annotations

import gzip
import io
import re
from collections.abc import Callable

import pytest
from quotes import QuotableText, quote, refusal

from capgame.checkers.budget import CheckBudget
from capgame.checkers.models import MODELS
from capgame.errors import BadInput
from capgame.history.read import DEFAULT_INITIAL, read_history
from capgame.history.recorded import RecordedHistory
from capgame.i18n import tr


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
def test_one_run_has_one_verdict_however_jepsen_wrote_it(how: str) -> None:
    """A cas that failed did not happen, and says nothing."""
    assert judged(SAME[how](RUN)) == "valid"
    assert judged(SAME[how](STALE)) == "invalid"
    assert judged(SAME[how](RUN), differs=True) == "invalid"


def test_the_old_log_of_etcd_says_that_a_failed_cas_found_another_value() -> None:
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
def test_a_file_saved_another_way_is_the_same_history(how: str, written: Callable[[list[Line]], str]) -> None:
    plain, saved = history(written(STALE)), history(SAVED[how](written(STALE)))
    assert saved.operations == plain.operations


@pytest.mark.parametrize("end", ["\n", "\r", "\r\n"], ids=["LF", "CR", "CRLF"])
@pytest.mark.parametrize("written", [edn, columns], ids=["edn", "txt"])
def test_every_end_of_a_line_counts(end: str, written: Callable[[list[Line]], str]) -> None:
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
def test_what_keys_begin_as_depends_on_who_wrote_the_file(text: str, initial: int | None) -> None:
    assert history(text).initial == initial
    assert judged(text) == ("invalid" if initial is None else "valid")
    assert judged(text, initial=0) == "valid"


def test_a_run_begins_with_the_same_values_in_all_its_files() -> None:
    """Jepsen's registers begin as nil: in its history.txt, and in its history.edn with an index or without."""
    lines = [(2, "invoke", "read", "nil"), (2, "ok", "read", "0"), (0, "invoke", "cas", "[0 1]")]
    numbered = edn(lines)
    timed = "".join(
        f"{{:type :{type_}, :f :{f}, :value {value}, :process {who}, :time {place}}}\n"
        for place, (who, type_, f, value) in enumerate(lines)
    )
    assert [judged(text) for text in (columns(lines), numbered, timed, f"[{timed}]")] == ["invalid"] * 4
    assert [judged(text, initial=0) for text in (columns(lines), numbered, timed, f"[{timed}]")] == ["valid"] * 4
    bare = re.sub(", :time [0-9]+", "", timed)
    assert judged(bare) == "valid"  # a sample of Knossos'


def test_a_read_of_nil_says_nothing_unless_somebody_says_that_it_does() -> None:
    text = edn([*RUN[:2], (0, "invoke", "read", "nil"), (0, "ok", "read", "nil"), (1, "invoke", "cas", "[nil 2]")])
    assert judged(text) == "valid"
    assert judged(text, initial=None) == "invalid"


def test_what_is_acknowledged_replaces_what_was_asked() -> None:
    """As Knossos completes a history."""
    text = edn([RUN[0], (0, "ok", "write", "3"), (0, "invoke", "read", "nil"), (0, "ok", "read", "3")])
    assert judged(text, "register") == "valid"


def test_an_answer_without_its_key_says_nothing_new() -> None:
    lines = [
        (0, "invoke", "write", "[7 1]"), (0, "ok", "write", "true"), (0, "invoke", "read", "[7 nil]"),
        (0, "ok", "read", "[7 1]"),
    ]  # fmt: skip
    assert judged(edn(lines), "register") == "valid"


def test_versions_of_values_are_left_out() -> None:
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
def test_clients_one_after_the_other_are_put_in_order(text: str) -> None:
    """By their indices; where one comes twice, or has a client answered before it asked, by their times."""
    found = history(text)
    assert [(op.id, op.value, op.called, op.returned) for op in found.operations] == [
        (1, 1, 0, 1), (2, 1, 2, 3), (3, 2, 4, 5)
    ]  # fmt: skip
    assert (list(found.lines), found.where(2)) == ([1, 5, 3], "h:5")
    assert quote("formats.sorted") in QuotableText(found.notes[0])
    assert judged(text) == "valid"
    assert judged(text, by_lines=True) == "invalid"


def test_a_clock_that_goes_back_is_only_a_bad_clock() -> None:
    text = PIECES.format(*[""] * 6).replace("process 1", "process 0")
    assert judged(text) == "invalid"
    assert not history(text, initial=DEFAULT_INITIAL).notes


def lines_of(*operations: str) -> str:
    return "".join(f'{{"process":{one}}}\n' for one in operations)


def test_a_key_that_stands_in_the_answer_alone_is_that_of_the_question() -> None:
    """Also where keys stand beside the value, and not in it."""
    written = ('0,"type":"invoke","f":"write","value":2', '0,"type":"ok","f":"write","key":"x","value":2')
    first = ('0,"type":"invoke","f":"write","key":"x","value":1', '0,"type":"ok","f":"write","key":"x","value":1')
    read = ('1,"type":"invoke","f":"read"', '1,"type":"ok","f":"read","key":"x","value":1')
    assert judged(lines_of(*first, *read), "register") == "valid"
    assert judged(lines_of(*first, *written, *read), "register") == "invalid"
    assert (
        tr("formats.key-missing", lines="3", what=tr("formats.key-from-answer"), count=1)
        in history(lines_of(*first, *read)).notes
    )


def test_an_answer_about_another_key_is_refused() -> None:
    text = lines_of('0,"type":"invoke","f":"read","key":"y"', '0,"type":"ok","f":"read","key":"x","value":1')
    with refusal("h:2:…" + quote("errors.is-not", expected=quote("formats.asked-about", key="y", line=1))):
        history(text)


def test_an_update_of_a_key_that_nothing_names_may_have_been_of_any() -> None:
    asked = [f'0,"type":"{type_}","f":"write","key":"x","value":1' for type_ in ("invoke", "ok")]
    lost = [f'0,"type":"{type_}","f":"write","value":2' for type_ in ("invoke", "ok")]
    read = ['1,"type":"invoke","f":"read","key":"x"', '1,"type":"ok","f":"read","key":"x","value":2']
    assert judged(lines_of(*asked, *lost, *read), "register") == "valid"
    assert judged(lines_of(*asked, *read), "register") == "invalid"


def test_a_question_about_all_keys_lacks_none() -> None:
    """Where no other of its kind has one: a snapshot of a bank."""
    moved = [f'0,"type":"{type_}","f":"deposit","key":"a","value":1' for type_ in ("invoke", "ok")]
    read = ['1,"type":"invoke","f":"read"', '1,"type":"ok","f":"read","value":1']
    assert [op.f for op in history(lines_of(*moved, *read)).operations] == ["deposit", "read"]
