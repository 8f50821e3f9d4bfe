"""What the briefing shows: what a level gives, and what its plan leaves to the player. Known before any run.

Rules:
1. Everything is the level's or a declaration of a strategy's; nothing is simulated, and no fault is told in advance.
2. What is promised is told here; what is chosen, and what that comes to, in `plan.py`.
3. The coming night is not known, unless somebody asked for it; then only its name is shown.
4. A briefing asks, and gives nothing away: what a level teaches is told once it was won, what is new in it until then,
   and what a plan comes to when something breaks once the level was tried.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from itertools import combinations

from capgame.game.judge import CONTRACTS
from capgame.game.score import amount, amounts
from capgame.game.setting import choose, geography
from capgame.levels.acts import Novelty, NoveltyKind, par
from capgame.levels.level import Level, ScoreRules
from capgame.levels.night import as_written
from capgame.moves.verbs import VERBS
from capgame.sim.cluster import quorum_of
from capgame.telling.advice import cannot_win
from capgame.telling.causes import plural
from capgame.telling.home_view import LevelRecord, place_of
from capgame.telling.plan import (
    GoodDayView,
    OfferCard,
    Outlook,
    PaperView,
    PlanKnob,
    good_day,
    offer_cards,
    outlooks,
    paper_page,
    plan_knobs,
)
from capgame.values.units import PER_SECOND_MILLI, SECOND_US, WHOLE_PPM
from capgame.words import prose, say
from capgame.workloads import WORKLOADS

# ── What was promised, in numbers one can count: of so many requests so many may go unanswered, and so many be wrong.
#
# Rules:
# 1. How many requests there will be is known from the rates alone, about: what a seed offers differs by a few percent.
# 2. A truth budget is told as what fits into it, kind by kind, so that nobody has to divide by a price.
# 3. Two digits of each count, cut off: nobody is promised more than there is.


@dataclass(frozen=True, slots=True)
class ContractView:
    """Both promises and the stars. Counts are about what a shift brings."""

    requests: int
    uptime_ppm: int
    deadlines: tuple[tuple[str, int], ...]  # ("read", 400_000); one for "answer" where all are equal
    unanswered: int  # so many may be
    heavier: tuple[tuple[str, str], ...]  # operations that count as more than one, or as less: ("add", "2")
    truth_ppm: int
    spares: tuple[str, ...]  # "9 stale reads", "2 lost writes": either fits into the budget
    never: tuple[str, ...]  # "lost writes": a single one loses the shift
    stars_at: tuple[int, int]


def contract(level: Level, share_ppm: int = WHOLE_PPM) -> ContractView:
    """What a level promises; of one of several products, with its share of the requests."""
    rules, deadlines = level.score, level.deadline_us
    requests = _requests(level) * share_ppm / WHOLE_PPM
    value = requests * _value(level)
    fits = _fits(rules, _budget(value, rules.truth_ppm))
    hard = [say(f"briefing.never.{name}") for name in rules.contracts]
    one = len(set(deadlines.values())) == 1
    return ContractView(
        requests=about(requests),
        uptime_ppm=rules.uptime_ppm,
        deadlines=(("answer", next(iter(deadlines.values()))),) if one else tuple(deadlines.items()),
        unanswered=about(_budget(value, rules.uptime_ppm)),
        heavier=rules.weights,
        truth_ppm=rules.truth_ppm,
        spares=tuple(
            say("briefing.so-many", number=about(Decimal(count)), kind=plural(kind, count))
            if count < requests
            else say("briefing.any-number", kind=plural(kind, count))
            for kind, count in fits.items()
            if count
        ),
        never=(*hard, *(plural(kind, 2) for kind, count in fits.items() if not count)),
        stars_at=rules.stars,
    )


def about(count: Decimal) -> int:
    """A count with two digits, cut off: 126.4 is 120."""
    whole = int(count)
    unit: int = 10 ** max(0, len(str(whole)) - 2)
    return whole // unit * unit


def _requests(level: Level) -> Decimal:
    """How many requests the groups' rates come to."""
    total = 0
    for region in level.cluster.regions:
        ends = [*(step.at for step in region.clients[1:]), level.duration_us]
        total += sum(
            step.milli * max(0, min(end, level.duration_us) - step.at)
            for step, end in zip(region.clients, ends, strict=False)
        )
    return Decimal(total) / PER_SECOND_MILLI / SECOND_US


