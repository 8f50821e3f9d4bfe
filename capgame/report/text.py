"""The debrief as plain text, at most 40 lines of 80 cells.

The sections are: outcome, summary, budgets, unserved requests, wrong answers, moves, the lesson, and the command
that reproduces the run. The lists of causes and anomaly kinds are shortened to fit, and the lesson is
left out if that is not enough.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from dataclasses import replace

from capgame.checkers.budget import CheckBudget
from capgame.checkers.contracts import DATA_LOSS_KINDS
from capgame.errors import sanitize
from capgame.game.headless import HeadlessRun
from capgame.game.ledger.entries import UpdateState
from capgame.game.rerun import rerun_command_for_run
from capgame.game.results.schema import MoveResult, RunResult, standing_by_kind
from capgame.game.scoring.budgets import RunOutcome
from capgame.game.scoring.judge import LASTING_KINDS, Judge
from capgame.history.recorded import RecordedHistory
from capgame.i18n import join_names, punctuate, tr, tr_prose
from capgame.levels.catalogue import pinned_name
from capgame.levels.level import Level
from capgame.records.share_text import OUTCOME_LABELS
from capgame.render.text import hanging_indent, pad, wrap_document
from capgame.values.units import format_amount, format_fraction
from capgame.views.analysis.claims import LedgerCount
from capgame.views.debrief.causes import total_price
from capgame.views.debrief.ending import correctness_usage
from capgame.views.debrief.lesson import lesson_view
from capgame.views.debrief.summary import summarize_run
from capgame.views.debrief.view import DebriefSummary
from capgame.views.ledger import final_ledger_bar
from capgame.views.wording.correctness import format_cost
from capgame.views.wording.dirty_reads import explain_wrong_answer

PROMISE_COLUMN_WIDTH = 11  # fits "correctness"
PAGE_WIDTH = 80
MAX_LINES = 40
MAX_CAUSES = 4
MAX_ANOMALY_KINDS = 3
_REST_MESSAGES = {
    UpdateState.COMPENSATED: "ledger.rest-compensated",
    UpdateState.DIVERGED: "ledger.rest-diverged",
    UpdateState.LOST: "ledger.rest-lost",
}


def text_report(run: HeadlessRun, lines: DebriefSummary | None = None) -> str:
    """Return the full report. `lines` is the run's summary; it is computed if not given."""
    return f"{report_without_command(run, lines)}\n{sanitize(rerun_command_for_run(run))}"


def report_without_command(run: HeadlessRun, lines: DebriefSummary | None = None) -> str:
    judge = run.service.judge
    level = run.config.level
    fewest = min_wrong_answers_line(len(judge.standing_charges), min_wrong_answers(judge))
    return debrief_text(run.result, level, fewest, lines or summarize_run(level, run))


def debrief_text(result: RunResult, level: Level, fewest: str = "", lines: DebriefSummary | None = None) -> str:
    """Return the report without the rerun command. `fewest` is the line on the minimum number of wrong answers."""
    limits = [
        (causes, wrongs)
        for causes in range(MAX_CAUSES, 0, -1)
        for wrongs in range(min(MAX_ANOMALY_KINDS, causes), 0, -1)
    ]
    lesson = _lesson_lines(result, level, lines.luck if lines else "")
    pages = (_build_page(result, level, fewest, lines, closing, *limit) for closing in (lesson, []) for limit in limits)
    # Leave one line for the command, which is never wrapped so that it can be pasted.
    fitting = next((text for text in pages if text.count("\n") < MAX_LINES - 1), None)
    return fitting or _build_page(result, level, fewest, lines, [], 1, 1)


def _build_page(
    result: RunResult, level: Level, fewest: str, lines: DebriefSummary | None, lesson: list[str], causes: int,
    wrongs: int,
) -> str:  # fmt: skip
    parts = (
        _outcome_lines(result, level),
        _summary_lines(lines) if lines is not None else [],
        [*_budget_table(result, level), *_count_lines(result, level, lines)],
        _refusal_lines(result, causes),
        _anomaly_lines(result, level, fewest, wrongs),
        [*_move_lines(result), *lesson],
        [tr("cli.digest", digest=result.digest)] if result.digest else [],  # a run on real servers has none
    )
    return "\n\n".join("\n".join(part) for part in parts if part)


def _outcome_lines(result: RunResult, level: Level) -> list[str]:
    stars = (
        tr("pages.not-counted") if result.outcome is RunOutcome.PENDING else "★" * result.stars or tr("pages.no-star")
    )
    return [
        _single_line(
            tr(
                "pages.headline",
                title=tr_prose(level.title),
                id=pinned_name(level),
                offer=result.offer,
                seed=result.seed,
            )
        ),
        tr("pages.outcome", outcome=tr(f"records.ended-{result.outcome}"), score=result.score, stars=stars),
        *_product_lines(result),
    ]


def _product_lines(result: RunResult) -> list[str]:
    """Return a line with each product's result, if there are several. The rest of the page covers the worst."""
    products = result.products
    shown = " · ".join(f"{product.name} {OUTCOME_LABELS[product.outcome]} {product.score}" for product in products)
    return [_single_line(tr("pages.worst-of", shown=shown))] if products else []


def _summary_lines(lines: DebriefSummary) -> list[str]:
    return [line for head, text in lines.labelled_lines for line in _list_item(pad(head, 15), text, lines=9)]


