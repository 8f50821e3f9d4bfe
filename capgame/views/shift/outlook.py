"""Turns outlooks (`analyses/outlook`) into the rows that the meters show.

The first row is the *idle* outlook, in which the player makes no move now. While a move is selected, a second row has
the outlook in which it is *tried*. Each row has a cell for each meter. Schematically:

                       uptime                correctness
    no move            ~472 (limit 100)      ~0 (limit 20)
    with promote n2    ~31  441 fewer        ~12  12 more
    a note on what the last row assumes, such as a clean-up after the heal

1. A figure has the `mark` "~" if the outlook is an estimate.
2. Both rows are measured against tonight's limits, and in the same unit.
3. A move that brings one meter within its limit and takes the other beyond is shown as a *first step*, if a second
   move could follow.
4. Where the number of tickets to refund is for the player to estimate, the figure that would give it away is withheld.
5. Text comes in several lengths (`Wordings`), so that the renderer can choose one that fits.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from itertools import groupby

from capgame.analyses.correctness import measure_correctness
from capgame.analyses.outlook.answer import Outlook, ProductOutlook
from capgame.analyses.outlook.clean_up import undoing_moves
from capgame.checkers.anomaly import AnomalyKind
from capgame.game.recovery import affordable_recoveries
from capgame.game.refunds import customers_cancel
from capgame.game.scoring.budgets import ZERO, ErrorBudget
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.i18n import join_names, punctuate, tr
from capgame.levels.level import Level
from capgame.levels.nights import with_all_causes
from capgame.sim.moves import Move, MoveKind
from capgame.sim.moves.plan import TimedMove
from capgame.values.units import WHOLE_PPM, format_clock
from capgame.views.shift.budget_usage import correctness_label, uptime_label
from capgame.views.shift.view import MeterLabel
from capgame.views.wording.correctness import format_figure, format_total

Wordings = tuple[str, ...]  # longest first


@dataclass(frozen=True, slots=True)
class OutlookCell:
    """Where one meter ends."""

    left_ppm: int  # what is left of the budget, in parts per million; negative beyond the limit
    figure: str  # "~472"
    remarks: Wordings = ()  # the limit, or how the move changes the figure
    is_gain: bool = False


@dataclass(frozen=True, slots=True)
class OutlookRow:
    labels: Wordings
    cells: tuple[OutlookCell, ...] = ()  # uptime and correctness; empty until the run has been played


@dataclass(frozen=True, slots=True)
class OutlookView:
    rows: tuple[OutlookRow, ...]
    note: Wordings = ()  # what the last row assumes
    products: tuple[Wordings, ...] = ()  # for each product: what changes or is in trouble, if anything


@dataclass(frozen=True, slots=True)
class _Reading:
    """What one meter reads at the end of one outlook."""

    amount: Decimal  # in the meter's unit
    left_ppm: int
    breaks_contract: bool = False
    other: Decimal = ZERO  # the points for harm that the unit doesn't count

    @property
    def is_over(self) -> bool:
        return self.left_ppm < 0


@dataclass(frozen=True, slots=True)
class _Meter:
    """One meter's end without the move (`before`) and with it (`after`). They are equal until a move is tried."""

    label: MeterLabel
    before: _Reading
    after: _Reading
    is_withheld: bool = False  # both readings are then what has been spent so far

    @property
    def is_solved(self) -> bool:
        """Whether the move brings the meter back within its limit."""
        return self.before.is_over and not self.after.is_over

    @property
    def is_newly_over(self) -> bool:
        return self.after.is_over and not self.before.is_over


def outlook_view(
    session: Session, idle: Outlook | None, move: Move | None, tried: Outlook | None, *, has_plan: bool = False
) -> OutlookView:
    """Describe the outlooks without a move (`idle`) and with the selected `move` (`tried`).

    An outlook is None until it has been played, and its row then has only labels. `has_plan` means that planned moves
    are waiting, which the outlooks leave out.
    """
    rows = [OutlookRow(_idle_labels(idle, has_plan=has_plan))]
    if move is not None:
        rows.append(OutlookRow((tr("outlook.with-move", move=move.text), tr("outlook.with-this"))))
    if idle is None:
        return OutlookView(tuple(rows))

    ends = zip(session.services, idle.products, (tried or idle).products, strict=True)
    can_refund = any(MoveKind.REFUND in verbs for verbs in affordable_recoveries(session))
    is_refund_open = can_refund and not any(assumed.row.compensates for _, assumed in idle.clean_up)
    by_product = [_meters(service, before, after, is_refund_open=is_refund_open) for service, before, after in ends]
    meters = by_product[session.shown]
    mark = "~" if idle.is_estimate else ""
    rows[0] = replace(rows[0], cells=tuple(_idle_cell(meter, mark) for meter in meters))
    note: Wordings = ()
    if move is None:
        note = _describe_clean_up(idle.clean_up) or _describe_idling(session, idle, has_plan=has_plan)
    elif tried is not None:
        rows[1] = _first_step_row(session, move, meters, mark) or _move_row(rows[1].labels, meters, mark)
        note = _describe_clean_up(tried.clean_up)
    return OutlookView(
        rows=tuple(rows),
        note=note,
        products=tuple(_summarize_product(product, mark) for product in by_product),
    )


