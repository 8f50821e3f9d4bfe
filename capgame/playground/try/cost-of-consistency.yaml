capgame: 1
id: cost-of-consistency
title: What consistency costs
story: Nothing is broken. How long does an answer take, near and far?
teaches: Being sure takes round trips. Compare to see who skips them.
cluster:
  regions:
    us: {nodes: n1 n2, clients: 0/s}
    eu: {nodes: n3, clients: 0/s}
  rtt: {inside: 2ms, us~eu: 80ms}
strategies:
  raft: {leader: n1}
workload: {kind: register, reads: 70%}
deadline: 400ms
duration: 90s
requests:
  - {at: 1s, to: n1, op: write, key: x, value: 1}
  - {at: 3s, to: n3, op: write, key: x, value: 2}
  - {at: 5s, to: n1, op: read, key: x}
  - {at: 7s, to: n3, op: read, key: x}
score: {uptime: 90%, correctness: 99%}
