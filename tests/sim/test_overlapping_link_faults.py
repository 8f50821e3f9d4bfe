"""What many faults do to one link together, whichever of them end first."""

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


def test_what_is_left_of_many_faults_is_as_if_the_others_had_never_been() -> None:
    """Chances are rounded with each fault, so their order counts."""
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
            link.disturb(held[-1])
        if dice.random() < 0.5:
            assert link.trouble == reduce(LinkImpairment.join, held, NO_IMPAIRMENT)
