"""Small levels that are lost because of where the machines are, one for each such reason of the account."""

from __future__ import annotations

from capgame.levels.level import Level
from capgame.levels.loader import load_text

ROW_OF_TOWNS = """
capgame: 1
id: row-of-towns
cluster:
  regions:
    home: {nodes: n1, clients: 10/s}
    near: {nodes: n2}
    far: {nodes: n3}
  rtt: {home~near: 20ms, home~far: 160ms, near~far: 150ms}
strategies: {only: {STRATEGY}}
workload: {kind: register, keys: 4}
deadline: DEADLINE
duration: DURATION
faults: [FAULTS]
moves: {allow: [promote]}
score: {uptime: UPTIME, model: eventual}
"""

TWO_HALLS = """
capgame: 1
id: two-halls
cluster:
  regions:
    east: {nodes: n1 n2, clients: 10/s}
    west: {nodes: n3 n4}
  rtt: {east~west: 20ms}
strategies: {only: {STRATEGY}}
workload: {kind: register, keys: 16}
duration: 6s
faults: [FAULTS]
score: {uptime: 95%, model: eventual}
"""


def row_of_towns(
    strategy: str, faults: str = "", deadline: str = "250ms", duration: str = "10s", uptime: str = "50%"
) -> Level:
    text = ROW_OF_TOWNS.replace("STRATEGY", strategy).replace("FAULTS", faults).replace("DEADLINE", deadline)
    return load_text(text.replace("DURATION", duration).replace("UPTIME", uptime))


def two_halls(strategy: str, faults: str) -> Level:
    return load_text(TWO_HALLS.replace("STRATEGY", strategy).replace("FAULTS", faults))
