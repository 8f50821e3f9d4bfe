capgame: 1
id: stale-read
title: A stale read
story: What does a node answer when it has missed a write?
teaches: A node that is cut off can answer, or be sure. Compare to see both.
cluster:
  regions:
    us: {nodes: n1 n2, clients: 0/s}
    eu: {nodes: n3, clients: 0/s}
  rtt: {inside: 2ms, us~eu: 80ms}
strategies:
  crdt: {}
workload: {kind: register, reads: 70%}
deadline: 400ms
duration: 90s
faults:
  - {at: 1s, cut: eu | us}
requests:
  - {at: 7s, to: n1, op: write, key: x, value: 1}
  - {at: 9s, to: n3, op: read, key: x}
score: {uptime: 90%, correctness: 99%}
