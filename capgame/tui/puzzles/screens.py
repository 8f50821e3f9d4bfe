"""Puzzles: the player looks for the cheapest faults that break a cluster's claim.

After each change the analysis worker replays the night; results for outdated scripts are dropped. The verdict arrives
first, followed by the leadership timeline and the results on other nights.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Hashable, Sequence
from dataclasses import dataclass
from typing import TypeVar

from textual import events
from textual.app import ComposeResult
from textual.binding import Binding

from capgame.errors import BadInput, sanitize
from capgame.i18n import tr, tr_lazy
from capgame.levels.campaign import levels_in_campaign
from capgame.levels.catalogue import load_all_levels, load_all_puzzles
from capgame.levels.level import ON_CALL_CAMPAIGN, Level
from capgame.puzzles.attempt import (
    EXTRA_NIGHT_SEEDS,
    TIME_GRID_US,
    PuzzleAttempt,
    restore_attempt,
    serialize_attempt,
    stars_for_attack,
)
from capgame.puzzles.puzzle import FaultScript, Puzzle, build_puzzle, script_to_level_text
from capgame.puzzles.runner import run_attack
from capgame.records.puzzle_progress import (
    BEST_SCRIPT_KEY,
    DRAFT_SCRIPT_KEY,
    puzzle_entry,
    puzzle_stars,
    record_puzzle_stars,
    update_puzzle_entry,
)
from capgame.records.save_entries import WRONG_GUESS_KEY
from capgame.render.actions import GO_ON, HINT, SHARE, WATCH, WHAT_IF
from capgame.render.canvas import ClickTarget, Span
from capgame.render.flow import COLUMN, StyledText
from capgame.render.pages import puzzles as parts
from capgame.render.text import pad, text_width
from capgame.tui.engine.workers import AnalysisWorker
from capgame.tui.messages import GoHome
from capgame.tui.playground.survivors import survivors_screen
from capgame.tui.preferences.keys import bind, bind_pair
from capgame.tui.widgets.canvas_widget import click_target
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.text import Text, heading, stars
from capgame.tui.widgets.text_list import TextList
from capgame.tui.widgets.widget_screen import WidgetScreen
from capgame.values.units import SECOND_US
from capgame.views.puzzles.runs import record_attack_timeline, run_as_level, run_undefended
from capgame.views.puzzles.view import AttemptStatus, PuzzleListEntry, puzzle_list_entries, puzzle_view

T = TypeVar("T")

FINE_STEP_US, COARSE_STEP_US = 2 * TIME_GRID_US, SECOND_US
# Keys that get a hint only before, and only after, the claim is broken.
_HINTS_BEFORE = frozenset({"chair.drop", "chair.holds", "chair.hint"})
_HINTS_AFTER = frozenset({"chair.show", "chair.survivors", "chair.share"})


@dataclass(frozen=True, slots=True)
class DraggedFault:
    """A mouse drag. `kind` is "fault" or "end"; `offset_us` is the grab point's distance from the fault's start."""

    kind: str
    offset_us: int = 0


class PuzzleScreen(WidgetScreen):
    """The fault script editor for one puzzle."""

    ALLOW_SELECT = False  # a drag moves a fault
    MOUSE_HELP = tr_lazy("keys.drag-a-fault-or-its-end")
    BINDINGS = [
        *(
            Binding(
                str(n),
                f"add_fault({n})",
                tr_lazy("game.fault-n", n=n),
                show=False,
                tooltip=tr_lazy("keys.add-a-fault"),
                id=f"chair.put{n}",
            )
            for n in range(1, 10)
        ),
        *bind_pair("↑,k ↓,j", "select_fault", "chair.down", tr_lazy("keys.choose-a-fault")),
        *bind_pair("← →", "move", "chair.later", tr_lazy("keys.earlier-later"), tr_lazy("keys.move"), by=FINE_STEP_US),
        *bind_pair("< >", "move", "chair.second", tr_lazy("keyhelp.shift-fault"), by=COARSE_STEP_US),
        *bind_pair(
            "- +,=",
            "stretch",
            "chair.longer",
            tr_lazy("keys.shorter-longer"),
            tr_lazy("keys.length"),
            by=COARSE_STEP_US // 2,
        ),
        *bind_pair("shift+tab tab", "cycle_target", "chair.node", tr_lazy("keyhelp.target"), tr_lazy("keys.machine")),
        Binding(
            "delete,backspace",
            "remove_fault",
            tr_lazy("keys.unlist"),
            tooltip=tr_lazy("keyhelp.remove-fault"),
            id="chair.drop",
        ),
        Binding("ctrl+z", "undo", tr_lazy("keys.undo"), show=False, id="chair.undo"),
        Binding(
            "H",
            "declare_unbreakable",
            tr_lazy("keys.it-holds"),
            tooltip=tr_lazy("keys.no-script-can-break-it"),
            id="chair.holds",
        ),
        bind(HINT, "hint", "chair.hint"),
        bind(WATCH, "show", "chair.show", tooltip=tr_lazy("keys.how-the-lie-came-about")),
        bind(WHAT_IF, "survivors", "chair.survivors", tooltip=tr_lazy("keys.who-else-survives-it")),
        bind(SHARE, "share", "chair.share", tooltip=tr_lazy("keys.dare-a-friend-to-defend-it")),
        Binding("ctrl+r", "load_best", tr_lazy("keys.your-best-script"), show=False, id="chair.best"),
        Binding("b", "open_playground", tr_lazy("keys.live-in-the-playground"), show=False, id="chair.live"),
        bind(GO_ON, "go_on", "chair.next", tooltip=tr_lazy("keys.next-puzzle")),
        Binding("n", "next", tr_lazy("puzzles.next-anyway"), show=False, id="chair.pass"),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="chair.help"),
        Binding("escape", "back", tr_lazy("keys.back"), id="chair.back"),
    ]

    def __init__(self, level: Level) -> None:
        super().__init__()
        self._level = level
        self.attempt = PuzzleAttempt(build_puzzle(level))  # replaced by the saved draft on mount
        self.evaluator = ScriptEvaluator(self)
        self._undo_stack: list[PuzzleAttempt] = []
        self._drag: DraggedFault | None = None
        self._dragged = False  # the click that ends a drag must be ignored
        self._texts = {name: Text(id=name) for name in ("claim", "menu", "note", "night", "outcome")}
        self._tracks = Drawing(lambda canvas: parts.draw_tracks(canvas, self.view), id="tracks")
        self.view = puzzle_view(self.attempt, self.evaluator.results, 0)

    def on_mount(self) -> None:
        self.attempt = restore_attempt(
            self.attempt.puzzle, puzzle_entry(self.game.progress, self._level.id).get(DRAFT_SCRIPT_KEY)
        )
        self.repaint()
        self.run_worker(self.evaluator.run(), exit_on_error=False)

    def on_unmount(self) -> None:
        if self._undo_stack:
            update_puzzle_entry(self.game.progress, self._level.id, {DRAFT_SCRIPT_KEY: serialize_attempt(self.attempt)})

    def page_title(self) -> str:
        return f"{tr('puzzles.title')}  {self.view.title}"

    def title_note(self) -> StyledText:
        return stars(self.view.stars)

    def compose_body(self) -> ComposeResult:
        claim, menu, note, night, outcome = self._texts.values()
        lanes = Drawing(lambda canvas: parts.draw_lanes(canvas, self.view, spaced=self.is_tall))
        yield from (claim, menu, self._tracks, note, night, lanes, outcome)

    def update_body(self) -> None:
        earned = puzzle_stars(self.game.progress).get(self._level.id, 0)
        view = self.view = puzzle_view(self.attempt, self.evaluator.results, earned)
        claim, menu, note, night, outcome = self._texts.values()
        spent = tr("puzzles.purse", spent=view.spent, purse=view.fault_budget)
        explanation = next((track.explanation for track in view.tracks if track.chosen), tr("puzzles.none-yet"))
        claim.update(parts.claim_text(view, with_story=self.is_tall))
        menu.update(parts.menu_text(view), "\n\n" if self.is_tall else "\n", heading(tr("puzzles.faults"), spent))
        note.update(Span(explanation, "muted"))
        night.update(heading(tr("puzzles.night"), tr("puzzles.legend")))
        outcome.update(parts.outcome_text(view, with_story=not self.is_tall and view.wrong_at is None))

    def layout_changed(self) -> None:
        self.repaint()

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        unlisted = _HINTS_AFTER if self.view.wrong_at is None else _HINTS_BEFORE
        return None if binding.id in unlisted else super().key_hint(binding)

    def _apply_edit(self, attempt: PuzzleAttempt, *, merge_undo: bool = False) -> None:
        """Switch to an edited attempt and evaluate it. With `merge_undo`, it shares an undo step with the last edit."""
        before, self.attempt = self.attempt, attempt
        if attempt.placed != before.placed:
            if not merge_undo:
                self._undo_stack.append(before)
            self.evaluator.request()
        self.repaint()

    def action_add_fault(self, number: int) -> None:
        menu = self.attempt.puzzle.menu
        if number <= len(menu) and menu[number - 1][1].price > self.attempt.budget_left:
            self.notify(tr("puzzles.too-dear", left=self.attempt.budget_left), markup=False)
        self._apply_edit(self.attempt.add_fault(number - 1))

    def action_select_fault(self, delta: int) -> None:
        self._apply_edit(self.attempt.select(self.attempt.selected + delta))

    def action_move(self, delta: int) -> None:
        if self.attempt.placed:
            self._apply_edit(self.attempt.start_at(self.attempt.placed[self.attempt.selected].fault.at + delta))

    def action_stretch(self, delta: int) -> None:
        if self.attempt.placed:
            self._apply_edit(self.attempt.end_at(self.attempt.end_time(self.attempt.selected) + delta))

    def action_cycle_target(self, delta: int) -> None:
        self._apply_edit(self.attempt.cycle_target(delta))

    def action_remove_fault(self) -> None:
        self._apply_edit(self.attempt.remove_selected())

    def action_undo(self) -> None:
        if self._undo_stack:
            self.attempt = self._undo_stack.pop()
            self.evaluator.request()
            self.repaint()

    def action_load_best(self) -> None:
        best = restore_attempt(
            self.attempt.puzzle, puzzle_entry(self.game.progress, self._level.id).get(BEST_SCRIPT_KEY)
        )
        if best.placed:
            self._apply_edit(best)
        else:
            self.notify(tr("puzzles.no-best"), markup=False)

    def handle_click(self, target: ClickTarget, clicks: int) -> None:  # noqa: ARG002 (one click is enough)
        kind, name = target
        if kind == "machine" and not self._dragged:
            self._apply_edit(self.attempt.aim_at(name))

    def on_mouse_down(self, event: events.MouseDown) -> None:
        """Select the fault under the pointer and start dragging it."""
        target = click_target(event.style)
        self._dragged = False
        if target is None or target[0] not in ("fault", "end") or not self.attempt.placed:  # the canvas may be outdated
            return
        self._apply_edit(self.attempt.select(int(target[1])))
        start_us = self.attempt.placed[self.attempt.selected].fault.at
        self._drag = DraggedFault(target[0], self._time_under_pointer(event) - start_us)

    def on_mouse_move(self, event: events.MouseMove) -> None:
        if self._drag is None or not event.button or not self.attempt.placed:
            self._drag = None
            return
        at = self._time_under_pointer(event)
        dragged = (
            self.attempt.end_at(at) if self._drag.kind == "end" else self.attempt.start_at(at - self._drag.offset_us)
        )
        if dragged != self.attempt:
            self._apply_edit(dragged, merge_undo=self._dragged)
            self._dragged = True

    def on_mouse_up(self) -> None:
        self._drag = None

    def _time_under_pointer(self, event: events.MouseEvent) -> int:
        region = self._tracks.region
        return parts.puzzle_time_at(region.width, self._level.duration_us, int(event.screen_x) - region.x)

    def action_declare_unbreakable(self) -> None:
        """Declare the claim unbreakable. This needs a second press, because a wrong guess costs a star."""
        status, progress = self.evaluator.results, self.game.progress
        if status.violation is not None:
            self.notify(tr("puzzles.already-broken"), markup=False)
        elif not status.confirming_give_up:
            self.evaluator.update(status._replace(confirming_give_up=True, given_up=""))
        elif self.attempt.spec.holds:
            record_puzzle_stars(progress, self._level.id, 3, self.attempt.spec.holds)
            self.evaluator.update(status._replace(confirming_give_up=False, given_up="right"))
        else:
            update_puzzle_entry(progress, self._level.id, {WRONG_GUESS_KEY: True})
            self.evaluator.update(status._replace(confirming_give_up=False, given_up="wrong"))

    def action_hint(self) -> None:
        if self._level.hints:
            self.evaluator.update(
                self.evaluator.results._replace(
                    hints=self.evaluator.results.hints + 1, confirming_give_up=False, given_up=""
                )
            )
        else:
            self.notify(tr("puzzles.no-hint"), markup=False)

    def action_show(self) -> None:
        """Show how the first wrong answer came about."""
        violation = self.evaluator.results.violation
        if violation is None:
            self.notify(tr("puzzles.nothing-to-show"), markup=False)
        else:
            self.run_worker(show_violation(self, violation.kind), group="story", exclusive=True, exit_on_error=False)

    def action_survivors(self) -> None:
        if self.attempt.placed:
            self.app.push_screen(survivors_screen(self.game, self.attempt.puzzle, self.attempt.script))
        else:
            self.notify(tr("puzzles.nothing-to-try"), markup=False)

    def action_share(self) -> None:
        """Share a successful attack as a code, which opens as a night to defend."""
        if self.evaluator.results.violation is None or self.evaluator.results.waiting:
            self.notify(tr("puzzles.nothing-to-share"), markup=False)
        else:
            self.run_worker(share_attack(self), group="story", exclusive=True, exit_on_error=False)

    def action_open_playground(self) -> None:
        """Open the script in the playground, where the player can watch it and make moves."""
        from capgame.playground.state import PlaygroundState
        from capgame.tui.playground.start import open_playground

        state = PlaygroundState(script_to_level_text(self.attempt.puzzle, self.attempt.script))
        self.app.switch_screen(open_playground(self.game, state))

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:  # noqa: ARG002 (Textual's)
        """Enter is easily pressed to confirm a fault, so it leaves only a solved puzzle."""
        return action != "go_on" or self.view.stars > 0

    def action_go_on(self) -> None:
        self.action_next()

    def action_next(self) -> None:
        self.app.switch_screen(PuzzleListScreen(self._level.id, open_next=True))

    def action_back(self) -> None:
        self.app.switch_screen(PuzzleListScreen(self._level.id))


async def show_violation(screen: PuzzleScreen, kind: str) -> None:
    """Open the sequence diagram for the first wrong answer of this kind."""
    from capgame.tui.debrief.analysis import DebriefAnalysis
    from capgame.tui.debrief.sequence_screen import SequenceScreen

    worker, attempt = screen.game.analysis, screen.attempt
    night = await run_on_script(worker, run_as_level, attempt.puzzle, attempt.script)
    if night is None or screen.app.screen is not screen:
        return
    level, result = night
    analysis = DebriefAnalysis(worker, level, result, best=None, unlocked=[result.offer], watched=True)
    causes = analysis.report.causes
    index = next((index for index, cause in enumerate(causes) if cause.kind == kind), None)
    if index is not None:
        screen.app.push_screen(SequenceScreen(analysis.report, index, analysis.sequences))


async def share_attack(screen: PuzzleScreen) -> None:
    from capgame.tui.sharing.screens import share_screen

    night = await run_on_script(screen.game.analysis, run_undefended, screen.attempt.puzzle, screen.attempt.script)
    if night is None:
        screen.notify(tr("puzzles.cannot-share"), severity="warning", markup=False)
    elif screen.app.screen is screen:
        screen.app.push_screen(share_screen(*night))


async def run_on_script(
    worker: AnalysisWorker, job: Callable[..., T], puzzle: Puzzle, script: FaultScript, *args: Hashable
) -> T | None:
    """Run `job` on a puzzle and script in the worker. Return None if that fails."""
    return await worker.run_cached((puzzle.level.hash, script, *args), job, puzzle, script, *args)


class ScriptEvaluator:
    """Evaluates a screen's latest script in the background."""

    def __init__(self, screen: PuzzleScreen) -> None:
        self._screen = screen
        self.results = AttemptStatus()
        self._script_changed = asyncio.Event()
        self._script_changed.set()

    def request(self) -> None:
        """Discard the results of the previous script and schedule the new one."""
        self._script_changed.set()
        self.results = self.results._replace(waiting=True, confirming_give_up=False, given_up="", nights=())

    def update(self, status: AttemptStatus) -> None:
        self.results = status
        self._screen.repaint()

    async def run(self) -> None:
        while True:
            await self._script_changed.wait()
            self._script_changed.clear()
            await self._evaluate(self._screen.attempt)

    async def _evaluate(self, attempt: PuzzleAttempt) -> None:
        worker, puzzle, script = self._screen.game.analysis, attempt.puzzle, attempt.script
        outcome = await run_on_script(worker, run_attack, puzzle, script)
        if outcome is None:
            self._screen.notify(tr("puzzles.cannot"), severity="warning", markup=False)
            self.update(AttemptStatus(waiting=False, hints=self.results.hints))
            return
        self.update(self.results._replace(outcome=outcome, waiting=self._script_changed.is_set()))
        if not self._script_changed.is_set():
            # Await this before reading `results`, which the player's keys may change meanwhile.
            timeline = await run_on_script(worker, record_attack_timeline, puzzle, script, outcome)
            self.update(self.results._replace(timeline=timeline))
        if outcome.violation is None:
            return
        self._save_stars(attempt)
        for night in EXTRA_NIGHT_SEEDS if stars_for_attack(attempt.spec, attempt.price, 1) > 1 else ():
            other = (
                None
                if self._script_changed.is_set()
                else await run_on_script(worker, run_attack, puzzle, script, night)
            )
            if self._script_changed.is_set():  # this result belongs to an outdated script
                return
            broke = other is not None and other.violation is not None
            self.update(self.results._replace(nights=(*self.results.nights, broke)))
            self._save_stars(attempt)

    def _save_stars(self, attempt: PuzzleAttempt) -> None:
        """Save the stars that the script earns, unless it has changed since."""
        if not self._script_changed.is_set():
            stars = stars_for_attack(attempt.spec, attempt.price, 1 + sum(self.results.nights))
            record_puzzle_stars(
                self._screen.game.progress, attempt.puzzle.level.id, stars, attempt.price, serialize_attempt(attempt)
            )
            self._screen.repaint()


