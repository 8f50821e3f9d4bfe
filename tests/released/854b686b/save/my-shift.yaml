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
  - {at: 1s, lose: answer n1 -> client}
  - {at: 5s, repeat: forward n3 -> n1}
  - {at: 7s, hold: request client -> n3}
requests:
  - {at: 1s, to: n1, op: write, key: x, value: 1}
  - {at: 3s, to: n1, op: read, key: x, client: ann}
  - {at: 5s, to: n3, op: write, key: x, value: 2, client: ann}
  - {at: 7s, to: n3, op: read, key: x, client: ann}
moves: {budget: 3, allow: [route]}
score: {uptime: 90%, correctness: 99%}
