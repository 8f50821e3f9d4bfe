"""The week's screens: the list of weeks, the days and the nights. A night is a shift without rewinding.

Rules:
1. Every morning choice, move and page is saved before the next frame, so a night resumes where it was left however the
   game ended.
2. A night's screen counts time from dusk; its session counts from Monday.
"""

from __future__ import annotations

import time
from collections.abc import Awaitable
from dataclasses import dataclass, replace
from functools import partial
from typing import NamedTuple

from textual import events
from textual.app import ComposeResult
from textual.binding import Binding
from textual.screen import Screen

from capgame import week as weeks
from capgame.analyses.reruns.jobs import job
from capgame.i18n import NO_WORDS, join_sentences, tr, tr_lazy
from capgame.records.links import ShareLink
from capgame.records.progress import Progress
from capgame.records.share_code import find_codes, without_later_codes
from capgame.render.actions import DETAILS, GO_ON, SHARE
from capgame.render.canvas import Span
from capgame.render.flow import COLUMN, StyledText, join_styled
from capgame.render.text import pad
from capgame.render.timeline.shift import draw_timeline
from capgame.render.week.top_bar import draw_night_top_bar
from capgame.tui.engine.extras import Extra, contain_errors
from capgame.tui.engine.in_process import run_in_thread
from capgame.tui.engine.projector import Projector
from capgame.tui.messages import FollowLink
from capgame.tui.preferences.keys import bind
from capgame.tui.sharing.code_screen import CodeScreen
from capgame.tui.sharing.screens import PASTED_SCREEN_NAME, VERDICT_NOTIFICATION_S, verify_code
from capgame.tui.sharing.share_screen import SHARE_SCREEN_NAME
from capgame.tui.shift.screen import ShiftScreen
from capgame.tui.week.between_nights import (
    OfferCard,
    compose_morning,
    compose_summary,
    compose_waiting,
    describe_end,
)
from capgame.tui.week.comparison import compose_standings, describe_rival
from capgame.tui.week.dawn import CausesProgress, NightFindings, compose_dawn, describe_night_details
from capgame.tui.week.night import NightAttempt, NightPicture, NightPlayback, NightView
from capgame.tui.week.reference import compose_briefing, describe_rules, describe_runbook
from capgame.tui.week.status import compose_budgets, compose_status, mark_span
from capgame.tui.widgets.confirm_screen import ConfirmScreen
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.game_screen import GameContext, GameScreen
from capgame.tui.widgets.help_screen import HelpScreen
from capgame.tui.widgets.text import Text
from capgame.tui.widgets.text_list import TextList
from capgame.tui.widgets.text_page import TextPageScreen
from capgame.tui.widgets.widget_screen import WidgetScreen
from capgame.values.seed import pronounceable_seed
from capgame.views.account.items import MAX_LEADING_ITEMS
from capgame.views.share_code import CodeState, CodeView
from capgame.views.shift.view import Headline, KeySuggestion
from capgame.week import ImprovementEffect, Week, WeekRecord, day_name
from capgame.week.codes import ReplayedWeekView
from capgame.week.night_account import measure_night, night_item_views
from capgame.week.policy import SHIPPED_POLICIES, policy_standing
from capgame.week.rival import WeekStanding, load_rival, save_rival

WEEK_NAME_WIDTH = 20
MAX_CAUSES_IF_SHORT = 2  # at dawn, on a screen with few rows


class WeekRow(NamedTuple):
    """One week in the list. `name` is empty for the entry that starts a new private week."""

    name: str
    record: WeekRecord | None = None


