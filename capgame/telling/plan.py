"""What a plan is, and what it comes to: offers as cards, knobs, and how long answers take on a good day.

Rules:
1. A card says how its offer fails by what its own values risk, where they do; else by how its strategy fails. Before a
   level was tried neither is told, and of knobs only what they do: the night shows the rest.
2. A knob says two things at once: what its value costs on a good day, against the cheapest of its values, and what it
   risks.
3. Nothing is simulated: times come from the level's distances, risks from the declaration of the knob.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from capgame.game.setting import Setting, geography, there_is
from capgame.levels.level import Offer
from capgame.levels.strategies_key import DIRECTORY
from capgame.sim.cluster import Geography
from capgame.strategies import STRATEGIES
from capgame.strategies.knob import Knob, NodeName, Risk, Sin, Value
from capgame.strategies.strategy import GoodDay
from capgame.values.units import MILLISECOND_US
from capgame.words import listed, say, term

if TYPE_CHECKING:
    from capgame.game.session import Session


OPERATIONS = ("read", "write")


@dataclass(frozen=True, slots=True)
class OfferCard:
    key: str  # "1"
    name: str  # the offer that one has with it
    label: str  # "raft"; of one of several products "bank: raft"
    title: str  # the strategy's
    paper: str
    values: str  # what the offer sets: "replication sync, reads nearest"
    promises: str
    fails: tuple[Risk, ...]
    chosen: bool
    new: bool = False  # no level before this one has its strategy


@dataclass(frozen=True, slots=True)
class PlanKnob:
    name: str
    help: str
    steps: tuple[str, ...]
    value: str
    costs: str  # "+80 ms a read", or nothing
    risk: Risk | None


@dataclass(frozen=True, slots=True)
class GoodDayView:
    """What one operation takes one group on a good day."""

    group: str
    f: str
    day: GoodDay
    deadline_us: int


@dataclass(frozen=True, slots=True)
class PaperView:
    title: str
    paper: str
    promises: str
    fails: str
    sin: Sin
    knobs: tuple[tuple[str, str, str], ...]  # name, value, what it does


def paper_page(setting: Setting) -> PaperView:
    """With the knobs that mean something in the level. Only among several products one may keep leases in another."""
    strategy, there = setting.strategy, ("", *there_is(setting.level), *[DIRECTORY] * bool(setting.products))
    values = {name: knob.show(setting.knobs[name]) for name, knob in strategy.knobs.items()}
    knobs = tuple((name, values[name], knob.help) for name, knob in strategy.knobs.items() if knob.needs in there)
    return PaperView(strategy.title, strategy.paper, strategy.promised(values), strategy.fails, strategy.sin, knobs)


def offer_cards(setting: Setting, unlocked: Collection[str] | None, *, tried: bool = True) -> tuple[OfferCard, ...]:
    """The offers that are unlocked (None: all), and the chosen one in any case; of several products those of each."""
    if setting.products:
        every = _of_products(setting, tried=tried)
        cards = [card for card in every if card.chosen or unlocked is None or card.name in unlocked]
        return tuple(replace(card, key=str(key)) for key, card in enumerate(cards, 1))
    shown = [offer for offer in setting.level.offers if unlocked is None or offer.name in unlocked]
    if setting.offer not in shown:
        shown.append(setting.offer)  # whoever named it on the command line sees it
    return tuple(_card(str(key), offer, setting, tried=tried) for key, offer in enumerate(shown, 1))


def _of_products(setting: Setting, *, tried: bool) -> Iterator[OfferCard]:
    """One choice a product: a card leads to the pair that has it, and the other products as they are."""
    now, pairs = dict(setting.offer.parts), setting.level.offers
    for part in setting.products:
        for offer in next(product.offers for product in setting.level.products if product.name == part.product):
            name = next(pair.name for pair in pairs if dict(pair.parts) == now | {part.product: offer})
            yield replace(_card("", offer, part, tried=tried), name=name, label=f"{part.product}: {offer.name}")


def _card(key: str, offer: Offer, setting: Setting, *, tried: bool) -> OfferCard:
    strategy, chosen = STRATEGIES[offer.strategy], offer.name == setting.offer.name
    presets = dict(offer.presets)
    if chosen:  # what the plan has turned is what it is, and what fails
        known = (*presets, *setting.level.plan_knobs)
        presets = {name: knob.show(setting.knobs[name]) for name, knob in strategy.knobs.items() if name in known}
    values = [f"{name} {presets[name]}" for name in strategy.knobs if name in dict(offer.presets)]
    return OfferCard(
        key=key,
        name=offer.name,
        label=offer.name,
        title=strategy.title,
        paper=strategy.paper,
        values=", ".join(values),
        promises=strategy.promised(presets),
        fails=_fails(offer, presets) if tried else (),
        chosen=chosen,
    )


def _fails(offer: Offer, values: Mapping[str, str]) -> tuple[Risk, ...]:
    """What the offer's own values risk; the strategy's failure, where they add nothing to it."""
    strategy = STRATEGIES[offer.strategy]
    risks = [knob.risks.get(values[name]) for name, knob in strategy.knobs.items() if name in values]
    sins = tuple(risk for risk in risks if risk is not None and risk.sin is not Sin.NONE)
    return sins or (Risk(strategy.fails, strategy.sin),)


def plan_knobs(setting: Setting, *, tried: bool = True) -> tuple[PlanKnob, ...]:
    """The knobs that the level's plan opens, as far as the chosen strategy has them."""
    return tuple(
        _knob(part, name, tried=tried)
        for part in setting.parts
        for name in part.level.plan_knobs
        if name in part.strategy.knobs
    )


