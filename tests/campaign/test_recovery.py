"""The last act of the main campaign: each level needs moves during a partition and after it."""

from dataclasses import replace
from functools import cache
from itertools import islice

import pytest

import capgame
from capgame.analyses.reruns.trials import run_play, trial_of_play
from capgame.authoring.lint.variations import reference_play, timed_moves
from capgame.game.headless import run_level
from capgame.levels.nights import resolve_play, seeds_with_cause
from capgame.values.units import SECOND_US
from tests.campaign.recovery_policies import POLICIES
from tests.support.sampling import sample_cases, soak_size

NAMES = list(POLICIES)
RECOVERY_VERBS = ("reconcile", "refund")
FINALE = "closing-night"


@cache
def level(name):
    return capgame.load_level(name)


def reference_moves(name):
    return [replace(move, at=at) for at, move in timed_moves(level(name), reference_play(level(name)))]


def play(name, moves):
    offer = reference_play(level(name)).strategy
    return run_level(level(name), strategy=offer, moves=[move.line for move in moves], traced=False).result


def nights(name, count, skip=0):
    """Return about `count` seeds, equally many of each cause."""
    causes = level(name).causes
    if not causes:
        return [f"N{number}" for number in range(skip, skip + count)]
    share = -(-count // len(causes))
    return [seed for cause in causes for seed in islice(seeds_with_cause(level(name), cause.name), skip, skip + share)]


def policy_share(name, seeds):
    offer, policy = POLICIES[name]
    stars = [capgame.run(level(name), strategy=offer, seed=seed, policy=policy()).stars for seed in seeds]
    return stars.count(3) / len(seeds)


@pytest.mark.parametrize("name", NAMES)
def test_the_reference_moves_during_a_cut_and_after_it(name):
    moves, faults = reference_moves(name), level(name).faults
    assert 55 * SECOND_US <= level(name).duration_us <= 90 * SECOND_US
    assert len(moves) >= (5 if name == FINALE else 3)
    assert any(fault.at <= move.at < fault.at + fault.for_us for move in moves for fault in faults)
    assert any(move.verb in RECOVERY_VERBS and move.at >= faults[-1].at + faults[-1].for_us for move in moves)


@pytest.mark.slow
@pytest.mark.parametrize("name", sample_cases(NAMES, 2))
def test_leaving_out_a_move_costs_a_star_or_fifty_points_and_a_free_undo_fifteen(name):
    moves = reference_moves(name)
    full = play(name, moves)
    assert full.stars == 3
    for move in moves:
        result = play(name, [other for other in moves if other is not move])
        assert result.stars < 3 or result.score <= full.score - (50 if move.cost else 15), move.line


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "node", "early_s", "heal_s"),
    [
        ("two-box-offices", "n1", 5, 38),
        pytest.param("cash-in-hand", "n1", 5, 46, marks=pytest.mark.soak),
        pytest.param("volunteers-wanted", "n1", 12, 32, marks=pytest.mark.soak),
        (FINALE, "n1", 51, 68),
    ],
)
def test_the_best_time_to_freeze_depends_on_the_recovery(name, node, early_s, heal_s):
    """With a recovery the reference's limit is better, and without one an early freeze is."""
    moves = reference_moves(name)
    others = [move for move in moves if move.verb not in ("freeze", "thaw")]
    freeze = [
        replace(moves[0], verb=verb, args=(node,), at=second * SECOND_US)
        for verb, second in (("freeze", early_s), ("thaw", heal_s))
    ]
    careful = sorted([*others, *freeze], key=lambda move: move.at)

    def without_recovery(moves):
        return [move for move in moves if move.verb not in RECOVERY_VERBS]

    best_careful = max(play(name, careful).score, play(name, without_recovery(careful)).score)
    assert play(name, moves).score > best_careful
    assert play(name, without_recovery(careful)).score > play(name, without_recovery(moves)).score


@pytest.mark.slow
@pytest.mark.parametrize(("name", "offer"), [("cash-in-hand", "raft"), (FINALE, "escrow")])
def test_a_second_strategy_can_win(name, offer):
    best = next(play for play in level(name).plays if play.name == f"best {offer}")
    assert offer != reference_play(level(name)).strategy
    assert run_play(level(name), best).run.result.won


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_reading_the_screen_gets_three_stars_on_the_levels_own_night(name):
    assert policy_share(name, [level(name).seed]) == 1


@pytest.mark.soak
@pytest.mark.parametrize("name", NAMES)
def test_no_offer_wins_without_moves(name):
    seeds = nights(name, soak_size(12, 1), skip=20)
    runs = (run_level(level(name), strategy=offer.name, seed=seed) for offer in level(name).offers for seed in seeds)
    assert [(run.result.offer, run.result.seed) for run in runs if run.result.won] == []


@pytest.mark.soak
@pytest.mark.parametrize("name", NAMES)
def test_reading_the_screen_gets_three_stars_on_nine_nights_in_ten(name):
    assert policy_share(name, nights(name, 40, skip=20)) >= 0.9


def fixed_finale_plays():
    """Return each cause's response, the responses merged, and the best plays of escrow."""
    finale = level(FINALE)
    responses = [
        ("primary-backup", trial_of_play(finale, resolve_play(finale, reference_play(finale), seed)).moves)
        for seed in nights(FINALE, 4)
    ]
    routes = ("29s route north n2", "29s route south n2", "51s route south home")
    recoveries = [(f"68500ms refund {count}", "68500ms reconcile all replay") for count in (15, 80, 150)]
    merged = [("29s route south n1", "51s promote n3", "51s route south home", *recovery) for recovery in recoveries]
    merged += [("5s promote n2", "29s route north n2", "51s promote n3", *recovery) for recovery in recoveries]
    merged += [
        ("5s promote n2", *routes, "51s promote n3"),
        ("5s promote n3", "29s promote n1", "51s promote n3", "68500ms reconcile all replay"),
    ]
    return [*responses, *(("primary-backup", moves) for moves in merged), ("escrow", routes), ("escrow", routes[:1])]


@pytest.mark.soak
def test_no_fixed_play_gets_three_stars_on_more_than_half_of_the_finales_nights():
    seeds = nights(FINALE, soak_size(16, 4), skip=20)
    for offer, moves in fixed_finale_plays():
        runs = (run_level(level(FINALE), strategy=offer, moves=moves, seed=seed, traced=False) for seed in seeds)
        assert sum(run.result.stars == 3 for run in runs) <= len(seeds) / 2, moves
