# yaml-language-server: $schema=../level.schema.json
# A level is data. docs/level-reference.md describes every key.
capgame: 1
id: overbooked
title: Overbooked
act: 1
number: 3
teaches: >
  Availability is not all or nothing. A side that is cut off can keep selling for as long as the stock covers both sides.
story: >
  The airline again, with 340 seats on the last flight before the holidays, and Europe's cable is about to go. A refused
  passenger flies with a rival; an overbooked one makes a scene.

cluster:
  regions:
    us: {nodes: n1 n2, clients: 7/s}
    eu: {nodes: n3, clients: 20/s}
  rtt: {inside: 2ms, us~eu: 80ms}

strategies:
  # The player picks one of these protocols. The values set its knobs.
  raft: {leader: n1}
  crdt: {gossip: 100ms}
  escrow: {shares: "us:80 eu:20"}

workload: {kind: tickets, seats: 340, reserve: 50%, list: 50%}
deadline: 400ms
duration: 36s
seed: FARE

faults:
  - at: 3s
    for: 32s
    cut: us | eu
    page: 1s  # after the fault begins, the pager rings with this text
    say: The cable is cut until 0:35. America sells about 35 seats every ten seconds, and n3 won't hear of any of them.

# Moves cost points of attention. The player has one, and may move once the pager has rung.
moves: {budget: 1, refill: 1m, allow: [reads, freeze], from: page}

score:
  # To win, meet both targets. Late, refused and unanswered requests cost uptime; anomalies cost correctness.
  model: eventual
  uptime: 60%
  correctness: 82%
  prices: {oversold: 3}
  stars: [700, 810]  # the scores for two and three stars

show: {details: [clock]}

plays:
  # Scripted runs, which `capgame lint` checks. "page 1 + 5s" is five seconds after the first page.
  - {name: idle raft, strategy: raft, expect: [outcome is lost, correctness is 100%]}
  - {name: best raft, strategy: raft, moves: [page 1 + 0s reads n3 stale], expect: [outcome is won, correctness is 100%]}
  - {name: best escrow, strategy: escrow, expect: [stars is 2]}
  - {name: too early, strategy: crdt, moves: [page 1 + 5s freeze n3], expect: [stars is 2, correctness is 100%]}
  - {name: reference, strategy: crdt, moves: [page 1 + 15s freeze n3], expect: [stars is 3]}
  - {name: a little late, strategy: crdt, moves: [page 1 + 20s freeze n3], expect: [stars is 3, counts.oversold >= 5]}
  - {name: too late, strategy: crdt, moves: [page 1 + 25s freeze n3], expect: [stars < 3, counts.oversold >= 10]}
  - {name: idle crdt, strategy: crdt, expect: [stars < 3, uptime is 100%]}
  - {name: the last safe second, strategy: crdt, moves: [page 1 + 18s freeze n3], expect: [stars is 3, correctness is 100%]}
  - {name: a pause, strategy: crdt, moves: [page 1 + 0s freeze n3, page 1 + 14s thaw n3], expect: [stars is 3, score >= 880]}
  - {name: best known, strategy: crdt, moves: [page 1 + 0s freeze n3, page 1 + 14s thaw n3], expect: [stars is 3]}
lesson: {choice: on}  # the choice of strategy must matter

hints:
  - "Europe's first sales do no harm: there are seats to spare. When does that stop being true?"
  - n3 counts only its own sales. Some of the seats that it still shows are the ones America will sell.
  - "Pick crdt. Let the clock run until n3 shows a little over 110 seats left, then `freeze n3`."

debrief:
  frontier: on
  aha: >
    While the seats cover both sides, selling without coordination costs nothing. After that, every sale overbooks. Raft
    stops Europe at once, and escrow at a share that was fixed in advance; with a CRDT you choose the moment.
  nouns:
    places: {us: America, eu: Europe}
    people: {reserve: a passenger, list: a visitor}
    others: {reserve: another passenger}
    things: {reserve: the flight}
  ask: How much would you hold back if you didn't know when the cable would be repaired?
  sources:
    - "Brewer 2012: CAP twelve years later, on limiting risk during a partition and compensating afterwards"
