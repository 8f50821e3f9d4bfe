capgame: 1
id: counted-twice
title: A retry counts twice
story: The answer to an update is lost. Is it safe to send it again?
teaches: A timeout is not a no. A safe retry carries the same request id.
cluster:
  regions:
    us: {nodes: n1 n2, clients: 0/s}
    eu: {nodes: n3, clients: 0/s}
  rtt: {inside: 2ms, us~eu: 80ms}
strategies:
  raft: {leader: n1}
workload: {kind: counter, read: 60%, add: 40%}
deadline: 400ms
duration: 90s
faults:
  - {at: 1s, lose: answer n1 -> client}
requests:
  - {at: 1s, to: n1, op: add, key: x, value: 1, say: "Ann adds 1. It is committed, but the answer never reaches her."}
  - {at: 3s, to: n1, op: add, key: x, value: 1, say: "She tries again. To n1 it is a new request, with its own entry."}
  - {at: 5s, to: n1, op: read, key: x, say: "She meant to add 1, and the counter says 2."}
score: {uptime: 90%, correctness: 99%}
