"""Availability bounds, checked by examples, by properties and against brute force."""

from __future__ import annotations

from itertools import combinations, pairwise, permutations, product
from time import process_time

import pytest

from capgame.game.scoring.bounds import AvailabilityBound, AvailabilityBounds, OfferedOperation, compute_bounds
from capgame.game.scoring.reachability import NetworkSegment, Reachability
from tests.game.timelines import MS, S, Shift, random_shift
from tests.support.sampling import seeds

N3 = ("n1", "n2", "n3")
FAR = {("us", "us"): 1 * MS, ("eu", "eu"): 1 * MS, ("us", "eu"): 40 * MS, ("eu", "us"): 40 * MS}
HOME = {"n1": "us", "n2": "us", "n3": "eu"}


def links(*cut: tuple[str, str]) -> dict[tuple[str, str], int]:
    """Return the one-way latencies of The First Cut. Round trips are 80 ms between continents, and 110 ms for
    clients.
    """
    up = {(a, b): FAR[HOME[a], HOME[b]] for a in N3 for b in N3 if a != b}
    for group in ("us", "eu"):
        for node in N3:
            up[f"c:{group}", node] = up[node, f"c:{group}"] = 1 * MS if HOME[node] == group else 55 * MS
    return {(a, b): us for (a, b), us in up.items() if (a, b) not in cut and (b, a) not in cut}


def first_cut(*more: tuple[str, str]) -> list[NetworkSegment]:
    """Return segments in which n3 is isolated from 12 s to 42 s."""
    cut = links(("n3", "n1"), ("n3", "n2"), *more)
    return [
        NetworkSegment(0, 12 * S, N3, links()),
        NetworkSegment(12 * S, 42 * S, N3, cut),
        NetworkSegment(42 * S, 60 * S, N3, links()),
    ]


def everybody(deadline_us: int = 400 * MS) -> list[OfferedOperation]:
    """Return ten operations a second: two thirds from us, and one in ten a write."""
    return [
        OfferedOperation(n * 100 * MS, "eu" if n % 3 == 0 else "us", "write" if n % 10 == 0 else "read", deadline_us)
        for n in range(600)
    ]


def counts(found: AvailabilityBounds) -> tuple[int | None, int, int]:
    return found.majority, found.one_history, found.any_replica


def test_all_bounds_are_full_if_clients_can_reach_the_majority_in_time() -> None:
    """eu's replica is isolated, but its clients still reach us in 110 ms."""
    found = compute_bounds(first_cut(), everybody(), N3)
    assert counts(found) == (600, 600, 600)
    assert set(found.lowest) == {AvailabilityBound.MAJORITY}


def test_short_deadline_leaves_the_minority_side_to_the_any_replica_bound() -> None:
    """With a deadline of 100 ms, only n3 is near enough for eu's 100 operations during the cut. Outside the cut, eu's
    writes reach a majority through n3 in 82 ms.
    """
    found = compute_bounds(first_cut(), everybody(100 * MS), N3)
    assert counts(found) == (500, 500, 600)
    lost = [
        asked.group
        for asked, by in zip(everybody(100 * MS), found.lowest, strict=True)
        if by is AvailabilityBound.ANY_REPLICA
    ]
    assert lost == ["eu"] * 100


def test_isolated_region_counts_only_for_the_any_replica_bound() -> None:
    found = compute_bounds(first_cut(("c:eu", "n1"), ("c:eu", "n2"), ("c:us", "n3")), everybody(), N3)
    assert counts(found) == (500, 500, 600)


def test_clients_that_reach_no_node_count_for_no_bound() -> None:
    away = [NetworkSegment(0, 60 * S, N3, links(("c:eu", "n1"), ("c:eu", "n2"), ("c:eu", "n3")))]
    found = compute_bounds(away, everybody(), N3)
    assert counts(found) == (400, 400, 400)
    assert found.lowest.count(AvailabilityBound.NOBODY) == 200


