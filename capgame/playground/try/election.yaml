capgame: 1
id: election
title: An election
story: The leader crashes. Who takes over, and how do they know?
teaches: A timer runs out, and a majority votes. One node alone can't win.
cluster:
  regions:
    us: {nodes: n1 n2, clients: 0/s}
    eu: {nodes: n3, clients: 0/s}
  rtt: {inside: 2ms, us~eu: 80ms}
strategies:
  raft: {leader: n1, pre-vote: off}
workload: {kind: register, reads: 70%}
deadline: 400ms
duration: 90s
faults:
  - {at: 1s, crash: n1}
requests:
  - {at: 7s, to: n3, op: write, key: x, value: 1}
score: {uptime: 90%, correctness: 99%}
