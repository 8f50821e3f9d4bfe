"""The editor's search. It reads a level, and prints lines of JSON: its progress, and then its result."""

from __future__ import annotations

import json
import os
import sys
from collections.abc import Sequence

from capgame.authoring.search.advice import Advice, advise
from capgame.authoring.search.exploration import default_runs
from capgame.authoring.search.frontier import (
    DEFAULT_SEEDS,
    SearchedPlay,
    SearchResult,
    best_play_keys,
    expected_runs,
    search_frontier,
)
from capgame.authoring.search.messages import (
    describe_best,
    describe_cheap_stars,
    describe_effort,
    describe_verdict,
    describe_weak_promises,
)
from capgame.authoring.search.saved_runs import open_saved_runs
from capgame.authoring.search.standings import is_worth_more_runs, longer_budget
from capgame.authoring.search.targets import SearchObstacle
from capgame.authoring.search.writing import require_editable, with_play
from capgame.errors import CapgameError
from capgame.i18n import in_level_words, join_names, join_sentences, set_language, tr
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.runtime.pools.processes import ProcessPool
from capgame.strategies.user_strategies import load_strategies


def main(language: str, move_runs: str, *strategy_files: str) -> None:
    """Search the level on standard input, and print the progress and result as JSON lines.

    Each is [whether it is done, a status, the new text, paragraphs of advice].
    """
    set_language(language)
    best = ["", ""]  # its description, and the text with it
    with os.fdopen(os.dup(sys.stdout.fileno()), "w") as output:
        os.dup2(sys.stderr.fileno(), sys.stdout.fileno())  # a user's strategy may print

        def send(is_done: bool, status: str, text: str, advice: Sequence[str] = ()) -> None:
            print(json.dumps([is_done, status, text, advice]), file=output, flush=True)

        def send_best(play: SearchedPlay) -> None:
            best[:] = describe_best(play), with_play(level, best_play_keys(level, play))
            send(False, best[0], best[1])

        def send_progress(runs: int) -> None:
            most = expected_runs(level, budget, DEFAULT_SEEDS)
            send(False, f"{min(99, 100 * runs // most)}% · {best[0]}", best[1])

        try:
            for path in strategy_files:
                load_strategies(path)
            level = load_text(sys.stdin.buffer.read().decode())
            require_editable(level)
            budget = default_runs(level, int(move_runs))
            saved = open_saved_runs()
            with ProcessPool(max(1, (os.process_cpu_count() or 2) - 1)) as pool:
                result = search_frontier(
                    level,
                    pool,
                    budget=budget,
                    on_progress=send_progress,
                    on_best=send_best,
                    writes=True,
                    saved=saved,
                )
                send(False, tr("search.trying-edits"), best[1])
                advice = advise(level, result, pool, saved)
        except CapgameError as error:
            send(True, tr("search.no-targets"), "", [str(error)])
            return
        send(True, _describe_status(result), result.text, _describe_advice(level, result, advice))


def _describe_status(result: SearchResult) -> str:
    if isinstance(result.targets, SearchObstacle):
        return tr("search.no-targets")
    rules = join_names([*dict.fromkeys(finding.rule for finding in result.unmet)], "")
    return tr("search.editor-findings", rules=rules) if rules else tr("search.lint-passes")


@in_level_words
def _describe_advice(level: Level, result: SearchResult, advice: Advice) -> list[str]:
    """Return the paragraphs of the command's advice. Of what went wrong, the editor has room for the largest item."""
    if isinstance(result.targets, SearchObstacle):
        paragraphs = [describe_verdict(level, result), describe_effort(level, result)]
        if is_worth_more_runs(level, result):
            paragraphs.append(tr("search.editor-more-runs", runs=longer_budget(level, result)))
    else:
        paragraphs = [describe_weak_promises(result.targets.promises), describe_cheap_stars(result)]
    if diagnosis := advice.diagnosis:
        paragraphs += [join_sentences(diagnosis.heading, *diagnosis.items[:1]), diagnosis.advice]
    return [*filter(None, (*paragraphs, *advice.steps))]