class PuzzleListScreen(WidgetScreen):
    """The list of puzzles, which unlock with the campaign's acts.

    The puzzle with id `after` starts selected. With `open_next`, the next unlocked puzzle opens at once.
    """

    BINDINGS = [
        Binding("enter,p", "choose", tr_lazy("keys.play"), id="road.play"),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="road.help"),
        Binding("escape,o", "app.home", tr_lazy("keys.home"), id="road.back"),
    ]

    def __init__(self, after: str = "", *, open_next: bool = False) -> None:
        super().__init__()
        self.rows = TextList("puzzles", menu=True)
        self._after, self._open_next = after, open_next
        self._levels: Sequence[Level] = ()
        self._played_acts: set[int] = set()  # acts in which a level has been played
        self._introduction = Text(classes="data")
        self._story = Text()

    def on_mount(self) -> None:
        self.game.analysis.warm()
        self.run_worker(self._load_puzzles(), exit_on_error=False)

    async def _load_puzzles(self) -> None:
        """Load the puzzles in a thread; the first load takes seconds."""
        try:
            shifts = await asyncio.to_thread(load_all_levels) if self.game.progress.played else ()
            self._played_acts = {
                level.act
                for level in levels_in_campaign(shifts, ON_CALL_CAMPAIGN)
                if self.game.progress.best(level.id).played
            }
            self._levels = await asyncio.to_thread(load_all_puzzles)
        except BadInput as error:
            self.notify(sanitize(str(error)), severity="warning", markup=False)
            self.post_message(GoHome())
            return
        puzzles = self._puzzle_views
        index = next((index for index, level in enumerate(self._levels) if level.id == self._after), 0)
        if self._open_next:
            following = ((index + delta) % len(puzzles) for delta in range(1, len(puzzles) + 1))
            index = next(index for index in following if not puzzles[index].unlock_hint)
        self.repaint()
        self.rows.highlighted = index
        if self._open_next:
            self.action_choose()

    @property
    def _puzzle_views(self) -> Sequence[PuzzleListEntry]:
        return puzzle_list_entries(self._levels, puzzle_stars(self.game.progress), self._played_acts)

    @property
    def scroll_area(self) -> TextList:
        return self.rows

    def compose_body(self) -> ComposeResult:
        self.update_body()
        yield self._introduction
        yield self.rows
        yield self._story

    def page_title(self) -> str:
        return tr("puzzles.title")

    def title_note(self) -> StyledText:
        if not self._levels:
            return ""
        earned = sum(puzzle.stars for puzzle in self._puzzle_views)
        return [Span(f"★ {earned}", bold=True), Span(f" / {3 * len(self._levels)}", "muted")]

    def _row_text(self, puzzle: PuzzleListEntry, puzzles: Sequence[PuzzleListEntry]) -> StyledText:
        if puzzle.unlock_hint:
            return Span(f"· {puzzle.title}", "muted")
        title = pad(puzzle.title, max(text_width(other.title) for other in puzzles) + 1)
        mark = Span("● ", "ok") if puzzle.stars else Span("○ ", "muted")
        return [mark, title, stars(puzzle.stars), COLUMN, Span(puzzle.claim, "data")]

    def update_body(self) -> None:
        puzzles = self._puzzle_views
        self.rows.show((self._row_text(puzzle, puzzles) for puzzle in puzzles), self.rows.index)
        self._introduction.update(tr("puzzles.introduction"))
        if self._levels:
            puzzle = self._puzzle_views[self.rows.index]
            self._story.update(" ".join((puzzle.unlock_hint or puzzle.story).split()))
        else:
            self._story.update(tr("screens.reading"))

    def action_choose(self) -> None:
        if self._levels and not self._puzzle_views[self.rows.index].unlock_hint:
            self.app.switch_screen(PuzzleScreen(self._levels[self.rows.index]))
