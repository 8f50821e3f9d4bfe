"""Any file is either read, or rejected with its name, line, column and a reason."""

from __future__ import annotations

import gzip
import io
import time

import pytest

from capgame.checkers.history.read import read_history
from capgame.errors import BadInput
from tests.support.quotes import QuotableText, is_not, quote


def refused(content: bytes, format_: str | None = None) -> str:
    with pytest.raises(BadInput) as caught:
        read_history(io.BytesIO(content), "bad", format_)
    return QuotableText(caught.value)


INVOKE = b"{:process 3, :type :invoke, :f :write, :value 1}\n"
READ = b"{:process 3, :type :invoke, :f :read, :value nil}\n"


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("content", "message"),
    [
        (b"", "bad:1:1: history: " + quote("errors.is-not-at-all", expected=quote("formats.empty"))),
        (b" \n\t\n", "bad:1:1: history: " + quote("errors.is-not-at-all", expected=quote("formats.empty"))),
        (b"hello", "bad:1:1: history: " + is_not("hello", "formats.a-known-format")),
        (INVOKE + b"{:process \0 3}", "bad:2:11: history: " + is_not("NUL", "formats.a-character")),
        (INVOKE + b"; caf\xe9\n", "bad:2:6: history: " + is_not("byte 0xe9", "formats.text-in", encoding="UTF-8")),
        (
            INVOKE.decode().encode("utf-16") + b"\x00\xd8",
            "bad:2:1: history: " + is_not("byte 0x00", "formats.text-in", encoding="UTF-16"),
        ),
        (
            gzip.compress(INVOKE, mtime=0)[:-9],
            "bad:1:1: history: " + quote("errors.is-not", value="'gzip'", expected=quote("formats.whole")),
        ),
        (
            b"\x1f\x8b" + INVOKE,
            "bad:1:1: history: " + quote("errors.is-not", value="'gzip'", expected=quote("formats.whole")),
        ),
        (INVOKE + b"; \xe2\x82", "bad:2:3: history: " + is_not("byte 0xe2", "formats.text-in", encoding="UTF-8")),
        (INVOKE + INVOKE, "bad:2:1: process: " + is_not("3", "formats.free", first=1)),
        (b"{:process 3, :type :ok, :f :write, :value 1}", "bad:1:1: process: " + is_not("3", "formats.waiting")),
        (
            INVOKE + b" {:process 3, :type :ok, :f :cas, :value 1}",
            "bad:2:2: f: " + is_not("cas", "formats.invoked", f="write", process=3),
        ),
        (
            b"{:process 3, :type :invoke}",
            "bad:1:1: :f: " + quote("formats.in-map", known=":process :type"),
        ),
        (b"{:process 3.5, :type :invoke, :f :read}", "bad:1:11: :process: " + is_not("3.5", "formats.a-process")),
        (b"{:process 3, :type :start, :f :read}", "bad:1:20: :type: " + is_not(":start", "formats.a-type")),
        (b"{:process 3, :type :invoke, :f 7}", "bad:1:32: :f: " + is_not("7", "formats.a-keyword")),
        (
            b"{:process 3, :type :invoke, :f :read, :time :now}",
            "bad:1:45: :time: " + is_not(":now", "formats.nanoseconds"),
        ),
        (
            b"{:process 3, :process 4, :type :invoke, :f :read}",
            "bad:1:1: EDN: " + is_not(":process", "formats.once-per-map"),
        ),
        (b"{:process 3, :type :invoke, :f :read, :value}", "bad:1:1: EDN: " + is_not("{", "formats.a-whole-map")),
        (
            b"{:process 3, :type :invoke, :f :write, :value #{1 1}}",
            "bad:1:47: EDN: " + is_not("1", "formats.once-per-set"),
        ),
        (
            b"{:process 3, :type :invoke, :f :write, :value ##Inf}",
            "bad:1:47: EDN: " + is_not("##Inf", "formats.a-finite-number"),
        ),
        (
            b"{:process 3, :type :invoke, :f :write, :value 1e999}",
            "bad:1:47: EDN: " + is_not("1e999", "formats.a-short-number"),
        ),
        (
            b"{:process 3, :type :invoke, :f :write, :value 1/0}",
            "bad:1:47: EDN: " + is_not("1/0", "formats.a-short-number"),
        ),
        (b"{:process 3, :type :invoke, :f :write, :value 12x}", "bad:1:47: EDN: " + is_not("12x", "formats.a-value")),
        (
            b"{:process 3, :type :invoke, :f :write, :value " + b"9" * 9_999 + b"}",
            quote("errors.is-not", expected=quote("formats.a-short-number")),
        ),
        (
            b'{:process 3, :type :invoke, :f :write, :value "\\q"}',
            quote("errors.is-not", expected=quote("formats.escapes")),
        ),
        (
            b'{:process 3, :type :invoke, :f :write, :value "abc}\n',
            quote("errors.is-not", expected=quote("formats.a-closed-string")),
        ),
        (
            b"[" + INVOKE,
            "bad:2:1: EDN: " + quote("errors.is-not-at-all", expected=quote("formats.unclosed", close="]")),
        ),
        (b"[" + INVOKE + b"] 5", "bad:2:3: EDN: " + is_not("5", "formats.the-end")),
        (b"[" + INVOKE + b"}", "bad:2:1: history: " + is_not("}", "formats.an-operation")),
        (
            b"{:process 3, :type [:invoke}",
            "bad:1:28: EDN: "
            + quote("errors.is-not", value="'}'", expected="]")
            + " — "
            + quote("formats.still-open", begin="[", line=1),
        ),
        (
            b"{:process 3",
            quote("errors.is-not-at-all", expected=quote("formats.whole")) + " — " + quote("formats.ends-early"),
        ),
        (
            INVOKE + b"#_",
            quote("errors.is-not-at-all", expected=quote("formats.whole")) + " — " + quote("formats.ends-early"),
        ),
        (b"[1 2 3]", "bad:1:2: history: " + is_not("1", "formats.an-operation") + " — " + quote("formats.each-a-map")),
        (b"{:a " + b"[" * 200_000, quote("errors.is-not", expected=quote("formats.nested", depth=100))),
        (b"[" * 1_000_000, "bad:1:2: history: " + is_not("[", "formats.an-operation")),
        (b"{" * 1_000_000, quote("errors.is-not", expected=quote("formats.nested", depth=100))),
        (
            b'{"process":1,"type":"invoke","f":"write","value":NaN}',
            "bad:1:1: number: " + is_not("NaN", "formats.finite"),
        ),
        (
            b'{"process":1,"type":"invoke","f":"write","value":1e999}',
            "bad:1:1: number: " + is_not("1e999", "formats.finite"),
        ),
        (b'{"process":1,"process":2}', "bad:1:1: key: " + is_not("process", "formats.once-in-object")),
        (
            b'{"process":1,"type":"invoke"',
            "bad:1:29: JSON: " + quote("errors.is-not-at-all", expected=quote("formats.objects")),
        ),
        (b'[{"process":1}]', 'bad:1:1: "type": ' + quote("formats.in-object")),
        (b'[{"process":1,\n"type" 3}]', "bad:2:8: JSON: " + is_not("3}]", "formats.objects")),
        (
            b'[{"process":1,"type":"invoke","f":"w"}',
            "bad:1:39: JSON: "
            + quote("errors.is-not-at-all", expected=quote("formats.an-object"))
            + " — "
            + quote("formats.cut-off"),
        ),
        (
            b'{"process":1,"type":"invoke","f":"w","value":' + b"[" * 100_000,
            quote("errors.is-not", expected=quote("formats.nested", depth=100)),
        ),
        (
            b'{"process":true,"type":"invoke","f":"w"}',
            'bad:1:1: "process": ' + is_not("true", "formats.a-json-process"),
        ),
        (
            b'{"process":1,"f":"w"}',
            'bad:1:1: "type": ' + quote("formats.in-object", known="process, f"),
        ),
        (b"INFO jepsen.util - 3\t:invoke\t:read\n", "bad:1:20: operation:"),
        (b"INFO jepsen.util - x\t:invoke\t:read\tnil\n", "bad:1:20: process: " + is_not("x", "formats.a-process")),
        (
            b"INFO jepsen.util - 3\t:invke\t:read\tnil\n",
            "bad:1:22: type: " + is_not(":invke", "formats.one-of", types=":invoke…"),
        ),
        (b"INFO jepsen.util - 3\t:invoke\tread\tnil\n", "bad:1:30: f: " + is_not("read", "formats.an-f")),
        (
            b"INFO jepsen.util - 3\t:invoke\t:cas\t[1 2\n",
            "bad:1:35: EDN: " + quote("errors.is-not-at-all", expected=quote("formats.whole")),
        ),
        (b"INFO jepsen.util - 3\t:invoke\t:cas\t1 2\n", "bad:1:35: value: " + is_not("1 2", "check.one-value")),
        (
            b'{:process 0, :type :invoke, :f :read, :key "0"}',
            quote("errors.is-not", expected=quote("formats.a-kv-operation")),
        ),
    ],
)
def test_malformed_input_is_rejected_with_position_and_reason(content: bytes, message: str) -> None:
    format_ = "porcupine-kv" if b":key" in content else None
    assert message in refused(content, format_)


