"""An account's items in words."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from string import ascii_uppercase
from types import MappingProxyType

from capgame.analyses.account.agreement import SWITCHES, likeness
from capgame.analyses.account.causes import FaultCause
from capgame.analyses.account.harms import is_lost_after_diverging, is_only_unordered
from capgame.analyses.account.items import Account, Basis, Item, Meter
from capgame.analyses.account.reasons import Blocked, OverlappingWrites, Refusal
from capgame.analyses.correctness import ANY_KIND
from capgame.checkers.anomaly import AnomalyKind
from capgame.game.config import build_topology
from capgame.game.scoring.budgets import ONE
from capgame.i18n import join_names, join_sentences, punctuate, region_name, tr
from capgame.i18n.reasons import reason_code
from capgame.levels.level import Level
from capgame.values.units import format_clock
from capgame.views.account.causes import describe_causes, summarize_causes
from capgame.views.account.reasons import describe_explanation, describe_failover
from capgame.views.wording.anomalies import anomaly_name
from capgame.views.wording.correctness import format_cost

MAX_REGIONS_NAMED = 3
MAX_LEADING_ITEMS = 3
NOTABLE_SHARE = 0.02  # of a limit; less moves the score by only a few points, so a result need not show it
POOL_MARK = "·"
NO_PRICES: Mapping[str, Decimal] = MappingProxyType({})


@dataclass(frozen=True, slots=True)
class ItemView:
    """An item, and the phrases from which screens and reports put its entry together."""

    item: Item
    mark: str  # its letter on the timeline
    harm: str  # "89 lost seats", with its product if there are several, and what they count as if that differs
    on_meter: Decimal  # what its meter counts it as
    cause: str  # "DOOR cut off from WEB at 0:04, plus your “promote n2” at 0:05"
    brief_cause: str  # "several faults (see details)"; empty if there is only one cause
    is_formula: bool  # `cause` has signs and brackets, which only the details show
    place: str  # "DOOR, 0:07–0:37"
    why: str  # a sentence in the protocol's terms; empty without evidence
    failover: str  # a sentence on what the cluster did by itself, or declined to do

    @property
    def is_wrong_answer(self) -> bool:
        return self.item.meter is Meter.CORRECTNESS

    @property
    def heading(self) -> str:
        return punctuate("{}: {}", self.harm, self.cause)

    @property
    def brief_heading(self) -> str:
        """The heading, with a few words in place of several causes."""
        return punctuate("{}: {}", self.harm, self.brief_cause or self.cause)

    @property
    def detail(self) -> str:
        return join_sentences(self.why, self.failover)

    @property
    def text(self) -> str:
        """All of it as one paragraph."""
        counted = punctuate("{} ({})", self.harm, self.place)
        return join_sentences(punctuate("{}: {}.", counted, self.cause), self.detail)


def item_views(account: Account, level: Level, unit_prices: Mapping[str, Decimal] = NO_PRICES) -> tuple[ItemView, ...]:
    """Word the items. `unit_prices` has, by product, that of one unit on the correctness meter, unless it is 1."""
    topology = build_topology(level)
    views = []
    for index, item in enumerate(account.items):
        is_lettered = item.basis is not Basis.POOLED and index < len(ascii_uppercase)
        unit_price = unit_prices.get(item.product, ONE)
        cause = describe_causes(item, topology, account.start_us)
        view = ItemView(
            item=item,
            mark=ascii_uppercase[index] if is_lettered else POOL_MARK,
            harm=with_product(item, describe_harm(item, unit_price)),
            on_meter=_count_on_meter(item, unit_price),
            cause=cause.text if account.is_complete else tr("account.pending"),
            brief_cause=summarize_causes(item, topology, account.start_us) if len(item.causes) > 1 else "",
            is_formula=cause.is_formula,
            place=_describe_place(item, account.start_us),
            why=_describe_why(item, account.start_us),
            failover=describe_failover(item.failover, account.start_us, in_drill=level.drill),
        )
        views.append(view)
    return tuple(views)


def leading_items(items: Sequence[ItemView]) -> list[ItemView]:
    """Return the few items that a result shows: the first, then those that cost much or break a contract. No pools.

    There are more than `MAX_LEADING_ITEMS` only if the first is of failed requests, and the rest would outweigh it.
    """
    named = [view for view in items if view.item.basis is not Basis.POOLED]
    notable = [view for view in named[1:] if are_notable([view])]
    leading = named[:1]
    for view in notable:
        hides_most = not leading[0].is_wrong_answer and _outweigh_first(items, leading)
        if len(leading) >= MAX_LEADING_ITEMS and not hides_most:
            break
        leading.append(view)
    return leading


def _outweigh_first(items: Sequence[ItemView], shown: Sequence[ItemView]) -> bool:
    """Return whether the items that are not `shown` together cost more of the first one's meter than it does."""
    first = shown[0].item
    omitted = [view.item for view in items if view not in shown]
    return sum(item.cost for item in omitted if (item.product, item.meter) == (first.product, first.meter)) > first.cost


