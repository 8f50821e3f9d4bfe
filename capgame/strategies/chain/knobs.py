"""What can be turned on a chain, and what each setting risks."""

from __future__ import annotations

from capgame.strategies.knob import ANY, Choice, Interval, Risk, Sin, declare
from capgame.strategies.strategy import LOCK_KNOBS
from capgame.words import later

READS = Choice(
    name="reads",
    default="tail",
    words=("tail", "clean"),
    help=later("strategies.chain-reads"),
    risks={
        "tail": Risk(later("strategies.chain-reads-tail")),
        "clean": Risk(later("strategies.chain-reads-any")),
    },
)
DETECT = Interval(
    name="detect",
    default="3s",
    low_us=500_000,
    high_us=60_000_000,
    help=later("strategies.chain-detect"),
    risks={
        "off": Risk(later("strategies.chain-detect-off"), Sin.UNANSWERED),
        ANY: Risk(later("strategies.chain-detect-on"), Sin.UNANSWERED),
    },
)
KNOBS = declare(READS, DETECT, *LOCK_KNOBS)
