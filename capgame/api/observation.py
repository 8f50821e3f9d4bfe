"""What a player sees of a running level. It is taken from the screen's view, so fog and unseen faults hide the same."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from capgame.api.forecast import ObservedForecast, observe_forecast
from capgame.errors import BadInput, Problem, suggest_name
from capgame.game.ledger.entries import LiveTotals
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels.paging import PageCall
from capgame.values.units import SECOND_US, WHOLE_PPM

if TYPE_CHECKING:
    from capgame.views.shift.view import GroupView, NodeView


@dataclass(frozen=True, slots=True)
class Page:
    """One call of the pager. `at` is in seconds since the shift began."""

    at: float
    text: str


@dataclass(frozen=True, slots=True)
class Observation:
    """The screen at one instant. `now` is in seconds since the shift began."""

    now: float
    leader: str | None  # the node that appears to lead in the newest term or epoch
    leaders: tuple[str, ...]  # all that appear to lead, newest first; a deposed leader may not know it yet
    cuts: tuple[str, ...]  # the partitions on the map: "n1 | n2 n3"
    nodes: Mapping[str, NodeView] = field(repr=False)
    groups: Mapping[str, GroupView] = field(repr=False)  # the clients, by region
    pages: tuple[Page, ...] = field(repr=False)  # those that have rung, oldest first
    log: tuple[str, ...] = field(repr=False)  # the pager's lines, oldest first
    headline: str = field(repr=False)
    verbs: tuple[str, ...] = field(repr=False)  # the kinds of move that the level offers
    attention: int = field(repr=False)
    uptime_left: float = field(repr=False)  # the unspent share of the error budget; negative if overspent
    correctness_left: float = field(repr=False)
    products: tuple[str, ...] = field(repr=False)  # empty unless the level has several
    forecast: ObservedForecast = field(default_factory=ObservedForecast, repr=False)
    ledger: LiveTotals | None = field(default=None, repr=False)  # None where it would reveal what the level hides


def observe(session: Session, product: str | None = None) -> Observation:
    """Return what the screen shows of a product, by default the first. Raises BadInput for an unknown product."""
    from capgame.views.shift.aftermath import visible_ledger
    from capgame.views.shift.builder import build_shift_view  # imported late: a scripted run needs no views
    from capgame.views.shift.pager import pager_lines
    from capgame.views.shift.visibility import VisibilityFilter

    names = [service.name for service in session.services]
    session.shown = product_index(names, product)
    view = build_shift_view(session, pictures=False)
    leading = sorted((node for node in view.nodes if node.leads), key=lambda node: -node.epoch)
    visibility = VisibilityFilter(session)
    as_of_us = session.now if view.uptime.as_of is None else view.uptime.as_of
    log = pager_lines(session, visibility, as_of_us, for_script=True)
    return Observation(
        now=view.now / SECOND_US,
        leader=leading[0].name if leading else None,
        leaders=tuple(node.name for node in leading),
        cuts=tuple(cut.text for cut in view.cuts),
        nodes={node.name: node for node in view.nodes},
        groups={group.name: group for group in view.groups},
        pages=tuple(read_page(session, call) for call in session.pages_between(-1, session.now)),
        log=tuple(line.text for line in reversed(log)),
        headline=view.headline.sentence,
        verbs=tuple(str(verb.verb) for verb in view.verbs),
        attention=view.attention.have,
        uptime_left=view.uptime.left_ppm / WHOLE_PPM,
        correctness_left=view.truth.left_ppm / WHOLE_PPM,
        products=tuple(filter(None, names)),
        forecast=observe_forecast(session.level, session.now),
        ledger=visible_ledger(session, visibility),
    )


def read_page(session: Session, call: PageCall) -> Page:
    from capgame.views.shift.pager import read_page as read_lines  # imported late, like the builder

    return Page(call.at / SECOND_US, "\n".join(read_lines(session, call, for_script=True)))


def product_index(names: list[str], product: str | None) -> int:
    """Return the index of a product among a level's, or 0 for None. Raises BadInput."""
    if product is None:
        return 0
    if product not in names:
        raise BadInput(
            Problem("product", product, tr("requests.a-product"), suggest_name(product, filter(None, names)))
        )
    return names.index(product)
