"""The editor's background work: drafts, parsing, linting and the preview run."""

from __future__ import annotations

import asyncio
import signal
import sys
from concurrent.futures import Future
from contextlib import nullcontext
from functools import partial
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.editing.open_file import DRAFTS_FOLDER, OpenFile
from capgame.runtime.pools.base import WorkerLost
from capgame.tui.editor import file_sync, preview, validation
from capgame.tui.editor.external_editor import open_external_editor
from capgame.tui.editor.file_sync import FileSync
from capgame.tui.editor.preview import PLAY_CHUNK_US, LevelPreview
from capgame.tui.editor.validation import BackgroundLinter, BackgroundParser
from capgame.tui.terminal.helper_process import ProcessOutput
from tests.support.platforms import needs_posix
from tests.support.quotes import QuotableText, quote
from tests.support.workers import client_on, job_of


class Over(Exception):
    """Raised to end the loop under test."""


def test_draft_is_saved_during_continuous_typing(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """A full disk is reported once, and the save is retried."""
    file, text = OpenFile(tmp_path / "night.yaml", tmp_path / DRAFTS_FOLDER), SimpleNamespace(text="")
    notices: list[str] = []
    kept: list[int] = []
    author = FileSync(file, text, notices.append)
    clock = iter(range(1, 100))

    async def type_on(_: float) -> None:
        text.text += "x"
        author.mark_edited()
        if len(text.text) > 30:
            raise Over

    def keep(text: str) -> None:
        if len(text) < 15:
            raise OSError(28, "No space left on device")
        kept.append(len(text))

    monkeypatch.setattr(file, "keep_draft", keep)
    monkeypatch.setattr(file_sync, "time", SimpleNamespace(monotonic=lambda: next(clock)))
    monkeypatch.setattr(file_sync, "asyncio", SimpleNamespace(sleep=type_on, to_thread=asyncio.to_thread))
    with pytest.raises(Over):
        asyncio.run(author.watch())
    assert len(kept) > 3
    assert notices == [tr("editor.no-draft", why="no space left on device")]


def test_text_that_kills_the_parser_is_not_retried(tmp_path: Path) -> None:
    """The next text is parsed again."""
    read: list[str] = []

    def submit(task: partial[Any]) -> Future[Any]:
        read.append(job_of(task).args[0].decode())
        lost: Future[Any] = Future()
        lost.set_exception(WorkerLost())
        return lost

    async def main() -> None:
        text = ["a"]
        reading = BackgroundParser(OpenFile(tmp_path / "night.yaml", tmp_path), lambda: text[0], lambda: None)
        working = asyncio.create_task(reading.run(client_on(SimpleNamespace(submit=submit))))
        for text[0] in "ab":
            reading.request_parse()
            for _ in range(20):
                await asyncio.sleep(0)
            assert reading.error == tr("editor.text-unreadable")
        working.cancel()

    asyncio.run(main())
    assert read == ["a", "b"]


@pytest.mark.skipif(sys.platform == "win32", reason="suspending the app needs a POSIX terminal")
def test_sigint_is_ignored_while_an_external_editor_runs(tmp_path: Path) -> None:
    """Ctrl+C is an ordinary key in vim, and every process on the terminal gets the signal."""
    app, before = SimpleNamespace(suspend=nullcontext), signal.getsignal(signal.SIGINT)
    assert open_external_editor(app, tmp_path, {"EDITOR": "sh -c 'kill -INT $PPID'"}) == ""
    assert signal.getsignal(signal.SIGINT) is before


@pytest.mark.parametrize(
    ("ended", "why"),
    [(None, quote("editor.too-long", minutes=30)), (ProcessOutput(1, b"", b"Traceback\nMemoryError\n"), "MemoryError")],
)
def test_failed_lint_reports_the_reason(ended: ProcessOutput | None, why: str, monkeypatch: pytest.MonkeyPatch) -> None:
    async def run(*_: Any) -> ProcessOutput | None:
        return ended

    async def main() -> str:
        lint = BackgroundLinter(lambda: None)
        lint.start("id: night")
        await lint._task
        return lint.view.status

    monkeypatch.setattr(validation, "run_python", run)
    assert why in QuotableText(asyncio.run(main()))


@needs_posix
def test_seeking_in_the_preview_does_not_restart_the_run(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(preview, "TYPING_PAUSE_S", 0)
    level, followed = find_level("first-cut"), []

    async def main() -> None:
        async def run(job: Any) -> None:
            _, question = job.args
            if not question.is_past:
                followed.append(question.now)
                alone.seek(question.now if len(followed) in (2, 3) else alone.cursor_us)

        alone = LevelPreview(lambda: None)
        alone.set_level(level)
        working = asyncio.create_task(alone.run(SimpleNamespace(run=run)))
        while followed[-1:] != [level.duration_us]:
            await asyncio.sleep(0)
        working.cancel()

    asyncio.run(main())
    assert followed == sorted(followed)
    assert followed[:4] == [PLAY_CHUNK_US, 2 * PLAY_CHUNK_US, 2 * PLAY_CHUNK_US, 3 * PLAY_CHUNK_US]
