"""The pytest plugin: plays are tests.

What is collected:
1. `*.playtest.yaml`, everywhere.
2. The plays inside a level (a `.yaml` that says `capgame:` at the beginning of a line), where the file is named on the
   command line, lies where pytest was called, as `capgame new` leaves it, or in one of the folders of the ini option
   `capgame_levels` (`levels`, from the root directory). Files of somebody else's elsewhere are not opened.

With `--capgame-update` a claim that is false by its number alone is no failure: the number is written anew, at the end
and by the process that reports (with xdist there are several). What a play is to prove (its outcome, its stars, who
leads) stays as it is.

A play's node id is its file and its name. This module is loaded in every pytest run of every project, so it imports
nothing of ours until it collects a file. `-p no:capgame.pytest_plugin` turns it off.
"""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pytest

if TYPE_CHECKING:
    from capgame.levels.expect import Failed
    from capgame.levels.level import Level, Play
    from capgame.lint.tries import Tryout

PLAYTEST = ".playtest.yaml"
SUFFIX = ".yaml"
FOLDERS = "capgame_levels"
UPDATE = "--capgame-update"
STALE = "capgame-stale"  # of a test's report: what is to be written
BEGINNING = 10_000  # bytes of a file that are looked at
A_LEVEL = re.compile(rb"^(\xef\xbb\xbf|\xff\xfe|\xfe\xff)?capgame:", re.MULTILINE)  # the marks of UTF-8 and UTF-16


def pytest_addoption(parser: pytest.Parser) -> None:
    """Where levels are, and whether their figures are brought up to date."""
    parser.addoption(
        UPDATE,
        action="store_true",
        help="write today's figures into claims of capgame plays whose numbers are stale, and say which",
    )
    parser.addini(FOLDERS, "folders of capgame levels whose plays are tests", type="args", default=["levels"])


def pytest_collect_file(file_path: Path, parent: pytest.Collector) -> pytest.Collector | None:
    """A collector for a file of plays, and nothing for any other."""
    if file_path.name.lower().endswith(PLAYTEST):
        return PlaytestFile.from_parent(parent, path=file_path)
    if file_path.suffix.lower() == SUFFIX and _is_asked_for(file_path, parent) and _is_level(file_path):
        return LevelFile.from_parent(parent, path=file_path)
    return None


def _is_asked_for(path: Path, parent: pytest.Collector) -> bool:
    if parent.session.isinitpath(path) or path.parent == parent.config.invocation_params.dir:
        return True
    folders = [parent.config.rootpath / folder for folder in parent.config.getini(FOLDERS)]
    return any(path.is_relative_to(folder) for folder in folders)


def _is_level(path: Path) -> bool:
    with path.open("rb") as file:
        beginning = file.read(BEGINNING).replace(b"\0", b"")  # UTF-16 has one in every letter of ours
        return A_LEVEL.search(beginning) is not None


def pytest_terminal_summary(terminalreporter: Any, config: pytest.Config) -> None:
    """Write the figures that are stale, and say so."""
    if not config.getoption(UPDATE):
        return
    reports = [report for kind in ("passed", "failed") for report in terminalreporter.getreports(kind)]
    stale = [value for report in reports for name, value in report.user_properties if name == STALE]
    if not stale:
        return
    from capgame.levels.open_file import Figure, write_figures

    terminalreporter.section("figures of capgame plays")
    for path in dict.fromkeys(path for path, *_ in stale):
        figures = [Figure(*rest) for other, *rest in dict.fromkeys(map(tuple, stale)) if other == path]
        for line in write_figures(Path(path), figures):
            terminalreporter.write_line(line)


class PlayFile(pytest.File):
    """A file of plays."""

    inside = False  # the plays are the level's own, so that a command can name them

    def plays(self) -> tuple[Level, tuple[Play, ...]]:
        raise NotImplementedError  # each kind of file reads its own

    def collect(self) -> Iterator[pytest.Item | pytest.Collector]:
        """An item a play. A file that is wrong is one error, with everything that is wrong with it."""
        from capgame.errors import BadInput

        try:
            level, plays = self.plays()
        except BadInput as error:
            raise self.CollectError(str(error)) from None
        for play in plays:
            yield _play_in(self, play.name, level, play)


