capgame: 1
id: sums-cancel
cluster: {regions: {us: {nodes: n1 n2, clients: 0/s}, eu: {nodes: n3, clients: 0/s}}}
strategies: {causal: {}}
workload: {kind: bank, accounts: 1, deposit: 100%}
duration: 40s
faults: [{at: 2s, for: 12s, cut: us | eu}]
moves: {budget: 20, allow: [replace, fence]}
score: {uptime: 50%, correctness: 10%, model: eventual, contracts: [money-conserved], prices: {money-made: 9}}
requests:
  - {at: 1s, to: n1, op: deposit, key: k0, value: 10}
  - {at: 4s, to: n1, op: withdraw, key: k0, value: 15}
  - {at: 5s, to: n3, op: deposit, key: k0, value: 5}
