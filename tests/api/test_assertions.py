"""Results are plain data, with booleans to assert."""

from __future__ import annotations

import inspect
import marshal
import subprocess
import sys
from pathlib import Path

import pytest

import capgame

CASES = Path(__file__).parent / "cases"
LEVEL = """
capgame: 1
id: lossy
cluster: {regions: {dc: {nodes: n1 n2, clients: 20/s}}}
strategies: [primary-backup]
workload: {kind: register, keys: 1}
duration: 3s
faults: [{at: 500ms, for: 2s, cut: n1 | n2}, {at: 2900ms, crash: n1 n2, disk: wipe}]
score: {uptime: 50%, model: linearizable, contracts: [no-lost-writes]}
"""


@pytest.fixture(scope="module")
def names() -> dict[str, object]:
    lost = capgame.run(LEVEL)
    with capgame.start(LEVEL) as game:
        game.inject("crash: n1 n2")
        failed = game.write("n1", "price", 12)
    return {"lost": lost, "stopped": capgame.run(LEVEL, until=0), "failed": failed}


def run_pytest(folder: Path, *words: str) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, "-m", "pytest", "-q", *words]
    return subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)


def test_result_booleans_reflect_the_run(names) -> None:
    lost, stopped = names["lost"], names["stopped"]
    assert (lost.finished, stopped.finished) == (True, False)
    assert (lost.kept("no-lost-writes"), stopped.kept("no-lost-writes")) == (False, True)
    assert (lost.had("lost-write"), lost.had("oversold")) == (True, False)
    assert names["failed"].ok is False
    for ask, name in ((lost.kept, "no-leaks"), (lost.had, "lost_write")):
        with pytest.raises(capgame.BadInput, match="lost-write"):
            ask(name)


def test_result_tables_are_builtin_types(names) -> None:
    lost = names["lost"]
    assert marshal.loads(marshal.dumps(lost.contracts)) == {"no-lost-writes": "broken"}  # refuses subclasses
    assert marshal.loads(marshal.dumps(lost.counts)).keys() >= {"lost-write"}
    assert type(lost.by_kind) is dict


@pytest.mark.parametrize(
    ("play", "fixture"), [(capgame.run, capgame.RunFixture), (capgame.start, capgame.StartFixture)]
)
def test_optional_arguments_accept_none_and_match_the_fixture_types(play, fixture) -> None:
    _, *optional = inspect.signature(play).parameters
    assert list(inspect.signature(fixture.__call__).parameters) == ["self", "level", *optional]
    played = play(LEVEL, **dict.fromkeys(optional))
    assert (played if play is capgame.run else played.finish()) == capgame.run(LEVEL)


def test_game_methods_accept_none_for_optional_arguments() -> None:
    with capgame.start(LEVEL) as game:
        game.advance_until(lambda seen: seen.now >= 0.1, within=None, every=None, product=None)
        assert game.write("n1", "price", 12, group=None, product=None).ok


@pytest.mark.soak
def test_a_pack_is_collected_once_its_strategy_is_named(tmp_path: Path) -> None:
    pack = tmp_path / "nights"
    (pack / "act-1").mkdir(parents=True)
    (pack / "pack.toml").write_text('title = "Nights"\n')
    (pack / "act-1" / "abd-night.yaml").write_text((CASES / "abd-night.yaml").read_text())
    (tmp_path / "lazy_abd.py").write_text((CASES / "lazy_abd.py").read_text())
    assert "--capgame-load" in run_pytest(tmp_path, "nights").stdout
    assert "2 tests collected" in run_pytest(tmp_path, "nights", "--collect-only", "--capgame-load=lazy_abd.py").stdout
    (tmp_path / "pytest.ini").write_text("[pytest]\ncapgame_load = lazy_abd.py\n")
    assert "2 tests collected" in run_pytest(pack, "--collect-only").stdout


def test_registered_strategy_can_be_used_by_a_level_that_names_it(monkeypatch: pytest.MonkeyPatch) -> None:
    from capgame.strategies import STRATEGIES

    level = LEVEL.replace("[primary-backup]", "{second: {is: solo}}")
    with pytest.raises(capgame.BadInput, match=r"capgame\.register"):
        capgame.run(level, strategy="second")
    monkeypatch.setitem(STRATEGIES, "solo", type("Solo", (), {}))  # removes the entry afterwards

    @capgame.register
    class Solo(STRATEGIES["primary-backup"]):
        id = "solo"

    assert capgame.run(level, strategy="second", until=0).strategy == Solo.id


def test_registered_strategy_is_offered_when_it_is_asked_for_by_name(monkeypatch: pytest.MonkeyPatch) -> None:
    from capgame.strategies import STRATEGIES

    monkeypatch.setitem(STRATEGIES, "solo", type("Solo", (STRATEGIES["primary-backup"],), {"id": "solo"}))
    assert capgame.run(LEVEL, strategy="solo", until=0).strategy == "solo"
    assert capgame.run(LEVEL, until=0).strategy == "primary-backup"
    with pytest.raises(capgame.BadInput, match="raft"):
        capgame.run(LEVEL, strategy="raft")

    same_name = LEVEL.replace("[primary-backup]", "{solo: {is: raft}}")
    result = capgame.run(same_name, strategy="solo", until=0)
    assert (result.level.id, result.strategy) == ("lossy", "raft")
