"""What a paste outside a text field opens: a code, a replay, a link, or a file that holds a code or replay."""

from __future__ import annotations

import asyncio
from typing import Any

from textual.app import App

from capgame.errors import CapgameError
from capgame.i18n import tr
from capgame.records.dropped_files import find_dropped_file, looks_like_path, read_as_pasted
from capgame.records.links import find_link_fragment
from capgame.records.share_code import RUN_CODE_PREFIX, contains_code, replay_comes_first
from capgame.tui.messages import CodePasted, FollowLink
from capgame.tui.terminal.capabilities import Platform


async def open_pasted(app: App[Any], text: str, platform: Platform) -> None:
    if platform.desktop and (path := find_dropped_file(text)):  # a hosted game's files are not its visitor's
        try:
            app.post_message(CodePasted(await asyncio.to_thread(read_as_pasted, path)))
        except CapgameError as error:
            app.notify(str(error), severity="warning", markup=False)
    elif contains_code(text) or replay_comes_first(text):
        app.post_message(CodePasted(text))
    elif link := find_link_fragment(text):
        app.post_message(FollowLink(link))
    else:
        app.notify(_describe_unusable(text, platform), markup=False)


def _describe_unusable(text: str, platform: Platform) -> str:
    if not text.strip():  # over ssh the clipboard is on another machine
        return tr("game.no-clipboard-text")
    if looks_like_path(text):
        return tr("game.no-such-file" if platform.desktop else "game.no-files-here")
    return tr("game.no-code", prefix=RUN_CODE_PREFIX)
