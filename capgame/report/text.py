"""The debrief as plain text, at most 40 lines of 80 cells.

The sections are: outcome, account, notes, budgets, moves, the lesson, and the command that reproduces the run. The
account is shortened to fit, and the lesson is left out if that is not enough.
"""

from __future__ import annotations

from dataclasses import replace

from capgame.account.items import Account
from capgame.checkers.budget import CheckBudget
from capgame.checkers.contracts import DATA_LOSS_KINDS
from capgame.errors import sanitize
from capgame.game.headless import HeadlessRun
from capgame.game.ledger.entries import UpdateState
from capgame.game.rerun import rerun_command_for_run
from capgame.game.results.schema import MoveResult, RunResult
from capgame.game.scoring.budgets import RunOutcome
from capgame.game.scoring.judge import LASTING_KINDS, Judge
from capgame.history.recorded import RecordedHistory
from capgame.i18n import join_sentences, punctuate, tr, tr_prose, tr_term, using_level_words
from capgame.levels.catalogue import pinned_name
from capgame.levels.level import Level
from capgame.records.share_text import OUTCOME_LABELS
from capgame.render.text import hanging_indent, pad, wrap_document
from capgame.values.units import format_amount, format_fraction
from capgame.views.debrief.ending import correctness_usage, describe_broken_limits
from capgame.views.debrief.lesson import lesson_view
from capgame.views.debrief.notes import describe_first_case, describe_hidden_costs, result_items
from capgame.views.debrief.summary import DebriefSummary, summarize_run
from capgame.views.ledger import final_ledger_bar
from capgame.views.wording.correctness import format_cost

PROMISE_COLUMN_WIDTH = 11  # fits "correctness"
PAGE_WIDTH = 80
MAX_LINES = 40
MAX_ITEMS = 5
_REST_MESSAGES = {
    UpdateState.COMPENSATED: "ledger.rest-compensated",
    UpdateState.DIVERGED: "ledger.rest-diverged",
    UpdateState.LOST: "ledger.rest-lost",
}


def text_report(run: HeadlessRun, summary: DebriefSummary | None = None) -> str:
    """Return the full report. The `summary` is computed if not given."""
    return f"{report_without_command(run, summary)}\n{sanitize(rerun_command_for_run(run))}"


def report_without_command(run: HeadlessRun, summary: DebriefSummary | None = None) -> str:
    with using_level_words(run.config.level.words):
        judge = run.service.judge
        level = run.config.level
        fewest = min_wrong_answers_line(len(judge.standing_charges), min_wrong_answers(judge))
        return debrief_text(run.result, level, summary or summarize_run(level, run), fewest)


def debrief_text(result: RunResult, level: Level, summary: DebriefSummary, fewest: str = "") -> str:
    """Return the report without the rerun command. `fewest` is the line on the minimum number of wrong answers."""
    for lesson in (_lesson_lines(result, level, summary), []):
        for item_count in range(MAX_ITEMS, 0, -1):
            page = _build_page(result, level, summary, fewest, lesson, item_count)
            # Leave one line for the command, which is never wrapped so that it can be pasted.
            if page.count("\n") < MAX_LINES - 1:
                return page
    return _build_page(result, level, summary, fewest, [], 1)


def _build_page(
    result: RunResult, level: Level, summary: DebriefSummary, fewest: str, lesson: list[str], item_count: int
) -> str:
    parts = (
        _outcome_lines(result, level),
        _account_lines(result, level, summary.account, item_count),
        _note_lines(result, level, summary.advice, fewest),
        [*_budget_table(result, level), *_count_lines(result, level)],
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


def _account_lines(result: RunResult, level: Level, account: Account, max_count: int) -> list[str]:
    """Return the broken limits and the largest items. The first wrong answer is quoted in the checker's words."""
    lines = wrap_document(describe_broken_limits(level, result), PAGE_WIDTH)
    views = result_items(level, result, account)
    quoted = next((view for view in views if view.is_wrong_answer), None)
    for view in views[:max_count]:
        lines += _list_item("  - ", view.text, lines=7)
        if view is quoted and (example := describe_first_case(level, result, view.item)):
            lines += _list_item("    ", example, lines=3)
    if len(views) > max_count:
        lines.append("    " + tr("pages.and-more", count=len(views) - max_count))
    return lines


def _note_lines(result: RunResult, level: Level, advice: str, fewest: str) -> list[str]:
    notes = {"pages.note": join_sentences(describe_hidden_costs(level, result), fewest), "pages.to-try": advice}
    lines = []
    for heading_id, text in notes.items():
        if text:
            lines += _list_item(pad(tr(heading_id), 15), text, lines=9)
    return lines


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


def _count_lines(result: RunResult, level: Level) -> list[str]:
    counts = tr("pages.counts", offered=result.uptime.offered, in_time=result.uptime.in_time)
    names = {name: tr_term(name.replace("-", " ")) if level.units else name for name in result.contracts}
    kept = " · ".join(tr(f"pages.contract-{status}", name=names[name]) for name, status in result.contracts.items())
    notes = _ledger_line(result, level), kept and tr("pages.contracts", kept=kept)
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


def _move_lines(result: RunResult) -> list[str]:
    done = " · ".join(_format_move(move) for move in result.moves)
    return wrap_document(tr("pages.moves", done=done or tr("pages.none")), PAGE_WIDTH, 2)


def _format_move(move: MoveResult) -> str:
    refused = tr("pages.refused-why", why=move.why) if move.refused else ""
    return move.display_text + refused


def _lesson_lines(result: RunResult, level: Level, summary: DebriefSummary) -> list[str]:
    if result.outcome is RunOutcome.PENDING:
        return []
    lesson = lesson_view(level, result, summary.luck, summary.account.omission)
    return wrap_document(lesson.aha, PAGE_WIDTH, 5 if summary.luck else 4) + wrap_document(lesson.ask, PAGE_WIDTH, 2)


def _list_item(mark: str, text: str, lines: int = 2) -> list[str]:
    return hanging_indent(mark, text, PAGE_WIDTH, lines)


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
