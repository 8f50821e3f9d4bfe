"""Histories in other systems' dialects are read as intended, or rejected with a reason."""

from __future__ import annotations

import io
import re

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.read import read_history
from capgame.checkers.models import MODELS
from capgame.errors import BadInput
from capgame.i18n import tr
from tests.support.quotes import QuotableText, is_not, quote

WRITE = "{:process 0, :type :invoke, :f :write, :value 1}\n"
WROTE = WRITE.replace(":invoke", ":ok")


def judged(text: str, model: str) -> str:
    return MODELS[model].check(read_history(io.BytesIO(text.encode()), "h"), CheckBudget()).verdict.value


def calls(*asked: tuple[str, str, str]) -> str:
    """Return the EDN of sequential operations, each given as (f, invoked value, completed value)."""
    lines = []
    for number, (f, value, answer) in enumerate(asked):
        lines.append(f"{{:process {number}, :type :invoke, :f {f}, :value {value}}}")
        lines.append(f"{{:process {number}, :type :ok, :f {f}, :value {answer}}}")
    return "\n".join(lines)


VALID = {
    "records": ("register", WRITE.replace("{", "#jepsen.history.Op{") + WROTE.replace("{", "#jepsen.history.Op {")),
    "a list": ("register", f"({WRITE} {WROTE})"),
    "keywords": ("register", calls((":write", ":a", ":a"), (":read", "nil", ":a"))),
    "texts to compare": ("cas-register", calls((":write", '"a"', '"a"'), (":cas", '["a" "b"]', '["a" "b"]'))),
    "truth": ("register", calls((":write", "true", "true"), (":read", "nil", "true"))),
    "a negative process": ("register", (WRITE + WROTE).replace("process 0", "process -1")),
    "errors": (
        "register",
        WRITE + "{:process 0, :type :info, :f :write, :value 1, :error {:type :timeout, :definite? false}}"
        "{:process 5, :type :invoke, :f :read, :value nil}"
        '{:process 5, :type :fail, :f :read, :value nil, :error [:conn "lost"], :exception #error {:cause "x"}}',
    ),
    "a nemesis that cuts": (
        "register",
        '{:process :nemesis, :type :info, :f :start, :value [:isolated {"n1" #{"n2" "n3"}}]}' + WRITE + WROTE,
    ),
    "instants and names": (
        "register",
        WRITE.replace("}", ' :wall #inst "2020-01-01T00:00:00Z" :id #uuid "f81d4fae-7dec-11d0-a765-00a0c91e6bf6"}'),
    ),
    "tuples of keys": (
        "cas-register",
        calls((":write", "#jepsen.independent.Tuple [7 1]", "[7 1]"), (":cas", "[7 [1 2]]", "[7 [1 2]]")),
    ),
    "a bank's maps": (
        "bank",
        calls((":transfer", "{:from 0, :to 1, :amount 5}", "nil"), (":read", "nil", "{0 45, 1 55}")),
    ),
    "a bank's vectors": ("bank", calls((":read", "nil", "[50 50]"), (":read", "nil", "[45 55]"))),
    "accounts that are numbers": (
        "bank",
        calls((":deposit", "5", "5"), (":transfer", "[2 5]", "[2 5]")).replace(":value", ":key 1, :value")
        + calls((":balance", "nil", "5")).replace(":value", ":key 2, :value").replace("process 0", "process 9"),
    ),
    "a set": ("set", calls((":add", "1", "1"), (":read", "nil", "#{1}"))),
    "dates before the logger": (
        "cas-register",
        (
            "2014-06-01 12:00:00,123 INFO  jepsen.util - 0\t:invoke\t:write\t1\n"
            "2014-06-01 12:00:01,123 INFO  jepsen.util - 0\t:ok\t:write\t1\n"
        ),
    ),
    "a later logger": (
        "cas-register",
        (
            "2020-01-01 12:00:00,123{GMT}\tINFO\t[main] jepsen.core: Setting up\n"
            "2020-01-01 12:00:00,123{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:invoke\t:write\t1\n"
            "2020-01-01 12:00:00,124{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:ok\t:write\t1\n"
        ),
    ),
    "no logger": ("cas-register", "0\t:invoke\t:write\t1\n:nemesis\t:info\t:start\tnil\n0\t:ok\t:write\t1\n"),
    "errors in a column": (
        "cas-register",
        "INFO  jepsen.util - 0\t:invoke\t:write\t1\r\nINFO  jepsen.util - 0\t:info\t:write\t1\t:timeout\r\n",
    ),
    "texts over lines": (
        "append-kv",
        (
            '{:process 0, :type :invoke, :f :append, :key "a b",\n :value "x\n\\"y\\""}\n'
            '{:process 0, :type :ok, :f :append, :key "a b", :value nil}\n'
            '{:process 1, :type :invoke, :f :get, :key "a b", :value nil}\n'
            '{:process 1, :type :ok, :f :get, :key "a b", :value "x\n\\"y\\""}\n'
        ),
    ),
    "names in place of numbers": (
        "register",
        calls((":write", "1", "1"), (":read", "nil", "1")).replace("process ", "process :client-"),
    ),
    "a client in place of a process": ("register", (WRITE + WROTE).replace(":process", ":client")),
    "a client's identity, in JSON": (
        "register",
        '{"type":"invoke","f":"write","value":1,"ClientId":0}\n{"type":"ok","f":"write","value":1,"ClientId":0}\n',
    ),
    "texts in place of keywords": ("register", '{:process "a" :type "invoke" :f "write" :value 1}'),
    "keys that are texts": ("register", '{"process" 0 "type" "invoke" "f" "write" "value" 1}'),
    "keys with a namespace": ("register", WRITE.replace("{:", "{:op/").replace(" :f", " :op/f")),
    "a day and an hour": ("register", WRITE.replace("}", ' :time #inst "2020-01-01T00:00:00Z"}')),
    "a cas that names its values": ("cas-register", calls((":cas", "{:old 0 :new 1}", "nil"), (":read", "nil", "1"))),
    "a cas of three": (
        "cas-register",
        calls((":cas", "[5 nil 1]", "[5 nil 1]"), (":read", "[5 nil]", "[5 1]")),
    ),
    "a cas that leaves nil": (
        "cas-register",
        calls((":read", "nil", "0"), (":cas", "[0 nil]", "nil"), (":cas", "[nil 2]", "nil")),
    ),
    "blanks in place of tabs": ("cas-register", "INFO jepsen.util - 0   :invoke   :cas   [1 2]\n"),
    "Jepsen as JSON": (
        "register",
        (
            '{"index":0,"time":5,"type":"invoke","process":0,"f":"write","value":1}\n'
            '{"process":"nemesis","type":"info","f":"start","value":null}\n'
            '{"index":1,"time":6,"type":"ok","process":0,"f":"write","value":1}\n'
        ),
    ),
}