def _idle_labels(idle: Outlook | None, *, has_plan: bool) -> Wordings:
    if idle is not None and idle.until_us is not None:
        at = format_clock(idle.until_us, tenths=False)
        return tr("outlook.until-next-fault", at=at), tr("outlook.until", at=at)
    if has_plan:
        return (tr("outlook.no-plan-brief"),)
    return tr("outlook.no-move"), tr("outlook.no-move-brief")


def _describe_idling(session: Session, idle: Outlook, *, has_plan: bool) -> Wordings:
    """Return the note for an idle outlook without a clean-up: its main assumption, and whether it is an estimate."""
    pending = [record.move.text for record in session.operator.records if record.pending]
    forgotten = [move.text for move in undoing_moves(session) if move.text not in pending]
    if has_plan:
        condition = tr("outlook.if-no-plan" if idle.until_us is None else "outlook.if-no-plan-until")
    elif idle.has_open_end:
        condition = tr("outlook.if-fault-lasts")
    elif forgotten:
        condition = tr("outlook.if-not-undone", moves=join_names(forgotten, "or"))
    else:
        condition = tr("outlook.if-no-move")
    if idle.assumes_steady_crowds and _has_changing_crowds(session.level):
        return punctuate("{} ({})", condition, tr("outlook.steady-traffic")), condition
    if idle.is_estimate:
        return punctuate("{} ({})", condition, tr("outlook.estimate")), condition
    return (condition,)


def _has_changing_crowds(level: Level) -> bool:
    """Return whether a region's request rate changes on any of the level's possible nights."""
    level = with_all_causes(level)  # an answer for tonight alone could give its hidden cause away
    crowds = [region.clients for region in level.cluster.regions]
    for cause in level.causes:
        crowds += [steps for _, steps in cause.clients]
    return any(len(steps) > 1 for steps in crowds)


def _meters(
    service: Service, before: ProductOutlook, after: ProductOutlook, *, is_refund_open: bool
) -> tuple[_Meter, _Meter]:
    """Return a product's uptime and correctness meters, without the move and with it.

    They use tonight's limits, which the player sees.
    `is_refund_open` means that the player can still refund, and that the outlook has not done it for them.
    """
    tally = service.judge.meters.tally
    uptime = _Meter(
        uptime_label(service.level, tally.uptime),
        _reading(tally.uptime, before.failed),
        _reading(tally.uptime, after.failed),
    )
    label = correctness_label(tally, tally, measure_correctness(service.level, (), tally.truth.size))
    lacks_seats = any(kind == AnomalyKind.NO_SEAT for kind, _ in before.charges)
    if is_refund_open and lacks_seats and customers_cancel(service):
        charges = [(charge.anomaly.kind, charge.price) for charge in service.judge.charges]
        so_far = _correctness_reading(service, tally.truth.spent, charges)
        return uptime, _Meter(label, so_far, so_far, is_withheld=True)
    correctness = _Meter(
        label,
        _correctness_reading(service, before.charged, before.charges, before.broken),
        _correctness_reading(service, after.charged, after.charges, after.broken),
    )
    return uptime, correctness


def _reading(budget: ErrorBudget, spent: Decimal) -> _Reading:
    return _Reading(spent, replace(budget, spent=spent).left_ppm)


def _correctness_reading(
    service: Service, spent: Decimal, charges: Sequence[tuple[str, Decimal]], broken: Sequence[str] = ()
) -> _Reading:
    """Measure `spent` in the level's unit. A `broken` contract is always over the limit."""
    budget = service.judge.meters.tally.truth
    usage = measure_correctness(service.level, charges, budget.size)
    amount = (spent - usage.other) / usage.unit.price if usage.unit else spent
    left_ppm = -WHOLE_PPM if broken else replace(budget, spent=spent).left_ppm
    return _Reading(amount, left_ppm, breaks_contract=bool(broken), other=usage.other)


def _figure(reading: _Reading, mark: str) -> str:
    return mark + format_figure(reading.amount, reading.other)


def _broken_remarks() -> Wordings:
    return tr("display.broken"), tr("outlook.broken-brief")


def _idle_cell(meter: _Meter, mark: str) -> OutlookCell:
    """Return a meter's cell in the row without a move: its figure, and its limit or status as the remark."""
    if meter.is_withheld:
        return _withheld_cell(meter)
    reading = meter.before
    if reading.breaks_contract:
        remarks = _broken_remarks()
    elif reading.amount or meter.after.amount:
        remarks = meter.label.limits
    else:
        remarks = meter.label.status
    remarks = (*(f"({remark})" for remark in remarks), *remarks)
    return OutlookCell(reading.left_ppm, _figure(reading, mark), remarks)


def _withheld_cell(meter: _Meter) -> OutlookCell:
    return OutlookCell(meter.before.left_ppm, "?", (tr("outlook.depends-on-cancelling"), tr("outlook.your-estimate")))


