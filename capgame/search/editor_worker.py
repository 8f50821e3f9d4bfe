"""The editor's search. It reads a level, and prints lines of JSON: whether it is done, a status, and the new text."""

from __future__ import annotations

import json
import os
import sys

from capgame.errors import CapgameError
from capgame.i18n import join_names, join_sentences, set_language, tr
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.runtime.pools.base import Pool
from capgame.runtime.pools.processes import ProcessPool
from capgame.search.diagnosis import diagnose_result
from capgame.search.frontier import (
    DEFAULT_SEEDS,
    SearchedPlay,
    SearchResult,
    best_play_keys,
    default_runs,
    expected_runs,
    search_frontier,
)
from capgame.search.messages import (
    describe_best,
    describe_other_promises,
    describe_verdict,
    describe_weak_promises,
)
from capgame.search.saved_runs import open_saved_runs
from capgame.search.targets import Obstacle
from capgame.search.writing import require_editable, with_play
from capgame.strategies.user_strategies import load_strategies


def main(language: str, move_runs: str, *strategy_files: str) -> None:
    """Search the level on standard input, and print the progress and result as JSON lines: [done, status, text]."""
    set_language(language)
    best = ["", ""]  # its description, and the text with it
    with os.fdopen(os.dup(sys.stdout.fileno()), "w") as output:
        os.dup2(sys.stderr.fileno(), sys.stdout.fileno())  # a user's strategy may print

        def send(is_done: bool, status: str, text: str) -> None:
            print(json.dumps([is_done, status, text]), file=output, flush=True)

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
            with ProcessPool(max(1, (os.cpu_count() or 2) - 1)) as pool:
                result = search_frontier(
                    level,
                    pool,
                    budget=budget,
                    on_progress=send_progress,
                    on_best=send_best,
                    writes=True,
                    saved=open_saved_runs(),
                )
                status = _describe_result(level, result, pool)
        except CapgameError as error:
            send(True, str(error), "")
            return
        send(True, status, result.text)


def _describe_result(level: Level, result: SearchResult, pool: Pool) -> str:
    diagnosis = diagnose_result(level, result, pool)
    advice = diagnosis.advice if diagnosis else ""
    advice = advice or describe_other_promises(result)
    if isinstance(result.targets, Obstacle):
        return join_sentences(describe_verdict(level, result), advice)
    rules = join_names([*dict.fromkeys(finding.rule for finding in result.unmet)], "")
    lint = tr("search.editor-findings", rules=rules) if rules else tr("search.lint-passes")
    return join_sentences(lint, describe_weak_promises(result.targets.promises), advice)
