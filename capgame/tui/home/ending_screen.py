"""The ending of an act, or of On Call: the player's best design and score in each level, and where to go next."""

from __future__ import annotations

from collections.abc import Iterator

from textual.app import ComposeResult
from textual.binding import Binding

from capgame.errors import sanitize
from capgame.i18n import NO_WORDS, tr, tr_lazy, tr_prose
from capgame.levels.index import level_key
from capgame.records.best_known import BEST_KNOWN_MARK
from capgame.render.actions import GO_ON
from capgame.render.canvas import Span
from capgame.render.flow import StyledText, join_styled
from capgame.render.indicators import cap_label_text
from capgame.strategies.cap import CapLabel
from capgame.tui.messages import GoHome, OpenBriefing
from capgame.tui.preferences.keys import bind
from capgame.tui.progress.campaign import Campaign
from capgame.tui.progress.endings import build_ending
from capgame.tui.widgets.table import Table
from capgame.tui.widgets.text import Text, stars
from capgame.tui.widgets.widget_screen import WidgetScreen
from capgame.views.ending import EndingRow

OWN_DRILL_ID = "my-drill"
FIGURE_COLUMNS = 0, 3, 5  # the number, the moves and the score


class EndingScreen(WidgetScreen):
    """Posts `OpenBriefing` for the level to continue with, or `GoHome`."""

    BINDINGS = [
        bind(GO_ON, "continue", "ending.next"),
        Binding("c", "on_call", tr_lazy("ending.on-call-key"), id="ending.on_call"),
        Binding("o", "puzzles", tr_lazy("ending.puzzles-key"), show=False, id="ending.puzzles"),
        Binding("w", "write_drill", tr_lazy("ending.write-key"), show=False, id="ending.write"),
        Binding("escape", "app.home", tr_lazy("keys.home"), id="ending.home"),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="ending.help"),
    ]

    def __init__(self, campaign: Campaign) -> None:
        super().__init__()
        self.use_words(NO_WORDS)
        self._campaign = campaign
        self._view = build_ending(campaign)

    def retranslate(self) -> None:
        self._view = build_ending(self._campaign)
        self.repaint()

    def layout_changed(self) -> None:
        self.repaint()

    def page_title(self) -> str:
        return self._view.title

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        if binding.action == "continue":
            following = self._view.leads.following
            return ("↵", tr("ending.play", level=tr_prose(following.title))) if following else None
        return super().key_hint(binding)

    def compose_body(self) -> ComposeResult:
        """The next steps come before the table, which may need scrolling."""
        yield Text(self._view.summary, classes="bold")
        if self._view.leads.is_finale:
            yield Text(join_styled("\n", self._finale_leads()), classes="section")
        else:
            yield Text(Span(self._view.next_steps, "you"), classes="section")
        headings = "", tr("ending.head-level"), tr("ending.head-design"), tr("ending.head-moves")
        rows = [(*headings, "", tr("whatif.score")), *map(self._cells, self._view.rows)]
        yield Table(rows, figures=FIGURE_COLUMNS).add_class("section")

    def _finale_leads(self) -> Iterator[StyledText]:
        leads = self._view.leads
        if leads.following is not None:
            yield self.hint_text("↵", tr("ending.to-on-call", level=tr_prose(leads.following.title)))
        yield self.hint_text("o", tr("ending.to-puzzles"))
        if leads.drill is not None:
            can_edit = self.game.platform.desktop
            offer = tr("ending.to-editor" if can_edit else "ending.to-own-levels", level=tr_prose(leads.drill.title))
            yield self.hint_text("w", offer)

    def _cells(self, row: EndingRow) -> tuple[StyledText, ...]:
        number, record = Span(row.number, "muted"), row.record
        if record is None:
            return number, row.title, Span(tr("ending.not-played"), "muted"), "", "", ""
        design: list[StyledText] = [Span(row.design, "data")]
        if self.is_wide and row.label not in (None, CapLabel.UNKNOWN):
            design.append(Span(f" ({cap_label_text(row.label)})", "muted"))
        crown = Span(BEST_KNOWN_MARK, "ok", True) if record.distinction else ""
        earned = [stars(record.stars, record.hollow_stars), crown]
        return number, row.title, design, str(row.moves), earned, Span(str(record.score), bold=True)

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        leads = self._view.leads
        if action == "on_call":
            return leads.on_call is not None
        if action == "puzzles":
            return leads.is_finale
        if action == "write_drill":
            return leads.drill is not None
        return super().check_action(action, parameters)

    def action_puzzles(self) -> None:
        from capgame.tui.puzzles.screens import PuzzleListScreen

        self.app.switch_screen(PuzzleListScreen())

    def action_write_drill(self) -> None:
        """Open the player's copy of the first drill in the editor. A browser has none, and lists their levels."""
        from capgame.playground.own_levels import keep_own_copy
        from capgame.tui.playground.level_files import edit_file
        from capgame.tui.playground.my_levels_screen import MyLevelsScreen

        drill = self._view.leads.drill
        assert drill is not None, "the key works only if there is a drill"
        try:
            file = keep_own_copy(self._campaign.progress, drill, OWN_DRILL_ID)
        except OSError as error:
            self.notify(tr("ending.not-copied", error=sanitize(str(error))), severity="warning", markup=False)
            return
        if self.game.platform.desktop:
            edit_file(self, file)
        else:
            self.app.switch_screen(MyLevelsScreen(self._campaign.progress))

    def action_on_call(self) -> None:
        level = self._view.leads.on_call
        assert level is not None, "the key works only if On Call is offered"
        self.post_message(OpenBriefing(level_key(level)))

    def action_continue(self) -> None:
        following = self._view.leads.following
        self.post_message(OpenBriefing(level_key(following)) if following else GoHome())
