capgame: 1
id: two-failovers
cluster: {regions: {us: {nodes: n1 n2, clients: 0/s}, eu: {nodes: n3, clients: 0/s}}}
strategies: {primary-backup: {}}
workload: {kind: register}
duration: 40s
faults: [{at: 2s, for: 2s, cut: n1 | n2 n3}, {at: 3s, crash: n1}]
moves: {budget: 20, allow: [replace, fence, promote]}
score: {uptime: 50%, correctness: 10%, model: eventual, contracts: [no-split-brain], prices: {diverged-write: 9}}
requests:
  - {at: 2.5s, to: n1, op: write, key: a, value: 1}
  - {at: 13s, to: n2, op: write, key: b, value: 2}
