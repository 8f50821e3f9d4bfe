"""The old names of members and keywords work like the new ones (see `capgame/compat/renamed.py`)."""

from __future__ import annotations

import ast
import copy
import inspect
import pickle
from dataclasses import FrozenInstanceError, replace
from functools import cache
from importlib import import_module
from pathlib import Path

import pytest

import capgame
from capgame.checkers.specs.object_types import ValueSpec
from capgame.compat.members import parse_entries
from capgame.compat.renamed import RENAMED
from capgame.errors import CapgameError
from capgame.game.config import configure_run
from capgame.game.operator.rules import offered_moves
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.sim.machine import Machine
from capgame.sim.requests import Ok
from capgame.strategies.majority.strategy import Majority
from capgame.submissions.recording import Recording
from tests.support.harness import Lab, S

PACKAGE = Path(capgame.__file__).parent
CONFIG = configure_run(find_level("first-cut"))


@cache
def aliased_objects() -> dict[str, object]:
    """Return each class and function that has `@aliased`, by its key in `RENAMED`."""
    objects = {}
    for path in PACKAGE.rglob("*.py"):
        source, parts = path.read_text("utf-8"), path.relative_to(PACKAGE).with_suffix("").parts
        for node in ast.parse(source).body if "\n@aliased\n" in source else ():
            if "aliased" in map(ast.unparse, getattr(node, "decorator_list", ())):
                key = f"{parts[0]}.{node.name}"
                assert key not in objects, f"two objects share the row {key}"
                objects[key] = getattr(import_module(".".join(("capgame", *parts))), node.name)
    return objects


def has_member(cls: type, name: str) -> bool:
    sources = (inspect.getsource(base) for base in cls.__mro__ if base.__module__.startswith("capgame."))
    return hasattr(cls, name) or any(f"self.{name}" in source or f"\n    {name}: " in source for source in sources)


@pytest.mark.slow
def test_every_row_has_an_owner_with_the_new_members_and_keywords() -> None:
    assert aliased_objects().keys() == RENAMED.keys()
    for key, owner in aliased_objects().items():
        for _, new, keywords in parse_entries(RENAMED[key]):
            assert not new or has_member(owner, new), f"{key} has no {new}"
            if keywords and new != "_replace":
                function = inspect.unwrap(getattr(owner, new) if new else owner)
                assert {*keywords.values()} <= inspect.signature(function).parameters.keys(), f"{key} {new}"


def test_old_attribute_reads_writes_and_deletes_the_new_one() -> None:
    session = Session(setting=CONFIG)
    assert session.setting is session.config is CONFIG
    assert session.board is session.legal_moves
    session.board = "changed"
    assert session.legal_moves == "changed"
    assert "board" not in vars(session)
    del session.board
    assert not hasattr(session, "legal_moves")
    assert not hasattr(session, "board")


def test_subclass_reads_and_writes_old_attributes() -> None:
    class OldSession(Session):
        def __init__(self, setting):
            super().__init__(setting=setting)
            self.board = replace(self.board, allow=())

    assert Session(CONFIG).legal_moves.allow
    assert OldSession(CONFIG).legal_moves.allow == ()


def test_old_method_works_on_an_instance_and_through_the_class() -> None:
    machine = Lab("majority").cluster.machines["n1"]
    machine.fill(True)
    assert machine.disk.full
    Machine.fill(machine, False)
    assert not machine.disk.full


def test_old_keyword_works_under_the_old_and_the_current_name_of_a_function() -> None:
    session = Session(CONFIG)
    assert session.obstacle(setting=CONFIG) == session.why_not_extendable(config=CONFIG)
    assert offered_moves(setting=CONFIG) == offered_moves(CONFIG)
    assert str(CapgameError(told="no")) == "no"


def test_passing_both_names_of_a_keyword_is_an_error() -> None:
    with pytest.raises(TypeError, match="both 'config' and its old name 'setting'"):
        offered_moves(setting=CONFIG, config=CONFIG)


def write_with(strategy: type[Majority]) -> None:
    lab = Lab(strategy)
    request = lab.write("n1", 7)
    lab.advance(S)
    assert request.reply == Ok(7, "n1")


def test_overrides_of_an_old_method_are_each_called_once_and_reach_the_original() -> None:
    calls = []

    class Parent(Majority):
        async def tell(self, key, told):
            calls.append("parent")
            await super().tell(key, told=told)

    class Child(Parent):
        async def tell(self, key, told):
            calls.append("child")
            await super().tell(key, told)

    write_with(Child)
    assert calls == ["child", "parent"]


def test_override_under_the_old_name_in_a_mixin_is_called() -> None:
    calls = []

    class Logged:
        async def tell(self, key, told):
            calls.append(key)
            await super().tell(key, told)

    class Mixed(Logged, Majority):
        pass

    write_with(Mixed)
    assert calls == ["k0"]


def test_an_override_may_be_annotated_with_a_name_that_only_type_checkers_import() -> None:
    source = """
class Annotated(Majority):
    async def store_at_majority(self, key: str, versioned: NeverImported) -> None:
        calls.append(key)
        await super().store_at_majority(key, versioned)
"""
    names = {"Majority": Majority, "calls": [], "__name__": __name__}
    exec(compile(source, "annotated.py", "exec", dont_inherit=True), names)  # without this file's future import
    write_with(names["Annotated"])
    assert names["calls"] == ["k0"]


def test_overrides_under_the_old_and_the_new_name_can_be_mixed() -> None:
    calls = []

    class Modern(Majority):
        async def store_at_majority(self, key, versioned):
            calls.append("new")
            await super().store_at_majority(key, versioned)

    class Old(Modern):
        async def tell(self, key, told):
            calls.append("old")
            await super().tell(key, told)

    write_with(Old)
    assert calls == ["old", "new"]


@pytest.mark.parametrize("name", ["tell", "store_at_majority"])
def test_an_unrelated_method_with_either_name_is_named_in_the_error(name: str) -> None:
    mine = type("Mine", (Majority,), {name: lambda _, text: text})
    assert getattr(mine, name)(None, "own") == "own"
    with pytest.raises(CapgameError, match=rf"Mine.{name} replaces Majority.store_at_majority .*tell.*rename it"):
        write_with(mine)


def test_dataclass_takes_an_old_field_in_its_constructor_and_in_replace() -> None:
    recording = Recording("file", None, said="ann")
    assert recording == Recording("file", None, sender="ann")
    assert (recording.said, replace(recording, said="bo").sender) == ("ann", "bo")
    with pytest.raises((FrozenInstanceError, TypeError)):  # before Python 3.12, `slots=True` gives the latter
        recording.said = "bo"


def test_named_tuple_takes_an_old_field_in_its_constructor_and_in_replace() -> None:
    spec = ValueSpec(said="a list")
    assert (spec.said, spec.description, spec._replace(said="a map").description) == ("a list", "a list", "a map")


@pytest.mark.parametrize("value", [Recording("file", None, said="ann"), ValueSpec(said="a list"), offered_moves])
def test_aliased_objects_survive_pickling_and_copying(value: object) -> None:
    assert pickle.loads(pickle.dumps(value)) == copy.deepcopy(value) == value
