"""Runs a level that has only scripted requests, and reads which of them were charged."""

from capgame.game.headless import run_level
from tests.recount.recount_runs import make_level

CUT = "{at: 500ms, cut: n1 | n2 n3}"


def scripted(workload, steps, score, faults=(CUT,), strategy="crdt"):
    """Each step is `NODE OPERATION [VALUE]`. They all come from one customer, if they go to n1 or n2."""
    key = {"feed": "u0", "tickets": "e0"}.get(workload.split(",")[0], "k0")
    requests = [
        f"{{at: {1 + index}s, to: {node}, op: {f}, key: {key}{''.join(f', value: {value}' for value in values)}}}"
        for index, (node, f, *values) in enumerate(map(str.split, steps))
    ]
    level = make_level(workload, strategy, score=score, faults=faults, requests=requests, rate=0, seconds=10)
    return run_level(level, traced=False).result


def blamed(result):
    return [(wrong.operations[0], wrong.kind, wrong.price) for wrong in result.anomalies]
