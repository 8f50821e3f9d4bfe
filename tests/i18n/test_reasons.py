"""A `Reason` has a code, and is otherwise indistinguishable from its fixed English text."""

import ast
import copy
import json
import pickle
import re
from pathlib import Path

import pytest

import capgame
from capgame.i18n import (
    Reason,
    ReasonCode,
    as_reason,
    catalogue,
    placeholders_in,
    reason_code,
    reasons,
    tr,
    tr_reason,
    using_language,
)
from capgame.sim.call import NoQuorum
from capgame.sim.requests import Refused, format_message

SOURCES = {path: path.read_text("utf-8") for path in Path(capgame.__file__).parent.rglob("*.py")}
NESTED = Reason(ReasonCode.NO_SHARE, node="n1", why=Reason(ReasonCode.CANNOT_REACH, node="n2"))
NESTED_TEXT = "n1 has no share left, and cannot reach n2"


def test_reason_equals_its_text_in_traces_json_and_comparisons():
    assert format_message(Refused(NESTED)) == f"Refused {NESTED_TEXT}"
    assert repr((1, Refused(NESTED))) == f"(1, Refused(why='{NESTED_TEXT}'))"
    assert json.dumps({NESTED: [NESTED]}) == json.dumps({NESTED_TEXT: [NESTED_TEXT]})
    assert Refused(NESTED) == Refused(NESTED_TEXT)
    assert {NESTED_TEXT: 1}[NESTED] == 1


def test_the_text_does_not_depend_on_the_language():
    with using_language("zh_CN"):
        reason = Reason(ReasonCode.FENCED, node="n77")
        assert reason == f"{reason}" == "n77 is fenced"
        assert tr_reason(reason) == tr("reasons.fenced", node="n77") != reason


@pytest.mark.parametrize("clone", [copy.copy, copy.deepcopy, lambda reason: pickle.loads(pickle.dumps(reason))])
def test_a_copy_keeps_its_code_and_parameters(clone):
    reasons._intern.cache_clear()  # as in another process
    cloned = clone(NESTED)
    assert (cloned, cloned.code, cloned.params["node"]) == (NESTED_TEXT, ReasonCode.NO_SHARE, "n1")
    assert cloned.params["why"].code is ReasonCode.CANNOT_REACH


@pytest.mark.parametrize("id_", catalogue("reasons"))
def test_reason_text_from_an_old_file_parses_back_to_its_code(id_):
    params = {name: f"{name}1" for name in placeholders_in(catalogue("reasons")[id_][0])}
    reason = Reason(ReasonCode(id_), **params)
    parsed = as_reason(str(reason))
    assert (parsed.code.value, parsed.params) == (id_, params)
    assert tr_reason(str(reason)) == tr_reason(reason)


def test_a_code_is_not_derived_from_the_text():
    reason = Reason(ReasonCode.WRONG_CHAIN_ROLE, node="n1", place="primary")
    assert reason_code(reason) is ReasonCode.WRONG_CHAIN_ROLE
    assert reason_code(str(reason)) is ReasonCode.NOT_PRIMARY


def test_a_cause_can_choose_the_wording():
    assert tr_reason(NESTED) == tr_reason(NESTED_TEXT) == tr("refusals.shown-no-share-cannot-reach", node="n1")


@pytest.mark.parametrize("text", ["", "my backend is down", "100% {full}"])
def test_other_text_has_no_code_and_is_shown_as_it_is(text):
    assert (as_reason(text), reason_code(text), tr_reason(text)) == (None, None, text)


@pytest.mark.parametrize("params", [{}, {"name": "n1"}, {"node": "n1", "term": 3}])
def test_wrong_parameters_are_an_error(params):
    with pytest.raises(TypeError, match=r"FENCED .* takes the parameters \['node'\]"):
        Reason(ReasonCode.FENCED, **params)


def test_no_quorum_keeps_the_code():
    assert NoQuorum(NESTED).reason is NESTED
    assert (NoQuorum("too slow").reason, NoQuorum().reason) == ("too slow", "")


def test_texts_outside_the_catalogue_stay_as_recordings_have_them():
    assert list(reasons._UNTRANSLATED.values()) == [
        "{message}: {got} of {need} replies within {within_ms} ms ({answered} answered)",
        "nobody here knows how to {kind} {target}",
        "{strategy} has no robot",
        "{strategy} has no {kind}: that takes a leader that can hand over",
        "{strategies} have no {kind}: that takes a leader that can hand over",
        "{target} is not answering",
    ]


def test_every_code_is_produced_and_always_with_its_parameters():
    trees = [ast.parse(text) for text in SOURCES.values() if "ReasonCode." in text]
    calls = [node for tree in trees for node in ast.walk(tree) if isinstance(node, ast.Call)]
    produced = {
        Reason(ReasonCode[call.args[0].attr], **{keyword.arg: "x" for keyword in call.keywords}).code
        for call in calls
        if getattr(call.func, "id", "") == "Reason" and isinstance(call.args[0], ast.Attribute)
    }
    assert produced == set(ReasonCode)


def test_no_shipped_code_refuses_with_a_plain_string():
    plain = re.compile(r"""\b(Refused|Unsure|NoQuorum)\(\s*f?["']""")
    assert [path.name for path, text in SOURCES.items() if plain.search(text)] == []