@pytest.mark.parametrize("what", VALID)
def test_valid_histories_in_other_dialects_are_valid(what: str) -> None:
    model, text = VALID[what]
    assert judged(text, model) == "valid"
    assert read_history(io.BytesIO(text.encode()), "h").operations


INVALID = {
    "a bank's vectors": ("bank", calls((":read", "nil", "[50 50]"), (":read", "nil", "[50 40]"))),
    "no logger": (
        "cas-register",
        "0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n1\t:invoke\t:read\tnil\n1\t:ok\t:read\t2\n",
    ),
    "a mutex": ("lock", calls((":acquire", "nil", "nil"), (":acquire", "nil", "nil"))),
    "names in place of numbers": (
        "register",
        calls((":write", "1", "1"), (":read", "nil", "0")).replace("process ", "process :client-"),
    ),
    "names in JSON": (
        "register",
        '{"process":"a","type":"invoke","f":"read"}\n{"process":"a","type":"ok","f":"read","value":7}\n',
    ),
    "blanks in place of tabs": (
        "cas-register",
        "INFO jepsen.util - 0 :invoke :cas [1 2]\nINFO jepsen.util - 0 :ok :cas [1 2]\n",
    ),
    "what keys begin with, where a cas shows that it is nil": (
        "cas-register",
        calls((":read", "nil", "0")) + "{:process 9 :type :invoke :f :cas :value [nil 2]}\n",
    ),
    "true is not 1": ("register", calls((":write", "true", "true"), (":read", "nil", "1"))),
}


@pytest.mark.parametrize("what", INVALID)
def test_invalid_histories_in_other_dialects_are_invalid(what: str) -> None:
    model, text = INVALID[what]
    assert judged(text, model) == "invalid"


