"""Completion offers what the schema, the registries and the level's own names allow at the cursor."""

from __future__ import annotations

import pytest

from capgame.levels.catalogue import find_level
from capgame.levels.editing.completion import help_at
from capgame.levels.editing.cursor import cursor_context, instant_under_cursor
from tests.support.quotes import QuotableText, quote

FAULT = "faults:\n  - at: 6s\n    "
LEVEL = find_level("two-rooms")


@pytest.mark.parametrize(
    ("before", "first"),
    [
        ("", "capgame: "),
        ("id: x\ndu", "duration: "),
        ("cluster:\n  regions:\n    us: {nodes: n1 n2, cl", "clients: "),
        ("cluster:\n  regions:\n    us: {nodes: n1}\n  rtt: {", "inside: "),
        (f"{FAULT}cr", "crash: "),
        (f"{FAULT}crash: n1\n    di", "disk: "),
        (f"{FAULT}cut: n1\n    di", None),
        (f"{FAULT}for: 3s\n  - ", "at: "),
        ("faults: [{at: 6s, crash: n1, disk: w", "wipe"),
        ("strategies:\n  pb: {is: prim", "primary-backup"),
        ("moves: {budget: 2, allow: [route, pro", "promote"),
        ("plays:\n  - name: x\n    strategy: pb-s", "pb-sync"),
        ("plays:\n  - {name: x, expect: [out", "outcome "),
        ("story: >\n  it rains: ca", None),
        ("story: >\n  it rains\nclu", "cluster: "),
        ("score: {prices: {stale", "stale-read: "),
    ],
)
def test_first_completion_fits_the_cursor_context(before: str, first: str | None) -> None:
    assert next(iter(help_at(cursor_context(before), LEVEL).words), None) == first


def test_help_describes_the_key_while_the_cursor_is_in_its_value() -> None:
    assert QuotableText(help_at(cursor_context(f"{FAULT}for: 2"), LEVEL).description).startswith(
        "for: " + quote("reference.how-long-it-holds")
    )
    assert quote("reference.how-often-its-customers") in QuotableText(
        help_at(cursor_context("cluster:\n  regions:\n    us: {clients: 2"), None).description
    )


def test_examples_are_distinguished_from_exhaustive_choices() -> None:
    assert help_at(cursor_context("score:\n  uptime: "), LEVEL).like
    assert not help_at(cursor_context("strategies:\n  pb: {is: prim"), LEVEL).like


@pytest.mark.parametrize(
    ("line", "at"),
    [
        ("    moves: [|24s route eu n1]", 24_000_000),
        ("    moves: [24s route eu n1, 1m|5s route eu n2]", 65_000_000),
        ('    expect: ["12.5s| served(eu, 2s) >= 99%"]', 12_500_000),
        ('    expect: ["12s served(eu, |2s) >= 99%"]', None),
        ("    moves: [page 1 + |3s route eu n1]", None),
        ("    moves: [24s route e|u n1]", None),
    ],
)
def test_instant_under_the_cursor_is_recognized(line: str, at: int | None) -> None:
    assert instant_under_cursor(("plays", 0, "moves"), line.replace("|", ""), line.index("|")) == at
    assert instant_under_cursor(("duration",), line.replace("|", ""), line.index("|")) is None
