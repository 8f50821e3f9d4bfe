"""Equivalent YAML spellings give the same level, and aliases cannot make a file expensive."""

import json
import tracemalloc
from dataclasses import replace
from pathlib import Path

import pytest
from jsonschema import Draft7Validator
from ruamel.yaml import YAML

from capgame.errors import BadInput
from capgame.levels.editing.claim_updates import ClaimUpdate, update_claims_in_file
from capgame.levels.editing.reference import build_editor_schema
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.expectations import Expectation
from capgame.levels.loader import load_text
from capgame.levels.paging import page_times
from capgame.levels.playtest import load_playtest
from capgame.levels.yaml.reader import read_yaml
from capgame.playground.fault_list import raw_faults, remove_fault
from tests.support.quotes import QuotableText, is_not

SCHEMA = Draft7Validator(build_editor_schema())
LEVEL = """\
capgame: 1
id: night-watch
title: Night watch
act: 1
cluster:
  regions:
    us: {nodes: n1 n2, clients: 4/s}
    eu: {nodes: n3, clients: 4/s}
  rtt: {inside: 2ms, us~eu: 80ms}
strategies:
  raft: {pre-vote: on}
  quorum: {anti-entropy-every: off}
  primary-backup: {fencing: off}
workload: {kind: register, keys: 8, reads: 60%, retry: 1, identity: off}
deadline: 400ms
duration: 60s
seed: KIWI
causes: {dead: {was: Dead.}, slow: {was: Slow.}}
faults:
  - {at: 2s, for: 6s, cut: n3 | n1 n2}
  - {at: 9s, for: 6s, crash: n1 n2, page: 10m, if: dead or slow}
  - {at: 20s, transfer: n2}
pages: [{at: 5s, say: Look., if: slow or dead}]
requests: [{at: 1s, to: n1, op: cas, key: k0, value: 12 15}]
moves: {budget: 3, allow: [route], refund: off}
plan: {knobs: [check-quorum]}
score: {uptime: 79%}
plays: [{name: idle, knobs: {check-quorum: off}}]
"""
ANCHORED = (
    LEVEL.replace("cluster:", "x-outage: &outage {at: 1s, for: &long 6s}\ncluster:")
    .replace("{at: 2s, for: 6s,", "{<<: *outage, at: 2s,")
    .replace("{at: 9s, for: 6s,", "{at: 9s, for: *long,")
    .replace("{nodes: n1 n2, clients: 4/s}", "&us {nodes: n1 n2, clients: 4/s}")
    .replace("{nodes: n3, clients: 4/s}", "{nodes: n3, <<: *us}")
)


def meaning(text):
    """Return the level without what records its spelling. This includes its hash."""
    level = load_text(text)
    return replace(level, source="", plays=tuple(replace(play, where="") for play in level.plays))


def schema_accepts(text):
    return SCHEMA.is_valid(json.loads(json.dumps(YAML(typ="safe", pure=True).load(text))))


def problems(text):
    with pytest.raises(BadInput) as refused:
        load_text(text, "x")
    return refused.value.problems


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("canonical", "other"),
    [
        ("nodes: n1 n2", "nodes: [n1, n2]"),
        ("nodes: n1 n2", "nodes: 'n1, n2'"),
        ("{nodes: n3, clients: 4/s}", "\n      nodes:\n      - n3\n      clients: 4/s"),
        ("crash: n1 n2", "crash: [n1, n2]"),
        ("transfer: n2", "transfer: [n2]"),
        ("cut: n3 | n1 n2", "partition: n3 | n1 n2"),
        ("cut: n3 | n1 n2", "cut: [[n3], [n1, n2]]"),
        ("cut: n3 | n1 n2", "partition: [n3, [n1, n2]]"),
        ("if: dead or slow", "if: [dead, slow]"),
        ("if: slow or dead", "if: [slow, dead]"),
        ("value: 12 15", "value: [12, 15]"),
        ("pre-vote: on", "pre-vote: true"),
        ("pre-vote: on", "pre-vote: 'True'"),
        ("anti-entropy-every: off", "anti-entropy-every: false"),
        ("fencing: off", "fencing: FALSE"),
        ("check-quorum: off", "check-quorum: false"),
        ("identity: off", "identity: false"),
        ("refund: off", "refund: False"),
        ("uptime: 79%", "availability: 79%"),
        ("page: 10m", "page: never"),
        ("title: Night watch\n", ""),
        ("act: 1\n", ""),
        ("seed: KIWI\n", ""),
        ("deadline: 400ms\n", ""),
        ("duration: 60s\n", ""),
        ("budget: 3, ", ""),
        ("  rtt: {inside: 2ms, us~eu: 80ms}\n", ""),
        ("inside: 2ms, ", ""),
        (", us~eu: 80ms", ""),
        pytest.param(LEVEL, ANCHORED, id="anchors"),
    ],
)
def test_the_loader_and_the_schema_accept_an_equivalent_spelling(canonical, other):
    assert canonical in LEVEL
    text = LEVEL.replace(canonical, other)
    assert meaning(text) == meaning(LEVEL)
    assert schema_accepts(text)


