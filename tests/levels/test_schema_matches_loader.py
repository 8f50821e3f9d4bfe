"""The editor schema, checked by an independent validator, and the loader agree on every key.

Values are tried in rounds: the first value of every key, then the second. This needs a few loads instead of hundreds.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator
from itertools import zip_longest
from pathlib import Path
from typing import Any

import pytest
from jsonschema import Draft7Validator, ValidationError
from ruamel.yaml import YAML

from capgame.errors import BadInput
from capgame.levels.editing.reference import build_editor_schema, reference_rows
from capgame.levels.loader import load_text
from capgame.levels.sections.workload import COMMON_PARAMETERS, HOT_PARAMETER
from capgame.sim.workloads import WORKLOADS

VALIDATOR = Draft7Validator(build_editor_schema())
type Rows = dict[str, tuple[list[str], list[str]]]
LONG = "x" * 121

# By key: values that are right, then values that are wrong by themselves. The first right ones make a level.
ROWS: Rows = {
    "capgame": (["1", '"1"'], ["2", "one"]),
    "id": (["whole", "a-1", "2024"], ["Whole", "a--b", "x_y"]),
    "title": (["Whole", "1984", "a: b".join('""')], ['""', LONG, '" "']),
    "act": (["1", "9", '"3"'], ["0", "10", "one"]),
    "number": (["1", "99"], ["0", "100", "1.5"]),
    "teaches": (["All.", "12", ""], []),
    "story": (["Once.", "yes", ""], []),
    "cluster.regions.us.nodes": (["n1 n2"], [" ".join(f"n{n}" for n in range(16)).join('""')]),
    "cluster.regions.us.clients": (
        ["4/s", "0.5/s", "{0s: 1/s, 1m: 5/s}", "2000/s"],
        ["4", "2001/s", "{0s: 1}", "{0: 1/s}"],
    ),
    "cluster.regions.eu.nodes": (["n3 n4"], []),
    "cluster.rtt.inside": (["2ms", "1.5ms", "0.002s"], ["0ms", "2", "16m", "2 ms"]),
    "cluster.rtt.us~eu": (["80ms", "15m"], ["900001ms", "80"]),
    "cluster.client-rtt.us~eu": (["90ms"], ["-90ms", "0s"]),
    "cluster.jitter": (["10%", "0%", "100%", "99.9999%"], ["101%", "0.1", "-1%", "1.00001%"]),
    "cluster.ops": (["us"], []),
    "cluster.capacity": (["200/s", "0.001/s"], ["0/s", "2001/s", "200"]),
    "cluster.queue": (["500ms", "15m"], ["0ms", "1h"]),
    "cluster.lag.n2": (["800ms"], ["0s", "800"]),
    "cluster.monitor.sites": (["[us, eu, cloud]"], ["[us, us]", "us"]),
    "cluster.monitor.quorum": (["2", "1"], ["0", "16"]),
    "cluster.monitor.at": (["us"], []),
    "cluster.monitor.auto": (["on", "off", "'on'"], ["maybe", "1"]),
    "cluster.monitor.detect": (["3s", "1m30s"], ["3", "1:30", "0s"]),
    "cluster.client-failover": (["on", "off"], ["nearest"]),
    "cluster.fog": (["on", "off"], ["thick"]),
    "strategies.raft.pre-vote": (["on", "off"], ["often"]),
    "strategies.raft.election-timeout": (["1s", "500ms"], ["1", "1us", "1h"]),
    "strategies.raft.reads": (["lease", "log"], ["fast"]),
    "strategies.raft.unlock": (["first-win"], ["money"]),
    "deadline": (["400ms", "{read: 100ms, write: 2s}"], ["400", "0s", "{read: 1}", "1h"]),
    "duration": (["60s", "15m", "1m0.5s", "0.25h"], ["60", "999ms", "901s", "15.1m"]),
    "seed": (["KIWI", "oil", "7", "00001", "0x1F", "yes"], ["MANGOS", "LUCK", "K-1", '""']),
    "faults[0].at": (["12s", "10s..16s", "0s"], ["12", "1:30", "10s..", "-1s"]),
    "faults[0].for": (["5s", "5s..9s"], ["0s", "5", "0s..9s"]),
    "faults[0].flap": (["{down: 1s, every: 3s}"], ["{down: 0s, every: 3s}", "{down: 1s}", "often"]),
    "faults[0].page": (["7s"], ["0s", "7"]),
    "faults[0].say": (["Look.", "12"], []),
    "faults[1].at": (["fault 1 + 20s", "fault 1 + 1s..2s"], ["fault 0 + 1s", "fault 1"]),
    "faults[1].disk": (["lose", "keep", "wipe"], ["burn"]),
    "faults[1].warn": (["3s"], ["0s", "3"]),
    "pages[0].at": (["5s", "5s..6s"], ["5", "soon"]),
    "pages[0].say": (["Look.", "911"], ['""', LONG]),
    "forecast[0].from": (["start", "page 1"], ["page 0", "3s"]),
    "forecast[0].faults": (["exact", "range", "start"], ["all"]),
    "forecast[0].crowds": (["exact", "range"], ["start"]),
    "forecast[0].since": (["0s", "5s"], ["5", "16m"]),
    "forecast[0].until": (["40s", "15m"], ["soon", "16m"]),
    "requests[0].at": (["500ms", "0s"], ["5", "1s..2s"]),
    "requests[0].to": (["n1"], ["[n1]"]),
    "requests[0].op": (["write"], ["[write]"]),
    "requests[0].key": (["k0", "price"], ["K0", "a.b", "7"]),
    "requests[0].value": (["12", '"12"', "[12]"], ["[]"]),
    "requests[0].from": (["us"], ["[us]"]),
    "requests[0].retry": (["off", "on"], ["twice"]),
    "requests[0].client": (["ann"], ["Ann", "[ann]"]),
    "requests[0].say": (["Look.", "12"], []),
    "moves.budget": (["3", "0", "20"], ["21", "-1"]),
    "moves.refill": (["20s", "1s", "15m"], ["999ms", "16m", "20"]),
    "moves.allow": (["[route, tune]"], ["[rout]", "route"]),
    "moves.knobs": (["[reads]", "[]"], ["[red]", "reads"]),
    "moves.from": (["page", "start"], ["now"]),
    "moves.free-failures": (["on", "off"], ["half"]),
    "moves.refund-window.from": (["0s", "30s", "fault 1 + 1s", "1s..2s"], ["30", "16m"]),
    "moves.refund-window.until": (["40s", "15m"], ["soon", "16m"]),
    "plan.knobs": (["[election-timeout]"], ["[elections]", "all"]),
    "score.model": (["linearizable", "causal"], ["strict"]),
    "score.weights": (["{read: 2}", "{read: 0.5, write: '3'}"], ["{read: 0}", "{reed: 1}", "{read: '1.1234567'}"]),
    "score.uptime": (["93%", "0.0001%", "99.9999%"], ["189%", "100%", "0%", "93", "0.93", "99.99999%"]),
    "score.correctness": (["99%"], ["100%", "100.0%", "101%"]),
    "score.prices": (["{stale-read: 2}", "{}"], ["{stale-read: -1}", "{stale: 1}", "{stale-read: 1000000}"]),
    "score.contracts": (["[no-lost-writes]", "[]"], ["[no-bugs]", "no-leaks"]),
    "score.stars": (
        ["[700, 850]", "[500, 1000]", "['600', '800']", "[500, 501]"],
        ["[500, 500]", "[850]", "[499, 900]", "[1, 2, 900]"],
    ),
    "plays[0].name": (["idle", "7"], ['""', LONG]),
    "plays[0].strategy": (["raft"], []),
    "plays[0].knobs": (["{election-timeout: 2s}", "{}"], ["{elections: 2s}", "{election-timeout: 2}"]),
    "plays[0].seed": (["A1"], ["MANGOS", "U"]),
    "plays[0].moves": (["[16s route us n1]"], ["16s route eu n1"]),
    "plays[0].expect": (["[outcome is lost]"], ["outcome is lost"]),
    "lesson.without": (["[route]", "plan"], ["[rout]", "moves"]),
    "lesson.foresight": (["Plan.", ""], []),
    "lesson.choice": (["on", "off"], ["maybe"]),
    "hints": (["[One., 2]", "[]"], ["One."]),
    "show.calm-page": (["All is well."], []),
    "show.far-side": (["on", "off"], ["hidden"]),
    "show.details": (["[terms, log]", "[]"], ["[term]", "[log, log]", "terms"]),
    "show.values": (["[price]", "[]"], ["[prize]", "price"]),
    "show.settings.election-timeout.say": (['"Wait {}"'], ['""', LONG]),
    "show.settings.election-timeout.values": (["[1s, 2s]", "[]"], ["[1s, 1s]", "1s"]),
    "debrief.aha": (["Ah.", ""], []),
    "debrief.frontier": (["on", "off"], ["maybe"]),
    "debrief.nouns.places": (["{us: America}", "{}"], ["America", "{us: " + "x" * 25 + "}"]),
    "debrief.nouns.people": (["{write: the baker}", "{}"], ["the baker"]),
    "debrief.nouns.others": (["{write: the miller}", "{}"], ["the miller"]),
    "debrief.nouns.things": (["{write: the price}", "{}"], ["the price"]),
    "unit[0].one": (["room", "客房"], ["x" * 25]),
    "unit[0].many": (["rooms"], ["[rooms]"]),
    "unit[0].article": (["a", "an"], ["the"]),
    "unit[0].measure": (["间"], ["[间]"]),
    "unit[0].workload": (["register"], ["hotel"]),
    "debrief.ask": (["Why?"], []),
    "debrief.sources": (["[Gilbert and Lynch 2002]"], ["Gilbert"]),
    "debrief.endings[0].say": (["Ah.", "1"], []),
    "debrief.endings[0].when": (["[outcome is lost]"], ["outcome is lost"]),
    "debrief.endings[0].knobs": (["{election-timeout: 2s}", "{}"], ["election-timeout"]),
    "chair.claim": (["It holds.", "1"], ['""', LONG]),
    "chair.words.cut.price": (["2", "99"], ["0", "100", "cheap"]),
    "chair.words.cut.is": (["{cut: X | *}", "{pause: X, for: 6s}"], ["{cut: X | *, at: 3s}", "{pause: X, for: 0s}"]),
    "chair.breaks": (["[stale-read, no-lost-writes]", "[]"], ["[no-bugs]", "stale-read"]),
    "chair.holds": (["4", "99"], ["0", "100"]),
    "chair.remedy": (["raft"], []),
    "chair.afterwards": (["Ah.", ""], []),
}
PLACEMENT: Rows = {
    "cluster.regions.eu.nodes": (["n3", '""', "[]"], []),
    "plan.place": (["on", "off", "{max: 2}", "{max: {eu: 1}}"], ["3", "{eu: 1}", "{max: 10}", "{max: {eu: few}}"]),
}
FIXED = {"workload": "{kind: register, keys: 8, reads: 70%}", "faults[0].cut": "n3 | n1", "faults[1].crash": "n2"}

# Keys of a cluster that need another strategy than raft, or no capacity.
ELSEWHERE: Rows = {
    "cluster.service": (["1ms", "500us"], ["0ms", "1"]),
    "cluster.resource": (["[n4]"], ["[n4, n4]", "n4"]),
    "cluster.witness": (["[n3]"], ["[n3, n3]", "n3"]),
    "cluster.prefer": (["[n1]"], ["[n1, n1]", "n1"]),
    "cluster.chain": (["[n1, n2]"], ["[n1, n1]", "n1"]),
    "cluster.shards": (["{a: [n1, n3]}"], ["{a: n1}", "[n1]"]),
    "causes.cut.was": (["It was cut.", "1", "Cut."], ['""', LONG]),
    "causes.cut.clients": (["{us: 2/s}", "{us: {0s: 1/s, 9s: 5/s}}"], ["{us: 2}", "2/s"]),
    "causes.cut.third-star": (["900", "1000"], ["0", "1001", "90%"]),
    "causes.dead.was": (["It was dead.", "Dead.", "1"], []),
    "pages[0].if": (["cut", "cut or dead", "[cut, dead]"], ["[]"]),
    "drill": (["off"], ["maybe"]),
    "plays[0].cause": (["dead"], ["[dead]"]),
    "plays[0].knobs-by-cause": (["{dead: {}}"], ["chain", "{dead: 3}"]),
    "plays[0].strategy-by-cause": (["{dead: chain}"], ["chain"]),
    "chair.par": (["2"], ["0", "100"]),
    "chair.script": (["[{at: 3s, cut: n1 | *}]"], ["[{cut: n1 | *}]", "{at: 3s, cut: n1 | *}"]),
    "chair.obvious": (["{this: [{at: 3s, cut: n1 | *}]}"], ["[{at: 3s, cut: n1 | *}]"]),
}

# What a workload's parameters take.
TAKEN = {
    "count": (["8", "10000"], ["0", "many"]),
    "fresh": (["8", "10000"], ["0", "10001", "many"]),
    "money": (["100", "0"], ["-1", "some"]),
    "retries": (["1", "0", "10"], ["11", "-1"]),
    "span": (["20..100", "1..1"], ["20", "20-100"]),
    "switch": (["on", "off"], ["maybe"]),
    "share": (["5%", "100%"], ["101%", "30", "-30%"]),
    "duration": (["150ms", "2s"], ["150", "1:30"]),
}


def nested(values: dict[str, str]) -> dict[str, Any]:
    """Turn dotted paths into nested mappings."""
    made: dict[str, Any] = {}
    for path, value in values.items():
        home, steps = made, re.findall(r"[^.\[\]]+", path)
        for step in steps[:-1]:
            home = home.setdefault(step, {})
        home[steps[-1]] = value
    return made


def flow(value: Any) -> str:
    """Return the value as one line of YAML."""
    if isinstance(value, str):
        return value
    if "0" in value:
        return f"[{', '.join(map(flow, value.values()))}]"
    return f"{{{', '.join(f'{key}: {flow(below)}' for key, below in value.items())}}}"


def level(values: dict[str, str]) -> str:
    return "".join(f"{key}: {flow(value)}\n" for key, value in nested(values).items())


def by_editor(text: str) -> set[str]:
    """Return the paths at which the schema reports an error."""
    read = json.loads(json.dumps(YAML(typ="safe", pure=True).load(text)))  # keys are texts to it
    found = VALIDATOR.iter_errors(read)
    return {path for error in found for path in places(error, "")}


def places(error: ValidationError, above: str) -> Iterator[str]:
    here = above + "".join(f"[{step}]" if isinstance(step, int) else f".{step}" for step in error.relative_path)
    yield here.removeprefix(".")
    for each in error.context or ():
        yield from places(each, here)


def by_loader(text: str) -> set[str]:
    try:
        load_text(text)
    except BadInput as bad:
        return {problem.thing for problem in bad.problems}
    return set()


def check(rows: Rows, first: dict[str, str]) -> None:
    """Assert that schema and loader both accept the valid values and reject the invalid ones at their keys."""
    for right in rounds(rows, 0):
        text = level({**first, **right})
        assert not said_of(rows, by_editor(text)), text
        assert not said_of(rows, by_loader(text)), text
    for wrong in rounds(rows, 1):
        text = level({**first, **wrong})
        assert said_of(wrong, by_editor(text)) == list(wrong)
        assert said_of(wrong, by_loader(text)) == list(wrong)


def said_of(keys: Iterable[str], places: set[str]) -> list[str]:
    """Return the keys with an error at or below them."""
    return [key for key in keys if any(place == key or place.startswith((f"{key}.", f"{key}[")) for place in places)]


def rounds(rows: Rows, side: int) -> Iterable[dict[str, str]]:
    """Yield the first values of all keys, then the second values, and so on."""
    for values in zip_longest(*(row[side] for row in rows.values())):
        yield {key: value for key, value in zip(rows, values, strict=True) if value is not None}


FIRST = {key: right[0] for key, (right, _) in ROWS.items()} | FIXED


@pytest.mark.slow
def test_schema_and_loader_agree_on_every_value() -> None:
    """Only for values that are valid or invalid regardless of other keys."""
    assert by_loader(level(FIRST)) == set()
    check(ROWS, FIRST)
    bare = {key: value for key, value in FIRST.items() if not re.search("strategies|knobs|capacity", key)}
    check(ELSEWHERE, {**bare, "strategies.chain": "{}"})


@pytest.mark.parametrize("kind", WORKLOADS)
@pytest.mark.slow
def test_schema_and_loader_agree_on_workloads(kind: str) -> None:
    workload, asked = WORKLOADS[kind], next(iter(WORKLOADS[kind].operations))
    common = [row for row in COMMON_PARAMETERS if row is HOT_PARAMETER or row.name in workload.client_settings]
    rows = {f"workload.{row.name}": TAKEN[row.takes] for row in (*workload.parameters, *common)}
    whole = {key: value for key, value in FIRST.items() if key != "workload"}
    own = {"workload.kind": kind, f"workload.{asked}": "100%"}
    check(rows, whole | own | {key: right[0] for key, (right, _) in rows.items()})


def test_schema_and_loader_agree_on_products() -> None:
    text = (Path(__file__).parent / "two-products.yaml").read_text(encoding="utf-8")
    assert (by_editor(text), by_loader(text)) == (set(), set())
    for was, now in (("60%", "189%"), ("uptime: 90%", "uptime: 189%"), ("accounts: 10", "accounts: ten")):
        wrong = text.replace(was, now)
        assert by_editor(wrong), now
        assert by_loader(wrong), now


@pytest.mark.slow
def test_schema_and_loader_agree_on_placement() -> None:
    """It has a level of its own, because it excludes the keys that name nodes."""
    bare = {"capgame": "1", "id": "x", "strategies.raft": "{}", "workload": FIXED["workload"], "score.uptime": "90%"}
    bare |= {"cluster.regions.us": "{nodes: n1 n2, clients: 1/s}"}
    check(PLACEMENT, bare | {key: right[0] for key, (right, _) in PLACEMENT.items()})


SMALL = {
    "capgame": "1",
    "id": "small",
    "cluster.regions.us": "{nodes: n1 n2 n3, clients: 1/s}",
    "strategies.raft": "{}",
    "workload": FIXED["workload"],
    "score.uptime": "90%",
}


@pytest.mark.parametrize(
    ("key", "is_valid"),
    [
        ("faults", True),
        ("debrief", True),
        ("score.prices", True),
        ("cluster.regions.mid", True),
        ("strategies.raft", True),
        ("score.stars", False),
        ("causes", False),
        ("lesson", False),
        ("moves", False),
        ("deadline", False),
        ("unit", False),
    ],
)
@pytest.mark.slow
def test_schema_and_loader_agree_on_a_key_without_a_value(key: str, is_valid: bool) -> None:
    """That is what remains when all of a key's items are commented out."""
    text = level(SMALL | {key: " "})
    assert (not by_loader(text), not by_editor(text)) == (is_valid, is_valid)


@pytest.mark.slow
def test_schema_accepts_every_key_without_a_value_that_the_loader_accepts() -> None:
    accepted = []
    for row in reference_rows():
        if re.search(r"\*|\[", row.path) or any(row.path.startswith(f"{key}.") for key in SMALL):
            continue
        others = {key: value for key, value in SMALL.items() if not key.startswith(f"{row.path}.")}
        text = level(others | {row.path: " "})
        if not by_loader(text):
            accepted.append(row.path)
            assert not by_editor(text), row.path
    assert {"plays", "cluster.monitor.sites", "show.values"} <= set(accepted)


def test_cases_cover_every_key_of_the_reference() -> None:
    tried = {
        re.sub(r"(regions|words|causes|settings)\.(us|cut|election-timeout)", r"\1.*", key).replace("[0]", "[]")
        for key in (*ROWS, *ELSEWHERE, *PLACEMENT, *FIXED)
    }
    keys = [row.path for row in reference_rows()]
    leaves = [key for key in keys if not any(other.startswith((f"{key}.", f"{key}[")) for other in keys)]
    of_others = ("workload.", "deadline.", "products", "requests[].product")
    untried = [key for key in leaves if not key.startswith(of_others) and not said_of([key], tried)]
    assert untried == []
