"""The week's screens: the list of weeks, the days and the nights. A night is a shift without rewinding.

Rules:
1. Every morning choice, move and page is saved before the next frame, so a night resumes where it was left however the
   game ended.
2. A night's screen counts time from dusk; its session counts from Monday.
"""

from __future__ import annotations

import time
from dataclasses import dataclass, replace
from functools import partial

from textual.app import ComposeResult
from textual.binding import Binding
from textual.screen import Screen

from capgame import week as weeks
from capgame.i18n import join_sentences, tr, tr_lazy
from capgame.records.links import ShareLink
from capgame.records.progress import Progress
from capgame.records.share_code import find_codes
from capgame.render.canvas import Canvas, ClickTarget
from capgame.render.pages.share_code import draw_code_page
from capgame.render.state import RenderState
from capgame.render.week.between_nights import draw_dawn_page, draw_morning_page, draw_waiting_page, draw_week_summary
from capgame.render.week.reference import draw_rules_page, draw_runbook_page, draw_week_briefing
from capgame.render.week.top_bar import draw_night_top_bar
from capgame.render.week.week_list import WeekRow, draw_week_row
from capgame.tui.engine.projector import Projector
from capgame.tui.messages import FollowLink
from capgame.tui.preferences.keys import HELP_KEY, HOME_KEY, SHARE_KEY, KeyHints
from capgame.tui.sharing.screens import PASTED_SCREEN_NAME, SENDING_TEXT, verify_code
from capgame.tui.sharing.share_screen import SHARE_SCREEN_NAME
from capgame.tui.shift.screen import ShiftScreen
from capgame.tui.week.night import NightAttempt, NightPicture, NightPlayback, NightView
from capgame.tui.widgets.canvas_block import Paragraph
from capgame.tui.widgets.clipboard import copy
from capgame.tui.widgets.confirm_screen import ConfirmScreen
from capgame.tui.widgets.game_screen import GameContext
from capgame.tui.widgets.help_screen import help_screen
from capgame.tui.widgets.list_screen import ListScreen
from capgame.tui.widgets.page_screen import PageScreen
from capgame.tui.widgets.scrolling_page import PagePainter, ScrollingPageScreen, ScrollScreen
from capgame.values.seed import pronounceable_seed
from capgame.views.share_code import CodeState, CodeView
from capgame.views.shift.view import Headline, KeySuggestion
from capgame.week import ImprovementEffect, NightCost, Week, WeekRecord, day_name


@dataclass(slots=True)
class WeekAttempt:
    """One attempt at a week: its live state and its saved record."""

    progress: Progress
    week: Week
    record: WeekRecord
    seen_records: set[WeekRecord | None]  # every version that this attempt has read or written
    warning: str = ""  # for the next screen to show
    conflicting_record: WeekRecord | None = None  # saved by another window; once set, this attempt stops saving

    @classmethod
    def resume(cls, progress: Progress, record: WeekRecord) -> WeekAttempt:
        week, replayed = weeks.resume_week(record, watched=True)
        changed = record.marks and (replayed.score, replayed.marks) != (record.score, record.marks)
        return cls(
            progress,
            week,
            replayed,
            {None, record},
            tr("week.changed", was=weeks.describe_outcome(record)) if changed else "",
        )

    def save(self) -> None:
        self.record = self.record.updated_from(self.week)
        stored = None if self.record.practice else weeks.load_record(Progress(self.progress.folder), self.record.name)
        self.conflicting_record = self.conflicting_record or (None if stored in self.seen_records else stored)
        if self.conflicting_record is None:
            self.seen_records.add(self.record)
            weeks.save_record(self.progress, self.record)

    def with_coffee(self) -> WeekAttempt:
        return replace(
            WeekAttempt.resume(self.progress, self.record.after_coffee()), seen_records=self.seen_records, warning=""
        )

    def show_warnings(self, screen: Screen[None]) -> None:
        for warning in filter(None, (self.warning, self.progress.warning)):
            screen.notify(warning, severity="warning", markup=False)
        self.warning = ""

    @property
    def dawn_screen(self) -> Screen[None]:
        return self.next_screen if self.conflicting_record else DayScreen(self, fresh=True)

    @property
    def next_screen(self) -> Screen[None]:
        """The screen on which the week continues."""
        if self.conflicting_record is not None:
            return replace(
                WeekAttempt.resume(self.progress, self.conflicting_record), warning=tr("week.overtaken")
            ).next_screen
        return NightScreen(self) if self.week.is_night else DayScreen(self)