def _value(level: Level) -> Decimal:
    """What a request is worth on average: 1, unless the level weighs them."""
    weights = amounts(level.score.weights)
    if not weights:
        return Decimal(1)
    return sum((amount(weights, f) * ppm for f, ppm in level.workload.shares), Decimal(0)) / WHOLE_PPM


def _budget(value: Decimal, promised_ppm: int) -> Decimal:
    return value * (WHOLE_PPM - promised_ppm) / WHOLE_PPM


def _fits(rules: ScoreRules, budget: Decimal) -> dict[str, int]:
    """How many of each kind fit into a truth budget, the dearest first; what a hard contract forbids is no choice."""
    forbidden = {kind for name in rules.contracts for kind in CONTRACTS[name]}
    prices = [(price, kind) for kind, price in amounts(rules.prices).items() if kind not in forbidden]
    prices = sorted(prices, reverse=True) or [(Decimal(1), "wrong-answer")]
    return {kind: int(budget / price) for price, kind in prices}


# ── briefing

NEW_MOST = 3  # things that are introduced: a briefing is read in 20 s


@dataclass(frozen=True, slots=True)
class RegionPlan:
    """A region, and how often its customers ask: (from when, operations per 1,000 s), empty where nobody lives."""

    name: str
    nodes: tuple[str, ...]
    load: tuple[tuple[int, int], ...]


@dataclass(frozen=True, slots=True)
class DistanceView:
    """The round trip between two regions; `customers_us` from the one's customers to the other's nodes."""

    one: str
    other: str
    nodes_us: int
    customers_us: int


@dataclass(frozen=True, slots=True)
class PurseView:
    """What may be done, and what pays for it."""

    verbs: tuple[tuple[str, int], ...]  # with prices
    budget: int
    refill_us: int


@dataclass(frozen=True, slots=True)
class BriefingView:
    title: str
    place: str  # "1·1"
    story: str
    learnt: str  # what the level teaches, once it was won
    new: tuple[tuple[str, str], ...]  # what no level before it has, and what that does, until then
    best: LevelRecord | None
    night: str  # the seed that was asked for; empty: a new one is drawn
    last: str  # that of the last try, which may be had again
    regions: tuple[RegionPlan, ...]
    distances: tuple[DistanceView, ...]
    leader: str  # who is in charge at the start; empty where nobody is
    duration: int
    most_asked: tuple[str, int]  # ("reads", ppm): what customers ask most
    keys: int | None  # None: a new one for every write
    contract: ContractView
    purse: PurseView
    offers: tuple[OfferCard, ...]
    knobs: tuple[PlanKnob, ...]
    good_day: tuple[GoodDayView, ...]
    outlooks: tuple[Outlook, ...]
    paper: PaperView
    hints: tuple[str, ...]
    roles: tuple[tuple[str, str], ...] = ()  # nodes that are no copies: what they are instead
    monitor: str = ""  # what looks at them, in a sentence
    products: tuple[tuple[str, ContractView], ...] = ()  # of several services, what was promised of each
    par: int | None = None  # moves, once it was won
    hopeless: tuple[str, ...] = ()  # offers with which no play of the level wins

    @property
    def card(self) -> OfferCard:
        return next(card for card in self.offers if card.chosen)


