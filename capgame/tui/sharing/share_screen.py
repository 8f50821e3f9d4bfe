"""The page that shows a run's share code, and saves the run as a replay file or a web page."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import replace
from functools import partial

from textual.binding import Binding

from capgame.errors import describe_os_error, sanitize
from capgame.game.runs import ScoredRun
from capgame.i18n import tr, tr_lazy
from capgame.records.replay_file import REPLAY_SUFFIX, format_replay
from capgame.tui.sharing.code_screen import CodeScreen
from capgame.tui.sharing.saving import save_for_sending
from capgame.views.share_code import CodeView

SHARE_SCREEN_NAME = "shared code"
PAGE_SUFFIX = ".html"


class ShareScreen(CodeScreen):
    """Its keys work once `offer_files` has been called."""

    BINDINGS = [
        Binding("s", "save_replay", tr_lazy("saving.replay-key"), id="share.save_replay"),
        Binding("p,w", "save_page", tr_lazy("saving.page-key"), id="share.save_page"),
        Binding("a", "toggle_answers", tr_lazy("answers.key"), id="share.answers"),
    ]

    def __init__(self, view: CodeView, on_open: Callable[[ShareScreen], Awaitable[None]]) -> None:
        super().__init__(SHARE_SCREEN_NAME, view, on_open)
        self._stem = self._replay = self._contents = ""
        self._saved: dict[str, str] = {}  # by suffix: where the file is, or why it isn't
        self._making_page = False
        self.has_answers = False  # the author has chosen to share the level's plays and comments
        self._share_again: Callable[[], Awaitable[None]] | None = None

    def show_view(self, view: CodeView) -> None:
        super().show_view(replace(view, files=tuple(self._saved.values())))

    def offer_files(self, run: ScoredRun, went_back: bool | None, contents: str) -> None:
        """Let the player save the run. `contents`, unless empty, says of each saved file whether it has the answers."""
        self._contents = contents
        self._stem = f"{run.loaded_level.id}-{run.result.seed.strip()}-{run.result.score}"
        self._replay = format_replay(run, went_back)

    def offer_answers(self, share_again: Callable[[], Awaitable[None]]) -> None:
        """Let the player change `has_answers`, and call `share_again` after each change."""
        self._share_again = share_again

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        if binding.action == "toggle_answers":
            return binding.key, tr("answers.leave-out" if self.has_answers else "answers.include")
        return super().key_hint(binding)

    def action_toggle_answers(self) -> None:
        assert self._share_again is not None, "the key works only after `offer_answers`"
        self.has_answers = not self.has_answers
        # This cancels the worker of `on_open` too, which would show its own code again when a slow copy ends.
        self.run_worker(self._share_again(), exclusive=True)

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        if action == "toggle_answers":
            return self._share_again is not None
        return bool(self._replay) if action.startswith("save_") else super().check_action(action, parameters)

    def action_save_replay(self) -> None:
        self._deliver(REPLAY_SUFFIX, self._replay, self._contents)

    def action_save_page(self) -> None:
        if not self._making_page:
            self._making_page = True
            self._report(PAGE_SUFFIX, tr("saving.making-page"))
            self.app.run_worker(self._make_page())  # the app's, so that the file is saved even if this page is closed

    async def _make_page(self) -> None:
        from capgame.render.report.playback_page import page_of_replay

        platform = self.game.platform
        task = partial(page_of_replay, self._replay, self._stem + PAGE_SUFFIX, platform.site)
        contents = self._contents  # the player may choose otherwise while the page is made
        try:
            with platform.worker() as worker:
                page = await asyncio.wrap_future(worker.submit(task))
        except Exception as error:  # includes bugs in a strategy or the report, which must not end the game
            self._report(PAGE_SUFFIX, tr("saving.failed", why=str(error) or type(error).__name__))
        else:
            self._deliver(PAGE_SUFFIX, page, contents)
        self._making_page = False

    def _deliver(self, suffix: str, text: str, contents: str) -> None:
        name = self._stem + suffix
        if download := self.game.platform.download:
            download(name, text)
            self._report(suffix, tr("saving.downloaded", name=name), contents)
            return
        try:
            path = save_for_sending(name, text, self.game.progress.folder)
        except OSError as error:
            self._report(suffix, tr("saving.failed", why=describe_os_error(error)))
        else:
            self._report(suffix, tr("saving.saved", path=path), contents)

    def _report(self, suffix: str, message: str, contents: str = "") -> None:
        if contents:
            message = tr("answers.file", saved=message, contents=contents)
        self._saved[suffix] = sanitize(message)
        if self.is_attached:
            self.show_view(self.view)
        else:
            self.app.notify(self._saved[suffix], timeout=15, markup=False)
