"""Assertions that pass whatever happened are reported, and have a plain boolean to use instead."""

from __future__ import annotations

import inspect
import json
import pickle
import subprocess
import sys
import warnings
from pathlib import Path

import pytest
from quotes import QuotableText, quote

import capgame
from capgame.api import assertions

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
    check = capgame.check_history(lost.history())
    return {"lost": lost, "stopped": capgame.run(LEVEL, until=0), "failed": failed, "check": check}


def notices_for(code: str, names: dict[str, object], folder: Path) -> list[str]:
    path = folder / "test_it.py"
    path.write_text(code)
    with warnings.catch_warnings(action="error"):
        exec(compile(code, path, "exec"), dict(names))
    return assertions.take_notices()


def run_pytest(folder: Path, *words: str) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, "-m", "pytest", "-q", *words]
    return subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)


@pytest.mark.parametrize(
    ("code", "advice"),
    [
        ("assert lost", "result"),
        ("assert (\n    lost\n), 'why'", "result"),
        ("assert all([lost, stopped])", "result"),
        ("assert lost.seed and lost", "result"),
        ("assert lost.outcome", "outcome"),
        ("assert lost.correctness", "budget"),
        ("assert lost.contracts['no-lost-writes']", "contract"),
        ("assert all(lost.contracts.values())", "contract"),
        ("status = lost.contracts.get('no-lost-writes'); assert status", "contract"),
        ("assert failed", "request"),
        ("assert failed.completion", "request"),
        ("assert check.verdict", "verdict"),
        ("assert stopped.stars == 3", "unfinished"),
        ("assert not stopped.won", "unfinished"),
    ],
)
def test_assertion_that_cannot_fail_is_reported(code: str, advice: str, names, tmp_path: Path) -> None:
    (notice,) = notices_for(code, names, tmp_path)
    assert "test_it.py:1" in notice
    assert quote(f"authoring.assert-{advice}") in QuotableText(notice)


@pytest.mark.parametrize(
    "code",
    [
        "assert lost is not None",
        "assert lost and not lost.won",
        "assert (run := lost) and run.finished",
        "assert (lost or stopped).finished",
        "assert [run for run in (lost, None) if run]",
        "if lost:\n    assert lost.stars == 0",
        "assert lost.outcome == 'lost' and lost.correctness.overspent",
        "assert lost.contracts['no-lost-writes'] == 'broken'",
        "assert 'lost-add' not in lost.counts and lost.counts.get('G0', 0) == 0",
        "assert not stopped.finished and stopped.stars == 3",
        "assert stopped.seed, stopped.stars",
        "assert repr(stopped)",
        "assert failed.completion != 'ok'",
    ],
)
def test_a_correct_assertion_is_left_alone(code: str, names, tmp_path: Path) -> None:
    assert notices_for(code, names, tmp_path) == []


def test_result_booleans_reflect_the_run(names) -> None:
    lost, stopped = names["lost"], names["stopped"]
    assert (lost.finished, stopped.finished) == (True, False)
    assert (lost.kept("no-lost-writes"), stopped.kept("no-lost-writes")) == (False, True)
    assert (lost.had("lost-write"), lost.had("oversold")) == (True, False)
    assert names["failed"].ok is False
    for ask, name in ((lost.kept, "no-leaks"), (lost.had, "lost_write")):
        with pytest.raises(capgame.BadInput, match="lost-write"):
            ask(name)


@pytest.mark.parametrize(
    ("table", "name"), [("counts", "lost_write"), ("by_kind", "lost-writes"), ("contracts", "no-lost")]
)
def test_an_unknown_name_warns_outside_an_assertion_too(table: str, name: str, names) -> None:
    values = getattr(names["lost"], table)
    with pytest.warns(capgame.UnknownNameWarning, match="lost-write") as caught:
        answers = (name in values, values.get(name))
    assert answers == (False, None)
    assert [warning.filename for warning in caught] == [__file__] * 2
    with pytest.raises(KeyError, match="lost-write"):
        values[name]


def test_result_tables_serialize_as_plain_data(names) -> None:
    lost = names["lost"]
    assert json.dumps(lost.contracts) == '{"no-lost-writes": "broken"}'
    assert pickle.loads(pickle.dumps(lost.counts)) == dict(lost.counts)
    assert type(lost.to_dict()["contracts"]["no-lost-writes"]) is str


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


@pytest.mark.slow
def test_pytest_summary_lists_misleading_assertions_from_xdist_workers(tmp_path: Path) -> None:
    (tmp_path / "test_it.py").write_text((CASES / "cannot_fail.py").read_text())
    output = run_pytest(tmp_path, "-n1").stdout
    source = (tmp_path / "test_it.py").read_text().splitlines()
    asserts = [number for number, line in enumerate(source, 1) if line.lstrip().startswith("assert")]
    assert [int(line.split(":")[1]) for line in output.splitlines() if "`assert" in line] == asserts
    assert "1 passed" in output


@pytest.mark.slow
def test_a_pack_is_collected_once_its_strategy_is_named(tmp_path: Path) -> None:
    pack = tmp_path / "nights"
    (pack / "act-1").mkdir(parents=True)
    (pack / "pack.toml").write_text('title = "Nights"\n')
    (pack / "act-1" / "abd-night.yaml").write_text((CASES / "abd-night.yaml").read_text())
    (tmp_path / "lazy_abd.py").write_text((CASES / "lazy_abd.py").read_text())
    assert "--capgame-load" in run_pytest(tmp_path, "nights", "--collect-only").stdout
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