def test_a_key_value_history_needs_its_keys() -> None:
    assert "bad:1:1: :key: " + quote("formats.there") in refused(READ, "porcupine-kv")


def test_an_info_line_without_an_invocation_is_ignored() -> None:
    """Jepsen logs such lines."""
    assert not read_history(io.BytesIO(b"{:process 3, :type :info, :f :log, :value 1}"), "h").operations


def test_decreasing_timestamps_do_not_reorder_operations() -> None:
    content = b"".join(b"{:process %d :type :invoke :f :write :value 1 :time %d}" % (n, 90_000 - n) for n in range(9))
    found = read_history(io.BytesIO(content), "h")
    assert [op.called for op in found.operations] == list(range(9))


def test_a_process_id_may_be_reused_after_info() -> None:
    info = b"{:process 3, :type :info, :f :write, :value 1}\n"
    assert [op.process for op in read_history(io.BytesIO(INVOKE + info + INVOKE), "h").operations] == [3, 3]


@pytest.mark.parametrize(
    "content",
    [
        b'{:process 3, :type :invoke, :f :write, :value "' + b"x" * 1_000_000 + b'"}',
        b"{:process 3, :type :invoke, :f :write, :value [" + b"1 " * 500_000 + b"]}",
        b"; " + b"x" * 1_000_000 + b"\n" + INVOKE,
        b"#_" * 300_000 + b"1 " * 300_000 + INVOKE,
        b'{"process":3,"type":"invoke","f":"write","value":"' + b"x" * 1_000_000 + b'"}',
        b"INFO jepsen.util - 3\t:invoke\t:write\t[" + b"1 " * 500_000 + b"]\n",
        b"".join(b"{:process %d, :type :invoke, :f :write, :value 1} " % n for n in range(20_000)),
    ],
    ids=["text", "vector", "comment", "discards", "JSON", "log", "one line"],
)
@pytest.mark.slow
def test_a_line_of_a_megabyte_is_read_in_time(content: bytes) -> None:
    began = time.process_time()
    assert read_history(io.BytesIO(content), "h").operations
    assert time.process_time() - began < 5


@pytest.mark.parametrize(
    "twice", [b'"f":"w","f":"w"', b'"f" :"w","f":"w"', b'"f"\t:"w","f":"w"', b'"value":{"a":1,"a":2}']
)
def test_a_duplicate_json_key_is_rejected_with_any_spacing(twice: bytes) -> None:
    content = b'{"process":1,"type":"invoke",' + twice + b"}"
    assert quote("errors.is-not", expected=quote("formats.once-in-object")) in refused(content)
    assert quote("errors.is-not", expected=quote("formats.once-in-object")) in refused(
        b'{"process":1,"type":"invoke","f":"a\\":b",' + twice + b"}"
    )


def test_a_field_with_another_name_is_to_be_renamed_unless_it_has_its_own_meaning() -> None:
    line = b'{"proc": 1, "type": "invoke", "f": "read", "time": 1}\n'
    assert quote("formats.rename-field", written="proc", name="process") in refused(line)
    assert quote("formats.operation-example") in refused(line.replace(b'"proc": 1, "type": "invoke"', b'"process": 1'))