def test_the_hash_of_a_level_that_spells_out_the_defaults_is_the_released_one():
    assert load_text(replace_keys(LEVEL, {"requests": None})).hash == "bf1b4b53ee8ee9b5"  # `requests` is newer


@pytest.mark.parametrize(
    ("was", "now"),
    [
        ("uptime: 79%", "uptime: 79%, availability: 79%"),
        ("uptime: 79%", "correctness: 79%"),
        ("cut: n3 | n1 n2", "cut: n3 | n1, partition: n3 | n2"),
        ("cut: n3 | n1 n2", "cut: [n3, n1]"),
        ("cut: n3 | n1 n2", "cut: [[n3, n1]]"),
        ("cut: n3 | n1 n2", "cut: [[n3], []]"),
        ("nodes: n1 n2", "nodes: [[n1, n2]]"),
        ("transfer: n2", "transfer: [n1, n2]"),
        ("value: 12 15", "value: [1, 2, 3]"),
        ("anti-entropy-every: off", "anti-entropy-every: true"),
        ("page: 10m", "page: false"),
    ],
)
def test_the_loader_and_the_schema_reject_the_same_mistake(was, now):
    text = LEVEL.replace(was, now)
    assert problems(text)
    assert not schema_accepts(text)


TICKETS = """\
capgame: 1
id: tickets
cluster: {regions: {us: {nodes: n1, clients: 4/s}, eu: {nodes: n2}}}
strategies: %s
workload: {kind: tickets, seats: 9, reserve: 100%%}
score: {uptime: 79%%}
"""


@pytest.mark.parametrize(
    ("canonical", "other"),
    [
        ("{raft: {}, escrow: {}}", "[raft, escrow]"),
        ("{raft: {}}", "raft"),
        ("{escrow: {shares: 'us:1 eu:2'}}", "{escrow: {shares: [us:1, eu:2]}}"),
    ],
)
def test_offers_may_be_lists(canonical, other):
    assert meaning(TICKETS % other) == meaning(TICKETS % canonical)
    assert schema_accepts(TICKETS % other)


def test_a_register_workload_needs_only_its_kind():
    bare, full = (LEVEL.replace("keys: 8, reads: 60%, ", keys) for keys in ("", "keys: 8, reads: 70%, "))
    assert meaning(bare) == meaning(full)
    assert schema_accepts(bare)


def test_a_node_named_true_is_not_a_switch():
    level = load_text(TICKETS.replace("n2", "true") % "{raft: {leader: true}}")
    assert level.offers[0].presets == (("leader", "true"),)


def test_products_take_the_same_spellings():
    text = (Path(__file__).parent / "two-products.yaml").read_text(encoding="utf-8")
    assert "uptime:" in text
    assert meaning(text.replace("uptime:", "availability:")) == meaning(text)


