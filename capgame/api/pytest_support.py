"""The implementation of the pytest fixtures. `capgame.pytest_plugin` imports it when a test first asks for one."""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Callable, Generator, Sequence
from dataclasses import replace
from functools import partial
from itertools import count
from pathlib import Path
from typing import Any

import pytest

from capgame.api import runs
from capgame.api.game import Game
from capgame.api.policy import load_policy
from capgame.api.result import Result
from capgame.errors import CapgameError, describe_os_error
from capgame.game.shell_commands import load_arguments_for
from capgame.i18n import tr
from capgame.records.replay_file import REPLAY_SUFFIX
from capgame.runtime import shell

MAX_REPORTED_GAMES = 5  # a test that plays hundreds would otherwise keep them all in memory
MAX_FILE_STEM = 100  # characters
REPORT_SECTION = "capgame"


# Takes a failed test's games and its error message, and returns lines for its report.
Explain = Callable[[Sequence[Game | Result], str], list[str]]


class _Fixture[Played: (Game, Result)](partial[Played]):
    """A fixture's function, with a short repr for pytest's list of a failed test's arguments."""

    def __repr__(self) -> str:
        play, seed = self.args[:2]
        return f"<capgame.{play.__name__}, seed {seed}>" if seed else f"<capgame.{play.__name__}>"


class GameRecorder:
    """A pytest plugin that remembers the current test's games, and saves their replays if it fails."""

    def __init__(self, replay_folder: Callable[[], Path], explain: Explain) -> None:
        self._explain = explain
        self._replay_folder = replay_folder
        self._games: deque[Game | Result] = deque(maxlen=MAX_REPORTED_GAMES)

    def starter(self, default_seed: str) -> Callable[..., Game]:
        """Return `start` as a fixture, which remembers each game for the report of a failed test."""
        return _Fixture(self._record, runs.start, default_seed)

    def runner(self, default_seed: str) -> Callable[..., Result]:
        """Return `run` as a fixture, which remembers each result for the report of a failed test."""
        return _Fixture(self._record, runs.run, default_seed)

    def _record[Played: (Game, Result)](
        self, play: Callable[..., Played], default_seed: str, level: Any, **options: Any
    ) -> Played:
        __tracebackhide__ = True
        if options.get("seed") in (None, ""):  # 0 is a seed
            options["seed"] = default_seed
        if options.get("policy") is not None:
            options["policy"] = replace(load_policy(options["policy"]), on_error=self._games.append)
        played = play(level, **options)
        self._games.append(played)
        return played

    @pytest.hookimpl(hookwrapper=True)
    def pytest_runtest_call(self) -> Generator[None, Any]:
        yield
        for game in self._games:
            if isinstance(game, Game):  # one that was never finished has not been checked
                game._session.shared_state.report()

    @pytest.hookimpl(hookwrapper=True)
    def pytest_runtest_makereport(self, item: pytest.Item, call: pytest.CallInfo[None]) -> Generator[None, Any]:
        """If the test failed, save the replays of its games and add an explanation to its report."""
        report = (yield).get_result()
        if report.failed and self._games:
            # Hypothesis runs the smallest failing example last.
            is_property_test = getattr(getattr(item, "obj", None), "is_hypothesis_test", False)
            games = [self._games[-1]] if is_property_test else list(self._games)
            results = [save_failed_game(game, item.nodeid, self._replay_folder) for game in games]
            explanation = self._explain(games, call.excinfo.exconly() if call.excinfo else "")
            _add_section(report, "\n".join([*explanation, "", *results]))
        if report.failed or report.when == "teardown":
            self._games.clear()


def save_failed_game(played: Game | Result, test_id: str, folder: Callable[[], Path]) -> str:
    """Save the replay, and return the lines for the test's report."""
    try:
        result = played.result() if isinstance(played, Game) else played
        path = result.save_replay(_reserve_path(folder(), test_id))
    except (CapgameError, OSError) as error:  # such as a strategy that raises again
        why = describe_os_error(error) if isinstance(error, OSError) else str(error)
        return tr("api.no-replay", seed=played.seed, why=why)
    command = shell.join(["capgame", "replay", "--look", *load_arguments_for(result._level), str(path)])
    return tr("api.failed-game", level=result.level.id, offer=result.offer, seed=result.seed) + f"\n  {command}"


def _reserve_path(folder: Path, test_id: str) -> Path:
    """Create and return an empty file named after the test. Workers of xdist may share the folder."""
    folder.mkdir(parents=True, exist_ok=True)
    stem = re.sub(r"[^\w.-]+", "-", test_id.rpartition("::")[2], flags=re.ASCII)[:MAX_FILE_STEM].strip("-")
    numbers = count(2)
    path = folder / f"{stem}{REPLAY_SUFFIX}"
    while True:
        try:
            path.touch(exist_ok=False)
        except FileExistsError:
            path = folder / f"{stem}-{next(numbers)}{REPLAY_SUFFIX}"
        else:
            return path


def _add_section(report: Any, text: str) -> None:
    """Attach the text to the traceback if there is one, because `--show-capture` filters the other sections."""
    if hasattr(report.longrepr, "addsection"):
        report.longrepr.addsection(REPORT_SECTION, text)
    else:
        report.sections.append((REPORT_SECTION, text))
