"""The debrief screen, with pages for the trade-off, a summary and the details.

The pages draw on other runs of the same night. Until the worker has played those, each page shows what is known.
"""

from __future__ import annotations

from enum import Enum
from functools import partial

from textual.app import ComposeResult
from textual.binding import Binding

from capgame.i18n import tr, tr_lazy
from capgame.render.canvas import Canvas, ClickTarget
from capgame.render.debrief.comparison import draw_cause_outcomes_page
from capgame.render.debrief.details import draw_debrief_details
from capgame.render.debrief.summary import draw_summary
from capgame.render.debrief.trade_off import draw_trade_off
from capgame.rewind.past import Moment, RewindableRun
from capgame.rewind.race import Race
from capgame.tui.debrief.analysis import DebriefAnalysis
from capgame.tui.debrief.case_screen import CaseScreen
from capgame.tui.debrief.detail_screens import ComparisonScreen, SequenceScreen
from capgame.tui.debrief.what_if_screen import WhatIfScreen, watch_run
from capgame.tui.lookback.played_run import PlayedRun
from capgame.tui.lookback.screen import Takeover
from capgame.tui.messages import GoHome, OpenBriefing, OpenEnding, PlanOnServers, ResumeRun, StartShift
from capgame.tui.preferences.keys import BACK_KEY, HELP_KEY, HOME_KEY, SHARE_KEY, KeyHints
from capgame.tui.widgets.page_screen import PageScreen, ScreenSize
from capgame.tui.widgets.scroll_pane import ScrollPane
from capgame.tui.widgets.scrolling_page import ScrollingPageScreen
from capgame.views.debrief.plays import PlayPoint
from capgame.views.debrief.view import DebriefView

EXAMPLE_KEY = ("o", tr_lazy("case.key"))
COMMON_KEYS = (("d", tr_lazy("keys.details")), ("h", tr_lazy("keys.hint")), SHARE_KEY)
TRADE_OFF_KEYS = (("w", tr_lazy("tradeoff.what-happened")), *COMMON_KEYS, HOME_KEY, HELP_KEY)
SUMMARY_KEYS = (*COMMON_KEYS, HELP_KEY, BACK_KEY)
PLAYGROUND_KEYS = (EXAMPLE_KEY, ("d", tr_lazy("keys.details")), HELP_KEY, ("esc", tr_lazy("keys.build-on")))
LEVEL_ONLY_ACTIONS = frozenset({"again", "brief", "hint", "look_back", "compare_runs", "share", "what_if"})
COMPARE_KEY = ("b", tr_lazy("keys.both-runs"))
DETAILS_KEYS = (("↑↓", tr_lazy("keys.cause")), EXAMPLE_KEY, ("d", tr_lazy("keys.back")), SHARE_KEY, HELP_KEY)


class DebriefPage(Enum):
    TRADE_OFF = "trade-off"
    SUMMARY = "summary"
    DETAILS = "details"


