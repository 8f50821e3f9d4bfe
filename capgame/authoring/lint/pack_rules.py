"""Checks of a set of levels: which strategies win where, whether each level adds something, and id or position clashes.

Every strategy has a trade-off. If one wins every level that offers it, players never learn its cost.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass

from capgame.analyses.reruns.outcome import TrialOutcome, TrialOutcomes
from capgame.analyses.reruns.trials import trial_of_play
from capgame.authoring.lint.findings import LintFinding
from capgame.authoring.lint.variations import idle_trials
from capgame.i18n import tr, tr_lazy
from capgame.levels.features import level_features
from capgame.levels.index import level_key
from capgame.levels.level import Level
from capgame.levels.nights import with_all_causes

LEFT_ALONE_LABEL = tr_lazy("linter.by-itself")
FREE_LUNCH_LEVELS_MIN = 3  # winning all of fewer levels is fine: two may be about that strategy


@dataclass(frozen=True, slots=True)
class StrategyRecord:
    """A strategy's results. `levels` maps each level that offers it to its best winning play, or to ""."""

    strategy: str
    levels: Mapping[str, str]

    @property
    def wins(self) -> dict[str, str]:
        return {level: play_name for level, play_name in self.levels.items() if play_name}


def best_win_per_strategy(level: Level, outcomes: TrialOutcomes) -> dict[str, str]:
    """Map each offered strategy to the name of its best winning play (or `left alone`), or to "" if it never wins."""
    best: dict[str, tuple[int, str]] = {}
    for strategy, play_name, outcome in _outcomes_by_strategy(level, outcomes):
        candidate = (outcome.score, play_name) if outcome.won else (0, "")
        best[strategy] = max(best.get(strategy, candidate), candidate, key=lambda entry: entry[0])
    return {strategy: play_name for strategy, (_, play_name) in best.items()}


def outclassed_strategies(level: Level, outcomes: TrialOutcomes) -> frozenset[str]:
    """Return the offered strategies whose best play earns fewer stars than another strategy's."""
    stars: dict[str, int] = defaultdict(int)
    for strategy, _, outcome in _outcomes_by_strategy(level, outcomes):
        stars[strategy] = max(stars[strategy], outcome.result.stars if outcome.won else 0)
    return frozenset(strategy for strategy in stars if stars[strategy] < max(stars.values()))


def strategy_standings(wins_by_level: Iterable[tuple[str, Mapping[str, str]]]) -> list[StrategyRecord]:
    """Return the records sorted by strategy, given each level's id and its `best_win_per_strategy`."""
    by_strategy: dict[str, dict[str, str]] = defaultdict(dict)
    for level, wins in wins_by_level:
        for strategy, play_name in wins.items():
            by_strategy[strategy][level] = play_name
    return [StrategyRecord(strategy, levels) for strategy, levels in sorted(by_strategy.items())]


def pack_warnings(
    levels: Sequence[Level], table: Iterable[StrategyRecord], outclassed: Collection[str] = ()
) -> Iterator[LintFinding]:
    """Yield notes about the levels as a set. None of them fails the lint.

    A strategy is `outclassed` if another earns more stars in some level, which shows its downside as a loss does.
    """
    for record in table:
        always_wins = len(record.wins) == max(FREE_LUNCH_LEVELS_MIN, len(record.levels))
        if not record.wins or (always_wins and record.strategy not in outclassed):
            advice = tr("linter.wins-all") if record.wins else tr("linter.wins-none")
            tried = tr("linter.everywhere", strategy=record.strategy)
            yield _warning("no-free-lunch", ", ".join(record.levels), tried, advice)
    yield from _find_clashes(levels)
    yield from _find_levels_without_novelty(levels)


def _outcomes_by_strategy(level: Level, outcomes: TrialOutcomes) -> Iterator[tuple[str, str, TrialOutcome]]:
    """Yield the strategy, the play's name and the outcome of each idle run and play, once for each strategy in it."""
    named_trials = [(LEFT_ALONE_LABEL, trial) for trial in idle_trials(level)]
    named_trials += [(play.name, trial_of_play(level, play)) for play in level.plays if not play.scenario]
    for play_name, trial in named_trials:
        offer = next(offer for offer in level.offers if offer.name == trial.offer)
        for strategy in dict.fromkeys(part.strategy for _, part in offer.parts or ((offer.name, offer),)):
            yield strategy, play_name, outcomes[trial]


def _find_clashes(levels: Sequence[Level]) -> Iterator[LintFinding]:
    ids, positions = defaultdict(list), defaultdict(list)
    for level in levels:
        ids[level_key(level)].append(level.path)
        positions[level.campaign, level.act, level.number].append(level.id)
    for name, paths in ids.items():
        if len(paths) > 1:
            yield _warning("clash", ", ".join(paths), f"id {name}", tr("linter.same-id"))
    for (_, act, number), names in positions.items():
        if len({*names}) > 1:
            advice = tr("linter.same-place")
            yield _warning("clash", ", ".join(names), tr("linter.place", act=act, number=number), advice)


def _find_levels_without_novelty(levels: Sequence[Level]) -> Iterator[LintFinding]:
    """Yield a note for each level that adds no feature or fault kind to its campaign.

    Levels about choosing a strategy are exempt, because they can pose a new choice with familiar parts.
    """
    seen: defaultdict[str, set[object]] = defaultdict(set)
    for level in sorted(levels, key=lambda level: (level.act, level.number, level.id)):
        faults = with_all_causes(level).faults if level.drill else level.faults
        features: set[object] = {(feature.sort, feature.name) for feature in level_features(level)}
        features |= {fault.word for fault in faults}
        if features <= seen[level.campaign] and not level.lesson.choice:
            advice = tr("linter.nothing-new")
            yield _warning("nothing-new", level.path, level.id, advice)
        seen[level.campaign] |= features


def _warning(rule: str, where: str, tried: str, happened: str) -> LintFinding:
    return LintFinding(rule, where, tried, happened, is_note=True)
