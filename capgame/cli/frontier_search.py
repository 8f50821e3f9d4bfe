"""`capgame frontier --search`: runs the search with a progress bar, and prints what it found as text or JSON."""

from __future__ import annotations

import argparse
import os
import sys
from contextlib import suppress
from pathlib import Path
from statistics import median_low
from typing import Any

from capgame.cli import arguments
from capgame.cli.output import TABLE_WIDTH, column_headings, print_error, print_json, print_table
from capgame.cli.progress import DelayedProgressBar, ProgressStatus
from capgame.cli.run_options import make_pool
from capgame.errors import BadInput, Problem, SimulationError, describe_os_error, sanitize
from capgame.game.results.schema import RULES_VERSION
from capgame.i18n import join_names, join_sentences, tr
from capgame.levels.editing.encoded_text import EncodedText
from capgame.levels.level import Level
from capgame.levels.reference_plays import REFERENCE_PLAY
from capgame.levels.yaml.writer import format_block
from capgame.lint.promises import THIRD_STAR_MIN, Promises
from capgame.render.text import to_printable, wrap
from capgame.report.frontier_chart import searched_frontier_svg
from capgame.runtime.files import unused_path, write_document
from capgame.runtime.named_files import write_text
from capgame.search.frontier import (
    DEFAULT_RUNS,
    DEFAULT_SEEDS,
    FoundPlay,
    SearchedPlay,
    SearchResult,
    best_play_keys,
    expected_runs,
    proposed_keys,
    search_frontier,
)
from capgame.search.messages import describe_best, describe_obstacle, describe_play
from capgame.search.targets import Obstacle, Targets
from capgame.search.writing import require_editable, with_play
from capgame.trials.outcome import TrialOutcome
from capgame.values.units import format_fraction

FORMAT = "capgame-frontier-search-1"
RUNS_MAX = 100_000
SEEDS_MAX = 100


def run_search(level: Level, options: argparse.Namespace) -> int:
    """Return 70 if a run crashed; the others are still reported. Return 1 if `--write` gives no clean level."""
    budget = arguments.parse_count("--runs", options.runs, DEFAULT_RUNS, RUNS_MAX, tr("cli.in-digits"))
    seed_count = arguments.parse_count("--seeds", options.seeds, DEFAULT_SEEDS, SEEDS_MAX, tr("cli.in-digits"))
    expected = expected_runs(level, budget, seed_count)
    original = _read_for_writing(level) if options.write else None
    status, result = ProgressStatus(), None
    best: list[SearchedPlay] = []

    def show_progress(runs: int) -> None:
        status.update(tr("search.progress", level=level.id, runs=runs, most=expected), min(1, runs / expected))

    def show_best(play: SearchedPlay) -> None:
        best.append(play)
        if options.write or sys.stderr.isatty():
            print_error(sanitize(describe_best(play)))

    with suppress(KeyboardInterrupt), make_pool(options) as pool, DelayedProgressBar(status.text, status.fraction):
        result = search_frontier(
            level,
            pool,
            seed=options.seed or "",
            budget=budget,
            seed_count=seed_count,
            on_progress=show_progress,
            on_best=show_best,
            writes=options.write,
        )
    if result is None:
        _keep_best(level, best[-1] if best else None, original, as_json=options.json)
        return arguments.EXIT_INTERRUPTED
    if options.svg is not None:
        write_text(options.svg, "--svg", [searched_frontier_svg(level, result)])
    if options.json:
        print_json(_document(level, result))
    else:
        _print_text(level, result, writes=options.write)
    for crash in result.crashes:
        print_error(crash)
    is_written = original is not None and _write(level, original, result.text)
    if result.crashes:
        return SimulationError.exit_code
    return 1 if options.write and (result.unmet or not is_written) else 0


def _read_for_writing(level: Level) -> bytes:
    if level.shipped or not (Path(level.path).is_file() and os.access(level.path, os.W_OK)):
        raise BadInput(Problem("--write", "", tr("search.needs-own-file", level=level.id), missing=True))
    require_editable(level)
    return Path(level.path).read_bytes()


def _write(level: Level, original: bytes, text: str) -> bool:
    """Return whether the file has the text. If the author has changed it meanwhile, the result goes beside it."""
    path = Path(level.path)
    if not text:
        print_error(tr("search.unchanged", file=sanitize(level.path)))
        return False
    try:
        is_same = path.exists() and path.read_bytes() == original
        path = path if is_same else unused_path(path.with_name(f"{path.name}.found"))
        write_document(path, EncodedText.of(original).spelled(text))
    except OSError as error:
        raise BadInput(Problem("--write", str(path), tr("errors.a-writable-file"), describe_os_error(error))) from None
    print_error(tr("search.wrote" if is_same else "search.wrote-beside", file=sanitize(str(path))))
    return is_same


