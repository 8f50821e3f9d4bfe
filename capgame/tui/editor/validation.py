"""Parses and lints the editor's text in the background."""

from __future__ import annotations

import asyncio
import json
import os
from collections.abc import Callable
from dataclasses import replace

from capgame.analyses.reruns.jobs import JobRunner, job
from capgame.authoring.lint.findings import LintFinding
from capgame.errors import sanitize
from capgame.i18n import current_language, tr
from capgame.levels.editing.draft_check import DraftCheck, check_draft
from capgame.levels.editing.open_file import OpenFile
from capgame.levels.level import Level
from capgame.render.pages.editor import LintView
from capgame.runtime.user_files import load_arguments
from capgame.tui.terminal.helper_process import run_python


class BackgroundParser:
    """Parses the latest text, skipping versions that were superseded meanwhile.

    `latest` is the result for the last text parsed, and `last_valid` for the last one that was a valid level.
    """

    def __init__(self, file: OpenFile, text: Callable[[], str], on_change: Callable[[], None]) -> None:
        self._file, self._text, self._on_change = file, text, on_change
        self._text_changed = asyncio.Event()
        self._checked_text: str | None = None
        self.latest = self.last_valid = DraftCheck(None)
        self.error = ""  # what to show if the last text could not be parsed

    @property
    def has_result(self) -> bool:
        return self._checked_text is not None

    @property
    def is_current(self) -> bool:
        """Whether `latest` belongs to the current text."""
        return self._checked_text == self._text()

    @property
    def level(self) -> Level | None:
        """The current text's level; None if it is invalid or has not been parsed yet."""
        return self.latest.level if self.is_current else None

    def request_parse(self) -> None:
        self._text_changed.set()

    async def run(self, jobs: JobRunner) -> None:
        """Serve requests until cancelled."""
        while True:
            await self._text_changed.wait()
            self._text_changed.clear()
            text = self._text()
            result = await jobs.run(job(check_draft, self._file.content.encode(text), str(self._file.path)))
            if result is None:  # this text may have killed the worker; the next one may not
                self.error = tr("editor.text-unreadable")
            else:
                self.latest, self._checked_text, self.error = result, text, ""
                if result.level is not None:
                    self.last_valid = result
            self._on_change()


LINT_TIMEOUT_S = 1_800
CLI_SCRIPT = "import sys; from capgame.cli.app import run; sys.exit(run(sys.argv[2:], sys.argv[1]))"


class BackgroundLinter:
    """Runs `capgame lint` on the text. `on_change` is called when `view` changes.

    It is a process of its own and not a job, because it must be killable. A lint keeps its own pool of workers busy
    for minutes, and they must stop at once when the author starts another lint or leaves the editor.
    """

    def __init__(self, on_change: Callable[[], None]) -> None:
        self._on_change = on_change
        self._task: asyncio.Task[None] | None = None
        self._checked_text = ""  # the text that `view` belongs to
        self.view = LintView()

    def start(self, text: str) -> None:
        """Start linting `text`, cancelling any lint in progress."""
        self.stop()
        self._checked_text, self.view = text, LintView(status=tr("editor.linting"))
        self._task = asyncio.create_task(self._lint(text))
        self._on_change()

    def set_text(self, text: str) -> None:
        """Mark the findings as stale if `text` differs from the linted text."""
        if self.view.status and self.view.stale is not (text != self._checked_text):
            self.view = replace(self.view, stale=text != self._checked_text)

    async def _lint(self, text: str) -> None:
        jobs = max(1, (os.process_cpu_count() or 2) // 2)  # leave processors free for editing
        command = ["lint", "-", "--json", "--jobs", str(jobs), *load_arguments()]
        try:
            output = await run_python(["-c", CLI_SCRIPT, current_language(), *command], text, LINT_TIMEOUT_S)
            if output is None:
                raise OSError(tr("editor.too-long", minutes=LINT_TIMEOUT_S // 60))
            if not output.stdout:
                raise OSError(sanitize(output.stderr.decode("utf-8", "replace").strip().rpartition("\n")[2]))
            self.view = replace(_parse_lint_output(output.stdout), stale=self.view.stale)
        except (OSError, ValueError, LookupError) as error:
            self.view = LintView(status=tr("editor.lint-failed", error=error))
        self._on_change()

    def stop(self) -> None:
        if self._task is not None:
            self._task.cancel()


def _parse_finding(fields: dict[str, str], *, is_note: bool) -> LintFinding:
    return LintFinding(fields["rule"], fields["where"], fields["tried"], fields["happened"], fields["again"], is_note)


def _parse_lint_output(stdout: bytes) -> LintView:
    """Convert the output of `capgame lint --json` for one level to a view."""
    (level,) = json.loads(stdout)["levels"]
    findings = [_parse_finding(fields, is_note=False) for fields in level["findings"]]
    notes = [_parse_finding(fields, is_note=True) for fields in level["notes"]]
    verdict = tr("editor.clean") if level["clean"] else tr("editor.findings", count=len(findings))
    return LintView((*findings, *notes), tr("editor.linted", verdict=verdict, runs=level["runs"]))
