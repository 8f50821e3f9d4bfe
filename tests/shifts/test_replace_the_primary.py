"""Who replaces the only primary is told beforehand that none is left: copies make nobody primary by themselves."""

from __future__ import annotations

from dataclasses import replace

import pytest
from world import level

from capgame.game.console import Answer
from capgame.game.headless import run_level
from capgame.game.session import Session
from capgame.levels.level import Level
from capgame.sim.monitor import Monitor
from capgame.telling._preview import preview
from capgame.telling.scene import view
from capgame.telling.shift_view import Fact
from capgame.words import say

S = 1_000_000
LEFT = say("console.only-primary", node="n1")


def changed(*faults: str, **cluster: object) -> Level:
    """Primary-backup with another cluster."""
    clear = level("primary-backup", faults=faults)
    return replace(clear, cluster=replace(clear.cluster, **cluster))  # type: ignore[arg-type]


def asked(level: Level, move: str, *before: str) -> tuple[Answer, Fact | None]:
    """What the console says to a move, and what the map says while it is picked; and to those before."""
    said: list[tuple[Answer, Fact | None]] = []

    def ask(session: Session) -> None:
        verb, *args = move.split()
        fact = preview(session, verb, tuple(args), view(session).nodes)
        said.append((session.submit(move), fact))

    run_level(level, moves=before, until_us=10 * S, hooks=[(9 * S, ask)])
    return said[0]


def test_the_console_and_the_map_say_so() -> None:
    answer, fact = asked(level("primary-backup"), "replace n1")
    assert (answer.accepted, answer.why) == (True, LEFT)
    assert fact == Fact(say("preview.tag-only-primary"), False, say("preview.only-primary", node="n1"), harmful=True)


@pytest.mark.parametrize(
    ("strategy", "move"), [("primary-backup", "replace n2"), ("primary-backup", "restart n1"), ("raft", "replace n1")]
)
def test_nothing_is_said_where_somebody_is_left_or_comes(strategy: str, move: str) -> None:
    answer, fact = asked(level(strategy), move)
    assert (answer.accepted, answer.why) == (True, "")
    assert fact is not None
    assert fact.text != say("preview.tag-only-primary")


def test_nothing_is_said_where_the_monitor_makes_another() -> None:
    robot = changed(monitor=Monitor(auto=True))
    answer, fact = asked(robot, "replace n1")
    assert (answer.accepted, answer.why) == (True, "")
    assert fact is not None
    assert fact.text != say("preview.tag-only-primary")


def test_in_fog_the_console_does_not_tell_who_leads() -> None:
    """Its seat in the eu has last seen n1 lead, and it is n2 since: the answer to a move is not to give that away."""
    fogged = changed("at: 3s, cut: us | eu", monitor=Monitor(sites=("eu",)), fog=True)
    answer, fact = asked(fogged, "replace n2", "4s promote n2")
    assert (answer.accepted, answer.why) == (True, "")
    assert fact is not None
    assert fact.text != say("preview.tag-only-primary")


def test_it_is_so_and_a_promotion_ends_it() -> None:
    """Then the one that was wiped gets everything from the new primary."""
    leading: dict[int, list[str]] = {}

    def look(session: Session) -> None:
        leading[session.now // S] = [name for name, seen in session.service.snapshots().items() if seen.leads]

    hooks = [(at * S, look) for at in (3, 14, 20)]
    run = run_level(
        level("primary-backup"), moves=("4s replace n1", "15s promote n2"), hooks=hooks, until_us=20 * S + 1
    )
    assert leading == {3: ["n1"], 14: [], 20: ["n2"]}
    logs = {name: seen.newest for name, seen in run.session.service.snapshots().items() if name in ("n1", "n2")}
    assert logs["n1"] > 0
