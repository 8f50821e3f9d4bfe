"""Small clusters to attack, each with a claim."""

from __future__ import annotations

from capgame.game.puzzles.puzzle import FaultScript, Puzzle, build_puzzle
from capgame.levels.loader import load_text

HEAD = """\
capgame: 1
id: small
title: Small
act: 1
cluster:
  regions: {a: {nodes: n1, clients: 4/s}, b: {nodes: n2, clients: 4/s}, c: {nodes: n3, clients: 4/s}}
  rtt: {inside: 4ms, a~b: 20ms, a~c: 20ms, b~c: 20ms}
  monitor: {sites: [a, b, c], auto: on, detect: 2s}
deadline: 500ms
duration: 14s
seed: OWL
score: {uptime: 50%}
"""
REGISTER = "workload: {kind: register, keys: 1, reads: 60%}\n"
FRESH = "workload: {kind: register, keys: fresh, reads: 30%}\n"
CHAIR = """\
chair:
  claim: It holds.
  words:
    pause: {price: 1, is: {pause: X, for: 6s}}
    cut: {price: 2, is: {cut: X | *}}
    slow-clock: {price: 3, is: {clock: X, drift: -80%}}
"""
LEASE = HEAD + REGISTER + "strategies: {raft: {leader: n1, reads: lease}}\n" + CHAIR
ASKS = LEASE.replace("reads: lease", "reads: log")
ASYNC = HEAD + FRESH + "strategies: {primary-backup: {primary: n1}}\n" + CHAIR + "  breaks: [no-lost-writes]\n"


def puzzle(text: str) -> Puzzle:
    return build_puzzle(load_text(text))


def script(faults: str) -> FaultScript:
    """Parse a YAML list of faults, such as `[{at: 3s, cut: n1 | *}]`."""
    return load_text(f"{LEASE}faults: {faults}\n").faults