REFUSED = {
    "transactions": (
        calls((":txn", "[[:append 1 2] [:r 1 nil]]", "nil")),
        "h:1: "
        + quote("checkers.operation-of", model="register", id=1)
        + ": "
        + quote("errors.is-not", value="'txn'", expected="read or write"),
    ),
    "another operation": (
        calls((":write", "1", "1"), (":enqueue", "1", "1")),
        f"h:3: {tr('checkers.operation-of', model='register', id=2)}: 'enqueue'",
    ),
    "a test": (
        "{:valid? true, :history [" + WRITE + "]}",
        "h:1:1: :process: " + quote("formats.in-map", known=":valid? :history"),
    ),
    "the results of a test": (
        "{:stats {:valid? true}, :valid? false}",
        quote("formats.in-map", known=":stats :valid?") + " — " + quote("formats.results"),
    ),
    "no process at all": (
        '{"type":"invoke","f":"write","value":1}',
        quote("formats.in-object", known="type, f, value")
        + " — "
        + quote("formats.operation-example", example='{"process":0,"type":"invoke","f":"read","value":null}'),
    ),
    "no process": (
        WRITE.replace("process 0", "process nil"),
        "h:1:11: :process: " + is_not("nil", "formats.a-process"),
    ),
}


@pytest.mark.parametrize("what", REFUSED)
def test_unsupported_input_is_rejected_with_a_reason(what: str) -> None:
    text, message = REFUSED[what]
    with pytest.raises(BadInput) as caught:
        judged(text, "register")
    assert message in QuotableText(caught.value)


STEPS = (("append", 4, 1), ("r", 5, None)), (("append", 4, 1), ("r", 5, (1, 2)))


@pytest.mark.parametrize(
    "text",
    [
        calls((":txn", "[[:append 4 1] [:r 5 nil]]", "[[:append 4 1] [:r 5 [1 2]]]")),
        calls(("nil", "[[:append 4 1] [:r 5 nil]]", "[[:append 4 1] [:r 5 [1 2]]]")).replace(":f nil, ", ""),
        calls((":read", "[[:append 4 1] [:r 5 nil]]", "[[:append 4 1] [:r 5 [1 2]]]")),
        (
            '{"process":0,"type":"invoke","f":"txn","value":[["append",4,1],["r",5,null]]}\n'
            '{"process":0,"type":"ok","f":"txn","value":[["append",4,1],["r",5,[1,2]]]}\n'
        ),
    ],
    ids=["named", "without a name", "named after its steps", "json"],
)
def test_a_list_of_micro_operations_is_read_as_a_transaction(text: str) -> None:
    answered = read_history(io.BytesIO(text.encode()), "h").operations[0]
    asked = read_history(io.BytesIO(re.sub(r"\bok\b", "info", text).encode()), "h").operations[0]
    assert (answered.f, answered.key) == ("txn", "")
    for op, steps in ((asked, STEPS[0]), (answered, STEPS[1])):
        assert tuple((str(name).removeprefix(":"), key, value) for name, key, value in op.value) == steps


def of_two(first: str, second: str) -> str:
    """Return JSON lines of two alternating clients: one writes, and the other reads older values."""
    asked = [(first, "write", 1), (second, "read", 0), (first, "write", 2), (second, "read", 1), (first, "read", 2)]
    return "".join(
        f'{{"process":{who},"type":"{type_}","f":"{f}","value":{value}}}\n'
        for who, f, value in asked
        for type_ in ("invoke", "ok")
    )


@pytest.mark.parametrize("json", [True, False], ids=["json", "edn"])
@pytest.mark.parametrize(
    ("first", "second", "expected"),
    [
        ("1", '"c1"', ("1", "c1#2")),
        ('"c1"', "1", ("c1", "1#2")),
        ('"c1"', '"a1"', ("c1", "a1#2")),
        ("7", "1", ("7", "1")),
    ],
)
def test_process_ids_with_the_same_numeric_suffix_stay_distinct(
    first: str, second: str, expected: tuple[str, str], json: bool
) -> None:
    """Merged into one session, they would write 1 and then read 0."""
    text = of_two(first, second)
    if not json:
        text = text.replace('":', " ").replace('{"', "{:").replace(',"', " :")
    recorded = read_history(io.BytesIO(text.encode()), "h")
    assert [f"{op.group}{op.process}" for op in recorded.operations] == [
        expected[0],
        expected[1],
        expected[0],
        expected[1],
        expected[0],
    ]
    assert len({op.process for op in recorded.operations}) == 2
    assert judged(text, "sessions") == "valid"
