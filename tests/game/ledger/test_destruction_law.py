"""Destroying more never lowers a charge, on generated levels with uneven prices and several late moves.

The law is about each update. If a run charges it, then the same run with further moves either saves it, or charges it
at least as much. Where every replica ends empty, no update counts as kept, whatever the ledger says. A removal
that one move has spread to every replica is done, since a later wipe can't bring its item back.
"""

import random
from collections import Counter, defaultdict
from decimal import Decimal
from itertools import chain, combinations

import pytest

from capgame.strategies import STRATEGIES
from tests.game.ledger.priced import NODES, QUIET_S, lasting_harm_case
from tests.recount.reference_counts import READS
from tests.support.sampling import samples


def late_moves(case, rng):
    """Return up to two moves of any kind that can discard data, and then a wipe of every disk."""
    verbs = ["replace", "fence", *(verb for verb in ("promote", "force") if verb in STRATEGIES[case.strategy].verbs)]
    moves = [f"{rng.choice(verbs)} {rng.choice(NODES)}" for _ in range(rng.randint(0, 2))]
    moves.sort(key=lambda move: move.startswith("replace"))  # it takes so long that a later move would overtake it
    steps = [[f"{QUIET_S + 3 * index}s {move}"] for index, move in enumerate(moves)]
    return [*steps, [f"19s replace {node}" for node in rng.sample(NODES, 3)]]


def update_prices(run):
    """Return the price of the dearest charge of each acknowledged update."""
    judge = run.service.judge
    prices = defaultdict(Decimal)
    for charge in judge.charges:
        op = judge.history.operations[charge.anomaly.operations[0] - 1]
        if op.f not in READS and op.completion == "ok" and not op.no:
            prices[op.id] = max(prices[op.id], charge.price)
    return prices


def is_empty(run):
    """Return whether every replica ends as it began."""
    spec = run.service.workload.sequential
    nodes = [machine.node for machine in run.service.cluster.machines.values()]
    keys = {key for op in run.service.judge.offered for key in spec.keys(op.f, op.key, op.value)}
    return all(node.copy_of(key) in (None, spec.initial) for node in nodes for key in keys)


def cheaper_updates(before, after):
    """Return the updates that cost less `after`, although they are no better off."""
    old, new = update_prices(before), update_prices(after)
    gone = set(old)
    if not is_empty(after):
        was, now = before.service.judge.ledger.fates, after.service.judge.ledger.fates
        rescued = {op_id for op_id in old if (was.get(op_id), now.get(op_id)) == ("lost", "diverged")}
        rescued |= unseated_sales(before) & seated_sales(after)  # the loss of other sales has freed their seats
        gone = set(after.service.judge.ledger.missing) - rescued
    return [op_id for op_id in sorted(gone) if new[op_id] < old[op_id]]


def unseated_sales(run):
    return {sale.id for booking in run.service.judge.ledger.bookings.values() for sale in booking.unseated}


def seated_sales(run):
    judge = run.service.judge
    tickets = {(key, ticket) for key, booking in judge.ledger.bookings.items() for ticket in booking.tickets}
    return {op.id for op in judge.offered if op.f == "reserve" and (op.key, op.value) in tickets} - unseated_sales(run)


def kept_removals(run):
    judge = run.service.judge
    return {op.id for op in judge.offered if op.f in ("remove", "cancel")} - set(judge.ledger.missing)


def check(number):
    """Return the kinds of harm that the case's wipe destroyed, and its breaches of the law."""
    case = lasting_harm_case(number)
    steps = late_moves(case, random.Random(-number))
    runs = [case.run(*chain(*steps[:count])) for count in range(len(steps) + 1)]
    breaches = []
    for (first, before), (second, after) in combinations(enumerate(runs), 2):
        applied = set().union(*map(kept_removals, runs[first + 1 : second]))
        if cheaper := [op_id for op_id in cheaper_updates(before, after) if op_id not in applied]:
            breaches.append((number, first, second, cheaper))
    destroyed = set(runs[-2].result.counts) if is_empty(runs[-1]) else set()
    return destroyed, breaches


@pytest.mark.parametrize("numbers", samples(56, 560, plain=16))
def test_an_update_that_stays_missing_never_gets_cheaper(numbers):
    destroyed, breaches = Counter(), []
    for number in numbers:
        kinds, found = check(number)
        destroyed.update(kinds)
        breaches += found
    assert breaches == []
    assert destroyed["diverged-write"] > len(numbers) // 10
    assert destroyed["resurrected-item"] > 0


@pytest.mark.slow
@pytest.mark.parametrize(
    "number",
    [19, 99, 116, 117, 145, 1307, 1392],
    ids=[
        "repeated transfer",
        "forced chain",
        "empty for long",
        "repeat on one replica",
        "new primary wiped",
        "repeat on a side that gives way",
        "no seat in a fork",
    ],
)
def test_the_law_holds_in_rare_cases(number):
    destroyed, breaches = check(number)
    assert destroyed
    assert breaches == []


@pytest.mark.slow
def test_writes_that_give_way_to_a_forced_chain_have_the_price_of_a_split_brain():
    run = lasting_harm_case(99).run("17s reconfigure n1 n2 n3")
    assert run.service.leader_name() == "n1" != run.service.cluster.takeovers[-1].node
    assert list(run.result.counts) == ["diverged-write"]
