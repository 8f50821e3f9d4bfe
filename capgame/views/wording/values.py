"""A workload's values as the things that they stand for: a price, a cart, the seats left.

Registers and feeds hold version numbers. Each format depends on the value alone, so the map, the banner and the pager
show the same price for the same version, and a newer price is always a higher one.
"""

from __future__ import annotations

from collections.abc import Sequence

from capgame.game.service import Service
from capgame.i18n import join_names, level_words, tr
from capgame.sim.workloads.cart import CART_ITEMS
from capgame.values.sequential import POST, SET_ACL, State
from capgame.values.units import format_clock

FIRST_PRICE = 100  # the price shown for an unwritten register
DEFAULT_KEY = "x"  # of the player's requests; customers never use it
FULL_STOCK = 999
WRITE_COUNTS = {"order": "copies.orders", "payment": "copies.payments", "scan": "copies.scans"}
MAX_ITEMS_NAMED = 2  # a cart's newest items are named, and the rest are counted


def value_subject(service: Service) -> str:
    """Return what the values stand for (`price`, `cart`, ...) in a level with `show`; else an empty string."""
    show = service.level.show
    if show is None:
        return ""
    return show.value_for(service.workload.id) or service.workload.words.subject


def format_value(service: Service, value: State) -> str:
    """Format one key's state, or what a read of it returned. For a feed that is the pair of post and friend list."""
    match _subject(service):
        case "price" | "bid" as subject:
            return tr(f"display.value-{subject}", amount=displayed_number(service, value)[1])
        case "stock":
            return tr("display.value-stock", amount=displayed_number(service, value)[1])
        case "order" | "payment" | "scan" | "hat" | "version" as subject:
            return tr(f"display.value-{subject}", number=value) if value else tr("display.nothing-yet")
        case "likes":
            return tr("display.value-likes", count=value)
        case "count":
            return tr("display.value-count", number=value)
        case "balance":
            return tr("workloads.bank-held" if value >= 0 else "display.value-overdrawn", amount=abs(value))
        case "post":
            return format_feed(service, *value)
        case "cart":
            return _format_cart(service, value)
        case "seats" if limit := service.workload.reader.limit:
            return describe_total(service, limit.size - len(value))
    return str(value)


def displayed_number(service: Service, value: int) -> tuple[str, int]:
    """Return a register's value as a sign and a number, such as ("$", 104). The number is 0 for nothing."""
    match value_subject(service):
        case "price" | "bid":
            return currency_sign("register"), FIRST_PRICE + value
        case "stock":
            return "", FULL_STOCK - value % FULL_STOCK
    return "#", value


def currency_sign(workload: str) -> str:
    """Return what precedes an amount where there is no room for a word."""
    return "" if level_words().unit_of(workload) else "$"


def format_feed(service: Service, post: int | None, friends: int | None) -> str:
    """Format a feed's post and friends list by when each was written. None is a part that another shard holds."""

    def written_at(value: int) -> str:
        updates = (op for op in reversed(service.judge.history.operations) if op.f in (POST, SET_ACL))
        return format_clock(next((op.at for op in updates if op.value == value), 0), tenths=False)

    if post and friends is not None:
        return tr("display.value-post", post=written_at(post), friends=written_at(friends))
    if post:
        return tr("display.value-post-only", post=written_at(post))
    return tr("display.nothing-yet") if friends is None else tr("display.value-list-only", friends=written_at(friends))


def stored_keys(service: Service) -> list[str]:
    """Return the keys under which replicas store the data; none if every write has a key of its own."""
    workload = service.workload
    names = (f"{workload.key_prefix}{index}" for index in range(workload.demand.parameters[workload.words.keys] or 0))
    return [key for name in names for key in workload.sequential.keys(workload.final, name, None)]


def followed_key(service: Service) -> str:
    """Return the key of the last request, or else of the next. The buttons use it, and the replicas show it."""
    if service.requests.recent:
        return service.requests.recent[-1].request.key
    scripted = (request.key for request in service.level.requests if request.product == service.name)
    return next(scripted, (*service.workload.stocks, DEFAULT_KEY)[0])


def describe_total(service: Service, amount: int) -> str:
    """Describe what is left of a stock, or else the size of all keys together."""
    if _subject(service) == "seats":
        return tr("display.value-seats", count=amount) if amount >= 0 else tr("display.value-oversold", seats=-amount)
    if service.workload.reader.is_sum:
        return format_value(service, amount)
    if service.workload.reader.limit:
        return tr("workloads.tickets-free", amount=amount)
    return tr("copies.items", count=amount)


def count_writes(service: Service, count: int) -> str:
    subject = _subject(service)
    return tr(WRITE_COUNTS.get(subject, "ledger.writes"), count=count)


def item_names(service: Service, items: Sequence[State], prefix: str = "") -> tuple[str, ...]:
    if not items or _subject(service) != "cart":
        return tuple(f"{prefix}{item}" for item in items)
    if level_words().unit_of("cart"):
        return tuple(f"{prefix}#{item}" for item in items)
    names = [prefix + tr(f"display.item-{name}") for name in CART_ITEMS]
    return tuple(names[item % len(names)] for item in items)


def _subject(service: Service) -> str:
    return value_subject(service) or service.workload.words.subject


def _format_cart(service: Service, items: tuple[int, ...]) -> str:
    if not items:
        return tr("display.empty-cart")
    named = join_names(item_names(service, items[-MAX_ITEMS_NAMED:]), "")
    more = len(items) - MAX_ITEMS_NAMED
    return f"{named} +{more}" if more > 0 else named