def are_notable(items: Sequence[ItemView]) -> bool:
    """Return whether these items together cost much, or break a contract."""
    share = sum(view.item.share for view in items)
    return share >= NOTABLE_SHARE or any(view.item.broken_contracts for view in items)


def describe_omitted(items: Sequence[ItemView], shown: Sequence[ItemView], *, with_reason: bool = True) -> str:
    """Say how much those `items` hold that are not `shown`, or return "" if there are none.

    If they outweigh the first item, say that each is smaller and, `with_reason`, how much has that item's reason.
    """
    omitted = [view for view in items if view not in shown]
    if not omitted:
        return ""
    harms = _count_harms_in(omitted)
    are_smaller = shown and all(view.item.count < shown[0].item.count for view in omitted)
    if not (are_smaller and _outweigh_first(items, shown)):
        return tr("account.omitted", count=len(omitted), harms=harms)
    if with_reason and (alike := _count_with_reason_of(shown[0].item, omitted)):
        return tr("account.omitted-alike", number=len(omitted), harms=harms, alike=alike, mark=shown[0].mark)
    return tr("account.omitted-smaller", number=len(omitted), harms=harms)


def _count_with_reason_of(first: Item, others: Sequence[ItemView]) -> int:
    """Return how many of the failed requests in the `others` have the same kind of reason as the `first` item."""
    if first.reason is None or first.meter is not Meter.UPTIME:
        return 0
    explanations = [view.item.explanation for view in others if view.item.explanation]
    return sum(len(other.operations) for other in explanations if likeness(other.reason) == likeness(first.reason))


def _count_harms_in(items: Sequence[ItemView]) -> str:
    """Return what some items hold together, on each meter."""
    failed = [view for view in items if not view.is_wrong_answer]
    wrong = [view for view in items if view.is_wrong_answer]
    return join_names([_count_together(views) for views in (failed, wrong) if views])


def _count_together(items: Sequence[ItemView]) -> str:
    """Add up items of one meter. Several kinds of wrong answer count as one, to keep the line short."""
    count = sum(view.item.count for view in items)
    if items[0].is_wrong_answer:
        kinds = [_kind_of_all(view.item) for view in items]
        kind = kinds[0] if len(set(kinds)) == 1 else ANY_KIND
        harm = describe_counts(0, {kind: count})
    else:
        harm = describe_counts(count, {})
    on_meter = sum((view.on_meter for view in items), Decimal(0))
    has_one_meter = len({view.item.product for view in items}) == 1
    if on_meter == count or not has_one_meter:
        return harm
    return tr("account.part-counted-as", harm=harm, cost=format_cost(on_meter))


def _kind_of_all(item: Item) -> str:
    """Return the kind whose name fits each of an item's wrong answers."""
    if item.kind is None or item.stale_updates or item.inversions or _may_be_fresh(item):
        return ANY_KIND
    return item.kind


def _may_be_fresh(item: Item) -> bool:
    """Return whether an item's answers contradict others, but are not known to have been out of date."""
    if isinstance(item.reason, OverlappingWrites):
        return True
    return bool(item.anomalies) and all(map(is_only_unordered, item.anomalies))


