"""Runs the strategy that docs/writing-a-strategy.md builds, exactly as it appears there."""

from __future__ import annotations

import re
import shlex
import sys
from pathlib import Path
from types import ModuleType
from typing import Any

import pytest

from capgame.game.headless import run_level
from capgame.levels.loader import load_text
from capgame.sim.requests import Ok, Refused, Unsure
from capgame.strategies import STRATEGIES, Strategy
from capgame.values.sequential import Counter
from tests.support.command import capgame
from tests.support.harness import MS, Lab, S
from tests.tools.soak.classic_bugs import loaded

PAGE = Path(__file__).parents[2] / "docs" / "writing-a-strategy.md"
TEXT = PAGE.read_text(encoding="utf-8")
SOURCE = "\n".join(re.findall(r"```python\n(.*?)```", TEXT, re.DOTALL))


@pytest.fixture(scope="module")
def strategy() -> Any:
    module = ModuleType("read_one_write_all")
    sys.modules[module.__name__] = module
    exec(compile(SOURCE, str(PAGE), "exec"), module.__dict__)
    yield module.ReadOneWriteAll  # type: ignore[attr-defined]
    del sys.modules[module.__name__]


def test_an_acknowledged_write_is_on_every_replica(strategy: type[Strategy]) -> None:
    lab = Lab(strategy)
    asked = lab.write("n1", 7)
    lab.advance(300 * MS)
    assert asked.reply == Ok(7, "n1")
    reads = [lab.read(node) for node in ("n1", "n2", "n3")]
    lab.advance(100 * MS)
    assert [read.reply for read in reads] == [Ok(7, node) for node in ("n1", "n2", "n3")]


def test_one_unreachable_replica_blocks_writes_but_not_reads(strategy: type[Strategy]) -> None:
    lab = Lab(strategy)
    lab.cut("n3", "n1 n2")
    write, read = lab.write("n1", 7), lab.read("n3")
    lab.advance(1 * S)
    assert isinstance(write.reply, Unsure)
    assert read.reply == Ok(0, "n3")


def test_a_read_modify_write_update_is_refused(strategy: type[Strategy]) -> None:
    lab = Lab(strategy, sequential=Counter())
    asked = lab.update("n1", "add", 1)
    lab.advance(1 * S)
    assert isinstance(asked.reply, Refused)


def test_the_strategy_reports_its_status_and_latency(strategy: type[Strategy]) -> None:
    lab = Lab(strategy)
    lab.write("n2", 5)
    lab.advance(300 * MS)
    assert lab.node("n3").view().newest == 1
    geography, knobs = lab.cluster.geography, lab.cluster.knobs
    assert strategy.asked(geography, knobs, "n1", "write").total_us == 81 * MS
    assert strategy.asked(geography, knobs, "n1", "read").total_us == 0


def test_the_strategy_imports_only_capgame_strategies() -> None:
    assert re.findall(r"^(?:from|import) (capgame\S*)", SOURCE, re.MULTILINE) == ["capgame.strategies"]


@pytest.mark.slow
def test_the_commands_in_the_tutorial_succeed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(STRATEGIES, "_strategies", dict(STRATEGIES))  # `--load` registers the class
    Path("rowa.py").write_text(SOURCE, encoding="utf-8")
    commands = re.findall(r"^    capgame (.*)$", TEXT, re.MULTILINE)
    assert commands
    for line in commands:
        done = capgame(*shlex.split(line))
        assert done.returncode == 0, f"{line}: {done.stdout}{done.stderr}"


@pytest.mark.parametrize(("check", "final"), [('("answer", write.identity) not in self.disk', 2), ("True", 1)])
def test_the_second_strategy_applies_a_retry_once_because_of_its_identity(check: str, final: int) -> None:
    """The first attempt waits at the paused n2 until after the retry and a newer write."""
    (source,) = re.findall(r"```py\n(.*?)```", TEXT, re.DOTALL)
    level = """
        capgame: 1
        id: retry
        cluster: {regions: {us: {nodes: n1 n2 n3, clients: 0/s}}}
        strategies: [one-copy]
        workload: {kind: register, retry: 1}
        duration: 3s
        faults: [{at: 1ms, for: 2s, pause: n2}]
        requests:
          - {at: 100ms, to: n2, op: write, key: k0, value: 1, retry: on}
          - {at: 1s, to: n1, op: write, key: k0, value: 2}
        score: {uptime: 50%}
    """
    with loaded(source.replace('("answer", write.identity) not in self.disk', check)):
        service = run_level(load_text(level)).service
    assert service.judge.history.operations[0].attempts == 2
    assert service.final_values["k0"]["n1"] == final
