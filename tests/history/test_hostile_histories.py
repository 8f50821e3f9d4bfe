"""Whatever a file holds, it is read, or refused with file, line, column and a reason."""

from __future__ import annotations

import gzip
import io
import time

import pytest

from capgame.errors import BadInput
from capgame.history.read import read


def refused(content: bytes, format_: str | None = None) -> str:
    with pytest.raises(BadInput) as caught:
        read(io.BytesIO(content), "bad", format_)
    return str(caught.value)


INVOKE = b"{:process 3, :type :invoke, :f :write, :value 1}\n"
READ = b"{:process 3, :type :invoke, :f :read, :value nil}\n"


@pytest.mark.parametrize(
    ("content", "message"),
    [
        (b"", "bad:1:1: history: is not there: the file is empty"),
        (b" \n\t\n", "bad:1:1: history: is not there: the file is empty"),
        (b"hello", "bad:1:1: history: 'hello' is not a history in a known format"),
        (INVOKE + b"{:process \0 3}", "bad:2:11: history: 'NUL' is not a character of a text"),
        (INVOKE + b"; caf\xe9\n", "bad:2:6: history: 'byte 0xe9' is not text in UTF-8"),
        (INVOKE.decode().encode("utf-16") + b"\x00\xd8", "bad:2:1: history: 'byte 0x00' is not text in UTF-16"),
        (gzip.compress(INVOKE, mtime=0)[:-9], "bad:1:1: history: 'gzip' is not complete"),
        (b"\x1f\x8b" + INVOKE, "bad:1:1: history: 'gzip' is not complete"),
        (INVOKE + b"; \xe2\x82", "bad:2:3: history: 'byte 0xe2' is not text in UTF-8"),
        (INVOKE + INVOKE, "bad:2:1: process: '3' is not free to invoke: its operation of line 1 has not completed"),
        (b"{:process 3, :type :ok, :f :write, :value 1}", "bad:1:1: process: '3' is not waiting for an answer"),
        (INVOKE + b" {:process 3, :type :ok, :f :cas, :value 1}", "bad:2:2: f: 'cas' is not write, which process 3"),
        (b"{:process 3, :type :invoke}", "bad:1:1: :f: is not there: the map has :process :type"),
        (b"{:process 3.5, :type :invoke, :f :read}", "bad:1:11: :process: '3.5' is not a whole number, or :nemesis"),
        (b"{:process 3, :type :start, :f :read}", "bad:1:20: :type: ':start' is not :invoke, :ok, :fail or :info"),
        (b"{:process 3, :type :invoke, :f 7}", "bad:1:32: :f: '7' is not a keyword"),
        (b"{:process 3, :type :invoke, :f :read, :time :now}", "bad:1:45: :time: ':now' is not a number of nanosec"),
        (b"{:process 3, :process 4, :type :invoke, :f :read}", "bad:1:1: EDN: ':process' is not given once: every key"),
        (b"{:process 3, :type :invoke, :f :read, :value}", "bad:1:1: EDN: '{' is not a map: a key has no value"),
        (b"{:process 3, :type :invoke, :f :write, :value #{1 1}}", "bad:1:47: EDN: '1' is not given once: every elem"),
        (b"{:process 3, :type :invoke, :f :write, :value ##Inf}", "bad:1:47: EDN: '##Inf' is not a finite number"),
        (b"{:process 3, :type :invoke, :f :write, :value 1e999}", "bad:1:47: EDN: '1e999' is not a finite number"),
        (b"{:process 3, :type :invoke, :f :write, :value 1/0}", "bad:1:47: EDN: '1/0' is not a finite number"),
        (b"{:process 3, :type :invoke, :f :write, :value 12x}", "bad:1:47: EDN: '12x' is not a number, a keyword"),
        (b"{:process 3, :type :invoke, :f :write, :value " + b"9" * 9_999 + b"}", "is not a finite number of at most"),
        (b'{:process 3, :type :invoke, :f :write, :value "\\q"}', "is not a string with EDN's escapes"),
        (b'{:process 3, :type :invoke, :f :write, :value "abc}\n', "is not a string that ends"),
        (b"[" + INVOKE, "bad:2:1: EDN: is not complete: its ] is missing"),
        (b"[" + INVOKE + b"] 5", "bad:2:3: EDN: '5' is not the end"),
        (b"[" + INVOKE + b"}", "bad:2:1: history: '}' is not an operation"),
        (b"{:process 3, :type [:invoke}", "bad:1:28: EDN: '}' is not ] — the [ of line 1 is open"),
        (b"{:process 3", "is not complete — the file ends in the middle of a form"),
        (INVOKE + b"#_", "is not complete — the file ends in the middle of a form"),
        (b"[1 2 3]", "bad:1:2: history: '1' is not an operation — each is a map"),
        (b"{:a " + b"[" * 200_000, "is not nested at most 100 deep"),
        (b"[" * 1_000_000, "bad:1:2: history: '[' is not an operation"),
        (b"{" * 1_000_000, "is not nested at most 100 deep"),
        (b'{"process":1,"type":"invoke","f":"write","value":NaN}', "bad:1:1: number: 'NaN' is not finite"),
        (b'{"process":1,"type":"invoke","f":"write","value":1e999}', "bad:1:1: number: '1e999' is not finite"),
        (b'{"process":1,"process":2}', "bad:1:1: key: 'process' is not given once in an object"),
        (b'{"process":1,"type":"invoke"', "bad:1:29: JSON: is not one object per line"),
        (b'[{"process":1}]', 'bad:1:1: "type": is not there'),
        (b'[{"process":1,\n"type" 3}]', "bad:2:8: JSON: '3}]' is not one object per line, or an array of them"),
        (b'[{"process":1,"type":"invoke","f":"w"}', "bad:1:39: JSON: is not an object, an operation — is the file cut"),
        (b'{"process":1,"type":"invoke","f":"w","value":' + b"[" * 100_000, "is not nested at most 100 deep"),
        (b'{"process":true,"type":"invoke","f":"w"}', "bad:1:1: \"process\": 'true' is not a whole number"),
        (b'{"process":1,"f":"w"}', 'bad:1:1: "type": is not there: the object has process, f'),
        (b"INFO jepsen.util - 3\t:invoke\t:read\n", "bad:1:20: operation:"),
        (b"INFO jepsen.util - x\t:invoke\t:read\tnil\n", "bad:1:20: process: 'x' is not a whole number"),
        (b"INFO jepsen.util - 3\t:invke\t:read\tnil\n", "bad:1:22: type: ':invke' is not one of :invoke"),
        (b"INFO jepsen.util - 3\t:invoke\tread\tnil\n", "bad:1:30: f: 'read' is not a keyword"),
        (b"INFO jepsen.util - 3\t:invoke\t:cas\t[1 2\n", "bad:1:35: EDN: is not complete"),
        (b"INFO jepsen.util - 3\t:invoke\t:cas\t1 2\n", "bad:1:35: value: '1 2' is not one value"),
        (b'{:process 0, :type :invoke, :f :read, :key "0"}', "is not put, append or get"),
    ],
)
def test_what_is_wrong_is_said_where_it_stands(content: bytes, message: str) -> None:
    format_ = "porcupine-kv" if b":key" in content else None
    assert message in refused(content, format_)