def _move_row(labels: Wordings, meters: Sequence[_Meter], mark: str) -> OutlookRow:
    """Return the selected move's row: where each meter ends, and how the move changes that."""
    cells = []
    for meter in meters:
        if meter.is_withheld:
            cells.append(_withheld_cell(meter))
            continue
        is_gain = meter.after.left_ppm > meter.before.left_ppm
        cells.append(OutlookCell(meter.after.left_ppm, _figure(meter.after, mark), _describe_change(meter), is_gain))
    return OutlookRow(labels, tuple(cells))


def _describe_change(meter: _Meter) -> Wordings:
    """Say how the move changes a meter: a contract broken or saved, or else by how much its figure differs."""
    change = meter.after.amount - meter.before.amount
    size = format_total(abs(change))
    if meter.after.breaks_contract:
        return _broken_remarks()
    if meter.before.breaks_contract and not meter.after.is_over:
        return tr("display.kept-short"), "✓"
    if change < 0 and meter.after.is_over:
        return tr("outlook.fewer-but-over", size=size), tr("outlook.still-over"), "▼"
    if change < 0:
        return tr("outlook.fewer", size=size), f"▼ {size}", "▼"
    if change > 0:
        return tr("outlook.more", size=size), f"▲ {size}", "▲"
    return (tr("outlook.same"),)


def _first_step_row(session: Session, move: Move, meters: Sequence[_Meter], mark: str) -> OutlookRow | None:
    """Return a row that presents the move as the first of two, or None if it is no such move.

    A first step brings one meter within its limit, takes the other beyond, and leaves a second move possible.
    """
    swaps_problems = any(meter.is_solved for meter in meters) and any(meter.is_newly_over for meter in meters)
    breaks_contract = any(meter.after.breaks_contract for meter in meters)  # no later move mends that
    if not swaps_problems or breaks_contract or not _has_second_move(session, move):
        return None
    cells = []
    for meter in meters:
        remarks = (tr("outlook.solved"), "✓") if meter.is_solved else (tr("outlook.next"), "▲")
        cells.append(OutlookCell(meter.after.left_ppm, _figure(meter.after, mark), remarks, meter.is_solved))
    return OutlookRow((tr("outlook.first-step", move=move.text), tr("outlook.first-step-brief")), tuple(cells))


def _has_second_move(session: Session, move: Move) -> bool:
    """Return whether the player could follow a move with another: its undo, or any that they can afford by the end."""
    if move.row.undone_by is not None:
        return True
    attention = session.operator.attention.spend(move.cost, session.now)
    return any(verb.cost and attention.affords(verb.cost, session.duration) for verb in session.legal_moves.verbs)


def _summarize_product(meters: Sequence[_Meter], mark: str) -> Wordings:
    """Describe the meters that the move changes or that end beyond their limit; nothing if there are none."""
    full = []
    brief = []
    signs = []
    for meter in meters:
        if meter.before == meter.after and not meter.after.is_over:
            continue
        figures = _figure(meter.before, mark)
        sign = "!" if meter.after.is_over else ""
        if meter.before != meter.after:
            figures += f"→{format_total(meter.after.amount)}"
            sign += "▲" if meter.after.amount > meter.before.amount else "▼"
        count = tr("harm.count", used=figures, unit=meter.label.units[-1])
        limit = tr("display.broken") if meter.after.breaks_contract else meter.label.limits[-1]
        full.append(punctuate("{} ({})", count, limit))
        brief.append(f"{count} {sign}")
        signs.append(sign)
    if not full:
        return ()
    return join_names(full, ""), join_names(brief, ""), "".join(signs)


def _describe_clean_up(moves: Sequence[TimedMove]) -> Wordings:
    """Say which clean-up moves an outlook assumes, and when. Return nothing if there are none."""
    if not moves:
        return ()
    first = format_clock(moves[0][0], tenths=False)
    last = format_clock(moves[-1][0], tenths=False)
    at = first if first == last else f"{first}–{last}"
    listings = _list_moves([move for _, move in moves])
    return tuple(tr("outlook.clean-up", at=at, moves=listing) for listing in listings)


def _list_moves(moves: Sequence[Move]) -> Wordings:
    """List moves by verb, in four lengths: from one with the targets and meaning of each verb, to the verbs alone."""
    explained = []
    partly_explained = []
    named = []
    verbs = []
    by_verb = sorted(moves, key=lambda move: move.verb)
    for verb, group in groupby(by_verb, key=lambda move: move.row):
        # The amount of a refund is for the player to find.
        targets = [] if verb.recovers else [" ".join(move.args) for move in group]
        name = " ".join((verb.name, *targets))
        meaning = punctuate("{} ({})", name, tr(f"outlook.means-{verb.name}"))
        explained.append(meaning)
        partly_explained.append(meaning if verb.recovers else name)
        named.append(name)
        verbs.append(verb.name)
    return join_names(explained), join_names(partly_explained), join_names(named), join_names(verbs)
