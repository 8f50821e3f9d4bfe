"""A run's account as users get it, from `Result.account` and `capgame run --json --account`."""

from __future__ import annotations

from dataclasses import dataclass

from capgame.analyses.account import causes
from capgame.analyses.account.items import Account
from capgame.game.results.serialization import as_json
from capgame.game.runs import ScoredRun
from capgame.views.account.items import ItemView
from capgame.views.debrief.ending import weakest_product
from capgame.views.debrief.notes import result_items


@dataclass(frozen=True, slots=True)
class Cause:
    """A fault, a move, or a clean-up after a heal that was made late or never."""

    kind: str  # "fault", "move" or "omission"
    name: str  # "cut", "promote"
    target: str  # "us | eu", "n2"
    at_us: int


@dataclass(frozen=True, slots=True, repr=False)
class AccountItem:
    """Failed requests or wrong answers that have the same causes."""

    product: str
    meter: str  # "uptime" or "correctness"
    kind: str | None  # of anomaly; None for failed requests, and for a remainder of several kinds
    count: int
    cost: float  # its part of the meter's `spent`
    basis: str  # "needed", "enough", "strategy", "unknown" or "pooled"
    causes: tuple[Cause, ...]
    alternatives: tuple[tuple[Cause, ...], ...]
    regions: tuple[str, ...]
    first_us: int
    last_us: int
    operations: tuple[int, ...]
    text: str  # as on the screen
    why: str
    needs_more: bool = False  # the causes alone were not enough, and what else it took was not found

    def __repr__(self) -> str:
        return f"<AccountItem {self.text}>"


def public_items(run: ScoredRun, account: Account, product: str | None = None) -> tuple[AccountItem, ...]:
    """Return the items of one product, by default the weakest, with their wording, as the API's plain data."""
    name = weakest_product(run.result) if product is None else product
    return tuple(map(_public_item, result_items(run, account.of_product(name))))


def account_json(run: ScoredRun, account: Account) -> dict[str, object]:
    """Return the keys that `--account` adds to a result's JSON."""
    document: dict[str, object] = {"account": as_json(public_items(run, account))}
    if run.result.products:
        names = [product.name for product in run.result.products]
        document["account_by_product"] = {name: as_json(public_items(run, account, name)) for name in names}
    return document


def _public_item(view: ItemView) -> AccountItem:
    item = view.item
    return AccountItem(
        product=item.product,
        meter=item.meter.value,
        kind=None if item.kind is None else str(item.kind),
        count=item.count,
        cost=float(item.cost),
        basis=item.basis.name.lower(),
        causes=_public_causes(item.causes),
        alternatives=tuple(map(_public_causes, item.alternatives)),
        regions=item.regions,
        first_us=item.first_us,
        last_us=item.last_us,
        operations=item.operations,
        text=view.heading,
        why=view.detail,
        needs_more=item.needs_more,
    )


def _public_causes(found: causes.Causes) -> tuple[Cause, ...]:
    return tuple(map(_public_cause, causes.in_time_order(found)))


def _public_cause(cause: causes.Cause) -> Cause:
    if isinstance(cause, causes.FaultCause):
        return Cause("fault", str(cause.fault.word), cause.target, cause.at_us)
    kind = "omission" if isinstance(cause, causes.Omission) else "move"
    return Cause(kind, str(cause.move.verb), " ".join(cause.move.args), cause.at_us)
