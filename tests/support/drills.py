"""Small drills, whose outcomes can be worked out by counting machines."""

from capgame.levels.loader import load_text

REGIONS = ("east", "west", "eu")
RTT_MS = {("east", "west"): 60, ("east", "eu"): 80, ("west", "eu"): 130}

CLUSTER = """\
capgame: 1
id: three-regions
cluster:
  regions:
    east: {nodes: n1 n2 n3, clients: 3/s}
    west: {nodes: n4, clients: 2/s}
    eu: {nodes: n5, clients: 2/s}
  rtt: {east~west: 60ms, east~eu: 80ms, west~eu: 130ms}
plan: {place: on}
strategies: {raft: {leader: east, election-timeout: 500ms}, majority: {}}
workload: {kind: register, retry: 2}
deadline: 800ms
duration: 12s
moves: {allow: [restart, route]}
score: {uptime: 60%}
"""
ANY_REGION = CLUSTER + "faults:\n  - {at: 1s, crash: east or west or eu}\n"
NAMED_CAUSES = (
    CLUSTER
    + """\
causes:
  calm: {was: Nothing happened.}
  east-down: {was: East lost power.}
  west-down: {was: West lost power., clients: {eu: 6/s}}
faults:
  - {at: 1s, crash: east, if: east-down}
  - {at: 2s, crash: west, if: west-down}
"""
)
DRILL = "drill: on\n"
SHORTHAND_DRILL = ANY_REGION + DRILL
NAMED_DRILL = NAMED_CAUSES + DRILL
TWO_PRODUCTS = """\
capgame: 1
id: three-regions
drill: on
cluster: {regions: {east: {nodes: n1 n2, clients: 8/s}, west: {nodes: n3, clients: 4/s}}}
products:
  cart: {share: 70%, workload: {kind: register}, strategies: {raft: {}}, score: {uptime: 50%}}
  bank: {share: 30%, workload: {kind: register}, strategies: {majority: {}}, score: {uptime: 90%}}
duration: 8s
faults: [{at: 2s, crash: east or west}]
"""


def level_of(text):
    return load_text(text, "three-regions.yaml")


def level_file(folder, text):
    path = folder / "three-regions.yaml"
    path.write_text(text, encoding="utf-8")
    return str(path)
