"""Prints a sweep's table: a row for each design, with its figures over all seeds or under each cause."""

from __future__ import annotations

import re
import shutil
from collections.abc import Iterator, Sequence
from statistics import median_low

from capgame.cli.columns import GAP, Column, format_columns, group_columns, split_columns, total_width
from capgame.cli.output import print_message
from capgame.game.sweep.plan import SweepPlan
from capgame.game.sweep.ranking import DesignRuns, count_failed, count_wrong
from capgame.i18n import tr
from capgame.levels.catalogue import pinned_name
from capgame.levels.level import Level
from capgame.levels.placement import PLACE, format_counts, role_knob_names
from capgame.levels.scenarios import nights_by_scenario
from capgame.render.text import hard_wrap, text_width, to_printable
from capgame.strategies import STRATEGIES
from capgame.values.units import format_bare_ms, format_fraction

BEST_ROWS = 10
HEADING_WIDTH = 10  # of a cause, where its name can be broken
WORD_WIDTH_MAX = 16
LOST, WORST, MISSING = "!", "*", "?"
_NAME_PART = re.compile(r"[^-/ ]*[-/ ]|[^-/ ]+")


def print_sweep_table(plan: SweepPlan, designs: Sequence[DesignRuns], csv_file: str | None) -> None:
    """Print the table of one level, with its notes. Each design must have a result."""
    shown = _choose_rows(designs) if plan.seeks_best else _split_by_offer(designs)
    print_message(_title(plan))
    for block in _lay_out(plan, shown):
        print("", *(line.rstrip() for line in format_columns(block)), sep="\n")
    cut = len(designs) - len(shown) if plan.seeks_best else 0
    notes = [*_explain_cells(plan, shown), *_count_omitted(plan, cut, csv_file)]
    if notes:
        print_message("\n".join(["", *notes]))


def short_value(level: Level, knob: str, value: str) -> str:
    """Return a knob's value, with a placement as `2-0-3`."""
    if knob == PLACE and level.placement is not None and value:
        return format_counts(level.placement.parse(value))
    return value


def unswept_roles(plan: SweepPlan) -> list[str]:
    """Return the knobs such as `leader` to which a search for the best placement gives no values."""
    if plan.level.placement is None or PLACE not in plan.request.knobs or not plan.seeks_best:
        return []
    offers = {point.offer for point in plan.points}
    strategies = [STRATEGIES[offer.strategy] for offer in plan.level.offers if offer.name in offers]
    roles = dict.fromkeys(role for strategy in strategies for role in role_knob_names(strategy))
    return [role for role in roles if role not in plan.request.knobs]


def _choose_rows(ranked: Sequence[DesignRuns]) -> list[DesignRuns]:
    """Return the best designs, and the best of each offer that has none among them."""
    shown = list(ranked[:BEST_ROWS])
    for design in ranked[BEST_ROWS:]:
        if all(design.offers != other.offers for other in shown):
            shown.append(design)
    return shown


def _split_by_offer(designs: Sequence[DesignRuns]) -> list[DesignRuns]:
    parts = [design.with_offer(offer) for design in designs for offer in design.offers]
    return [part for part in parts if part.results]


def _title(plan: SweepPlan) -> str:
    nights = tr("sweep.nights", count=len(plan.seeds))
    if len(plan.seeds) == 1:
        nights = tr("cli.night", seed=plan.seeds[0])
    title = f"{pinned_name(plan.level)} · {nights}"
    if plan.level.placement is None or PLACE not in plan.request.knobs:
        return title
    return f"{title}\n{tr('sweep.place-order', regions=', '.join(plan.level.placement.regions))}"


def _lay_out(plan: SweepPlan, designs: Sequence[DesignRuns]) -> list[list[Column]]:
    """Return the table in blocks that fit the terminal. The rank says which rows of the blocks belong together."""
    labels = _label_columns(plan, designs)
    if not plan.seeks_best:
        return [[*labels, *_seed_columns(designs)]]
    rank = Column(["#"], [str(design.rank or MISSING) for design in designs])
    width = shutil.get_terminal_size().columns - rank.width - len(GAP)
    if plan.scenarios:
        blocks = _lay_out_causes(plan, designs, labels, width)
    else:
        blocks = split_columns([*labels, *_seed_columns(designs)], width)
    return [[rank, *block] for block in blocks]


def _lay_out_causes(
    plan: SweepPlan, designs: Sequence[DesignRuns], labels: Sequence[Column], width: int
) -> list[list[Column]]:
    """Put the causes beside the design if they fit there, and otherwise in blocks of their own at the end."""
    title = tr("sweep.head-failed-wrong")
    causes = [_cause_column(scenario, designs) for scenario in plan.scenarios]
    summary = [_worst_score_column(designs), _answer_time_column(plan, designs)]
    first = [*labels, group_columns(title, causes)]
    if total_width(first) <= width:
        return split_columns([*first, *summary], width)
    blocks = split_columns([*labels, *summary], width)
    return blocks + [[group_columns(title, part)] for part in split_columns(causes, width)]


