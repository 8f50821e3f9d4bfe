"""A level with every kind of fault: loading, determinism, display and error positions."""

from __future__ import annotations

from functools import cache
from pathlib import Path

import pytest

from capgame.errors import BadInput
from capgame.game.config import configure_run
from capgame.game.expectations import ExpectationChecker
from capgame.game.headless import run_level
from capgame.game.results.builder import build_result
from capgame.game.results.schema import RunResult
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels.loader import load_bytes, load_text
from capgame.playground.state import with_unlimited_moves
from capgame.sim.nemesis.kinds import FAULTS
from capgame.sim.stepped import run_headless
from capgame.views.shift.builder import build_shift_view
from tests.support.every_verb import level, run_until
from tests.support.quotes import QuotableText, Quote, is_not, quote
from tests.support.shift_moments import logged_lines

S = 1_000_000
PATH = Path(__file__).parents[2] / "levels" / "brown-night.yaml"
TEXT = PATH.read_text(encoding="utf-8")
LEVEL = load_bytes(PATH.read_bytes(), str(PATH))
OFFERS = sorted(offer.name for offer in LEVEL.offers)


@cache
def played(offer: str, kernel: str, cuts: int) -> tuple[Session, RunResult]:
    """Run the whole shift in `cuts` advances per second, building a view after each."""
    session = Session(configure_run(LEVEL, offer=offer), kernel=kernel)

    async def main() -> None:
        try:
            for slice_end in range(S // cuts, session.duration + 1, S // cuts):
                await session.advance(slice_end)
                build_shift_view(session)
            await session.settle()
        finally:
            session.close()

    run_headless(session.timeline, main)
    return session, build_result(session)


def test_level_has_every_fault_kind() -> None:
    assert {fault.word for fault in LEVEL.faults if fault.word in FAULTS} == {
        word for word, row in FAULTS.items() if row.random
    }
    assert (LEVEL.cluster.capacity_milli, LEVEL.cluster.queue_us) == (150_000, 300_000)


@pytest.mark.soak
@pytest.mark.parametrize("offer", OFFERS)
def test_digest_is_the_same_on_both_kernels_and_for_any_step_size(offer: str) -> None:
    digests = {played(offer, kernel, cuts)[1].digest for kernel, cuts in (("stepped", 1), ("live", 4))}
    assert len(digests) == 1


@pytest.mark.soak
def test_fault_ends_are_logged_and_faults_without_effect_are_not() -> None:
    session, _ = played("majority", "stepped", 1)
    lines = [line.text for line in logged_lines(session)]
    assert tr("faults.slow-over", target="n3 and n5", count=2) in lines
    assert tr("faults.crash-over", target="n4 and n5", count=2) in lines
    assert quote("console.fault-failed") not in lines


@pytest.mark.slow
def test_overload_refusals_have_a_reason_and_queues_can_be_asserted() -> None:
    """120 of the 150 operations a second are taken by the background work from 30 s to 42 s."""
    claims = ExpectationChecker(["29s queue(n1) < 10", "41s queue(n1) > 30", "50s queue(n1) < 10"])
    finished = run_level(LEVEL, strategy="pb-semi", hooks=list(claims.hooks()))
    assert not [str(failure) for failure in claims.failed(finished.result)]
    causes = {cause.cause for cause in finished.result.refusals}
    assert "refused: n1 is overloaded" in causes
    assert "refused: the disk of n2 is full" in causes


@pytest.mark.slow
def test_slow_node_is_shown_on_the_map_and_timeline() -> None:
    session = Session(configure_run(LEVEL, offer="raft"))

    async def main() -> None:
        await session.advance(8 * S)

    run_headless(session.timeline, main)
    shown = build_shift_view(session)
    assert [node.state for node in shown.nodes] == ["ok", "ok", "slow", "ok", "ok"]
    assert [(span.label, span.kind) for span in shown.faults] == [(tr("faults.slow-label", target="n3"), "slow")]
    session.close()


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("was", "now", "expected"),
    [
        ("slow: n3, factor: 20", "slow: n3", "32:24: faults[0].slow: "
         + quote("errors.is-not-at-all", expected=quote("faults.does-nothing")) + " — "
         + quote("faults.add", names="`factor: 4`")),
        ("factor: 20}", "factor: 20x}", "32:42: faults[0].factor: "
         + is_not("20x", "faults.factor", factor_max=1000)),
        ("slow: [n3, n5]", "slow: [n3, n9]", "33:36: faults[1].slow: " + is_not("n9", "faults.node-or-region") + " — "
         + quote("errors.choices", names="n1…")),
        ("slow: [n3, n5]", "slow: [[n3], n5]", "33:31: faults[1].slow: " + is_not("[...]", "loader.a-text")),
        ("slow: [n3, n5]", "slow: []", "33:31: faults[1].slow: " + is_not("[...]", "loader.a-text")),
        ("bandwidth: 20/s", "bandwidth: 20", "34:56: faults[2].bandwidth: " + is_not("20", "values.rate") + " — "
         + quote("moves.write-usage", usage="20/s")),
        ("disk-full: n2", "disk-ful: n2", "35:25: faults[3].disk-ful: " + quote("errors.is-not-at-all",
         expected=quote("faults.a-word")) + " — " + quote("errors.did-you-mean", names="disk-full…")),
        ("rate: 120/s", "rate: 0/s", "38:41: faults[6].rate: " + is_not("0/s", "faults.rate", rate_max_milli="2000/s")),
        ("skew: 300ms", "skew: 300", "39:42: faults[7].skew: " + is_not("300", "values.duration") + " — "
         + quote("moves.write-usage", usage="300s")),
        ("transfer: n3", "transfer: us", "41:25: faults[9].transfer: " + is_not("us", "faults.a-node") + " — "
         + quote("errors.choices", names="n1…")),
        ("transfer: n3", "transfer: n3, for: 3s", "41:29: faults[9].for: "
         + quote("errors.is-not-at-all", expected="… transfer")),
        ("stale-plan: 18s", "stale-plan: 58s", "43:27: faults[11].stale-plan: " + is_not("58s", "faults.earlier")),
        ("capacity: 150/s", "capacity: 0/s", "17:13: cluster.capacity: " + is_not("0/s", "loader.a-positive-rate")),
        ("capacity: 150/s", "capacity: 150", "17:13: cluster.capacity: " + is_not("150", "values.rate") + " — "
         + quote("moves.write-usage", usage="150/s")),
        ("queue: 300ms", "queue: 0s", "18:10: cluster.queue: "
         + is_not("0s", "loader.a-time-between", low="1us", high="15m")),
        ("queue: 300ms", "service: 5ms", "18:3: cluster: "
         + quote("errors.is-not-at-all", expected=quote("loader.one-speed"))),
    ],
)  # fmt: skip
def test_invalid_fault_is_reported_with_its_position(was: str, now: str, expected: Quote) -> None:
    assert was in TEXT
    with pytest.raises(BadInput) as refused:
        load_text(TEXT.replace(was, now, 1), "brown-night.yaml")
    (problem,) = refused.value.problems
    assert QuotableText(problem).startswith("brown-night.yaml:" + expected)


@pytest.mark.parametrize(("built", "unseen", "expected"), [(True, "", 1), (True, ", unseen: 9s", 0), (False, "", 0)])
def test_fault_without_effect_is_reported_only_in_the_playground(built, unseen, expected):
    shift = level("raft", faults=("at: 1s, crash: n2, for: 9s, unseen: 9s", f"at: 2s, transfer: n2{unseen}"))
    seen = build_shift_view(run_until(with_unlimited_moves(shift) if built else shift, 3 * S))
    assert sum(quote("console.fault-failed") in QuotableText(line.text) for line in seen.log) == expected
    assert built or not seen.faults
