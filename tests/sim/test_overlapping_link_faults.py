"""The combined effect of overlapping faults on a link, whichever ends first."""

from __future__ import annotations

import random
from functools import reduce

from capgame.sim.network import NO_IMPAIRMENT, Link, LinkImpairment
from capgame.sim.stepped import SteppedTimeline

KINDS = (
    LinkImpairment(loss_ppm=333_333),
    LinkImpairment(delay_us=7, loss_ppm=1),
    LinkImpairment(loss_ppm=77_777, bandwidth_milli=9_000),
)


def test_link_impairment_depends_only_on_the_active_faults() -> None:
    """Probabilities are rounded as each fault is applied, so their order matters."""
    dice, link, held = (
        random.Random("trouble"),
        Link(SteppedTimeline("OWL"), "n1", "n2", 1_000, 0),
        list[LinkImpairment](),
    )
    for _ in range(400):
        if held and dice.random() < 0.45:
            over = dice.choice(held)
            held.remove(over)
            link.calm(over)
        else:
            held.append(dice.choice(KINDS))
            link.impair(held[-1])
        if dice.random() < 0.5:
            assert link.trouble == reduce(LinkImpairment.join, held, NO_IMPAIRMENT)
