"""A small level with one replica in each of three regions, for any strategy, workload and faults."""

from __future__ import annotations

from capgame.levels.loader import load_text
from capgame.values.write_order import WriteOrder

LEVEL = """
capgame: 1
id: failovers
cluster:
  regions:
    a: {{nodes: n1, clients: {rate}/s}}
    b: {{nodes: n2, clients: {rate}/s}}
    c: {{nodes: n3, clients: {rate}/s}}
strategies: {{{strategy}}}
workload: {{{workload}}}
duration: 14s
faults: [{faults}]
moves: {{budget: 6, allow: [{allow}]}}
requests: [{requests}]
score: {{uptime: 10%, correctness: 99%, {score}}}
"""
ASYNC = "primary-backup: {primary: n1, replication: async}"


def three_regions(strategy, workload, faults="", *, rate=5, allow="promote", requests=(), score=""):
    scenario = {"strategy": strategy, "workload": workload, "faults": faults, "requests": ", ".join(requests)}
    return load_text(LEVEL.format(**scenario, rate=rate, allow=allow, score=score))


def request(at, node, op, value=None, key="own"):
    """Return a scripted request on a key. The default is one that the background traffic doesn't use."""
    argument = "" if value is None else f", value: {value}"
    return f"{{at: {at}, to: {node}, op: {op}, key: {key}{argument}}}"


def overlapping_writes(second_write_at="1000100us", score=""):
    """Under a CRDT, n1 takes a write and n2 a later one. n1 is read before and after the later one reaches it."""
    requests = [
        request("1s", "n1", "write", 901),
        request(second_write_at, "n2", "write", 902),
        request("2s", "n1", "read"),
        request("6s", "n1", "read"),
    ]
    workload = "kind: register, keys: 1, reads: 100%"
    faults = "{at: 500ms, for: 3s, cut: n1 | n2 n3}"
    return three_regions("crdt: {}", workload, faults, rate=1, allow="freeze", requests=requests, score=score)


def hide_write_order(monkeypatch):
    """Record no order of the writes, as a user's own strategy doesn't. The checker then has to guess it."""
    monkeypatch.setattr(WriteOrder, "record_version", lambda *_: None)
