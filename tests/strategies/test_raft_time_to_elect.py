"""Raft's election time in the simulator, against a Monte Carlo model of randomized timeouts.

Ongaro & Ousterhout 2014, section 9.3. The model is independent of the simulator: timers are drawn from [T, 2T),
messages take `WAY`, votes go to the first candidate, and a node syncs for `SYNC` before it sends.
"""

from __future__ import annotations

import heapq
import random

import pytest

from tests.support.harness import MS, Lab

SYNC = 1 * MS
WAY = 20 * MS


def model(rng: random.Random, servers: int, timeout: int) -> int:
    """Microseconds from a leader's last heartbeat until another one has won, without pre-vote."""
    alive, need = range(1, servers), servers // 2 + 1
    term, voted, granted = dict.fromkeys(alive, 1), dict.fromkeys(alive, 0), dict.fromkeys(alive, 0)
    due = {one: timeout + int(rng.random() * timeout) for one in alive}
    heap = sorted((due[one], one, "ring", 0, 0) for one in alive)
    while True:
        now, one, what, of, other = heapq.heappop(heap)
        if what == "ring" and now >= due[one]:
            term[one], voted[one], granted[one] = term[one] + 1, one, 1
            due[one] = now + timeout + int(rng.random() * timeout)
            heapq.heappush(heap, (due[one], one, "ring", 0, 0))
            for peer in alive:
                if peer != one:
                    heapq.heappush(heap, (now + SYNC + WAY, peer, "ask", term[one], one))
        elif what == "ask":
            if of > term[one]:
                term[one], voted[one] = of, 0
                due[one] = now + timeout + int(rng.random() * timeout) if granted[one] else due[one]
                granted[one] = 0
            if of == term[one] and voted[one] in (0, other):
                voted[one] = other
                due[one] = now + timeout + int(rng.random() * timeout)
                heapq.heappush(heap, (now + SYNC + WAY, other, "vote", of, one))
            heapq.heappush(heap, (due[one], one, "ring", 0, 0))
        elif what == "vote" and of == term[one] and voted[one] == one:
            granted[one] += 1
            if granted[one] >= need:
                return now


def measured(seed: str, servers: int, timeout: str) -> int:
    """Return the simulator's election time, with the leader cut off right after a heartbeat."""
    nodes = {f"n{number}": "us" for number in range(1, servers + 1)}
    lab = Lab(
        "raft",
        nodes=nodes,
        inside_us=2 * WAY,
        jitter_ppm=0,
        seed=seed,
        leader="n1",
        election_timeout=timeout,
        pre_vote="off",
        check_quorum="off",
    )
    lab.advance(200 * MS)
    lab.cut("n1", " ".join(name for name in nodes if name != "n1"))
    last = max(node.server.leader_heard_at for node in lab.cluster.nodes if node.name != "n1")
    while len(lab.cluster.leaderships) == 1:
        lab.advance(100 * MS)
    return lab.cluster.leaderships[1].at - last


def quantile(values: list[int], share: float) -> int:
    return sorted(values)[int(share * len(values))]


def compare(servers: int, timeout: str, seeds: int, tolerances: dict[float, float]) -> None:
    """Assert that the simulator's quantiles match the model's, within relative tolerances."""
    rng = random.Random(1)
    expected = [model(rng, servers, int(timeout[:-2]) * MS) for _ in range(10_000)]
    seen = [measured(f"E{number}", servers, timeout) for number in range(seeds)]
    for share, tolerance in tolerances.items():
        ours, theirs = quantile(seen, share), quantile(expected, share)
        print(f"{servers} servers, {timeout}, {share}: {ours / MS:.0f} ms, model {theirs / MS:.0f} ms")
        assert abs(ours - theirs) <= tolerance * theirs, (share, ours, theirs)


@pytest.mark.slow
def test_median_election_time_matches_the_model() -> None:
    compare(5, "300ms", 200, {0.5: 0.07})


@pytest.mark.soak
@pytest.mark.parametrize(("servers", "timeout"), [(3, "300ms"), (5, "300ms"), (5, "150ms")])
def test_median_and_p99_election_time_match_the_model_over_many_elections(servers: int, timeout: str) -> None:
    compare(servers, timeout, 900, {0.5: 0.03, 0.99: 0.20})
