"""Small levels and moves whose harm has known causes."""

from __future__ import annotations

from capgame.levels.loader import load_text

WRONG_TERMINAL = """
capgame: 1
id: wrong-terminal
cluster: {regions: {hall: {nodes: [db1, db2], clients: 15/s}}}
strategies: {async: {is: primary-backup, primary: db1, replication: async}}
workload: {kind: register, keys: fresh, reads: 30%}
duration: 50s
moves: {allow: [replace], budget: 6}
score: {uptime: 60%, correctness: 90%}
faults:
  - {at: 8s, for: 20s, link: db1 -> db2, loss: 100%}
"""
BOX_OFFICE_MOVES = ("5s promote n2", "17s freeze n1", "38.5s reconcile all replay")


def small_level(strategy, *faults):
    return load_text(f"""
capgame: 1
id: small
cluster: {{regions: {{a: {{nodes: n1, clients: 10/s}}, b: {{nodes: [n2, n3]}}}}}}
strategies: {{{strategy}: {{}}}}
workload: {{kind: register, keys: 4, reads: 0%}}
duration: 20s
faults: [{", ".join(faults)}]
moves: {{allow: [shed], budget: 2}}
score: {{uptime: 90%, model: eventual}}
""")