def test_work_needs_a_direct_link_from_the_client_to_the_resource() -> None:
    """r1 is a 10 ms round trip from us. eu could reach it only through a node."""
    up = links() | {("c:us", "r1"): 5 * MS, ("r1", "c:us"): 5 * MS, ("n3", "r1"): MS, ("r1", "n3"): MS}
    asked = [
        OfferedOperation(0, group, "work", deadline * MS) for group, deadline in (("us", 11), ("us", 14), ("eu", 900))
    ]
    found = compute_bounds([NetworkSegment(0, S, N3, up)], asked, N3, resource=["r1"])
    assert found.lowest == (AvailabilityBound.NOBODY, AvailabilityBound.MAJORITY, AvailabilityBound.NOBODY)


def test_write_needs_an_extra_round_trip_to_a_majority() -> None:
    """Through n3, a read from eu takes 2 ms and a write 80 ms more. Going to n1 directly takes 110 ms."""
    asked = [OfferedOperation(0, "eu", f, deadline * MS) for f, deadline in (("read", 2), ("write", 81), ("write", 82))]
    found = compute_bounds([NetworkSegment(0, S, N3, links())], asked, N3)
    assert found.lowest == (AvailabilityBound.MAJORITY, AvailabilityBound.ONE_HISTORY, AvailabilityBound.MAJORITY)


def test_two_nodes_have_no_majority_bound() -> None:
    pair = {key: us for key, us in links().items() if "n2" not in key}
    found = compute_bounds([NetworkSegment(0, 60 * S, ("n1", "n3"), pair)], everybody(), ("n1", "n3"))
    assert counts(found) == (None, 600, 600)
    assert found.majority is None
    assert set(found.lowest) == {AvailabilityBound.ONE_HISTORY}


def test_one_node_is_its_own_majority() -> None:
    alone = [
        NetworkSegment(0, 60 * S, ("n1",), {key: us for key, us in links().items() if not {"n2", "n3"} & set(key)})
    ]
    assert counts(compute_bounds(alone, everybody(), ("n1",))) == (600, 600, 600)


def test_bounds_count_a_crashed_copy_but_not_a_wiped_one() -> None:
    """n2 and n3 crash, n1 serves alone and crashes, and n3 returns stale. n1's history must wait for n1."""
    alone = [OfferedOperation(at * S, "us", "write", 400 * MS) for at in (1, 11, 12, 13, 21, 31)]
    scenes = (N3, ("n1",), ("n3",), ("n1", "n3"))
    lives = [NetworkSegment(n * 10 * S, n * 10 * S + 10 * S, live, links()) for n, live in enumerate(scenes)]
    found = compute_bounds(lives, alone, N3)
    assert counts(found) == (2, 5, 6)
    assert found.lowest[-2:] == (AvailabilityBound.ANY_REPLICA, AvailabilityBound.MAJORITY)
    wiped = [*lives[:2], NetworkSegment(20 * S, 30 * S, ("n3",), links(), ("n1",)), lives[3]]
    assert counts(compute_bounds(wiped, alone, N3)) == (2, 4, 6), "serving on n1 alone (4) was as good as waiting (3)"


def test_one_history_bound_may_skip_a_segment_to_serve_more_later() -> None:
    """One write at n1 is followed by five at n3. Taking the best side of each segment would wrongly give six."""
    near = {("c:us", "n1"): MS, ("n1", "c:us"): MS, ("c:eu", "n3"): MS, ("n3", "c:eu"): MS}
    pieces = [NetworkSegment(0, 10 * S, ("n1",), near), NetworkSegment(10 * S, 20 * S, ("n3",), near)]
    asked = [OfferedOperation(0, "us", "write", S), *[OfferedOperation(10 * S + n, "eu", "write", S) for n in range(5)]]
    found = compute_bounds(pieces, asked, N3)
    assert counts(found) == (0, 5, 6)
    assert found.lowest == (AvailabilityBound.ANY_REPLICA, *[AvailabilityBound.ONE_HISTORY] * 5)


