"""The frontier in the debrief: the level's recorded plays, run on the player's night, beside the player's run.

The plays are those in the level file, so the frontier is what is known, not a bound. After a loss, a play's amounts and
times stay hidden, because they are what the player has to work out.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from capgame.errors import BadInput
from capgame.game.config import configure_run
from capgame.game.headless import RunChoices
from capgame.game.results.schema import RunResult
from capgame.game.scoring.budgets import RunOutcome
from capgame.i18n import join_clauses, join_names, join_sentences, punctuate, tr
from capgame.levels.level import Level
from capgame.levels.nights import resolve_play
from capgame.levels.reference_plays import REFERENCE_PLAY
from capgame.moves.parser import parse_timed_move
from capgame.records.save_entries import RecentRun
from capgame.values.units import format_clock
from capgame.views.briefing.plan import describe_setting
from capgame.views.debrief.trade_off import PlaySource, TradeOffPoint, trade_off_point
from capgame.views.wording.anomalies import anomaly_name

CLOSE_POINTS = 15  # a smaller lead is within what a second's delay changes


@dataclass(frozen=True, slots=True)
class KnownPlay:
    """A run of this night. `choices` has only the knobs that were changed, and the moves that took effect."""

    choices: RunChoices
    point: TradeOffPoint
    score: int
    stars: int
    missed: int  # requests that were not answered in time
    wrong_costs: Mapping[str, tuple[int, float]]  # (count, total price) by kind of wrong answer

    @property
    def position(self) -> tuple[int, int]:
        return self.point.uptime_ppm, self.point.correctness_ppm

    @property
    def verbs(self) -> list[str]:
        return list(dict.fromkeys(self.point.moves))

    def clearly_outscores(self, other: KnownPlay) -> bool:
        """Return whether this play wins with more stars, or with clearly more points."""
        return self.stars > other.stars or (self.stars > 0 and self.score >= other.score + CLOSE_POINTS)

    def beats(self, other: KnownPlay) -> bool:
        """Return whether this play keeps its contracts and is at least as good on both axes, and better on one."""
        at_least = all(mine >= theirs for mine, theirs in zip(self.position, other.position, strict=True))
        return not self.point.broken and at_least and self.position != other.position


@dataclass(frozen=True, slots=True)
class NightFrontier:
    """`plays` grows as the recorded plays finish."""

    level: Level
    yours: KnownPlay
    earlier: tuple[tuple[int, int], ...]  # (uptime, correctness) in ppm of earlier attempts, on any night
    plays: tuple[KnownPlay, ...] = ()
    pending: bool = True

    @property
    def reveals_settings(self) -> bool:
        return self.yours.point.outcome is RunOutcome.WON

    @property
    def shown(self) -> list[KnownPlay]:
        """The unbeaten plays and each offer's best, from the most correct to the most available."""
        best = {play.choices.offer: play for play in sorted(self.plays, key=lambda play: play.score)}
        plays = [play for play in self.plays if play is best[play.choices.offer] or _is_unbeaten(play, self.plays)]
        return sorted(plays, key=lambda play: (play.point.uptime_ppm, -play.point.correctness_ppm))

    @property
    def line(self) -> list[tuple[int, int]]:
        """The corners of what is known to be reachable on this night, by rising uptime. The player's run counts."""
        runs = [*self.plays, *([self.yours] if self.yours.point.outcome is not RunOutcome.PENDING else [])]
        return sorted({play.position for play in runs if _is_unbeaten(play, runs)}) if self.plays else []

    @property
    def verdict(self) -> str:
        """Say which way the player's run was off; empty until the plays have run."""
        if self.pending or not self.plays or self.yours.point.outcome is RunOutcome.PENDING:
            return ""
        better = [play for play in self.plays if play.clearly_outscores(self.yours)]
        if not better:
            return tr("balance.none-better" if self.yours.stars else "balance.none-wins")
        same_offer = [play for play in better if play.choices.offer == self.yours.choices.offer]
        rival = max(same_offer or better, key=lambda play: play.score)
        return join_sentences(_describe_direction(self.yours, rival), _describe_difference(self.yours, rival))

    def describe(self, play: KnownPlay) -> str:
        """Return a play's settings and moves, or after a loss only their names."""
        knobs, moves = play.choices.knobs, [parse_timed_move(line) for line in play.choices.moves]
        if self.reveals_settings:
            parts = [describe_setting(self.level, name, value) or f"{name} {value}" for name, value in knobs]
            parts += [
                tr("balance.move-at", move=move.text, at=format_clock(move.at or 0, tenths=False)) for move in moves
            ]
        else:
            parts = [tr("balance.sets", knobs=join_names([name for name, _ in knobs]))] if knobs else []
            parts += [tr("balance.uses", verbs=join_names(play.verbs))] if moves else []
        return punctuate("{}: {}.", play.choices.offer, tr("screens.semicolon").join(parts) or tr("balance.left-alone"))


