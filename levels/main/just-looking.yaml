# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: just-looking
title: Just Looking
act: 1
number: 2
teaches: >
  You can choose per operation. A replica that is cut off can keep serving reads while it refuses writes.
story: >
  You run an airline's bookings, and the cable is about to go again. Most visitors are just looking, and an old seat map
  does them no harm. A few overbooked passengers get vouchers; dozens get on the news.

cluster:
  regions:
    us: {nodes: n1 n2, clients: 12/s}
    eu: {nodes: n3, clients: 12/s}
  rtt: {inside: 2ms, us~eu: 80ms}

strategies:
  raft: {leader: n1}
  crdt: {gossip: 100ms}

workload: {kind: tickets, seats: 90, reserve: 25%, list: 75%}
deadline: 400ms
duration: 32s
seed: JET

faults:
  - at: 4s
    for: 26s
    cut: us | eu
    page: 1s
    say: The cable is cut. Europe's replica, n3, is on its own with its customers.

moves: {budget: 1, refill: 1m, allow: [reads, freeze], from: page}

score:
  model: eventual
  uptime: 68%
  correctness: 96%
  stars: [700, 800]

show: {details: [attention]}

plays:
  - {name: idle raft, strategy: raft, expect: [outcome is lost, correctness is 100%]}
  - {name: idle crdt, strategy: crdt, expect: [outcome is lost, uptime is 100%, counts.oversold >= 30]}
  - {name: reference, strategy: raft, moves: [page 1 + 1s reads n3 stale], expect: [stars is 3, correctness is 100%]}
  - {name: best crdt, strategy: crdt, moves: [page 1 + 0s freeze n3, page 1 + 25.5s thaw n3], expect: [stars is 3]}
  - {name: best known, strategy: raft, moves: [page 1 + 0s reads n3 stale], expect: [stars is 3]}
lesson: {choice: on, without: [reads, freeze]}

hints:
  - Either strategy can win, but neither wins alone. One refuses too much in Europe, and the other sells too much.
  - Looking is harmless and booking is not. Make n3 do the one without the other.
  - "With raft, `reads n3 stale` lets Europe look at n3's own copy. With crdt, `freeze n3` stops it from selling."

debrief:
  aha: >
    Both ways to win end alike: Europe can look but not book. Its writes give up availability. Its reads give up
    consistency: they aren't linearizable, that is, always as current as a single copy. This airline never promised
    that.
  nouns:
    places: {us: America, eu: Europe}
    people: {reserve: a passenger, list: a visitor}
    others: {reserve: another passenger}
    things: {reserve: the flight}
  ask: Which operations in your own system could live with an old answer?
  sources:
    - "Brewer 2012: CAP twelve years later, on limiting some operations during a partition"
