capgame: 1
id: three-machines
story: Three machines, three cities, and each city's cable goes once.
cluster:
  regions:
    west: {nodes: n1, clients: {0s: 2/s, 17s: 8/s, 27s: 4/s}}
    mid: {nodes: n2, clients: 2/s}
    east: {nodes: n3, clients: {0s: 16/s, 17s: 8/s}}
  rtt: {west~mid: 40ms, mid~east: 40ms, west~east: 80ms}
strategies:
  raft: {leader: east}
  crdt: {gossip: 100ms}
  escrow: {}
workload: {kind: tickets, seats: 440, reserve: 100%}
deadline: 400ms
duration: 38s
faults:
  - {at: 3s, for: 12s, cut: east | west mid}
  - {at: 17s, for: 10s, cut: west | mid east}
  - {at: 29s, for: 7s, cut: mid | west east}
score: {model: eventual, uptime: 72%, correctness: 72%, prices: {oversold: 2}}
plan: {place: on}
forecast: [{faults: exact, crowds: exact}]