def test_a_playtest_takes_the_same_spellings(tmp_path):
    (tmp_path / "night-watch.yaml").write_text(LEVEL.replace("nodes: n1 n2", "nodes: [n1, n2]"), encoding="utf-8")
    path = tmp_path / "x.playtest.yaml"
    play = "{name: a, knobs: {check-quorum: true}, moves: [9s route eu n1]}"
    path.write_text(f"level: night-watch.yaml\nplays: [{play}]\n", encoding="utf-8")
    assert load_playtest(path).plays[0].knobs == (("check-quorum", "on"),)


def test_a_claim_may_say_availability():
    assert Expectation.parse("availability.late is 0").subject == "uptime.late"


def test_fault_with_page_set_to_never_pages_at_no_time():
    text = TICKETS % "raft" + "duration: 15m\nfaults: [{at: 0s, crash: n2, page: never}]\n"
    assert page_times(load_text(text)) == ()
    assert page_times(load_text(text.replace("never", "10m"))) == (600_000_000,)


def test_an_error_names_the_key_as_written_and_points_at_the_list_item():
    text = LEVEL.replace("cut: n3 | n1 n2", "partition: [[n3], [n1, n9]]")
    (problem,) = problems(text)
    _, line, column = problem.where.split(":")
    assert problem.thing == "faults[0].partition"
    assert text.splitlines()[int(line) - 1][int(column) - 1 :].startswith("n9")


def test_merge_keys_agree_with_a_yaml_library():
    text = "a: &a {x: a, y: a}\nb: &b {<<: *a, y: b, z: b}\nc: {x: c, <<: [*b, {y: d, w: d}]}\nd: {'<<': *a}\n"
    assert read_yaml(text.encode(), "x") == YAML(typ="safe", pure=True).load(text)


def doubling(template):
    return "k0: &k0 {a: b}\n" + "".join(f"k{n}: &k{n} {template.replace('N', str(n - 1))}\n" for n in range(1, 60))


@pytest.mark.sampled
@pytest.mark.parametrize(
    "bomb",
    [
        doubling("[*kN, *kN, *kN, *kN, *kN, *kN, *kN, *kN, *kN]"),
        doubling("{<<: [*kN, *kN]}"),
        "a: &a >\n" + f"  {'x' * 1000}\n" * 20 + "b:\n" + "- *a\n" * 5000,
    ],
    ids=["lists", "merges", "long text"],
)
def test_an_alias_bomb_is_refused_before_it_is_expanded(bomb):
    problems("a: b")  # import the parser first
    tracemalloc.start()
    try:
        (problem,) = problems(bomb)
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert QuotableText(problem.complaint).startswith(is_not(problem.value, "spelling.within-expansion"))
    assert peak < 5_000_000


def test_aliases_count_towards_the_depth_limit():
    assert problems(doubling("[*kN]"))[0].thing == "nesting"


def test_an_alias_inside_its_own_anchor_is_refused():
    assert QuotableText(problems("a: &a [*a]")[0].complaint).startswith(is_not("*a", "spelling.not-recursive"))


def test_replacing_a_key_keeps_the_values_that_used_its_anchors():
    text = LEVEL.replace("duration: 60s", "duration: &long 60s  # anchor").replace("for: 6s, cut", "for: *long, cut")
    level = load_text(replace_keys(text + "# kept\n", {"duration": "90s"}))
    assert (level.duration_us, level.faults[0].for_us) == (90_000_000, 60_000_000)
    assert level.source.endswith("# kept\n")


def test_the_playground_edits_a_level_in_any_spelling():
    text = ANCHORED.replace("cut: n3 | n1 n2", "partition: [[n3], [n1, n2]]")
    assert raw_faults(text) == raw_faults(LEVEL)
    assert load_text(remove_fault(text, 2)).hash == load_text(remove_fault(LEVEL, 2)).hash


def test_a_claim_that_two_plays_share_is_not_rewritten(tmp_path):
    path = tmp_path / "x.yaml"
    text = "plays:\n- {name: a, expect: &both [score is 1]}\n- {name: b, expect: *both}\n"
    path.write_text(text, encoding="utf-8")
    assert len(update_claims_in_file(path, [ClaimUpdate("a", "score is 1", "20")])) == 1
    assert path.read_text(encoding="utf-8") == text
