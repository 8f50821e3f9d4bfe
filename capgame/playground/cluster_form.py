"""The playground's form, and its conversion to and from level text.

A form maps field names to strings, and every field has a default. Only changed fields are written, so a file keeps the
keys that the form cannot express. Choices come from the declarations of strategies and workloads, so adding one needs
no change here. `machines` lays out a new level only; `reshaping` changes the layout of an existing one.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from contextlib import suppress
from functools import cache
from itertools import combinations
from typing import Any, cast

from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.level import Level, has_traffic
from capgame.levels.loader import load_text
from capgame.levels.placement import number_nodes
from capgame.levels.schema.diagnostics import DiagnosticCollector
from capgame.levels.sections.cluster import INSIDE_REGION
from capgame.levels.sections.workload import try_read_workload
from capgame.levels.spellings import read_level_tree
from capgame.levels.validation.cross_checks import sequential_model_of
from capgame.levels.yaml.reader import read_yaml
from capgame.levels.yaml.writer import InlineMapping, format_block
from capgame.playground.cleanup import UNNAMED_LEVEL_ID, drop_invalid_plays_and_requests
from capgame.sim.workloads import WORKLOADS
from capgame.sim.workloads.lock import LockWorkload
from capgame.sim.workloads.tickets import TicketsWorkload
from capgame.strategies import STRATEGIES
from capgame.strategies.knob import NodeName
from capgame.values.sequential import READ_OPERATIONS, SequentialSpec
from capgame.values.units import format_duration, format_rate

REGION_NAMES = ("us", "eu", "asia", "africa", "oceania")
FORM_DEFAULTS = {
    "strategy": "raft", "machines": "2+1", "apart": "80ms", "customers": "20/s", "workload": "register",
    "model": "", "length": "90s", "night": "KIWI",
}  # fmt: skip
NEW_PLAYGROUND = {"customers": "0/s"}
# What a newly chosen strategy gets instead of its defaults. A sloppy quorum has stale reads although R + W > N.
STARTING_KNOBS = {"quorum": {"sloppy": "off"}}
RESOURCE_NODE = "shop"  # the node that the lock workload's jobs run on
_MACHINE_COUNTS = re.compile(r"(?=.*[1-9])[0-9](\+[0-9]){0,3}")  # some region has a machine
PLACEHOLDER_PROMISES = {"uptime": "90%", "correctness": "99%"}
DEFAULT_PARAMETER_VALUE = "8"  # for required parameters, such as the number of keys
READ_PERCENT = 60  # share of read-only operations
# The generic mix does not suit these: some strategies lack compare-and-set, and with few locks most are taken. Seats
# run out late in a default night, because without a last seat uncoordinated sales would never be wrong.
WORKLOAD_OVERRIDES = {
    "register": {"reads": "70%"}, "config": {"reads": "70%"}, "tickets": {"seats": "2500", "reserve": "100%"},
    "lock": {"locks": "24", "work": "100%"},
}  # fmt: skip
# Without traffic, a few requests must be able to compete for the last seat, the same money or the same lock.
EXPERIMENT_WORKLOADS = {
    "tickets": {"seats": "3", "reserve": "100%"},
    "bank": {"accounts": "1", "balance": "60%", "deposit": "20%", "withdraw": "20%"},
    "lock": {"locks": "1", "work": "100%"},
}


def level_text_from_form(form: Mapping[str, str]) -> str:
    """Return the text of a new level without faults. A strategy given without a workload gets one that it supports.

    Unless the form names a model, the workload's own judges the answers, whatever the strategy promises.
    """
    if "strategy" in form and "workload" not in form:
        form = {**form, "workload": supported_workloads(form["strategy"])[0]}
    head = {"capgame": "1", "id": UNNAMED_LEVEL_ID, "title": "Playground", "act": "1"}
    form = {**FORM_DEFAULTS, **form}
    rest = {
        "deadline": _default_deadline(form),
        "score": InlineMapping({**_model_keys(form), **PLACEHOLDER_PROMISES}),
    }
    keys = _keys_for_changes(form, {}, _new_cluster(form["machines"]))
    return with_fitting_workload("\n".join([*format_block({**head, **keys, **rest}), ""]))


def with_fitting_workload(text: str) -> str:
    """Swap the default workload section for traffic and the one for single requests, to suit the level's customers.

    An edited section stays, and so does one that the level needs, as when a request names a second account.
    """
    written = read_yaml(text.encode(), "level").get("workload")
    for kind, keys in EXPERIMENT_WORKLOADS.items():
        busy, quiet = _default_workload_section(kind), {"kind": kind, **keys}
        if written not in (busy, quiet):
            continue
        with suppress(BadInput):
            fitting = busy if has_traffic(load_text(text, UNNAMED_LEVEL_ID)) else quiet
            if fitting != written:
                swapped = replace_keys(text, {"workload": InlineMapping(fitting)})
                load_text(swapped, UNNAMED_LEVEL_ID)
                return swapped
    return text


def _model_keys(form: Mapping[str, str]) -> dict[str, Any]:
    """Return the `score` keys for the form's model; none if it is the workload's default."""
    return {} if form["model"] in ("", WORKLOADS[form["workload"]].models[0]) else {"model": form["model"]}


def _default_deadline(form: Mapping[str, str]) -> str:
    """Return the deadline for the form's workload. A job under a lock takes several round trips."""
    return "2s" if _uses_locks(form) else "400ms"


