"""A level that is built from the JSON schema is refused with a position, or runs to its end."""

import copy
import json
import re
from functools import cache, reduce
from operator import getitem
from pathlib import Path
from random import Random

import pytest
from jsonschema import Draft202012Validator

from capgame.analyses.account.items import Meter
from capgame.errors import BadInput
from capgame.game.headless import run_level
from capgame.levels.loader import load_text
from capgame.levels.schema.vocabulary import MODEL_NAMES
from capgame.render.report.summary import summarize_run
from capgame.render.report.text import text_report
from capgame.sim.nemesis.kinds import COMMON_KEYS
from capgame.strategies import STRATEGIES
from tests.support.quotes import refusal

SCHEMA = json.loads((Path(__file__).parents[2] / "levels" / "level.schema.json").read_text(encoding="utf-8"))
# The schema says which of these texts a key takes. Times and rates are small, so that a run is short.
TEXTS = (
    *(
        "0s",
        "1ms",
        "200ms",
        "1s",
        "2s",
        "5s",
        "-1s",
        "1s..2s",
        "fault 1 + 1s",
        "0%",
        "1%",
        "50%",
        "99%",
        "100%",
        "-50%",
    ),
    *("0/s", "1/s", "9/s", "0", "0.5", "2", "1..3", "on", "off", "fresh", "even", "us:1 eu:0", "inside", "us~eu"),
    *("n1", "n2", "n3", "n1 n2", "n1 n2 n3", "us", "eu", "leader", "primary", "holder", "cloud", "ops", "n1 or n3"),
    *("us | eu", "n3 | *", "leader | *", "n1 -/> n2", "halves", "majority", "n1 <-> n3", "c:eu | *", "ring(n1 n2 n3)"),
    *("1s route eu n1", "2s promote n3", "outcome is won", "reference"),
)
WORKLOADS = (
    {"kind": "register", "keys": 2, "reads": "50%"},
    {"kind": "register", "keys": "fresh", "read": "40%", "write": "30%", "cas": "30%"},
    {"kind": "config", "keys": 2, "read": "50%", "cas": "50%"},
    {"kind": "counter", "keys": 2, "add": "50%", "read": "50%"},
    {"kind": "cart", "carts": 2, "add": "40%", "remove": "20%", "view": "40%"},
    {"kind": "feed", "users": 2, "read": "40%", "post": "30%", "set-acl": "30%"},
    {"kind": "bank", "accounts": 2, "deposit": "25%", "withdraw": "25%", "transfer": "25%", "balance": "25%"},
    {"kind": "tickets", "seats": 3, "reserve": "50%", "cancel": "20%", "list": "30%"},
    {"kind": "lock", "locks": 1},
)
BASE = {
    "capgame": 1,
    "id": "generated",
    "title": "Generated",
    "act": 1,
    "seed": "KIWI",
    "cluster": {
        "regions": {"us": {"nodes": "n1 n2", "clients": "4/s"}, "eu": {"nodes": "n3", "clients": "4/s"}},
        "rtt": {"inside": "2ms", "us~eu": "80ms"},
    },
    "strategies": {"raft": {}},
    "workload": WORKLOADS[0],
    "deadline": "300ms",
    "duration": "3s",
    "score": {"uptime": "50%"},
}


def resolved(shape):
    while "$ref" in shape:
        shape = reduce(getitem, shape["$ref"].split("/")[1:], SCHEMA)
    return shape


@cache
def texts_for(shape_json):
    validator = Draft202012Validator({"$defs": SCHEMA.get("$defs", {}), **json.loads(shape_json)})
    return [text for text in TEXTS if validator.is_valid(text)] or TEXTS


def generate(shape, rng):
    """Return a value of this shape."""
    shape = resolved(shape)
    if "enum" in shape:
        return rng.choice(shape["enum"])
    if "properties" in shape:
        keys = list(shape["properties"])
        chosen = [*shape.get("required", ()), *rng.sample(keys, min(len(keys), rng.randrange(3)))]
        return {key: generate(shape["properties"][key], rng) for key in chosen}
    if choices := shape.get("anyOf") or shape.get("oneOf"):
        return generate(rng.choice(choices), rng)
    if shape.get("type") == "array":
        return [generate(shape.get("items", {}), rng) for _ in range(rng.randrange(4))]
    if shape.get("type") == "object":
        values = shape.get("additionalProperties") or {}
        keys = [generate(shape.get("propertyNames", {}), rng) for _ in range(rng.randrange(3))]
        return {str(key): generate(values if isinstance(values, dict) else {}, rng) for key in keys}
    if "maximum" in shape and "minimum" in shape:
        return rng.choice((shape["minimum"], min(shape["minimum"] + 2, shape["maximum"]), min(shape["maximum"], 900)))
    if "examples" in shape and rng.random() < 0.6:
        return rng.choice(shape["examples"])
    return rng.choice(texts_for(json.dumps(shape)))


