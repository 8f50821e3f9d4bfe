capgame: 1
id: wrong-clock
title: A wrong clock wins
story: The last write wins. Who says which one was last?
teaches: Last write wins is only as right as the clocks are.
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
  - {at: 1s, clock: n3, skew: +18s, say: "n3's clock runs 18 seconds ahead."}
  - {at: 7s, for: 10s, cut: eu | us, say: "Neither side will see the other's write.", say-end: "The higher stamp wins, and the newer value is gone."}
requests:
  - {at: 13s, to: n3, op: write, key: x, value: 1, say: "At 13 s, n3 stamps x=1 with its own time of 31 s."}
  - {at: 15s, to: n1, op: write, key: x, value: 2, say: "x=2 comes two seconds later, but gets the lower stamp."}
  - {at: 29s, to: n1, op: read, key: x, say: "n1 said ok to 2, and now answers 1."}
score: {uptime: 90%, correctness: 99%}