def night_frontier(level: Level, result: RunResult, earlier: Sequence[RecentRun]) -> NightFrontier | None:
    """Return the frontier before any play has run, or None if the level's debrief has none."""
    if not level.debrief.frontier or level.products:
        return None
    positions = tuple(run.position for run in earlier if run.position is not None)
    return NightFrontier(level, _known_play(level, result, PlaySource.BY_YOU), positions)


def recorded_choices(level: Level, seed: str, offers: Sequence[str]) -> list[RunChoices]:
    """Return the level's distinct plays for a night, with these offers only. The reference comes first."""
    plays = sorted(level.plays, key=lambda play: play.name != REFERENCE_PLAY)
    choices = (RunChoices.of_play(resolve_play(level, play, seed)) for play in plays)
    named = (replace(entry, seed=seed, offer=entry.offer or level.offers[0].name) for entry in choices)
    return [entry for entry in dict.fromkeys(named) if entry.offer in offers]


def run_known_play(level: Level, choices: RunChoices) -> KnownPlay | None:
    """Simulate a play. Return None if it responds to a page that this night does not have."""
    try:
        result = choices.run(level, traced=False).result
    except BadInput:
        return None
    return _known_play(level, result, PlaySource.BEST)


def _known_play(level: Level, result: RunResult, source: PlaySource) -> KnownPlay:
    presets = configure_run(level, offer=result.offer).knob_texts
    knobs = tuple(item for item in RunChoices.of_result(result, level).knobs if item[1] != presets.get(item[0]))
    choices = RunChoices(result.offer, result.seed, knobs, tuple(move.line for move in result.moves_done))
    costs = {kind: (len(wrong), sum(answer.price for answer in wrong)) for kind, wrong in result.by_kind.items()}
    missed = result.uptime.offered - result.uptime.in_time
    return KnownPlay(choices, trade_off_point(level, result, "", source), result.score, result.stars, missed, costs)


def _is_unbeaten(play: KnownPlay, others: Sequence[KnownPlay]) -> bool:
    return not play.point.broken and not any(other.beats(play) for other in others)


def _describe_direction(yours: KnownPlay, rival: KnownPlay) -> str:
    """Say on which axis the run gave away more than `rival`, in requests and wrong answers."""
    more_missed = yours.missed - rival.missed
    losses = [tr("balance.more-missed", count=more_missed)] if more_missed > 0 else []
    too_bold = yours.point.correctness_ppm < rival.point.correctness_ppm or bool(yours.point.broken)
    wrong = _describe_extra_wrong_answers(yours, rival) if too_bold else ""
    if not (losses or wrong):  # weights can make fewer requests worth more
        return tr("balance.behind", offer=rival.choices.offer, count=rival.score - yours.score)
    direction = "both" if losses and wrong else "careful" if losses else "bold"
    return tr(
        f"balance.too-{direction}", losses=join_clauses([*losses, *filter(None, [wrong])]), offer=rival.choices.offer
    )


def _describe_extra_wrong_answers(yours: KnownPlay, rival: KnownPlay) -> str:
    """Count the kind of wrong answer that cost the player most beyond what it cost `rival`."""

    def extra(kind: str) -> tuple[float, int]:
        (count, price), (rival_count, rival_price) = yours.wrong_costs[kind], rival.wrong_costs.get(kind, (0, 0))
        return price - rival_price, count - rival_count

    kind = max(yours.wrong_costs, key=extra, default=None)
    if kind is None or (count := extra(kind)[1]) <= 0:
        return ""
    return tr("balance.more-wrong", count=count, kind=anomaly_name(kind, count))


def _describe_difference(yours: KnownPlay, rival: KnownPlay) -> str:
    """Name the knobs and moves in which two plays of one offer differ, without their values or times."""
    if yours.choices.offer != rival.choices.offer:
        return ""
    mine, theirs = dict(yours.choices.knobs), dict(rival.choices.knobs)
    knobs = [name for name in {**theirs, **mine} if mine.get(name) != theirs.get(name)]
    verbs = [verb for verb in dict.fromkeys([*rival.verbs, *yours.verbs]) if _lines(yours, verb) != _lines(rival, verb)]
    names = [tr("common.quoted", move=name) for name in (*knobs, *verbs)]
    return tr("balance.differs-in", names=join_names(names)) if names else ""


def _lines(play: KnownPlay, verb: str) -> list[str]:
    return [line for line in play.choices.moves if parse_timed_move(line).verb == verb]
