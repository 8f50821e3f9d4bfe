"""Parsing of each history format."""

from __future__ import annotations

import io
from fractions import Fraction

import pytest

from capgame.checkers.history.edn import EdnReader
from capgame.checkers.history.operation import TRUE, Completion, EdnLiteral
from capgame.checkers.history.read import DEFAULT_INITIAL, read_history
from capgame.checkers.history.source import HistorySource
from tests.support.quotes import is_not, quote, refusal

OK, FAIL, INFO = Completion.OK, Completion.FAIL, Completion.INFO


def history(text, format_=None, initial=DEFAULT_INITIAL, keyed=None):
    return read_history(io.BytesIO(text.encode()), "h.edn", format_, initial, keyed)


def seen(recorded):
    return [(op.process, op.f, op.key, op.value, op.completion, op.no) for op in recorded.operations]


def form(text):
    return EdnReader(HistorySource(io.BytesIO(text.encode()), "form")).form()


# ── EDN


@pytest.mark.parametrize(
    ("text", "value"),
    [
        ("nil", None),
        ("-12", -12),
        ("123456789012345678901234567890N", 123456789012345678901234567890),
        ("0x1F", 31),
        ("017", 15),
        ("2r101", 5),
        ("1.5e3", 1500.0),
        ("2.50M", 2.5),
        ("3/6", Fraction(1, 2)),
        ("4/2", 2),
        ('"a \\"b\\" \\n \\u00df \\uD83D\\uDE00"', 'a "b" \n ß \U0001f600'),
        ('"two\nlines"', "two\nlines"),
        (":timed-out", EdnLiteral(":timed-out")),
        ("true", TRUE),
        ("\\a", EdnLiteral("\\a")),
        ("sym/bol", EdnLiteral("sym/bol")),
        ("[1, [2 (3)] nil]", (1, (2, (3,)), None)),
        ("#{3 1 2}", (1, 2, 3)),
        ("{:b 1 :a [2]}", ((EdnLiteral(":a"), (2,)), (EdnLiteral(":b"), 1))),
        ('#inst "2014-01-01"', "2014-01-01"),
        ("#jepsen.history.Op{:a 1}", ((EdnLiteral(":a"), 1),)),
        ("; a comment\n , #_ gone #_ #_ [1 2] {3 4} 5", 5),
        ("[#_1 2 #_ #tag 3]", (2,)),
        ('#object[clojure.lang.Atom 0x1a "x"]', (EdnLiteral("clojure.lang.Atom"), 26, "x")),
    ],
)
def test_edn_forms_parse_to_python_values(text, value):
    assert form(text) == value
    assert type(form(text)) is type(value)


def test_edn_true_differs_from_one_and_a_keyword_from_a_string():
    assert form("true") != 1
    assert form(":a") != ":a"


KNOSSOS = """
; from a test of ours
[{:process :nemesis, :type :info, :f :start, :value {:cut #{:n1}}}
 {:type :invoke, :f :read, :process 0, :value nil, :time 1000}
 {:value [1 2] :process 1 :f :cas :type :invoke :time 500}
 #_ {:process 0, :type :ok}
 {:process 0, :type :ok, :f :read, :value 0, :time 2000000}
 #jepsen.history.Op{:process 1, :type :fail, :f :cas, :value [1 2] :time 3000, :error [:k "x"]}
 {:process 0, :type :invoke, :f :write, :value 3, :time 4000} {:process 0, :type :info, :f :write, :value 3 :time 5000}
 {:process 5, :type :invoke, :f :read, :value nil, :time 6000}
 {:process 5, :type :ok, :f :read, :value nil, :time 7000}
 {:process 6, :type :invoke, :f :write, :value 4, :time 8000}]
"""


def test_a_vector_of_maps_in_any_key_order():
    """Line order decides concurrency. A nil read is dropped, and an unfinished operation stays open."""
    found = history(KNOSSOS)
    assert seen(found) == [
        (0, "read", "", 0, OK, ""),
        (1, "cas", "", (1, 2), FAIL, ""),
        (0, "write", "", 3, INFO, ""),
        (5, "read", "", None, FAIL, ""),
        (6, "write", "", 4, None, ""),
    ]
    assert found.initial == 0
    assert [(op.called, op.returned) for op in found.operations] == [(1, 3), (2, 4), (5, 6), (7, 8), (9, None)]
    assert list(found.lines) == [4, 5, 9, 10, 12]
    assert (found.operations[0].at, found.operations[0].ended) == (1, 2000)
    assert found.operations[1].why == '[:k "x"]'
    assert found.where(2) == "h.edn:5"


def test_a_nil_read_is_kept_if_the_initial_value_is_nil():
    assert seen(history(KNOSSOS, initial=None))[3] == (5, "read", "", None, OK, "")


