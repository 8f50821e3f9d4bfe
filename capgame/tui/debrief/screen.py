"""The debrief screen, with pages for the trade-off, a summary and the details.

The pages draw on other runs of the same night. Until the worker has played those, each page shows what is known.
"""

from __future__ import annotations

from textual.app import ComposeResult
from textual.binding import Binding
from textual.widgets import OptionList

from capgame.game.config import configure_run
from capgame.i18n import tr, tr_lazy
from capgame.render.actions import DETAILS, EXPLAIN, GO_ON, HINT, SHARE, WATCH, WHAT_IF
from capgame.render.canvas import ClickTarget
from capgame.render.debrief.figures import offers_text, score_text, title_text
from capgame.render.flow import StyledText
from capgame.rewind.past import Moment, RewindableRun
from capgame.rewind.race import Race
from capgame.tui.debrief.analysis import DebriefAnalysis
from capgame.tui.debrief.case_screen import CaseScreen
from capgame.tui.debrief.detail_screens import CauseOutcomesScreen, ComparisonScreen, SequenceScreen
from capgame.tui.debrief.pages import DebriefPage, DetailsPage, PageState, SummaryPage, TradeOffPage
from capgame.tui.debrief.what_if_screen import WhatIfScreen, watch_run
from capgame.tui.engine.extras import Extra, contain_errors
from capgame.tui.lookback.played_run import PlayedRun
from capgame.tui.lookback.screen import Takeover
from capgame.tui.messages import GoHome, OpenBriefing, OpenEnding, PlanOnServers, ResumeRun, StartShift
from capgame.tui.preferences.keys import bind
from capgame.tui.widgets.text import Text
from capgame.tui.widgets.widget_screen import WidgetScreen
from capgame.views.briefing.plan import plan_knobs
from capgame.views.debrief.plays import PlayPoint
from capgame.views.debrief.view import DebriefView

LEVEL_ONLY_ACTIONS = frozenset({"again", "brief", "hint", "look_back", "compare_runs", "share", "what_if"})


