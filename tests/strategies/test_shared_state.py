"""Data that a strategy's nodes share through a class or module gets a notice that names it."""

from __future__ import annotations

import json
import sys
from pathlib import Path
from unittest import mock

import pytest

from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.game.session import Session
from capgame.game.shared_state import SharedState, shared_state_notice, unreported_notices
from capgame.levels.loader import load_text
from capgame.runtime.user_errors import print_notice
from capgame.strategies import STRATEGIES
from capgame.strategies.user_strategies import load_strategies
from tests.support.command import capgame
from tests.tools.soak.classic_bugs import ABD, CASES, RAFT, loaded

pytest_plugins = ["pytester"]
LEVEL = """
capgame: 1
id: shared
cluster: {regions: {us: {nodes: n1 n2 n3, clients: 10/s}}}
strategies: [NAME]
workload: {kind: register}
duration: 2s
score: {uptime: 50%}
"""
SOURCE = """
import itertools
from capgame.strategies import NodeStatus, Ok, Read, Register, Strategy, Write, on

TABLE = {number: [number] for number in range(5_000)}
SEEN = []
TICKETS = itertools.count()
total = 0

class Box:
    items = set()

    def __init__(self):
        self.inner = {"deep": []}

class Mine(Strategy):
    leaderless = True
    data = {}
    box = Box()
    count = 0

    def helper(self, cache={}):
        return cache

    @on(Read)
    def read(self, client, read):
        return Ok(0, self.name)

    @on(Write)
    def write(self, client, write):
        global total
        CHANGE
        return Ok(write.value, self.name)

    def view(self):
        return NodeStatus(role="copy", leads=False, epoch=0, newest=0)

    @classmethod
    def refuses(cls, sequential):
        return "" if isinstance(sequential, Register) else "only registers"
"""
SHARING = SOURCE.replace("CHANGE", "self.data[write.key] = write.value")


def changed_by(source: str) -> tuple[str, ...]:
    with loaded(source) as name, mock.patch.dict(unreported_notices):
        return run_level(load_text(LEVEL.replace("NAME", name))).session.shared_state.changed_names()


@pytest.mark.parametrize(
    ("change", "name"),
    [
        ("self.data[write.key] = write.value", "Mine.data"),
        ("Mine.count += 1", "Mine.count"),
        ("Mine.added_later = 1", "Mine.added_later"),
        ("self.box.inner['deep'].append(1)", "Mine.box"),
        ("self.data[self.name] = self", "Mine.data"),
        ("Box().items.add(1)", "Box.items"),
        ("self.helper()[1] = 1", "Mine.helper()"),
        ("SEEN.append(1)", "protocol.SEEN"),
        ("next(TICKETS)", "protocol.TICKETS"),
        ("total += 1", "protocol.total"),
    ],
)
def test_changed_class_or_module_data_is_named(change: str, name: str) -> None:
    assert changed_by(SOURCE.replace("CHANGE", change)) == (name,)


@pytest.mark.parametrize(
    "source",
    [SOURCE.replace("CHANGE", "self.count += TABLE[7][0]; self.data = {1: 2}"), ABD.read_text(), RAFT.read_text()],
    ids=["instance attributes", "abd", "raft"],
)
def test_constants_and_a_nodes_own_state_get_no_notice(source: str) -> None:
    assert changed_by(source) == ()


def test_variable_that_only_a_script_in_the_same_file_changes_gets_no_notice() -> None:
    with loaded(SOURCE.replace("CHANGE", "pass")) as name:
        session = Session(configure_run(load_text(LEVEL.replace("NAME", name))))
        namespace = vars(sys.modules[STRATEGIES[name].__module__])
    namespace["SEEN"].append(1)
    namespace["key"] = "an attribute has this name too"
    assert session.shared_state.changed_names() == ()


