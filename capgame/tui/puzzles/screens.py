"""Puzzles: the player looks for the cheapest faults that break a cluster's claim.

After each change the analysis worker replays the night; results for outdated scripts are dropped. The verdict arrives
first, followed by the leadership timeline and the results on other nights.
"""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from dataclasses import replace

from textual import events
from textual.app import ComposeResult
from textual.binding import Binding

from capgame.analyses.reruns.jobs import job
from capgame.checkers.anomaly import Anomaly
from capgame.errors import BadInput, sanitize
from capgame.game.puzzles.attempt import (
    EXTRA_NIGHT_SEEDS,
    TIME_GRID_US,
    PuzzleAttempt,
    restore_attempt,
    serialize_attempt,
    stars_for_attack,
)
from capgame.game.puzzles.puzzle import FIRST_FAULT_US, build_puzzle, script_to_level_text
from capgame.game.puzzles.runner import run_attack
from capgame.i18n import NO_WORDS, tr, tr_lazy
from capgame.levels.campaign import levels_in_campaign
from capgame.levels.catalogue import load_all_levels, load_all_puzzles
from capgame.levels.level import ON_CALL_CAMPAIGN, Level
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
from capgame.render.timeline.puzzle import draw_puzzle_timeline, puzzle_axis
from capgame.tui.messages import GoHome
from capgame.tui.playground.survivors import survivors_screen
from capgame.tui.preferences.keys import bind, bind_pair
from capgame.tui.puzzles.map import PuzzleMap
from capgame.tui.shift.markers import (
    MARKER_BINDINGS,
    MARKER_KINDS,
    NUDGES_US,
    SELECTION_COMMANDS,
    MarkerDrag,
)
from capgame.tui.widgets.canvas_widget import click_target
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.pointer import LEFT_BUTTON
from capgame.tui.widgets.text import Text, stars
from capgame.tui.widgets.text_list import TextList
from capgame.tui.widgets.widget_screen import WidgetScreen
from capgame.values.units import SECOND_US
from capgame.views.playback.attacks import explain_attack, record_attack_timeline, run_as_level, run_undefended
from capgame.views.puzzles.view import AttemptStatus, PuzzleListEntry, puzzle_list_entries, puzzle_view

FINE_STEP_US, LENGTH_STEP_US = 2 * TIME_GRID_US, SECOND_US // 2
# Keys that get a hint only before, or only after, the claim is broken; and only with, or only without, a selection.
_HINTS_BEFORE = frozenset({"shift.marker_drop", "chair.longer", "chair.node", "chair.holds", "chair.hint"})
_HINTS_AFTER = frozenset({"chair.show", "chair.survivors", "chair.share", "chair.pass"})
_HINTS_SELECTED = frozenset({"shift.marker_drop", "chair.longer", "chair.node", "chair.pass"})
_HINTS_UNSELECTED = frozenset({"shift.marker_next", "chair.holds", "chair.next", "chair.share"})


