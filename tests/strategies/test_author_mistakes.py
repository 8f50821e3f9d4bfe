"""A mistake in a user's strategy is reported with its line, and with what to write instead."""

from __future__ import annotations

from pathlib import Path
from unittest import mock

import pytest

from capgame.runtime.user_errors import print_notice
from capgame.strategies import STRATEGIES
from tests.support.command import CommandResult, capgame
from tests.support.quotes import QuotableText, quote

CASES = Path(__file__).parents[1] / "api" / "cases"
NIGHT, SOURCE = str(CASES / "abd-night.yaml"), (CASES / "lazy_abd.py").read_text()
QUORUM = "within=500_000"
VIEW = "    def view(self):\n"


def run_changed(tmp_path: Path, old: str, new: str, *command: str) -> CommandResult:
    assert old in SOURCE
    (tmp_path / "mine.py").write_text(SOURCE.replace(old, new))
    return capgame(*(command or ("run", NIGHT, "--until", "1s")), "--load", str(tmp_path / "mine.py"))


def count_notices(result: CommandResult, message: str) -> int:
    return sum(quote(f"authoring.{message}") in QuotableText(line) for line in result.stderr.splitlines())


def line_of(text: str) -> int:
    return SOURCE[: SOURCE.index(text)].count("\n") + 1


@pytest.mark.slow
def test_an_exception_in_a_handler_shows_the_file_and_line(tmp_path: Path) -> None:
    result = run_changed(tmp_path, ".values()", "")
    assert result.returncode == 70
    assert quote("authoring.in-strategy") in result.stderr
    assert f"mine.py:{line_of('return Ok(newest.value')}" in result.stderr
    assert "return Ok(newest.value, self.name)" in result.stderr
    assert "seed KIWI" in result.stderr


def test_a_file_that_exits_while_it_is_loaded_is_no_success(tmp_path: Path) -> None:
    result = run_changed(tmp_path, VIEW, f"    raise SystemExit(0)\n{VIEW}")
    assert result.returncode == 2
    assert f"mine.py:{line_of(VIEW)}" in result.stderr


@pytest.mark.parametrize("command", [(), pytest.param(("sweep", NIGHT, "--jobs", "2"), marks=pytest.mark.slow)])
def test_an_exception_outside_a_handler_is_not_blamed_on_capgame(tmp_path: Path, command: tuple[str, ...]) -> None:
    result = run_changed(tmp_path, VIEW, f"    def __init__(self, *args):\n        1 / 0\n{VIEW}", *command)
    assert result.returncode != 0
    assert f"mine.py:{line_of(VIEW) + 1}" in result.stderr
    assert "Traceback" not in result.stderr


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        (QUORUM, "within=0.5", "seconds"),
        (QUORUM, "within=5", "seconds"),
        (VIEW, f"    PAUSE = 1.5\n    async def main(self):\n        await self.sleep(self.PAUSE)\n{VIEW}", "seconds"),
        (VIEW, f"    async def main(self):\n        await self.sleep(0.25)\n{VIEW}", "seconds"),
        (VIEW, f"    async def main(self):\n        self.after(2.0, print)\n{VIEW}", "seconds"),
        (VIEW, f"    async def main(self):\n        self.send(self.peers[0], Done(), 9)\n{VIEW}", "no-handler"),
    ],
)
def test_a_likely_mistake_gets_one_notice_and_the_run_goes_on(tmp_path: Path, old: str, new: str, message: str) -> None:
    print_notice.cache_clear()
    result = run_changed(tmp_path, old, new)
    assert (result.returncode, count_notices(result, message)) == (0, 1)


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        (QUORUM, 'within="500ms"', "not-microseconds"),
        ("    @on(Query)\n", "", "no-handler"),
        ("    def query(", "    async def query(", "async-handler"),
        ("return Ok(newest.value, self.name)", "return 5", "not-a-message"),
        ("return Ok(newest.value, self.name)", "return 'five'", "not-a-message"),
        ("return Ok(newest.value, self.name)", "return newest", "not-a-reply"),
    ],
)
def test_misusing_the_node_api_says_what_to_write_instead(tmp_path: Path, old: str, new: str, message: str) -> None:
    result = run_changed(tmp_path, old, new)
    assert result.returncode == 70
    assert quote(f"authoring.{message}") in result.stderr


@pytest.mark.parametrize(
    "within", ["1.5 * 300_000", "self.rng()", "self.random_us(0, 4) / 2", "self.random_us(1, 3) * 0.5"]
)
def test_a_computed_duration_gets_no_notice(tmp_path: Path, within: str) -> None:
    result = run_changed(tmp_path, QUORUM, f"within={within}")
    assert (result.returncode, count_notices(result, "seconds")) == (0, 0)


@pytest.mark.slow
@pytest.mark.parametrize(("view", "code"), [(VIEW, 0), ("    def other(self):\n", 70)])
def test_a_report_needs_a_view_method_and_says_so_if_it_is_missing(tmp_path: Path, view: str, code: int) -> None:
    replay = str(tmp_path / "night.capreplay")
    assert run_changed(tmp_path, VIEW, VIEW, "run", NIGHT, "--until", "5s", "--save", replay).returncode == 0
    result = run_changed(tmp_path, VIEW, view, "report", replay, "--out", str(tmp_path / "night.html"))
    assert result.returncode == code
    assert (quote("authoring.no-view") in result.stderr) == bool(code)
    assert "Traceback" not in result.stderr


def test_a_built_in_strategy_gets_no_notice_for_the_rest_of_a_timeout() -> None:
    assert (
        capgame("run", "anybody-home", "--strategy", "raft", "--knob", "election-timeout=200ms", "--json").stderr == ""
    )


def test_a_replay_without_its_strategy_gets_one_error_that_says_to_load_it(tmp_path: Path) -> None:
    level, replay = tmp_path / "level.yaml", str(tmp_path / "run.capreplay")
    level.write_text(
        "capgame: 1\nid: mine\ncluster: {regions: {us: {nodes: n1 n2 n3, clients: 1/s}}}\nworkload: {kind: register}\n"
        "strategies: {first: {is: own-raft}, second: {is: own-raft}}\nplan: {knobs: [reads, pre-vote]}\n"
        "duration: 2s\nscore: {uptime: 50%}\n"
    )
    (tmp_path / "own.py").write_text(
        "from capgame.strategies import STRATEGIES\nclass OwnRaft(STRATEGIES['raft']): ...\n"
    )
    with mock.patch.dict(STRATEGIES):
        assert (
            capgame("run", str(level), "--load", str(tmp_path / "own.py"), "--save", replay, "--json").returncode == 0
        )
    result = capgame("replay", replay)
    assert (result.returncode, len(result.stderr.splitlines())) == (2, 1)
    assert quote("api.load-strategy") in result.stderr
