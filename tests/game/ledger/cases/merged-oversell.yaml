capgame: 1
id: merged-oversell
cluster: {regions: {us: {nodes: n1 n2, clients: 0/s}, eu: {nodes: n3, clients: 0/s}}}
strategies: {quorum: {r: 1, w: 1, conflict: siblings}}
workload: {kind: tickets, seats: 2, reserve: 50%, cancel: 50%}
duration: 40s
faults: [{at: 2s, for: 12s, cut: us | eu}]
moves: {budget: 20, allow: [replace, fence]}
score: {uptime: 50%, correctness: 10%, model: eventual, contracts: [no-oversell]}
requests:
  - {at: 1s, to: n1, op: reserve, key: e0, value: 1}
  - {at: 3s, to: n1, op: cancel, key: e0, value: 1}
  - {at: 4s, to: n1, op: reserve, key: e0, value: 2}
  - {at: 5s, to: n3, op: reserve, key: e0, value: 3}
