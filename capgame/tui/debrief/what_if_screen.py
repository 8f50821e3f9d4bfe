"""The what-if screen. Both worker processes measure its points while it is on top; keys never wait for them."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Sequence

from textual import events
from textual.app import ComposeResult
from textual.binding import Binding
from textual.containers import Horizontal, Vertical
from textual.widgets import OptionList

from capgame.analyses.measuring import branch_job, play_job
from capgame.analyses.plays import PlayPoint
from capgame.analyses.what_if import DecisionKind, WhatIf
from capgame.game.decisions import describe_timed_move
from capgame.game.headless import RunChoices
from capgame.game.past import Moment, RewindableRun
from capgame.game.runs import PlannedRun
from capgame.i18n import join_names, join_sentences, tr, tr_lazy
from capgame.render.actions import WATCH
from capgame.render.canvas import Canvas, ClickTarget
from capgame.render.debrief import what_if as parts
from capgame.render.debrief.trade_off import draw_plays
from capgame.render.flow import StyledText
from capgame.tui.debrief.analysis import DebriefAnalysis
from capgame.tui.debrief.known_plays import KnownPlays
from capgame.tui.engine.extras import Extra, contain_errors
from capgame.tui.lookback.played_run import PlayedRun
from capgame.tui.lookback.screen import Takeover
from capgame.tui.preferences.keys import bind
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.game_screen import GameScreen
from capgame.tui.widgets.text import Text, heading
from capgame.tui.widgets.text_list import TextList
from capgame.tui.widgets.widget_screen import WidgetScreen
from capgame.values.units import SECOND_US

LEAD_IN_US = 2 * SECOND_US  # how long before a decision its run starts to play
DIAL_ACTIONS = ("turn", "nudge", "best")

PlayOn = Callable[[PlayedRun, Takeover], object]


class WhatIfScreen(WidgetScreen):
    """Adds its points to `measured`. `play_on` is called if the player takes over one of the runs.

    `faults` are listed above the decisions, for a player who has chosen them. The `analysis` of a level adds
    the decision with most to gain, and a table of known plays to start from.
    """

    WIDE_HINTS = frozenset(("whatif.best", "whatif.reset", "whatif.play_on"))
    BINDINGS = [
        Binding(
            "up,k",
            "select(-1)",
            tr_lazy("whatif.key-decision"),
            show=False,
            tooltip=tr_lazy("whatif.help-decision"),
            id="whatif.up",
        ),
        Binding(
            "down,j",
            "select(1)",
            tr_lazy("whatif.key-decision"),
            key_display="↑↓",
            tooltip=tr_lazy("whatif.help-decision"),
            id="whatif.down",
        ),
        Binding(
            "left",
            "turn(-1)",
            tr_lazy("whatif.key-turn"),
            show=False,
            tooltip=tr_lazy("whatif.help-turn"),
            id="whatif.left",
        ),
        Binding(
            "right",
            "turn(1)",
            tr_lazy("whatif.key-turn"),
            key_display="←→",
            tooltip=tr_lazy("whatif.help-turn"),
            id="whatif.right",
        ),
        Binding("home", "turn(-100000)", tr_lazy("keys.to-the-beginning"), show=False, id="whatif.first"),
        Binding("end", "turn(100000)", tr_lazy("keys.to-the-end"), show=False, id="whatif.last"),
        Binding(
            "comma",
            "nudge(-1)",
            tr_lazy("keys.a-second-back"),
            show=False,
            tooltip=tr_lazy("whatif.help-nudge"),
            id="whatif.sooner",
        ),
        Binding(
            "full_stop",
            "nudge(1)",
            tr_lazy("keys.a-second-forward"),
            tooltip=tr_lazy("whatif.help-nudge"),
            id="whatif.later",
        ),
        Binding("b", "best", tr_lazy("whatif.key-best"), tooltip=tr_lazy("whatif.help-best"), id="whatif.best"),
        Binding("tab", "plays", tr_lazy("whatif.key-plays"), id="whatif.plays"),
        bind(WATCH, "watch", "whatif.watch", aliases="enter", tooltip=tr_lazy("whatif.help-watch")),
        Binding("p", "play_on", tr_lazy("whatif.key-play"), tooltip=tr_lazy("whatif.help-play"), id="whatif.play_on"),
        Binding("r", "reset", tr_lazy("whatif.key-reset"), tooltip=tr_lazy("whatif.help-reset"), id="whatif.reset"),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="whatif.help"),
        Binding("escape", "dismiss", tr_lazy("keys.back"), id="whatif.close"),
    ]

    def __init__(
        self,
        what_if: WhatIf,
        measured: dict[RunChoices, PlayPoint | None],
        play_on: PlayOn,
        faults: Sequence[str] = (),
        analysis: DebriefAnalysis | None = None,
    ) -> None:
        super().__init__()
        self._analysis, self.shows_plays = analysis, False
        self._faults, self._is_touched = faults, False
        self._awaits_better_play = False  # it was asked for before the known plays had run
        self.what_if, self.measured, self._play_on = what_if, measured, play_on
        self._first_row = what_if.row if what_if.choices(what_if.play) == what_if.own else None
        self._in_progress: set[RunChoices] = set()
        self._has_work = asyncio.Event()
        self._followed_us = -1  # how far the keeper has snapshots of what the dial's plays share

    def open_on_better_play(self, selected: PlayPoint | None) -> None:
        """Before mounting, switch to the known plays, at `selected` or else at the better play once it is known."""
        assert self._analysis is not None
        self.shows_plays = True
        play = selected or self._analysis.trade_off.better_play
        self._awaits_better_play = play is None
        if play is not None:
            self.what_if.start_from(play.choices)

    def on_mount(self) -> None:
        self.run_worker(self._measure_with(self._run_from_snapshot), exit_on_error=False)
        self.run_worker(self._measure_with(self._run_from_start), exit_on_error=False)
        self.call_later(self.follow_analysis)  # the advice may have arrived since the page was composed

    def on_screen_resume(self) -> None:
        self._followed_us = -1
        self._has_work.set()

    def retranslate(self) -> None:
        self.what_if.select(self.what_if.row)
        self.repaint()

    def page_title(self) -> StyledText:
        return parts.title_text(self.what_if)

    def compose_body(self) -> ComposeResult:
        self._decisions, self._question, self._result = TextList("decisions"), Text(classes="part"), Text(id="result")
        self._chart = Drawing(self._draw_chart, id="runs")
        self._mistake, self._plays = Text(id="mistake"), KnownPlays()
        self._dial = Drawing(lambda canvas: parts.draw_dial(canvas, self.what_if, self.measured), id="dial")
        self._show()
        choices = Vertical(Text(heading(tr("whatif.decisions"))), self._decisions, id="choices")
        yield self._mistake
        yield Horizontal(choices, self._chart, id="upper")
        yield self._question
        yield self._dial
        yield self._result
        yield self._plays

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        if action == "plays":
            return self._analysis is not None
        return not (self.shows_plays and action in DIAL_ACTIONS) and super().check_action(action, parameters)

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        what_if = self.what_if
        is_time, is_changed = what_if.decision.kind is DecisionKind.TIME, what_if.choices(what_if.play) != what_if.own
        if self.shows_plays and binding.id in ("whatif.down", "whatif.plays"):
            return ("tab", tr("whatif.key-dial")) if binding.id == "whatif.plays" else ("↑↓", tr("keys.choose"))
        if binding.id == "whatif.later":
            return (",.", "1 s") if is_time and self.is_wide else None
        is_shown = {"whatif.best": not is_time, "whatif.reset": is_changed}.get(str(binding.id), True)
        return super().key_hint(binding) if is_shown else None

    def follow_analysis(self) -> None:
        """Show what was found after the screen opened. Select its decision, unless the player has looked around."""
        if not (self._analysis and self.is_mounted and self.is_attached):
            return
        if self._awaits_better_play and not (self._is_touched or self._analysis.trade_off.pending):
            self._select_better_play(self._analysis.trade_off.better_play)
        row = self._analysis.mistake_row
        if row is not None and not self._is_touched and self.what_if.choices(self.what_if.play) == self.what_if.own:
            self._select_decision(row)
        self._show()

    def _select_better_play(self, play: PlayPoint | None) -> None:
        """If no play turned out better, go to the dial of the player's own."""
        self._awaits_better_play = False
        if play is None:
            self.shows_plays = False
        else:
            self.what_if.start_from(play.choices)
        self._has_work.set()
        self.repaint_frame()

    def action_plays(self) -> None:
        self.shows_plays = not self.shows_plays
        self._update()

    def action_select(self, delta: int) -> None:
        if self._analysis and self.shows_plays:
            plays, selected = self._analysis.trade_off.rows, self._selected_play
            self._select_play(plays.index(selected) + delta if selected in plays else 0)
        else:
            self._select_decision(self.what_if.row + delta)

    def _select_decision(self, row: int) -> None:
        self.what_if.select(row)
        self._followed_us = -1
        self._update()

    def _select_play(self, index: int) -> None:
        assert self._analysis is not None
        plays = self._analysis.trade_off.rows
        self.what_if.start_from(plays[index % len(plays)].choices)
        self._select_decision(self.what_if.row)

    @property
    def _selected_play(self) -> PlayPoint | None:
        choices, listed = (
            self.what_if.choices(self.what_if.play),
            self._analysis.trade_off.rows if self._analysis else [],
        )
        return next((play for play in listed if play.choices == choices), self.measured.get(choices))

    def action_turn(self, delta: int) -> None:
        self.what_if.turn_to(self.what_if.position + delta)
        self._update()

    def action_nudge(self, seconds: int) -> None:
        if self.what_if.decision.kind is DecisionKind.TIME:
            self.what_if.nudge(seconds)
            self._update()
        else:
            self.action_turn(seconds)

    def action_best(self) -> None:
        self.action_turn(self.what_if.best_position(self.measured) - self.what_if.position)

    def action_reset(self) -> None:
        self.what_if.start_from(self.what_if.own, self._first_row)
        self._select_decision(self.what_if.row)

    def action_watch(self) -> None:
        watch_run(self, self._selected_run(), self.what_if.decided_us - LEAD_IN_US, self._play_on)

    def action_play_on(self) -> None:
        """Take over just after the selected decision, and say which moves that leaves to the player."""
        past, at = self._selected_run(), self.what_if.decided_us
        moment = Moment(at, sum(made_us <= at for made_us, _ in past.moves))
        moves = [describe_timed_move(move.text, made_us) for made_us, move in past.moves]
        if made := moves[: moment.move_count]:
            self.app.notify(tr("whatif.moves-made", moves=join_names(made)), markup=False)
        if left := moves[moment.move_count :]:
            self.app.notify(tr("whatif.moves-to-make", moves=join_names(left)), markup=False)
        self._play_on(PlayedRun.of_script(past, self.game.options), Takeover(moment))

    def handle_click(self, target: ClickTarget, clicks: int) -> None:  # noqa: ARG002 (one click is enough)
        kind, index = target
        if kind == "stop":
            self.action_turn(int(index) - self.what_if.position)
        elif kind == "play":
            self._select_play(int(index))

    def on_option_list_option_selected(self, event: OptionList.OptionSelected) -> None:
        if event.option_list is self._decisions:
            self.shows_plays = False
            self._select_decision(event.option_index - bool(self._faults))
        else:
            self._select_play(event.option_index)

    def on_mouse_move(self, event: events.MouseMove) -> None:
        if target := self.game.pointer.dragged_onto(event, "stop"):
            self.handle_click(target, 1)

    async def on_mouse_scroll_up(self) -> None:
        await self.run_action("turn(-1)")

    async def on_mouse_scroll_down(self) -> None:
        await self.run_action("turn(1)")

    def _update(self) -> None:
        self._is_touched = True
        self._has_work.set()
        self._show()
        self.repaint_frame()

    def _show(self) -> None:
        what_if, measured = self.what_if, self.measured
        with contain_errors(Extra.PAGE):
            selected = None if self.shows_plays else what_if.row
            rows = [
                parts.decision_row(row, is_selected=index == selected) for index, row in enumerate(what_if.decisions)
            ]
            faults = [f"{tr('whatif.faults')} {join_sentences(*self._faults)}"] if self._faults else []
            self._decisions.show(
                [*faults, *rows], None if selected is None else len(faults) + selected, headings=range(len(faults))
            )
            self._question.update(heading(parts.question(what_if), parts.dial_note(what_if, measured)))
            self._result.update(parts.selected_result(what_if, measured))
            self._chart.update()
            self._dial.update()
            self._question.display = self._dial.display = self._result.display = not self.shows_plays
            self._plays.display = self.shows_plays
            if self._analysis:
                view = self._analysis.trade_off
                self._mistake.update(view.mistake)
                self._mistake.visible = what_if.play.offer == what_if.own.offer  # it is about the player's run
                if self.shows_plays:
                    self._plays.show(self._analysis.report, view, self._selected_play)

    def _draw_chart(self, canvas: Canvas) -> None:
        if self._analysis and self.shows_plays:
            draw_plays(canvas, self._analysis.report, self._analysis.trade_off, self._selected_play)
        else:
            parts.draw_chart(canvas, self.what_if, self.measured)

    def _selected_run(self) -> RewindableRun:
        return RewindableRun.of(PlannedRun(self.what_if.level, self.what_if.choices(self.what_if.play)))

    async def _measure_with(self, run: Callable[[RunChoices], Awaitable[PlayPoint | None]]) -> None:
        """Ask for one play at a time, so that the next is always the one nearest to the selection."""
        while True:
            wanted = self.what_if.wanted() if self.is_active and not self.shows_plays else []
            missing = [play for play in wanted if play not in self.measured and play not in self._in_progress]
            if not missing:
                self._has_work.clear()
                await self._has_work.wait()
                continue
            self._in_progress.add(missing[0])
            self.measured[missing[0]] = await run(missing[0])
            self._in_progress.remove(missing[0])
            if not self._is_touched and (row := self.what_if.next_row_if_flat(self.measured)) is not None:
                self.what_if.select(row)
                self._followed_us = -1
                self._has_work.set()
            self._show()

    async def _run_from_start(self, choices: RunChoices) -> PlayPoint | None:
        return await self.jobs.run(play_job(PlannedRun(self.what_if.level, choices), self.what_if.product))

    async def _run_from_snapshot(self, choices: RunChoices) -> PlayPoint | None:
        """Have the keeper branch off at the play's first move that the dial's other plays don't share."""
        level, shared = self.what_if.level, self.what_if.shared_moves()
        run = RewindableRun.of(PlannedRun(level, choices))
        branch = run.moment(next((at for at, move in run.moves if move not in shared), self._followed_us))
        is_past = branch.at <= self._followed_us
        self._followed_us = max(self._followed_us, branch.at)
        point = await self.jobs.run(branch_job(run, branch, self.what_if.product, is_past=is_past))
        return point or await self._run_from_start(choices)


def watch_run(screen: GameScreen, past: RewindableRun, since_us: int, play_on: PlayOn) -> None:
    """Play a run on the look-back screen, where the player may take it over."""
    played = PlayedRun.of_script(past, screen.game.options)
    viewer = played.look_back_screen(screen.game, past.moment(since_us))

    def on_close(_: None) -> None:
        if viewer.takeover is not None:
            play_on(played, viewer.takeover)

    screen.app.push_screen(viewer, on_close)
    viewer.action_play()
