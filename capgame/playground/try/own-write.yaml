capgame: 1
id: own-write
title: Read your own write
story: Ann writes in the US, and travels. Will she see her own write?
teaches: A session guarantee is per client. Compare to see who keeps it.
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
  - {at: 1s, cut: eu | us, say: "n3 will hear of no write in the US."}
requests:
  - {at: 7s, to: n1, op: write, key: x, value: 1, say: "Ann writes x=1 at n1."}
  - {at: 9s, to: n3, op: read, key: x, say: "Bob gets an old value. That is allowed: he hasn't seen a newer."}
  - {at: 11s, to: n3, op: read, key: x, client: ann, say: "Ann gets the same old value, and for her it is wrong."}
score: {model: sessions, uptime: 90%, correctness: 99%}
