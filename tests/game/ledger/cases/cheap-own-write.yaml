capgame: 1
id: cheap-own-write
cluster:
  regions:
    east: {nodes: n1, clients: 0/s}
    west: {nodes: n2, clients: 0/s}
strategies:
  primary-backup: {primary: n1, reads: nearest}
workload: {kind: register}
duration: 8s
faults: [{at: 1s, for: 5s, cut: n1 | n2}]
requests:
  - {at: 2s, to: n1, op: write, key: x, value: 1, client: ann}
  - {at: 3s, to: n2, op: read, key: x, client: ann}
score: {uptime: 50%, correctness: 40%, model: linearizable, prices: {stale-read: 0.1}}
