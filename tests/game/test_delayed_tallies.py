"""In fog, losses reach the console late."""

from __future__ import annotations

from types import SimpleNamespace

from capgame.game.fog import TALLY_DELAY_US, DelayedTallies
from capgame.game.scoring.budgets import ONE, Tally
from capgame.levels.catalogue import find_level

S = 1_000_000


def test_losses_are_known_five_seconds_later() -> None:
    tally = Tally.begin(find_level("first-cut").score, ONE * 1_000)
    ledger = DelayedTallies([SimpleNamespace(judge=SimpleNamespace(meters=SimpleNamespace(tally=tally)))])
    for second in range(1, 21):
        tally.truth.spend(ONE)
        ledger.note(second * S)
    at, (known,) = ledger.known(20 * S)
    assert (at, known.truth.spent) == (20 * S - TALLY_DELAY_US, 15)