class PuzzleScreen(WidgetScreen):
    """The fault script editor for one puzzle."""

    ALLOW_SELECT = False  # a drag moves a fault
    MOUSE_HELP = tr_lazy("keys.drag-a-fault-or-its-end")
    CAN_SUSPEND = False  # ctrl+z undoes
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
        *bind_pair(
            "← →",
            "move",
            "chair.later",
            tr_lazy("keys.earlier-later"),
            tr_lazy("puzzles.key-time"),
            by=NUDGES_US["later"],
        ),
        *bind_pair(", .", "move", "chair.fine", tr_lazy("keyhelp.shift-fault"), by=FINE_STEP_US),
        *bind_pair(
            "- +,=",
            "stretch",
            "chair.longer",
            tr_lazy("keys.shorter-longer"),
            tr_lazy("keys.length"),
            by=LENGTH_STEP_US,
        ),
        *bind_pair("shift+tab tab", "cycle_target", "chair.node", tr_lazy("keyhelp.target"), tr_lazy("keys.machine")),
        *(replace(binding, show=binding.key in ("down", "delete")) for binding in MARKER_BINDINGS),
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
        Binding("n", "next", tr_lazy("puzzles.next-anyway"), id="chair.pass"),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="chair.help"),
        Binding("escape", "back", tr_lazy("keys.back"), id="chair.back"),
    ]

    def __init__(self, level: Level) -> None:
        super().__init__()
        self.use_words(level.words)
        self._level = level
        self.attempt = PuzzleAttempt(build_puzzle(level))  # replaced by the saved draft on mount
        self.evaluator = ScriptEvaluator(self)
        self._undo_stack: list[PuzzleAttempt] = []
        self._has_selection = False  # the keys apply to the attempt's selected fault, and not to the cursor
        self._cursor_us = min(FIRST_FAULT_US, level.duration_us)
        self._shows_violation = True  # instead of the cursor's time, until the player moves the cursor
        self._drag = MarkerDrag()
        self._before_drag, self._drags_end = self.attempt, False
        self._texts = {name: Text(id=name) for name in ("claim", "menu", "outcome")}
        self.map = PuzzleMap(level)
        self._timeline = Drawing(lambda canvas: draw_puzzle_timeline(canvas, self.view, tall=self.is_tall), id="tracks")
        self.view = puzzle_view(self.attempt, self.evaluator.results, 0)

    def on_mount(self) -> None:
        self.attempt = restore_attempt(
            self.attempt.puzzle, puzzle_entry(self.game.progress, self._level.id).get(DRAFT_SCRIPT_KEY)
        )
        self.repaint()
        self.run_worker(self.evaluator.run(), exit_on_error=False)
        self.run_worker(self.map.follow(self.jobs), exit_on_error=False)

    def on_unmount(self) -> None:
        if self._undo_stack:
            update_puzzle_entry(self.game.progress, self._level.id, {DRAFT_SCRIPT_KEY: serialize_attempt(self.attempt)})

    def page_title(self) -> str:
        return f"{tr('puzzles.title')}  {self.view.title}"

    def title_note(self) -> StyledText:
        return stars(self.view.stars)

    def compose_body(self) -> ComposeResult:
        yield from (self._texts["claim"], self.map)

    def compose_pinned(self) -> ComposeResult:
        yield from (self._texts["menu"], self._timeline, self._texts["outcome"])

    def update_body(self) -> None:
        earned, status = puzzle_stars(self.game.progress).get(self._level.id, 0), self.evaluator.results
        at = self._cursor_us
        if status.violation and self._shows_violation and not status.waiting:
            at = min(status.violation.at, self._level.duration_us)
        view = self.view = puzzle_view(self.attempt, status, earned, at, selecting=self._has_selection)
        claim, menu, outcome = self._texts.values()
        claim.update(parts.claim_text(view, tall=self.is_tall))
        menu.update(parts.menu_text(view))
        outcome.update(parts.outcome_text(view, tall=self.is_tall))
        self.map.go_to(self.attempt, at)

    def layout_changed(self) -> None:
        self.repaint()

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        unlisted = _HINTS_AFTER if self.view.wrong_at is None else _HINTS_BEFORE
        if binding.id in unlisted | (_HINTS_UNSELECTED if self._has_selection else _HINTS_SELECTED):
            return None
        match binding.id:
            case "page.down":  # the arrows select faults
                return None
            case "page.page_down" if self.body.show_vertical_scrollbar:
                return "pagedown", tr("keys.scroll")
            case "chair.later" if self._has_selection:
                return "←→", tr("keys.move")
            case "chair.node":
                return "↵", tr("keys.machine")
            case "shift.marker_next":
                return ("↑↓", tr("puzzles.key-select")) if self.attempt.placed else None
            case "shift.marker_drop":
                return "del", tr("keys.unlist")
            case "chair.pass":
                return "n", tr("keys.next-puzzle")
            case "chair.back" if self._has_selection:
                return "esc", tr("puzzles.key-deselect")
        return super().key_hint(binding)

    async def on_key(self, event: events.Key) -> None:
        self._drag.release()  # a key may change the faults' indexes
        command = SELECTION_COMMANDS.get(self.resolve_key(event.key))
        if command and (self._has_selection or command in NUDGES_US):
            event.stop().prevent_default()
            self.action_marker(command)

    def _apply_edit(self, attempt: PuzzleAttempt, *, merge_undo: bool = False) -> None:
        """Switch to an edited attempt and evaluate it. With `merge_undo`, it shares an undo step with the last edit."""
        if attempt.placed != self.attempt.placed and not merge_undo:
            self._undo_stack.append(self.attempt)
        self._show_attempt(attempt)

    def _show_attempt(self, attempt: PuzzleAttempt) -> None:
        if attempt.placed != self.attempt.placed:
            self.evaluator.request()
        self.attempt, self._has_selection, self._shows_violation = attempt, bool(attempt.placed), True
        if attempt.placed:
            self._cursor_us = attempt.placed[attempt.selected].fault.at
        self.repaint()

    def _put_cursor(self, at: int) -> None:
        self._cursor_us = max(0, min(self._level.duration_us, at))
        self._has_selection = self._shows_violation = False
        self.repaint()

    def _require_selection(self) -> bool:
        if not self._has_selection:
            self.notify(tr("puzzles.select-first"), markup=False)
        return self._has_selection

    def action_add_fault(self, number: int) -> None:
        extended = self.attempt.add_fault(number - 1)
        if extended is not self.attempt:
            self._apply_edit(extended.start_at(self.view.cursor))
        elif number <= len(self.attempt.puzzle.menu):
            self.notify(tr("puzzles.too-dear", left=self.attempt.budget_left), markup=False)

    def action_marker(self, command: str) -> None:
        if command in NUDGES_US:
            self.action_move(NUDGES_US[command])
        elif command in ("before", "next"):
            step = 1 if command == "next" else -1
            self._apply_edit(self.attempt.select(self.attempt.selected + (step if self._has_selection else 0)))
        elif command == "change":
            self.action_cycle_target(1)
        elif command == "close":
            self._has_selection = False
            self.repaint()
        elif self._require_selection():
            self._apply_edit(self.attempt.remove_selected())

    def action_move(self, delta: int) -> None:
        """Move the selected fault, or else the cursor."""
        if self._has_selection:
            self._apply_edit(self.attempt.start_at(self.attempt.placed[self.attempt.selected].fault.at + delta))
        else:
            self._put_cursor(self.view.cursor + delta)

    def action_stretch(self, delta: int) -> None:
        if self._require_selection():
            self._apply_edit(self.attempt.end_at(self.attempt.end_time(self.attempt.selected) + delta))

    def action_cycle_target(self, delta: int) -> None:
        if self._require_selection():
            self._apply_edit(self.attempt.cycle_target(delta))

    def action_undo(self) -> None:
        if self._undo_stack:
            self._show_attempt(self._undo_stack.pop())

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
        if self._drag.has_moved:  # the release that ends a drag
            return
        if kind in MARKER_KINDS and self._has_selection and int(name) == self.attempt.selected:
            self.action_marker("change")
        elif kind in MARKER_KINDS:
            self._apply_edit(self.attempt.select(int(name)))
        elif kind == "node" and self._require_selection():
            self._apply_edit(self.attempt.aim_at(name))
            if name not in self.attempt.placed[self.attempt.selected].fault.target.split():
                self.notify(tr("puzzles.not-a-target", node=name), markup=False)

    def on_mouse_down(self, event: events.MouseDown) -> None:
        target, at = click_target(event.style) or ("", ""), self._time_under_pointer(event)
        self._drag.press(target if self.attempt.placed else None, at, event.button)  # the canvas may be outdated
        self._before_drag, self._drags_end = self.attempt, target[0] == "end"
        if target[0] == "time" and event.button == LEFT_BUTTON:
            self._put_cursor(at)

    def on_mouse_move(self, event: events.MouseMove) -> None:
        if not event.button:  # it may have been released outside the window
            self._drag.release()
        elif self._drag.index is not None and self._drag.move(self._time_under_pointer(event)):
            held = self._before_drag.select(self._drag.index)
            if self._drags_end:
                dragged = held.end_at(held.end_time(held.selected) + self._drag.by_us)
            else:
                dragged = held.start_at(held.placed[held.selected].fault.at + self._drag.by_us)
            self._apply_edit(dragged, merge_undo=any(last.placed == held.placed for last in self._undo_stack[-1:]))

    def on_mouse_up(self) -> None:
        self._drag.release()

    def _time_under_pointer(self, event: events.MouseEvent) -> int:
        region = self._timeline.region
        at = puzzle_axis(self._level.duration_us, region.width).time_at(int(event.screen_x) - region.x)
        return at + -at % TIME_GRID_US

    def action_declare_unbreakable(self) -> None:
        """Declare the claim unbreakable. This needs a second press, because a wrong guess costs a star."""
        status, progress = self.evaluator.results, self.game.progress
        if status.violation is not None:
            self.notify(tr("puzzles.already-broken"), markup=False)
        elif not status.confirming_give_up:
            self.evaluator.update(status._replace(confirming_give_up=True, given_up=""))
        elif self.attempt.spec.holds:
            record_puzzle_stars(progress, self._level.id, 3, self.attempt.spec.holds)
            self._has_selection = False  # so that Enter goes on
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
        if violation is None or violation.anomaly is None or self.evaluator.results.waiting:
            self.notify(tr("puzzles.nothing-to-show"), markup=False)
        else:
            self.run_worker(show_violation(self, violation.anomaly), group="story", exclusive=True, exit_on_error=False)

    def action_survivors(self) -> None:
        if self.attempt.placed:
            self.app.push_screen(survivors_screen(self.attempt.puzzle, self.attempt.script))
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