class DebriefScreen(WidgetScreen):
    """The debrief of one run.

    `next_level` is the id of the level to continue with, if any.
    `in_playground` disables the actions that need a saved level. `backend` names real servers to offer, if any.
    With `ends_act`, a win leads to the act's ending.
    """

    BINDINGS = [
        bind(GO_ON, "continue", "debrief.go_on"),
        bind(WHAT_IF, "what_if", "debrief.what_if", aliases="i", tooltip=tr_lazy("whatif.help")),
        bind(WATCH, "watch", "debrief.watch", tooltip=tr_lazy("keyhelp.watch-play")),
        bind(WATCH, "case", "debrief.case", aliases="o", tooltip=tr_lazy("case.key")),
        Binding("s", "again(0, True)", tr_lazy("tradeoff.retry-this-night"), id="debrief.same_night"),
        Binding("a", "again", tr_lazy("tradeoff.another-night"), id="debrief.again"),
        Binding("left", "look_back", tr_lazy("keys.go-back-into-it"), id="debrief.look_back"),
        Binding("p", "brief(False)", tr_lazy("tradeoff.choose-again"), id="debrief.plan"),
        Binding("n", "brief(True)", tr_lazy("keys.next-level-anyway"), id="debrief.next"),
        Binding("b", "compare_runs", tr_lazy("keys.both-runs"), id="debrief.both"),
        Binding("r", "play_on_servers", tr_lazy("servers.offer-key"), id="debrief.servers"),
        Binding("c", "causes", tr_lazy("keys.other-causes"), id="debrief.causes"),
        Binding(
            "up,k",
            "select(-1)",
            tr_lazy("keys.previous-cause"),
            show=False,
            tooltip=tr_lazy("keys.choose"),
            id="debrief.up",
        ),
        Binding(
            "down,j",
            "select(1)",
            tr_lazy("keys.next-cause"),
            key_display="↑↓",
            tooltip=tr_lazy("keys.choose"),
            id="debrief.down",
        ),
        bind(EXPLAIN, "summary", "debrief.summary"),
        bind(DETAILS, "details", "debrief.details"),
        bind(HINT, "hint", "debrief.hint"),
        bind(SHARE, "share", "debrief.share", tooltip=tr_lazy("keyhelp.share")),
        Binding("tab", "next_page", tr_lazy("chooser.next-page"), show=False, id="debrief.page"),
        *(
            Binding(
                str(n),
                f"again({n})",
                tr_lazy("game.with-strategy-n", n=n),
                show=False,
                tooltip=tr_lazy("keyhelp.retry-with"),
                id=f"debrief.offer{n}",
            )
            for n in range(1, 10)
        ),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="debrief.help"),
        Binding("escape", "back", tr_lazy("keys.back"), id="debrief.back"),
    ]

    def __init__(
        self,
        analysis: DebriefAnalysis,
        *,
        next_level: str = "",
        played: PlayedRun | None = None,
        in_playground: bool = False,
        backend: str = "",
        ends_act: bool = False,
    ) -> None:
        super().__init__()
        self._played, self._backend, self._ends_act = played, backend, ends_act
        self._race = Race() if played is None else played.race
        self._findings, self._result = analysis, analysis.result
        self._next_level, self._in_playground = next_level, in_playground
        self._selected: int | None = None
        self._selected_play: PlayPoint | None = None
        self._hints_shown = 0
        self._shown: TradeOffPage | SummaryPage | DetailsPage | None = None
        self._offers = Text(id="offers", classes="pinned")
        self._what_if: WhatIfScreen | None = None
        # The playground has no promises and no offers to compare.
        self._pages = [page for page in DebriefPage if not (in_playground and page is DebriefPage.TRADE_OFF)]
        self.page = self._before_details = self._pages[0]

    @property
    def report(self) -> DebriefView:
        return self._findings.report

    def page_title(self) -> StyledText:
        return title_text(self.report)

    def title_note(self) -> StyledText:
        return score_text(self.report, self._findings.last_score)

    def compose_body(self) -> ComposeResult:
        if self.page is DebriefPage.DETAILS:
            self._shown = DetailsPage(self.report)
        else:
            self._shown = TradeOffPage() if self.page is DebriefPage.TRADE_OFF else SummaryPage()
        self._shown.show(self._page_state)
        yield from self._shown.compose()

    def compose_pinned(self) -> ComposeResult:
        yield self._offers

    def repaint_frame(self) -> None:
        super().repaint_frame()
        is_first_act = self._findings.level.act == 1 and len(self.report.offers) <= 3  # where "night" is a new word
        label = tr("tradeoff.same-night-explained" if is_first_act else "tradeoff.same-night-with")
        self._offers.update(offers_text(self.report.offers, label))

    def on_mount(self) -> None:
        self._load()

    def retranslate(self) -> None:
        """Rebuild the analysis in the new language. The checkers' messages keep their original language."""
        self._findings.retranslate()
        self.repaint()
        self._load()

    def _load(self) -> None:
        async def load() -> None:
            if DebriefPage.TRADE_OFF in self._pages:
                await self._load_outcomes()
                await self._findings.load_trade_off(self._update)
                await self._load_outcomes()
            if self._what_if is not None and (row := self._findings.mistake_row) is not None:
                self._what_if.suggest(row)
            await self._findings.load_summary()
            self._update()

        self.run_worker(load(), exit_on_error=False)

    async def _load_outcomes(self) -> None:
        for play in self._page_state.pictured_plays:
            await self._findings.load_outcome(play.choices)
            self._update()

    @property
    def _page_state(self) -> PageState:
        view = self._findings.trade_off
        return PageState(
            self.report,
            view,
            self._selected_play,
            self._selected_cause,
            self._hints_shown,
            self.is_tall,
            self._findings.outcomes,
        )

    def layout_changed(self) -> None:
        self._update()

    def _update(self) -> None:
        with contain_errors(Extra.PAGE):
            if self._shown is not None:
                self._shown.show(self._page_state)
        self.repaint_frame()

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        """Hint at the likely next steps, and at the keys of this page. The help lists the other ways to play again."""
        name, on_first_page = str(binding.id).removeprefix("debrief."), self.page is self._pages[0]
        if not self._has_rows and name in ("down", "page.page_down"):
            return ("↑↓", tr("keys.scroll")) if name == "down" and self.body.show_vertical_scrollbar else None
        hint = super().key_hint(binding)
        if hint is None or not self._is_worth_a_hint(name):
            return None
        labels = {
            "case": tr("case.key"),
            "go_on": self._continue_label,
            "servers": tr("servers.offer", backend=self._backend),
            "down": tr("balance.select-key" if self.page is DebriefPage.TRADE_OFF else "keys.cause"),
        }
        if on_first_page:
            labels["back"] = tr("keys.build-on" if self._in_playground else "keys.home")
        return hint[0], labels.get(name, hint[1])

    def _is_worth_a_hint(self, name: str) -> bool:
        level, page = self._findings.level, self.page
        if page is DebriefPage.DETAILS:
            return name in ("go_on", "down", "case", "share", "help", "back") or name.startswith("page.")
        can_go_back = self._played is not None and bool(level.moves.allow) and self._result.stars < 3
        return {
            "same_night": self._returns_to_move or (can_go_back and bool(self._result.moves_done)),
            "again": bool(level.causes),
            "look_back": can_go_back and not self._returns_to_move,
            "plan": bool(level.plan_knobs) and not self._returns_to_choice,
            "next": bool(self._next_level) and not self._result.won,
            "both": self._race.rival_run is not None,
            "causes": page is DebriefPage.SUMMARY and bool(self.report.other_causes),
            "down": self._selected_play is None,
            "summary": page is DebriefPage.TRADE_OFF,
            "hint": self._hints_left,
        }.get(name, True)

    @property
    def _continue_label(self) -> str:
        if self._in_playground:
            return tr("keys.build-on")
        if self._returns_to_choice:
            return tr("tradeoff.choose-again")
        if self._returns_to_move:
            return tr("tradeoff.back-to-page")
        if not self._result.won:
            return tr("keys.play-it" if self._findings.watched else "keys.again")
        if self._ends_act:
            return tr("ending.key")
        return tr("keys.next-level" if self._next_level else "game.what-is-left")

    @property
    def _returns_to_choice(self) -> bool:
        return self.report.outcome == "lost" and not self._findings.is_plan_sound

    @property
    def _returns_to_move(self) -> bool:
        can_move = self._played is not None and bool(self._findings.level.moves.allow) and not self._findings.watched
        return can_move and self.report.outcome == "lost" and self._findings.is_plan_sound

    @property
    def _hints_left(self) -> bool:
        """Whether an unread hint remains. A three-star run gets none."""
        return self._result.stars < 3 and self._hints_shown < len(self.report.hints)

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        if action == "watch":  # otherwise its key shows a case
            return self.page is DebriefPage.TRADE_OFF and self._selected_play is not None
        if action == "play_on_servers":
            return bool(self._backend)
        return not (self._in_playground and action in LEVEL_ONLY_ACTIONS) and super().check_action(action, parameters)

    def action_continue(self) -> None:
        """Take the default next step: return to the choice or the move after a loss, and go on after a win."""
        if self._in_playground:
            self.dismiss()
        elif self._returns_to_choice:
            self.action_brief(following=False)
        elif self._played is not None and self._returns_to_move:
            first_moves = [Moment(at, 0) for at, _ in self._played.past.moves[:1]]
            self._play_on(self._played, Takeover(min([self._played.first_page_since(0), *first_moves])))
        elif not self._result.won:
            self.action_again()
        elif self._ends_act:
            self.post_message(OpenEnding())
        elif self._next_level:
            self.action_brief(following=True)
        else:
            self.post_message(GoHome())

    def action_brief(self, following: bool) -> None:
        """Open the briefing of the next level if `following`, otherwise of this one."""
        if self._next_level or not following:
            self.post_message(OpenBriefing(self._next_level if following else ""))

    def action_again(self, offer: int = 0, same_night: bool = False) -> None:
        """Retry on a new night or the same one. Choosing an `offer` by number always keeps the night."""
        offers = [entry.offer for entry in self.report.offers]
        if not offer:
            self._retry(self._result.offer, self._result.seed if same_night else "")
        elif offer <= len(offers) > 1:
            self._play_with(offers[offer - 1])

    def _play_with(self, offer: str) -> None:
        """Play the same night with an offer. One with settings goes to the choice page first, which shows them."""
        level, campaign = self._findings.level, self.game.campaign
        if plan_knobs(configure_run(level, offer=offer)):
            campaign.request_level(level, "", self._result.seed)
            campaign.set_plan(offer, campaign.knobs(offer))
            self.post_message(OpenBriefing())
        else:
            self._retry(offer, self._result.seed)

    def _retry(self, offer: str, seed: str = "") -> None:
        self.post_message(StartShift(offer, seed=seed, lesson=self._lesson))

    @property
    def _lesson(self) -> str:
        """The lesson that a loss passes on to the next attempt; empty after a win."""
        lines = self.report.summary
        return "" if lines is None or self._result.won else self.report.cause or lines.happened

    def action_causes(self) -> None:
        if self.report.other_causes:
            self.app.push_screen(CauseOutcomesScreen(self._findings.with_each_cause, rewound=self.report.rewound))

    def action_case(self) -> None:
        """Open the example. On the details page it starts with the messages of the selected cause."""
        if self.page is DebriefPage.DETAILS and self.report.causes:
            self._show_messages()
        else:
            self.app.push_screen(CaseScreen(self._findings, self._show_messages))

    def action_what_if(self) -> None:
        """Open the what-if on the selected play, or else on the player's decision with most to gain."""
        what_if, selected = self._findings.open_what_if(), self._selected_play
        if selected is None:
            what_if.start_from(what_if.own, self._findings.mistake_row)
        else:
            what_if.start_from(selected.choices)
        self._selected_play = None  # new points may push it off the list
        self._what_if = WhatIfScreen(what_if, self._findings.measured, self._play_on)
        self.app.push_screen(self._what_if, lambda _: self._select_play(0))

    def action_watch(self) -> None:
        if self._selected_play is not None:
            watch_run(self, RewindableRun.of(self._findings.level, self._selected_play.choices), 0, self._play_on)

    def _play_on(self, played: PlayedRun, takeover: Takeover) -> None:
        """Resume a run. Only the player's own can be resumed tentatively, to come back here without a move."""
        self.post_message(ResumeRun(played, takeover, is_other_run=played is not self._played))

    def action_hint(self) -> None:
        if self._hints_left:
            self._hints_shown += 1
            self._show_page(DebriefPage.SUMMARY)

    def _show_page(self, page: DebriefPage) -> None:
        self.body.scroll_home(animate=False)
        self.page = page
        self.repaint()
        if page is not DebriefPage.DETAILS:
            self._before_details = page

    def action_summary(self) -> None:
        self._show_page(self._pages[0] if self.page is DebriefPage.SUMMARY else DebriefPage.SUMMARY)

    def action_details(self) -> None:
        self._show_page(self._before_details if self.page is DebriefPage.DETAILS else DebriefPage.DETAILS)

    def action_next_page(self) -> None:
        self._show_page(self._pages[(self._pages.index(self.page) + 1) % len(self._pages)])

    @property
    def _has_rows(self) -> bool:
        if self.page is DebriefPage.TRADE_OFF:
            return bool(self._findings.trade_off.listed)
        return self.page is DebriefPage.DETAILS and bool(self.report.causes)

    @property
    def _selected_cause(self) -> int:
        """The index of the selected cause; by default the worst one."""
        return self.report.worst_cause_index if self._selected is None else self._selected

    def action_select(self, delta: int) -> None:
        """Select another play or cause, or scroll a page that has none."""
        if not self._has_rows:
            self.action_scroll_lines(delta)
        elif self.page is DebriefPage.DETAILS:
            self._selected = max(0, min(len(self.report.causes) - 1, self._selected_cause + delta))
            self._update()
        else:
            rows = self._findings.trade_off.rows
            self._select_play((rows.index(self._selected_play) if self._selected_play in rows else 0) + delta)

    def _select_play(self, row: int) -> None:
        """The player's own run, in the first row, stands for no selection."""
        rows = self._findings.trade_off.rows
        self._selected_play = rows[row % len(rows)] if row % len(rows) else None
        self._update()
        self.run_worker(self._load_outcomes(), exit_on_error=False)

    def on_option_list_option_selected(self, event: OptionList.OptionSelected) -> None:
        if isinstance(self._shown, DetailsPage) and event.option_list.id == "causes":
            self._selected = self._shown.cause_at(event.option_index)
            self._update()
        elif event.option_list.id == "plays":
            self._select_play(event.option_index)

    def _show_messages(self) -> None:
        screen = SequenceScreen(self.report, self._selected_cause, self._findings.sequences)

        def on_close(_: None) -> None:
            """Select the cause that was viewed last."""
            self._selected = screen.cause_index
            self._update()

        self.app.push_screen(screen, on_close)

    def action_look_back(self, begin: Moment | None = None) -> None:
        """Open the look-back screen, by default at the decisive move, or else at the blamed cause's first page."""
        if self._played is None:
            return
        played, at = self._played, self._findings.mistake_us
        begin = begin or (None if at is None else played.past.moment(at))
        screen = played.look_back_screen(self.game, begin or played.first_page_since(self._findings.cause_start_us))

        def go_on(_: None) -> None:
            if screen.takeover is not None:
                self.post_message(ResumeRun(played, screen.takeover))

        self.app.push_screen(screen, go_on)

    def action_compare_runs(self) -> None:
        if (old := self._race.rival_run) is not None:
            self.app.push_screen(ComparisonScreen(lambda: self._findings.compare_runs(old, self._race.name)))

    def action_play_on_servers(self) -> None:
        self.post_message(PlanOnServers(self._backend, self._result.offer, self._result.seed))

    def action_share(self) -> None:
        """Show the run's share code."""
        from capgame.tui.sharing.screens import share_screen

        went_back = None if self.report.watched else self.report.rewound  # nobody played a watched run
        self.app.push_screen(share_screen(self._findings.level, self._result, went_back))

    def action_back(self) -> None:
        """Go back one page, and from the first page leave."""
        if self.page is not self._pages[0]:
            self._show_page(self._before_details if self.page is DebriefPage.DETAILS else self._pages[0])
        elif self._in_playground:
            self.dismiss()
        else:
            self.post_message(GoHome())

    def handle_click(self, target: ClickTarget, clicks: int) -> None:  # noqa: ARG002 (one click is enough)
        kind, row = target
        if kind == "play":
            self._select_play(int(row))
