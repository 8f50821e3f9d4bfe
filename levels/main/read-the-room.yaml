# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: read-the-room
title: Read the Room
act: 3
number: 29
teaches: >
  You can't know the right balance in advance. Choose a design that lets you decide later, then look at the traffic.
story: >
  A secret gig: 300 seats, and a roadie about to unplug the south gate. Nobody knows how many fans will come, or to
  which gate. Half of the requests buy a seat. "Sold out" counts as an answer; a frozen gate refuses.

cluster:
  regions:
    north: {nodes: n1, clients: 14/s}
    stage: {nodes: n2}
    south: {nodes: n3, clients: 14/s}
  rtt: {north~stage: 10ms, north~south: 20ms, stage~south: 10ms}

causes:
  south-rush: {was: The crowd came to the south gate., clients: {north: 8/s, south: 32/s}, third-star: 825}
  north-rush: {was: The crowd came to the north gate., clients: {north: 32/s, south: 8/s}, third-star: 825}
  steady: {was: "Both gates were busy, but neither could sell every seat.", clients: {north: 10/s, south: 10/s}}
  quiet: {was: Few came. There were seats for all of them., clients: {north: 3/s, south: 11/s}, third-star: 975}

strategies:
  raft: {leader: n1}
  crdt: {gossip: 100ms}
  escrow: {shares: "north:50 south:50"}

workload: {kind: tickets, seats: 300, reserve: 50%, list: 50%}
deadline: 400ms
duration: 36s
seed: GIG

faults:
  - at: 4s
    for: 31s
    cut: south | north stage
    page: 2s
    say: The south gate is unplugged until 0:35. From now on, each gate counts only its own sales.

moves: {budget: 2, refill: 1m, allow: [reads, freeze], from: page}

score:
  model: eventual
  uptime: 75%
  correctness: 82%
  prices: {oversold: 3}
  stars: [650, 780]

show: {details: [clock]}

plays:
  - name: reference
    strategy: crdt
    moves:
      - page 1 + 0s freeze n1 if south-rush
      - page 1 + 0s freeze n3 if north-rush
      - page 1 + 23s freeze n1 if steady
      - page 1 + 23s freeze n3 if steady
    expect: [stars is 3]
  - {name: idle crdt, strategy: crdt, expect: [outcome is lost, uptime is 100%]}
  - {name: the busy gate, strategy: crdt, moves: [page 1 + 0s freeze n3], expect: [outcome is lost]}
  - {name: too late, strategy: crdt, moves: [page 1 + 15s freeze n1], expect: [stars is 2, counts.oversold >= 30]}
  - {name: too careful, strategy: crdt, cause: quiet, moves: [page 1 + 0s freeze n1], expect: [stars is 2]}
  - {name: best raft, strategy: raft, moves: [page 1 + 0s reads n3 stale], expect: [outcome is lost, correctness is 100%]}
  - {name: best escrow, strategy: escrow, expect: [outcome is lost, correctness is 100%]}
lesson: {choice: on}

hints:
  - Raft and escrow decide now which gate may sell. Which strategy lets you decide after you have seen the crowd?
  - Watch how fast each gate's seats go. Will they last? Could one gate sell them all by itself?
  - "Pick crdt. If one gate will sell out alone, freeze the other at once. Otherwise freeze both when they have sold 300 between them, if they ever do."

debrief:
  frontier: on
  aha: >
    Raft and escrow bet on the crowd before it comes. With a CRDT you can look first: leave a quiet night alone, give a
    rush all the seats, or stop both gates when the seats are gone.
  nouns:
    places: {north: the north gate, stage: the stage, south: the south gate}
    people: {reserve: a fan, list: a passer-by}
    others: {reserve: another fan}
    things: {reserve: the gig}
  ask: You could see both gates. What would you tell a gate that sees only its own queue?
  sources:
    - "Brewer 2012: CAP twelve years later, on limiting risk during a partition and compensating afterwards"