def briefing_view(
    level: Level, *, offer: str = "", knobs: Mapping[str, str] | None = None, night: str = "", last: str = "",
    best: LevelRecord | None = None, unlocked: Collection[str] | None = None, new: Sequence[Novelty] = (),
    tried: bool = True,
) -> BriefingView:  # fmt: skip
    """The briefing with this offer and these knobs chosen; `unlocked` names the offers to show (None: all), `new` is
    what the level introduces."""
    setting = choose(level, offer=offer, knobs=knobs, seed=night)
    won = best is not None and best.stars > 0
    level = as_written(level)  # with the customers that `cluster` has: those of a cause would give it away
    return BriefingView(
        title=prose(level.title),
        place=place_of(level),
        story=prose(level.story).strip(),
        learnt=prose(level.teaches).strip() if won else "",
        new=() if won else _news(new),
        best=best,
        night=night,
        last=last,
        regions=tuple(
            RegionPlan(region.name, region.nodes, tuple((step.at, step.milli) for step in region.clients))
            for region in level.cluster.regions
        ),
        distances=_distances(level),
        leader=setting.first_leader,
        duration=level.duration_us,
        most_asked=_most_asked(level),
        keys=level.workload.keys,
        contract=contract(level),
        purse=PurseView(
            tuple((verb, VERBS[verb].cost) for verb in level.moves.allow), level.moves.budget, level.moves.refill_us
        ),
        offers=_marked(offer_cards(setting, unlocked, tried=tried), () if won else new),
        knobs=plan_knobs(setting, tried=tried),
        good_day=good_day(setting),
        outlooks=outlooks(setting) if tried else (),
        paper=paper_page(setting),
        hints=tuple(prose(hint).strip() for hint in level.hints),
        roles=(
            *((name, "witness") for name in level.cluster.witnesses),
            *((name, "resource") for name in level.cluster.resource),
        ),
        monitor=_monitor(level),
        products=tuple((part.product, contract(part.level, part.share_ppm)) for part in setting.products),
        par=par(level) if won else None,
        hopeless=tuple(one.name for one in level.offers if cannot_win(level, one.name)),
    )  # fmt: skip


def _marked(cards: tuple[OfferCard, ...], new: Sequence[Novelty]) -> tuple[OfferCard, ...]:
    """The cards with a mark on new strategies; none where one of several would stand out: it may be the answer."""
    known = {thing.name for thing in new if thing.sort is NoveltyKind.STRATEGY}  # only asked for membership
    marks = [card.title in known for card in cards]
    if sum(marks) == 1 < len(cards):
        return cards
    return tuple(replace(card, new=mark) for card, mark in zip(cards, marks, strict=True))


def _news(new: Sequence[Novelty]) -> tuple[tuple[str, str], ...]:
    """What is introduced, but for strategies, which stand beside it, and knobs: the only new one may be the answer."""
    return tuple((it.name, it.says) for it in new if it.sort in (NoveltyKind.SETTING, NoveltyKind.MOVE))[:NEW_MOST]


def _monitor(level: Level) -> str:
    """Where it sits, and what it does about a primary that it misses."""
    monitor = level.cluster.monitor
    if monitor is None:
        return ""
    seats = ", ".join(monitor.sites) or say("briefing.monitor-on-copies")
    if not monitor.auto:
        return say("briefing.monitor", seats=seats)
    return say("briefing.monitor-acts", seats=seats, count=quorum_of(geography(level)))


def _distances(level: Level) -> tuple[DistanceView, ...]:
    cluster = level.cluster
    names = [region.name for region in cluster.regions]
    return tuple(
        DistanceView(one, other, cluster.rtt_us[one, other], cluster.client_rtt_us[one, other])
        for one, other in combinations(names, 2)
    )


def _most_asked(level: Level) -> tuple[str, int]:
    if level.products:
        return say("briefing.for-products", count=len(level.products)), 0
    f, ppm = max(level.workload.shares, key=lambda share: share[1])  # of equals the first that is declared
    return WORKLOADS[level.workload.kind].plural(f), ppm