def _budget_table(result: RunResult, level: Level) -> list[str]:
    widths = {"is": 9, "promised": 10, "spent": 10, "budget": 11, "points": 8}
    head = " " * PROMISE_COLUMN_WIDTH + "".join(
        pad(tr(f"pages.head-{name}"), width, str.rjust) for name, width in widths.items()
    )
    uptime, usage = result.uptime, correctness_usage(level, result)
    shares = f"{format_fraction(uptime.value):>9}{format_fraction(uptime.slo):>10}"
    label = pad(tr("cli.head-uptime"), PROMISE_COLUMN_WIDTH) + shares
    harm_label = tr("cli.head-truth") + punctuate(" ({})", usage.unit_name)
    return [
        head,
        _budget_row(label, format_amount(uptime.spent), format_amount(uptime.budget), uptime.points),
        _budget_row(harm_label, format_cost(usage.used), format_cost(usage.allowed), result.truth.points),
    ]


def _budget_row(label: str, spent: str, budget: str, points: int) -> str:
    return f"{pad(label, PROMISE_COLUMN_WIDTH + 22)}{spent:>7}{budget:>11}{points:>8}"


def _count_lines(result: RunResult, level: Level, lines: DebriefSummary | None) -> list[str]:
    counts = tr("pages.counts", offered=result.uptime.offered, in_time=result.uptime.in_time)
    kept = " · ".join(tr(f"pages.contract-{status}", name=name) for name, status in result.contracts.items())
    is_told = lines is not None and any(isinstance(claim, LedgerCount) for claim in lines.claims)
    notes = "" if is_told else _ledger_line(result, level), kept and tr("pages.contracts", kept=kept)
    return [counts, *map(_single_line, filter(None, notes))]


def _ledger_line(result: RunResult, level: Level) -> str:
    """The last count is left out if it is the table's figure."""
    bar = final_ledger_bar(result, level)
    if bar is None or result.ledger.kept == result.ledger.acknowledged:
        return ""
    if len(bar.segments) > 1 and result.ledger.exact:
        *others, last = bar.segments
        if last.state in _REST_MESSAGES and last.count == correctness_usage(level, result).used:
            bar = replace(bar, segments=(*others, replace(last, label=tr(_REST_MESSAGES[last.state]))))
    return bar.text


def _refusal_lines(result: RunResult, max_count: int) -> list[str]:
    """Return the most common causes of unserved requests. Groups with the same cause share a row."""
    rows = defaultdict[str, Counter[str]](Counter)
    for cause in result.refusals:
        rows[cause.sentence][cause.group] += cause.count
    lines = [tr("pages.not-served")] if rows else []
    for sentence, groups in sorted(rows.items(), key=lambda row: -row[1].total())[:max_count]:
        mark = _count_mark(groups.total(), result.uptime.spent, len(rows))
        lines += _list_item(mark, punctuate("{}: {}", join_names(sorted(groups), ""), sentence))
    return lines + _overflow_line(len(rows) - max_count, "pages.more-causes")


def _anomaly_lines(result: RunResult, level: Level, fewest: str, max_count: int) -> list[str]:
    kinds = sorted(standing_by_kind(result).values(), key=total_price, reverse=True)
    if not kinds:
        return []
    lines, usage = [tr("pages.wrong")], correctness_usage(level, result)
    for anomalies in kinds[:max_count]:
        kind, prices = str(anomalies[0].kind), {float(anomaly.price) for anomaly in anomalies}
        if not usage.unit and prices != {1}:
            price = "–".join(map(format_amount, dict.fromkeys((min(prices), max(prices)))))
            kind = tr("pages.priced", kind=kind, price=price)
        mark = _count_mark(len(anomalies), float(usage.used), len(kinds))
        lines += _list_item(
            mark, punctuate("{}: {}", kind, explain_wrong_answer(anomalies[0])), lines=3 if max_count > 1 else 2
        )
    lines += _overflow_line(len(kinds) - max_count, "pages.more-kinds")
    return [*lines, *_list_item(f"{'':8}", fewest)] if fewest else lines


def _count_mark(count: int, spent: float, rows: int) -> str:
    """An only row doesn't repeat the table's figure."""
    return " " * 8 if rows == 1 and count == spent else f"{count:>6,}  "


def _move_lines(result: RunResult) -> list[str]:
    done = " · ".join(_format_move(move) for move in result.moves)
    return wrap_document(tr("pages.moves", done=done or tr("pages.none")), PAGE_WIDTH, 2)


def _format_move(move: MoveResult) -> str:
    refused = tr("pages.refused-why", why=move.why) if move.refused else ""
    return move.display_text + refused


def _lesson_lines(result: RunResult, level: Level, luck: str) -> list[str]:
    if result.outcome is RunOutcome.PENDING:
        return []
    lesson = lesson_view(level, result, luck)
    return wrap_document(lesson.aha, PAGE_WIDTH, 5 if luck else 4) + wrap_document(lesson.ask, PAGE_WIDTH, 2)


def _list_item(mark: str, text: str, lines: int = 2) -> list[str]:
    return hanging_indent(mark, text, PAGE_WIDTH, lines)


def _overflow_line(count: int, message_id: str) -> list[str]:
    return [" " * 8 + tr(message_id, count=count)] if count > 0 else []


def _single_line(text: str) -> str:
    return "".join(wrap_document(text, PAGE_WIDTH, 1))


_REGISTER_CHECKERS = {"linearizable": "cas-register", "causal": "causal", "sessions": "sessions"}
_WORKLOAD_CHECKERS = {"counter": "counter", "cart": "set"}
_INITIAL_VALUES = {"cart": ()}


def min_wrong_answers(judge: Judge) -> int | None:
    """Return the fewest answers that must be wrong to explain the history, or None if that cannot be computed.

    A run is charged greedily as it happens, so it may be charged for more. The minimum is available for registers,
    counters and carts.
    """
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
