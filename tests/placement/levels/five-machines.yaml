capgame: 1
id: five-machines
story: Five machines hold a shop's prices. Asia is cut off, Europe loses power, a leader hangs, and America is cut off.
cluster:
  regions:
    asia: {nodes: n1 n2, clients: {0s: 3/s, 14s: 9/s}}
    eu: {nodes: n3 n4}
    us: {nodes: n5, clients: {0s: 12/s, 30s: 4/s}}
  rtt: {asia~eu: 100ms, eu~us: 60ms, asia~us: 120ms}
strategies:
  raft: {leader: us, reads: lease, election-timeout: 500ms}
  r3-w3: {is: quorum, n: 5, r: 3, w: 3, sloppy: off}
  r2-w2: {is: quorum, n: 5, r: 2, w: 2, sloppy: off}
  r1-w3: {is: quorum, n: 5, r: 1, w: 3, sloppy: off}
  crdt: {gossip: 200ms}
workload: {kind: register, keys: 30, reads: 70%}
deadline: 500ms
duration: 46s
faults:
  - {at: 3s, for: 10s, cut: asia | eu us}
  - {at: 15s, for: 8s, crash: eu}
  - {at: 25s, for: 4s, pause: leader}
  - {at: 31s, for: 13s, cut: us | asia eu}
score: {model: linearizable, uptime: 80%, correctness: 80%, prices: {stale-read: 2}}
plan: {place: on}
forecast: [{faults: exact, crowds: exact}]
