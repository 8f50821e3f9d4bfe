"""The configuration of a run: level, offer, knobs and seed.

`configure_run` validates the user's choices. The `build_*` functions convert a level to the simulator's own types.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace

from capgame.errors import BadInput, Problem, suggest_name
from capgame.game.placement import Design, resolve_design
from capgame.i18n import tr
from capgame.levels.catalogue import pinned_name
from capgame.levels.layouts import with_layout
from capgame.levels.level import Level, Product
from capgame.levels.nights import draw_night
from capgame.levels.placement import HEAD, PLACE, Placement, declared_knobs
from capgame.levels.scenarios import force_cause
from capgame.levels.sections.offers import Offer
from capgame.sim.capacity import Capacity, service_time_us
from capgame.sim.clients import ClientBehavior
from capgame.sim.geography import Geography
from capgame.sim.nemesis.partitions.topology import Topology
from capgame.sim.workloads import WORKLOADS
from capgame.sim.workloads.base import Workload, WorkloadConfig
from capgame.strategies import STRATEGIES
from capgame.strategies.knob import Knob, KnobValue, find_capped_counts, parse_knob
from capgame.strategies.strategy import Strategy
from capgame.values.seed import canonical_seed
from capgame.values.sequential import READ_OPERATIONS
from capgame.values.units import WHOLE_PPM


@dataclass(frozen=True, slots=True)
class RunConfig:
    """Everything needed to start a session.

    `level` already has the faults that `seed` draws. `seed` is kept as it was typed. `knobs` has a value for every knob
    of the strategy. With placement, `level` has the run's layout and `knobs` names nodes, as the simulator needs them.
    `settings` has what the player chose.
    """

    level: Level
    offer: Offer
    strategy: type[Strategy]
    knobs: dict[str, KnobValue]
    seed: str
    product: str = ""  # the product's name, if the level has several
    share_ppm: int = WHOLE_PPM  # this product's share of the client traffic
    products: tuple[RunConfig, ...] = ()  # if the level has several products: one single-product configuration for each
    design: Design | None = None  # if the level has placement

    @property
    def declared_knobs(self) -> dict[str, Knob]:
        """The strategy's knobs, with those that the level's placement adds or replaces."""
        return declared_knobs(self.strategy, self.level.placement)

    @property
    def settings(self) -> dict[str, KnobValue]:
        """The value of each of `declared_knobs`."""
        return self.knobs | self.design.settings if self.design else self.knobs

    @property
    def parts(self) -> tuple[RunConfig, ...]:
        """One configuration per product; just this one if the level has a single product."""
        return self.products or (self,)

    @property
    def placement(self) -> Placement:
        """The run's placement; empty if the level has none."""
        return self.design.placement if self.design else ()

    @property
    def listed_knobs(self) -> dict[str, KnobValue]:
        """`settings`, without the opt-in ones that neither the offer nor the level mentions."""
        used = {*dict(self.offer.presets), *self.level.plan_knobs, *self.level.moves.knobs}
        declared = self.declared_knobs
        return {name: value for name, value in self.settings.items() if name in used or not declared[name].opt_in}

    @property
    def knob_texts(self) -> dict[str, str]:
        """The formatted value of every listed knob, by its level-wide name (`bank.reads`)."""
        texts = {}
        for part in self.parts:
            declared = part.declared_knobs
            for name, value in part.listed_knobs.items():
                texts[part.begins + name] = declared[name].show(value)
        return texts

    @property
    def begins(self) -> str:
        """The prefix of this product's level-wide knob names: `bank.`, or empty if there is a single product."""
        return f"{self.product}." if self.product else ""

    @property
    def first_leader(self) -> str:
        """The initial leader; empty if the strategy has none or must elect it first."""
        cluster = self.level.cluster
        members = cluster.chain if self.strategy.in_line and cluster.chain else cluster.nodes
        return self.strategy.first_leader(self.knobs, members)

    @property
    def topology(self) -> Topology:
        return build_topology(self.level)


def build_topology(level: Level) -> Topology:
    return replace(level.cluster.topology, has_placement=level.placement is not None)


def level_features(level: Level) -> tuple[str, ...]:
    """Return the features that the level provides, out of those a knob can require (`Knob.needs`)."""
    cluster = level.cluster
    features = {"locks": cluster.resource, "monitor": cluster.monitor, "witness": cluster.witnesses}
    return tuple(name for name, present in features.items() if present)