class DebriefScreen(PageScreen, inherit_bindings=False):
    """The debrief of one run.

    `next_level` is the id of the level to continue with, if any. `planned` offers a way back to the briefing.
    `in_playground` disables the actions that need a saved level. `backend` names real servers to offer, if any.
    With `ends_act`, a win leads to the act's ending.
    """

    BINDINGS = [
        Binding("enter", "continue", tr_lazy("keys.resume"), id="debrief.go_on"),
        Binding("a", "again", tr_lazy("keys.again-another-night"), id="debrief.again"),
        Binding("s", "again(0, True)", tr_lazy("keys.the-same-night-again"), id="debrief.same_night"),
        Binding("n", "brief(True)", tr_lazy("keys.next-level"), id="debrief.next"),
        Binding("p", "brief(False)", tr_lazy("keys.plan"), id="debrief.plan"),
        Binding("h", "hint", tr_lazy("keys.a-hint"), id="debrief.hint"),
        Binding("w", "summary", tr_lazy("tradeoff.what-happened"), id="debrief.summary"),
        Binding("tab", "next_page", tr_lazy("chooser.next-page"), id="debrief.page"),
        Binding("d", "details", tr_lazy("keys.details"), id="debrief.details"),
        Binding("up,k", "select(-1)", tr_lazy("keys.previous-cause"), id="debrief.up"),
        Binding("down,j", "select(1)", tr_lazy("keys.next-cause"), id="debrief.down"),
        *(
            Binding(str(n), f"again({n})", tr_lazy("game.with-strategy-n", n=n), id=f"debrief.offer{n}")
            for n in range(1, 10)
        ),
        Binding("left", "look_back", tr_lazy("keys.go-back-into-it"), id="debrief.look_back"),
        Binding("b", "compare_runs", tr_lazy("keys.compare-with-the-old-run"), id="debrief.both"),
        Binding("i", "what_if", tr_lazy("whatif.key"), id="debrief.what_if"),
        Binding("v", "watch", tr_lazy("keys.watch"), id="debrief.watch"),
        Binding("o", "case", tr_lazy("case.key"), id="debrief.case"),
        Binding("c", "causes", tr_lazy("keys.other-causes"), id="debrief.causes"),
        Binding("r", "play_on_servers", tr_lazy("servers.offer-key"), id="debrief.servers"),
        Binding("y", "share", tr_lazy("keys.share"), id="debrief.share"),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="debrief.help"),
        Binding("escape", "back", tr_lazy("keys.back"), id="debrief.back"),
    ]

    def __init__(
        self,
        analysis: DebriefAnalysis,
        *,
        next_level: str = "",
        planned: bool = True,
        played: PlayedRun | None = None,
        in_playground: bool = False,
        backend: str = "",
        ends_act: bool = False,
    ) -> None:
        super().__init__()
        self._played, self._backend, self._ends_act = played, backend, ends_act
        self._race = Race() if played is None else played.race
        self._findings, self._result = analysis, analysis.result
        self._next_level, self._planned, self._in_playground = next_level, planned, in_playground
        self._selected: int | None = None
        self._selected_play: PlayPoint | None = None
        self._hints_shown = 0
        self._pane = ScrollPane()
        # The playground has no promises and no offers to compare.
        self._pages = [page for page in DebriefPage if not (in_playground and page is DebriefPage.TRADE_OFF)]
        self.page = self._before_details = self._pages[0]

    @property
    def report(self) -> DebriefView:
        return self._findings.report

    def compose(self) -> ComposeResult:
        yield from super().compose()
        yield self._pane

    def on_mount(self) -> None:
        async def load() -> None:
            if DebriefPage.TRADE_OFF in self._pages:
                await self._findings.load_trade_off(self.repaint)
            await self._findings.load_summary()
            self.repaint()

        self.run_worker(load(), exit_on_error=False)

    def retranslate(self) -> None:
        """Rebuild the analysis in the new language. The checkers' messages keep their original language."""
        self._findings.retranslate()
        self.on_mount()

    def paint(self, size: ScreenSize) -> Canvas:
        canvas = self._draw_page(size)
        self._pane.show(canvas.scroll_region)
        return canvas

    def _draw_page(self, size: ScreenSize) -> Canvas:
        if self.page is DebriefPage.DETAILS:
            render_state = self.render_state((*self._next_step_keys()[:1], *DETAILS_KEYS))
            return draw_debrief_details(size, self.report, render_state, self._selected)
        page_keys: KeyHints
        if self.page is DebriefPage.TRADE_OFF:
            page_keys = (*self._frontier_keys(), *TRADE_OFF_KEYS)
        else:
            page_keys = PLAYGROUND_KEYS if self._in_playground else SUMMARY_KEYS
        keys = tuple(key for key in page_keys if key[0] != "h" or self._hints_left)
        if self._backend:
            keys = (("r", tr("servers.offer", backend=self._backend)), *keys)
        if self._race.rival_run is not None:
            keys = (COMPARE_KEY, *keys)
        if self.page is DebriefPage.TRADE_OFF:
            return draw_trade_off(
                size,
                self.report,
                self._findings.trade_off,
                self.render_state(keys),
                choices=self._next_step_keys(),
                selected=self._selected_play,
            )
        if self.report.other_causes:
            keys = (("c", tr("verdict.causes-key")), *keys)
        return draw_summary(
            size,
            self.report,
            self.render_state(keys),
            choices=self._next_step_keys(),
            hints=self._hints_shown,
            advice=self._findings.trade_off.advice,
        )

    def _frontier_keys(self) -> KeyHints:
        if self._selected_play is not None and self._findings.trade_off.reveals_plays:
            return (("v", tr("keys.watch")),)
        return (("↑↓", tr("balance.select-key")),) if self._findings.trade_off.others else ()

    def _next_step_keys(self) -> KeyHints:
        """Return the keys for what to do next, the most likely first. The help lists the other ways to play again."""
        if self._in_playground:
            return (("↵", tr_lazy("keys.build-on")),)
        keys = [("↵", self._continue_label), ("i", tr("whatif.key")), EXAMPLE_KEY]
        if self._returns_to_move:
            keys.append(("s", tr("tradeoff.retry-this-night")))
        elif self._played is not None and self._findings.level.moves.allow and self._result.stars < 3:
            keys.append(("←", tr("keys.go-back-into-it")))
        if self._planned and self._findings.level.plan_knobs and not self._returns_to_choice:
            keys.append(("p", tr("tradeoff.choose-again")))
        if self._next_level and not self._result.won:
            keys.append(("n", tr("keys.next-level")))
        return tuple(keys)

    @property
    def _continue_label(self) -> str:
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
            self._retry(offers[offer - 1], self._result.seed)

    def _retry(self, offer: str, seed: str = "") -> None:
        self.post_message(StartShift(offer, seed=seed, lesson=self._lesson))

    @property
    def _lesson(self) -> str:
        """The lesson that a loss passes on to the next attempt; empty after a win."""
        lines = self.report.summary
        return "" if lines is None or self._result.won else self.report.cause or lines.happened

    def action_causes(self) -> None:
        """Show how the same moves fare against every possible cause of the page."""

        async def fill(screen: ScrollingPageScreen) -> None:
            results = await self._findings.with_each_cause()
            screen.show(title, partial(draw_cause_outcomes_page, results or (), rewound=self.report.rewound))

        title = tr("verdict.causes-title")
        if self.report.other_causes:
            self.app.push_screen(ScrollingPageScreen("causes", title, partial(draw_cause_outcomes_page, None), fill))

    def action_case(self) -> None:
        """Open the example. On the details page it starts with the messages of the selected cause."""
        if self.page is DebriefPage.DETAILS and self.report.causes:
            self._show_messages()
        else:
            self.app.push_screen(CaseScreen(self._findings, self._show_messages))

    def action_what_if(self) -> None:
        what_if = self._findings.open_what_if()
        if self._selected_play is not None:
            what_if.start_from(self._selected_play.choices)
        self._selected_play = None  # new points may push it off the list
        self.app.push_screen(WhatIfScreen(what_if, self._findings.measured, self._play_on), lambda _: self.repaint())

    def action_watch(self) -> None:
        if self._selected_play is not None and self._findings.trade_off.reveals_plays:
            watch_run(self, RewindableRun.of(self._findings.level, self._selected_play.choices), 0, self._play_on)
        else:
            self.notify(tr("whatif.watch-needs"), markup=False)

    def _play_on(self, played: PlayedRun, takeover: Takeover) -> None:
        """Resume a run. Only the player's own can be resumed tentatively, to come back here without a move."""
        self.post_message(ResumeRun(played, takeover, is_other_run=played is not self._played))

    def action_hint(self) -> None:
        if self._hints_left:
            self._hints_shown += 1
            self._show_page(DebriefPage.SUMMARY)

    def _show_page(self, page: DebriefPage) -> None:
        self._pane.scroll_home(animate=False)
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
    def _selected_cause(self) -> int:
        """The index of the selected cause; by default the worst one."""
        return self.report.worst_cause_index if self._selected is None else self._selected

    def action_select(self, delta: int) -> None:
        """Select another play or cause, or scroll the summary."""
        if self.page is DebriefPage.SUMMARY:
            self._pane.scroll_relative(y=3 * delta, animate=False)
        elif self.page is DebriefPage.DETAILS:
            self._selected = max(0, min(len(self.report.causes) - 1, self._selected_cause + delta))
        else:
            plays = [None, *self._findings.trade_off.listed]
            index = plays.index(self._selected_play) if self._selected_play in plays else 0
            self._selected_play = plays[(index + delta) % len(plays)]
        self.repaint()

    def _show_messages(self) -> None:
        screen = SequenceScreen(self.report, self._selected_cause, self._findings.sequences)

        def on_close(_: None) -> None:
            """Select the cause that was viewed last."""
            self._selected = screen.cause_index
            self.repaint()

        self.app.push_screen(screen, on_close)

    def action_look_back(self, begin: Moment | None = None) -> None:
        """Open the look-back screen, by default at the first page of the blamed cause."""
        if self._played is None:
            return
        played = self._played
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
        kind, name = target
        if kind == "offer":
            self._retry(name, self._result.seed)
        elif kind == "play" and int(name) < len(self._findings.trade_off.listed):
            self._selected_play = self._findings.trade_off.listed[int(name)]
            self.repaint()
        elif kind == "cause":
            self._selected = int(name)
            self.repaint()
