"""Every strategy with every workload either runs identically on both kernels or is rejected with a reason."""

from __future__ import annotations

from itertools import product

import pytest

from capgame.errors import BadInput
from capgame.game.headless import run_level
from capgame.history.operation import Completion
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.strategies import STRATEGIES
from capgame.workloads import WORKLOADS
from tests.support.quotes import QuotableText, quote
from tests.support.sampling import sample_cases

LEVEL = """
capgame: 1
id: pair
title: Pair
act: 9
cluster:
  regions:
    us: {{nodes: n1 n2{resource}, clients: 20/s}}
    eu: {{nodes: n3, clients: 10/s}}
  rtt: {{inside: 2ms, us~eu: 60ms}}
{more}strategies: {{{strategy}: {{}}}}
workload: {{{workload}}}
deadline: {{read: 300ms, write: 400ms}}
duration: 8s
seed: KIWI
faults:
  - {{at: 3s, for: 2s, cut: n3 | n1 n2}}
  - {{at: 4s, for: 1s, pause: n2}}
  - {{at: 2s, for: 3s, link: n1 <-> n2, duplicate: 20%, loss: 10%}}
score: {{uptime: 50%}}
"""
ASKED = {
    "register": "kind: register, keys: 5, reads: 50%, retry: 1",
    "config": "kind: config, keys: 3, read: 60%, write: 20%, cas: 20%",
    "counter": "kind: counter, keys: 2, add: 60%, read: 40%, retry: 2",
    "cart": "kind: cart, carts: 3, add: 50%, remove: 20%, view: 30%, roaming: 25%",
    "feed": "kind: feed, users: 5, read: 50%, post: 30%, set-acl: 20%",
    "bank": "kind: bank, accounts: 4, opening: 60, deposit: 20%, withdraw: 50%, transfer: 20%, balance: 10%",
    "tickets": "kind: tickets, seats: 40, events: 2, reserve: 70%, cancel: 15%, list: 15%",
    "lock": "kind: lock, hold: 100ms, locks: 3",
}
REFUSED = {
    ("majority", "lock"),
    ("quorum", "lock"),
    ("crdt", "lock"),
    ("causal", "lock"),
    ("escrow", "lock"),
    ("escrow", "register"),
    ("escrow", "config"),
    ("escrow", "cart"),
    ("escrow", "feed"),
}
TRUTHFUL = {"config": {"differs"}, "bank": {"insufficient"}, "tickets": {"sold-out", "absent"}, "cart": {"absent"}}
PAIRS = list(product(STRATEGIES, WORKLOADS))
PLAYED = [pair for pair in PAIRS if pair not in REFUSED]


def level_of(strategy: str, workload: str) -> Level:
    lock = workload == "lock"
    more = "  resource: [r1]\n" if lock else ""
    return load_text(
        LEVEL.format(strategy=strategy, workload=ASKED[workload], resource=" r1" if lock else "", more=more)
    )


def test_cases_cover_every_workload() -> None:
    assert set(ASKED) == set(WORKLOADS)
    assert set(REFUSED) <= set(PAIRS)


@pytest.mark.sampled
@pytest.mark.parametrize("pair", sample_cases(map("-".join, PLAYED), 4))
def test_kernels_give_equal_results_for_each_pair(pair: str) -> None:
    strategy, workload = pair.rsplit("-", 1)
    live, stepped = (run_level(level_of(strategy, workload), kernel=kernel).result for kernel in ("live", "stepped"))
    assert stepped.digest == live.digest
    assert stepped == live


@pytest.mark.slow
@pytest.mark.parametrize("strategy", STRATEGIES)
def test_strategy_answers_every_supported_workload_and_a_valid_no_counts_as_served(strategy: str) -> None:
    """Any answer in time counts towards uptime. Each workload gives a different digest."""
    digests, sentences = [], set()
    for workload in (workload for one, workload in PLAYED if one == strategy):
        run = run_level(level_of(strategy, workload))
        offered = run.session.judge.offered
        answered = [op for op in offered if op.completion is Completion.OK]
        assert len(answered) > len(offered) // (10 if workload == "lock" else 3)
        noes = {op.no for op in answered} - {""}
        assert noes <= TRUTHFUL.get(workload, set())
        assert run.result.uptime.value == pytest.approx(sum(op.in_time for op in answered) / len(offered), abs=1e-4)
        digests.append(run.result.digest)
        sentences |= noes
    assert len(set(digests)) == len(digests)
    assert strategy != "raft" or sentences == set().union(*TRUTHFUL.values())


@pytest.mark.parametrize(("strategy", "workload"), sorted(REFUSED), ids=map("-".join, sorted(REFUSED)))
def test_unsupported_pair_is_rejected_with_its_position(strategy: str, workload: str) -> None:
    with pytest.raises(BadInput) as refused:
        level_of(strategy, workload)
    complaint = QuotableText(refused.value)
    assert complaint.startswith(
        f"level:{11 + (workload == 'lock')}:14: strategies.{strategy}: "
        + quote("errors.is-not", value=f"'{strategy}'", expected=quote("loader.for-workload", kind=workload))
    )
    assert complaint.endswith(" — " + quote("errors.choices", names="raft…"))
