"""Trials that share a simulation give the same results as separate runs."""

from __future__ import annotations

from operator import attrgetter
from pathlib import Path

import pytest

from capgame.analyses.reruns import branching
from capgame.analyses.reruns.forking import PLATFORM_CAN_FORK
from capgame.analyses.reruns.trials import make_trial
from capgame.game.headless import RunChoices, run_level
from capgame.levels.loader import load_file, load_text

LEVEL = load_file(Path(__file__).parents[2] / "authoring" / "lint" / "small.yaml")
MOVES = (
    (),
    ("7s route eu n1",),
    ("7s route eu n1", "12s route eu n2"),
    ("7s route eu n2", "20s route eu home"),
    ("2s route eu n1",),  # refused: nobody has been called
    ("7s route eu n3", "8s route eu n1"),  # the first is refused: eu asks it already
    ("7s route us n1", "7s route eu n1"),
)


summary_of = attrgetter("offer", "seed", "knobs", "moves", "outcome", "score", "stars", "uptime", "truth", "contracts")


def trials() -> dict[RunChoices, bool]:
    bare = make_trial(LEVEL, offer="raft")
    return {RunChoices(bare.offer, bare.seed, (), moves): True for moves in MOVES}


@pytest.mark.parametrize("copies", [True, False], ids=["with copies", "without"])
@pytest.mark.slow
def test_shared_trials_match_separate_runs(copies: bool, monkeypatch: pytest.MonkeyPatch) -> None:
    """Including refused moves and false claims."""
    monkeypatch.setattr(branching, "can_fork", lambda: copies and PLATFORM_CAN_FORK)
    claims = ("stars is 3", "10s served(eu, 2s) >= 90%", "22s served(eu, 2s) >= 90%")
    asked = trials()
    found = branching.run_trials(LEVEL, asked, dict.fromkeys(asked, claims))
    assert set(found) == set(asked)
    for one, outcome in found.items():
        alone = run_level(LEVEL, strategy=one.offer, moves=one.moves).result
        assert summary_of(outcome.result) == summary_of(alone), one
        assert ("stars is 3" in [failed.expected for failed in outcome.failed]) == (alone.stars != 3)
    assert any(move.result == "refused" for outcome in found.values() for move in outcome.result.moves)


@pytest.mark.slow
def test_lost_trials_may_stop_early() -> None:
    """The verdicts stay the same, and a win has its full result."""
    whole = branching.run_trials(LEVEL, trials(), {})
    hasty = branching.run_trials(LEVEL, dict.fromkeys(trials(), False), {})
    assert {one: outcome.won for one, outcome in hasty.items()} == {one: outcome.won for one, outcome in whole.items()}
    assert {outcome.won for outcome in whole.values()} == {True, False}
    for one, outcome in hasty.items():
        assert outcome.ended_early != outcome.won
        assert outcome.ended_early or outcome == whole[one]


def test_trial_is_traced_only_if_a_claim_needs_its_digest() -> None:
    (one,) = [one for one in trials() if one.moves == MOVES[1]]
    digest = run_level(LEVEL, strategy=one.offer, moves=one.moves).result.digest
    (claimed,) = branching.run_trials(LEVEL, {one: True}, {one: [f"digest is {digest}"]}).values()
    assert (claimed.result.digest, claimed.failed) == (digest, ())
    (unclaimed,) = branching.run_trials(LEVEL, {one: True}, {}).values()
    assert unclaimed.result.digest != digest


def test_a_trial_is_stopped_once_reads_have_spent_its_budget_since_no_waiver_can_save_it():
    level = load_text("""
capgame: 1
id: reread
cluster: {regions: {us: {nodes: n1, clients: 10/s}}}
strategies: [crdt]
workload: {kind: counter, keys: 1, add: 50%, read: 50%}
duration: 20s
faults: [{at: 1s, for: 100ms, crash: n1, disk: wipe}]
score: {uptime: 50%, correctness: 80%, model: linearizable}
""")
    trial = make_trial(level)
    result = trial.run(level).result
    assert (result.won, result.waived) == (False, {"stale-read": result.ledger.lost})
    assert branching.run_trials(level, {trial: False}, {})[trial].ended_early
