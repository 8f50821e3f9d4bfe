"""`capgame frontier --search`: runs the search with a progress bar, and prints what it found as text or JSON."""

from __future__ import annotations

import argparse
import os
from contextlib import suppress
from functools import partial
from pathlib import Path

from capgame.analyses.reruns.outcome import TrialOutcome
from capgame.authoring.search.advice import Advice, advise
from capgame.authoring.search.by_cause import keys_by_cause
from capgame.authoring.search.diagnosis import diagnose_faultless_losses
from capgame.authoring.search.exploration import default_runs
from capgame.authoring.search.frontier import (
    DEFAULT_SEEDS,
    RUNS_MAX,
    FoundPlay,
    SearchedPlay,
    SearchResult,
    best_play_keys,
    expected_runs,
    proposed_keys,
    search_frontier,
)
from capgame.authoring.search.messages import describe_best
from capgame.authoring.search.saved_runs import open_saved_runs
from capgame.authoring.search.standings import has_sure_win, has_untried_designs, is_worth_more_runs, longer_budget
from capgame.authoring.search.targets import SearchObstacle, Targets
from capgame.authoring.search.writing import require_editable, with_play
from capgame.cli import arguments
from capgame.cli.frontier_text import (
    format_faultless_losses,
    format_paragraph,
    print_keys,
    print_paragraph,
    print_result,
)
from capgame.cli.output import print_error, print_json
from capgame.cli.progress import DelayedProgressBar, ProgressStatus
from capgame.cli.run_options import make_pool
from capgame.errors import BadInput, Problem, SimulationError, describe_os_error, sanitize
from capgame.game.config import configure_run
from capgame.game.results.schema import RULES_VERSION
from capgame.i18n import tr
from capgame.levels.catalogue import STDIN
from capgame.levels.editing.encoded_text import EncodedText
from capgame.levels.level import Level
from capgame.levels.placement import PLACE
from capgame.render.report.frontier_chart import searched_frontier_svg
from capgame.runtime import shell
from capgame.runtime.files import unused_path, write_document
from capgame.runtime.named_files import write_text
from capgame.runtime.pools.base import Pool
from capgame.runtime.user_files import load_arguments

FORMAT = "capgame-frontier-search-1"
SEEDS_MAX = 100


def run_search(level: Level, options: argparse.Namespace, *, is_copy: bool = False) -> int:
    """Search for a level's best plays and targets, print them, and with `--write` put them into its file.

    Return 70 if a run crashed; the others are still reported. Return 1 if `--write` gives no clean level.
    `is_copy` says that the level has offers which its file lacks.
    """
    seed = configure_run(level, seed=options.seed or "").seed
    budget = arguments.parse_count("--runs", options.runs, default_runs(level, seed=seed), RUNS_MAX)
    seed_count = arguments.parse_count("--seeds", options.seeds, DEFAULT_SEEDS, SEEDS_MAX)
    original = _read_for_writing(level) if options.write else None
    is_preview = not (options.write or options.json or is_copy) and _can_write(level)
    progress = _Progress(level.id, expected_runs(level, budget, seed_count))
    result = None
    advice = Advice()
    saved = open_saved_runs()
    # Even a single job gets a worker, because the progress bar's thread would keep the trials from branching here.
    with suppress(KeyboardInterrupt), make_pool(options, isolated=True) as pool:
        if not options.json:
            _warn_of_faultless_losses(level, seed, pool)
        with DelayedProgressBar(progress.status.text, progress.status.fraction):
            search = partial(
                search_frontier,
                level,
                pool,
                seed=seed,
                budget=budget,
                seed_count=seed_count,
                on_progress=progress.show_runs,
                on_best=progress.keep_best,
                saved=saved,
            )
            try:
                result = search(writes=options.write or is_preview)
            except BadInput:
                if not is_preview:
                    raise
                is_preview = False  # the file can't take this result, which can still be printed
                result = search(writes=False)
            if not options.json:
                progress.status.update(tr("search.trying-edits"), 1)
                advice = advise(level, result, pool, saved)
    if result is None:
        _keep_best(level, progress.best, original, as_json=options.json)
        return arguments.EXIT_INTERRUPTED
    if options.svg is not None:
        write_text(options.svg, "--svg", [searched_frontier_svg(level, result)])
    if options.json:
        print_json(_document(level, result))
    else:
        print_result(level, result, advice)
        if not (advice.diagnosis and advice.diagnosis.blames_model):  # that is the thing to change first
            _advise_more_runs(level, result, options)
        _print_next_step(level, result, options, is_preview=is_preview)
    return _finish(level, result, original)