def form_from_level(level: Level) -> dict[str, str]:
    """Return the form's values for a level."""
    cluster, offer = level.cluster, level.offers[0]
    names = [region.name for region in cluster.regions]
    round_trips = [cluster.rtt_us[pair] for pair in combinations(names, 2)]
    rates = [region.clients[0].milli for region in cluster.regions if region.clients]
    return {
        "strategy": offer.strategy,
        "machines": "+".join(str(len({*region.nodes} - {*cluster.resource})) for region in cluster.regions),
        "apart": format_duration(max(round_trips)) if round_trips else FORM_DEFAULTS["apart"],
        "customers": format_rate(max(rates)) if rates else FORM_DEFAULTS["customers"],
        "workload": level.workload.kind,
        "model": WORKLOADS[level.workload.kind].checked_as(level.score.model),
        "length": format_duration(level.duration_us),
        "night": level.seed,
        **{name: knob.default for name, knob in STRATEGIES[offer.strategy].knobs.items()},
        **dict(offer.presets),
    }


def apply_form(text: str, before: Mapping[str, str], form: Mapping[str, str]) -> str:
    """Apply the fields that differ between `before` and `form`. Other offers are kept, after the chosen one.

    Fields missing from `form` stay as they were, except another strategy's knobs and another workload's model.
    """
    tree = read_level_tree(text.encode(), "level")
    form = {**_surviving_fields(before, form), **form}
    keys = _keys_for_changes(form, before, cast("Mapping[str, Any]", tree["cluster"]))
    offers = tree.get("strategies")
    written_score = tree.get("score")
    score: dict[str, Any] = dict(written_score) if isinstance(written_score, Mapping) else {}
    if "workload" in keys:  # the prices and the deadline depend on the workload
        score = {name: value for name, value in score.items() if name != "prices"}
        keys["deadline"] = _default_deadline(form)
    if "workload" in keys or form["model"] != before["model"]:
        others = {name: value for name, value in score.items() if name != "model"}
        keys["score"] = InlineMapping({**_model_keys(form), **others})
    if "strategies" in keys and isinstance(offers, Mapping) and (len(offers) > 1 or _names_knobs(tree)):
        keys["strategies"] = keys["strategies"] | {
            name: offer for name, offer in _inline_mappings(offers).items() if name != form["strategy"]
        }
    if keys:
        text = drop_invalid_plays_and_requests(replace_keys(text, keys))
    return with_fitting_workload(text) if "workload" in keys or form["customers"] != before["customers"] else text


def _names_knobs(tree: Mapping[str, Any]) -> bool:
    """Return whether the level's rules name knobs, and so need the offer that has them."""
    return "plan" in tree or "knobs" in (tree.get("moves") or ())


