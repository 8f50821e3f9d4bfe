"""Faults that vary with the seed: ranges, alternatives and relative times."""

from __future__ import annotations

import pytest

from capgame.errors import BadInput
from capgame.sim.nemesis.faults import Fault, draw_faults, reset_variation
from capgame.sim.nemesis.parser import parse_variable_fault
from capgame.sim.nemesis.partitions.topology import Topology
from capgame.sim.nemesis.variation import TimeRange, parse_start_time
from capgame.sim.rng import RandomStreams
from tests.support.quotes import QuotableText, is_not, quote

S = 1_000_000
THREE = Topology({"us": ("n1", "n2"), "eu": ("n3",)}, ("us", "eu"))
CUT = {"at": "10s..16s", "for": "20s..30s", "cut": "n3 | n1 n2 or n1 | n2 n3"}
CRASH = {"at": "fault 1 + 20s", "for": "5s", "crash": "n1"}
NIGHTS = [f"{letter}{digit}" for letter in "ABCDE" for digit in range(10)]


def drawn(seed: str, *faults: dict[str, str]) -> tuple[Fault, ...]:
    return draw_faults([parse_variable_fault(fault, THREE) for fault in faults], RandomStreams(seed))


def test_drawn_faults_vary_by_seed_and_are_deterministic() -> None:
    """Times are within their ranges, in tenths of a second, and every alternative occurs."""
    nights = [drawn(seed, CUT)[0] for seed in NIGHTS]
    assert nights == [drawn(seed, CUT)[0] for seed in NIGHTS]
    assert len({(fault.at, fault.for_us) for fault in nights}) > 45
    assert all(10 * S <= fault.at <= 16 * S and fault.at % (S // 10) == 0 for fault in nights)
    assert all(20 * S <= (fault.for_us or 0) <= 30 * S for fault in nights)
    assert {fault.target for fault in nights} == {"n3 | n1 n2", "n1 | n2 n3"}


def test_time_range_includes_both_ends() -> None:
    """A short range has finer steps."""
    streams = [RandomStreams(seed) for seed in NIGHTS]
    assert {TimeRange(S, 2 * S).draw(stream, "x") for stream in streams} >= {S, 2 * S}
    short = {TimeRange(0, S // 10).draw(stream, "x") for stream in streams}
    assert len(short) > 8
    assert all(time % (S // 100) == 0 for time in short)


def test_relative_start_time_follows_the_drawn_fault() -> None:
    """Drawing again discards the previous draw."""
    for seed in NIGHTS:
        cut, crash = drawn(seed, CUT, CRASH)
        assert crash.at == cut.at + 20 * S
        assert draw_faults((cut, crash), RandomStreams("Z")) == drawn("Z", CUT, CRASH)
        assert reset_variation(cut) == parse_variable_fault(CUT, THREE)


def test_adding_a_range_does_not_change_other_draws() -> None:
    """Each value has its own random stream."""
    plain = {"at": "30s", "crash": "n1"}
    for seed in NIGHTS[:10]:
        assert drawn(seed, CUT, plain)[0] == drawn(seed, CUT, {**plain, "at": "30s..40s"})[0]
        assert drawn(seed, CUT)[0].at == drawn(seed, {**CUT, "for": "20s"})[0].at


def test_fault_without_ranges_is_unchanged_by_drawing() -> None:
    fault = parse_variable_fault({"at": "12s", "cut": "n3 | n1 n2"}, THREE)
    assert fault == Fault(12 * S, "cut", "n3 | n1 n2")
    assert drawn("A", {"at": "12s", "cut": "n3 | n1 n2"}) == (fault,)


def test_node_may_be_named_or() -> None:
    """Then the word doesn't separate alternatives."""
    called = Topology({"us": ("n1", "or", "n2")})
    assert parse_variable_fault({"at": "12s", "crash": "n1 or n2"}, called).target == "n1 or n2"


@pytest.mark.parametrize(
    ("text", "expected"),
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
def test_invalid_start_time_gets_a_suggestion(text: str, expected: str) -> None:
    with pytest.raises(BadInput) as refused:
        parse_start_time(text)
    assert expected in QuotableText(refused.value)


def test_every_alternative_is_validated() -> None:
    """Columns refer to the whole text, and other problems are reported too."""
    with pytest.raises(BadInput) as refused:
        parse_variable_fault({"at": "16..10s", "for": "0s..3s", "cut": "n3 | n1 n2 or n1 | n2 n9 or n3 | n1 n2"}, THREE)
    assert [(problem.thing, problem.value) for problem in refused.value.problems] == [
        ("at", "16"), ("for", "0s..3s"), ("cut", "n9"), ("cut", "n3 | n1 n2"),
    ]  # fmt: skip
    assert [problem.column for problem in refused.value.problems[2:]] == [23, 29]
