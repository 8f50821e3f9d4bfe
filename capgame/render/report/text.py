"""What `capgame run` prints: the result, a few notes, the digest and the command that repeats the run."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from capgame.checkers.budget import CheckBudget
from capgame.checkers.contracts import DATA_LOSS_KINDS
from capgame.checkers.history.recorded import RecordedHistory
from capgame.errors import sanitize
from capgame.game.headless import HeadlessRun
from capgame.game.results.schema import RunResult
from capgame.game.runs import ScoredRun
from capgame.game.scoring.judge import LASTING_KINDS, Judge
from capgame.game.shell_commands import command_for_run
from capgame.i18n import in_level_words, join_sentences, punctuate, tr, tr_prose
from capgame.render.report.answer_times import answer_times
from capgame.render.report.design import describe_cluster
from capgame.render.report.faults import list_faults
from capgame.render.report.result_text import (
    PAGE_WIDTH,
    join_paragraphs,
    result_lines,
    title_lines,
    wrap_text,
)
from capgame.render.report.summary import DebriefSummary, summarize_run
from capgame.render.text import hanging_indent, pad, text_width
from capgame.sim.moves.parser import MOVE_SEPARATOR
from capgame.views.debrief.lesson import find_ending
from capgame.views.debrief.notes import describe_hidden_costs
from capgame.views.playback.weaker_model import describe_weaker_model


def text_report(
    run: HeadlessRun, summary: DebriefSummary | None = None, *, all_items: bool = False, jobs: int = 1
) -> str:
    """Return the full report. The `summary` is computed if not given, with up to `jobs` processes."""
    report = report_without_command(run, summary, all_items=all_items, jobs=jobs)
    return f"{report}\n{sanitize(command_for_run(run))}"


def report_without_command(
    run: HeadlessRun, summary: DebriefSummary | None = None, *, all_items: bool = False, jobs: int = 1
) -> str:
    judge = run.service.judge
    fewest = min_wrong_answers_line(len(judge.standing_charges), min_wrong_answers(judge))
    if summary is None:
        summary = summarize_run(run, jobs=jobs)
        if not (summary.advice or run.result.scenarios):
            # This is for the author who ran the level, and so is not in the reports that players share.
            summary = replace(summary, advice=describe_weaker_model(run, summary.account))
    return debrief_text(ScoredRun.of(run), summary, fewest, all_items=all_items)


def debrief_text(run: ScoredRun, summary: DebriefSummary, fewest: str = "", *, all_items: bool = False) -> str:
    """Return the report without the rerun command. `fewest` is the line on the minimum number of wrong answers."""
    max_items = len(summary.account.items) if all_items else None
    return join_paragraphs(
        [*title_lines(run), *result_lines(run, summary.account, max_items)],
        _design_lines(run),
        [*_cause_lines(run), *_fault_lines(run)],
        [*_move_lines(run.result), *_note_lines(run, summary, fewest)],
        [tr("cli.digest", digest=run.result.digest)] if run.result.digest else [],  # a run on real servers has none
    )


@in_level_words
def _design_lines(run: ScoredRun) -> list[str]:
    """Return what the player built and its answer times, or nothing in a level without placement."""
    if run.level.placement is None:
        return []
    times = answer_times(run.result)
    table = (times.head, *times.rows)
    widths = [max(map(text_width, column)) for column in zip(*table, strict=True)]
    lines = wrap_text(describe_cluster(run))
    for name, *figures in table:
        cells = [pad(figure, width, str.rjust) for figure, width in zip(figures, widths[1:], strict=True)]
        lines.append(sanitize("  ".join(["", pad(name, widths[0]), *cells])))
    return lines


def _cause_lines(run: ScoredRun) -> list[str]:
    return wrap_text(tr("drill.cause", cause=run.result.cause)) if run.result.cause else []


def _fault_lines(run: ScoredRun) -> list[str]:
    faults = list_faults(run)
    if not faults:
        return []
    return [tr("pages.faults"), *(line for fault in faults for line in hanging_indent("  ", fault, PAGE_WIDTH))]


@in_level_words
def _note_lines(run: ScoredRun, summary: DebriefSummary, fewest: str) -> list[str]:
    """Return the notes on this run's stale reads, hidden costs, luck and ending, and any advice, but no lesson."""
    ending = find_ending(run)
    stale_reads = summary.allowed_stale_reads
    notes = (
        tr("account.stale-allowed", count=stale_reads) if stale_reads else "",
        join_sentences(describe_hidden_costs(run), fewest),
        join_sentences(summary.luck, tr_prose(ending.say).strip() if ending else ""),
        summary.advice,
    )
    return [line for note in notes for line in wrap_text(note)]