def _knob(setting: Setting, name: str, *, tried: bool) -> PlanKnob:
    knob, value = setting.strategy.knobs[name], setting.knobs[name]
    steps, text, risk = knob.steps(setting.level.cluster.nodes), knob.show(value), knob.risk(value)
    return PlanKnob(
        name=setting.begins + name,
        help=knob.help,
        steps=steps if text in steps or not text else (*steps, text),
        value=text,
        costs=_costs(setting, knob),
        risk=risk if tried and risk and risk.sin is not Sin.NONE else None,  # praise would be advice
    )


def _costs(setting: Setting, knob: Knob) -> str:
    """What the value costs whoever pays most for it, against the cheapest one: `+80 ms a read`."""
    if isinstance(knob, NodeName):
        return ""  # dear for some is cheap for others: the bars show it
    where = geography(setting.level)
    values = [knob.parse(step) for step in knob.steps(setting.level.cluster.nodes)]
    found = []
    for f in OPERATIONS:
        extra = max((_extra_us(setting, where, knob.name, values, group, f) for group in where.groups), default=0)
        if extra >= MILLISECOND_US // 2:
            found.append("+" + say("plan.time-each", time=show_ms(extra), operation=term(f)))
    return ", ".join(found)


def _extra_us(
    setting: Setting, where: Geography, name: str, values: list[Value], group: str, f: str
) -> int:  # fmt: skip
    def takes(knobs: Mapping[str, Value]) -> int:
        return setting.strategy.good_day(where, knobs, group, f).total_us

    return takes(setting.knobs) - min(takes(setting.knobs | {name: value}) for value in values)


def good_day(setting: Setting) -> tuple[GoodDayView, ...]:
    where = geography(setting.level)
    return tuple(
        GoodDayView(
            f"{part.product} {group}".strip(),
            f,
            part.strategy.good_day(where, part.knobs, group, f),
            part.level.deadline_us[f],
        )
        for part in setting.parts
        for group in where.groups
        for f in OPERATIONS
        if f in part.level.deadline_us
    )


def show_ms(us: int) -> str:
    """Whole milliseconds: `82 ms`."""
    return f"{_ms(us)} ms"


def _ms(us: int) -> str:
    return f"{(us + MILLISECOND_US // 2) // MILLISECOND_US:,}"


# ── What it costs a group to be served elsewhere: how long an answer takes there, and how long it took at home.
#
# Both are forecasts of the plan's kind, customers' way and agreement included: the first with whoever leads now, the
# second as the plan showed it. So one can be held against the other, and against what is measured.


def detour(session: Session, group: str, node: str) -> str:
    """`112 ms a read instead of 84`; nothing where it is no slower than at home."""
    f = next((f for f in OPERATIONS if f in session.service.level.deadline_us), None)
    if f is None:
        return ""
    setting, where = session.service.setting, session.cluster.geography
    there, home = there_us(session, group, node, f), setting.strategy.good_day(where, setting.knobs, group, f).total_us
    if there < home + MILLISECOND_US:
        return ""
    return say("plan.detour", time=show_ms(there), operation=term(f), usual=_ms(home))


def too_late(session: Session, group: str, node: str) -> str:
    """`a write takes 180 ms, and 120 are promised`; nothing where all is in time."""
    for f, deadline_us in session.service.level.deadline_us.items():
        takes_us = there_us(session, group, node, f)
        if takes_us > deadline_us:
            return say("plan.too-late", operation=term(f), time=show_ms(takes_us), promised=_ms(deadline_us))
    return ""


