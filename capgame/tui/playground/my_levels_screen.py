"""The list of the player's own levels, to play, edit, lint or open in the playground."""

from __future__ import annotations

from textual.app import ComposeResult
from textual.binding import Binding

from capgame.errors import BadInput
from capgame.i18n import tr, tr_lazy
from capgame.levels.loader import load_file
from capgame.playground.cleanup import describe_first_problem
from capgame.playground.fault_list import reduce_to_one_cause
from capgame.playground.own_levels import OwnLevel, list_own_levels, unregister_own_level
from capgame.playground.state import PlaygroundState
from capgame.records.progress import Progress
from capgame.render.canvas import Canvas
from capgame.render.home.my_levels import draw_own_level_row
from capgame.tui.playground.level_files import edit_file, play_file
from capgame.tui.playground.start import open_new_playground, open_playground
from capgame.tui.preferences.keys import HELP_KEY, HOME_KEY, KeyHints
from capgame.tui.widgets.canvas_block import Paragraph
from capgame.tui.widgets.list_screen import ListScreen

LEVEL_KEYS: KeyHints = (
    ("↵", tr_lazy("keys.play")),
    ("↑↓", tr_lazy("keys.another")),
    ("e", tr_lazy("keys.edit")),
    ("f4", tr_lazy("keys.lint")),
    ("b", tr_lazy("keys.build-on")),
    ("del", tr_lazy("keys.unlist")),
)
DESKTOP_ONLY_KEYS = ("e", "f4")  # a browser player cannot edit the server's files


class MyLevelsScreen(ListScreen):
    """Lists the player's levels and acts on the selected one."""

    BINDINGS = [
        Binding("enter,p,f5", "choose", tr_lazy("keys.play"), id="own.play"),
        Binding("e,f2", "edit(False)", tr_lazy("keys.edit"), id="own.edit"),
        Binding("f4", "edit(True)", tr_lazy("keys.lint"), id="own.lint"),
        Binding("b", "open_playground", tr_lazy("keys.build-on"), id="own.build"),
        Binding("delete", "unlist", tr_lazy("keys.remove-from-the-list"), id="own.drop"),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="own.help"),
        Binding("escape,m", "app.home", tr_lazy("keys.home"), id="own.back"),
    ]

    def __init__(self, progress: Progress) -> None:
        super().__init__()
        self._progress = progress
        self._levels = list_own_levels(progress)
        self._location = Paragraph(colour="muted", id="location", max_lines=3)
        self.rows.set_rows(len(self._levels))

    @property
    def _selected_level(self) -> OwnLevel | None:
        return self._levels[self.rows.index] if self._levels else None

    def compose_body(self) -> ComposeResult:
        yield self.rows
        yield self._location

    def page_title(self) -> str:
        return tr("screens.own")

    def footer_keys(self) -> KeyHints:
        all_keys = LEVEL_KEYS if self._levels else (("b", tr_lazy("keys.build-one")),)
        keys = (key for key in all_keys if self.game.platform.desktop or key[0] not in DESKTOP_ONLY_KEYS)
        return (*keys, HOME_KEY, HELP_KEY)

    def draw_row(self, canvas: Canvas, index: int) -> None:
        draw_own_level_row(canvas, self._levels[index])

    def show_highlighted(self) -> None:
        super().show_highlighted()
        level, desktop = self._selected_level, self.game.platform.desktop
        if level is None:
            self._location.update(tr("screens.own-none" if desktop else "screens.own-none-here"), "data")
        else:
            self._location.update(str(level.file) if desktop else level.file.name, "muted")

    def action_choose(self) -> None:
        if self._selected_level is not None:
            play_file(self, self._selected_level.file)

    def action_edit(self, lints: bool) -> None:
        if self._selected_level is not None:
            edit_file(self, self._selected_level.file, lints=lints)

    def action_open_playground(self) -> None:
        """Open the selected level in the playground, or start a new one if the list is empty."""
        if self._selected_level is None:
            self.app.switch_screen(open_new_playground(self.game))
            return
        try:
            level = load_file(self._selected_level.file)
        except BadInput as error:
            self.notify(describe_first_problem(error), severity="warning", markup=False)
            return
        file = None if level.causes else self._selected_level.file
        self.app.switch_screen(open_playground(self.game, PlaygroundState(reduce_to_one_cause(level.source)), file))

    def action_unlist(self) -> None:
        if self._selected_level is not None:
            unregister_own_level(self._progress, self._selected_level.file)
            self._levels = list_own_levels(self._progress)
            self.rows.set_rows(len(self._levels), self.rows.index)
            self.show_highlighted()