def _move_lines(result: RunResult) -> list[str]:
    """List the moves, or a drill's runbook. Those that were refused come with their reasons, and are never cut off."""
    lines = _wrap_moves(result.runbook or [move.line for move in result.moves if not move.refused])
    for text in dict.fromkeys(_describe_refusals(result)):
        lines += wrap_text(text)
    return lines


def _describe_refusals(result: RunResult) -> Iterator[str]:
    for night in result.scenarios or (result,):
        for move in night.moves:
            if move.refused:
                refusal = tr("pages.move-refused", text=move.display_text, why=move.why)
                yield punctuate("{}: {}", night.cause, refusal) if result.scenarios else refusal


def _wrap_moves(moves: Sequence[str]) -> list[str]:
    """Return lines of whole moves with their exact times, so that `--moves` repeats the run from them."""
    if not moves:
        return []
    lines = [tr("pages.moves", done=moves[0])]
    for move in moves[1:]:
        longer = lines[-1] + MOVE_SEPARATOR + move
        if text_width(longer) <= PAGE_WIDTH:
            lines[-1] = longer
        else:
            lines.append(f"  {move}")
    return [sanitize(line) for line in lines]


_REGISTER_CHECKERS = {"linearizable": "cas-register", "causal": "causal", "sessions": "sessions"}
_WORKLOAD_CHECKERS = {"counter": "counter", "cart": "set"}
_INITIAL_VALUES = {"cart": ()}


def min_wrong_answers(judge: Judge) -> int | None:
    """Return the fewest answers that must be wrong to explain the history, or None if that cannot be computed.

    A run is charged greedily as it happens, so it may be charged for more. The minimum is available for registers,
    counters and carts. It says nothing of use if the protocol's order has shown which reads were the wrong ones.
    """
    order = judge.workload.write_order
    if judge.model == "linearizable" and order is not None and not order.is_empty:
        return None
    workload = judge.workload.id
    checker = (
        _REGISTER_CHECKERS.get(judge.model) if workload in ("register", "config") else _WORKLOAD_CHECKERS.get(workload)
    )
    weaker = workload in _WORKLOAD_CHECKERS and judge.model in ("sessions", "eventual")  # than `checker`
    # The minimum counts responses, refunded or not, so it cannot be compared with a count that includes lost data.
    only_responses = not any(charge.anomaly.kind in (*LASTING_KINDS, *DATA_LOSS_KINDS) for charge in judge.charges)
    if checker is None or weaker or not judge.charges or not only_responses:
        return None
    from capgame.checkers.explanation.minimum_anomalies import minimum_anomaly_count
    from capgame.checkers.models import MODELS  # deferred: this imports every checker

    recorded = RecordedHistory(judge.history.operations, initial=_INITIAL_VALUES.get(workload, 0))
    model = MODELS[checker]
    return minimum_anomaly_count(recorded, model.judge, model.judge(recorded, CheckBudget()))


def min_wrong_answers_line(charged: int, fewest: int | None) -> str:
    """Return the line that states the minimum, or "" unless it is lower than the number charged."""
    if not fewest or fewest >= charged:  # 0: all were found in the final state, which this count does not cover
        return ""
    return tr("pages.fewest", count=fewest)
