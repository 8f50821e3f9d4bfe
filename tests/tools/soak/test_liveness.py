"""The liveness check: when answers are required after faults end, and from which nodes."""

from __future__ import annotations

from dataclasses import replace

import pytest

from capgame.checkers.history.operation import Completion, Operation
from capgame.game.config import configure_run
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.sim.moves.parser import parse_timed_move
from capgame.sim.nemesis.faults import Fault
from capgame.strategies.majority.strategy import Majority
from capgame.tools.soak.case import with_moves
from capgame.tools.soak.liveness import STUCK, RecoveryWindow, find_liveness_failure, recovery_window
from capgame.tools.soak.trial import run_case
from tests.support.quotes import QuotableText, quote

SECOND = 1_000_000
LEVEL = load_text("""
capgame: 1
id: calm
title: Recovery
act: 9
cluster:
  regions: {us: {nodes: n1 n2, clients: 10/s}, eu: {nodes: n3}}
  rtt: {inside: 2ms, us~eu: 30ms}
strategies: {majority: {}}
workload: {kind: register, keys: 2, reads: 50%}
deadline: 400ms
duration: 40s
seed: CALM
score: {uptime: 50%, truth: 50%}
""")


def faulty(*faults: Fault) -> Level:
    return replace(LEVEL, faults=faults)


def moved(*lines: str) -> Level:
    return with_moves(LEVEL, [parse_timed_move(line) for line in lines])


def test_recovery_window_starts_when_the_last_fault_ends() -> None:
    recovery = recovery_window(
        configure_run(faulty(Fault(2 * SECOND, "pause", "n1", 3 * SECOND), Fault(4 * SECOND, "restart", "n2")))
    )
    assert recovery == RecoveryWindow(5 * SECOND, 15 * SECOND, ("n1", "n2", "n3"))


@pytest.mark.parametrize("word", ["crash", "cut"])
def test_permanently_lost_node_is_excluded_from_the_liveness_core(word: str) -> None:
    gone = Fault(3 * SECOND, word, "n3" if word == "crash" else "n3 | *")
    recovery = recovery_window(configure_run(faulty(gone)))
    assert recovery is not None
    assert recovery.core == ("n1", "n2")


UNFIT = {
    "too few are well": faulty(Fault(SECOND, "crash", "n3"), Fault(SECOND, "crash", "n2")),
    "a fault that does not end": faulty(Fault(SECOND, "slow", "n3", options=(("factor", 9),))),
    "a cut between some": faulty(Fault(SECOND, "cut", "n1 | n2")),
    "no time is left": faulty(Fault(SECOND, "pause", "n1", 30 * SECOND)),
    "a node is fenced": moved("3s fence n1"),
    "customers are sent elsewhere": moved("3s route us n3"),
}


@pytest.mark.parametrize("level", UNFIT.values(), ids=UNFIT)
def test_liveness_is_not_required_if_recovery_is_impossible(level: Level) -> None:
    assert recovery_window(configure_run(level)) is None


def of(strategy: str, level: Level) -> Level:
    return replace(level, offers=(replace(LEVEL.offers[0], name=strategy, strategy=strategy, presets=()),))


def test_liveness_is_not_required_after_one_of_two_voters_is_wiped() -> None:
    wiped = faulty(Fault(5 * SECOND, "crash", "n1", SECOND, options=(("disk", "wipe"),)))
    assert recovery_window(configure_run(of("raft", wiped))) is not None
    assert (
        recovery_window(configure_run(of("raft", with_moves(wiped, [parse_timed_move("2s reconfigure n1 n2")]))))
        is None
    )


def test_chain_liveness_needs_time_to_recover_before_a_permanent_crash() -> None:
    """The chain drops an unreachable node, so the crashed one may have been its only member."""
    cut = Fault(2 * SECOND, "cut", "n2 | *", 3 * SECOND)
    at_once, later = (faulty(cut, Fault(at * SECOND, "crash", "n3")) for at in (5, 20))
    assert recovery_window(configure_run(of("chain", at_once))) is None
    assert recovery_window(configure_run(of("chain", replace(later, duration_us=60 * SECOND)))) is not None


def test_liveness_is_required_once_operator_moves_are_undone() -> None:
    level = moved("3s fence n1", "4s route us n3", "6s unfence n1", "7s route us home")
    assert recovery_window(configure_run(level)) is not None


def asked(number: int, completion: Completion, node: str = "n1") -> Operation:
    at, ended = 20 * SECOND, 21 * SECOND
    made = Operation(number, number, "us", "write", "k0", number, at, number)
    return replace(made, completion=completion, ended=ended, asked=node)


def test_eight_unanswered_updates_to_the_core_are_a_liveness_failure() -> None:
    """Nodes outside the core don't count."""
    setting, recovery = configure_run(LEVEL), RecoveryWindow(5 * SECOND, 15 * SECOND, ("n1", "n2"))
    silent = [asked(number, Completion.INFO) for number in range(8)]
    assert quote(
        "soak.starved-updates", group="us", count=8, core="n1, n2", since="15.0 s", answered=0
    ) in QuotableText(find_liveness_failure(setting, recovery, silent))
    assert not find_liveness_failure(setting, recovery, [asked(number, Completion.INFO, "n3") for number in range(8)])
    assert not find_liveness_failure(setting, recovery, silent[:7])


def test_liveness_needs_nine_in_ten_answered() -> None:
    setting, recovery = configure_run(LEVEL), RecoveryWindow(5 * SECOND, 15 * SECOND, ("n1", "n2"))
    served = [asked(number, Completion.OK) for number in range(18)]
    unlucky = [asked(number, Completion.INFO) for number in (18, 19, 20)]
    assert not find_liveness_failure(setting, recovery, [*served, *unlucky[:2]])
    assert quote("soak.starved-updates", count=21, core="n1, n2", since="15.0 s", answered=18) in QuotableText(
        find_liveness_failure(setting, recovery, [*served, *unlucky])
    )


def test_liveness_is_not_required_if_the_strategy_needs_more_nodes() -> None:
    """A write that waits for three replicas can't be answered by two."""
    knobs = (("n", "3"), ("r", "3"), ("sloppy", "off"), ("w", "3"))
    offer = replace(LEVEL.offers[0], name="quorum", strategy="quorum", presets=knobs)
    level = replace(faulty(Fault(2 * SECOND, "crash", "n3")), offers=(offer,))
    assert recovery_window(configure_run(level)) is None
    assert run_case(level).violation is None


def test_strategy_that_understates_the_nodes_it_needs_is_reported_stuck(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Majority, "needs", classmethod(lambda *_: 1))
    outcome = run_case(faulty(Fault(2 * SECOND, "crash", "n3"), Fault(2 * SECOND, "crash", "n2")))
    assert outcome.violation is not None
    assert outcome.violation.kind == STUCK