def test_a_key_value_history_needs_its_keys() -> None:
    assert "bad:1:1: :key: is not there" in refused(READ, "porcupine-kv")


def test_a_remark_without_an_invocation_is_passed_over() -> None:
    """Jepsen writes `:info` lines for what nobody had asked."""
    assert not read(io.BytesIO(b"{:process 3, :type :info, :f :log, :value 1}"), "h").operations


def test_times_that_go_back_explain_badly_and_decide_nothing() -> None:
    """The order of the lines is the only clock."""
    content = b"".join(b"{:process %d :type :invoke :f :write :value 1 :time %d}" % (n, 90_000 - n) for n in range(9))
    found = read(io.BytesIO(content), "h")
    assert [op.called for op in found.operations] == list(range(9))


def test_a_process_that_goes_on_after_info_is_taken_as_it_is() -> None:
    info = b"{:process 3, :type :info, :f :write, :value 1}\n"
    assert [op.process for op in read(io.BytesIO(INVOKE + info + INVOKE), "h").operations] == [3, 3]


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
def test_a_line_of_a_megabyte_is_read_in_time(content: bytes) -> None:
    began = time.process_time()
    assert read(io.BytesIO(content), "h").operations
    assert time.process_time() - began < 5


@pytest.mark.parametrize(
    "twice", [b'"f":"w","f":"w"', b'"f" :"w","f":"w"', b'"f"\t:"w","f":"w"', b'"value":{"a":1,"a":2}']
)
def test_a_key_that_stands_twice_is_seen_however_it_is_written(twice: bytes) -> None:
    content = b'{"process":1,"type":"invoke",' + twice + b"}"
    assert "is not given once in an object" in refused(content)
    assert "is not given once in an object" in refused(b'{"process":1,"type":"invoke","f":"a\\":b",' + twice + b"}")
