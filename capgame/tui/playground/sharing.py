"""Sharing the playground as a code or link, and opening a pasted one."""

from __future__ import annotations

import asyncio

from capgame.errors import BadInput, CapgameError
from capgame.game.shell_commands import command_for_recipient
from capgame.i18n import join_sentences, tr
from capgame.playground.codes import decode_playground, encode_playground
from capgame.playground.pasted_code import replay_pasted_playground
from capgame.playground.state import PlaygroundState
from capgame.records.homepage import find_homepage
from capgame.records.links import ShareLink
from capgame.records.share_text import homepage_lines
from capgame.strategies.user_strategies import is_built_in
from capgame.tui.messages import OpenPlayground
from capgame.tui.sharing.code_screen import CodeScreen
from capgame.tui.sharing.screens import PASTED_SCREEN_NAME, verify_code
from capgame.tui.sharing.share_screen import SHARE_SCREEN_NAME
from capgame.tui.terminal.capabilities import Platform
from capgame.tui.widgets.game_screen import GameScreen
from capgame.views.share_code import CodeState, CodeView


def share_playground(screen: GameScreen, state: PlaygroundState) -> None:
    """Show the playground's code or link, and copy it to the clipboard."""
    try:
        line = _share_text(state, screen.game.platform)
    except BadInput as error:
        screen.notify(str(error), severity="warning", markup=False)
        return
    opens = tr("shared.playground-with-moves" if state.past.moves else "shared.playground-from-start")
    if not all(is_built_in(part.strategy) for part in state.config.parts):
        opens = join_sentences(opens, tr("shared.playground-own-strategy"))
    sentences = tr("game.sent"), opens
    view = CodeView(tr("shared.playground-title"), CodeState.SHARED, sentences, line=line, heading=tr("shared.to-send"))
    screen.app.copy_to_clipboard(line)
    screen.app.push_screen(CodeScreen(SHARE_SCREEN_NAME, view))


def pasted_playground_screen(text: str) -> CodeScreen:
    """Return a page that gives way to the code's playground, or says why it can't.

    Replaying moves blocks the screen for as long as the code's author likes, so a worker with a time limit goes first.
    """

    async def try_to_open(page: CodeScreen) -> None:
        try:
            state = await asyncio.to_thread(decode_playground, text)  # the largest level takes seconds to parse
        except CapgameError as error:
            page.show_view(_pasted_view(CodeState.UNUSABLE, *str(error).splitlines()))
            return
        if state.moves:
            trial = await verify_code(text, page.game.platform, verifier=replay_pasted_playground, command="playground")
            if trial.state is not CodeState.VERIFIED:
                page.show_view(_pasted_view(CodeState.UNUSABLE, *trial.sentences))
                return
        page.app.post_message(OpenPlayground(state))

    return CodeScreen(PASTED_SCREEN_NAME, _pasted_view(CodeState.PLAYING), try_to_open)


def _share_text(state: PlaygroundState, platform: Platform) -> str:
    """The command is `try`, because a release without these codes then asks for an upgrade."""
    code = encode_playground(state)
    if not platform.site:
        return "\n".join([command_for_recipient("try", code, state.level), *homepage_lines(find_homepage())])
    link = ShareLink(code).at(platform.site)
    return command_for_recipient("try", link, state.level) if platform.desktop else link


def _pasted_view(state: CodeState, *sentences: str) -> CodeView:
    return CodeView(tr("shared.playground-pasted"), state, sentences)
