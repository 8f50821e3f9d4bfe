"""Crash reports: a file with the details, and a one-line message that says where it is."""

from __future__ import annotations

import dataclasses
import tempfile
import traceback
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

from capgame import __version__
from capgame.errors import Crashed, shorten
from capgame.i18n import tr
from capgame.runtime.files import write_atomically
from capgame.runtime.updates import Updated
from capgame.runtime.user_errors import as_user_error

if TYPE_CHECKING:
    from capgame.game.crashes import RunCrash
    from capgame.game.session import Session

CRASH_REPORT_FILE = "crash.txt"  # each crash overwrites it
NOTICE_COMMAND_MAX = 200  # characters; a command that contains its level would cover the screen
REPORTED_LIBRARIES = ("textual", "rich", "trio")


class CrashRecord:
    """The first unexpected error, and how to replay the shift that was running."""

    def __init__(self) -> None:
        self.error: BaseException | None = None
        self.replay_command = ""
        self.contained: dict[object, str] = {}  # the errors that the game went on after, by where each was raised

    def record(self, error: BaseException, session: Session | None) -> None:
        if self.error is None:
            self.error, self.replay_command = error, replay_command(session)


def replay_command(session: Session | None) -> str:
    """Return the shell command that replays a session up to its current time; empty if there is none."""
    if session is None:  # before the imports, which may fail after an update
        return ""
    from capgame.game.results.builder import build_result
    from capgame.game.runs import ScoredRun
    from capgame.game.scoring.budgets import RunOutcome
    from capgame.game.shell_commands import command_for_result, self_contained_command
    from capgame.week import WeekSession

    if isinstance(session, WeekSession):
        return "capgame week"  # a week resumes from the save file
    with suppress(Exception):  # a broken session may be unable to describe itself
        result = dataclasses.replace(build_result(session), outcome=RunOutcome.PENDING)
        return self_contained_command(session.level, partial(command_for_result, ScoredRun(session.level, result)))
    return ""


def save_crash_report(error: BaseException, folder: Path, command: str, who: str = "capgame") -> Crashed:
    """Write a crash report and return the error to show. `command` replays the running shift, if any.

    The report goes into `folder`, or else the temporary folder. If neither is writable, the message contains it.
    """
    if isinstance(error, Updated):
        return error
    if user_error := as_user_error(error):
        return Crashed(str(user_error))
    report = format_crash_report(error, command)
    summary = shorten(" ".join(traceback.format_exception_only(error)[-1].split()), 160)
    for directory in (folder, Path(tempfile.gettempdir())):
        with suppress(OSError):
            directory.mkdir(parents=True, exist_ok=True)
            write_atomically(directory / CRASH_REPORT_FILE, report)
            return Crashed(tr("game.crashed", who=who, what=summary, place=directory / CRASH_REPORT_FILE))
    return Crashed(tr("game.crashed-report", who=who, report=report))


def save_run_crash(crash: RunCrash, folder: Path) -> str:
    """Write down a background run that crashed, since a notice cannot be copied. Return the notice."""
    summary = str(crash)
    if len(crash.command) > NOTICE_COMMAND_MAX:
        summary = tr("crashes.run-without-command", offer=crash.offer, reason=crash.reason)
    with suppress(OSError):
        folder.mkdir(parents=True, exist_ok=True)
        write_atomically(folder / CRASH_REPORT_FILE, f"capgame {__version__}\n{crash}\n")
        return tr("crashes.background", crash=summary, place=folder / CRASH_REPORT_FILE)
    return summary


def format_crash_report(error: BaseException, command: str) -> str:
    """Return the versions, the platform, the replay command and the traceback."""
    import platform  # deferred: only a crash needs these two
    from importlib.metadata import distributions

    libraries = ", ".join(
        f"{name} {distribution.version}" for name in REPORTED_LIBRARIES for distribution in distributions(name=name)
    )
    return "\n".join(
        (
            f"capgame {__version__}, Python {platform.python_version()}, {libraries}",
            platform.platform(),
            f"the shift that was on: {command}" if command else "no shift was on",
            "",
            "".join(traceback.format_exception(error)),
        )
    )
