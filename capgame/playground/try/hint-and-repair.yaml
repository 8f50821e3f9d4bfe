capgame: 1
id: hint-and-repair
title: A hint and a read repair
story: A replica is down during a write. How does it catch up?
teaches: A read repairs only what is read. A hint needs no reader.
cluster:
  regions:
    us: {nodes: n1 n2, clients: 0/s}
    eu: {nodes: n3 n4 n5, clients: 0/s}
  rtt: {inside: 2ms, us~eu: 80ms}
strategies:
  quorum: {sloppy: on, handoff-every: 30s, anti-entropy-every: 1m}
workload: {kind: register, reads: 70%}
deadline: 400ms
duration: 90s
faults:
  - {at: 1s, for: 8s, crash: n3, say: "Three of the five nodes store x, and n3 is one of them.", say-end: "n3 is back with its old value. The hint waits for its timer."}
  - {at: 19s, time-out: n2, say: "The timer runs out. n2 hands over the hint, and forgets it."}
requests:
  - {at: 7s, to: n1, op: write, key: x, value: 1, say: "Another node stands in for n3, and keeps a hint for it."}
  - {at: 15s, to: n4, op: read, key: x, say: "A read finds that n3 is behind, and sends it the newer value."}
score: {uptime: 90%, correctness: 99%}
