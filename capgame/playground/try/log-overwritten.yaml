capgame: 1
id: log-overwritten
title: A log is overwritten
story: A cut-off leader keeps taking writes. What becomes of them?
teaches: The new leader's log wins. Only committed entries are safe.
cluster:
  regions:
    us: {nodes: n1 n2, clients: 0/s}
    eu: {nodes: n3 n4 n5, clients: 0/s}
  rtt: {inside: 2ms, us~eu: 80ms}
strategies:
  raft: {leader: n1, check-quorum: off}
workload: {kind: register, reads: 70%}
deadline: 400ms
duration: 90s
faults:
  - {at: 3s, for: 12s, cut: eu | us, say: "EU has three of five votes, and elects a leader of a later term.", say-end: "n1 hears of the later term, and drops its uncommitted entries."}
requests:
  - {at: 1s, to: n1, op: write, key: x, value: 7, say: "A majority stores x=7, so the commit mark \u2503 moves past it."}
  - {at: 9s, to: n1, op: write, key: x, value: 1, say: "n1 still thinks it leads. Two copies can't commit x=1."}
  - {at: 11s, to: n1, op: write, key: x, value: 2, say: "x=2 waits beyond the commit mark too."}
  - {at: 13s, to: n3, op: write, key: x, value: 3, say: "EU commits x=3 at the place where the US has x=2."}
score: {uptime: 90%, correctness: 99%}
