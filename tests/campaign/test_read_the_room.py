"""Read the Room: no fixed play suits most nights, and reading the screen does."""

from itertools import islice

import pytest

import capgame
from capgame.game.headless import run_level
from capgame.levels.nights import seeds_with_cause
from tests.support.sampling import soak_size

LEVEL = capgame.load_level("read-the-room")
CUT_S, HEAL_S = 4, 35
FIXED_PLAYS = [("crdt", ()), ("escrow", ()), ("raft", ("6s reads n3 stale",))]
FIXED_PLAYS += [("crdt", (f"{second}s freeze {node}",)) for node in ("n1", "n3") for second in range(6, 35, 2)]
FIXED_PLAYS += [("crdt", (f"{second}s freeze n1", f"{second}s freeze n3")) for second in range(15, 35, 3)]


class CountSeats:
    """Follows the last hint, from the seats that each gate shows as left."""

    def tick(self, desk):
        seen = desk.observe()
        if seen.attention < 2:
            return
        left = {name: int(seen.nodes[name].data.text.split()[0]) for name in ("n1", "n3")}
        if seen.now <= CUT_S:
            self.left_at_cut = left
        elif seen.pages and seen.now < HEAL_S:
            sold = {name: self.left_at_cut[name] - left[name] for name in left}
            quiet, busy = sorted(sold, key=sold.get)
            expected = sold[busy] / (seen.now - CUT_S) * (HEAL_S - seen.now)
            if expected > 1.5 * left[busy]:  # with a margin, because a few seconds say little about the rate
                desk.move(f"freeze {quiet}")
            elif left[busy] - sold[quiet] < 5:
                desk.move(f"freeze {quiet}")
                desk.move(f"freeze {busy}")


def nights(per_cause, skip=0):
    """Return equally many seeds of each cause, because the causes are equally likely."""
    return [
        seed for cause in LEVEL.causes for seed in islice(seeds_with_cause(LEVEL, cause.name), skip, skip + per_cause)
    ]


def policy_share(seeds):
    return sum(capgame.run(LEVEL, strategy="crdt", seed=seed, policy=CountSeats()).stars == 3 for seed in seeds) / len(
        seeds
    )


def fixed_share(offer, moves, seeds):
    runs = (run_level(LEVEL, strategy=offer, moves=moves, seed=seed, traced=False) for seed in seeds)
    return sum(run.result.stars == 3 for run in runs) / len(seeds)


@pytest.mark.slow
def test_reading_the_screen_gets_three_stars_under_every_cause():
    assert policy_share(nights(1)) == 1


@pytest.mark.slow
@pytest.mark.parametrize("moves", [(), ("6s freeze n1",), ("6s freeze n3",), ("29s freeze n1", "29s freeze n3")])
def test_the_response_to_one_cause_misses_the_third_star_under_others(moves):
    assert fixed_share("crdt", moves, nights(1)) <= 0.5


@pytest.mark.soak
def test_reading_the_screen_gets_three_stars_on_nine_nights_in_ten():
    assert policy_share(nights(25, skip=10)) >= 0.9


@pytest.mark.soak
@pytest.mark.parametrize(("offer", "moves"), FIXED_PLAYS)
def test_no_fixed_play_gets_three_stars_on_more_than_half_of_the_nights(offer, moves):
    assert fixed_share(offer, moves, nights(soak_size(6, 1), skip=10)) <= 0.5
