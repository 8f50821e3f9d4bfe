"""The snapshot keeper gives the true state at any moment, whatever was queried before."""

from __future__ import annotations

import os
import signal
import time
from contextlib import closing, suppress
from pathlib import Path

import pytest

from capgame.analyses.reruns import keeper as keeper_module
from capgame.analyses.reruns import keeper as serve
from capgame.analyses.reruns.crashes import RerunCrashed
from capgame.analyses.reruns.forking import PLATFORM_CAN_FORK
from capgame.analyses.reruns.keeper import ReplayKeeper, RunKeeper, SnapshotKeeper
from capgame.errors import SimulationError
from capgame.game.config import RunConfig, configure_run
from capgame.game.script import TimedMoves
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.sim.moves import parse_move

S = 1_000_000
SETTING = configure_run(find_level("two-rooms"), offer="pb-async")
EARLY, LATE = (17 * S, parse_move("freeze n1")), (19 * S, parse_move("promote n2"))
ASKED = (EARLY, LATE)

pytestmark = pytest.mark.skipif(not PLATFORM_CAN_FORK, reason="needs os.fork")


async def state(session: Session) -> tuple[int, str, int]:
    """Return the time, the digest and the number of moves."""
    return session.now, session.timeline.trace.digest, len(session.operator.records)


def there(moves: TimedMoves, at: int) -> tuple[int, str, int]:
    return ReplayKeeper(SETTING).query_past(moves, at, state)


@pytest.mark.slow
def test_past_query_is_independent_of_earlier_queries() -> None:
    with closing(SnapshotKeeper(SETTING)) as keeper:
        assert keeper.follow(ASKED, 27 * S, state) == there(ASKED, 27 * S)
        for moves, at in ((ASKED, 20 * S), ((), 3 * S), ((EARLY,), 19 * S), (ASKED, 19 * S), ((), 17 * S)):
            assert keeper.query_past(moves, at, state) == there(moves, at)
        assert keeper.follow(ASKED, 28 * S, state) == there(ASKED, 28 * S)


@pytest.mark.slow
def test_branching_run_has_no_trace_of_the_abandoned_branch() -> None:
    other: TimedMoves = (EARLY, (18 * S, parse_move("thaw n1")))
    with closing(SnapshotKeeper(SETTING)) as keeper:
        keeper.follow(ASKED, 27 * S, state)
        assert keeper.follow(other, 24 * S, state) == there(other, 24 * S)
        assert keeper.query_past(other, 21 * S, state) == there(other, 21 * S)


@pytest.mark.slow
@pytest.mark.parametrize("measured", [True, False])
def test_memory_limit_keeps_fewer_snapshots_with_the_same_answers(
    monkeypatch: pytest.MonkeyPatch, measured: bool
) -> None:
    """Also where their memory can't be measured."""
    for name, value in {"SNAPSHOT_INTERVAL_US": S, "MIN_SNAPSHOTS": 2, "MEMORY_LIMIT_MB": 1}.items():
        monkeypatch.setattr(keeper_module, name, value)
    if not measured:
        monkeypatch.setattr(keeper_module, "_process_memory_mb", lambda _: None)
    with closing(SnapshotKeeper(SETTING)) as keeper:
        keeper.follow(ASKED, 20 * S, state)
        assert len(keeper._snapshots) <= (2 if measured else 5)
        assert keeper.query_past(ASKED, 18 * S, state) == there(ASKED, 18 * S)


def test_a_run_that_crashes_at_its_start_is_reported_for_each_request(monkeypatch: pytest.MonkeyPatch) -> None:
    def breaks(_: RunConfig) -> RunKeeper:
        raise SimulationError("on_start: KeyError: 'n9'")

    monkeypatch.setattr(serve, "create_keeper", breaks)
    for at in (S, 2 * S):
        with pytest.raises(RerunCrashed) as raised:
            serve.handle_request(SETTING, serve.KeeperRequest((), at, state))
        assert raised.value.crash.reason == "on_start: KeyError: 'n9'"


def processes(keeper: SnapshotKeeper) -> list[int]:
    return [keeper._head.pid, *(copy.pid for copy in keeper._snapshots)]


def alive(process: int) -> bool:
    with suppress(OSError):
        return Path(f"/proc/{process}/stat").read_text("ascii").rpartition(")")[2].split()[0] != "Z"
    return False


def test_snapshot_processes_exit_when_the_keeper_is_killed() -> None:
    read, write = os.pipe()
    killed = os.fork()
    if not killed:
        kept = SnapshotKeeper(SETTING)
        kept.follow((), 9 * S, state)
        os.write(write, " ".join(map(str, processes(kept))).encode())
        signal.pause()
    copies = [int(process) for process in os.read(read, 1000).split()]
    assert all(map(alive, copies))
    os.kill(killed, signal.SIGKILL)
    os.waitpid(killed, 0)
    for _ in range(500):
        if not any(map(alive, copies)):
            break
        time.sleep(0.01)
    assert not any(map(alive, copies))
