"""The level editor's screen: the text on the left and a preview on the right.

Rules:
1. Only editing keys change the text, and it is saved exactly as written.
2. Parsing and the preview are jobs of the game's scheduler. The lint and the search have processes of their own.
3. In follow mode only the preview is shown, while an external editor changes the file.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial

from textual import events
from textual.app import ComposeResult
from textual.binding import Binding
from textual.widgets import TextArea
from textual.worker import Worker

from capgame.i18n import tr, tr_lazy
from capgame.levels.editing.completion import CursorHelp
from capgame.levels.editing.open_file import OpenFile
from capgame.playground.own_levels import register_own_level
from capgame.render.canvas import ClickTarget
from capgame.render.pages.editor import (
    EDITOR_FOOTER_HEIGHT,
    EditorFooter,
    EditorPanelView,
    EditorTitle,
    draw_editor_footer,
    draw_editor_panel,
    draw_editor_title,
    draw_search_advice,
)
from capgame.render.state import RenderState
from capgame.tui.editor.completion import WordCompleter
from capgame.tui.editor.external_editor import open_external_editor
from capgame.tui.editor.file_sync import FileSync
from capgame.tui.editor.preview import LevelPreview, prepare_shift_from
from capgame.tui.editor.search import BackgroundSearch
from capgame.tui.editor.text_area import LevelTextArea
from capgame.tui.editor.validation import BackgroundLinter, BackgroundParser
from capgame.tui.messages import OpenEditor
from capgame.tui.preferences.keys import KeyHints
from capgame.tui.widgets.canvas_widget import CanvasWidget
from capgame.tui.widgets.confirm_screen import ConfirmScreen
from capgame.tui.widgets.game_screen import GameScreen
from capgame.values.units import SECOND_US, format_clock

SIDE_BY_SIDE_WIDTH = 100  # narrower screens show either the text or the preview
WAIT_TEXT, INVALID_LEVEL_TEXT = tr_lazy("editor.wait"), tr_lazy("editor.not-yet")
UNSAVED_WARNING = tr_lazy("editor.leaving")
FOLLOWING_TEXT = tr_lazy("editor.following")
_PLAY_KEYS: KeyHints = (
    ("f5", tr_lazy("keys.play-from-here")),
    ("f9", tr_lazy("keys.other-strategy")),
    ("f4", tr_lazy("keys.lint")),
    ("f12", tr_lazy("search.key")),
)
KEYS: KeyHints = (
    ("ctrl+s", tr_lazy("keys.save")),
    *_PLAY_KEYS,
    ("f8", tr_lazy("keys.next-mistake")),
    ("ctrl+g", "$EDITOR"),
    ("ctrl+q", tr_lazy("keys.leave")),
)
NARROW_KEYS: KeyHints = (
    ("f2", tr_lazy("keys.map")),
    ("ctrl+s", tr_lazy("keys.save")),
    ("f5", tr_lazy("keys.play-here")),
    ("f4", tr_lazy("keys.lint")),
    ("f12", tr_lazy("search.key")),
    ("f8", tr_lazy("keys.mistake")),
    ("ctrl+q", tr_lazy("keys.leave")),
)
PREVIEW_KEYS: KeyHints = (("f2", tr_lazy("keys.text")), *_PLAY_KEYS, ("ctrl+q", tr_lazy("keys.leave")))
FOLLOWING_KEYS: KeyHints = (
    ("f3", tr_lazy("keys.write")),
    ("f5", tr_lazy("keys.play-here")),
    ("f9", tr_lazy("keys.strategy")),
    ("f4", tr_lazy("keys.lint")),
    ("ctrl+g", "$EDITOR"),
    ("ctrl+q", tr_lazy("keys.leave")),
)


class EditorScreen(GameScreen, inherit_bindings=False):
    """Edits one file, and acts as the home screen for shifts started from it.

    With `returns_to_list`, leaving opens the list of the player's levels instead of quitting.
    """

    AUTO_FOCUS = "#text"
    CAN_SUSPEND = False  # ctrl+z undoes
    BINDINGS = [
        Binding("ctrl+s", "file('save')", tr_lazy("keys.save"), id="author.save"),
        Binding("f5", "play", tr_lazy("keys.play-from-here"), id="author.play"),
        Binding("f9", "offer", tr_lazy("keys.next-strategy"), id="author.offer"),
        Binding("f4", "lint", tr_lazy("keys.lint"), id="author.lint"),
        Binding("f12", "search", tr_lazy("search.key"), id="author.search"),
        Binding("f2", "show('other')", tr_lazy("keys.the-other-page"), id="author.turn"),
        Binding("f3", "show('file')", tr_lazy("keys.follow-the-file"), id="author.follow"),
        Binding("ctrl+g", "external_editor", tr_lazy("keys.open-editor"), id="author.elsewhere"),
        Binding("ctrl+t", "file('take')", tr_lazy("keys.take-the-other-version"), id="author.take"),
        Binding("ctrl+r", "file('discard')", tr_lazy("editor.discard-key"), id="author.discard"),
        Binding("ctrl+q,ctrl+c", "leave", tr_lazy("keys.leave"), id="author.leave"),
        Binding("escape", "back", tr_lazy("keys.back"), id="author.back"),
    ]

    def __init__(
        self, file: OpenFile, *, follows: bool = False, lint_on_open: bool = False, returns_to_list: bool = False
    ) -> None:  # fmt: skip
        super().__init__()
        self._file, self._follows = file, follows
        self._returns_to_list = returns_to_list
        self._shows_preview = False  # on a narrow screen: the preview is shown instead of the text
        self._status = ""
        self._warned_unsaved = False
        self._cursor_us = 0  # the simulated time that the cursor refers to
        self._text = LevelTextArea(file.content.text)
        # An action to run once this text has been parsed. It is dropped if the text changes first.
        self._deferred_action: tuple[Callable[[], None], str] | None = (
            (self.action_lint, self._text.text) if lint_on_open else None
        )
        self._completion = WordCompleter(self._text)
        self._file_sync = FileSync(file, self._text, self._set_status)
        self._parser = BackgroundParser(file, lambda: self._text.text, self._on_parsed)
        self._preview = LevelPreview(self.repaint)
        self._preview_worker: Worker[None] | None = None
        self._linter = BackgroundLinter(self.repaint)
        self._search = BackgroundSearch(self._text, self._set_status, self._set_advice)
        self._advice: Sequence[str] = ()  # of the last search
        self._advice_panel = CanvasWidget("advice")
        self._panel_rows = 0
        self._painted: object = None  # the inputs from which the preview was last painted
        self._title, self._preview_panel, self._footer = (
            CanvasWidget("title"),
            CanvasWidget("means"),
            CanvasWidget("foot"),
        )

    def compose(self) -> ComposeResult:
        yield self._title
        yield self._text
        yield self._preview_panel
        yield self._advice_panel
        yield self._footer

    def on_mount(self) -> None:
        self.run_worker(self._parser.run(self.jobs))
        self.run_worker(self._file_sync.watch())
        self._parser.request_parse()
        self._file_sync.begin()
        if self._follows:
            self._set_status(FOLLOWING_TEXT)

    def on_screen_resume(self) -> None:
        self._lay_out(*self.app.size)  # the theme may have changed during a shift
        self._preview_worker = self.run_worker(partial(self._preview.run, self.jobs), group="preview", exclusive=True)

    def on_screen_suspend(self) -> None:
        """Leave the keeper to a shift that was started from here. It holds only one run at a time."""
        if self._preview_worker is not None:
            self._preview_worker.cancel()

    def on_unmount(self) -> None:
        self._linter.stop()
        self._search.stop()
        self._file_sync.flush_draft()

    def on_resize(self, event: events.Resize) -> None:
        self._lay_out(*event.size)

    def _lay_out(self, width: int, height: int) -> None:
        """Lay out the text and the preview side by side, or only one of them."""
        preview_only = self._follows or (self._shows_preview and width < SIDE_BY_SIDE_WIDTH)
        if preview_only:
            text_width = 0
        elif width >= SIDE_BY_SIDE_WIDTH:
            text_width = width * 11 // 20
        else:
            text_width = width
        rows = max(1, height - 1 - EDITOR_FOOTER_HEIGHT)
        rows -= self._show_advice(width, rows)
        self._title.place(0, 0, width, 1)
        self._footer.place(0, height - EDITOR_FOOTER_HEIGHT, width, EDITOR_FOOTER_HEIGHT)
        self._text.styles.offset = (0, 1)
        self._text.styles.width, self._text.styles.height = max(1, text_width), rows
        self._text.display, self._text.read_only = not preview_only, preview_only
        left = text_width + 1 if text_width else 0
        self._panel_rows = rows
        self._preview_panel.place(left, 1, max(0, width - left), rows)
        self._preview_panel.display = left < width
        if not preview_only:
            self._text.focus()
        self.repaint()

    def _show_advice(self, width: int, rows: int) -> int:
        """Put the search's advice at the bottom of the `rows` below the title, and return how many it takes."""
        self._advice_panel.display = bool(self._advice)
        if not self._advice:
            return 0
        appearance = self.game.appearance
        canvas = draw_search_advice(width, rows - 1, self._advice, RenderState(appearance.palette, appearance.ink))
        self._advice_panel.place(0, 1 + rows - canvas.height, width, canvas.height)
        self._advice_panel.show(canvas)
        return canvas.height

    def repaint(self) -> None:
        """Repaint whatever has changed."""
        width, height = self.size
        if not self.is_mounted or height <= 1 + EDITOR_FOOTER_HEIGHT or self._preview_panel.styles.width is None:
            return
        appearance = self.game.appearance
        self._text.apply_appearance(appearance)
        render_state = RenderState(
            appearance.palette,
            appearance.ink,
            keys=_footer_keys(width, shows_preview=self._shows_preview, follows=self._follows),
        )
        file, parsed = self._file, self._parser.latest
        error_count = len(parsed.mistakes) if self._parser.has_result else None
        title = EditorTitle(
            file.path.name,
            file.changed(self._text.text),
            file.known is None,
            error_count,
            self._file_sync.has_other_version,
        )
        self._title.show(draw_editor_title(width, title, render_state))
        error_at_cursor = next(iter(self._text.errors_at(self._text.cursor_location[0])), None)
        cursor_help = self._completion.help if self._text.display else CursorHelp()
        self._footer.show(
            draw_editor_footer(
                width, EditorFooter(self._status or self._parser.error, error_at_cursor, cursor_help), render_state
            )
        )
        if self._preview_panel.display:
            preview = self._preview
            offer = preview.offer(preview.level) if preview.level else ""
            previews = preview.cursor_view, preview.final_view, preview.outcome
            view = EditorPanelView(
                preview.level, parsed.mistakes, self._cursor_us, offer, *previews, self._linter.view, parsed.notes
            )
            size = int(self._preview_panel.styles.width.value), self._panel_rows
            if self._painted != (size, appearance, view):  # most keys do not affect the preview
                self._painted = size, appearance, view
                self._preview_panel.show(draw_editor_panel(size, view, render_state))

    def _set_status(self, text: str) -> None:
        self._status = str(text)
        self.repaint()

    def _set_advice(self, paragraphs: Sequence[str]) -> None:
        self._advice = paragraphs
        self._lay_out(*self.size)
        # Otherwise the text's next repaint covers its old rows, and blanks a wide character that lies across its edge.
        self.call_after_refresh(self._text.refresh)
        self.call_after_refresh(self._advice_panel.refresh)

    def on_level_text_area_touched(self, _: LevelTextArea.Touched) -> None:
        """Clear the status message on any key press."""
        self._status = ""

    def on_text_area_changed(self, _: TextArea.Changed) -> None:
        self._warned_unsaved = False
        self._file_sync.mark_edited()
        self._parser.request_parse()

    def on_text_area_selection_changed(self, _: TextArea.SelectionChanged) -> None:
        self._follow_cursor()

    def _follow_cursor(self) -> None:
        self._completion.update()
        draft = self._parser.last_valid
        if draft.level is None:
            self.repaint()
            return
        line = self._text.cursor_location[0] + 1
        self._preview.show_one_of(draft.level, draft.causes_on(line))
        at = self._completion.time_us
        if at is None or at >= draft.level.duration_us:
            fault = draft.fault_on(line)
            at = self._cursor_us if fault is None else fault.at
        self._seek(at)

    def _seek(self, at: int) -> None:
        self._cursor_us = at
        self._preview.seek(at)
        self.repaint()

    def _on_parsed(self) -> None:
        """Show the latest parse's errors and level. Run an action that waited for it, unless the text has changed."""
        self._text.show_errors((*self._parser.latest.mistakes, *self._parser.latest.notes))
        self._linter.set_text(self._text.text)
        if self._parser.latest.level is not None:
            self.use_words(self._parser.latest.level.words)
            self._completion.level = self._parser.latest.level
            self._preview.set_level(self._parser.latest.level)
        self.repaint()
        if self._deferred_action is not None and self._parser.is_current:
            action, text = self._deferred_action
            self._deferred_action = None
            self._status = ""
            self._follow_cursor()
            if text == self._text.text:
                action()

    def action_file(self, option: str) -> None:
        if option == "save":
            if self._file_sync.save():
                level = self._parser.last_valid.level
                register_own_level(self.game.progress, self._file.path, level.title if level else self._file.path.stem)
        elif option == "discard":
            self._confirm_discard()
        else:
            self._file_sync.take_other_version()

    def _confirm_discard(self) -> None:
        if self._file_sync.has_other_version:
            texts = tr("editor.discard-question"), tr("editor.discard-text"), tr("editor.discard-key")
            self.app.push_screen(ConfirmScreen(*texts, self._file_sync.discard_other_version))

    def action_show(self, option: str) -> None:
        """Toggle follow mode ("file"), or switch between text and preview on a narrow screen."""
        if option == "file":
            self._follows = not self._follows
            self._status = FOLLOWING_TEXT if self._follows else ""
        else:
            self._shows_preview = not self._shows_preview
        self._lay_out(*self.size)

    def action_external_editor(self) -> None:
        """Save the file and open it in $EDITOR."""
        if (self._file.changed(self._text.text) or self._file.known is None) and not self._file_sync.save():
            return
        self._set_status(open_external_editor(self.app, self._file.path))

    def action_play(self) -> None:
        """Start a shift at the time under the cursor."""
        level = self._preview.level
        at = self._cursor_us
        if level is None or self._parser.level is None:
            self._defer_or_refuse(self.action_play)
            return

        async def start_shift() -> None:
            self.post_message(await prepare_shift_from(self.game, level, self._preview.offer(level), at))
            self._set_status("")

        self._set_status(tr("editor.playing-to", at=format_clock(at, tenths=False)))
        self.run_before_input(start_shift())

    def action_offer(self) -> None:
        """Switch the preview, and shifts started from it, to the next offer."""
        self._preview.offer_index += 1
        self._on_parsed()

    def action_lint(self) -> None:
        if self._parser.level is None:
            self._defer_or_refuse(self.action_lint)
        else:
            self._linter.start(self._text.text)

    def action_search(self) -> None:
        """Start a search for the level's best plays or, if one is open, end it and take what it has found."""
        if self._search.is_open:
            self._search.take_best()
        elif self._parser.level is not None:
            self._search.start(self._text.text)
        elif not (self._parser.is_current and self._search.start_despite_stale_plays()):
            self._defer_or_refuse(self.action_search)

    def _defer_or_refuse(self, action: Callable[[], None]) -> None:
        """Explain why `action` cannot run. If the text is still being parsed, run it afterwards."""
        if not self._parser.is_current:
            self._deferred_action = action, self._text.text
        self._set_status(INVALID_LEVEL_TEXT if self._parser.is_current else self._parser.error or WAIT_TEXT)

    def action_back(self) -> None:
        if self._advice:
            self._set_advice(())
        elif self._returns_to_list:
            self.action_leave()
        else:
            self._set_status(tr("terminal.nothing-behind"))

    def action_leave(self) -> None:
        if self._file.changed(self._text.text) and not self._warned_unsaved:
            self._warned_unsaved = True
            self._set_status(self._file_sync.flush_draft() or UNSAVED_WARNING)
        elif self._returns_to_list:
            self.post_message(OpenEditor(None))
        else:
            self.app.exit(0)

    def handle_click(self, target: ClickTarget, clicks: int) -> None:  # noqa: ARG002 (one click is enough)
        kind, name = target
        if kind == "line":
            line, _, column = name.partition(":")
            self._text.go_to(int(line), int(column))
        elif kind == "fault" and self._preview.level is not None:
            self._text.go_to(self._parser.last_valid.line(int(name), self._preview.level.cause))
        elif kind == "word":
            self._completion.insert(name)
        elif kind == "second":
            self._seek(int(name) * SECOND_US)


def _footer_keys(width: int, *, shows_preview: bool, follows: bool) -> KeyHints:
    if follows:
        return FOLLOWING_KEYS
    if width >= SIDE_BY_SIDE_WIDTH:
        return KEYS
    return PREVIEW_KEYS if shows_preview else NARROW_KEYS