def build_workload(level: Level, product: str = "") -> Workload:
    spec = level.workload
    groups = tuple(region.name for region in level.cluster.regions if region.clients)
    manual = tuple(request.operation for request in level.requests if request.product == product)
    return WORKLOADS[spec.kind](
        WorkloadConfig({**spec.parameters, "keys": spec.keys}, groups, dict(spec.shares), manual)
    )


def build_client_config(level: Level) -> ClientBehavior:
    """Return the clients' behaviour. Each operation gets the level's deadline and timeout for reads or writes."""
    spec = level.workload
    categories = {f: "read" if f in READ_OPERATIONS else "write" for f in WORKLOADS[spec.kind].operations}
    deadlines = {f: level.deadline_us[category] for f, category in categories.items()}
    timeouts = {f: level.timeout_us[category] for f, category in categories.items()}
    return ClientBehavior(deadlines, timeouts, spec.retry, spec.identity, spec.parameters.get("roaming") or 0)


def build_geography(level: Level) -> Geography:
    """Return the placement of nodes and clients, and the latencies between them."""
    cluster = level.cluster
    return Geography(
        nodes={node: region.name for region in cluster.regions for node in region.nodes},
        groups={region.name: region.name for region in cluster.regions if region.clients},
        rtt_us=cluster.rtt_us,
        client_rtt_us=cluster.client_rtt_us,
        jitter_ppm=cluster.jitter_ppm,
        ops=cluster.ops,
        capacity=_build_capacity(level),
        lag_us=cluster.lag_us,
        resource=cluster.resource,
        witnesses=cluster.witnesses,
        monitor=cluster.monitor,
        shards=dict(cluster.shards),
        prefer=cluster.prefer,
        chain=tuple(name for name in cluster.chain if name not in cluster.witnesses),
        client_failover=cluster.client_failover,
    )


def _build_capacity(level: Level) -> Capacity:
    rate_milli = level.cluster.capacity_milli
    service_us = level.cluster.service_us or 0
    return Capacity(service_time_us(rate_milli) if rate_milli else service_us, level.cluster.queue_us)


def configure_run(
    level: Level, *, offer: str = "", knobs: Mapping[str, str] | None = None, seed: str = "", cause: str = ""
) -> RunConfig:
    """Validate the user's choices and return the run's configuration. Raises BadInput.

    `offer` names an offer, or a strategy (meaning its first offer); empty means the level's first. `knobs` may only set
    knobs that the level's plan lists. An empty `seed` means the level's own, and an empty `cause` that of the seed.
    """
    chosen = find_offer(level, offer)
    seed = seed or level.seed
    canonical_seed(seed, "seed")
    level = draw_night(force_cause(level, cause) if cause else level, seed)
    config = RunConfig(level, chosen, STRATEGIES[chosen.strategy], {}, seed)
    if level.placement is not None:
        return _configure_placement(config, knobs or {})
    if not level.products:
        return replace(config, knobs=_resolve_knobs(level, chosen, knobs or {}))
    products = tuple(_configure_product(level, product, chosen, knobs or {}, seed) for product in level.products)
    _check_knob_prefixes(level, knobs or {})
    return replace(config, knobs=products[0].knobs, products=products)


def capped_knobs(level: Level, offer: str, knobs: Mapping[str, str]) -> list[Problem]:
    """Return a warning for each of the user's `knobs` that is higher than the strategy can use. Raises BadInput."""
    problems = []
    for part in configure_run(level, offer=offer, knobs=knobs).parts if knobs else ():
        texts = {name.removeprefix(part.begins): text for name, text in part.knob_texts.items()}
        capped = find_capped_counts(part.strategy.knobs, texts)
        problems += [replace(problem, thing=part.begins + problem.thing) for problem in capped]
    return [problem for problem in problems if problem.thing in knobs]


def _configure_placement(config: RunConfig, chosen: Mapping[str, str]) -> RunConfig:
    """Return the configuration with its knobs set, its machines placed, and a node for each role."""
    values = _resolve_knobs(config.level, config.offer, chosen)
    design = resolve_design(config.level, config.strategy, values, chosen)
    for role in design.roles:
        values[role] = design.node_for(role)
    knobs = {name: values[name] for name in config.strategy.knobs}
    level = with_layout(config.level, design.placement, design.node_for(HEAD))
    return replace(config, level=level, knobs=knobs, design=design)


