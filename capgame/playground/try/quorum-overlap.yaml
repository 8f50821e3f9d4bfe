capgame: 1
id: quorum-overlap
title: R + W > N
story: A write needs 2 of 3 nodes, and a read 1. Must they meet?
teaches: r = 1 can miss a write. r = 2 (see "strategy") can't, as 2 + 2 > 3.
cluster:
  regions:
    us: {nodes: n1 n2, clients: 0/s}
    eu: {nodes: n3, clients: 0/s}
  rtt: {inside: 2ms, us~eu: 80ms}
strategies:
  quorum: {r: 1, w: 2, sloppy: off, read-repair: off, anti-entropy-every: 1m}
workload: {kind: register, reads: 70%}
deadline: 400ms
duration: 90s
faults:
  - {at: 1s, cut: n1 | n3}
requests:
  - {at: 7s, to: n1, op: write, key: x, value: 1}
  - {at: 9s, to: n2, op: read, key: x}
  - {at: 11s, to: n3, op: read, key: x}
score: {uptime: 90%, correctness: 99%}
