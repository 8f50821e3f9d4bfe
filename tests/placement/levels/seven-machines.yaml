capgame: 1
id: seven-machines
story: Seven machines hold a shop's prices on four continents, and every continent has a bad moment.
cluster:
  regions:
    asia: {nodes: n1 n2 n3 n4 n5 n6 n7, clients: {0s: 3/s, 14s: 8/s}}
    eu: {clients: 4/s}
    us: {clients: {0s: 10/s, 24s: 3/s}}
    au: {clients: 2/s}
  rtt: {asia~eu: 140ms, asia~us: 120ms, asia~au: 80ms, eu~us: 60ms, eu~au: 220ms, us~au: 150ms}
plan: {place: on, knobs: [reads]}
strategies:
  raft: {leader: asia, reads: lease, election-timeout: 700ms}
  r4-w4: {is: quorum, n: 7, r: 4, w: 4, sloppy: off}
  r2-w3: {is: quorum, n: 7, r: 2, w: 3, sloppy: off}
  crdt: {gossip: 200ms}
workload: {kind: register, keys: 30, reads: 70%}
deadline: 500ms
duration: 42s
faults:
  - {at: 3s, for: 9s, cut: asia au | eu us}
  - {at: 14s, for: 6s, crash: eu}
  - {at: 21s, for: 3s, pause: leader}
  - {at: 26s, for: 8s, cut: us | asia eu au}
  - {at: 35s, for: 5s, crash: asia}
forecast: [{faults: exact, crowds: exact}]
moves: {budget: 2, allow: [freeze, reads]}
score: {model: linearizable, uptime: 78%, correctness: 80%, prices: {stale-read: 2}}