def opening_screen(name: str, game: GameContext) -> Screen[None]:
    """Return the screen for resuming the named week, or the list of weeks if `name` is empty."""
    return screen_for_week(name, game.progress) if name else WeekListScreen(game.progress)


def screen_for_week(text: str, progress: Progress) -> Screen[None]:
    """Return the screen for resuming the week with this seed or date. Raises BadInput."""
    name = weeks.parse_week_name(text, "week")
    record = weeks.load_record(progress, name) if "/" in text else weeks.find_record_to_resume(progress, name)
    attempt = WeekAttempt.resume(progress, record or WeekRecord(name))
    return (attempt if record else replace(attempt, warning=weeks.describe_unreadable_records(progress))).next_screen


def week_verdict_screen(text: str) -> ScrollingPageScreen | None:
    """Return a page that verifies a pasted week code and offers that week; None for other codes."""
    if not weeks.is_week_code(find_codes(text)[0][1] if find_codes(text) else ""):
        return None

    def play(screen: ScrollingPageScreen, name: str) -> None:
        screen.app.post_message(FollowLink(f"week={weeks.name_with_edition(name)}"))

    async def verify(screen: ScrollingPageScreen) -> None:
        view = await verify_code(text, screen.game.platform, verifier=weeks.verify_pasted_week)
        if view.state is CodeState.VERIFIED:
            screen.set_extra_action(tr("week.key.same"), partial(play, screen, view.facts[0][1]))
        screen.show(title, partial(_paint_code_page, view))

    title = tr("week.pasted")
    return ScrollingPageScreen(
        PASTED_SCREEN_NAME, title, partial(_paint_code_page, CodeView(title, CodeState.PLAYING, ())), verify
    )


def _share_week(screen: PageScreen, attempt: WeekAttempt) -> None:
    """Show the week's summary and share code, and copy them to the clipboard."""
    if not attempt.week.results:
        screen.notify(tr("week.nothing-to-share"), markup=False)
        return
    site, title, line = screen.game.platform.site, tr("week.share"), weeks.share_text(attempt.week, attempt.record)
    if site:
        line = "\n".join(
            (*weeks.share_lines(attempt.week, attempt.record), ShareLink(weeks.encode_week(attempt.record)).at(site))
        )

    def make_page(status: str) -> PagePainter:
        return partial(_paint_code_page, CodeView(title, CodeState.SHARED, (status, tr("week.share-is")), line=line))

    async def send(page: ScrollingPageScreen) -> None:
        page.show(title, make_page((await copy(page.app, line)).message))

    screen.app.push_screen(ScrollingPageScreen(SHARE_SCREEN_NAME, title, make_page(SENDING_TEXT), send))


def _paint_code_page(view: CodeView, width: int, render_state: RenderState) -> Canvas:
    return draw_code_page(width, view, render_state)


