"""Replacing the only primary warns that none will be left, since backups don't promote themselves."""

from __future__ import annotations

from dataclasses import replace

import pytest

from capgame.game.headless import run_level
from capgame.game.operator.console import MoveResponse
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.sim.geography import MonitorConfig
from capgame.views.preview.view import MovePreview
from tests.support.every_verb import level, run_until
from tests.support.previews import change, tried_preview

S = 1_000_000
LEFT = tr("console.only-primary", node="n1")


def changed(*faults: str, **cluster: object) -> Level:
    """Return a primary-backup level with these faults and cluster settings."""
    clear = level("primary-backup", faults=faults)
    return replace(clear, cluster=replace(clear.cluster, **cluster))  # type: ignore[arg-type]


def asked(level: Level, move: str, *before: str) -> tuple[MoveResponse, MovePreview | None]:
    """Return the response and the preview for a move that follows the moves in `before`."""
    responses: list[tuple[MoveResponse, MovePreview | None]] = []

    def ask(session: Session) -> None:
        fact = tried_preview(session, move)
        responses.append((session.submit(move), fact))

    run_level(level, moves=before, until_us=10 * S, hooks=[(9 * S, ask)])
    return responses[0]


@pytest.mark.slow
def test_response_and_preview_warn_that_no_primary_is_left() -> None:
    answer, fact = asked(level("primary-backup"), "replace n1")
    assert (answer.accepted, answer.why) == (True, LEFT)
    assert fact.harmful
    assert change(run_until(level("primary-backup"), S), "replace n1")[0] > 0


@pytest.mark.slow
@pytest.mark.parametrize(
    ("strategy", "move"), [("primary-backup", "replace n2"), ("primary-backup", "restart n1"), ("raft", "replace n1")]
)
def test_no_warning_if_a_leader_remains_or_will_be_elected(strategy: str, move: str) -> None:
    answer, fact = asked(level(strategy), move)
    assert (answer.accepted, answer.why) == (True, "")
    assert fact is not None


@pytest.mark.slow
def test_no_warning_if_the_monitor_will_fail_over() -> None:
    robot = changed(monitor=MonitorConfig(auto=True))
    answer, fact = asked(robot, "replace n1")
    assert (answer.accepted, answer.why) == (True, "")
    assert fact is not None


def test_warning_does_not_reveal_the_primary_in_fog() -> None:
    """The monitor last saw n1 lead, but n2 has been promoted since."""
    fogged = changed("at: 3s, cut: us | eu", monitor=MonitorConfig(sites=("eu",)), fog=True)
    answer, fact = asked(fogged, "replace n2", "4s promote n2")
    assert (answer.accepted, answer.why) == (True, "")
    assert fact is not None


@pytest.mark.slow
def test_cluster_has_no_primary_until_a_promotion() -> None:
    """The wiped node then gets the data from the new primary."""
    leading: dict[int, list[str]] = {}

    def look(session: Session) -> None:
        leading[session.now // S] = [name for name, seen in session.service.statuses().items() if seen.leads]

    hooks = [(at * S, look) for at in (3, 14, 20)]
    run = run_level(
        level("primary-backup"), moves=("4s replace n1", "15s promote n2"), hooks=hooks, until_us=20 * S + 1
    )
    assert leading == {3: ["n1"], 14: [], 20: ["n2"]}
    logs = {name: seen.newest for name, seen in run.session.service.statuses().items() if name in ("n1", "n2")}
    assert logs["n1"] > 0