@dataclass(slots=True)
class WeekAttempt:
    """One attempt at a week: its live state and its saved record."""

    progress: Progress
    week: Week
    record: WeekRecord
    seen_records: set[WeekRecord | None]  # every version that this attempt has read or written
    warnings: tuple[str, ...] = ()  # for the next screen to show
    conflicting_record: WeekRecord | None = None  # saved by another window; once set, this attempt stops saving

    @classmethod
    async def resume(cls, progress: Progress, record: WeekRecord) -> WeekAttempt:
        """Play the record again. The week holds a live session, which a job could not return."""
        week, replayed = await run_in_thread(weeks.resume_week, record, watched=True)
        return cls(progress, week, replayed, {None, record}, (_describe_changes(record, replayed),))

    def save(self) -> None:
        self.record = self.record.updated_from(self.week)
        stored = None if self.record.practice else weeks.load_record(Progress(self.progress.folder), self.record.name)
        self.conflicting_record = self.conflicting_record or (None if stored in self.seen_records else stored)
        if self.conflicting_record is None:
            self.seen_records.add(self.record)
            weeks.save_record(self.progress, self.record)

    async def with_coffee(self) -> WeekAttempt:
        attempt = await WeekAttempt.resume(self.progress, self.record.after_coffee())
        return replace(attempt, seen_records=self.seen_records, warnings=())

    def show_warnings(self, screen: Screen[None]) -> None:
        for warning in filter(None, (*self.warnings, self.progress.warning)):
            screen.notify(warning, severity="warning", timeout=VERDICT_NOTIFICATION_S, markup=False)
        self.warnings = ()

    async def next_screen(self, *, at_dawn: bool = False) -> Screen[None]:
        """Return the screen on which the week continues. `at_dawn` means that a night has just ended."""
        if self.conflicting_record is not None:
            other = await WeekAttempt.resume(self.progress, self.conflicting_record)
            return await replace(other, warnings=(tr("week.overtaken"),)).next_screen()
        return NightScreen(self) if self.week.is_night else DayScreen(self, fresh=at_dawn)


def _describe_changes(saved: WeekRecord, replayed: WeekRecord) -> str:
    """Return how the current rules changed a saved week, or "" if they didn't."""
    lines = weeks.describe_dropped_choices(saved, replayed)
    if saved.marks and (replayed.score, replayed.marks) != (saved.score, saved.marks):
        was, now = weeks.describe_result(saved), weeks.describe_result(replayed)
        lines = (tr("week.changed-from", came=was), tr("week.changed-to", came=now), *lines)
    return "\n".join((tr("week.changed"), *lines)) if lines else ""


async def opening_screen(
    name: str, game: GameContext, rival: WeekStanding | None = None, notice: str = ""
) -> Screen[None]:
    """Return the screen for resuming the named week, or the list of weeks if `name` is empty."""
    if rival:
        save_rival(game.progress, name, rival)
    return await screen_for_week(name, game.progress, notice) if name else WeekListScreen(game.progress)


async def screen_for_week(text: str, progress: Progress, notice: str = "") -> Screen[None]:
    """Return the screen for resuming the week with this seed or date, which shows `notice`. Raises BadInput."""
    name = weeks.parse_week_name(text, "week")
    record = weeks.load_record(progress, name) if "/" in text else weeks.find_record_to_resume(progress, name)
    attempt = await WeekAttempt.resume(progress, record or WeekRecord(name))
    unreadable = "" if record else weeks.describe_unreadable_records(progress)
    return await replace(attempt, warnings=(*attempt.warnings, unreadable, notice)).next_screen()


def week_verdict_screen(text: str) -> CodeScreen | None:
    """Return a page that verifies a pasted week code and offers that week; None for other codes."""
    codes = find_codes(without_later_codes(text))
    if not (codes and weeks.is_week_code(codes[0][1])):
        return None

    def take_on(screen: CodeScreen, view: ReplayedWeekView) -> None:
        save_rival(screen.game.progress, view.week_name, view.rival)
        screen.app.post_message(FollowLink(f"week={weeks.name_with_edition(view.week_name)}"))

    async def verify(screen: CodeScreen) -> None:
        view = await verify_code(text, screen.game.platform, verifier=weeks.verify_pasted_week)
        if isinstance(view, ReplayedWeekView):
            screen.offer(GO_ON, partial(take_on, screen, view), tr("rival.take-on"))
        screen.show_view(replace(view, title=title))

    title = tr("week.pasted")
    return CodeScreen(PASTED_SCREEN_NAME, CodeView(title, CodeState.PLAYING, ()), verify)


