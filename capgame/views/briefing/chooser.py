"""The first page of a briefing: the story, the promises with estimated counts, and a card for each offer."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.contracts import CONTRACTS
from capgame.game.config import RunConfig, build_geography, build_workload, configure_run
from capgame.game.operator.rules import offered_moves
from capgame.game.settings import plan_settings
from capgame.i18n import join_names, join_sentences, punctuate, region_name, tr, tr_prose, tr_term
from capgame.levels.level import Level
from capgame.levels.nights import as_written
from capgame.levels.reference_plays import winning_offers
from capgame.levels.sections.offers import Offer
from capgame.moves import VERBS, MoveKind
from capgame.values.sequential import READ_OPERATIONS
from capgame.values.units import SECOND_US, WHOLE_PPM, format_ms, format_share
from capgame.views.briefing.cards import (
    StrategyCard,
    display_order,
    find_matching_offer,
    offer_names_by_product,
    strategy_card,
)
from capgame.views.briefing.contract import ContractView, contract_view, round_down_to_two_digits
from capgame.views.wording.anomalies import anomaly_name

# Keyed by (wrong answers have prices, something is forbidden). With prices the promised share is not a share of the
# answers: 97% of 1,800 leaves room for 540 stale reads at 0.1 each. So only the counts are shown.
ALLOWANCE_IDS = {
    (False, False): "chooser.allowance",
    (False, True): "chooser.other-allowance",
    (True, False): "chooser.priced-allowance",
    (True, True): "chooser.other-priced-allowance",
}
SLOW_MOVE_US = SECOND_US  # from here on, a player who times a move to the second has to allow for it
# Variants of other kinds, and one that no shipped strategy produces.
MINOR_KINDS = (AnomalyKind.DIVERGED_WRITE, AnomalyKind.NEW_OLD_INVERSION, AnomalyKind.PHANTOM_READ)


@dataclass(frozen=True, slots=True)
class OfferCard:
    key: str  # "1"
    name: str  # the name of the product's offer
    card: StrategyCard
    differences: str  # the knobs that distinguish it from offers that behave the same in a partition
    selected: bool
    no_known_win: bool  # only set after the player has lost with it

    @property
    def strategy(self) -> str:
        """The strategy's title; if the offer's name already says that, what the name stands for."""
        return (
            self.card.description.stands_for if self.card.title.casefold() == self.name.casefold() else self.card.title
        )


@dataclass(frozen=True, slots=True)
class ProductChoice:
    name: str  # empty in a level with one product
    uptime: str
    correctness: str
    cards: tuple[OfferCard, ...]

    @property
    def selected(self) -> OfferCard | None:
        return next((card for card in self.cards if card.selected), None)


@dataclass(frozen=True, slots=True)
class AllowedMove:
    verb: str
    help: str
    available: bool  # with the selected offer; true until one is selected
    note: str = ""  # the knobs that it can change, or how long it takes if it is slow

    @property
    def label(self) -> str:
        return punctuate("{} ({})", self.verb, self.note) if self.note else self.verb


@dataclass(frozen=True, slots=True)
class ChooserView:
    story: str
    replicas: str
    products: tuple[ProductChoice, ...]
    hints: tuple[str, ...]  # the level's hints, then one that lists the offers with no known win
    moves: tuple[AllowedMove, ...] = ()
    attention: tuple[str, ...] = ()  # how many of the moves the player can afford, longest wording first
    offers_with_knobs: tuple[str, ...] = ()
    knob_count: int = 0  # the most that any offer has


@dataclass(frozen=True, slots=True)
class LevelExperience:
    """What the player has done in a level. Offers are named as in `Level.offers`."""

    unlocked: Collection[str] | None = None  # None: all
    lost_with: Collection[str] = ()  # offers played but never won with
    knobs: Mapping[str, Mapping[str, str]] = field(default_factory=dict)  # planned knob values, by offer


def chooser_view(level: Level, picks: Mapping[str, str], experience: LevelExperience) -> ChooserView:
    """Build the chooser. `picks` maps each product that has a selection to the name of its offer."""
    level = as_written(level)
    picked = find_matching_offer(level, picks)
    visible = [
        offer for offer in level.offers
        if experience.unlocked is None or offer.name in experience.unlocked or (picks == offer_names_by_product(offer))
    ]  # fmt: skip
    products = tuple(
        _product_choice(level, name, visible, picks, experience) for name in offer_names_by_product(picked)
    )
    is_complete = len(picks) == len(products)
    offered = offered_moves(configure_run(level, offer=picked.name))
    verbs, knobs = (offered.allow, tuple(offered.knobs)) if is_complete else (level.moves.allow, level.moves.knobs)
    knob_counts = {offer.name: len(plan_settings(configure_run(level, offer=offer.name))) for offer in visible}
    return ChooserView(
        tr_prose(level.story).strip(),
        _describe_replicas(level),
        products,
        _hints(level, products),
        tuple(
            AllowedMove(verb, str(VERBS[verb].help), verb in verbs, _move_note(verb, knobs))
            for verb in level.moves.allow
        ),
        _describe_attention(level, verbs),
        tuple(name for name, count in knob_counts.items() if count),
        max(knob_counts.values(), default=0),
    )


def config_for_product(level: Level, picks: Mapping[str, str], product: str, experience: LevelExperience) -> RunConfig:
    offer = find_matching_offer(level, picks).name
    return next(
        part
        for part in configure_run(level, offer=offer, knobs=experience.knobs.get(offer)).parts
        if part.product == product
    )


def _product_choice(
    level: Level, product: str, visible: Sequence[Offer], picks: Mapping[str, str], experience: LevelExperience
) -> ProductChoice:
    names = dict.fromkeys(offer_names_by_product(offer)[product] for offer in visible)
    settings = {name: config_for_product(level, {**picks, product: name}, product, experience) for name in names}
    cards = {name: strategy_card(config) for name, config in settings.items()}
    lost = [offer_names_by_product(offer)[product] for offer in level.offers if offer.name in experience.lost_with]
    shown = []
    for key, offer in enumerate(display_order(config.offer for config in settings.values()), 1):
        name = offer.name
        same_strategy = (other for other in settings.values() if other.strategy is settings[name].strategy)
        lookalikes = [
            other for other in same_strategy if _card_summary(cards[other.offer.name]) == _card_summary(cards[name])
        ]
        no_known_win = name in lost and _has_no_known_win(level, product, name)
        differences = _describe_knob_differences(settings[name], lookalikes)
        shown.append(OfferCard(str(key), name, cards[name], differences, picks.get(product) == name, no_known_win))
    config = next(iter(settings.values()))
    promised = contract_view(config.level, config.share_ppm)
    return ProductChoice(
        product,
        _describe_uptime_promise(promised),
        _describe_correctness_promise(config.level, promised),
        tuple(shown),
    )


def _move_note(verb: str, knobs: Sequence[str]) -> str:
    if verb == MoveKind.TUNE:
        return join_names(knobs, "or")
    takes_us = VERBS[verb].takes_us
    return tr("display.takes", seconds=takes_us / SECOND_US) if takes_us >= SLOW_MOVE_US else ""


def _describe_attention(level: Level, verbs: Sequence[str]) -> tuple[str, ...]:
    rules = level.moves
    if rules.refill_us >= level.duration_us and all(VERBS[verb].cost == 1 for verb in verbs):
        return (tr("chooser.attention-for-moves", count=rules.budget),)
    costs = join_names([str(VERBS[verb].cost) for verb in verbs], "")
    return (
        tr("chooser.attention-points", costs=costs, budget=rules.budget, count=len(verbs)),
        tr("chooser.attention-points-short", costs=costs, budget=rules.budget),
    )


def _card_summary(card: StrategyCard) -> str:
    """Return the part of a card that is shown even on a small screen."""
    return card.description.partition


def _has_no_known_win(level: Level, product: str, name: str) -> bool:
    winners = [offer_names_by_product(offer)[product] for offer in level.offers if offer.name in winning_offers(level)]
    return bool(winners) and name not in winners


def _describe_knob_differences(config: RunConfig, lookalikes: Sequence[RunConfig]) -> str:
    differing = (
        name for name, value in config.knobs.items() if any(lookalike.knobs[name] != value for lookalike in lookalikes)
    )
    return join_names(
        [f"{name} {config.strategy.knobs[name].show(config.knobs[name])}".strip() for name in differing], ""
    )


def _hints(level: Level, products: Sequence[ProductChoice]) -> tuple[str, ...]:
    names = [
        f"{product.name}={card.name}" if product.name else card.name
        for product in products
        for card in product.cards
        if _has_no_known_win(level, product.name, card.name)
    ]
    hints = tuple(tr_prose(hint).strip() for hint in level.hints)
    return (*hints, tr("chooser.no-known-win-hint", offers=join_names(names, "or"))) if names else hints


def _describe_replicas(level: Level) -> str:
    geography = build_geography(level)
    regions = [geography.nodes[node] for node in geography.copies]
    if len(dict.fromkeys(regions)) == 1:
        return tr("chooser.nodes", count=len(regions))
    counts = [
        tr("chooser.nodes-in", number=regions.count(name), region=region_name(name)) for name in dict.fromkeys(regions)
    ]
    return tr("chooser.nodes-by-region", regions=join_names(counts, ""))


def _describe_uptime_promise(promised: ContractView) -> str:
    if len(promised.deadlines) == 1:
        deadline = format_ms(promised.deadlines[0][1])
    else:
        deadline = tr("chooser.two-deadlines", **{f: format_ms(us) for f, us in promised.deadlines})
    if promised.uptime_ppm == WHOLE_PPM:
        sentence = tr("chooser.uptime-all", deadline=deadline)
    else:
        sentence = tr(  # a ratio, because the number of requests varies from night to night
            "chooser.uptime-of-every",
            share=format_share(promised.uptime_ppm),
            unanswered=promised.unanswered,
            requests=promised.requests,
            deadline=deadline,
        )
    return join_sentences(
        sentence, *(tr("chooser.weight", operation=tr_term(f), weight=weight) for f, weight in promised.weights)
    )


def _describe_correctness_promise(level: Level, promised: ContractView) -> str:
    """Describe the contracts and the allowance for two representative kinds, and say if others are charged too."""
    workload = build_workload(level)
    model = workload.checked_as(level.score.model)
    possible = workload.possible_anomalies(model)
    fits = {kind: count for kind, count in promised.allowance_by_kind if kind in possible or kind == "wrong-answer"}
    has_stale_reads = AnomalyKind.STALE_READ in possible and any(
        f in READ_OPERATIONS and share for f, share in level.workload.shares
    )
    if has_stale_reads and "wrong-answer" not in fits and AnomalyKind.STALE_READ not in dict(level.score.prices):
        fits[AnomalyKind.STALE_READ] = promised.unpriced_allowance
    limited = sorted((kind for kind, count in fits.items() if 0 < count < promised.requests), key=fits.__getitem__)
    plain = [kind for kind in limited if kind not in MINOR_KINDS] or limited
    named = [kind for kind in plain if kind in (*plain[:1], *plain[-1:])]  # the most and the least expensive
    allowance = [
        tr(
            "briefing.so-many",
            number=round_down_to_two_digits(Decimal(fits[kind])),
            kind=anomaly_name(kind, fits[kind]),
        )
        for kind in named
    ]
    if named == ["wrong-answer"] and has_stale_reads:
        allowance = [tr("chooser.such-as-stale", amount=allowance[0])]
    forbidden = [anomaly_name(kind, 2) for kind, count in fits.items() if not count]
    banned = {kind for name in level.score.contracts for kind in CONTRACTS[name]}
    unpriced = possible - {
        *dict(level.score.prices),
        *fits,
        *banned,
        *MINOR_KINDS,
        AnomalyKind.STALE_READ,
        AnomalyKind.FALSE_DECLINE,
    }
    omits_kinds = "wrong-answer" not in fits and (bool(unpriced) or len(plain) > len(named))
    allowance_id = ALLOWANCE_IDS[promised.has_prices, bool(level.score.contracts or forbidden)]
    return join_sentences(
        *(tr(f"chooser.contract.{name}") for name in level.score.contracts),
        tr("chooser.none-at-all", kinds=join_names(forbidden, "or")) if forbidden else "",
        tr(allowance_id, share=format_share(promised.truth_ppm), amounts=join_names(allowance, "or"))
        if allowance
        else "",
        tr("chooser.stale-is-cheap") if fits.get(AnomalyKind.STALE_READ, 0) >= promised.requests > 0 else "",
        tr(f"chooser.model.{model}") if model in ("eventual", "sessions", "causal", "sequential") else "",
        tr("chooser.others-count") if allowance and omits_kinds else "",
    ) or tr("chooser.wrong-is-cheap")
