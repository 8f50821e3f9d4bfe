"""A playground and its code as first released. Never regenerate the code: later versions must keep opening it."""

from capgame.playground.settings import StrategySetting
from capgame.playground.state import PlaygroundState
from capgame.sim.moves.parser import parse_immediate_move

FIVE_STEPS = """\
capgame: 1
id: playground
title: Playground
act: 1
cluster:
  regions:
    us: {nodes: n1 n2, clients: 0/s}
    eu: {nodes: n3, clients: 0/s}
  rtt: {inside: 2ms, us~eu: 80ms}
strategies:
  raft: {leader: n1}
workload: {kind: register, reads: 70%}
duration: 90s
seed: KIWI
deadline: 400ms
faults:
  - {at: 3s, for: 10s, cut: eu | us}
requests:
  - {at: 1s, to: n3, op: write, key: x, value: 1}
  - {at: 9s, to: n1, op: write, key: x, value: 2}
  - {at: 11s, to: n3, op: read, key: x}
score: {uptime: 90%, correctness: 99%}
"""
WITH_MOVES = PlaygroundState(
    FIVE_STEPS,
    ((4_000_000, parse_immediate_move("route eu n1")), (7_000_001, parse_immediate_move("route eu n2"))),
    12_500_000,
    (StrategySetting("quorum", (("r", "1"), ("w", "3"))),),
)
SAMPLE_CODE = (
    "cap3:251G4RVAK3T8AM8CJ8583VPB6CYDHERXK5QQ9ZY6F4K4C7J879GP4AK269J2MSSJ3S6GX9160XHX54M345DDR4JE1TB4899"
    "04FJ08S28HM208014RHVC0"
)
