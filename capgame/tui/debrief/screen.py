"""The screen after a shift: the result, and behind it the details. It leads to the what-if, a case or a play.

The pages draw on other runs of the same night. Until the worker has played those, each page shows what is known.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable

from textual import events
from textual.app import ComposeResult
from textual.binding import Binding
from textual.widgets import OptionList

from capgame.analyses.plays import PlayPoint
from capgame.game.config import configure_run
from capgame.game.past import Moment, RewindableRun
from capgame.game.runs import ScoredRun
from capgame.game.scoring.budgets import RunOutcome
from capgame.i18n import punctuate, tr, tr_lazy, tr_prose
from capgame.levels.index import level_key
from capgame.levels.level import Level
from capgame.levels.nights import hides_cause
from capgame.render.actions import DETAILS, GO_ON, HINT, RETRY, RUN_PLAN, SHARE, SKIP, WATCH, WHAT_IF
from capgame.render.canvas import ClickTarget, Span
from capgame.render.debrief.figures import gain_text, title_text
from capgame.render.debrief.result import verdict_text
from capgame.render.flow import StyledText, join_styled
from capgame.tui.debrief.analysis import DebriefAnalysis
from capgame.tui.debrief.case_screen import CaseScreen
from capgame.tui.debrief.details_page import DetailsPage, DetailsState
from capgame.tui.debrief.examples import Examples
from capgame.tui.debrief.result_page import ResultPage
from capgame.tui.debrief.sequence_screen import SequenceScreen
from capgame.tui.debrief.what_if_screen import WhatIfScreen, watch_run
from capgame.tui.engine.extras import Extra, contain_errors
from capgame.tui.engine.scheduler import JobClient
from capgame.tui.lookback.played_run import PlayedRun
from capgame.tui.lookback.screen import Takeover
from capgame.tui.messages import GoHome, OpenBriefing, OpenEnding, PlanOnServers, ResumeRun, StartShift
from capgame.tui.preferences.keys import bind
from capgame.tui.progress.way_on import SIDE_LEVEL_KEYS, WayOn
from capgame.tui.widgets.text import Text
from capgame.tui.widgets.widget_screen import WidgetScreen
from capgame.views.briefing.plan import plan_knobs
from capgame.views.debrief.verdict import needs_another_choice
from capgame.views.debrief.view import DebriefView

LEVEL_ONLY_ACTIONS = frozenset(
    {"again", "brief", "choose_again", "details", "hint", "look_back", "retry", "same_night", "share", "what_if"}
)


class DebriefScreen(WidgetScreen):
    """The debrief of one run.

    `in_playground` disables the actions that need a saved level. `backend` names real servers to offer, if any.
    With `hindsight`, the player now knows a cause that the forecast left open, so this night would earn hollow stars.
    """

    BINDINGS = [
        bind(GO_ON, "continue", "debrief.go_on"),
        Binding(
            "s",
            "same_night",
            tr_lazy("game.same-night"),
            tooltip=tr_lazy("keyhelp.same-night"),
            id="debrief.same_night",
        ),
        bind(RETRY, "retry", "debrief.retry", aliases="s", tooltip=tr_lazy("keys.again-from-0-00")),
        Binding("a", "again", tr_lazy("tradeoff.another-night"), id="debrief.again"),
        bind(WHAT_IF, "what_if", "debrief.what_if", aliases="i", tooltip=tr_lazy("whatif.help")),
        bind(WATCH, "watch", "debrief.watch", tooltip=tr_lazy("keyhelp.watch-play")),
        bind(WATCH, "case", "debrief.case", aliases="o", tooltip=tr_lazy("case.key")),
        Binding("m", "messages", tr_lazy("case.key-messages"), id="debrief.messages"),
        Binding("left,backspace", "look_back", tr_lazy("keys.go-back-into-it"), id="debrief.look_back"),
        Binding("p", "choose_again", tr_lazy("tradeoff.choose-again"), id="debrief.plan"),
        Binding("n", "brief(True)", tr_lazy("keys.next-level-anyway"), id="debrief.next"),
        *(
            Binding(key, f"side_level({index})", tr_lazy("result.key-side"), show=False, id=f"debrief.side{index + 1}")
            for index, key in enumerate(SIDE_LEVEL_KEYS)
        ),
        Binding("r", "play_on_servers", tr_lazy("servers.offer-key"), id="debrief.servers"),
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
        bind(DETAILS, "details", "debrief.details", aliases="e,tab"),
        bind(HINT, "hint", "debrief.hint"),
        bind(SHARE, "share", "debrief.share", tooltip=tr_lazy("keyhelp.share")),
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
        onward: WayOn | None = None,
        played: PlayedRun | None = None,
        in_playground: bool = False,
        backend: str = "",
        hindsight: bool = False,
    ) -> None:
        super().__init__()
        self.use_words(analysis.run.level.words)
        self._played, self._backend = played, backend
        self._hindsight = hindsight
        self._findings, self._result = analysis, analysis.result
        self._onward, self._in_playground = onward or WayOn(), in_playground
        self._selected = 0
        self._row = 0  # the player's own run stands for no selection
        self._hints_shown, self._asked_for_lesson = 0, False
        self._page: ResultPage | DetailsPage | None = None
        self._absorbs_enter = played is not None and played.skipped_with_enter
        self._what_if: WhatIfScreen | None = None
        self.shows_details = in_playground  # the playground has no promises and no offers to compare

    @property
    def report(self) -> DebriefView:
        return self._findings.report

    def page_title(self) -> StyledText:
        return title_text(self.report, with_offer=self.shows_details)

    def title_note(self) -> StyledText:
        if not self.report.is_finished:
            return Span(f"{tr('screens.not-counted')} {self.report.score}", "muted")
        if self.shows_details:
            return verdict_text(self.report)
        if self._in_drill:
            return Span(tr("drill.one-row", cause=self._result.cause), "muted")
        if self.report.forced_cause:
            return Span(tr("drill.not-a-score", cause=self.report.forced_cause), "muted")
        return gain_text(self.report, self._findings.last_score)

    def compose_body(self) -> ComposeResult:
        self._page = (
            DetailsPage(self.report, lesson_first=self._asked_for_lesson) if self.shows_details else ResultPage()
        )
        self._show()
        yield from self._page.compose()
        if self._hindsight and not self.shows_details:
            same_night = self.hint_text("s", tr("game.same-night"))
            yield Text(join_styled("  ", (same_night, Span(tr("verdict.hollow-on-replay"), "muted"))))
        if self._side_levels and not self.shows_details:
            titles = [tr_prose(level.title) for level in self._side_levels]
            hints = map(self.hint_text, SIDE_LEVEL_KEYS, titles, strict=False)
            yield Text(join_styled("  ", (Span(tr("result.side-levels"), "muted"), *hints)))

    @property
    def _in_drill(self) -> bool:
        """Whether the shift was one scenario of a drill, so that every way on leads back to its table."""
        return self._findings.run.loaded_level.drill

    @property
    def _side_levels(self) -> tuple[Level, ...]:
        return self._onward.side_levels if self._result.won else ()

    def on_mount(self) -> None:
        self._load()

    async def on_key(self, event: events.Key) -> None:
        """Drop a key that skips through a shift, because it is easily pressed once too often."""
        key = self.resolve_key(event.key)
        if key in (SKIP.key, RUN_PLAN.key) and not self.shows_details:
            event.stop().prevent_default()
            return
        is_extra_enter = self._absorbs_enter and key == "enter"
        self._absorbs_enter = False
        if is_extra_enter:
            event.stop().prevent_default()
            self.show_key_notice(tr("terminal.extra-enter"))
        else:
            await super().on_key(event)

    def on_mouse_down(self) -> None:
        self._absorbs_enter = False  # a click on Enter's hint is meant for this screen

    def retranslate(self) -> None:
        """Rebuild the analysis in the new language. The checkers' messages keep their original language."""
        self._findings.retranslate()
        self.repaint()
        self._load()

    def _load(self) -> None:
        """Start the analysis in the background, and update the screen after each step.

        The result comes first. What follows is for the details and the what-if, and doesn't change it.
        """

        analysis = self._findings

        async def take(step: Callable[[JobClient], Awaitable[None]]) -> None:
            if self._in_playground:  # it has nothing to compare a run with
                return
            await step(self.jobs)
            self._update()
            if self._what_if is not None:
                self._what_if.follow_analysis()

        async def load() -> None:
            await asyncio.gather(analysis.load_account(self.jobs, self._update), take(analysis.load_rows))
            await take(analysis.load_luck)
            await take(analysis.load_advice)

        self.run_worker(load(), group="analysis", exclusive=True, exit_on_error=False)
        self._load_other_causes()

    def _load_other_causes(self) -> None:
        async def load() -> None:
            await self._findings.load_other_causes(self.jobs)
            self._update()

        if self.shows_details:
            self.run_worker(load(), exit_on_error=False)

    def layout_changed(self) -> None:
        self._update()

    def _update(self) -> None:
        with contain_errors(Extra.PAGE):
            self._show()
        self.repaint_frame()

    def _show(self) -> None:
        analysis, view = self._findings, self._findings.trade_off
        if isinstance(self._page, ResultPage):
            self._page.show(self.report, view, analysis.table, analysis.outcome, self._row)
        elif self._page is not None:
            state = DetailsState(
                self.report, view, analysis.other_causes, analysis.is_revealed or self._in_playground,
                self._selected_item, self._hints_shown,
            )  # fmt: skip
            self._page.show(state)

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        """Hint at the likely next steps and the ways to look further. The help has the rest."""
        name, hint = str(binding.id).removeprefix("debrief."), super().key_hint(binding)
        if hint is None or not (name in self._hinted or name.startswith("page.")):
            return None
        labels = {
            "go_on": self._continue_label,
            "what_if": tr("result.key-reveal") if self._offers_better_play else hint[1],
            "plan": self._choose_again_label,
            "watch": tr("result.key-watch-play"),
            "servers": tr("servers.offer", backend=self._backend),
            "down": tr("keys.cause" if self.report.items else "keys.scroll"),
            "hint": hint[1] if self._hints_left else tr("tradeoff.show-lesson"),
        }
        return hint[0], labels.get(name, hint[1])

    @property
    def _hinted(self) -> tuple[str, ...]:
        """The names of the bindings that the footer shows on the current page."""
        if self.shows_details:
            return "down", "case", "messages", "hint", "servers", "back", "help"
        if self._selected_play is not None:
            return "go_on", "what_if", "watch", "help"
        if self._in_drill:
            return "go_on", "retry", "what_if", "case", "details", "help"
        enter_retries = self._returns_to_move and not self._hides_cause
        first_step = "retry" if enter_retries else "go_on"
        extra = "servers" if self._backend else "case"
        if not self._has_placement:
            return first_step, self._second_step, "what_if", extra, "details", "help"
        if self._result.stars == 3:  # the second step is then not the way to the design
            extra = "plan"
        return first_step, self._second_step, "what_if", "share", extra, "details", "help"

    @property
    def _second_step(self) -> str:
        """The name of the binding to suggest as the second way on: to play again, change the plan, or share the run."""
        if self._result.won and self._result.stars == 3:
            if self._hindsight:  # another try could not earn the crown
                return "share"
            same_night = "same_night" if self._hides_cause else "retry"
            return same_night if self._result.moves and not self._findings.trade_off.distinction else "share"
        if self._has_placement and not self._returns_to_choice:
            return "plan"
        if self._is_spoiled or self._returns_to_choice:  # Enter leads back to the page or the choice
            return "retry"
        return "plan" if self._returns_to_move or needs_another_choice(self._findings.trade_off) else "retry"

    @property
    def _has_placement(self) -> bool:
        return self._findings.run.level.placement is not None

    @property
    def _choose_again_label(self) -> str:
        return tr("placement.key-redesign" if self._has_placement else "tradeoff.choose-again")

    @property
    def _hides_cause(self) -> bool:
        """Whether a retry gets another night."""
        return self._hindsight or hides_cause(self._findings.run.level)

    @property
    def _is_spoiled(self) -> bool:
        """Whether the result has revealed a cause that the player was meant to find."""
        return bool(self.report.cause) and self.report.is_finished and not self._findings.run.level.forecast

    @property
    def _selected_play(self) -> PlayPoint | None:
        return self._findings.table.rows[self._row].play if self._row and not self.shows_details else None

    @property
    def _offers_better_play(self) -> bool:
        """Whether the what-if's key reads "show me how". It doesn't on the row of a play that is no better."""
        selected = self._selected_play
        if selected is not None and not selected.clearly_outscores(self._findings.trade_off.yours):
            return False
        return self._findings.hides_better_play

    @property
    def _selected_offer(self) -> str:
        """Empty also for a rival's offer that the player has yet to unlock."""
        return self._playable_offer(self._selected_play)

    def _playable_offer(self, play: PlayPoint | None) -> str:
        return play.choices.offer if play and play.choices.offer in self.game.campaign.unlocked else ""

    @property
    def _continue_label(self) -> str:
        """The footer's label for Enter, which says where it leads from this result."""
        if self._in_playground:
            return tr("keys.build-on")
        if self._selected_offer and (play := self._selected_play):
            return self._mark_if_hollow(tr("result.key-play", offer=play.name))
        if self._in_drill:
            return str(self._onward.label)
        if self._returns_to_choice:
            return self._choose_again_label
        if self._returns_to_move:
            return self._return_label
        if not self._result.won and self._findings.watched and self.game.campaign.requested_night:
            return self._mark_if_hollow(tr("keys.play-it"))  # watching has not used up the request
        if not self._result.won:
            return tr("keys.play-it" if self._findings.watched else "tradeoff.another-night")
        return str(self._onward.label)

    @property
    def _return_label(self) -> str:
        """The label for Enter after a loss with a sound plan."""
        if self._is_spoiled:
            return self._mark_if_hollow(tr("tradeoff.back-to-page"))
        return tr("tradeoff.another-night" if self._hindsight else "game.same-night")

    def _mark_if_hollow(self, label: str) -> str:
        return tr("verdict.hollow-label", label=label) if self._hindsight else label

    @property
    def _returns_to_choice(self) -> bool:
        return self.report.outcome == RunOutcome.LOST and not self._findings.is_plan_sound

    @property
    def _returns_to_move(self) -> bool:
        can_move = (
            self._played is not None and bool(self._findings.run.level.moves.allow) and not self._findings.watched
        )
        return can_move and self.report.outcome == RunOutcome.LOST and self._findings.is_plan_sound

    @property
    def _hints_left(self) -> bool:
        """Whether an unread hint remains. A three-star run gets none."""
        return self._result.stars < 3 and self._hints_shown < len(self.report.hints)

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        if action == "watch":  # otherwise its key shows a case
            return self._selected_play is not None
        if action == "hint" and not self._hints_left and (self._findings.is_revealed or not self.report.is_finished):
            return False
        if action == "same_night" and not self._hides_cause:  # its key is then an alias of the retry
            return False
        if action == "again" and not parameters and self._in_drill:  # it has only one night
            return False
        if action == "messages" and not (self.shows_details and self.report.items):
            return False
        if action == "side_level":
            return parameters[0] in range(len(self._side_levels))
        if action == "play_on_servers":
            return bool(self._backend)
        return not (self._in_playground and action in LEVEL_ONLY_ACTIONS) and super().check_action(action, parameters)

    def action_continue(self) -> None:
        """Play the selected strategy, or else return to the choice or the move after a loss, and go on after a win."""
        if self._in_playground:
            self.dismiss()
        elif offer := self._selected_offer:
            self._adopt_selected_design()
            self._play_with(offer)
        elif self._in_drill or self._returns_to_choice:
            self.action_choose_again()
        elif self._played is not None and self._returns_to_move and self._is_spoiled:
            first_moves = [Moment(at, 0) for at, _ in self._played.past.moves[:1]]
            self._play_on(self._played, Takeover(min([self._played.first_page_since(0), *first_moves])))
        elif self._returns_to_move:
            self.action_again(same_night=not self._hindsight)
        elif not self._result.won:
            self.action_again()
        elif self._onward.ends_act:
            self.post_message(OpenEnding())
        elif self._onward.next_level:
            self.action_brief(following=True)
        else:
            self.post_message(GoHome())

    def _adopt_selected_design(self) -> None:
        """Take over the design of the selected row, if the row shows it."""
        play = self._selected_play
        if play is not None and play.design is not None and not self._findings.table.rows[self._row].hides_design:
            other = ScoredRun(self._findings.run.loaded_level, play.result)
            self.game.campaign.set_plan(play.choices.offer, other.plan_knobs)

    def action_choose_again(self) -> None:
        """Stay on the night that the rows are about, unless the result has revealed its cause."""
        is_worth_keeping = self._has_placement or not (self._is_spoiled or self._findings.watched)
        if is_worth_keeping and not self._hindsight:
            self.game.campaign.request_level(self._findings.run.loaded_level, "", self._result.seed)
        self.action_brief(following=False)

    def action_brief(self, following: bool) -> None:
        """Open the briefing of the next level if `following`, otherwise of this one."""
        if self._onward.next_level or not following:
            self.post_message(OpenBriefing(self._onward.next_level if following else ""))

    def action_side_level(self, index: int) -> None:
        self.post_message(OpenBriefing(level_key(self._side_levels[index])))

    def action_retry(self) -> None:
        """Retry as during the shift: on the same night, or on another if its cause was not announced."""
        self.action_again(same_night=not self._hides_cause)

    def action_same_night(self) -> None:
        self.action_again(same_night=True)

    def action_again(self, offer: int = 0, same_night: bool = False) -> None:
        """Retry on a new night or the same one. Choosing an `offer` by number always keeps the night."""
        offers = [entry.offer for entry in self.report.offers]
        if not offer:
            self._retry(self._result.offer, self._result.seed if same_night else "")
        elif offer <= len(offers):
            play = next((row.play for row in self._findings.table.others if row.key == str(offer)), None)
            self._play_with(self._playable_offer(play) or offers[offer - 1])

    def _play_with(self, offer: str) -> None:
        """Play the same night with an offer. One with settings goes to the choice page first, which shows them."""
        level, campaign = self._findings.run.loaded_level, self.game.campaign
        if self._has_placement or plan_knobs(configure_run(level, offer=offer)):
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
        if self._result.won:
            return ""
        if self.report.cause or self.report.is_account_pending or not self.report.items:
            return self.report.cause
        return punctuate("{}.", self.report.items[0].heading)

    def action_case(self) -> None:
        """Play an example of the selected item. The result lists no free items, so only the details select those."""
        is_selected = self.shows_details or self._selected_item > 0
        examples = Examples(self._findings, self._selected_item if is_selected else None, with_rivals=True)
        self.app.push_screen(CaseScreen(examples), lambda _: self._follow(examples))

    def action_messages(self) -> None:
        examples = Examples(self._findings, self._selected_item)
        self.app.push_screen(SequenceScreen(examples), lambda _: self._follow(examples))

    def _follow(self, examples: Examples) -> None:
        """Move the selection in the details to the item that was viewed last."""
        items = self._findings.account.items
        if self.shows_details and examples.current and examples.current.source in items:
            self._selected = items.index(examples.current.source)
            self._update()

    def action_what_if(self) -> None:
        """Open the what-if on the selected play, or else on the player's decision with most to gain.

        If the key reads "show me how", open it on the list of plays, at a better one.
        """
        shows_how = self._offers_better_play  # opening the what-if changes this
        what_if, selected = self._findings.open_what_if(), self._selected_play
        if selected is None:
            what_if.start_from(what_if.own, self._findings.mistake_row)
        else:
            what_if.start_from(selected.choices)
        self._what_if = WhatIfScreen(what_if, self._findings.measured, self._play_on, analysis=self._findings)
        if shows_how:
            self._what_if.open_on_better_play(selected)
        self.app.push_screen(self._what_if, lambda _: self._select_row(0))

    def action_watch(self) -> None:
        if self._selected_play is not None:
            other = self._findings.run.planned.with_choices(self._selected_play.choices)
            watch_run(self, RewindableRun.of(other), 0, self._play_on)

    def _play_on(self, played: PlayedRun, takeover: Takeover) -> None:
        """Resume a run. Only the player's own can be resumed tentatively, to come back here without a move."""
        self.post_message(ResumeRun(played, takeover, is_other_run=played is not self._played))

    def action_hint(self) -> None:
        """Show the next hint, and after the last one the lesson."""
        if self._hints_left:
            self._hints_shown += 1
        else:
            self._findings.is_revealed = self._asked_for_lesson = True
        self._show_page(details=True)

    def _show_page(self, *, details: bool) -> None:
        self.body.scroll_home(animate=False)
        self.shows_details = details
        self.repaint()
        self._load_other_causes()

    def action_details(self) -> None:
        self._show_page(details=not self.shows_details)

    @property
    def _selected_item(self) -> int:
        """The index of the selected item. The list may have become shorter when its causes came in."""
        return self._selected if self._selected < len(self.report.items) else 0

    def action_select(self, delta: int) -> None:
        """Select another row or item, or scroll beyond the last item."""
        if not self.shows_details:
            self._select_row(self._row + delta)
        elif 0 <= self._selected_item + delta < len(self.report.items):
            self._selected = self._selected_item + delta
            self._update()
        else:
            self.action_scroll_lines(delta)

    def _select_row(self, row: int) -> None:
        self._row = 0 if self._findings.trade_off.pending else row % len(self._findings.table.rows)  # rows may yet move
        self._update()

    def on_option_list_option_selected(self, event: OptionList.OptionSelected) -> None:
        if isinstance(self._page, DetailsPage):
            self._selected = event.option_index
            self._update()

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

    def action_play_on_servers(self) -> None:
        self.post_message(PlanOnServers(self._backend, self._result.offer, self._result.seed))

    def action_share(self) -> None:
        """Show the run's share code."""
        from capgame.tui.sharing.screens import share_screen

        self.app.push_screen(share_screen(self._findings.run, self._went_back))

    @property
    def has_digest(self) -> bool:
        """Whether the run can be shared without being played again."""
        return bool(self._result.digest)

    def share_code(self) -> str:
        """Return the code that the share page first shows. Raises BadInput if the run is too large for one."""
        from capgame.levels.answers import without_answers
        from capgame.records.share_code import encode_run

        challenge = without_answers(self._findings.run.loaded_level)
        return encode_run(ScoredRun(challenge, self._result), self._went_back)

    @property
    def _went_back(self) -> bool | None:
        return None if self.report.watched else self.report.rewound  # nobody played a watched run

    def action_back(self) -> None:
        """Close the details, then drop the selection, then leave."""
        if self._in_playground:
            self.dismiss()
        elif self.shows_details:
            self._show_page(details=False)
        elif self._row:
            self._select_row(0)
        elif self._in_drill:
            self.post_message(OpenBriefing())
        else:
            self.post_message(GoHome())

    def handle_click(self, target: ClickTarget, clicks: int) -> None:  # noqa: ARG002 (one click is enough)
        """Select a row. A second click plays its strategy. A click on an item plays its example."""
        kind, row = target
        if kind == "row" and int(row) == self._row and self._selected_offer:
            self.action_continue()
        elif kind == "row":
            self._select_row(int(row))
        elif kind == "item":
            self._selected = int(row)
            self.action_case()