def test_reads_do_not_make_other_replicas_stale() -> None:
    near = {("c:us", "n1"): MS, ("n1", "c:us"): MS, ("c:eu", "n3"): MS, ("n3", "c:eu"): MS}
    pieces = [NetworkSegment(0, 10 * S, ("n1",), near), NetworkSegment(10 * S, 20 * S, ("n3",), near)]
    asked = [OfferedOperation(0, "us", "read", S), OfferedOperation(10 * S, "eu", "write", S)]
    assert counts(compute_bounds(pieces, asked, N3)) == (0, 2, 2)


def test_replica_updated_over_a_one_way_link_can_continue_the_history() -> None:
    """n1 serves alone while its writes stream to n3, which can't reply. When n1 crashes, n3 has them all."""
    stream = {("c:us", "n1"): MS, ("n1", "c:us"): MS, ("n1", "n3"): MS, ("c:us", "n3"): MS, ("n3", "c:us"): MS}
    pieces = [NetworkSegment(0, 10 * S, ("n1", "n3"), stream), NetworkSegment(10 * S, 20 * S, ("n3",), stream)]
    asked = [OfferedOperation(at * S, "us", "write", S) for at in (1, 11)]
    assert counts(compute_bounds(pieces, asked, N3)) == (0, 2, 2)


def test_clients_do_not_relay_between_nodes() -> None:
    """The clients reach n1 and n3, which don't reach each other, so there is no majority."""
    up = {(a, b): MS for node in N3 for a, b in (("c:us", node), (node, "c:us"))}
    found = compute_bounds([NetworkSegment(0, 10 * S, N3, up)], [OfferedOperation(0, "us", "read", S)], N3)
    assert counts(found) == (0, 1, 1)


def test_relayed_path_counts_with_its_full_latency() -> None:
    """n1 reaches n3 through n2 in 1 + 40 ms, and the reply comes directly."""
    reach = Reachability(NetworkSegment(0, S, N3, {pair: us for pair, us in links().items() if pair != ("n1", "n3")}))
    assert (reach.round_trip_us("n1", "n3"), reach.client_trip_us("us", "n3")) == (81 * MS, 82 * MS)
    assert Reachability(NetworkSegment(0, S, N3, links(("n1", "n2"), ("n1", "n3")))).round_trip_us("n1", "n3") is None


def test_wiping_a_majority_ends_its_history() -> None:
    """n1 and n2 serve while n3 is down, and are then wiped. n3 has only an older history."""
    asked = [OfferedOperation(at * S, "us", "write", 400 * MS) for at in (1, 11)]
    before = NetworkSegment(0, 10 * S, ("n1", "n2"), links())
    after = NetworkSegment(10 * S, 20 * S, N3, links(), ("n1", "n2"))
    assert counts(compute_bounds([before, after], asked, N3)) == (1, 1, 2)


def test_bound_is_reported_as_a_share_of_offered_operations() -> None:
    found = AvailabilityBounds(100, majority=60, one_history=70, any_replica=90, lowest=())
    assert [found.share(height) for height in (60, 70, 90)] == [0.6, 0.7, 0.9]
    assert AvailabilityBounds(0, 0, 0, 0, ()).share(0) == 1.0


@pytest.mark.parametrize("tried", seeds(150, 2_000))
def test_availability_bounds_are_ordered_on_random_shifts(tried: range) -> None:
    """Majority <= one history <= any replica."""
    for seed in tried:
        shift = random_shift(seed)
        found = compute_bounds(shift.segments, shift.asked, shift.voters)
        assert (found.majority or 0) <= found.one_history <= found.any_replica <= found.offered, seed
        assert (found.majority is None) == (len(shift.voters) == 2), seed
        assert found.offered == len(found.lowest), seed
        lower = found.lowest.count(AvailabilityBound.MAJORITY) + found.lowest.count(AvailabilityBound.ONE_HISTORY)
        assert lower >= found.one_history, (seed, "hindsight's own choice serves these, and a majority perhaps more")


