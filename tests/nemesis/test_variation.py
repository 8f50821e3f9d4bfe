"""What a script leaves to the night: how it is written, and what a seed makes of it."""

from __future__ import annotations

import pytest
from quotes import QuotableText, is_not, quote

from capgame.errors import BadInput
from capgame.nemesis.faults import Fault, draw_faults, reset_variation
from capgame.nemesis.parser import parse_variable_fault
from capgame.nemesis.partitions.topology import Topology
from capgame.nemesis.variation import TimeRange, parse_start_time
from capgame.sim.rng import RandomStreams

S = 1_000_000
THREE = Topology({"us": ("n1", "n2"), "eu": ("n3",)}, ("us", "eu"))
CUT = {"at": "10s..16s", "for": "20s..30s", "cut": "n3 | n1 n2 or n1 | n2 n3"}
CRASH = {"at": "fault 1 + 20s", "for": "5s", "crash": "n1"}
NIGHTS = [f"{letter}{digit}" for letter in "ABCDE" for digit in range(10)]


def drawn(seed: str, *faults: dict[str, str]) -> tuple[Fault, ...]:
    return draw_faults([parse_variable_fault(fault, THREE) for fault in faults], RandomStreams(seed))


def test_nights_differ_and_each_is_always_the_same() -> None:
    """Within what is written, in tenths of a second, and every alternative comes."""
    nights = [drawn(seed, CUT)[0] for seed in NIGHTS]
    assert nights == [drawn(seed, CUT)[0] for seed in NIGHTS]
    assert len({(fault.at, fault.for_us) for fault in nights}) > 45
    assert all(10 * S <= fault.at <= 16 * S and fault.at % (S // 10) == 0 for fault in nights)
    assert all(20 * S <= (fault.for_us or 0) <= 30 * S for fault in nights)
    assert {fault.target for fault in nights} == {"n3 | n1 n2", "n1 | n2 n3"}


def test_both_ends_of_a_range_come() -> None:
    """A short one has finer steps."""
    streams = [RandomStreams(seed) for seed in NIGHTS]
    assert {TimeRange(S, 2 * S).draw(stream, "x") for stream in streams} >= {S, 2 * S}
    short = {TimeRange(0, S // 10).draw(stream, "x") for stream in streams}
    assert len(short) > 8
    assert all(time % (S // 100) == 0 for time in short)


def test_faults_that_belong_together_stay_in_step() -> None:
    """And drawing again forgets what was drawn before."""
    for seed in NIGHTS:
        cut, crash = drawn(seed, CUT, CRASH)
        assert crash.at == cut.at + 20 * S
        assert draw_faults((cut, crash), RandomStreams("Z")) == drawn("Z", CUT, CRASH)
        assert reset_variation(cut) == parse_variable_fault(CUT, THREE)


def test_a_range_more_changes_no_other() -> None:
    """Each value has dice of its own."""
    plain = {"at": "30s", "crash": "n1"}
    for seed in NIGHTS[:10]:
        assert drawn(seed, CUT, plain)[0] == drawn(seed, CUT, {**plain, "at": "30s..40s"})[0]
        assert drawn(seed, CUT)[0].at == drawn(seed, {**CUT, "for": "20s"})[0].at


def test_a_fault_that_leaves_nothing_open_has_no_chance() -> None:
    """It is what it was."""
    fault = parse_variable_fault({"at": "12s", "cut": "n3 | n1 n2"}, THREE)
    assert fault == Fault(12 * S, "cut", "n3 | n1 n2")
    assert drawn("A", {"at": "12s", "cut": "n3 | n1 n2"}) == (fault,)


def test_a_node_may_be_called_or() -> None:
    """Where one is, nothing is left open by that word."""
    called = Topology({"us": ("n1", "or", "n2")})
    assert parse_variable_fault({"at": "12s", "crash": "n1 or n2"}, called).target == "n1 or n2"


@pytest.mark.parametrize(
    ("text", "told"),
    [
        (
            "16s..10s",
            quote("errors.is-not", expected=quote("faults.ascending"))
            + " — "
            + quote("moves.write-usage", usage="10s..16s"),
        ),
        (
            "10s..10s",
            quote("errors.is-not", expected=quote("faults.ascending"))
            + " — "
            + quote("moves.write-usage", usage="10s"),
        ),
        ("10..16s", is_not("10", "values.instant") + " — " + quote("moves.write-usage", usage="10s")),
        ("10s..", quote("errors.is-not", expected=quote("faults.both-ends"))),
        ("10s-16s", quote("moves.write-usage", usage="10s..16s")),
        ("10s to 16s", quote("moves.write-usage", usage="10s..16s")),
        ("fault 0 + 2s", quote("faults.after-fault")),
        ("fault one + 2s", quote("faults.after-fault")),
        ("fault 1", quote("moves.for-example", example="fault 1 + 20s")),
        ("fault 1 5s", quote("moves.for-example", example="fault 1 + 5s")),
        ("1:30", quote("moves.write-usage", usage="1m30s")),
    ],
)
def test_a_time_that_is_none_is_told_what_was_meant(text: str, told: str) -> None:
    with pytest.raises(BadInput) as refused:
        parse_start_time(text)
    assert told in QuotableText(refused.value)


def test_every_alternative_is_looked_at() -> None:
    """With columns of the whole text, and together with what else is wrong."""
    with pytest.raises(BadInput) as refused:
        parse_variable_fault({"at": "16..10s", "for": "0s..3s", "cut": "n3 | n1 n2 or n1 | n2 n9 or n3 | n1 n2"}, THREE)
    assert [(problem.thing, problem.value) for problem in refused.value.problems] == [
        ("at", "16"), ("for", "0s..3s"), ("cut", "n9"), ("cut", "n3 | n1 n2"),
    ]  # fmt: skip
    assert [problem.column for problem in refused.value.problems[2:]] == [23, 29]