def _surviving_fields(before: Mapping[str, str], form: Mapping[str, str]) -> dict[str, str]:
    same_strategy = form.get("strategy", before["strategy"]) == before["strategy"]
    fields = {name: text for name, text in before.items() if same_strategy or name in FORM_DEFAULTS}
    return fields if form.get("workload", before["workload"]) == before["workload"] else fields | {"model": ""}


def node_names(machines: str) -> tuple[str, ...]:
    """Return the nodes of a new cluster such as `3+2`. Raises BadInput."""
    return tuple(_node_names_in(_new_cluster(machines)))


def supported_workloads(strategy: str) -> tuple[str, ...]:
    """Return the workloads that a strategy can run: first any that it is designed for, last those where it loses
    updates.
    """
    supported = [kind for kind in WORKLOADS if not STRATEGIES[strategy].refuses(_sequential_model(kind))]
    prefers_tickets = STRATEGIES[strategy].divides
    return tuple(
        sorted(
            supported,
            key=lambda kind: (not preserves_updates(strategy, kind), prefers_tickets and kind != TicketsWorkload.id),
        )
    )


def preserves_updates(strategy: str, kind: str) -> bool:
    """Return whether the strategy claims more than convergence here. If not, it loses updates even without faults."""
    return STRATEGIES[strategy].claim(_default_knob_values(strategy), _sequential_model(kind)) != "convergent"


def _default_knob_values(strategy: str) -> dict[str, Any]:
    return {knob.name: knob.parse(knob.default) for knob in STRATEGIES[strategy].knobs.values()}


@cache
def _sequential_model(kind: str) -> SequentialSpec:
    tree = read_yaml(
        "\n".join(format_block({"workload": InlineMapping(_default_workload_section(kind))})).encode(), kind
    )
    spec = try_read_workload(tree["workload"], DiagnosticCollector())
    assert spec is not None, f"the default workload section is invalid: {kind}"
    return sequential_model_of(spec)


def initial_knob_texts(strategy: str, first_node: str = "n1") -> dict[str, str]:
    """Return a strategy's knob values for a new cluster, with `first_node` as the initial leader."""
    declared = STRATEGIES[strategy].knobs.values()
    texts = {knob.name: knob.default or (first_node if isinstance(knob, NodeName) else "") for knob in declared}
    return texts | STARTING_KNOBS.get(strategy, {})


def _keys_for_changes(form: Mapping[str, str], before: Mapping[str, str], cluster: Mapping[str, Any]) -> dict[str, Any]:
    """Return the level keys for the fields that differ from `before`. `cluster` is the file's current section."""
    changed = {name for name in form if form[name] != before.get(name)}
    keys: dict[str, Any] = {}
    edited = cluster
    if _uses_locks(form) != _uses_locks(before):
        edited = _with_resource(edited) if _uses_locks(form) else _without_resource(edited)
    if "customers" in changed:
        edited = _with_rate(edited, form["customers"])
    if "apart" in changed:
        edited = _with_round_trip(edited, form["apart"])
    if edited is not cluster:
        keys["cluster"] = inline_cluster(edited)
    if changed - {*FORM_DEFAULTS} or "strategy" in changed:
        declared = STRATEGIES[form["strategy"]].knobs
        knobs = initial_knob_texts(form["strategy"], _node_names_in(edited)[0])
        values = {name: form.get(name, initial) for name, initial in knobs.items()}
        preset = {name: text for name, text in values.items() if text != declared[name].default}
        keys["strategies"] = {form["strategy"]: InlineMapping(preset)}
    if "workload" in changed:
        keys["workload"] = InlineMapping(_default_workload_section(form["workload"]))
    return keys | {key: form[name] for key, name in (("duration", "length"), ("seed", "night")) if name in changed}


def _uses_locks(form: Mapping[str, str]) -> bool:
    return issubclass(WORKLOADS[form.get("workload", FORM_DEFAULTS["workload"])], LockWorkload)


