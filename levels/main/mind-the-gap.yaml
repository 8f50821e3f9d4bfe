# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: mind-the-gap
title: Mind the Gap
act: 2
number: 22
teaches: >
  A failover loses what the new primary has not received yet. While the old one is still sending, waiting buys correctness with downtime.
story: >
  Head office's replica, n1, is in charge, and its disk is nearly full. Backups run many seconds behind. A Raft leader
  in one shop is too slow for the other. A CRDT hides new orders from the other shop for up to 15 seconds.

cluster:
  regions:
    office: {nodes: n1}
    city: {nodes: n2, clients: 12/s}
    coast: {nodes: n3, clients: 12/s}
  rtt: {office~city: 50ms, office~coast: 50ms, city~coast: 90ms}
  lag: {n2: 17s, n3: 10s}

strategies:
  raft: {leader: n1, reads: lease}
  primary-backup: {primary: n1}
  crdt: {gossip: 15s}

workload: {kind: register, keys: fresh, reads: 30%}
deadline: 120ms
duration: 44s
seed: TRAM

faults:
  - at: 17s
    disk-full: n1
    page: 1s
    say: n1's disk filled up at 0:17. Only under primary-backup do n2 and n3 lag, by 17 s and 10 s; n1 still sends to them.

moves: {budget: 2, refill: 1m, allow: [promote, transfer], from: page}

score:
  uptime: 62%
  correctness: 68%
  prices: {lost-write: 3, stale-read: 3}
  stars: [700, 835]

show: {details: [clock], values: [order]}

plays:
  - {name: idle raft, strategy: raft, expect: [outcome is lost, correctness is 100%]}
  - {name: best raft, strategy: raft, moves: [page 1 + 0s transfer n2], expect: [outcome is won, correctness is 100%]}
  - {name: idle primary-backup, strategy: primary-backup, expect: [outcome is lost]}
  - {name: too early, strategy: primary-backup, moves: [page 1 + 2s promote n3], expect: [stars < 3, counts.lost-write >= 30]}
  - {name: reference, strategy: primary-backup, moves: [page 1 + 7s promote n3], expect: [stars is 3]}
  - {name: too late, strategy: primary-backup, moves: [page 1 + 15s promote n3], expect: [stars is 2, correctness is 100%]}
  - {name: the other backup, strategy: primary-backup, moves: [page 1 + 7s promote n2], expect: [stars < 2, counts.lost-write >= 60]}
  - {name: best crdt, strategy: crdt, expect: [outcome is won, uptime is 100%]}
  - {name: a little early, strategy: primary-backup, moves: [page 1 + 5s promote n3], expect: [stars is 2, counts.lost-write >= 10]}
lesson: {choice: on}

hints:
  - Whatever a backup hasn't received when it takes over is lost. Which backup has everything first, and when?
  - The last order was taken at 0:17. Add the backup's delay, and remember that a promotion takes two seconds.
  - "Pick primary-backup. Run the clock to 0:25, then `promote n3`."

debrief:
  frontier: on
  aha: >
    An asynchronous backup is as far behind as its lag. Promote it early and the gap is lost; promote it late and you
    refuse orders for nothing. Raft hands over without a gap, but pays for that on every write.
  nouns:
    places: {office: head office, city: the city, coast: the coast}
    people: {write: a customer, read: a clerk}
  ask: How long would you wait for a backlog if you couldn't tell whether it was still coming?
  sources:
    - "GitHub 2018: October 21 post-incident analysis, on writes that had not been replicated before a failover"
