# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: volunteers-wanted
title: Volunteers Wanted
act: 3
number: 9
teaches: >
  Some mistakes are cheaper to compensate than to prevent. Measure the damage after the heal, and pay for no more than you must.
story: >
  The airline, one last time. You sit in America, and when the cable goes you can neither see Europe nor command it.
  Afterwards you can refund tickets, until 0:48. About three passengers a second cancel by themselves until 1:00.

cluster:
  regions:
    us: {nodes: n1, clients: 18/s}
    eu: {nodes: n2 n3, clients: 18/s}
  rtt: {inside: 2ms, us~eu: 80ms}
  ops: us

strategies:
  crdt: {gossip: 100ms}
  raft: {leader: n2}
  escrow: {shares: "us:5 eu:95"}

workload: {kind: tickets, seats: 320, reserve: 60%, cancel: 10%, list: 30%}
deadline: 400ms
duration: 60s
seed: SEAT

faults:
  - at: 3s
    for: 29s
    cut: us | eu
    page: 1s
    say: Europe, unseen until 0:32, usually fills 200–300 seats; America, 9 a second. Then about 3 passengers a second cancel until 1:00.
pages:
  - {at: 39s, say: "Refunds close at 0:48. About three passengers a second will go on cancelling until the flight leaves at 1:00."}
forecast:
  - {from: page 1, faults: exact}

moves: {budget: 2, refill: 15m, allow: [freeze, refund], from: page, refund-window: {from: 32s, until: 48s}}

score:
  model: eventual
  uptime: 89%
  correctness: 83%
  prices: {refund: 2, no-seat: 6}
  stars: [580, 650]

show: {details: [attention, clock], far-side: off}

plays:
  - name: reference
    strategy: crdt
    moves: [page 1 + 18s freeze n1, page 1 + 28s thaw n1, page 2 + 0s refund 115]
    expect: [stars is 3]
  - name: too few
    strategy: crdt
    moves: [page 1 + 18s freeze n1, page 1 + 28s thaw n1, page 2 + 0s refund 50]
    expect: [stars < 3, counts.no-seat >= 20]
  - name: too many
    strategy: crdt
    moves: [page 1 + 18s freeze n1, page 1 + 28s thaw n1, page 2 + 0s refund 170]
    expect: [stars < 3, counts.refund is 170]
  - {name: only refunds, strategy: crdt, moves: [page 2 + 0s refund 160], expect: [stars < 3, uptime is 100%]}
  - {name: idle crdt, strategy: crdt, expect: [outcome is lost, uptime is 100%]}
  - {name: best raft, strategy: raft, expect: [outcome is lost, correctness is 100%]}
  - {name: best escrow, strategy: escrow, expect: [outcome is lost, correctness is 100%]}
  - name: best known
    strategy: crdt
    moves:
      - page 1 + 18s freeze n1
      - page 1 + 28s thaw n1
      - page 1 + 28.5s refund 81
    expect: [stars is 2]
lesson: {choice: on, without: [refund]}

hints:
  - Refusing a sale and refunding one both cost. Each has its own budget, and using half of each beats using all of one.
  - Passengers go on cancelling until the flight leaves, so some of the overbooking cures itself. How much?
  - "Pick crdt. `freeze n1` at about 0:22, and `thaw n1` at the heal. At the second page, refund about 55 fewer tickets than are too many."

debrief:
  frontier: on
  aha: >
    Airlines overbook on purpose, because an apology costs less than an empty seat. A side that can't see the other
    limits its own risk, learns the damage at the heal, and compensates for the part that won't cure itself.
  nouns:
    places: {us: America, eu: Europe}
    people: {reserve: a passenger, list: a visitor, cancel: a passenger}
    others: {reserve: another passenger}
    things: {reserve: the flight}
  ask: What is your product's equivalent of a voucher, and who decides to hand it out?
  sources:
    - "Brewer 2012: CAP twelve years later, on compensation and overbooked flights"