def _switch_when_ready(origin: GameScreen, screen: Awaitable[Screen[None]]) -> None:
    """Replace `origin` with a screen that may first have to replay a week. Input waits for the new screen."""

    async def switch() -> None:
        origin.app.switch_screen(await screen)

    origin.run_before_input(switch())


def _share_week(screen: GameScreen, attempt: WeekAttempt) -> None:
    """Show the week's summary and share code, and copy them to the clipboard."""
    if not attempt.week.results:
        screen.notify(tr("week.nothing-to-share"), markup=False)
        return
    site, title, line = screen.game.platform.site, tr("week.share"), weeks.share_text(attempt.week, attempt.record)
    if site:
        line = "\n".join(
            (*weeks.share_lines(attempt.week, attempt.record), ShareLink(weeks.encode_week(attempt.record)).at(site))
        )

    view = CodeView(title, CodeState.SHARED, (tr("game.sent"), tr("week.share-is")), line=line)
    screen.app.copy_to_clipboard(line)
    screen.app.push_screen(CodeScreen(SHARE_SCREEN_NAME, view))


class WeekListScreen(WidgetScreen):
    """Lists the current week, a new random one, the player's own weeks and earlier dated ones."""

    BINDINGS = [
        Binding("enter,p", "choose", tr_lazy("keys.play"), id="weeks.play"),
        Binding("a", "practise", tr_lazy("keys.again-as-practice"), id="weeks.practise"),
        bind(SHARE, "share", "weeks.share"),
        Binding("o", "daily_shifts", tr_lazy("week.key.old"), id="weeks.old"),
        Binding("question_mark", "rules", tr_lazy("keys.help"), id="weeks.help"),
        Binding("escape,t", "app.home", tr_lazy("keys.home"), id="weeks.back"),
    ]

    def __init__(self, progress: Progress, name: str = "") -> None:
        super().__init__()
        self.rows = TextList("weeks", menu=True)
        self._progress = progress
        records = {record.name: record for record in weeks.load_records(progress)}
        current, *earlier = weeks.dated_weeks()
        custom = [week_name for week_name in reversed(records) if week_name not in (current, *earlier)]
        self._rows = [WeekRow(week_name, records.get(week_name)) for week_name in (current, "", *custom, *earlier)]
        self._introduction = Text(classes="data")
        self._first_index = next((index for index, row in enumerate(self._rows) if name and row.name == name), 0)

    def on_mount(self) -> None:
        if warning := weeks.describe_unreadable_records(self._progress):
            self.notify(warning, severity="warning", markup=False)

    @property
    def scroll_area(self) -> TextList:
        return self.rows

    def compose_body(self) -> ComposeResult:
        self.update_body()
        yield self._introduction
        yield self.rows

    def page_title(self) -> str:
        return tr("week.name")

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        if binding.action in ("practise", "share") and self._rows[self.rows.index].record is None:
            return None
        short_labels = {"practise": tr("week.key.practice"), "daily_shifts": tr("week.key.old")}
        return (
            (binding.key, short_labels[binding.action]) if binding.action in short_labels else super().key_hint(binding)
        )

    def _row_text(self, index: int) -> StyledText:
        name, record = self._rows[index]
        title, status = weeks.week_title(name) if name else tr("week.list.new"), ""
        if name == weeks.this_week():
            title, status = tr("week.list.this"), tr("week.list.open", count=weeks.count_open_nights(WeekRecord(name)))
        if record is not None:
            status = weeks.describe_outcome(replace(record, late=False))
        marks = record.marks if record else ""
        nights = join_styled(" ", (mark_span(marks[day : day + 1]) for day in range(weeks.NIGHTS)))
        return [
            pad(title, WEEK_NAME_WIDTH),
            " ",
            nights,
            COLUMN,
            Span(status if name else tr("week.list.all-open"), "muted"),
        ]

    def update_body(self) -> None:
        index = self.rows.index if self.rows.option_count else self._first_index
        self.rows.show(map(self._row_text, range(len(self._rows))), index)
        self._introduction.update(tr("week.list.about"))

    def action_choose(self) -> None:
        row = self._rows[self.rows.index]
        record = row.record or WeekRecord(row.name or _new_seed(self._progress))
        _switch_when_ready(self, self._resume(record))

    async def _resume(self, record: WeekRecord) -> Screen[None]:
        attempt = await WeekAttempt.resume(self._progress, record)
        return await attempt.next_screen()

    def action_practise(self) -> None:
        """Replay the selected week as practice, resuming an unfinished practice attempt."""
        row = self._rows[self.rows.index]
        if row.record is None or not row.record.nights:
            self.notify(tr("week.first-go-first"), markup=False)
            return
        record, new_record = (
            weeks.load_record(self._progress, row.name, practice=True),
            WeekRecord(row.name, practice=True),
        )
        unfinished = record and record.outcome == weeks.PENDING
        to_play = (
            record
            if record and unfinished and len(record.nights) < weeks.count_open_nights(new_record, self._progress)
            else new_record
        )
        _switch_when_ready(self, self._resume(to_play))

    def action_share(self) -> None:
        row = self._rows[self.rows.index]
        self.run_before_input(self._share(row.record or WeekRecord("A")))

    async def _share(self, record: WeekRecord) -> None:
        attempt = await WeekAttempt.resume(self._progress, replace(record, tonight=None))
        _share_week(self, attempt)
        attempt.show_warnings(self)

    def action_rules(self) -> None:
        self.app.push_screen(_rules_screen(self))

    def action_daily_shifts(self) -> None:
        from capgame.tui.week.tonight_screen import TonightScreen

        self.app.switch_screen(TonightScreen(self._progress))