def test_keys_of_independent_tests_are_recognized():
    found = history(
        '{:process 0 :type :invoke :f :read :value [7 nil]}{:process 1 :type :invoke :f :cas :value ["a" [1 2]]}'
        '{:process 0 :type :ok :f :read :value [7 [3 4]]}{:process 1 :type :ok :f :cas :value ["a" [1 2]]}'
    )
    assert seen(found) == [(0, "read", "7", (3, 4), OK, ""), (1, "cas", "a", (1, 2), OK, "")]


def test_pairs_are_keys_only_if_every_value_is_a_pair():
    cas = "{:process 1 :type :invoke :f :cas :value [1 2]}"
    assert seen(history(cas)) == [(1, "cas", "", (1, 2), None, "")]
    write = "{:process 0 :type :invoke :f :write :value [1 2]}"
    read_ = "{:process 2 :type :invoke :f :read :value nil}"
    assert seen(history(write + read_))[0] == (0, "write", "", (1, 2), None, "")
    assert seen(history(write))[0] == (0, "write", "1", 2, None, "")
    assert seen(history(write, keyed=False))[0] == (0, "write", "", (1, 2), None, "")
    with refusal(
        "h.edn:1:1: value: "
        + quote("errors.is-not", value="'nil'", expected="[key value]")
        + " — "
        + quote("formats.plain-advice")
    ):
        history(read_, keyed=True)


def test_missing_timestamps_fall_back_to_line_order():
    found = history("{:process 4 :type :invoke :f :write :value 1} {:process 4 :type :ok :f :write :value 1 :time 5}")
    assert not found.timed
    assert (found.operations[0].at, found.operations[0].ended) == (0, 1)


@pytest.mark.slow
def test_tokens_may_span_read_chunks():
    """Chunks end inside forms, comments, strings and multi-byte characters."""
    lines = [
        f'{{:process {n}, :type :invoke, :f :write, :value "ä{"€" * (n % 700)}"}} ; {"c" * (n % 300)}\n'
        for n in range(3_000)
    ]
    found = history("".join(lines))
    assert [op.value for op in found.operations] == [f"ä{'€' * (n % 700)}" for n in range(3_000)]
    assert list(found.lines) == list(range(1, 3_001))
    with refusal("h.edn:3001:23: :type: " + is_not(":maybe", "formats.a-type")):
        history("".join(lines) + "{:process 7,    :type :maybe, :f :read}")


# ── logs of Jepsen's etcd tests


def log(*lines):
    return "".join(f"INFO  jepsen.util - {line}\n".replace(" :", "\t:").replace("|", "\t") for line in lines)


def test_a_jepsen_log_yields_ok_fail_info_and_open_operations():
    found = history(
        "INFO  jepsen.core - Everything set up\n"
        + log("0 :invoke :read|nil", "1 :invoke :cas|[1 2]", "2 :invoke :write|3", ":nemesis :info :start|nil")
        + log("0 :ok :read|nil", "1 :fail :cas|[1 2]", "2 :info :write|:timed-out", "0 :invoke :read|nil")
        + log("0 :fail :read|:timed-out", "7 :invoke :cas|[1 2]", "7 :info :cas|:timed-out", "8 :invoke :write|1")
    )
    assert seen(found) == [
        (0, "read", "", None, OK, ""),
        (1, "cas", "", (1, 2), FAIL, "differs"),
        (2, "write", "", 3, INFO, ""),
        (0, "read", "", None, FAIL, ""),
        (7, "cas", "", (1, 2), INFO, ""),
        (8, "write", "", 1, None, ""),
    ]
    assert found.initial is None
    assert found.operations[2].why == "timed-out"
    assert found.lines[0] == 2


# ── key-values, JSON lines


def test_a_key_value_history_reads_the_key_field():
    found = history(
        '{:process 0, :type :invoke, :f :append, :key "k", :value "x 0"}\n'
        '{:process 1, :type :invoke, :f :get, :key "k", :value nil}\n'
        '{:process 1, :type :ok, :f :get, :key "k", :value ""}\n'
    )
    assert seen(found) == [(0, "append", "k", "x 0", None, ""), (1, "get", "k", "", OK, "")]
    assert found.initial == ""


def test_json_values_become_immutable_tuples():
    found = history(
        '{"process":1,"type":"invoke","f":"write","key":"k","value":[1,[true,null]]}\n\n'
        '{"process":"nemesis","type":"info","f":"cut"}\n'
        '{"process":1,"type":"info","f":"write","key":"k","value":{"b":1,"a":[2]}}\r\n'
    )
    assert seen(found) == [(1, "write", "k", (1, (TRUE, None)), INFO, "")]
    assert (found.operations[0].called, found.operations[0].returned) == (0, 2)