def _new_cluster(machines: str) -> dict[str, Any]:
    """Return the `cluster` section for machine counts such as `3+2`. Raises BadInput."""
    if not _MACHINE_COUNTS.fullmatch(machines):
        raise BadInput(Problem("machines", machines, tr("building.per-region"), tr("moves.for-example", example="3+2")))
    counts = map(int, machines.split("+"))
    nodes = number_nodes(tuple(zip(REGION_NAMES, counts, strict=False)))
    return {
        "regions": {region: {"nodes": " ".join(names)} for region, names in nodes.items()},
        "rtt": {"inside": "2ms"},
    }


def _with_rate(cluster: Mapping[str, Any], rate: str) -> dict[str, Any]:
    regions = {name: {**keys, "clients": rate} for name, keys in written_regions(cluster).items()}
    return {**cluster, "regions": regions}


def _with_round_trip(cluster: Mapping[str, Any], time: str) -> dict[str, Any]:
    """Return the section with the same round-trip time between all regions."""
    inside = {pair: written for pair, written in cluster.get("rtt", {}).items() if pair == INSIDE_REGION}
    between = {f"{source}~{target}": time for source, target in combinations(cluster["regions"], 2)}
    return {**cluster, "rtt": inside | between}


def _with_resource(cluster: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the section with a server for the locks to protect, by default in the first region."""
    if cluster.get("resource"):
        return cluster
    regions = written_regions(cluster)
    first = next(iter(regions.values()))
    first["nodes"] = " ".join([*first.get("nodes", "").split(), RESOURCE_NODE])
    return {**cluster, "regions": regions, "resource": [RESOURCE_NODE]}


def _without_resource(cluster: Mapping[str, Any]) -> dict[str, Any]:
    regions = written_regions(cluster)
    for keys in regions.values():
        if "nodes" in keys:
            keys["nodes"] = " ".join(node for node in keys["nodes"].split() if node not in cluster["resource"])
    others = {key: value for key, value in cluster.items() if key != "resource"}
    return {**others, "regions": regions}


def _node_names_in(cluster: Mapping[str, Any]) -> list[str]:
    """Return the section's nodes, except the server that locks protect."""
    nodes = (node for keys in written_regions(cluster).values() for node in keys.get("nodes", "").split())
    return [node for node in nodes if node not in cluster.get("resource", ())]


def written_regions(cluster: Mapping[str, Any]) -> dict[str, dict[str, Any]]:
    """Return a copy of each region's keys in a `cluster` section."""
    return {name: dict(keys or {}) for name, keys in cluster["regions"].items()}


def inline_cluster(cluster: Mapping[str, Any]) -> dict[str, Any]:
    """Return a `cluster` section that is written with a line for each region and for each other key."""
    return {**_inline_mappings(cluster), "regions": _inline_mappings(cluster["regions"])}


def _inline_mappings(keys: Mapping[str, Any]) -> dict[str, Any]:
    return {key: InlineMapping(value) if isinstance(value, Mapping) else value for key, value in keys.items()}


def _default_workload_section(kind: str) -> dict[str, str]:
    """Return a typical `workload` section: mostly reads, and equal shares for the updates."""
    workload = WORKLOADS[kind]
    keys = {
        "kind": kind,
        **{parameter.name: DEFAULT_PARAMETER_VALUE for parameter in workload.parameters if parameter.default is None},
    }
    if kind in WORKLOAD_OVERRIDES:
        return keys | WORKLOAD_OVERRIDES[kind]
    reads = [name for name in workload.operations if name in READ_OPERATIONS]
    updates = [name for name in workload.operations if name not in READ_OPERATIONS]
    if not reads:
        read_percent = 0
    elif not updates:
        read_percent = 100
    else:
        read_percent = READ_PERCENT
    return keys | _split_evenly(reads, read_percent) | _split_evenly(updates, 100 - read_percent)


def _split_evenly(names: list[str], percent: int) -> dict[str, str]:
    """Divide a percentage equally among names. The first gets the remainder."""
    share, remainder = divmod(percent, max(1, len(names)))
    return {name: f"{share + remainder if index == 0 else share}%" for index, name in enumerate(names)}