def _new_seed(progress: Progress) -> str:
    while True:
        seed = pronounceable_seed(progress.count("weeks-drawn", time.time_ns() // 1000))
        if weeks.load_record(progress, seed) is None:
            return seed


class DayScreen(WidgetScreen):
    """Shows Monday's briefing or the dawn report, and then the morning's choice, a wait or the week's summary."""

    BINDINGS = [
        bind(GO_ON, "continue", "day.go_on"),
        *(
            Binding(
                str(n),
                f"select_offer({n - 1})",
                tr_lazy("game.choice-n", n=n),
                tooltip=tr_lazy("keys.choose"),
                id=f"day.choice{n}",
            )
            for n in range(1, 5)
        ),
        Binding("left,backspace", "dawn", tr_lazy("keys.last-night"), id="day.dawn"),
        Binding("c", "coffee", tr_lazy("keys.coffee-last-night-again"), id="day.coffee"),
        Binding("h", "runbook", tr_lazy("keys.runbook"), id="day.runbook"),
        bind(DETAILS, "details", "day.details"),
        bind(SHARE, "share", "day.share"),
        Binding("question_mark", "rules", tr_lazy("keys.help"), id="day.help"),
        Binding("escape", "back", tr_lazy("keys.the-list-of-weeks"), id="day.back"),
    ]

    def __init__(self, attempt: WeekAttempt, *, fresh: bool = False) -> None:
        """Open on the dawn report if there is one. For a finished week, do so only if `fresh`: its last night just
        ended.
        """
        super().__init__()
        self.use_words(NO_WORDS)
        self.week_attempt = attempt
        self._shows_dawn = bool(attempt.week.results) and (fresh or not attempt.week.over)
        self._selected = 0  # the index of the selected offer
        self._last_night = weeks.last_night_view(attempt.week) if attempt.week.results else None
        self._rival = load_rival(attempt.progress, attempt.record.name)
        self._details: TextPageScreen | None = None
        self._policies: list[WeekStanding | None] = []
        self._improvement_effects: list[ImprovementEffect | None] = []
        self._findings = NightFindings()

    @property
    def _night_is_open(self) -> bool:
        """Whether a night can be played now."""
        return not self.week_attempt.week.over and self.week_attempt.week.day < weeks.count_open_nights(
            self.week_attempt.record, self.week_attempt.progress
        )

    @property
    def _shows_offers(self) -> bool:
        return not self._shows_dawn and self._night_is_open and bool(self.week_attempt.week.choices)

    def on_mount(self) -> None:
        self.week_attempt.show_warnings(self)
        if self.week_attempt.week.results:
            self.run_worker(self._analyse_nights(), exit_on_error=False)

    async def _analyse_nights(self) -> None:
        week = self.week_attempt.week
        past = week.seed, tuple(week.results)
        plays = await self.jobs.run(job(weeks.runbook_costs, *past))
        self._show_findings(replace(self._findings, plays=plays or (), is_par_final=True))
        self.run_worker(self._find_causes(), exit_on_error=False)
        for name in SHIPPED_POLICIES if week.over else ():
            self._policies.append(await self.jobs.run(job(policy_standing, week.seed, name)))
            self.repaint()
        for night in (night for night in week.results if night.pick and week.over):  # one by one: each takes a second
            effect = await self.jobs.run(job(weeks.measure_improvement, *past, night))
            self._improvement_effects.append(effect)
            self.repaint()

    async def _find_causes(self) -> None:
        week = self.week_attempt.week
        measured = await self.jobs.run(job(measure_night, week.seed, tuple(week.results)))
        findings = replace(self._findings, causes_progress=CausesProgress.FAILED)
        if measured is not None:
            with contain_errors(Extra.ANALYSIS):
                findings = replace(findings, causes=night_item_views(measured), causes_progress=CausesProgress.MEASURED)
        self._show_findings(findings)

    def _show_findings(self, findings: NightFindings) -> None:
        self._findings = findings
        if self._shows_dawn:
            self.repaint()
        if self._details is not None and self._details.is_attached:
            self._details.repaint()

    def page_title(self) -> str:
        record = self.week_attempt.record
        title = " · ".join((tr("week.name"), weeks.week_title(record.name), *record.notes))
        if weeks.is_dated(record.name) and weeks.strip_edition(record.name) != weeks.this_week() and not record.late:
            title += f" · {tr('week.note.late')}"
        return title

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        """Return a hint for the keys that matter on the page that is shown."""
        week, on_dawn = self.week_attempt.week, self._shows_dawn
        match binding.action:
            case "continue":
                return "↵", self._describe_next_step()
            case "coffee" if on_dawn and self.week_attempt.record.coffee is None:
                return "c", tr("week.key.coffee")
            case "details":
                return super().key_hint(binding)
            case "runbook" if self._night_is_open and not week.day:
                return "h", tr("week.key.runbook")
            case "dawn" if week.results and not on_dawn:
                return "←", tr("week.key.last-night")
            case "scroll_lines(1)" if self._shows_offers:
                return "↑↓", tr("week.key.choose")
            case "back":
                return "esc", tr("week.key.leave")
            case "share" if not (on_dawn or self._night_is_open):
                return super().key_hint(binding)
            case "rules" if on_dawn or not week.results:
                return super().key_hint(binding)
        return None if str(binding.id).startswith("day.") else super().key_hint(binding)

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        return self._shows_dawn if action == "details" else super().check_action(action, parameters)

    def _describe_next_step(self) -> str:
        if self._shows_dawn:
            return GO_ON.name
        if not self._night_is_open:
            return tr("week.key.another")
        day = self.week_attempt.week.day
        return tr("week.key.take", day=day_name(day)) if day else tr("week.key.begin")

    def compose_body(self) -> ComposeResult:
        week, record = self.week_attempt.week, self.week_attempt.record
        separator = "\n\n" if self.is_tall else "\n"
        yield from compose_status(week, record)
        if not self._shows_dawn:
            yield from compose_budgets(week)
        if self._rival and not self._shows_offers:
            yield Text(describe_rival(week, self._rival))
        if self._shows_dawn and (last_night := self._last_night):
            max_causes = MAX_LEADING_ITEMS if self.is_tall else MAX_CAUSES_IF_SHORT
            yield from compose_dawn(week, record, self._findings, self._rival, max_causes=max_causes)
            yield Drawing(lambda canvas: draw_timeline(canvas, last_night, self.render_state()), id="timeline")
        elif week.over:
            yield Text(describe_end(week), classes="section")
            yield from compose_standings(week, self._policies, self._rival)
            yield from compose_summary(week, record, self._improvement_effects)
        elif not self._night_is_open:
            yield from compose_waiting(week, record)
        elif not week.day:
            yield from compose_briefing(week, record, separator)
        else:
            offers = [OfferCard(week, index) for index in range(len(week.choices))]
            for offer in offers:
                offer.show(is_selected=offer.index == self._selected)
            yield from compose_morning(week, offers)

    def layout_changed(self) -> None:
        self.repaint()

    def _show_page(self, *, dawn: bool) -> None:
        self._shows_dawn = dawn
        self.scroll_area.scroll_home(animate=False, immediate=True)
        self.repaint()

    def action_continue(self) -> None:
        week = self.week_attempt.week
        if self._shows_dawn:
            self._show_page(dawn=False)
        elif self._night_is_open:
            week.begin_night(week.choices[self._selected] if week.choices else "")
            self.week_attempt.save()
            _switch_when_ready(self, self.week_attempt.next_screen())
        else:
            self.app.switch_screen(WeekListScreen(self.week_attempt.progress))

    def action_scroll_lines(self, count: int) -> None:
        """Scroll. On the morning page, select another offer."""
        if self._shows_offers:
            self.action_select_offer((self._selected + count) % len(self.week_attempt.week.choices))
        else:
            super().action_scroll_lines(count)

    def action_scroll_pages(self, count: int) -> None:
        """Scroll. On the morning page, select the first or last offer."""
        if self._shows_offers:
            self.action_select_offer(0 if count < 0 else len(self.week_attempt.week.choices) - 1)
        else:
            super().action_scroll_pages(count)

    def action_select_offer(self, index: int) -> None:
        if self._shows_offers and index < len(self.week_attempt.week.choices):
            self._selected = index
            for offer in self.query(OfferCard):
                offer.show(is_selected=offer.index == index)
                if offer.index == index:
                    offer.scroll_visible(animate=False, immediate=True)
            if not index:
                self.body.scroll_home(animate=False, immediate=True)

    def action_dawn(self) -> None:
        self._show_page(dawn=bool(self.week_attempt.week.results))

    def action_details(self) -> None:
        night = self.week_attempt.week.results[-1]
        title = f"{self.page_title()} · {day_name(night.day)}"
        self._details = TextPageScreen("night-details", title, lambda: describe_night_details(night, self._findings))
        self.app.push_screen(self._details)

    def action_coffee(self) -> None:
        async def take_back_night() -> Screen[None]:
            attempt = await self.week_attempt.with_coffee()
            attempt.save()
            return await attempt.next_screen()

        def drink() -> None:
            _switch_when_ready(self, take_back_night())

        if self._shows_dawn and self.week_attempt.record.coffee is not None:
            self.notify(tr("week.coffee-drunk", day=day_name(self.week_attempt.record.coffee)), markup=False)
        elif self._shows_dawn:
            question, warning = tr("terminal.coffee-question"), tr("terminal.coffee-text")
            self.app.push_screen(ConfirmScreen(question, warning, tr("week.key.coffee"), drink))

    def action_rules(self) -> None:
        self.app.push_screen(_rules_screen(self))

    def action_runbook(self) -> None:
        self.app.push_screen(_runbook_screen(self.week_attempt.week))

    def action_share(self) -> None:
        _share_week(self, self.week_attempt)

    def action_back(self) -> None:
        self.app.switch_screen(WeekListScreen(self.week_attempt.progress, self.week_attempt.record.name))

    def on_click(self, event: events.Click) -> None:
        """Select an offer; a double click accepts it."""
        offer = next((widget for widget, _ in self.get_widgets_at(*event.screen_offset)), None)
        if isinstance(offer, OfferCard) and self._shows_offers:
            was_selected = offer.index == self._selected
            self.action_select_offer(offer.index)
            if event.chain > 1 and was_selected:
                self.action_continue()


def _rules_screen(origin: GameScreen) -> TextPageScreen:
    screen = TextPageScreen("rules", tr("week.name"), describe_rules)
    screen.offer(DETAILS, lambda: screen.app.push_screen(HelpScreen(origin)), tr("week.key.marks"))
    return screen


def _runbook_screen(week: Week, first: str = "") -> TextPageScreen:
    """Return the runbook's page for the alert `first`, or else its list of alerts. A key opens all of it."""

    def open_all() -> None:
        screen.app.push_screen(TextPageScreen("runbook", title, partial(describe_runbook, week, first)))

    title = tr("week.runbook")
    screen = TextPageScreen("runbook", title, partial(describe_runbook, week, first, brief=True))
    screen.offer(DETAILS, open_all, tr("week.key.whole-runbook"))
    return screen


class NightScreen(ShiftScreen):
    """One night of a week. It is saved continuously, so leaving loses nothing."""

    REWORDED = {"hint": tr_lazy("keys.runbook"), "again": "", "look('past')": "", "clock('take_back')": ""}
    BINDINGS = [
        Binding("l", "loan", tr_lazy("keys.borrow-attention"), id="night.loan"),
        Binding("k", "kit", tr_lazy("week.key.kit"), id="night.kit"),
        Binding("question_mark", "rules", tr_lazy("keys.help"), id="night.help"),
    ]

    def __init__(self, attempt: WeekAttempt) -> None:
        super().__init__(attempt.week.session.level, seed=weeks.strip_edition(attempt.week.seed))
        self.week_attempt, self._tonight = attempt, attempt.week.tonight
        self._prompt: Headline | None = None  # the open prompt for a loan or kit
        self._is_closed = False  # the night is over, or another window has taken the week further

    def compose(self) -> ComposeResult:
        game, options = self.game, self.game.options
        self.attempt = NightAttempt(game.runs, options, self.week_attempt.week, self.week_attempt.save)
        self._live_view = live_view = NightView(Projector(game.jobs), self.week_attempt.week)
        self.playback = NightPlayback(self.attempt, live_view, self._state, game.progress, is_new_run=True)
        picture = NightPicture(
            draw_top=lambda canvas, view, render_state: draw_night_top_bar(canvas, view, render_state, live_view.top)
        )
        picture.usable_kit = lambda: self.week_attempt.week.kit
        yield from self._compose_picture(options, picture)

    async def frame(self, real_us: int) -> None:
        if self._is_closed:
            return
        if self.week_attempt.conflicting_record is not None:
            self._is_closed = True
            _switch_when_ready(self, self.week_attempt.next_screen())
            return
        await super().frame(real_us)
        if self._state.settling:
            self._is_closed = True
            self.playback.save_speed()
            self.week_attempt.save()
            self.run_before_input(self._open_dawn())

    async def _open_dawn(self) -> None:
        week = self.week_attempt.week
        result = await run_in_thread(week.with_fair_par, week.play_day())
        week.record_night(result)
        self.week_attempt.save()
        self.app.switch_screen(await self.week_attempt.next_screen(at_dawn=True))
        self.game.ignore_late_keys()

    def on_mount(self) -> None:  # type: ignore[override]  # Textual calls the shift's own as well
        self.week_attempt.show_warnings(self)

    def on_unmount(self) -> None:
        if not self._is_closed:
            self.week_attempt.save()

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        return parameters == ("skip",) or super().check_action(action, parameters)

    def try_to_save(self) -> bool:
        return True

    async def action_clock(self, key: str) -> None:
        if self._prompt is not None and self._state.banner is self._prompt:  # do not resume with the prompt unanswered
            self.move_input.set_note(tr("week.answer-first", key=self._prompt.suggestions[0].key), refused=True)
            self.repaint()
        elif key == "take_back":
            await self.action_look("past")
        else:
            await super().action_clock(key)

    async def action_look(self, at: str, begin: object = None) -> None:  # noqa: ARG002 (no past is looked at)
        if at != "past":
            await super().action_look(at)
            return
        self.move_input.set_note(
            tr("week.no-way-back") if self.week_attempt.record.coffee is None else tr("week.no-coffee"), refused=True
        )
        self.repaint()

    def action_again(self) -> None:
        self.run_before_input(self.action_look("past"))

    def action_rules(self) -> None:
        self.app.push_screen(_rules_screen(self))

    def action_hint(self) -> None:
        tonight = self._tonight
        fired = [
            alert for at, alert in sorted(tonight.alerts.items()) if at <= tonight.now and at not in tonight.silenced
        ]
        self.app.push_screen(_runbook_screen(self.week_attempt.week, fired[-1] if fired else ""))

    def action_loan(self) -> None:
        """Borrow attention. The first press states the cost and the second confirms; with GPS clocks it is free."""
        week = self.week_attempt.week
        suggestions = (KeySuggestion("l", tr("week.loan-yes")), KeySuggestion("esc", tr("week.loan-no")))
        prompt = None if week.has("time") else Headline(tr("week.loan"), "you", tr("week.loan-is"), suggestions)
        self._confirm_and_submit(
            weeks.BORROW, week.loan_refusal, prompt, tr("week.loan-taken" if prompt else "week.loan-free")
        )

    def action_kit(self) -> None:
        """Use the kit. If a later night might need it, this takes a second press."""
        week, kit = self.week_attempt.week, self.week_attempt.week.kit
        if not kit:
            self._confirm_and_submit("", tr("week.refused.kit"), None, "")
            return
        suggestions = (KeySuggestion("k", tr("week.kit-yes")), KeySuggestion("esc", tr("week.kit-no")))
        later_nights = len(weeks.nights_it_may_help(week.seed, week.day + 1, kit))
        explanation = join_sentences(tr("week.kit-is"), tr("week.kit-later", count=later_nights))
        prompt = Headline(tr(f"week.kit.{kit}"), "you", explanation, suggestions) if later_nights else None
        self._confirm_and_submit(weeks.USE_KIT_PREFIX + kit, week.kit_refusal(kit), prompt, tr(f"week.uses.{kit}"))

    def _confirm_and_submit(self, move: str, refusal: str, prompt: Headline | None, success_note: str) -> None:
        if refusal:
            self.move_input.set_note(refusal, refused=True)
        elif prompt is None or self._state.banner == prompt:
            self.week_attempt.week.submit(move)
            self.week_attempt.save()
            self._state.banner = None
            self.move_input.set_note(success_note)
        else:
            self.attempt.set_running(False)
            self._state.banner = self._prompt = prompt
            self.move_input.set_note(tr("week.answer-first", key=prompt.suggestions[0].key))
        self.repaint()

    async def action_back(self) -> None:
        if self._state.banner is not None:
            self._state.banner = None
        elif not (self.move_input.back() or self._state.clear_focus()):
            self.week_attempt.save()
            self.app.switch_screen(WeekListScreen(self.week_attempt.progress, self.week_attempt.record.name))
        self.move_input.update_hold()