def _keep_best(level: Level, best: SearchedPlay | None, original: bytes | None, *, as_json: bool) -> None:
    if best is None:
        print_error(tr("search.nothing-yet"))
        return
    print_error(tr("search.interrupted"))
    if as_json:
        print_json({"format": FORMAT, "level": level.id, "interrupted": True, "best": _searched_document(best)})
    else:
        _print_keys({"plays": [best_play_keys(level, best)]})
    if original is not None:
        _write(level, original, with_play(level, best_play_keys(level, best)))


def _print_keys(keys: dict[str, Any]) -> None:
    for line in format_block(keys):
        print(to_printable(line))


def _print_text(level: Level, result: SearchResult, *, writes: bool) -> None:
    tried = "search.tried-all" if result.exhausted else "search.tried"
    _print_paragraph(
        tr(tried, count=result.runs, budget=result.budget, seed=result.seeds[0]),
        tr("search.not-a-proof"),
        tr("search.legend", count=len(result.frontier), shown=sum(play.on_frontier for play in result.plays)),
        tr("search.medians", count=len(result.seeds), seeds=join_names(result.seeds, "")),
    )
    head = (
        "",
        tr("search.head-play"),
        *column_headings("won", "score", "uptime", "truth"),
        tr("search.head-wrong"),
        tr("search.head-how"),
    )
    print_table(head, map(_row, result.plays))
    print()
    if shortcut := result.shortcut:
        lesson = join_names(level.lesson.without, "or")
        _print_paragraph(
            tr("search.shortcut", lesson=lesson, play=describe_play(shortcut), score=shortcut.result.score)
        )
    if isinstance(result.targets, Obstacle):
        _print_paragraph("" if writes else tr("search.no-targets"), describe_obstacle(level, result))
        if result.targets is Obstacle.PROMISE_UNMET and not result.exhausted and result.budget < RUNS_MAX:
            _print_paragraph(tr("search.more-runs", runs=min(RUNS_MAX, max(DEFAULT_RUNS, 4 * result.budget))))
        if result.targets is Obstacle.PROMISE_UNMET:
            _print_paragraph(tr("search.propose-instead"))
    else:
        lint = tr("search.lint-fails") if result.unmet else tr("search.lint-passes")
        _print_paragraph(_describe_targets(result.targets, result), lint)
        for finding in result.unmet:
            _print_paragraph(f"{finding.rule}: {finding.tried}: {finding.happened}")
        if (third := result.targets.stars[1]) < THIRD_STAR_MIN:
            _print_paragraph(f"stars: {tr('linter.cheap-stars', third=third)}")
        if writes:
            _print_changes(level, result.targets)
        else:
            _print_paragraph(tr("search.paste"))
    if not writes:
        _print_keys(proposed_keys(level, result.targets, result.plays))


def _describe_targets(targets: Targets, result: SearchResult) -> str:
    nights = next((play.nights for play in result.plays if play.name == REFERENCE_PLAY), ())
    if (wins := sum(bool(targets.stars_for(night)) for night in nights)) < len(nights):
        return tr("search.targets-on-most", wins=wins, count=len(nights))
    return tr("search.targets", offers=join_names(targets.winning_offers))


def _print_changes(level: Level, targets: Targets) -> None:
    before = Promises.of_level(level).texts | {"stars": str([*level.score.stars])}
    for key, value in (targets.promises.texts | {"stars": str([*targets.stars])}).items():
        print(tr("search.kept" if value == before[key] else "search.changed", key=key, value=value, old=before[key]))


def _print_paragraph(*sentences: str) -> None:
    print("\n".join(wrap(to_printable(join_sentences(*sentences)), TABLE_WIDTH)), end="\n\n")


def _row(play: FoundPlay) -> tuple[str, ...]:
    return (
        "*" if play.on_frontier else "",
        play.name,
        tr("cli.won-of", won=play.wins, runs=len(play.nights)),
        str(play.median_score),
        format_fraction(play.median_uptime),
        format_fraction(play.median_correctness),
        _wrong_answers(play),
        describe_play(play),
    )


def _wrong_answers(play: FoundPlay) -> str:
    nights = [dict(night.result.counts) for night in play.nights]
    medians = {kind: median_low(other.get(kind, 0) for other in nights) for counts in nights for kind in counts}
    return ", ".join(f"{count} {kind}" for kind, count in medians.items() if count)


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
        "frontier": [_searched_document(point) for point in result.frontier],
        "plays": [_play_document(play) for play in result.plays],
        "targets": None if isinstance(targets, Obstacle) else _targets_document(targets),
        "obstacle": targets if isinstance(targets, Obstacle) else None,
        "crashes": result.crashes,
        "unmet": [{"rule": found.rule, "tried": found.tried, "happened": found.happened} for found in result.unmet],
        "shortcut": result.shortcut and _searched_document(result.shortcut),
    }


def _searched_document(play: SearchedPlay) -> dict[str, object]:
    return {"strategy": play.offer, "knobs": dict(play.knobs), "moves": play.moves, **_night(play.result)}


def _play_document(play: FoundPlay) -> dict[str, object]:
    return {
        "name": play.name,
        "strategy": play.offer,
        "knobs": dict(play.knobs),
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
    return {"seed": night.result.seed, **figures, "counts": dict(night.result.counts)}
