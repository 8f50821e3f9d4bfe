"""A run is the same across hash seeds, kernels and step sizes, and beside another session."""

from __future__ import annotations

import os
import random
import subprocess
import sys
from pathlib import Path

import pytest

from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.game.results.builder import build_result
from capgame.game.session import Session
from capgame.sim.stepped import run_headless, run_stepped
from tests.support.every_verb import level
from tests.support.stormy_runs import MOVES, digests, stormy, whole

S = 1_000_000
AT = {"4.2s": 4_200_000, "5.000001s": 5_000_001, "7s": 7_000_000}


PROGRAM = """
import sys
sys.path.insert(0, ".")
from tests.support.stormy_runs import digests
print(digests())
"""


@pytest.mark.slow
def test_pythonhashseed_does_not_change_the_digests() -> None:
    words, environment = [sys.executable, "-c", PROGRAM], os.environ | {"PYTHONHASHSEED": "77"}
    root = Path(__file__).parents[2]
    completed = subprocess.run(words, cwd=root, env=environment, capture_output=True, text=True, check=True)
    assert completed.stdout.strip() == digests()


async def drive(session: Session, cuts: list[int]) -> None:
    """Advance in slices that end at `cuts`, submitting the moves at their instants."""
    for until in sorted({*cuts, *AT.values(), session.duration}):
        await session.advance(until)
        for at, move in MOVES:
            if AT[at] == until:
                assert session.submit(move).accepted
    await session.settle()


@pytest.mark.sampled
@pytest.mark.parametrize("strategy", ["raft", "primary-backup"])
@pytest.mark.parametrize("kernel", ["stepped", "live"])
def test_result_does_not_depend_on_step_boundaries(strategy: str, kernel: str) -> None:
    """The boundaries are random, some a microsecond apart."""
    dice = random.Random(f"{strategy}{kernel}")
    cuts = [dice.randrange(10 * S) for _ in range(200)]
    session = Session(configure_run(stormy(strategy)), kernel=kernel)
    run_headless(session.timeline, lambda: drive(session, [*cuts, *(cut + 1 for cut in cuts[:9])]))
    assert build_result(session) == whole(strategy)


@pytest.mark.slow
def test_interleaved_sessions_are_independent() -> None:
    strategies = ("raft", "primary-backup", "raft")
    sessions = [Session(configure_run(stormy(strategy))) for strategy in strategies]
    for until in range(0, 10 * S + 1, S // 2):
        for session in sessions:
            run_stepped(session.advance(until))
    for session in reversed(sessions):
        run_stepped(session.settle())
    for strategy, session in zip(strategies, sessions, strict=True):
        assert build_result(session) == run_level(stormy(strategy)).result


def test_look_alike_seed_spellings_give_the_same_run() -> None:
    found = {
        seed: run_level(level("raft"), seed=seed, until_us=2 * S).result.digest for seed in ("kiwi", "K1W1", "KIWJ")
    }
    assert found["kiwi"] == found["K1W1"] == run_level(level("raft"), until_us=2 * S).result.digest
    assert found["kiwi"] != found["KIWJ"]


def test_history_digest_covers_only_client_operations() -> None:
    played = run_level(stormy("raft"), keep_trace=True)
    other = run_level(stormy("raft"), moves=["9.5s route us n1"])
    assert played.result.history_digest == other.result.history_digest
    assert played.result.digest != other.result.digest
    assert played.trace
    assert not other.trace
