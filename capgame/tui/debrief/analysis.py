"""The analysis of a finished run, filled in as the worker plays other runs of the same night."""

from __future__ import annotations

import asyncio
from collections import ChainMap
from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from capgame.analyses.account.causes import FaultCause
from capgame.analyses.account.items import Account
from capgame.game.headless import RunChoices
from capgame.game.scoring.budgets import RunOutcome
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.reference_plays import winning_plays
from capgame.records.best_known import Distinction
from capgame.tui.debrief.preparation import take_account_turn
from capgame.tui.engine.workers import AnalysisWorker
from capgame.views.analysis.luck import describe_luck
from capgame.views.debrief.ending import weakest_product
from capgame.views.debrief.hindsight import needs_hindsight
from capgame.views.debrief.mistake import (
    MAX_HINDSIGHT_CHECKS,
    Change,
    Mistake,
    clean_ups,
    decision_time,
    describe_mistake,
    find_mistake,
    list_changes,
    plays_to_try,
)
from capgame.views.debrief.other_causes import CauseOutcome, rerun_with_each_cause
from capgame.views.debrief.outcome import Outcome
from capgame.views.debrief.plays import (
    Measurements,
    PlayPoint,
    best_of,
    compared_plays,
    measure_play,
    play_point,
    plays_on_night,
)
from capgame.views.debrief.rows import ResultTable, result_table
from capgame.views.debrief.trade_off import TradeOffView
from capgame.views.debrief.view import (
    DebriefView,
    WinScore,
    debrief_view,
)
from capgame.views.debrief.what_if import WhatIf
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

    `best` is the best earlier win, and `unlocked` names the offers to show. If the player `left` early, `result` is
    what the run would have come to. `earlier` are the player's previous attempts, and `opponent` is a shared run of
    this night that they tried to beat. Without one, the rival is the `last_try` at this night, or else the run that
    they `abandoned` by rewinding. `designs` has their best result with each design on this night.
    """

    def __init__(
        self,
        worker: AnalysisWorker,
        level: Level,
        result: RunResult,
        *,
        best: WinScore | None,
        unlocked: Collection[str],
        watched: bool = False,
        left: bool = False,
        deeds: Sequence[Achievement] = (),
        went_back: bool = False,
        earlier: Sequence[RecentRun] = (),
        opponent: Opponent | None = None,
        last_try: RunResult | None = None,
        abandoned: RunChoices | None = None,
        designs: Sequence[RunResult] = (),
    ) -> None:
        self.level, self.result, self.watched = level, result, watched
        self._worker, self._best, self._unlocked, self._left = worker, best, unlocked, left
        self._achievements = tuple((achievement.name, achievement.description) for achievement in deeds)
        self._went_back, self.last_score = went_back, last_try.score if last_try else None
        self._abandoned = abandoned
        # Whether the lesson and better plays may be shown: they spoil nothing after three stars, or on request.
        self.is_revealed = is_solved(level, max(result.stars if result.won else 0, best.stars if best else 0))
        self._measuring = asyncio.Lock()  # the screen and `find_distinction` ask for the same plays
        self._product = weakest_product(result)
        self.account = Account(is_complete=False)
        self._account_completed = asyncio.Event()
        self._luck = ""
        self._mistake: Mistake | None = None
        self._known: set[RunChoices] = set()  # the level's plays on this night
        self._changed_plays: dict[RunChoices, PlayPoint | None] = {}  # tried in the search for it, and not on the chart
        self.report: DebriefView = self._build_report()
        yours = play_point(level, result, self._product)
        self._view = TradeOffView(
            level,
            next(part for part in yours.choices.config(level).parts if part.product == self._product),
            yours,
            pending=True,
            earlier=tuple(run for run in earlier if run.position and level.debrief.frontier),
        )
        self._opponent, rival = opponent, opponent.result if opponent else last_try
        if rival is not None:
            self._view = replace(self._view, rival=play_point(level, rival, self._product))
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
        return tuple(play_point(self.level, result, self._product) for result in others[:EARLIER_DESIGNS_MAX])

    @property
    def trade_off(self) -> TradeOffView:
        points = {choices: point for choices, point in self.measured.items() if point and point is not self._view.yours}
        others = tuple(point for choices, point in points.items() if choices in self._known)
        explored = tuple(point for choices, point in points.items() if choices not in self._known)
        advised = self._mistake.better if self._mistake else None
        failed = dict.fromkeys(choices.offer for choices, point in self.measured.items() if point is None)
        mistake = self._mistake and describe_mistake(self.level, self.result, self._view.yours, self._mistake)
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
        if len(self.report.offers) < 2 and not self.level.plan_knobs:
            return True
        winners = [play.choices for play in self.trade_off.compared if play.won]
        if self._view.pending or not winners:  # trust the level's claims, which may be about other nights
            winners = list(plays_on_night(self.level, winning_plays(self.level), own.seed))
        return any((play.offer, play.knobs) == (own.offer, own.knobs) and play != own for play in winners)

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
        self.measured.update(self._changed_plays)
        return WhatIf(self.level, self._view.yours.choices, self._unlocked, self._product, self.measured)

    async def load_account(self, on_change: Callable[[], None]) -> None:
        """Work out the run's harms and then their causes, calling `on_change` when either arrives.

        `prepare_account` has often done the work already.
        """
        choices = RunChoices.of_result(self.result, self.level)
        while not self.account.is_complete:
            progress = await take_account_turn(self._worker, self.level, choices, self.result.stopped_us)
            # A strategy of the user's may not be deterministic.
            if progress is None or progress.history_digest != self.result.history_digest:
                self.account = Account()
            elif progress.account.is_complete or self.outcome is None:
                self.account = progress.account
                self.outcome = progress.outcome
            else:
                continue
            self.report = self._build_report()
            on_change()
        self._account_completed.set()

    async def wait_for_account(self) -> None:
        """Wait until `load_account` has found the final items."""
        if not self.account.is_complete:
            await self._account_completed.wait()

    async def load_rows(self) -> None:
        """Measure the plays that the result is compared with. `prepare_rows` has usually played them already."""
        own, rival = self._view.yours.choices, self._view.rival
        has_moves = bool(self.result.moves_done) and self.result.stopped_us is None
        without_moves = await self._point(replace(own, moves=())) if has_moves else None
        if rival is None and self._abandoned is not None:
            rival = await self._measure(self._abandoned)
        await self.find_distinction()
        self._view = replace(self._view, pending=False, without_moves=without_moves, rival=rival)

    async def load_advice(self) -> None:
        """Find the decision with most to gain, after `load_rows` and `load_account`."""
        if not self._is_advised and self.result.stars < 3 and self.result.stopped_us is None and not self.watched:
            await self._find_mistake()
        self._is_advised = True

    async def find_distinction(self) -> Distinction | None:
        """Measure the known plays, and return the run's distinction if it has earned one.

        It must have won without help, and no play may score more. Its settings or moves must have gained something.
        """
        level, result = self.level, self.result
        offers, score = [offer.offer for offer in self.report.offers], result.score if result.won else 0
        plays = []
        for choices in compared_plays(level, self._view.yours.choices, self._product, offers, self.measured, score):
            plays.append(choices)
            self._known.add(choices)
            await self._point(choices)
        if (best := best_of(plays, self.measured)) is None:
            return None
        is_comparable = result.won and bool(winning_plays(level)) and all(self.measured[play] for play in plays)
        if is_comparable and best.score <= result.score and not (self.watched or self._left or self._went_back):
            untouched = await self._point(RunChoices(result.offer, result.seed))
            if untouched and untouched.score < result.score:
                self._view = replace(self._view, distinction=Distinction(result.seed, result.score, best.score))
        return self._view.distinction

    async def save_distinction(self, progress: Progress, key: str) -> None:
        if distinction := await self.find_distinction():
            progress.record_distinction(key, distinction, self.level.hash)

    async def _point(self, choices: RunChoices) -> PlayPoint | None:
        async with self._measuring:
            if choices not in self.measured:
                self.measured[choices] = await self._measure(choices)
        return self.measured[choices]

    async def _find_mistake(self) -> None:
        """Play variations of the run to find the foreseeable change with most to gain, and keep it as the mistake.

        If the account blames an omission, clean-up moves are tried first, and one that gains a star ends the search.
        """
        own, known = self._view.yours, (self._view.yours, *self.trade_off.others)
        offers = tuple(sorted(self._unlocked))
        changes = await self._worker.run_on_level(list_changes, self.level, own.choices, offers, self._product, known)
        measured = ChainMap(self._changed_plays, self.measured)
        likely = clean_ups(changes or (), own) if any(item.omission for item in self.account.items) else []
        for tried in (likely, changes or ()):
            for choices in plays_to_try(tried, own, measured, self.result.events):
                measured[choices] = await self._measure(choices)
            self._mistake = await self._foreseeable_mistake(tried, known, measured)
            if self._mistake and self._mistake.better and self._mistake.better.stars > own.stars:
                break
        if self._mistake and (better := self._mistake.better):
            self.measured[better.choices] = better

    async def _foreseeable_mistake(
        self, changes: Sequence[Change], known: Sequence[PlayPoint], measured: Measurements
    ) -> Mistake | None:
        """Pass over the changes that gain only in hindsight, and after a few of those over all doubtful ones."""
        own = self._view.yours

        def worst_of(changes: Sequence[Change]) -> Mistake | None:
            points = {change.choices: measured.get(change.choices) for change in changes}
            return find_mistake(changes, own, points | {point.choices: point for point in known})

        for _ in range(MAX_HINDSIGHT_CHECKS):
            mistake = worst_of(changes)
            if mistake is None or mistake.better is None or mistake.change.is_foreseeable:
                return mistake
            play = mistake.change.choices
            if await self._worker.run_on_level(needs_hindsight, self.level, own.choices, play) is False:
                return mistake
            changes = [change for change in changes if change.choices != play]
        return worst_of([change for change in changes if change.is_foreseeable])

    async def _measure(self, choices: RunChoices) -> PlayPoint | None:
        return await self._worker.run_on_level(measure_play, self.level, choices, self._product)

    async def load_luck(self) -> None:
        """Add a remark to the report if the run was a lucky win, which loses on most other nights."""
        if self.result.won:
            self._luck = await self._worker.run_on_level(describe_luck, self.level, self.result) or ""
            self.report = self._build_report()

    def retranslate(self) -> None:
        """Discard the findings that were worded in the previous language, so that they can be loaded again."""
        self.account = Account(is_complete=False)
        self._account_completed.clear()
        self._luck = ""
        self.outcome = self.other_causes = None
        self.report = self._build_report()

    def _build_report(self) -> DebriefView:
        return debrief_view(
            self.result, self.level, self._best, self._unlocked, watched=self.watched,
            left=self._left, account=self.account, luck=self._luck, deeds=self._achievements,
            went_back=self._went_back,
        )  # fmt: skip

    @property
    def cause_start_us(self) -> int:
        """When the last fault behind the main item began; 0 if there is none, or until that is known."""
        causes = self.account.main_item.causes if self.account.main_item else ()
        return max((cause.at_us for cause in causes if isinstance(cause, FaultCause)), default=0)

    async def load_other_causes(self) -> None:
        if self.report.other_causes and self.other_causes is None:
            self.other_causes = await self._worker.run_on_level(rerun_with_each_cause, self.level, self.result) or ()

    async def rivals(self) -> tuple[CaseOption, ...]:
        """Return the other choices that would have cost a winner something, as examples to watch."""
        from capgame.views.case.example import list_rivals  # imported late, so that the debrief opens at once

        unlocked = tuple(sorted(self._unlocked))
        return await self._worker.run_on_level(list_rivals, self.level, self.result, unlocked) or ()

    async def case_steps(self, source: CaseSource) -> tuple[CaseStep, ...] | None:
        from capgame.views.case.story import build_case

        return await self._worker.run_on_level(build_case, self.level, self.result, source)

    async def diagram(self, source: CaseSource) -> SequenceView | None:
        from capgame.views.case.story import build_diagram

        return await self._worker.run_on_level(build_diagram, self.level, self.result, source)
