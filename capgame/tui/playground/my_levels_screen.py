"""The list of the player's own levels, to play, edit, lint or open in the playground."""

from __future__ import annotations

from textual.app import ComposeResult
from textual.binding import Binding

from capgame.errors import BadInput
from capgame.i18n import NO_WORDS, tr, tr_lazy
from capgame.levels.loader import load_file
from capgame.playground.cleanup import describe_first_problem
from capgame.playground.opening import playground_text
from capgame.playground.own_levels import OwnLevel, list_own_levels, unregister_own_level
from capgame.playground.state import PlaygroundState
from capgame.records.progress import Progress
from capgame.render.canvas import Span
from capgame.render.flow import COLUMN, StyledText
from capgame.render.text import pad, text_width
from capgame.tui.playground.level_files import edit_file, play_file
from capgame.tui.playground.start import open_new_playground, open_playground
from capgame.tui.widgets.text import Text, stars
from capgame.tui.widgets.text_list import TextList
from capgame.tui.widgets.widget_screen import WidgetScreen

TITLE_COLUMN_MAX = 34


class MyLevelsScreen(WidgetScreen):
    """Lists the player's levels and acts on the selected one."""

    BINDINGS = [
        Binding("enter,p,f5", "choose", tr_lazy("keys.play"), id="own.play"),
        Binding("e,f2", "edit(False)", tr_lazy("keys.edit"), id="own.edit"),
        Binding("f4", "edit(True)", tr_lazy("keys.lint"), id="own.lint"),
        Binding("b", "open_playground", tr_lazy("keys.build-on"), id="own.build"),
        Binding(
            "delete", "unlist", tr_lazy("keys.unlist"), tooltip=tr_lazy("keys.remove-from-the-list"), id="own.drop"
        ),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="own.help"),
        Binding("escape,m", "app.home", tr_lazy("keys.home"), id="own.back"),
    ]

    def __init__(self, progress: Progress) -> None:
        super().__init__()
        self.use_words(NO_WORDS)
        self.rows = TextList("levels", menu=True)
        self._progress = progress
        self._levels = list_own_levels(progress)
        self._location = Text()

    @property
    def _selected_level(self) -> OwnLevel | None:
        return self._levels[self.rows.index] if self._levels else None

    @property
    def scroll_area(self) -> TextList:
        return self.rows

    def compose_body(self) -> ComposeResult:
        self.update_body()
        yield self.rows
        yield self._location

    def page_title(self) -> str:
        return tr("screens.own")

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        if not self._levels and not binding.action.startswith("app."):
            return (binding.key, tr("keys.build-one")) if binding.action == "open_playground" else None
        if binding.action.startswith("edit") and not self.game.platform.desktop:  # a browser has no files to edit
            return None
        return super().key_hint(binding)

    def _row_text(self, level: OwnLevel) -> StyledText:
        title = pad(level.title, min(TITLE_COLUMN_MAX, max(text_width(other.title) for other in self._levels)))
        if level.error:
            return [title, COLUMN, Span(level.error, "fault")]
        record: StyledText = Span(tr("screens.never-played"), "muted")
        if level.stars is not None:
            record = [stars(level.stars), Span(f" {level.score}", bold=True)]
        if level.is_from_earlier_text:
            record = Span(tr("saving.earlier-best", score=level.score), "muted")
        return [title, COLUMN, record, "  ", Span(", ".join(level.offers), "data")]

    def update_body(self) -> None:
        self.rows.show(map(self._row_text, self._levels), self.rows.index)
        level, desktop = self._selected_level, self.game.platform.desktop
        if level is None:
            self._location.update(Span(tr("screens.own-none" if desktop else "screens.own-none-here"), "data"))
        else:
            self._location.update(Span(str(level.file) if desktop else level.file.name, "muted"))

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
        file = None if level.causes or level.placement else self._selected_level.file
        self.app.switch_screen(open_playground(self.game, PlaygroundState(playground_text(level.source)), file))

    def action_unlist(self) -> None:
        if self._selected_level is not None:
            unregister_own_level(self._progress, self._selected_level.file)
            self._levels = list_own_levels(self._progress)
            self.repaint()