class WeekListScreen(ListScreen):
    """Lists the current week, a new random one, the player's own weeks and earlier dated ones."""

    BINDINGS = [
        Binding("enter,p", "choose", tr_lazy("keys.play"), id="weeks.play"),
        Binding("a", "practise", tr_lazy("keys.again-as-practice"), id="weeks.practise"),
        Binding("y", "share", tr_lazy("keys.share"), id="weeks.share"),
        Binding("o", "daily_shifts", tr_lazy("keys.single-shifts-of-earlier-days"), id="weeks.old"),
        Binding("question_mark", "rules", tr_lazy("keys.help"), id="weeks.help"),
        Binding("escape,t", "app.home", tr_lazy("keys.home"), id="weeks.back"),
    ]

    def __init__(self, progress: Progress, name: str = "") -> None:
        super().__init__()
        self._progress = progress
        records = {record.name: record for record in weeks.load_records(progress)}
        current, *earlier = weeks.dated_weeks()
        custom = [week_name for week_name in reversed(records) if week_name not in (current, *earlier)]
        self._rows = [WeekRow(week_name, records.get(week_name)) for week_name in (current, "", *custom, *earlier)]
        self._introduction = Paragraph(id="introduction")
        index = next((index for index, row in enumerate(self._rows) if name and row.name == name), 0)
        self.rows.set_rows(len(self._rows), index)

    def on_mount(self) -> None:
        if warning := weeks.describe_unreadable_records(self._progress):
            self.notify(warning, severity="warning", markup=False)

    def compose_body(self) -> ComposeResult:
        yield self._introduction
        yield self.rows

    def page_title(self) -> str:
        return tr("week.name")

    def footer_keys(self) -> KeyHints:
        played = self._rows[self.rows.index].record is not None
        more = (("a", tr("week.key.practice")), SHARE_KEY) if played else ()
        return (("↵", tr_lazy("keys.play")), ("↑↓", tr("week.key.week")), *more, ("o", tr("week.key.old")), HOME_KEY)

    def draw_row(self, canvas: Canvas, index: int) -> None:
        draw_week_row(canvas, self._rows[index])

    def show_highlighted(self) -> None:
        super().show_highlighted()
        self._introduction.update(tr("week.list.about"))

    def action_choose(self) -> None:
        row = self._rows[self.rows.index]
        attempt = WeekAttempt.resume(self._progress, row.record or WeekRecord(row.name or _new_seed(self._progress)))
        self.app.switch_screen(attempt.next_screen)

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
        self.app.switch_screen(WeekAttempt.resume(self._progress, to_play).next_screen)

    def action_share(self) -> None:
        row = self._rows[self.rows.index]
        _share_week(self, WeekAttempt.resume(self._progress, replace(row.record or WeekRecord("A"), tonight=None)))

    def action_rules(self) -> None:
        self.app.push_screen(_rules_screen())

    def action_daily_shifts(self) -> None:
        from capgame.tui.week.tonight_screen import TonightScreen

        self.app.switch_screen(TonightScreen(self._progress))