class _Progress:
    """The state of the progress bar, and the best play in case the search is interrupted."""

    def __init__(self, level_id: str, expected_runs: int) -> None:
        self._level_id = level_id
        self._expected_runs = expected_runs
        self.status = ProgressStatus()
        self.best: SearchedPlay | None = None

    def show_runs(self, runs: int) -> None:
        score = self.best.result.score if self.best else 0
        text = tr("search.progress", level=self._level_id, runs=runs, most=self._expected_runs, score=score)
        self.status.update(text, min(1, runs / self._expected_runs))

    def keep_best(self, play: SearchedPlay) -> None:
        self.best = play


def _warn_of_faultless_losses(level: Level, seed: str, pool: Pool) -> None:
    """Warn before the search if every offer of a user's level, left alone, loses even without faults."""
    if level.shipped or not (level.moves.allow or level.plan_knobs):  # with nothing to try, the result comes at once
        return
    if diagnoses := diagnose_faultless_losses(level, seed, pool):
        print_error(format_faultless_losses(diagnoses))


def _advise_more_runs(level: Level, result: SearchResult, options: argparse.Namespace) -> None:
    """Print the command that tries more, if this search found no win and has left something out."""
    if is_worth_more_runs(level, result):
        runs = longer_budget(level, result)
        print(format_paragraph(tr("search.more-runs")))
        print(f"  {_search_command(options.level, options, runs=str(runs), writes=options.write)}", end="\n\n")
    elif has_untried_designs(level, result) and not has_sure_win(result):
        print(format_paragraph(tr("search.sweep-designs")))
        words = ["capgame", "sweep", _level_operand(options.level), "--knob", f"{PLACE}=all"]
        print(f"  {shell.join([*words, *_source_arguments(options)])}", end="\n\n")


def _print_next_step(level: Level, result: SearchResult, options: argparse.Namespace, *, is_preview: bool) -> None:
    """Print how to get the result into the level's file: the `--write` command, or the YAML to paste."""
    if is_preview and result.text:
        print(format_paragraph(tr("search.write-it")))
        print(f"  {_search_command(level.path, options, runs=options.runs, writes=True)}")
    elif not is_preview and not options.write:
        print_paragraph(tr("search.paste"))
        print_keys(proposed_keys(level, result.targets, result.plays))


def _search_command(level_name: str, options: argparse.Namespace, *, runs: str | None, writes: bool) -> str:
    words = ["capgame", "frontier", _level_operand(level_name), "--search"]
    if writes:
        words.append("--write")
    for name, value in (("--seed", options.seed), ("--runs", runs), ("--seeds", options.seeds)):
        if value:
            words += [name, value]
    return shell.join([*words, *_source_arguments(options)])


def _level_operand(level_name: str) -> str:
    return level_name if level_name == STDIN else shell.as_operand(level_name)


def _source_arguments(options: argparse.Namespace) -> list[str]:
    """Return the options that say where the level and its strategies come from."""
    words = []
    for folder in options.levels:
        words += ["--levels", shell.as_operand(folder)]
    return [*words, *load_arguments()]


def _finish(level: Level, result: SearchResult, original: bytes | None) -> int:
    """Report the crashes, write the file if its `original` was read for that, and return the exit code."""
    for crash in result.crashes:
        print_error(crash)
    is_written = original is not None and _write(level, original, result.text)
    if result.crashes:
        return SimulationError.exit_code
    if original is None:
        return 0
    return 0 if is_written and not result.unmet else 1