async def show_violation(screen: PuzzleScreen, anomaly: Anomaly) -> None:
    from capgame.tui.puzzles.violation import violation_screen

    run = await screen.jobs.run(job(run_as_level, screen.attempt.puzzle, screen.attempt.script))
    if run is not None and screen.app.screen is screen:
        screen.app.push_screen(violation_screen(run, anomaly))


async def share_attack(screen: PuzzleScreen) -> None:
    from capgame.tui.sharing.screens import share_screen

    run = await screen.jobs.run(job(run_undefended, screen.attempt.puzzle, screen.attempt.script))
    if run is None:
        screen.notify(tr("puzzles.cannot-share"), severity="warning", markup=False)
    elif screen.app.screen is screen:
        screen.app.push_screen(share_screen(run))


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
        jobs, puzzle, script = self._screen.jobs, attempt.puzzle, attempt.script
        outcome = await jobs.run(job(explain_attack, puzzle, script))
        if outcome is None:
            self._screen.notify(tr("puzzles.cannot"), severity="warning", markup=False)
            self.update(AttemptStatus(waiting=False, hints=self.results.hints))
            return
        self.update(self.results._replace(outcome=outcome, waiting=self._script_changed.is_set()))
        if not self._script_changed.is_set():
            # Await this before reading `results`, which the player's keys may change meanwhile.
            timeline = await jobs.run(job(record_attack_timeline, puzzle, script, outcome))
            self.update(self.results._replace(timeline=timeline))
        if outcome.violation is None:
            return
        self._save_stars(attempt)
        for night in EXTRA_NIGHT_SEEDS if stars_for_attack(attempt.spec, attempt.price, 1) > 1 else ():
            other = None if self._script_changed.is_set() else await jobs.run(job(run_attack, puzzle, script, night))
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
        self.use_words(NO_WORDS)
        self.rows = TextList("puzzles", menu=True)
        self._after, self._open_next = after, open_next
        self._levels: Sequence[Level] = ()
        self._played_acts: set[int] = set()  # acts in which a level has been played
        self._introduction = Text(classes="data")
        self._story = Text()

    def on_mount(self) -> None:
        self.game.warm_up_worker()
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
