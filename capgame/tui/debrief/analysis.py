"""The analysis of a finished run, filled in as the workers play other runs of the same night."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from functools import cached_property
from typing import TYPE_CHECKING

from capgame.analyses.account.causes import FaultCause
from capgame.analyses.account.items import Account
from capgame.analyses.changes import Mistake, decision_time
from capgame.analyses.comparison import compare_run, find_matched_score
from capgame.analyses.known_plays import plays_on_night
from capgame.analyses.luck import play_other_nights
from capgame.analyses.measuring import PlayTable, play_job
from capgame.analyses.mistake import search_for_mistake
from capgame.analyses.plays import Measurements, PlayPoint, play_point
from capgame.analyses.reruns.jobs import JobRunner, job
from capgame.analyses.what_if import WhatIf
from capgame.game.headless import RunChoices
from capgame.game.runs import ScoredRun
from capgame.game.scoring.budgets import RunOutcome
from capgame.i18n import tr
from capgame.levels.reference_plays import winning_plays
from capgame.records.best_known import Distinction
from capgame.tui.engine.scheduler import JobClient
from capgame.views.analysis.luck import describe_luck
from capgame.views.debrief.ending import weakest_product
from capgame.views.debrief.mistake import describe_mistake
from capgame.views.debrief.other_causes import CauseOutcome
from capgame.views.debrief.outcome import Outcome
from capgame.views.debrief.rows import ResultTable, result_table
from capgame.views.debrief.trade_off import TradeOffView
from capgame.views.debrief.view import (
    DebriefView,
    WinScore,
    debrief_view,
)
from capgame.views.playback.other_causes import rerun_with_each_cause
from capgame.views.playback.result import ResultAccount, account_for_result
from capgame.views.rival import describe_race, rival_label
from capgame.views.sequence.view import SequenceView
from capgame.views.spoilers import is_solved

if TYPE_CHECKING:
    from capgame.game.results.schema import RunResult
    from capgame.records.achievements import Achievement
    from capgame.records.progress import Progress
    from capgame.records.save_entries import RecentRun
    from capgame.views.case.view import CaseOption, CaseSource, CaseStep
    from capgame.views.race import Opponent

EARLIER_DESIGNS_MAX = 3  # rows beside that of the last try; more would push the account off a small screen


class DebriefAnalysis:
    """Collects the results for one debrief. `report` and `trade_off` hold what can be shown so far.

    `best` is the best earlier win, and `unlocked` names the offers to show. If the player `left` early, the result is
    what the run would have come to. `earlier` are the player's previous attempts, and `opponent` is a shared run of
    this night that they tried to beat. Without one, the rival is the `last_try` at this night, or else the run that
    they `abandoned` by rewinding. `designs` has their best result with each design on this night. A `level_tag`
    takes the place of the level's number.
    """

    def __init__(
        self,
        run: ScoredRun,
        *,
        best: WinScore | None,
        unlocked: Collection[str],
        watched: bool = False,
        left: bool = False,
        achievements: Sequence[Achievement] = (),
        went_back: bool = False,
        earlier: Sequence[RecentRun] = (),
        opponent: Opponent | None = None,
        last_try: RunResult | None = None,
        abandoned: RunChoices | None = None,
        designs: Sequence[RunResult] = (),
        level_tag: str = "",
    ) -> None:
        level = run.loaded_level
        result = run.result
        self.run, self.result, self.watched = run, result, watched
        self._best, self._unlocked, self._left = best, unlocked, left
        self._achievements = tuple((achievement.name, achievement.description) for achievement in achievements)
        self._went_back, self.last_score = went_back, last_try.score if last_try else None
        self._abandoned = abandoned
        self._level_tag = level_tag
        # Whether the lesson and better plays may be shown: they spoil nothing after three stars, or on request.
        stars = result.stars if result.won and not level.drill else 0  # one scenario doesn't solve a drill
        self.is_revealed = is_solved(level, max(stars, best.stars if best else 0))
        self._product = weakest_product(result)
        self.account = Account(is_complete=False)
        self._account_completed = asyncio.Event()
        self._luck = ""
        self._mistake: Mistake | None = None
        self._known: tuple[RunChoices, ...] = ()  # the plays that the run is compared with
        # What each analysis has measured. The what-if's points stay out, or the advice would depend on its timing.
        self._row_points: Measurements = {}
        self._advice_points: Measurements = {}
        self.report: DebriefView = self._build_report()
        yours = play_point(run, self._product)
        self._view = TradeOffView(
            level,
            next(part for part in yours.choices.config(level).parts if part.product == self._product),
            yours,
            pending=True,
            earlier=tuple(attempt for attempt in earlier if attempt.position and level.debrief.frontier),
        )
        self._opponent, rival = opponent, opponent.result if opponent else last_try
        if rival is not None:
            self._view = replace(
                self._view, rival=play_point(ScoredRun(level, rival), self._product), is_rival_shared=bool(opponent)
            )
        self._view = replace(self._view, earlier_designs=self._other_designs(designs))
        self.outcome: Outcome | None = None  # None while the run is played again, or if that crashed
        self.other_causes: tuple[CauseOutcome, ...] | None = None
        self._is_advised = False
        # Every whole run of this night so far. The what-if adds its points.
        self.measured: dict[RunChoices, PlayPoint | None] = {yours.choices: yours} if result.stopped_us is None else {}

    def _other_designs(self, results: Sequence[RunResult]) -> tuple[PlayPoint, ...]:
        """Return the best of the results whose designs have no row yet."""
        shown = [(play.result.offer, play.result.knobs) for play in (self._view.yours, self._view.rival) if play]
        others = [result for result in results if (result.offer, result.knobs) not in shown]
        others.sort(key=lambda result: -result.score)
        runs = (ScoredRun(self.run.loaded_level, result) for result in others[:EARLIER_DESIGNS_MAX])
        return tuple(play_point(run, self._product) for run in runs)

    @property
    def trade_off(self) -> TradeOffView:
        points = {choices: point for choices, point in self.measured.items() if point and point is not self._view.yours}
        others = tuple(points[choices] for choices in self._known if choices in points)
        explored = tuple(point for choices, point in points.items() if choices not in self._known)
        advised = self._mistake.better if self._mistake else None
        failed = dict.fromkeys(choices.offer for choices, point in self.measured.items() if point is None)
        mistake = self._mistake and describe_mistake(self.run, self._view.yours, self._mistake)
        return replace(
            self._view, others=others, advised=advised, explored=explored, failed=tuple(failed), mistake=mistake or "",
            rival_name=self._rival_name, race_result=self._race_result,
        )  # fmt: skip

    @property
    def table(self) -> ResultTable:
        """The strategies' rows appear together, so that none changes once it is shown."""
        offers = () if self._view.pending else self.report.offers
        return result_table(self.trade_off, offers, rewound=self._went_back, is_revealed=self.is_revealed)

    @property
    def _rival_name(self) -> str:
        if self._opponent:
            return rival_label(self._opponent.name)
        return tr("result.before-rewind" if self.last_score is None else "result.last-try")

    @property
    def _race_result(self) -> str:
        if not self._opponent or RunOutcome.PENDING in (self.result.outcome, self._opponent.result.outcome):
            return ""
        return describe_race(self.result.score, self._opponent.result.score, self._opponent.name)

    @property
    def is_plan_sound(self) -> bool:
        """Whether only the moves are left to change: the level has no other plan, or knows a win with this one."""
        own = self._view.yours.choices
        if len(self.report.offers) < 2 and not self.run.level.plan_knobs:
            return True
        winners = [play.choices for play in self.trade_off.compared if play.won]
        if self._view.pending or not winners:  # trust the level's claims, which may be about other nights
            winners = self._claimed_winners
        return any((play.offer, play.knobs) == (own.offer, own.knobs) and play != own for play in winners)

    @cached_property
    def _claimed_winners(self) -> list[RunChoices]:
        """The plays that the level says win on this night. They are slow to resolve, and the footer asks often."""
        level = self.run.loaded_level
        return list(plays_on_night(level, winning_plays(level), self._view.yours.choices.seed))

    @property
    def hides_better_play(self) -> bool:
        """Whether the what-if would reveal a better play. That is assumed until the known plays have run."""
        return not self.is_revealed and (self._view.pending or self.trade_off.better_play is not None)

    @property
    def mistake_row(self) -> int | None:
        """The what-if's row of the decision with most to gain; None if there is none, or until it is known."""
        return None if self._mistake is None else self._mistake.change.row

    @property
    def mistake_us(self) -> int | None:
        """When the decision with most to gain was due; None unless it is about a move, and may be revealed."""
        if self._mistake is None or not self.is_revealed:
            return None
        return decision_time(self._view.yours.choices, self._mistake.change)

    def open_what_if(self) -> WhatIf:
        """Return a what-if of the run. A player who asks for it has no more solution to be spoiled."""
        self.is_revealed = True
        self._add_points(self._advice_points)
        return WhatIf(
            self.run.planned.with_choices(self._view.yours.choices), self._unlocked, self._product, self.measured
        )

    async def load_account(self, jobs: JobClient, on_change: Callable[[], None]) -> None:
        """Work out the run's harms and then their causes, calling `on_change` when either arrives.

        `prepare_account` has often done the work already.
        """

        def show(found: ResultAccount | None) -> None:
            # A strategy of the user's may not be deterministic.
            if found is None or found.history_digest != self.result.history_digest:
                self.account = Account()
            else:
                self.account = found.account
                self.outcome = found.outcome
            self.report = self._build_report()
            on_change()

        show(await jobs.submit(job(account_for_result, self.run.planned, self.result.stopped_us), show))
        self._account_completed.set()

    async def wait_for_account(self) -> None:
        """Wait until `load_account` has found the final items."""
        if not self.account.is_complete:
            await self._account_completed.wait()

    async def load_rows(self, jobs: JobRunner) -> None:
        """Measure the plays that the result is compared with. `prepare_rows` has usually played them already."""
        if not self._view.pending:
            return
        yours = self._view.yours
        table = PlayTable(jobs, self.run.loaded_level, self._product)
        comparison = await compare_run(table, yours, [offer.offer for offer in self.report.offers])
        distinction = await self._find_distinction(table, comparison.known)
        rival = self._view.rival
        if rival is None and self._abandoned is not None:
            rival = await jobs.run(play_job(self.run.planned.with_choices(self._abandoned), self._product))
        self._known = comparison.known
        self._row_points = table.points
        self._add_points(table.points)
        self._view = replace(
            self._view, pending=False, without_moves=comparison.without_moves, rival=rival, distinction=distinction
        )

    async def _find_distinction(self, table: PlayTable, known: Sequence[RunChoices]) -> Distinction | None:
        """Return the run's distinction, if it has won without help and no known play scores more."""
        if self.watched or self._left or self._went_back or self.result.cause_forced:
            return None
        known_score = await find_matched_score(table, self._view.yours, known)
        return None if known_score is None else Distinction(self.result.seed, self.result.score, known_score)

    async def save_distinction(self, jobs: JobRunner, progress: Progress, key: str) -> None:
        """The screen may load the rows at the same time. The scheduler then runs each play once for both."""
        await self.load_rows(jobs)
        if self._view.distinction is not None:
            progress.record_distinction(key, self._view.distinction, self.run.level.hash)

    async def load_advice(self, jobs: JobRunner) -> None:
        """Find the decision with most to gain, after `load_rows` and `load_account`."""
        if self._is_advised or self.result.stars == 3 or self.result.stopped_us is not None or self.watched:
            return
        table = PlayTable(jobs, self.run.loaded_level, self._product, self._row_points)
        self._advice_points = table.points
        offers = tuple(sorted(self._unlocked))
        has_omission = any(item.omission for item in self.account.items)
        self._mistake = await search_for_mistake(
            table, self._view.yours, self.trade_off.others, offers, self.result.events, has_omission=has_omission
        )
        self._is_advised = True
        if self._mistake and (better := self._mistake.better):
            self.measured[better.choices] = better

    async def load_luck(self, jobs: JobRunner) -> None:
        """Add a remark to the report if the run was a lucky win, which loses on most other nights."""
        if self.result.won:
            self._luck = describe_luck(await jobs.run(job(play_other_nights, self.run)) or {})
            self.report = self._build_report()

    def _add_points(self, points: Measurements) -> None:
        """Add points to `measured`. Those that the what-if already shows stay."""
        for choices, point in points.items():
            self.measured.setdefault(choices, point)

    def retranslate(self) -> None:
        """Discard the findings that were worded in the previous language, so that they can be loaded again."""
        self.account = Account(is_complete=False)
        self._account_completed.clear()
        self._luck = ""
        self.outcome = self.other_causes = None
        self.report = self._build_report()

    def _build_report(self) -> DebriefView:
        report = debrief_view(
            self.run, self._best, self._unlocked, watched=self.watched,
            left=self._left, account=self.account, luck=self._luck, achievements=self._achievements,
            went_back=self._went_back,
        )  # fmt: skip
        return replace(report, level_number=self._level_tag or report.level_number)

    @property
    def cause_start_us(self) -> int:
        """When the last fault behind the main item began; 0 if there is none, or until that is known."""
        causes = self.account.main_item.causes if self.account.main_item else ()
        return max((cause.at_us for cause in causes if isinstance(cause, FaultCause)), default=0)

    async def load_other_causes(self, jobs: JobRunner) -> None:
        if self.report.other_causes and self.other_causes is None:
            self.other_causes = await jobs.run(job(rerun_with_each_cause, self.run)) or ()

    async def rivals(self, jobs: JobRunner) -> tuple[CaseOption, ...]:
        """Return the other choices that would have cost a winner something, as examples to watch."""
        from capgame.views.playback.cases.example import list_rivals  # imported late, so that the debrief opens at once

        unlocked = tuple(sorted(self._unlocked))
        return await jobs.run(job(list_rivals, self.run, unlocked)) or ()

    async def case_steps(self, jobs: JobRunner, source: CaseSource) -> tuple[CaseStep, ...] | None:
        from capgame.views.playback.cases.story import build_case

        return await jobs.run(job(build_case, self.run, source))

    async def diagram(self, jobs: JobRunner, source: CaseSource) -> SequenceView | None:
        from capgame.views.playback.cases.story import build_diagram

        return await jobs.run(job(build_diagram, self.run, source))
