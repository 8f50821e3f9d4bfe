"""A bank whose primary holds a lease in another product, so that it depends on that product's quorum."""

from __future__ import annotations

from functools import cache
from pathlib import Path

import pytest

from capgame.game.headless import HeadlessRun, run_level
from capgame.i18n import tr_reason
from capgame.levels.loader import load_file, load_text

LEVELS = Path(__file__).parent.parent / "levels"
LEVEL = load_file(LEVELS / "leased-bank.yaml")


@cache
def played(kernel: str = "stepped") -> HeadlessRun:
    return run_level(LEVEL, strategy="bank=pb", kernel=kernel)


def served(run: HeadlessRun, seconds: range) -> tuple[int, int]:
    rows = [row for row in run.result.products[1].timeline if row.second in seconds]
    return sum(row.in_time for row in rows), sum(row.offered for row in rows)


@pytest.mark.slow
def test_the_bank_serves_while_the_directory_has_a_quorum() -> None:
    in_time, offered = served(played(), range(2, 20))
    assert in_time > 0.95 * offered


@pytest.mark.slow
def test_bank_stops_when_the_directory_loses_its_quorum() -> None:
    """Two of five are down and one is cut off; the primary itself is well."""
    in_time, offered = served(played(), range(40, 60))
    assert offered > 100
    assert in_time == 0
    why = [refusal.sentence for refusal in played().result.products[1].refusals]
    assert any(tr_reason("the lease of c3 is over") in sentence for sentence in why)


@pytest.mark.slow
def test_bank_serves_again_when_the_directory_regains_a_quorum() -> None:
    _, offered = served(played(), range(75, 90))
    in_time = served(played(), range(75, 90))[0]
    assert in_time > 0.3 * offered  # c1 and c2 stay down, and their region's customers with them


@pytest.mark.soak
def test_kernels_give_equal_results_with_leases() -> None:
    assert played().result == played("live").result


NIGHT = """
  - {at: 10s, for: 26s, cut: c3 | *}
  - {at: 12s, clock: c1, jump: 60s}
  - {at: 12s, clock: c2, jump: 60s}
  - {at: 12s, clock: c4, jump: 60s}
  - {at: 12s, clock: c5, jump: 60s}
"""


@pytest.mark.slow
def test_clock_jump_does_not_end_a_lease() -> None:
    """The failover waits until the old primary has certainly stopped, whatever the wall clock says."""
    text = (LEVELS / "leased-bank.yaml").read_text(encoding="utf-8")
    watched = text.replace("lease: directory}", "lease: directory, failover: auto, fencing: off, detect: 1s}")
    level = load_text(
        watched[: watched.index("  - {at: 20s")].rstrip().replace("duration: 90s", "duration: 36s") + NIGHT
    )
    run = run_level(level, strategy="bank=pb")
    first, second = run.session.services[1].cluster.leaderships
    assert first.node == "c3" != second.node
    assert 20_000_000 <= second.at <= 35_000_000  # ten seconds after its last renewal, and not at once
    assert "diverged-write" not in run.result.products[1].counts
