"""Levels with a monitor, a witness and lagging backups."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.loader import load_bytes, load_text
from capgame.sim.monitor import console_monitor
from capgame.sim.stepped import run_headless
from capgame.views.briefing.details import briefing_view
from tests.support.every_verb import run_until
from tests.support.quotes import QuotableText, Quote, is_not, quote, refusal

LEVELS = [
    load_bytes(path.read_bytes(), str(path))
    for path in (
        Path(__file__).parents[1] / "levels" / "robot-awake.yaml",
        Path(__file__).parents[1] / "levels" / "who-shoots-first.yaml",
    )
]
ROBOT, SHOOTS = (level.source for level in LEVELS)


ENDS = {"robot-awake": 40, "who-shoots-first": 60}  # seconds; by then the monitor has replaced a primary


@pytest.mark.parametrize("level", LEVELS, ids=lambda level: level.id)
@pytest.mark.slow
def test_kernels_give_equal_traces_with_a_monitor(level: Level) -> None:
    """Covers the monitor's machines, its failovers, the witness and the lag."""
    digests = []
    for kernel in ("stepped", "live"):
        session = Session(configure_run(level), kernel=kernel)

        async def main(session: Session = session) -> None:
            await session.advance(ENDS[session.level.id] * 1_000_000)

        run_headless(session.timeline, main)
        assert session.cluster.reached["failover-by-monitor"]
        digests.append(session.timeline.trace.digest)
    assert digests[0] == digests[1]


def test_briefing_shows_the_monitor_quorum() -> None:
    robot, shoots = (briefing_view(level).monitor for level in LEVELS)
    assert QuotableText(robot).endswith(quote("briefing.monitor-acts", count=2))
    assert QuotableText(shoots).endswith(quote("briefing.monitor-acts", count=1))


def test_monitor_presets_failover_unless_the_offer_overrides_it() -> None:
    assert configure_run(LEVELS[0]).knobs["failover"] == "auto"
    text = ROBOT.replace("pb-async: {is: primary-backup,", "pb-async: {is: primary-backup, failover: manual,")
    assert configure_run(load_text(text)).knobs["failover"] == "manual"
    assert configure_run(load_text(ROBOT.replace("detect: 3s", "detect: 5s"))).knobs["detect"] == 5_000_000


@pytest.mark.parametrize(
    ("text", "was", "now", "complaint"),
    [
        (ROBOT, "n4: 900ms", "n9: 900ms", is_not("n9", "loader.a-node-here")),
        (ROBOT, "n4: 900ms", "n4: 900", quote("errors.is-not", value="'900'")),
        (ROBOT, "quorum: 2", "quorum: 4", is_not("4", "loader.a-quorum", count=3)),
        (ROBOT, "west, cloud]", "west, west]", is_not("west", "loader.named-once")),
        (ROBOT, "west, cloud]", "west, halves]", is_not("halves", "loader.a-site")),
        (ROBOT, "cut: east | west cloud", "cut: east | west clowd", quote("errors.did-you-mean", names="cloud")),
        (ROBOT, "auto: on", "atuo: on", is_not("atuo", "loader.a-key-of", home="cluster.monitor")),
        (ROBOT, "auto: on", "auto: on, at: moon", is_not("moon", "loader.a-monitor-site")),
        (SHOOTS, "witness: [w]", "witness: [v]", is_not("v", "loader.a-node-here")),
        (SHOOTS, "  pb-timeout:", "  raft: {}\n  pb-timeout:", quote("loader.no-witness", strategy="raft")),
    ],
)
def test_invalid_monitor_settings_are_rejected(text: str, was: str, now: str, complaint: Quote) -> None:
    assert was in text
    with refusal(complaint):
        load_text(text.replace(was, now, 1))


def test_monitor_site_can_be_cut_from_a_healthy_primary() -> None:
    """`ops` doesn't hear n1, so the dashboard shows it as dead. Everybody else does hear it."""
    level = load_text(
        ROBOT.replace("sites: [east, west, cloud], quorum: 2, auto: on", "at: ops").replace(
            "cut: east | west cloud", "cut: ops -/- n1"
        )
    )
    session = Session(configure_run(level))

    async def main() -> None:
        await session.advance(25_000_000)
        eyes = console_monitor(session.cluster)
        assert eyes is not None
        assert not eyes.in_sight("n1")
        assert eyes.missing("n1")
        assert eyes.sightings["n1"].at < 21_000_000
        assert eyes.in_sight("n2")
        assert session.service.leader_name() == "n1"

    run_headless(session.timeline, main)


def test_witness_never_receives_or_serves_a_request() -> None:
    session = run_until(LEVELS[1], 30_000_000, offer="pb-semi")
    assert not [op for op in session.judge.history.operations if op.asked == "w" or op.node == "w"]


def test_moves_on_a_witness_are_refused_at_no_cost() -> None:
    text = SHOOTS.replace("allow: [fence,", "allow: [fence, freeze, reads,")
    moves = ("2s freeze w", "3s reads w stale", "4s fence w")
    run = run_level(load_text(text), strategy="pb-semi", moves=moves, until_us=6_000_000)
    assert [move.why for move in run.result.moves] == [tr("console.witness-serves", name="w")] * 3
    assert run.session.operator.attention.have == 6


def test_monitor_fails_over_every_product() -> None:
    text = (Path(__file__).parents[1] / "levels" / "two-products.yaml").read_text(encoding="utf-8")
    text = text.replace("raft: {leader: n1}, majority: {}", "pb: {is: primary-backup, primary: n1}")
    text = text.replace("  rtt:", "  monitor: {sites: [us, eu, cloud], auto: on}\n  rtt:")
    text = text.replace("{at: 12s, for: 10s, cut: n3 | n1 n2}", "{at: 12s, crash: n1}").split("plan:")[0]
    text = text.replace("tune, transfer, fence], knobs: [prices.reads, bank.reads]", "fence]")
    session = Session(configure_run(load_text(text)))

    async def main() -> None:
        await session.advance(20_000_000)

    run_headless(session.timeline, main)
    for service in session.services:
        assert service.cluster.reached["failover-by-monitor"] == 1
        assert service.cluster.leaderships[-1].node == "n2"
