"""Short sessions of any strategy on three nodes and one key, for following single requests."""

from capgame.game.config import configure_run
from capgame.game.session import Session
from capgame.levels.loader import load_text

LEVEL = """
capgame: 1
id: paths
cluster:
  regions: {{us: {{nodes: n1 n2 n3, clients: {rate}/s}}}}
  rtt: {{inside: 10ms}}
  jitter: 0%
strategies: [{strategy}]
workload: {{kind: register, keys: 1, retry: 0}}
duration: {seconds}s
faults: [{fault}]
requests:
  - {{at: 1s, to: n2, op: write, key: x, value: 9001}}
  - {{at: 1s, to: n2, op: read, key: y}}
score: {{uptime: 50%}}
"""


def new_session(strategy, fault="", rate=30, seconds=3, **options):
    text = LEVEL.format(strategy=strategy, fault=fault, rate=rate, seconds=seconds)
    return Session(configure_run(load_text(text)), **options)