def _configure_product(level: Level, product: Product, chosen: Offer, knobs: Mapping[str, str], seed: str) -> RunConfig:
    """Return the configuration of one product. `knobs` uses level-wide names such as `bank.reads`."""
    offer = dict(chosen.parts)[product.name]
    prefix = f"{product.name}."
    product_knobs = {name.removeprefix(prefix): text for name, text in knobs.items() if name.startswith(prefix)}
    single_level = product_level(level, product)
    values = _resolve_knobs(single_level, offer, product_knobs)
    return RunConfig(single_level, offer, STRATEGIES[offer.strategy], values, seed, product.name, product.share_ppm)


def product_level(level: Level, product: Product) -> Level:
    """Return a multi-product level as it would be if `product` were its only one."""
    prefix = f"{product.name}."
    moves = replace(level.moves, knobs=_strip_prefix(level.moves.knobs, prefix))
    return replace(
        level,
        offers=product.offers,
        workload=product.workload,
        deadline_us=product.deadline_us,
        score=product.score,
        moves=moves,
        plan_knobs=_strip_prefix(level.plan_knobs, prefix),
        products=(),
    )


def _strip_prefix(names: tuple[str, ...], prefix: str) -> tuple[str, ...]:
    """Return the names that start with `prefix`, without it."""
    return tuple(name.removeprefix(prefix) for name in names if name.startswith(prefix))


def _check_knob_prefixes(level: Level, knobs: Mapping[str, str]) -> None:
    """Raise BadInput if a knob's name does not start with the name of a product."""
    products = [product.name for product in level.products]
    for name in knobs:
        if name.partition(".")[0] not in products:
            advice = tr("console.write-as", products=products[0], name=name)
            raise BadInput(Problem("knob", name, tr("console.a-products-knob", products=", ".join(products)), advice))


def find_offer(level: Level, name: str) -> Offer:
    """Return the offer called `name`, or else the first offer of the strategy called `name`. Raises BadInput."""
    for offer in level.offers:
        if name in ("", offer.name):
            return offer
    for offer in level.offers:
        if offer.strategy == name:
            return offer
    if level.products:
        return _find_combined_offer(level, name)
    names = [offer.name for offer in level.offers]
    raise BadInput(
        Problem("strategy", name, tr("console.offered-by", id=pinned_name(level)), suggest_name(name, names))
    )


def _find_combined_offer(level: Level, text: str) -> Offer:
    """Return the offer for a text like `cart=crdt,bank=raft`. A product that is not named gets its first offer."""
    chosen = {}
    for assignment in text.split(","):
        product_name, _, offer_name = assignment.partition("=")
        if product_name not in {product.name for product in level.products} or not offer_name:
            names = ",".join(f"{product.name}={product.offers[0].name}" for product in level.products)
            raise BadInput(
                Problem("strategy", text, tr("console.an-offer-each"), tr("console.for-example", names=names))
            )
        chosen[product_name] = offer_name
    parts = {
        product.name: find_offer(product_level(level, product), chosen.get(product.name, ""))
        for product in level.products
    }
    return next(offer for offer in level.offers if dict(offer.parts) == parts)


def _resolve_knobs(level: Level, offer: Offer, chosen: Mapping[str, str]) -> dict[str, KnobValue]:
    """Return every knob's value: the default, overridden in turn by the monitor, the offer and the user."""
    declared = declared_knobs(STRATEGIES[offer.strategy], level.placement)
    if PLACE in chosen and PLACE not in declared:
        raise BadInput(Problem("knob", PLACE, tr("console.open-in-plan", id=level.id), tr("placement.turn-on")))
    regions = build_topology(level).homes
    values = {name: knob.parse(knob.default) for name, knob in declared.items()}
    values |= {name: value for name, value in _monitor_presets(level).items() if name in declared}
    values |= {name: parse_knob(declared, name, text, regions) for name, text in offer.presets}
    for name, text in chosen.items():
        # a bad value is reported first: it is bad in any level
        values[name] = parse_knob(declared, name, text, regions)
        if name not in level.plan_knobs:
            listed = ", ".join(level.plan_knobs) or "none"
            advice = tr("console.plan-opens", listed=listed)
            if not level.shipped:
                advice = tr("console.or-open-knob", advice=advice, knob=name)
            raise BadInput(Problem("knob", name, tr("console.open-in-plan", id=level.id), advice))
    return values


def _monitor_presets(level: Level) -> dict[str, KnobValue]:
    """Return the knob values that the level's monitor implies."""
    monitor = level.cluster.monitor
    if monitor is None:
        return {}
    return {"failover": "auto" if monitor.auto else "manual", "detect": monitor.detect_us}
