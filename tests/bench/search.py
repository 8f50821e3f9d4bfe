"""Measures how near the search comes to each main level's target, with the level's own plays removed.

    python tests/bench/search.py [--whole-budget] [--jobs N] [LEVEL[:CAUSE]...]

The target is the reference's score on the searched night, less 15 points. Two levels have a better known play, and
their target is its score, less 10. A search stops at the end of the round in which it reaches the target, unless
`--whole-budget` is given. The counts are deterministic, so hardware doesn't matter.
"""

from __future__ import annotations

import argparse
from collections.abc import Iterator
from pathlib import Path

from capgame.analyses.measuring import play_to_end
from capgame.analyses.space import PlaySpace
from capgame.game.headless import RunChoices
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.level import Level
from capgame.levels.loader import load_file, load_text
from capgame.lint.variations import play_per_cause, reference_play
from capgame.reruns.runner import Runner
from capgame.reruns.steps import finish
from capgame.reruns.trials import trial_of_play
from capgame.runtime.pools.base import InlinePool, Pool
from capgame.runtime.pools.processes import ProcessPool
from capgame.search.explorer import Explorer
from capgame.search.frontier import DEFAULT_RUNS

MAIN = Path(__file__).parents[2] / "levels" / "main"
FINALE, FINALE_RUNS = "closing-night", 1000
# When the plays that beat the reference freeze n2, and when they recover.
BETTER_PLAYS = {"two-box-offices": ("24s", "page 2 + 26.5s"), "cash-in-hand": ("29s", "page 2 + 22.5s")}


def nights(name: str) -> Iterator[tuple[str, Level, RunChoices]]:
    """Yield the reference on the level's own night or with the named cause; in the finale, with each cause."""
    level_id, _, wanted = name.partition(":")
    level = load_file(MAIN / f"{level_id}.yaml")
    plays = play_per_cause(level, reference_play(level))
    for cause in [wanted] if wanted else list(plays)[: None if level.id == FINALE else 1]:
        yield f"{level.id} {cause}".strip(), level, trial_of_play(level, plays[cause])


def known_play(level: Level, reference: RunChoices) -> tuple[RunChoices, int]:
    """Return the play to compare with, and by how many points the search may fall short."""
    if level.id not in BETTER_PLAYS:
        return reference, 15
    frozen, healed = BETTER_PLAYS[level.id]
    moves = (
        "5s promote n2",
        f"{frozen} freeze n2",
        f"{healed} reconcile all replay",
        f"{healed} thaw n2",
    )
    return RunChoices(reference.offer, reference.seed, moves=moves), 10


def measure(level: Level, reference: RunChoices, pool: Pool, *, whole_budget: bool) -> tuple[object, ...]:
    known, margin = known_play(level, reference)
    score = finish(play_to_end(level, known)).score
    bare = load_text(replace_keys(level.source, {"plays": None}), level.path)
    space, runner = PlaySpace(bare, known.seed), Runner(bare, pool)
    explorer, reached = Explorer(space, runner, known.seed), None
    for runs in explorer.rounds(FINALE_RUNS if level.id == FINALE else DEFAULT_RUNS):
        scores = {play: outcome.score for play, outcome in explorer.plays.items()}
        best = max(scores, key=lambda play: (scores[play], -len(play.moves)))
        if scores[best] >= score - margin:
            reached = reached or runs
            if not whole_budget:
                break
    play = ", ".join([best.offer, *map("=".join, best.knobs), *space.script(best)])
    return score, reached or "missed", scores[best], runner.runs, play


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("levels", nargs="*", default=sorted(path.stem for path in MAIN.glob("*.yaml")))
    parser.add_argument("--whole-budget", action="store_true")
    parser.add_argument("--jobs", type=int, default=1)
    options = parser.parse_args()
    print("level | known play | runs to the target | best found | runs | play")
    with ProcessPool(options.jobs) if options.jobs > 1 else InlinePool() as pool:
        for name in options.levels:
            for title, level, reference in nights(name):
                print(title, *measure(level, reference, pool, whole_budget=options.whole_budget), sep=" | ", flush=True)


if __name__ == "__main__":
    main()
