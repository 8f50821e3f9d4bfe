"""Chooses a saved level's promises and stars for the author's own play, as `frontier --search` does for its plays."""

from __future__ import annotations

from capgame.analyses.reruns.runner import Runner
from capgame.analyses.reruns.trials import trial_of_play
from capgame.authoring.lint.promises import PROMISE_NAMES, Promises
from capgame.authoring.lint.variations import reference_play
from capgame.authoring.search.by_cause import written_choices
from capgame.authoring.search.ownership import TargetOwners
from capgame.authoring.search.targets import SearchObstacle
from capgame.authoring.search.tuning import Tuner, score_keys
from capgame.game.headless import RunChoices, run_level
from capgame.game.shell_commands import quoted_file_arguments
from capgame.game.sweep import sweep_seeds
from capgame.i18n import tr
from capgame.levels.editing.found_targets import STARS, with_targets_marked
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.level import Level, has_traffic
from capgame.levels.loader import load_text
from capgame.levels.reference_plays import REFERENCE_PLAY
from capgame.levels.yaml.writer import InlineMapping
from capgame.playground.export import IDLE_PLAY, replace_generated_plays
from capgame.runtime.pools.base import InlinePool
from capgame.sim.moves.parser import parse_timed_move

CALIBRATION_SEEDS = 2


def calibrate_slos(text: str, name: str) -> tuple[str, str]:
    """Return the level's text with calibrated promises, lesson and plays, and a message for the author.

    The targets that it chooses are marked, so that a later search chooses them again.
    The text is unchanged if the level has no traffic, several products, or no reference that can win.
    """
    level = load_text(text, name)
    play = reference_play(level)
    if not has_traffic(level):
        return text, tr("compare.saved-experiment", file=quoted_file_arguments(level))
    if level.products:
        return text, tr("building.products-promise")
    if play is None:
        return text, tr("building.wins-itself") if run_level(level).result.won else tr("building.nobody-won")
    trial = trial_of_play(level, play)
    reference = written_choices(level, play)
    idle = [RunChoices(offer.name) for offer in level.offers]
    tuner = Tuner(level, Runner(level, InlinePool()), sweep_seeds(level, CALIBRATION_SEEDS))
    tuner.lowest_promise = 0  # the author has played this, and wants it to win
    tuner.confirm([reference])
    lenient = tuner.propose([])
    if isinstance(lenient, SearchObstacle):
        return text, tr("building.nobody-won")
    tuner.confirm(idle)
    strict = tuner.propose(idle)
    if isinstance(strict, SearchObstacle):
        targets, verdict = lenient, tr("building.wins-itself")
    elif not all(map(strict.stars_for, tuner.plays[reference].vetting.late)):
        targets, verdict = lenient, tr("building.wins-if-quick")
    else:
        targets, verdict = strict, tr("building.needs-moves")
    verbs = list(dict.fromkeys(parse_timed_move(move).row.origin.name for move in trial.moves))
    written = {
        "name": REFERENCE_PLAY,
        "strategy": play.strategy,
        "knobs": dict(play.knobs),
        "moves": [*reference.moves],
    }
    claimed = {key: value for key, value in written.items() if value} | {"expect": ["stars is 3"]}
    keys = {
        "score": InlineMapping(score_keys(level, targets)),
        "lesson": InlineMapping({"without": verbs}) if targets is strict and verbs else None,
        "plays": replace_generated_plays(text, claimed, IDLE_PLAY if targets is strict else None),
    }
    marked = with_targets_marked(replace_keys(text, keys), _chosen_targets(level, targets.promises))
    return marked, tr("building.promises", says=verdict, **targets.promises.texts)


def _chosen_targets(level: Level, promises: Promises) -> list[str]:
    """Name the targets that the calibration chose. A promise of the author's that it left as it was stays theirs."""
    changed = promises.texts_that_differ(Promises.of_level(level))
    own = TargetOwners.of_level(level).author
    return [STARS, *(name for name in PROMISE_NAMES if name in changed or name not in own)]