def _can_write(level: Level) -> bool:
    try:
        _read_for_writing(level)
    except BadInput, OSError:
        return False
    return True


def _read_for_writing(level: Level) -> bytes:
    if level.shipped or not (Path(level.path).is_file() and os.access(level.path, os.W_OK)):
        raise BadInput(Problem("--write", "", tr("search.needs-own-file", level=level.id), missing=True))
    require_editable(level)
    return Path(level.path).read_bytes()


def _write(level: Level, original: bytes, text: str) -> bool:
    """Write `text` to the level's file, or beside it if that has changed meanwhile. Return whether the file has it."""
    path = Path(level.path)
    if not text:
        print_error(tr("search.unchanged", file=sanitize(level.path)))
        return False
    try:
        is_same = path.exists() and path.read_bytes() == original
        path = path if is_same else unused_path(path.with_name(f"{path.name}.found"))
        write_document(path, EncodedText.of(original).encode(text))
    except OSError as error:
        raise BadInput(Problem("--write", str(path), tr("errors.a-writable-file"), describe_os_error(error))) from None
    print_error(format_paragraph(tr("search.wrote" if is_same else "search.wrote-beside", file=str(path))))
    return is_same


def _keep_best(level: Level, best: SearchedPlay | None, original: bytes | None, *, as_json: bool) -> None:
    """Print the best play of an interrupted search, and add it to the file if its `original` was read for writing."""
    if best is None:
        print_error(tr("search.nothing-yet"))
        return
    print_error(format_paragraph(tr("search.interrupted")))
    print_error(format_paragraph(describe_best(best)))
    if as_json:
        print_json({"format": FORMAT, "level": level.id, "interrupted": True, "best": _searched_document(best)})
    else:
        print_keys({"plays": [best_play_keys(level, best)]})
    if original is not None:
        _write(level, original, with_play(level, best_play_keys(level, best)))


def _document(level: Level, result: SearchResult) -> dict[str, object]:
    targets = result.targets
    return {
        "format": FORMAT,
        "rules": RULES_VERSION,
        "level": level.id,
        "seeds": result.seeds,
        "budget": result.budget,
        "runs": result.runs,
        "exhausted": result.exhausted,
        "scenarios": result.scenarios,
        "frontier": [_searched_document(point) for point in result.frontier],
        "plays": [_play_document(play) for play in result.plays],
        "targets": None if isinstance(targets, SearchObstacle) else _targets_document(targets),
        "obstacle": targets if isinstance(targets, SearchObstacle) else None,
        "crashes": result.crashes,
        "unmet": [{"rule": found.rule, "tried": found.tried, "happened": found.happened} for found in result.unmet],
        "shortcut": result.shortcut and _searched_document(result.shortcut),
    }


def _searched_document(play: SearchedPlay) -> dict[str, object]:
    return {"strategy": play.offer, "knobs": dict(play.knobs), "moves": play.moves, **_night(play.result)}


def _play_document(play: FoundPlay) -> dict[str, object]:
    by_cause = {key.replace("-", "_"): causes for key, causes in keys_by_cause(play.choices).items()}
    return {
        "name": play.name,
        "strategy": play.offer,
        "knobs": dict(play.knobs),
        **by_cause,
        "moves": play.moves,
        "expect": play.expect,
        "on_frontier": play.on_frontier,
        "nights": [_night(night) for night in play.nights],
    }


def _targets_document(targets: Targets) -> dict[str, object]:
    return {
        "uptime": targets.promises.uptime,
        "correctness": targets.promises.correctness,
        "stars": targets.stars,
        "winning_offers": targets.winning_offers,
    }


def _night(night: TrialOutcome) -> dict[str, object]:
    figures = {name: getattr(night, name) for name in ("won", "stars", "score", "uptime", "correctness")}
    document = {"seed": night.result.seed, **figures, "counts": dict(night.result.counts)}
    if night.result.scenarios:
        document["cause"] = night.result.cause
        document["scenarios"] = [{"cause": part.result.cause, **_night(part)} for part in night.scenarios]
    return document
