"""A transaction's completion must have the steps of its invocation."""

import io

import pytest

from capgame.checkers.history.read import read_history
from capgame.errors import BadInput
from capgame.i18n import tr
from tests.support.quotes import QuotableText, quote

EDN = "{{:process 3, :type :{0}, :f :txn, :value {1}}}\n"
LOG = "3\t:{0}\t:txn\t{1}\n"
ASKED = "[[:append 7 1] [:r 8 nil] [:w 9 2]]"
OTHERWISE = {
    "a step left out": "[[:append 7 1] [:r 8 nil]]",
    "a step more": "[[:append 7 1] [:r 8 nil] [:w 9 2] [:r 7 nil]]",
    "a write where a read was asked": "[[:append 7 1] [:append 8 5] [:w 9 2]]",
    "a read where a write was asked": "[[:append 7 1] [:r 8 nil] [:r 9 2]]",
    "another key": "[[:append 7 1] [:r 6 nil] [:w 9 2]]",
    "another value appended": "[[:append 7 4] [:r 8 nil] [:w 9 2]]",
    "another value written": "[[:append 7 1] [:r 8 nil] [:w 9 3]]",
    "steps in another order": "[[:r 8 nil] [:append 7 1] [:w 9 2]]",
    "no steps": "[]",
    "one step for all": "[:r 8 5]",
    "no list": ":done",
}


def as_json(value: str) -> str:
    """Convert EDN steps to JSON."""
    for edn, json in ((":done", '"done"'), ("nil", "null"), (" ", ","), (":append", '"append"'), (":r", '"r"')):
        value = value.replace(edn, json)
    return value.replace(":w", '"w"')


def written(form: str, end: str, value: str) -> bytes:
    if form == "json":
        lines = (("invoke", ASKED), (end, value))
        return "".join(
            f'{{"process":3,"type":"{type_}","f":"txn","value":{as_json(steps)}}}\n' for type_, steps in lines
        ).encode()
    line = EDN if form == "edn" else LOG
    return (line.format("invoke", ASKED) + line.format(end, value)).encode()


@pytest.mark.parametrize("form", ["edn", "log", "json"])
@pytest.mark.parametrize("what", OTHERWISE)
def test_a_mismatched_completion_is_rejected_with_both_line_numbers(what: str, form: str) -> None:
    with pytest.raises(BadInput) as caught:
        read_history(io.BytesIO(written(form, "ok", OTHERWISE[what])), "h")
    assert "h:2:" in str(caught.value)
    assert any(quote(f"formats.{id_}", asked_line=1) in QuotableText(caught.value) for id_ in ("one-step", "all-steps"))


@pytest.mark.parametrize("form", ["edn", "log", "json"])
@pytest.mark.parametrize("end", ["fail", "info"])
@pytest.mark.parametrize("value", ["nil", "[[:append 7 1]]", "[]", ":done", ASKED])
def test_a_fail_or_info_completion_may_omit_steps(value: str, end: str, form: str) -> None:
    (op,) = read_history(io.BytesIO(written(form, end, value)), "h").operations
    assert [step[1:] for step in op.value] == [(7, 1), (8, None), (9, 2)]


def test_a_completion_may_use_long_step_names() -> None:
    steps = "[[:append 7 1] [:read 8 5] [:write 9 2]]"
    (op,) = read_history(io.BytesIO(written("edn", "ok", steps)), "h").operations
    assert [step[2] for step in op.value] == [1, 5, 2]


def test_an_ok_without_a_value_drops_the_read_steps() -> None:
    recorded = read_history(io.BytesIO(written("edn", "ok", "nil")), "h")
    assert [step[1:] for step in recorded.operations[0].value] == [(7, 1), (9, 2)]
    assert recorded.notes == (tr("formats.silent", count=1),)
