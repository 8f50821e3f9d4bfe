capgame: 1
id: lost-write
title: A failover loses a write
story: A cut-off primary says ok. Does that write survive a failover?
teaches: An ok is as safe as the copies behind it. Compare to see who waits.
cluster:
  regions:
    us: {nodes: n1 n2, clients: 0/s}
    eu: {nodes: n3, clients: 0/s}
  rtt: {inside: 2ms, us~eu: 80ms}
strategies:
  primary-backup: {primary: n1, failover: auto}
workload: {kind: register, reads: 70%}
deadline: 400ms
duration: 90s
faults:
  - {at: 3s, for: 10s, cut: n1 | *, say: "n1 is cut off, and doesn't know it.", say-end: "n1 drops x=2. Only an operator could redo it, with reconcile."}
requests:
  - {at: 1s, to: n1, op: write, key: x, value: 1}
  - {at: 3.5s, to: n1, op: write, key: x, value: 2, say: "n1 says ok alone. With failover=auto, a backup then takes over."}
  - {at: 11s, to: n2, op: read, key: x}
score: {uptime: 90%, correctness: 99%}
