"""What a paste outside a text field opens: a code, a replay, a link, or a file that holds a code or replay."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from textual.app import App

from capgame.errors import CapgameError, sanitize
from capgame.i18n import tr
from capgame.records.links import find_link_fragment
from capgame.records.share_code import RUN_CODE_PREFIX, clean_code, contains_code, replay_comes_first
from capgame.records.submissions.dropped_files import (
    find_dropped_files,
    first_as_pasted,
    looks_like_path,
    read_dropped_file,
)
from capgame.records.submissions.extraction import find_recordings
from capgame.records.submissions.recording import Recording, run_identity
from capgame.tui.messages import CodePasted, FollowLink
from capgame.tui.terminal.capabilities import Platform


async def open_pasted(app: App[Any], text: str, platform: Platform) -> None:
    if platform.desktop and (paths := find_dropped_files(text)):  # a hosted game's files are not its visitor's
        await _open_first_file(app, paths)
    elif contains_code(text) or replay_comes_first(text):
        app.post_message(CodePasted(text))
    elif link := find_link_fragment(text):
        app.post_message(FollowLink(link))
    else:
        app.notify(_describe_unusable(text, platform), markup=False)


async def notify_of_other_runs(app: App[Any], pasted: CodePasted) -> None:
    """Say so if opening the first run leaves others out. A long chat takes seconds to decode."""
    count = await asyncio.to_thread(lambda: _count_runs(pasted.file_runs or find_recordings(pasted.text, "")))
    if count > 1:
        app.notify(tr("game.first-of-runs", total=count), markup=False)


def _count_runs(runs: Sequence[Recording]) -> int:
    """Count each run once, though a report repeats it and `replay` prints an old one again with today's result."""
    return len({run_identity(run, with_result=False) for run in runs if run.replay_text or clean_code(run.code)})


async def _open_first_file(app: App[Any], paths: Sequence[str]) -> None:
    if len(paths) > 1:
        app.notify(tr("game.first-of-files", total=len(paths), name=sanitize(Path(paths[0]).name)), markup=False)
    try:
        runs = await asyncio.to_thread(read_dropped_file, paths[0])
        app.post_message(CodePasted(first_as_pasted(runs), file_runs=runs))
    except CapgameError as error:
        app.notify(str(error), severity="warning", markup=False)


def _describe_unusable(text: str, platform: Platform) -> str:
    if not text.strip():  # over ssh the clipboard is on another machine
        return tr("game.no-clipboard-text")
    if looks_like_path(text):
        return tr("game.no-such-file" if platform.desktop else "game.no-files-here")
    return tr("game.no-code", prefix=RUN_CODE_PREFIX)
