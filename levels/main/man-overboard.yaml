# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: man-overboard
title: Man Overboard
act: 2
number: 26
teaches: >
  W is how many copies a write has before you vouch for it, and also how many replicas a side needs to keep working.
story: >
  You track parcels. One replica is on the deck of a ferry, which is sailing out of radio range into a storm. Later,
  roadworks will cut the depot from the port. Three requests in ten are lookups.

cluster:
  regions:
    depot: {nodes: n1 n2, clients: 7/s}
    port: {nodes: n3 n4, clients: 7/s}
    ferry: {nodes: n5, clients: 8/s}
  rtt: {inside: 2ms, depot~port: 20ms, depot~ferry: 40ms, port~ferry: 40ms}

strategies:
  raft: {leader: n1}
  quorum: {n: 5, r: 3, w: 3, sloppy: off}
  crdt: {gossip: 100ms}
plan: {knobs: [w, r]}

workload: {kind: register, keys: fresh, reads: 30%}
deadline: 400ms
duration: 36s
seed: WAVE

faults:
  - {at: 2s, cut: n5 | *, page: never}  # the story announces it, and nothing can be done before the wave
  - at: 12s
    crash: n5
    disk: wipe
    page: 1s
    say: A wave took n5 and its disk. The crew is safe, and their scanners can be routed ashore.
  - at: 18s
    for: 16s
    cut: depot | port
    page: 1s
    say: The roadworks have begun. The depot and the port have two replicas each, and can't hear each other until 0:34.

moves: {budget: 4, refill: 1m, allow: [route, force], from: page}

score:
  uptime: 52%
  correctness: 68%
  prices: {lost-write: 3}
  stars: [720, 860]

show:
  settings:
    w: {say: "Confirm a scan once {} of 5 have it (W)"}
    r: {say: "Ask {} of 5 replicas for a lookup (R)"}
  details: [attention]
  values: [scan]

plays:
  - {name: idle raft, strategy: raft, expect: [outcome is lost, correctness is 100%]}
  - {name: best raft, strategy: raft, moves: [page 1 + 0s route ferry n3, page 1 + 2s force n3 n4], expect: [outcome is won]}
  - {name: idle quorum, strategy: quorum, expect: [outcome is lost]}
  - {name: too few copies, strategy: quorum, knobs: {r: 2, w: 1}, moves: [page 1 + 0s route ferry n3], expect: [outcome is won, counts.lost-write >= 30]}
  - {name: reference, strategy: quorum, knobs: {r: 2, w: 2}, moves: [page 1 + 0s route ferry n3], expect: [stars is 3]}
  - {name: too many copies, strategy: quorum, knobs: {r: 2, w: 3}, moves: [page 1 + 0s route ferry n3], expect: [stars < 3]}
  - {name: best crdt, strategy: crdt, moves: [page 1 + 0s route ferry n3], expect: [outcome is won, counts.lost-write >= 30]}
  - {name: careful lookups, strategy: quorum, knobs: {w: 2}, moves: [page 1 + 0s route ferry n1], expect: [stars is 2, correctness is 100%]}
lesson: {choice: on}

hints:
  - The ferry will be a side of one replica, and the depot and the port sides of two. Which should confirm scans?
  - A scan that only the ferry has can sink with it. A quorum larger than two stops the depot and the port.
  - "Pick quorum with W and R at 2. When n5 is lost, `route ferry n3`."

debrief:
  frontier: on
  aha: >
    With W = 1, a lone replica confirms writes that die with it. With a majority, two equal halves both stop. W = 2
    survives the loss of one disk and keeps both halves working; the price is that each half can miss the other's
    writes.
  nouns:
    places: {depot: the depot, port: the port, ferry: the ferry}
    people: {write: a sorter, read: a van driver}
    others: {write: another sorter}
  ask: What would you choose if the ferry carried two replicas?
  sources:
    - "DeCandia et al. 2007: Dynamo, on tuning N, R and W for durability and availability"