class PlayPart(pytest.Collector):
    """The `a` of a play named `a::b`: pytest asks for one part of an id after the other."""

    def __init__(self, *, rest: str, level: Level, play: Play, **known: Any) -> None:
        super().__init__(**known)
        self._inner = rest, level, play

    def collect(self) -> Iterator[pytest.Item | pytest.Collector]:
        yield _play_in(self, *self._inner)


def _play_in(parent: pytest.Collector, name: str, level: Level, play: Play) -> pytest.Item | pytest.Collector:
    first, parts, rest = name.partition("::")
    if parts:
        return PlayPart.from_parent(parent, name=first, rest=rest, level=level, play=play)
    return PlayItem.from_parent(parent, name=name, level=level, play=play)


class LevelFile(PlayFile):
    """A level with its own plays."""

    inside = True

    def plays(self) -> tuple[Level, tuple[Play, ...]]:
        from capgame.levels.catalogue import find

        level = find(str(self.path))
        return level, level.plays


class PlaytestFile(PlayFile):
    """Plays of a level that is elsewhere."""

    def plays(self) -> tuple[Level, tuple[Play, ...]]:
        from capgame.levels.playtest import load_playtest

        playtest = load_playtest(self.path)
        return playtest.level, playtest.plays


class PlayFailed(Exception):
    """A play did not end as it claims; the text is the whole report."""


class PlayItem(pytest.Item):
    """One play."""

    def __init__(self, *, level: Level, play: Play, **rest: Any) -> None:
        super().__init__(**rest)
        self.level, self.play = level, play

    def runtest(self) -> None:
        from capgame.lint.tries import try_play

        tried = try_play(self.level, self.play)
        if self.config.getoption(UPDATE):
            wrong = [each for each in tried.failed if each.figure]
            stale = [(str(self.path), self.play.name, each.expected, each.figure) for each in wrong]
            self.user_properties += [(STALE, each) for each in stale]
            tried = replace(tried, failed=tuple(each for each in tried.failed if not each.figure))
        if tried.failed:
            raise PlayFailed(self._report(tried))

    def repr_failure(self, excinfo: pytest.ExceptionInfo[BaseException], style: Any = None) -> Any:
        """What was expected and what came; a traceback only where something of ours broke."""
        if isinstance(excinfo.value, PlayFailed):
            return str(excinfo.value)
        return super().repr_failure(excinfo, style)

    def reportinfo(self) -> tuple[Path, int | None, str]:
        line = self.play.where.rsplit(":", 2)[-2:-1]
        return self.path, int(line[0]) - 1 if line else None, f"{self.level.id}: {self.play.name}"

    def _report(self, tried: Tryout) -> str:
        result = tried.run.result
        ended = f"it was {result.outcome} with {result.score} points and {result.stars} of 3 stars"
        return "\n".join(
            [
                f"{self.play.where}: {self.level.id}, {self.play.name}: {ended}",
                *(f"  {failed}, {_when(failed, tried)}" for failed in tried.failed),
                f"again: {self._again(tried)}",
            ]
        )

    def _again(self, tried: Tryout) -> str:
        """The command that plays it again and judges what was false. It knows no playtests: those in full."""
        from capgame.game.headless import rerun, rerun_play

        file = self.getparent(PlayFile)
        if file is not None and file.inside:
            return rerun_play(self.level, self.play.name)
        claims = [word for failed in tried.failed for word in ("--expect", failed.expected)]
        return f"{rerun(tried.run.result, self.level)} {shlex.join(claims)}"


def _when(failed: Failed, tried: Tryout) -> str:
    """At which instant of the run it was false."""
    from capgame.levels.expect import Expectation
    from capgame.levels.level import rings
    from capgame.values.units import show_seconds

    at = Expectation.parse(failed.expected, rings(tried.run.setting.level)).at
    return f"at {show_seconds(tried.run.session.now)}, when all was over" if at is None else f"at {show_seconds(at)}"
