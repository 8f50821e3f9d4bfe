capgame: 1
id: two-writes
title: Two writes collide
story: Both sides accept a write. Which one is left after the heal?
teaches: A register keeps one value. Compare to see who refuses the other.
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
  - {at: 1s, for: 10s, cut: eu | us}
requests:
  - {at: 7s, to: n1, op: write, key: x, value: 1}
  - {at: 9s, to: n3, op: write, key: x, value: 2}
  - {at: 23s, to: n1, op: read, key: x}
score: {uptime: 90%, correctness: 99%}
