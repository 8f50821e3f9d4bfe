"""Formats the comparison of two runs as text, for `capgame diff` and `capgame try`."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import zip_longest

from capgame.analyses.account.items import Account
from capgame.errors import sanitize, shorten
from capgame.game.runs import ScoredRun
from capgame.i18n import about_another_player, punctuate, tr, using_level_words
from capgame.records.share_text import format_outcome
from capgame.render.report.result_text import PAGE_WIDTH, contract_name, contract_state, join_paragraphs, wrap_text
from capgame.render.text import hanging_indent, pad, wrap_document
from capgame.sim.moves.parser import parse_timed_move
from capgame.values.units import SECOND_US, format_clock, format_tenths
from capgame.views.account.items import describe_omitted, leading_items
from capgame.views.debrief.diff import DiffSide, RunDiff, diff_results
from capgame.views.debrief.ending import weakest_product
from capgame.views.debrief.meters import final_meters
from capgame.views.debrief.notes import result_items

LABEL_WIDTH = 28
COLUMN_WIDTH = 26
ABSENT = "-"
MAX_MOVES = 3
SETUP_DIFFERENCE_MESSAGES = {
    "level": "pages.diff-level",
    "night": "pages.diff-night",
    "cause": "drill.diff-cause",
    "strategy": "pages.diff-strategy",
    "knobs": "pages.diff-knobs",
}


@dataclass(frozen=True, slots=True)
class ComparedRun:
    name: str
    run: ScoredRun
    account: Account | None = None
    origin: str = ""  # its file or sender, if the name doesn't say that


def format_diff(left: ComparedRun, right: ComparedRun) -> str:
    diff = diff_results(left.run.result, right.run.result)
    origins = [punctuate("{}: {}", side.name, side.origin) for side in (left, right) if side.origin]
    paragraphs = [origins, _divergence_lines(diff, (left.name, right.name)), _table_lines(left, right)]
    if diff.second is not None:
        with about_another_player():
            paragraphs += [list(_item_lines(left)), list(_item_lines(right))]
    return sanitize(join_paragraphs(*map(list, paragraphs)))


def _divergence_lines(diff: RunDiff, names: tuple[str, str]) -> Iterator[str]:
    """Yield how two runs' setups differ, until when they were alike, and the moves that only one of them made."""
    if diff.second is None:
        yield tr("drill.diff-elsewhere" if diff.setup_differences else "pages.diff-same")
        return
    left, right = diff.sides
    if diff.setup_differences:
        message_id = SETUP_DIFFERENCE_MESSAGES[diff.setup_differences[0]]
        yield from wrap_text(tr(message_id, one=left.night, other=right.night))
    until = format_clock((diff.second - 1) * SECOND_US, tenths=False)
    if diff.second > 1:
        yield tr("pages.diff-until", until=until)
    if left.unique_moves or right.unique_moves:
        idle = tr("pages.diff-no-move" if diff.setup_differences else "pages.diff-no-other")
        for name, moves in zip(names, _moves_texts(diff.sides), strict=True):
            yield from hanging_indent("  ", f"{name}: {moves or idle}", PAGE_WIDTH)


def _table_lines(left: ComparedRun, right: ComparedRun) -> Iterator[str]:
    """Yield the two runs side by side: their setup, the knobs that differ, and their results."""
    first = left.run.result
    second = right.run.result
    yield from _table_row("", left.name, right.name)
    yield from _table_row(tr("cli.head-level"), first.level.id, second.level.id)
    yield from _table_row(tr("cli.head-night"), first.seed, second.seed)
    yield from _table_row(tr("cli.head-strategy"), first.offer, second.offer)
    for knob, value in first.knobs.items():
        if second.knobs.get(knob, value) != value:
            yield from _table_row(knob, value, second.knobs[knob])
    left_cells = _result_cells(left.run)
    right_cells = _result_cells(right.run)
    for label in left_cells | right_cells:
        yield from _table_row(label, left_cells.get(label, ABSENT), right_cells.get(label, ABSENT))


def _result_cells(run: ScoredRun) -> dict[str, str]:
    """Return the outcome, meters and contracts by their labels. Another level or product has other ones."""
    result = run.result
    cells = {tr("pages.came-to"): format_outcome(result.outcome, result.stars, result.score)}
    if result.cause:
        cells[tr("drill.worst-scenario" if result.scenarios else "drill.cause-label")] = result.cause
    for scenario in result.scenarios:
        cells[f"  {scenario.cause}"] = format_outcome(scenario.outcome, scenario.stars, scenario.score)
    if result.products:
        cells[tr("result.weakest")] = weakest_product(result)
    for meter in final_meters(run):
        cells[meter.name.harm] = punctuate("{} ({})", meter.reading.figure, meter.limit)
    for contract, status in result.contracts.items():
        cells[contract_name(run.level, contract)] = contract_state(status)
    return cells


def _item_lines(side: ComparedRun) -> Iterator[str]:
    """Yield the largest items, without their letters, since those would be taken for the runs' names."""
    items = result_items(side.run, side.account) if side.account else ()
    shown = leading_items(items)
    if shown:
        yield tr("transcript.cost-of", name=side.name)
    for view in shown:
        yield from hanging_indent("- ", view.heading, PAGE_WIDTH)
    with using_level_words(side.run.level.words):
        omitted = describe_omitted(items, shown)
    yield from wrap_text(omitted)


def _moves_texts(sides: Sequence[DiffSide]) -> list[str]:
    """Return each side's moves as text. Times are rounded, unless that would make the two sides look the same."""
    exact = [side.unique_moves for side in sides]
    short = [[_with_rounded_time(line) for line in moves] for moves in exact]
    return [_first_moves(moves) for moves in (short if short[0] != short[1] else exact)]


def _with_rounded_time(line: str) -> str:
    move = parse_timed_move(line)
    return f"{format_tenths(move.at or 0)} {move.text}"


def _first_moves(moves: Sequence[str]) -> str:
    more = len(moves) - MAX_MOVES
    rest = [tr("pages.more", more=more)] if more > 0 else []
    return ", ".join([*map(shorten, moves[:MAX_MOVES]), *rest])


def _table_row(label: str, left: str, right: str) -> Iterator[str]:
    """Yield a row, whose long cells go on in further lines."""
    labels = wrap_document(label, LABEL_WIDTH)
    columns = [wrap_document(text, COLUMN_WIDTH - 2) for text in (left, right)]
    for head, *cells in zip_longest(labels, *columns, fillvalue=""):
        line = pad(head, LABEL_WIDTH) + "".join(pad(cell, COLUMN_WIDTH, str.rjust) for cell in cells)
        yield line.rstrip()
