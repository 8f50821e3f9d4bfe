"""A short Raft level with one cut, with and without a forecast that announces it."""

NIGHT = """
capgame: 1
id: measured
cluster: {regions: {a: {nodes: n1 n2, clients: 3/s}, b: {nodes: n3, clients: 7/s}}}
strategies: {raft: {leader: n1}}
workload: {kind: register}
duration: 30s
faults: [{at: 10s, for: 9s, cut: n3 | n1 n2}]
moves: {allow: [route]}
score: {uptime: 60%}
"""
ANNOUNCED = NIGHT + "forecast: [{faults: exact, until: 11s}]\n"
