"""Small levels for `capgame frontier --search`, a way to run it on them, and made-up plays that it confirmed."""

from pathlib import Path

from capgame.analyses.reruns.outcome import TrialOutcome
from capgame.authoring.search.targets import ConfirmedPlay
from capgame.game.headless import RunChoices
from tests.support.command import capgame
from tests.support.results import make_result

FILE = Path("mine.yaml")
CLUSTER = """
capgame: 1
id: mine
cluster: {regions: {us: {nodes: n1 n2, clients: 3/s}, eu: {nodes: n3, clients: 3/s}}}
duration: 15s
"""
REGISTER = f"""{CLUSTER}
faults: [{{at: 3s, for: 10s, cut: us | eu}}]
score: {{uptime: 95%}}
strategies: [raft, crdt]
workload: {{kind: register, keys: 1}}
moves: {{allow: [reads]}}
"""
TICKETS = f"""{CLUSTER}
score: {{uptime: 80%, model: invariant}}
strategies: [escrow]
workload: {{kind: tickets, seats: 200, reserve: 50%, list: 50%}}
"""
SCENARIO = """
capgame: 1
id: seats
cluster:
  regions:
    us: {nodes: n1 n2, clients: 3/s}
    eu: {nodes: n3, clients: 9/s}
strategies: {raft: {leader: n1}, crdt: {}}
workload: {kind: tickets, seats: 56, reserve: 60%, list: 40%}
duration: 14s
faults: [{at: 1s..2s, for: 11s, cut: us | eu, page: 1s}]
moves: {budget: 1, refill: 1m, allow: [reads, freeze], from: page}
"""
LEVEL = SCENARIO + "score: {model: eventual, uptime: 60%, correctness: 90%}\n"
LIBRARY = """
capgame: 1
id: mine
cluster: {regions: {north: {nodes: n1 n2, clients: 20/s}, south: {nodes: n3, clients: 20/s}}}
score: {uptime: 90%}
duration: 12s
workload: {kind: tickets, list: 60%, reserve: 40%, seats: 20}
faults: [{at: 4s, for: 4s, cut: north | south}]
strategies: [raft]
"""
HOPELESS = TICKETS.replace("80%", "80%, correctness: 99%") + "moves: {allow: [freeze]}\n"


def search(text, *words, runs=6):
    FILE.write_text(text, encoding="utf-8")
    return capgame("frontier", str(FILE), "--search", f"--runs={runs}", "--seeds=1", "--jobs=1", *words)


def unwrapped(text):
    return " ".join(text.split())


def confirmed(offer, *nights, idle=False, keeps_contracts=True):
    candidate = RunChoices(offer, moves=() if idle else ("0s freeze n3",))
    contracts = {"no-lost-writes": "kept" if keeps_contracts else "broken"}
    results = (
        TrialOutcome(make_result(uptime={"value": uptime}, truth={"value": correctness}, contracts=contracts))
        for uptime, correctness in nights
    )
    return ConfirmedPlay(candidate, tuple(results))