def _new_seed(progress: Progress) -> str:
    while True:
        seed = pronounceable_seed(progress.count("weeks-drawn", time.time_ns() // 1000))
        if weeks.load_record(progress, seed) is None:
            return seed


class DayScreen(ScrollScreen):
    """Shows Monday's briefing or the dawn report, and then the morning's choice, a wait or the week's summary."""

    BINDINGS = [
        Binding("enter", "continue", tr_lazy("week.key.next"), id="day.go_on"),
        *(
            Binding(str(n), f"select_offer({n - 1})", tr_lazy("game.choice-n", n=n), id=f"day.choice{n}")
            for n in range(1, 5)
        ),
        Binding("left,backspace", "dawn", tr_lazy("keys.last-night"), id="day.dawn"),
        Binding("c", "coffee", tr_lazy("keys.coffee-last-night-again"), id="day.coffee"),
        Binding("h", "runbook", tr_lazy("keys.runbook"), id="day.runbook"),
        Binding("y", "share", tr_lazy("keys.share"), id="day.share"),
        Binding("question_mark", "rules", tr_lazy("keys.help"), id="day.help"),
        Binding("escape", "back", tr_lazy("keys.the-list-of-weeks"), id="day.back"),
    ]

    def __init__(self, attempt: WeekAttempt, *, fresh: bool = False) -> None:
        """Open on the dawn report if there is one. For a finished week, do so only if `fresh`: its last night just
        ended.
        """
        super().__init__()
        self.week_attempt = attempt
        self._shows_dawn = bool(attempt.week.results) and (fresh or not attempt.week.over)
        self._selected = 0  # the index of the selected offer
        self._last_night = weeks.last_night_view(attempt.week) if attempt.week.results else None
        self._improvement_effects: list[ImprovementEffect | None] = []
        self._runbook_costs: list[tuple[str, NightCost]] = []  # costs of the runbook's plays last night, once computed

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
        self._runbook_costs = await self.game.analysis.run_cached(past, weeks.runbook_costs, *past) or []
        self.repaint()
        for night in (night for night in week.results if night.pick and week.over):  # one by one: each takes a second
            key = week.seed, tuple(week.results), night
            effect = await self.game.analysis.run_cached(key, weeks.measure_improvement, *key)
            self._improvement_effects.append(effect)
            self.repaint()

    def page_title(self) -> str:
        record = self.week_attempt.record
        title = " · ".join((tr("week.name"), weeks.week_title(record.name), *record.notes))
        if weeks.is_dated(record.name) and weeks.strip_edition(record.name) != weeks.this_week() and not record.late:
            title += f" · {tr('week.note.late')}"
        return title

    def footer_keys(self) -> KeyHints:
        week = self.week_attempt.week
        leave, runbook = ("esc", tr("week.key.leave")), ("h", tr("week.key.runbook"))
        back = ("←", tr("week.key.last-night"))
        if self._shows_dawn:
            coffee = (("c", tr("week.key.coffee")),) * (self.week_attempt.record.coffee is None)
            return (("↵", tr("week.key.next")), *coffee, runbook, leave, *self.scroll_keys)
        if not self._night_is_open:
            return (("↵", tr("week.key.another")), SHARE_KEY, *self.scroll_keys, back, leave)
        if not week.day:
            return (("↵", tr("week.key.begin")), runbook, leave, HELP_KEY, *self.scroll_keys)
        return (("↵", tr("week.key.take", day=day_name(week.day))), ("↑↓", tr("week.key.choose")), back, leave)

    def paint_page(self, width: int) -> Canvas:
        week, record, render_state = self.week_attempt.week, self.week_attempt.record, self.render_state()
        size = width, self.app.size.height
        if self._shows_dawn and self._last_night is not None:
            return draw_dawn_page(size, week, record, self._last_night, self._runbook_costs, render_state)
        if week.over:
            return draw_week_summary(size, week, record, self._improvement_effects, render_state)
        if not self._night_is_open:
            return draw_waiting_page(size, week, record, render_state)
        if not week.day:
            return draw_week_briefing(size, week, record, render_state)
        page, below_selection = draw_morning_page(size, week, record, self._selected, render_state)
        self.scroll_area.scroll_to(y=below_selection - (size[1] - 2), animate=False)
        return page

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
            self.app.switch_screen(self.week_attempt.next_screen)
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
            self.repaint()

    def action_dawn(self) -> None:
        self._show_page(dawn=bool(self.week_attempt.week.results))

    def action_coffee(self) -> None:
        def drink() -> None:
            attempt = self.week_attempt.with_coffee()
            attempt.save()
            self.app.switch_screen(attempt.next_screen)

        if self._shows_dawn and self.week_attempt.record.coffee is not None:
            self.notify(tr("week.coffee-drunk", day=day_name(self.week_attempt.record.coffee)), markup=False)
        elif self._shows_dawn:
            question, warning = tr("terminal.coffee-question"), tr("terminal.coffee-text")
            self.app.push_screen(ConfirmScreen(question, warning, tr("week.key.coffee"), drink))

    def action_rules(self) -> None:
        self.app.push_screen(_rules_screen())

    def action_runbook(self) -> None:
        self.app.push_screen(_runbook_screen(self.week_attempt.week))

    def action_share(self) -> None:
        _share_week(self, self.week_attempt)

    def action_back(self) -> None:
        self.app.switch_screen(WeekListScreen(self.week_attempt.progress, self.week_attempt.record.name))

    def handle_click(self, target: ClickTarget, clicks: int) -> None:
        """Select an offer; a double click accepts it."""
        if target[0] == "offer":
            self.action_select_offer(int(target[1]))
            if clicks > 1:
                self.action_continue()


def _rules_screen() -> ScrollingPageScreen:
    def marks(page: ScrollingPageScreen) -> None:
        page.app.push_screen(help_screen())

    async def offer_marks(page: ScrollingPageScreen) -> None:
        page.set_extra_action(tr("week.key.marks"), partial(marks, page))
        page.repaint()

    return ScrollingPageScreen("rules", tr("week.name"), draw_rules_page, offer_marks)


def _runbook_screen(week: Week, first: str = "") -> ScrollingPageScreen:
    """Return the runbook's page for the alert `first`, or else its list of alerts. A key opens all of it."""

    def open_all() -> None:
        screen.app.push_screen(ScrollingPageScreen("runbook", title, partial(draw_runbook_page, week, first)))

    title = tr("week.runbook")
    screen = ScrollingPageScreen("runbook", title, partial(draw_runbook_page, week, first, brief=True))
    screen.set_extra_action(tr("week.key.whole-runbook"), open_all)
    return screen


class NightScreen(ShiftScreen):
    """One night of a week. It is saved continuously, so leaving loses nothing."""

    BINDINGS = [
        Binding("l", "loan", tr_lazy("keys.borrow-attention"), id="night.loan"),
        Binding("k", "kit", tr_lazy("week.key.kit"), id="night.kit"),
        Binding("question_mark", "rules", tr_lazy("keys.help"), id="night.help"),
    ]

    def __init__(self, attempt: WeekAttempt) -> None:
        super().__init__(attempt.week.session.level, seed=weeks.strip_edition(attempt.week.seed))
        self.week_attempt, self._tonight = attempt, attempt.week.tonight
        self._prompt: Headline | None = None  # the open prompt for a loan or kit

    def compose(self) -> ComposeResult:
        game, options = self.game, self.game.options
        self.attempt = NightAttempt(game.runs, options, self.week_attempt.week, self.week_attempt.save)
        self._live_view = live_view = NightView(Projector(game.keeper), self.week_attempt.week)
        self.playback = NightPlayback(self.attempt, live_view, self._state, game.progress, is_new_run=True)
        picture = NightPicture(
            draw_top=lambda canvas, view, render_state: draw_night_top_bar(canvas, view, render_state, live_view.top)
        )
        picture.usable_kit = lambda: self.week_attempt.week.kit
        yield from self._compose_picture(options, picture)

    async def frame(self, real_us: int) -> None:
        if self.week_attempt.conflicting_record is not None:
            self.game.clock.stop(self)
            self.app.switch_screen(self.week_attempt.next_screen)
            return
        await super().frame(real_us)
        if self._state.settling and self.week_attempt.week.is_night:
            self.game.clock.stop(self)
            self.playback.save_speed()
            self.week_attempt.week.end_night()
            self.week_attempt.save()
            self.app.switch_screen(self.week_attempt.dawn_screen)
            self.game.ignore_late_keys()

    def on_mount(self) -> None:  # type: ignore[override]  # Textual calls the shift's own as well
        self.week_attempt.show_warnings(self)

    def on_unmount(self) -> None:
        if self.week_attempt.week.is_night and self.week_attempt.week.tonight is self._tonight:
            self.week_attempt.save()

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
        self.app.push_screen(_rules_screen())

    def action_hint(self) -> None:
        tonight = self._tonight
        fired = [alert for at, alert in sorted(tonight.alerts.items()) if at <= tonight.now]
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
