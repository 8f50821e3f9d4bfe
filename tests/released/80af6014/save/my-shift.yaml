capgame: 1
id: my-shift
title: My shift
act: 1
cluster:
  regions:
    us: {nodes: n1 n2, clients: 0/s}
    eu: {nodes: n3, clients: 0/s}
  rtt: {inside: 2ms, us~eu: 80ms}
strategies:
  raft: {leader: n1}
workload: {kind: register, reads: 70%}
duration: 90s
seed: KIWI
deadline: 400ms
faults:
  - {at: 1.107435s, cut: eu | us}
requests:
  - {at: 1s, to: n3, op: write, key: x, value: 1}
  - {at: 8s, to: n1, op: write, key: x, value: 2}
  - {at: 10s, to: n3, op: read, key: x}
moves: {budget: 3, allow: [route]}
score: {uptime: 90%, correctness: 99%}