def _label_columns(plan: SweepPlan, designs: Sequence[DesignRuns]) -> list[Column]:
    labels = [(tr("cli.head-strategy"), [" / ".join(design.offers) for design in designs])]
    for name in plan.request.knobs:
        values = [dict(design.points[0].knobs)[name] for design in designs]
        labels.append((name, [short_value(plan.level, name, value) for value in values]))
    for role in unswept_roles(plan):
        regions = [design.worst.knobs.get(role, "") for design in designs]
        if any(regions):
            labels.append((role, regions))
    return [Column([to_printable(name)], [*map(to_printable, cells)], str.ljust) for name, cells in labels]


def _seed_columns(designs: Sequence[DesignRuns]) -> list[Column]:
    wins = [tr("cli.won-of", won=design.wins, runs=len(design.results)) for design in designs]
    uptimes = [[result.uptime.value for result in design.results] for design in designs]
    truths = [[result.truth.value for result in design.results] for design in designs]
    scores = [[result.score for result in design.results] for design in designs]
    score_columns = [
        Column([tr("sweep.head-worst")], [str(min(row)) for row in scores]),
        Column([tr("sweep.head-median")], [str(median_low(row)) for row in scores]),
        Column([tr("sweep.head-best")], [str(max(row)) for row in scores]),
    ]
    return [
        Column([tr("cli.head-won")], wins),
        _share_column(tr("cli.head-uptime"), uptimes),
        _share_column(tr("cli.head-truth"), truths),
        group_columns(tr("cli.head-score"), score_columns),
    ]


def _share_column(title: str, shares: Sequence[Sequence[float]]) -> Column:
    worst = Column([tr("sweep.head-worst")], [format_fraction(min(row)) for row in shares])
    median = Column([tr("sweep.head-median")], [format_fraction(median_low(row)) for row in shares])
    return group_columns(title, [worst, median])


def _cause_column(scenario: str, designs: Sequence[DesignRuns]) -> Column:
    heading = [f"{line} " for line in _wrap_name(scenario)]  # a cell ends with its mark
    return Column(heading, [_cause_cell(design, scenario) for design in designs])


def _cause_cell(design: DesignRuns, scenario: str) -> str:
    part = design.under(scenario)
    if not part.is_complete:
        return f"{MISSING} "
    result = part.worst
    has_other_cells = len(part.points) < len(design.points)
    mark = " "
    if not result.won:
        mark = LOST
    elif has_other_cells and design.is_complete and result is design.worst:
        mark = WORST
    return f"{count_failed(result)}/{count_wrong(result)}{mark}"


def _wrap_name(name: str) -> list[str]:
    """Break a name such as `virginia-down` after its hyphens, slashes and spaces."""
    lines = [""]
    for part in _NAME_PART.findall(to_printable(name)):
        if lines[-1] and text_width(lines[-1] + part.rstrip()) > HEADING_WIDTH:
            lines.append("")
        lines[-1] += part
    return [piece for line in lines for piece in hard_wrap(line.rstrip(), WORD_WIDTH_MAX)]


def _worst_score_column(designs: Sequence[DesignRuns]) -> Column:
    cells = []
    for design in designs:
        mark = " " if design.worst.won else LOST
        cells.append(f"{design.worst.score}{mark}" if design.is_complete else f"{MISSING} ")
    return Column([tr("sweep.head-worst") + " ", tr("cli.head-score") + " "], cells)


def _answer_time_column(plan: SweepPlan, designs: Sequence[DesignRuns]) -> Column:
    calm = _find_calm_scenario(plan)
    medians = []
    tails = []
    for design in designs:
        part = design if calm is None else design.under(calm)
        latencies = [result.latency for result in part.results] if part.is_complete else []
        medians.append(_format_highest([latency.median_us for latency in latencies]))
        tails.append(_format_highest([latency.p99_us for latency in latencies]))
    columns = [Column([tr("sweep.head-median")], medians), Column(["p99"], tails)]
    return group_columns(tr("sweep.head-answer-time"), columns)


def _format_highest(times_us: Sequence[int | None]) -> str:
    measured = [time_us for time_us in times_us if time_us is not None]
    return format_bare_ms(max(measured)) if measured else MISSING


def _find_calm_scenario(plan: SweepPlan) -> str | None:
    """Return the first of the swept scenarios that has no fault."""
    nights = nights_by_scenario(plan.level)
    return next((name for name in plan.scenarios if not nights[name].faults), None)


def _explain_cells(plan: SweepPlan, designs: Sequence[DesignRuns]) -> Iterator[str]:
    if not plan.scenarios:
        return
    cells = "".join(_cause_cell(design, scenario) for design in designs for scenario in plan.scenarios)
    meanings = {WORST: tr("sweep.mark-worst"), LOST: tr("sweep.mark-lost"), MISSING: tr("sweep.mark-missing")}
    if legend := [f"{mark} {meaning}" for mark, meaning in meanings.items() if mark in cells]:
        yield "   ".join(legend)
    if len(plan.seeds) > 1:
        yield tr("sweep.cell-is-worst", count=len(plan.seeds))
    if len(plan.scenarios) > 1:
        calm = _find_calm_scenario(plan)
        yield tr("sweep.times-highest") if calm is None else tr("sweep.times-under", cause=calm)


def _count_omitted(plan: SweepPlan, cut: int, csv_file: str | None) -> Iterator[str]:
    if cut:
        yield tr("sweep.cut-in", count=cut, file=csv_file) if csv_file else tr("sweep.cut", count=cut)
    if plan.skipped:
        yield tr("sweep.skipped", count=plan.skipped)