@pytest.mark.parametrize("tried", seeds(30, 600))
@pytest.mark.slow
def test_one_history_bound_matches_brute_force(tried: range) -> None:
    for seed in tried:
        shift = random_shift(seed, nodes=(2, 4), segments=(1, 5), asks=25)
        assert compute_bounds(shift.segments, shift.asked, shift.voters).one_history == most_by_trying(shift), seed


def test_bounds_of_a_long_flapping_shift_are_computed_quickly() -> None:
    flaps = [
        NetworkSegment(n * S // 4, (n + 1) * S // 4, N3, links(("n3", "n1"), ("n3", "n2")) if n % 2 else links())
        for n in range(480)
    ]
    begun = process_time()
    found = compute_bounds(flaps, [OfferedOperation(n * 33 * MS, "eu", "write", 400 * MS) for n in range(3600)], N3)
    assert counts(found) == (3600, 3600, 3600)
    assert process_time() - begun < 0.5


def most_by_trying(shift: Shift) -> int:
    """Return the one-history bound by brute force, with a version number on every disk."""
    choices = [[None, *(side for size in (1, 2, 3, 4) for side in _sides(piece, size))] for piece in shift.segments]
    return max(_play(shift, plan) for plan in product(*choices))


def _play(shift: Shift, plan: tuple[tuple[str, ...] | None, ...]) -> int:
    """Return how many operations a plan serves, or 0 if it uses a side without the newest version."""
    newest, disk, served = 1, dict.fromkeys(shift.voters, 1), 0
    for piece, side in zip(shift.segments, plan, strict=True):
        disk |= dict.fromkeys(piece.wiped, 0)
        _ship(piece, disk)
        if side is None:
            continue
        if newest not in [disk[node] for node in side]:
            return 0
        mine = [one for one in shift.asked if piece.begins <= one.at < piece.ends and _near(piece, side, one)]
        served += len(mine)
        if any(one.f == "write" for one in mine):
            newest += 1
            disk |= dict.fromkeys(side, newest)
            _ship(piece, disk)
    return served


def _ship(piece: NetworkSegment, disk: dict[str, int]) -> None:
    """Spread the newest versions over the links until nothing changes."""
    moved = True
    while moved:
        moved = False
        for a, b in piece.one_way_us:
            if a in piece.live and b in piece.live and disk[a] > disk[b]:
                disk[b], moved = disk[a], True


def _sides(piece: NetworkSegment, size: int) -> list[tuple[str, ...]]:
    """Return the maximal sets of that size whose members all reach each other."""
    return [
        side
        for side in combinations(sorted(piece.live), size)
        if all(_talk(piece, a, b) for a in side for b in side)
        and not any(_talk(piece, side[0], c) for c in piece.live if c not in side)
    ]


def _talk(piece: NetworkSegment, a: str, b: str) -> bool:
    return _way(piece, a, b) is not None and _way(piece, b, a) is not None


def _near(piece: NetworkSegment, side: tuple[str, ...], one: OfferedOperation) -> bool:
    client = f"c:{one.group}"
    trips = [(_way(piece, client, node), _way(piece, node, client)) for node in side]
    return any(there is not None and back is not None and there + back <= one.deadline_us for there, back in trips)


def _way(piece: NetworkSegment, a: str, b: str) -> int | None:
    """Return the latency of the shortest path, by enumerating all simple paths."""
    if a == b:
        return 0
    between = [node for node in piece.live if node not in (a, b)]
    paths = [(a, *relays, b) for size in range(len(between) + 1) for relays in permutations(between, size)]
    hops = [tuple(pairwise(path)) for path in paths]
    return min((sum(piece.one_way_us[hop] for hop in way) for way in hops if _up(piece, way)), default=None)


def _up(piece: NetworkSegment, way: tuple[tuple[str, str], ...]) -> bool:
    return all(hop in piece.one_way_us for hop in way)
