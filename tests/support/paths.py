"""Four regions in a row, without jitter, so that a request's legs can be worked out from the round trips."""

from dataclasses import replace

from capgame.game.config import configure_run
from capgame.game.session import Session
from capgame.levels.loader import load_text
from capgame.sim.stepped import run_stepped
from capgame.values.legs import CUSTOMER, Leg, LegKind
from capgame.views.request_path import Outcome, PathView

MS = 1_000
S = 1_000_000
REGION_OF = {"n1": "bay", "n2": "bay", "n3": "mesa", "n4": "cape", "n5": "cape"}
POSITION_MS = {"bay": 0, "mesa": 40, "glen": 70, "cape": 100}  # a round trip takes the difference
INSIDE_MS = 2
LEVEL = """
capgame: 1
id: in-a-row
cluster:
  regions:
    bay: {{nodes: n1 n2, clients: 6/s}}
    mesa: {{nodes: n3, clients: 6/s}}
    glen: {{clients: 6/s}}
    cape: {{nodes: n4 n5, clients: 12/s}}
  rtt: {{inside: 2ms, bay~mesa: 40ms, bay~glen: 70ms, bay~cape: 100ms,
        mesa~glen: 30ms, mesa~cape: 60ms, glen~cape: 30ms}}
  jitter: {jitter}
  {cluster}
strategies: {{{strategy}}}
workload: {workload}
deadline: {deadline}
duration: 30s
score: {{uptime: 50%}}
{extra}
"""


def round_trip_ms(one: str, other: str) -> int:
    """Return the round trip between two nodes or regions."""
    return abs(POSITION_MS[REGION_OF.get(one, one)] - POSITION_MS[REGION_OF.get(other, other)]) or INSIDE_MS


def row_level(
    strategy="raft: {leader: n1}",
    *,
    workload="{kind: register, keys: 50, reads: 50%}",
    deadline="130ms",
    jitter="0%",
    cluster="",
    extra="",
):
    fields = {"workload": workload, "deadline": deadline, "jitter": jitter, "cluster": cluster, "extra": extra}
    return load_text(LEVEL.format(strategy=strategy, **fields))


def watched_until(level, seconds) -> Session:
    session = Session(configure_run(level), watched=True)
    run_stepped(session.advance(round(seconds * S)))
    return session


def cape_write(**changes) -> PathView:
    """Return a late write from CAPE, by way of a leader in BAY whose majority needs CAPE."""
    legs = (
        Leg(LegKind.TRIP, CUSTOMER, "n5", 2_100),
        Leg(LegKind.TRIP, "n5", "n2", 100_700),
        Leg(LegKind.QUORUM, "n2", "n4", 101_200, ("n2", "n3", "n4"), ("n1", "n5")),
    )
    path = PathView("cape", "write", Outcome.LATE, 204 * MS, 155 * MS, legs, REGION_OF, {"n2": "leader"})
    return replace(path, **changes)
