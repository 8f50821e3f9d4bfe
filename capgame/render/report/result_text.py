"""The parts of a result as plain text: verdict, meters and items. `run`, `replay`, `diff` and pytest share them."""

from __future__ import annotations

import math
from collections.abc import Sequence

from capgame.analyses.account.items import Account
from capgame.game.results.schema import RunResult
from capgame.game.runs import ScoredRun
from capgame.game.scoring.budgets import RunOutcome
from capgame.i18n import in_level_words, join_sentences, punctuate, tr, tr_prose, tr_term
from capgame.levels.catalogue import pinned_name
from capgame.levels.level import Level
from capgame.records.share_text import OUTCOME_LABELS
from capgame.render.report.scenarios import scenario_table
from capgame.render.text import hanging_indent, pad, text_width, to_printable, wrap_document
from capgame.values.units import WHOLE_PPM
from capgame.views.account.items import describe_omitted, describe_theorem, leading_items
from capgame.views.debrief.ending import describe_broken_limits
from capgame.views.debrief.meters import FinalMeter, final_meters
from capgame.views.debrief.notes import describe_first_case, names_sessions, result_items
from capgame.views.wording.scenarios import describe_scenario

PAGE_WIDTH = 80
USUAL_ITEMS = 3
BAR_CELLS = 16  # up to the limit
SPILL_CELLS = 3  # beyond it


def title_lines(run: ScoredRun) -> list[str]:
    """Return the run's name and its outcome. Scripts match these two lines, so they don't change."""
    result = run.result
    stars = "★" * result.stars or tr("pages.no-star")
    if result.outcome is RunOutcome.PENDING:
        stars = tr("pages.not-counted")
    name = tr(
        "pages.headline",
        title=tr_prose(run.level.title),
        id=pinned_name(run.level),
        offer=result.offer,
        seed=result.seed,
    )
    outcome = tr("pages.outcome", outcome=tr(f"records.ended-{result.outcome}"), score=result.score, stars=stars)
    return [*wrap_document(name, PAGE_WIDTH, 1), outcome]


def result_lines(run: ScoredRun, account: Account, max_items: int | None = None) -> list[str]:
    """Return what follows a line with the outcome: any scenarios, what broke, the meters and the largest items."""
    lines = [*_scenario_lines(run), *_product_lines(run.result), *wrap_text(describe_broken_limits(run))]
    lines += ["", *meter_lines(run)]
    if account.items:
        lines += ["", *item_lines(run, account, max_items)]
    return lines


@in_level_words
def meter_lines(run: ScoredRun) -> list[str]:
    """Return a bar for each meter, and the state of the contracts."""
    meters = final_meters(run)
    label_width = max(text_width(meter.label) for meter in meters)
    figure_width = max(len(meter.reading.figure) for meter in meters)
    gauges = [f"{_bar(meter)}  {meter.reading.figure:>{figure_width}}  {meter.limit}" for meter in meters]
    fits_beside = label_width + 2 + max(map(text_width, gauges)) <= PAGE_WIDTH
    lines = []
    for meter, gauge in zip(meters, gauges, strict=True):
        if fits_beside:
            lines += wrap_text(f"{pad(meter.label, label_width)}  {gauge}")
        else:
            lines += [*wrap_text(meter.label), gauge]
    if run.result.contracts:
        states = [
            punctuate("{} ({})", contract_name(run.level, name), contract_state(status))
            for name, status in run.result.contracts.items()
        ]
        lines += wrap_text(tr("pages.contracts", kept=" · ".join(states)))
    return lines


@in_level_words
def item_lines(run: ScoredRun, account: Account, max_items: int | None = None) -> list[str]:
    """Return the largest items. As in the details, a case is given unless the level has a simple screen."""
    views = result_items(run, account)
    if max_items is None:
        max_items = max(USUAL_ITEMS, len(leading_items(views)))
    first_wrong = next((view for view in views if view.is_wrong_answer), None)
    lines = []
    for view in views[:max_items]:
        detail = join_sentences(punctuate("{}.", view.place), view.detail)
        if view is first_wrong and names_sessions(run.level):
            detail = join_sentences(detail, describe_first_case(run, view.item))
        lines += hanging_indent(f"{view.mark} ", view.heading, PAGE_WIDTH)
        lines += hanging_indent("  ", detail, PAGE_WIDTH)
    lines += wrap_text(describe_omitted(views, views[:max_items]))
    return lines + wrap_text(describe_theorem(views))


@in_level_words
def contract_name(level: Level, key: str) -> str:
    """Return a contract's key, or its name if the level has a unit: tokens are not `money-conserved`."""
    return tr_term(key.replace("-", " ")) if level.units else key


def contract_state(status: str) -> str:
    return tr("result.broken" if status == "broken" else "pages.budget-kept")


def wrap_text(text: str) -> list[str]:
    return wrap_document(text, PAGE_WIDTH)


def join_paragraphs(*paragraphs: Sequence[str]) -> str:
    return "\n\n".join("\n".join(lines) for lines in paragraphs if lines)


def _scenario_lines(run: ScoredRun) -> list[str]:
    """Return a drill's table and which scenario the other lines are about, or the mark of a forced cause."""
    note = wrap_text(describe_scenario(run.result))
    table = [[to_printable(cell) for cell in row] for row in scenario_table(run)]
    if not table:
        return note
    widths = [max(map(text_width, column)) for column in zip(*table, strict=True)]
    lines = []
    for name, uptime, correctness, outcome in table:
        figures = (pad(uptime, widths[1], str.rjust), pad(correctness, widths[2], str.rjust))
        lines.append("  ".join([pad(name, widths[0]), *figures, outcome]))
    return ["", *lines, "", *note]


def _product_lines(result: RunResult) -> list[str]:
    """Return each product's result, if there are several. The meters are those of the worst."""
    if not result.products:
        return []
    outcomes = [f"{product.name} {OUTCOME_LABELS[product.outcome]} {product.score}" for product in result.products]
    return wrap_text(tr("pages.worst-of", shown=" · ".join(outcomes)))


def _bar(meter: FinalMeter) -> str:
    """Draw how much of a budget is used, with any excess beyond the limit's mark."""
    # Round up, so that any harm shows, and so does any excess.
    used = math.ceil(BAR_CELLS * (WHOLE_PPM - meter.reading.left_ppm) / WHOLE_PPM)
    within = "█" * min(used, BAR_CELLS)
    beyond = "█" * min(used - len(within), SPILL_CELLS)
    return f"{within:·<{BAR_CELLS}}┃{beyond:<{SPILL_CELLS}}"
