"""A small level with two regions and one fault, on which consistency and availability conflict."""

from __future__ import annotations

from capgame.levels.loader import load_text

LEVEL = """
capgame: 1
id: small
title: Small
act: 1
cluster:
  regions:
    us: {{nodes: n1 n2, clients: 8/s}}
    eu: {{nodes: n3, clients: 8/s}}
  rtt: {{inside: 2ms, us~eu: 80ms}}
strategies:
  raft: {{leader: n1}}
  crdt: {{gossip: 100ms}}
  pb: {{is: primary-backup, reads: nearest}}
workload: {{kind: register, keys: 3, reads: 70%}}
deadline: {deadline}
duration: 12s
seed: KIWI
faults: [{fault}]
moves: {{budget: 3, allow: [route, reads]}}
score: {{uptime: 90%, correctness: 90%, model: {model}}}
plays: [{plays}]
"""
CUT, NODES_ONLY = "{at: 2s, for: 8s, cut: us | eu}", "{at: 2s, for: 8s, cut: n3 | n1 n2}"
CRASH = "{at: 2s, for: 8s, crash: n3}"


def small(fault=CUT, deadline="400ms", model="linearizable", plays=""):
    return load_text(LEVEL.format(fault=fault, deadline=deadline, model=model, plays=plays))
