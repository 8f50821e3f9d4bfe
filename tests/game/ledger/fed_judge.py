"""Feeds written operations to a judge, and reads its charges."""

from capgame.checkers.history.operation import FAIL, OK, Operation
from capgame.game.config import configure_run
from capgame.game.session import Session
from capgame.sim.requests import Ok
from tests.recount.recount_runs import make_level

BANK = "bank, accounts: 1, opening: 100, withdraw: 100%"
COUNTER = "counter, add: 100%"


def judged(workload, score, *steps):
    """Each step is (node, operation, value), and takes 0.4 s. A fourth item is the reason why it failed.

    The key is `k`, unless the operation names another, as in "read j". Both budgets are 5 if the promises are 80%.
    """
    judge = Session(configure_run(make_level(workload, "raft", score=f"correctness: 80%, {score}", rate=0))).judge
    judge.meters.tally.uptime.offered = judge.meters.tally.truth.offered = 25
    for number, (node, operation, value, *why) in enumerate(steps, 1):
        f, _, key = operation.partition(" ")
        argument = None if f in ("read", "balance", "list", "view") else value
        op = Operation(number, number, "a", f, key or "k", argument, judge.timeline.now, -1, deadline_us=500_000)
        judge.invoke(op)
        judge.timeline.now += 400_000
        judge.complete(op, FAIL if why else OK, Ok(value, node), "".join(why))
    return judge


def charges(judge):
    return [(item.anomaly.kind, item.anomaly.operations[0], item.price, item.refunded) for item in judge.charges]
