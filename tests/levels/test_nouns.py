"""The `debrief.nouns` key."""

from __future__ import annotations

import pytest

from capgame.errors import BadInput
from capgame.levels.loader import load_text
from capgame.levels.sections.nouns import NOUN_MAX

LEVEL = """\
capgame: 1
id: mine
cluster: {regions: {us: {nodes: n1 n2 n3, clients: 10/s}}}
strategies: {raft: {}}
workload: {kind: cart, carts: 2, add: 60%, view: 40%}
score: {uptime: 90%}
"""


def load(nouns):
    return load_text(f"{LEVEL}debrief:\n  nouns: {nouns}\n", "mine.yaml")


def test_nouns_do_not_change_the_hash():
    level = load("{places: {us: Ohio}, people: {add: Ann}, others: {add: Bob}, things: {add: a hat}}")
    assert level.debrief.nouns.people == {"add": "Ann"}
    assert level.hash == load_text(LEVEL, "mine.yaml").hash


def test_longest_noun_is_accepted():
    assert len(load(f"{{things: {{add: {'x' * NOUN_MAX}}}}}").debrief.nouns.things["add"]) == NOUN_MAX


@pytest.mark.parametrize(
    ("nouns", "thing", "hint"),
    [
        ("{places: {usa: Ohio}}", "debrief.nouns.places", "us"),
        ("{people: {ad: Ann}}", "debrief.nouns.people", "add"),
        ("{others: {reserve: Bob}}", "debrief.nouns.others", "remove"),
        ("{things: {add: ''}}", "debrief.nouns.things.add", "a fan"),
        (f"{{things: {{add: {'x' * (NOUN_MAX + 1)}}}}}", "debrief.nouns.things.add", "a fan"),
        ("{peple: {add: Ann}}", "key", "people"),
    ],
)
def test_bad_noun_is_reported_with_its_line_and_a_hint(nouns, thing, hint):
    with pytest.raises(BadInput) as error:
        load(nouns)
    (problem,) = error.value.problems
    assert problem.thing == thing
    assert problem.where.startswith("mine.yaml:8:")
    assert hint in problem.advice
