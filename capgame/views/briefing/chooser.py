"""The first page of a briefing: the story, the night's limits, the cluster as it will start, and the offers."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import ROUND_HALF_UP, Context, Decimal

from capgame.analyses.correctness import ANY_KIND, MINOR_KINDS, expected_prices, harm_unit, main_prices
from capgame.analyses.possible_harms import possible_harms
from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.contracts import CONTRACTS
from capgame.game.config import RunConfig, build_geography, build_workload, configure_run, product_level
from capgame.game.operator.rules import offered_moves
from capgame.i18n import as_sentence, join_names, join_sentences, punctuate, tr, tr_prose
from capgame.levels.forecast import BEFORE_SHIFT, as_announced
from capgame.levels.layouts import night_before_placement
from capgame.levels.level import Level
from capgame.levels.offer_names import display_order, offer_names_by_product
from capgame.levels.reference_plays import winning_offers
from capgame.levels.sections.offers import Offer
from capgame.sim.moves import VERBS, MoveKind
from capgame.sim.nemesis.faults import start_ranges
from capgame.sim.nemesis.variation import TimeRange
from capgame.strategies.cap import CapLabel
from capgame.values.units import SECOND_US, WHOLE_PPM
from capgame.views.briefing.cards import StrategyCard, find_matching_offer, strategy_card
from capgame.views.briefing.fault_scenes import FaultScene, fault_scenes
from capgame.views.briefing.limits import LimitsView
from capgame.views.briefing.plan import PlanKnob, describe_shares, knob_label, plan_knobs, slider_knobs
from capgame.views.briefing.start import StartView
from capgame.views.forecast.builder import forecast_view
from capgame.views.forecast.view import ForecastView, format_times
from capgame.views.wording.anomalies import anomaly_name
from capgame.views.wording.correctness import format_cost
from capgame.views.wording.knobs import knob_in_words

SLOW_MOVE_US = SECOND_US  # from here on, a player who times a move to the second has to allow for it


@dataclass(frozen=True, slots=True)
class OfferCard:
    key: str  # "1"
    name: str  # the name of the product's offer
    card: StrategyCard
    differences: str  # its shares, and how it differs from offers with the same summary or, if alone, from the defaults
    selected: bool
    no_known_win: bool  # only set after the player has lost with it
    knobs: tuple[PlanKnob, ...]  # the settings that the level opens for it

    @property
    def strategy(self) -> str:
        """The strategy's title; if the offer's name already says that, what the name stands for."""
        return (
            self.card.description.stands_for if self.card.title.casefold() == self.name.casefold() else self.card.title
        )


@dataclass(frozen=True, slots=True)
class ProductChoice:
    name: str  # empty in a level with one product
    limits: LimitsView
    start: StartView | None  # None in a level with placement, which has a map of its own
    cards: tuple[OfferCard, ...]
    legend: str  # what the cards' CAP labels mean
    rules: str  # the exchange rate and the model, for the details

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
    products: tuple[ProductChoice, ...]
    hints: tuple[str, ...]  # the level's hints, then one that lists the offers with no known win
    moves: tuple[AllowedMove, ...] = ()
    attention: str = ""  # how many of the moves the player can afford; empty if their prices differ
    knob_count: int = 0  # the most that any offer has
    forecast: ForecastView | None = None
    scenes: tuple[FaultScene, ...] = ()  # the forecast's faults, to be drawn on a design


@dataclass(frozen=True, slots=True)
class LevelExperience:
    """What the player has done in a level. Offers are named as in `Level.offers`."""

    unlocked: Collection[str] | None = None  # None: all
    lost_with: Collection[str] = ()  # offers played but never won with
    knobs: Mapping[str, Mapping[str, str]] = field(default_factory=dict)  # planned knob values, by offer


def build_chooser_view(
    level: Level,
    picks: Mapping[str, str],
    experience: LevelExperience,
    night: str,
    openings: Sequence[tuple[LimitsView, StartView | None]],
) -> ChooserView:
    """Build the chooser. `picks` maps each product that has a selection to the name of its offer.

    `openings` has each product's limits and, unless the player places the machines, its cluster.
    """
    tonight = night_before_placement(level, night)
    level = as_announced(level, night)
    picked = find_matching_offer(level, picks)
    visible = [
        offer for offer in level.offers
        if experience.unlocked is None or offer.name in experience.unlocked or (picks == offer_names_by_product(offer))
    ]  # fmt: skip
    products = tuple(
        _product_choice(level, name, _offer_cards(level, name, visible, picks, experience), limits, start)
        for name, (limits, start) in zip(offer_names_by_product(picked), openings, strict=True)
    )
    is_complete = len(picks) == len(products)
    config = configure_run(level, offer=picked.name)
    offered = offered_moves(config)
    verbs, knobs = (offered.allow, tuple(offered.knobs)) if is_complete else (level.moves.allow, level.moves.knobs)
    knob_counts = [len(slider_knobs(configure_run(level, offer=offer.name))) for offer in visible]
    return ChooserView(
        tr_prose(level.story).strip(),
        products,
        _hints(level, products),
        tuple(
            AllowedMove(verb, _move_help(verb, knobs, config), verb in verbs, _move_note(level, verb, knobs))
            for verb in level.moves.allow
        ),
        _describe_attention(level, verbs),
        max(knob_counts, default=0),
        forecast_view(tonight, BEFORE_SHIFT),
        tuple(fault_scenes(tonight)) if level.placement else (),
    )


def config_for_product(level: Level, picks: Mapping[str, str], product: str, experience: LevelExperience) -> RunConfig:
    offer = find_matching_offer(level, picks).name
    return next(
        part
        for part in configure_run(level, offer=offer, knobs=experience.knobs.get(offer)).parts
        if part.product == product
    )


def _product_choice(
    level: Level, name: str, cards: tuple[OfferCard, ...], limits: LimitsView, start: StartView | None
) -> ProductChoice:
    labels = [
        label for label in CapLabel if label is not CapLabel.UNKNOWN and any(c.card.label is label for c in cards)
    ]
    legend = " · ".join(tr(f"chooser.legend-{label.value}") for label in labels)
    own = next((product_level(level, product) for product in level.products if product.name == name), level)
    return ProductChoice(name, limits, start, cards, legend, _describe_rules(own))


def _offer_cards(
    level: Level, product: str, visible: Sequence[Offer], picks: Mapping[str, str], experience: LevelExperience
) -> tuple[OfferCard, ...]:
    """Return a numbered card for each visible offer of one product, with the knobs that set it apart."""
    names = dict.fromkeys(offer_names_by_product(offer)[product] for offer in visible)
    settings = {name: config_for_product(level, {**picks, product: name}, product, experience) for name in names}
    cards = {name: strategy_card(config) for name, config in settings.items()}
    lost = [offer_names_by_product(offer)[product] for offer in level.offers if offer.name in experience.lost_with]
    summaries = {name: card.description.summary for name, card in cards.items()}
    shown = []
    for key, offer in enumerate(display_order(config.offer for config in settings.values()), 1):
        name = offer.name
        same_strategy = (other for other in settings.values() if other.strategy is settings[name].strategy)
        lookalikes = [other for other in same_strategy if summaries[other.offer.name] == summaries[name]]
        no_known_win = name in lost and _has_no_known_win(level, product, name)
        if len(settings) == 1:
            notable = _unusual_knobs(settings[name])
        else:
            notable = _distinguishing_knobs(settings[name], lookalikes)
        differences = join_sentences(_describe_knobs(settings[name], notable), describe_shares(settings[name]))
        selected = picks.get(product) == name
        knobs = plan_knobs(settings[name], tried=False)
        shown.append(OfferCard(str(key), name, cards[name], differences, selected, no_known_win, knobs))
    return tuple(shown)


def _move_help(verb: str, knobs: Sequence[str], config: RunConfig) -> str:
    """Return what a move does. If `tune` has only one knob, say what that one is."""
    if verb == MoveKind.TUNE and len(knobs) == 1 and (knob := config.strategy.knobs.get(knobs[0])):
        return tr("chooser.tune-help", about=knob.help)
    return str(VERBS[verb].help)


def _move_note(level: Level, verb: str, knobs: Sequence[str]) -> str:
    if verb == MoveKind.REFUND and (window := level.moves.refund_window):
        starts, last = start_ranges(level.faults), level.duration_us
        times = (window.opens, window.from_us), (window.closes, window.until_us)
        spans = (when.resolve(starts) if when else TimeRange(at, at) for when, at in times)
        start, end = (format_times(TimeRange(min(span.low, last), min(span.high, last))) for span in spans)
        return tr("chooser.window", start=start, end=end)
    if verb == MoveKind.TUNE:
        return tr("chooser.tunes", knobs=join_names([*map(knob_label, knobs)], "or")) if knobs else ""
    takes_us = VERBS[verb].takes_us
    return tr("display.takes", seconds=takes_us / SECOND_US) if takes_us >= SLOW_MOVE_US else ""


def _describe_attention(level: Level, verbs: Sequence[str]) -> str:
    """Say how many moves the player may make, if all cost the same. Prices are left to the details."""
    costs = [VERBS[verb].cost for verb in verbs]
    if len(set(costs)) != 1 or not costs[0]:
        return ""
    count = level.moves.budget // costs[0]
    if level.moves.refill_us < level.duration_us:
        return tr("chooser.attention-at-a-time", count=count)
    if level.drill:
        return tr("drill.moves-in-each", count=count)
    return tr("chooser.attention-for-moves", count=count)


def _has_no_known_win(level: Level, product: str, name: str) -> bool:
    winners = [offer_names_by_product(offer)[product] for offer in level.offers if offer.name in winning_offers(level)]
    return bool(winners) and name not in winners


def _distinguishing_knobs(config: RunConfig, lookalikes: Sequence[RunConfig]) -> list[str]:
    return [name for name, value in config.knobs.items() if any(other.knobs[name] != value for other in lookalikes)]


def _unusual_knobs(config: RunConfig) -> list[str]:
    """Return the tunable knobs that are off their defaults, unless the summary or a slider shows that."""
    summary = strategy_card(config).description.summary
    names = []
    for name, knob in config.strategy.knobs.items():
        if name not in config.level.moves.knobs or name in config.level.plan_knobs:
            continue
        usual = replace(config, knobs={**config.knobs, name: knob.parse(knob.default)})
        if usual.knobs != config.knobs and strategy_card(usual).description.summary == summary:
            names.append(name)
    return names


def _describe_knobs(config: RunConfig, names: Sequence[str]) -> str:
    clauses = [knob_in_words(config, name, config.knobs[name]) for name in names]
    if not clauses:
        return ""
    return as_sentence(tr("screens.semicolon").join(clauses), names=tuple(build_geography(config.level).nodes))


def _hints(level: Level, products: Sequence[ProductChoice]) -> tuple[str, ...]:
    names = [
        f"{product.name}={card.name}" if product.name else card.name
        for product in products
        for card in product.cards
        if _has_no_known_win(level, product.name, card.name)
    ]
    hints = tuple(tr_prose(hint).strip() for hint in level.hints)
    return (*hints, tr("chooser.no-known-win-hint", offers=join_names(names, "or"))) if names else hints


def _describe_rules(level: Level) -> str:
    workload, prices = build_workload(level), expected_prices(level)
    model = workload.checked_as(level.score.model)
    banned = (kind for name in level.score.contracts for kind in CONTRACTS[name])
    named = {*prices, *dict(level.score.prices), *banned, *MINOR_KINDS, AnomalyKind.FALSE_DECLINE}
    has_others = ANY_KIND not in prices and possible_harms(level) - named
    return join_sentences(
        _describe_exchange_rate(level),
        tr(f"chooser.model.{model}") if model in ("eventual", "sessions", "causal", "sequential") else "",
        tr("chooser.others-count") if has_others else "",
    )


def _describe_exchange_rate(level: Level) -> str:
    """Say how many refusals take the same share of their budget as one wrong answer takes of its own."""
    rules = level.score
    prices = main_prices(level)
    if rules.uptime_ppm == WHOLE_PPM or (rules.contracts and ANY_KIND in prices):
        return ""  # beside a contract, it would read as the price of breaking that
    per_point = Decimal(WHOLE_PPM - rules.uptime_ppm) / (WHOLE_PPM - rules.truth_ppm)
    if per_point == 1 and harm_unit(level) is None:
        return tr("chooser.point-is-refusal")
    two_digits = Context(prec=2, rounding=ROUND_HALF_UP)
    rates = {kind: two_digits.multiply(price, per_point) for kind, price in prices.items()}
    dear = [(anomaly_name(kind, 1), format_cost(rate)) for kind, rate in rates.items() if rate >= 1]
    cheap = [
        tr("chooser.cheap-rate", number=format_cost(two_digits.divide(1, rate)), kind=anomaly_name(kind, 2))
        for kind, rate in rates.items()
        if 0 < rate < 1
    ]
    if not dear:
        return join_sentences(*cheap)
    (name, cost), *cheaper = dear
    first = tr("chooser.exchange-rate", kind=name, rate=cost, count=1 if cost == "1" else 2)
    others = (tr("chooser.other-rate", kind=name, rate=other) for name, other in cheaper if other != cost)
    return join_sentences(punctuate("{}.", join_names([first, *others], "")), *cheap)