def test_data_of_a_neighbouring_module_is_named(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.syspath_prepend(tmp_path)
    (tmp_path / "shared_store.py").write_text("DATA, LOG = {}, []\ndef note(value): LOG.append(value)\n")
    change = "shared_store.DATA[1] = 2; shared_store.note(1)"
    (tmp_path / "mine.py").write_text("import shared_store\n" + SOURCE.replace("CHANGE", change))
    with mock.patch.dict(STRATEGIES), mock.patch.dict(unreported_notices):
        (name,) = load_strategies(str(tmp_path / "mine.py"))
        session = run_level(load_text(LEVEL.replace("NAME", name))).session
        assert session.shared_state.changed_names() == ("shared_store.DATA", "shared_store.LOG")


@pytest.mark.slow
def test_run_and_soak_name_the_attribute(tmp_path: Path) -> None:
    (tmp_path / "mine.py").write_text(SHARING, encoding="utf-8")
    load, soak = ("--load", str(tmp_path / "mine.py")), ("soak", "--runs", "1", "--shrink", "0", "--out", str(tmp_path))
    print_notice.cache_clear()
    with mock.patch.dict(STRATEGIES), mock.patch.dict(unreported_notices):
        assert capgame("run", "first-cut", "--until", "1s", "--json", *load).stderr.count("Mine.data") == 1
        report = capgame(*soak, *load).stdout
        assert report.index(shared_state_notice("Mine.data")) < report.index("--case")  # before the first failure
        assert json.loads(capgame(*soak, "--json", *load).stdout)["shared_state"] == ["Mine.data"]


@pytest.mark.soak
@pytest.mark.parametrize("body", ["capgame_run(LEVEL)", "capgame_start(LEVEL).advance('1s')"])
def test_pytest_summary_names_the_attribute_of_a_passing_test(pytester: pytest.Pytester, body: str) -> None:
    level = LEVEL.replace("NAME", "mine")
    pytester.makepyfile(mine=SHARING, test_mine=f"LEVEL = {level!r}\ndef test_it(capgame_run, capgame_start): {body}")
    result = pytester.runpytest_subprocess("--capgame-load", "mine.py", "-W", "error")
    result.assert_outcomes(passed=1)
    result.stdout.fnmatch_lines(["=* capgame =*", "Mine.data *"])


def spy_class(calls: list[str], base: type, metaclass: type = type) -> type:
    """Return a subclass of `base` that records every use of its hooks."""

    def spy(name: str):
        def hook(*_):
            calls.append(name)
            raise KeyError(name)

        return hook

    hooks = ("__getattribute__", "__getattr__", "__eq__", "__hash__", "__len__", "__iter__", "__repr__", "__bool__")
    return metaclass("Spy", (base,), {"__module__": __name__, **{name: spy(name) for name in hooks}})


@pytest.mark.parametrize("base", [object, dict, list, set, tuple, int, float, str, property])
def test_no_hook_of_a_value_or_its_metaclass_is_run(base: type) -> None:
    calls: list[str] = []
    spy = spy_class(calls, base, metaclass=spy_class(calls, type))
    holder = type("Holder", (), {"__module__": __name__, "data": []})
    holder.value, holder.kind, holder.nested = spy(), spy, [spy(), spy]
    state = SharedState([holder])
    holder.data.append(1)
    assert (state.changed_names(), calls) == (("Holder.data",), [])


def test_failure_of_the_comparison_gives_no_notice() -> None:
    holder = type("Holder", (), {"__module__": __name__, "data": []})
    with mock.patch("capgame.game.shared_state._summary", side_effect=RuntimeError("dictionary changed size")):
        state = SharedState([holder])
    assert state.changed_names() == ()


@pytest.mark.parametrize("owner", ["class Config:", "class Abd(Strategy):"])
def test_dict_with_attribute_access_does_not_stop_a_run(owner: str, tmp_path: Path) -> None:
    source = (CASES / "attribute_dict.py").read_text().replace(owner, f"{owner}\n    extra = Settings(size=3)")
    (tmp_path / "settings.py").write_text(source)
    finished = capgame("run", "first-cut", "--load", str(tmp_path / "settings.py"), "--until", "1s")
    assert finished.returncode == 0, finished.stderr