def _count_on_meter(item: Item, unit_price: Decimal) -> Decimal:
    return item.cost if item.meter is Meter.UPTIME else item.cost / unit_price


def count_harm(item: Item) -> str:
    """Return "89 lost seats" or "45 failed requests"."""
    if item.meter is Meter.UPTIME:
        return describe_counts(item.count, {})
    if item.anomalies and all(map(is_lost_after_diverging, item.anomalies)):
        return tr("account.diverged-and-lost", count=item.count)
    if _may_be_fresh(item):
        return describe_counts(0, {ANY_KIND: item.count})
    counts = {
        item.kind or ANY_KIND: item.count - item.inversions - item.stale_updates,
        AnomalyKind.NEW_OLD_INVERSION: item.inversions,
    }
    parts = [describe_counts(0, {kind: count}) for kind, count in counts.items() if count]
    if item.stale_updates:
        parts.append(tr("account.stale-updates", count=item.stale_updates))
    return join_names(parts)


def describe_counts(failed: int, wrong_by_kind: Mapping[str, int]) -> str:
    """Return "45 failed requests and 3 lost seats", without what there was none of."""
    counts = [tr("account.failed", count=failed)] if failed else []
    for kind, number in wrong_by_kind.items():
        if number:
            counts.append(tr("briefing.so-many", number=number, kind=anomaly_name(kind, number)))
    return join_names(counts) if counts else ""


def with_product(item: Item, harm: str) -> str:
    """Put the item's product before a count of its harm, if the level has several."""
    return tr("account.of-product", product=item.product, harm=harm) if item.product else harm


def describe_harm(item: Item, unit_price: Decimal = ONE) -> str:
    """Count an item. If weights or prices make its meter show another figure, add that unless it is negligible."""
    on_meter = _count_on_meter(item, unit_price)
    if on_meter == item.count:
        return count_harm(item)
    if 0 < on_meter < ONE and item.share < NOTABLE_SHARE and not item.broken_contracts:  # the details have the sum
        return tr("account.nearly-free", harm=count_harm(item))
    return tr("account.counted-as", harm=count_harm(item), cost=format_cost(on_meter))


def describe_theorem(items: Sequence[ItemView]) -> str:
    """Relate the main item to the CAP theorem, or return "" if it needed no partition."""
    if not items or not items[0].item.needs_partition:
        return ""
    return tr("account.theorem-answered" if items[0].is_wrong_answer else "account.theorem-refused")


def _describe_why(item: Item, start_us: int) -> str:
    """Return the item's reason, without what its cause repeats or would contradict."""
    if _repeats_cause(item):
        return ""
    is_inherent_overload = item.basis is Basis.STRATEGY and isinstance(item.reason, Blocked)
    if item.explanation and is_inherent_overload and not item.began_in_calm:
        # Overload is the only obstacle left to such an item, but a fault or a move may have decided where it was.
        sentence = tr("account.overload")
        return tr("account.in-part", sentence=sentence) if item.explanation.is_partial else sentence
    return describe_explanation(item.explanation, start_us)


def _repeats_cause(item: Item) -> bool:
    """Return whether the reason is only the error of a move that is named anyway, such as "n1 is frozen"."""
    reason = item.reason
    names_move = any(not isinstance(cause, FaultCause) for cause in item.causes)
    return names_move and isinstance(reason, Refusal) and reason_code(reason.error) in SWITCHES


def _describe_place(item: Item, start_us: int) -> str:
    """Say where and when an item's requests were sent: "DOOR, 0:07–0:37"."""
    if len(item.regions) > MAX_REGIONS_NAMED:
        where = tr("account.regions", count=len(item.regions))
    else:
        where = join_names([region_name(region) for region in item.regions], "")
    first = format_clock(item.first_us - start_us, tenths=False)
    last = format_clock(item.last_us - start_us, tenths=False)
    return punctuate("{}, {}", where, first if first == last else f"{first}–{last}")
