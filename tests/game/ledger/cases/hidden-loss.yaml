capgame: 1
id: hidden-loss
cluster:
  regions:
    east: {nodes: n1, clients: 0/s}
    west: {nodes: n2, clients: 0/s}
strategies:
  primary-backup: {primary: n1}
workload: {kind: register}
duration: 15s
faults: [{at: 1s, for: 10s, cut: east | west}]
moves: {allow: [promote]}
requests:
  - {at: 2s, to: n1, op: write, key: x, value: 1}
  - {at: 8s, to: n2, op: write, key: x, value: 2}
score: {uptime: 50%, contracts: [no-lost-writes]}
