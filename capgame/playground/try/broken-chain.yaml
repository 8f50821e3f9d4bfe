capgame: 1
id: broken-chain
title: A chain loses its middle
story: Every write passes through n2. What if n2 dies?
teaches: A node keeps each write until the tail has confirmed it.
cluster:
  regions:
    us: {nodes: n1 n2, clients: 0/s}
    eu: {nodes: n3, clients: 0/s}
  rtt: {inside: 2ms, us~eu: 80ms}
strategies:
  chain: {detect: 8s}
workload: {kind: register, reads: 70%}
deadline: 400ms
duration: 90s
faults:
  - {at: 3s, crash: n2, say: "n2 dies. The others will need 8 seconds to notice."}
requests:
  - {at: 1s, to: n1, op: write, key: x, value: 1, say: "A write goes from the head to the tail, which confirms it."}
  - {at: 5s, to: n1, op: write, key: x, value: 2, say: "x=2 gets no further than n1, and waits beyond the mark \u2503."}
  - {at: 7s, to: n3, op: read, key: x, say: "The tail answers 1. Then n2 is left out, and n1 resends x=2."}
  - {at: 17s, to: n3, op: read, key: x, say: "The write that timed out has taken effect after all."}
score: {uptime: 90%, correctness: 99%}