def mutate(value, shape, rng):
    """Set or remove one key somewhere in a mapping."""
    shape = resolved(shape)
    choices = [resolved(each) for each in shape.get("anyOf") or shape.get("oneOf", ())]
    shape = rng.choice([each for each in choices if "properties" in each] or [shape])
    properties = shape.get("properties") or dict.fromkeys(value, shape.get("additionalProperties") or {})
    nested = [key for key in value if isinstance(value[key], dict | list) and value[key] and key in properties]
    if nested and rng.random() < 0.8:
        key = rng.choice(nested)
        inner, inner_shape = value[key], resolved(properties[key])
        if isinstance(inner, list):
            inner, inner_shape = rng.choice(inner), inner_shape.get("items", {})
        if isinstance(inner, dict):
            mutate(inner, inner_shape, rng)
            return
    if value and rng.random() < 0.15:
        del value[rng.choice(list(value))]
    elif properties:
        key = rng.choice(list(properties))
        value[key] = generate(properties[key], rng)


def add_fault(level, rng):
    shape = rng.choice(SCHEMA["properties"]["faults"]["items"]["oneOf"])
    keys = [key for key in shape["properties"] if key not in (*COMMON_KEYS, "if") and rng.random() < 0.8]
    fault = {"at": "1s", **{key: generate(shape["properties"][key], rng) for key in keys}}
    level["faults"] = [*level.get("faults", ()), fault]


def set_strategy(level, rng):
    strategy = rng.choice(list(STRATEGIES.values()))
    knobs = [knob for knob in strategy.knobs.values() if rng.random() < 0.2]
    level["strategies"] = {strategy.id: {knob.name: rng.choice(knob.steps(("n1", "n2", "n3"))) for knob in knobs}}


def set_workload(level, rng):
    level["workload"] = dict(rng.choice(WORKLOADS))
    level["score"]["model"] = rng.choice(MODEL_NAMES)
    if level["workload"]["kind"] == "lock":
        level["cluster"]["resource"] = ["n2"]


def set_cluster_key(level, rng):
    key, shape = rng.choice(list(SCHEMA["$defs"]["Cluster"]["properties"].items()))
    level["cluster"][key] = generate(shape, rng)


def change_any_key(level, rng):
    mutate(level, SCHEMA, rng)


def build(seed):
    """Change a valid level step by step, and keep the changes that load. Return it and the number of refusals."""
    rng, document, refused = Random(seed), BASE, 0
    for change in (set_workload, set_strategy, *[set_cluster_key, add_fault] * 3, *[change_any_key] * 4):
        changed = copy.deepcopy(document)
        change(changed, rng)
        try:
            load_text(json.dumps(changed, indent=1), "generated.yaml")
        except BadInput as error:
            problems = error.problems
        else:
            document = changed
            continue
        refused += 1
        assert all(re.fullmatch(r"generated\.yaml:\d+:\d+", problem.where) for problem in problems), changed
    print(f"seed {seed}: {json.dumps(document)}")
    return load_text(json.dumps(document), "generated.yaml"), refused


def check(seed):
    level, refused = build(seed)
    for offer in level.offers:
        run = run_level(level, strategy=offer.name)
        assert run.result.outcome in ("won", "lost")
        summary = summarize_run(run, advice="")
    assert float(summary.account.total(Meter.UPTIME)) == pytest.approx(run.result.uptime.spent)
    assert text_report(run, summary)
    return refused


@pytest.mark.slow
@pytest.mark.parametrize("batch", [0, *(pytest.param(each, marks=pytest.mark.soak) for each in range(1, 100))])
def test_a_generated_level_is_refused_with_a_position_or_runs(batch):
    refused = sum(check(seed) for seed in range(25 * batch, 25 * (batch + 1)))
    assert 25 < refused < 250, "of 300 changes, many must load and many must be refused"


@pytest.mark.parametrize("roles", [{"witness": ["n1", "n2", "n3"]}, {"resource": ["n3"], "witness": ["n1", "n2"]}])
def test_a_cluster_needs_a_replica(roles):
    document = {**BASE, "strategies": {"primary-backup": {}}, "cluster": {**BASE["cluster"], **roles}}
    with refusal("loader.no-replica"):
        load_text(json.dumps(document))


@pytest.mark.parametrize(
    ("option", "value", "word"),
    [("delay", "200ms", "link"), ("disk", "wipe", "crash"), ("flap", {"down": "1s", "every": "2s"}, "cut")],
)
def test_an_option_alone_names_the_fault_that_it_belongs_to(option, value, word):
    with pytest.raises(BadInput, match=f"^level:1:.*`{option}` is an option of `{word}`"):
        load_text(json.dumps({**BASE, "faults": [{"at": "1s", option: value}]}))