def there_us(session: Session, group: str, node: str, f: str) -> int:
    """What `read` or `write` takes a group's customers at a node."""
    strategy, leader = session.service.setting.strategy, session.service.leader_named()
    leads = {name: leader for name, knob in strategy.knobs.items() if isinstance(knob, NodeName)}
    day = strategy.asked(session.cluster.geography, {**session.cluster.knobs, **leads}, node, f)
    return session.round_trip_us(group, node) + day.total_us


# ── And when it breaks: what a plan comes to while a region is cut off, or whoever is in charge is down.
#
# Rules:
# 1. Known from the plan alone, for faults that nobody announced: any region, and the leader. No operator does anything.
# 2. A region that is cut off takes its customers along; everybody asks at home. It has lasted for a while: elections
#    are over, leases have run out.
# 3. Every strategy says for itself what one side of a cut can do (`when_cut`); a test holds that against runs.


@dataclass(frozen=True, slots=True)
class Outlook:
    """One thing that may happen, and what becomes of whom."""

    when: str  # "eu cut off", "us–eu cut", "n1 down"
    says: tuple[Risk, ...]


Fates = Mapping[str, tuple[Sin, Sin]]  # by group: of reads, and of writes


def outlooks(setting: Setting) -> tuple[Outlook, ...]:
    """Every region cut off, if there are several (two are from each other); then the leader down, if there is one. What
    is the same for all products is said once."""
    every = [[Outlook(when, tuple(_said(fates))) for when, fates in _events(part).items()] for part in setting.parts]
    alike = [outlook for outlook in every[0] if all(outlook in others for others in every)]
    return (
        *alike,
        *(
            replace(outlook, when=f"{part.product} {outlook.when}")
            for part, its in zip(setting.parts, every, strict=True)
            for outlook in its
            if outlook not in alike
        ),
    )


def _events(setting: Setting) -> dict[str, Fates]:
    regions = [region.name for region in setting.level.cluster.regions if region.nodes]
    if len(regions) == 2:  # either is the other's cut
        events = {say("plan.cut-between", one=regions[0], other=regions[1]): cut_off(setting, regions[0])}
    else:
        events = {
            say("plan.cut-off", region=region): cut_off(setting, region) for region in regions if len(regions) > 1
        }
    if leader := setting.first_leader:
        events[say("plan.down", node=leader)] = down(setting, leader)
    return events


def cut_off(setting: Setting, region: str) -> Fates:
    where = geography(setting.level)
    inside = tuple(node for node, its in where.nodes.items() if its == region)
    outside = tuple(node for node in where.nodes if node not in inside)
    return {group: _fate(setting, where, inside if group == region else outside) for group in where.groups}


def down(setting: Setting, node: str) -> Fates:
    """What becomes of every group while this node is down; who has no other at home has nobody to ask."""
    where = geography(setting.level)
    left = tuple(other for other in where.nodes if other != node)
    # What is down acknowledges nothing that the others could miss.
    reads, writes = (Sin.NONE if sin is Sin.WRONG else sin for sin in _fate(setting, where, left))
    waits = Sin.UNANSWERED, Sin.UNANSWERED
    at_home = {where.nodes[other] for other in left}
    return {group: (reads, writes) if group in at_home else waits for group in where.groups}


def _fate(setting: Setting, where: Geography, side: tuple[str, ...]) -> tuple[Sin, Sin]:
    reads, writes = (setting.strategy.when_cut(where, setting.knobs, side, f) for f in ("read", "write"))
    return reads, writes


def _said(fates: Fates) -> Iterator[Risk]:
    """The groups of one fate in one clause."""
    reads, writes = ({group: fate[place] for group, fate in fates.items()} for place in (0, 1))
    waiting = [group for group in fates if reads[group] is writes[group] is Sin.UNANSWERED]
    if len(waiting) == len(fates):
        yield Risk(say("plan.nobody"), Sin.UNANSWERED)
        return
    old = [group for group in fates if reads[group] is Sin.WRONG]
    unread = [group for group in fates if reads[group] is Sin.UNANSWERED and group not in waiting]
    unwritten = [group for group in fates if writes[group] is Sin.UNANSWERED and group not in waiting]
    if old:
        yield Risk(say("plan.stale", count=len(old), groups=listed(old)), Sin.WRONG)
    if waiting:
        yield Risk(say("plan.unanswered", count=len(waiting), groups=listed(waiting)), Sin.UNANSWERED)
    for groups, what in ((unread, "plan.no-reads"), (unwritten, "plan.no-writes")):
        if groups:
            yield Risk(say(what, groups=listed(groups)), Sin.UNANSWERED)
    if not old + waiting + unread + unwritten:
        yield Risk(say("plan.everybody"))
