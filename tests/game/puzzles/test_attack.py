"""Running one attack script, up to the first anomaly that breaks the claim."""

from __future__ import annotations

from dataclasses import replace

import pytest

from capgame.errors import BadInput
from capgame.game.headless import run_level
from capgame.game.puzzles.puzzle import ANY_CLAIM, build_puzzle, script_to_level_text
from capgame.game.puzzles.runner import run_attack
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from tests.game.puzzles.clusters import ASKS, ASYNC, LEASE, puzzle, script
from tests.support.quotes import QuotableText, is_not, quote

WATCH, CUT = "{at: 3s, clock: n1, drift: -80%}", "{at: 4s, cut: n1 | *}"


@pytest.mark.slow
def test_lease_reads_break_only_with_both_a_slow_clock_and_a_cut() -> None:
    """Reads through the log survive both."""
    both = script(f"[{WATCH}, {CUT}]")
    assert run_attack(puzzle(LEASE), both[:1]).violation is None
    assert run_attack(puzzle(LEASE), both[1:]).violation is None
    assert run_attack(puzzle(ASKS), both).violation is None
    wrong = run_attack(puzzle(LEASE), both).violation
    assert wrong is not None
    assert wrong.kind == "stale-read"
    assert quote("judge.although", answer="…n1…") in QuotableText(wrong.sentence)


def test_attack_stops_at_the_first_anomaly_of_the_full_run() -> None:
    lies = script(f"[{WATCH}, {CUT}]")
    found = run_attack(puzzle(LEASE), lies)
    whole = run_level(replace(load_text(LEASE), faults=lies))
    first = whole.service.judge.charges[0].anomaly
    assert found.violation is not None
    assert (found.violation.at, found.violation.operation) == (first.at, first.operations[0])
    assert found.answered < whole.service.judge.answered


def test_lost_write_is_found_after_the_shift() -> None:
    wrong = run_attack(puzzle(ASYNC), script("[{at: 3s, cut: n1 | *}, {at: 4s, for: 6s, pause: n1}]")).violation
    assert wrong is not None
    assert wrong.kind == "lost-write"
    assert wrong.at >= 14_000_000


def test_attack_script_is_saved_as_a_playable_level() -> None:
    text = script_to_level_text(puzzle(LEASE), script(f"[{WATCH}, {CUT}]"), "kept")
    level = load_text(text)
    assert (level.id, level.puzzle_spec) == ("kept", None)
    assert run_level(level).result.counts["stale-read"]


@pytest.mark.slow
def test_any_level_can_be_attacked_with_any_strategy() -> None:
    """The level's own faults are dropped. With several products, each has its own knobs."""
    level = find_level("first-cut")
    other = build_puzzle(level, strategy="quorum", knobs={"r": "1", "w": "1"}, claims=["stale-read"])
    assert other.level.offers[0].presets == (("r", "1"), ("w", "1"))
    assert other.level.faults == ()
    wrong = run_attack(other, ()).violation
    assert wrong is not None
    assert wrong.kind == "stale-read"
    night = build_puzzle(
        find_level("the-long-night"), strategy="cart=crdt", knobs={"bank.reads": "lease"}, claims=[ANY_CLAIM]
    )
    assert [part.offers[0].strategy for part in night.level.products] == ["crdt", "raft"]
    assert night.level.products[1].offers[0].presets == (("leader", "n1"), ("reads", "lease"))


@pytest.mark.slow
def test_default_puzzle_uses_the_claim_of_the_strategy_and_only_faults_it_tolerates() -> None:
    found = build_puzzle(find_level("first-cut"))
    assert found.claim.model == "linearizable"
    assert not {"lying-disk", "wipe"} & dict(found.menu).keys()
    assert "slow-clock" not in dict(build_puzzle(find_level("first-cut"), knobs={"reads": "lease"}).menu)


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("level", "asked", "says"),
    [
        (
            "first-cut",
            {"claims": ["no-oversell"]},
            "claim: " + is_not("no-oversell", "puzzles.claim-about", kind="register"),
        ),
        (
            "first-cut",
            {"claims": ["leak"]},
            "claim: " + is_not("leak", "puzzles.claim-about", kind="register", model="linearizable"),
        ),
        (
            "first-cut",
            {"strategy": "rafd"},
            "strategy: " + is_not("rafd", "puzzles.a-strategy") + " — " + quote("errors.did-you-mean", names="raft"),
        ),
        ("first-cut", {"strategy": "escrow"}, "strategy: " + is_not("escrow", "puzzles.for-kind", kind="register")),
        ("first-cut", {"knobs": {"reeds": "log"}}, "knob: " + is_not("reeds", "strategies.a-knob")),
        (
            "43-seconds",
            {},
            "claim: "
            + quote("errors.is-not-at-all", expected=quote("puzzles.no-claim", why="Primary-backup", id="register")),
        ),
        (
            "the-long-night",
            {"knobs": {"reads": "log"}},
            "knob: "
            + is_not("reads", "puzzles.knob-of-product")
            + " — "
            + quote("moves.write-usage", usage="cart.reads"),
        ),
    ],
)
def test_invalid_puzzle_options_are_rejected(level: str, asked: dict[str, object], says: str) -> None:
    with pytest.raises(BadInput) as refused:
        build_puzzle(find_level(level), **asked)  # type: ignore[arg-type]  # by name
    assert says in QuotableText(refused.value)
