# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: home-crowd
title: Home Crowd
act: 3
number: 27
teaches: >
  Split a limited stock in advance, and each side can sell its share alone. That keeps an invariant without consensus.
story: >
  Another concert, and still no seat may be sold twice. This time the fans won't try again later. The sale opens just as
  the cable goes down for repairs. Head office, in America, has kept most of the seats for itself.

cluster:
  regions:
    us: {nodes: n1 n2, clients: 4/s}
    eu: {nodes: n3, clients: {0s: 1/s, 13s: 24/s}}
  rtt: {inside: 2ms, us~eu: 80ms}

strategies:
  raft: {leader: n1}
  escrow: {shares: "n1:80 n2:10 n3:10"}
  crdt: {gossip: 100ms}

workload: {kind: tickets, seats: 280, reserve: 60%, list: 40%}
deadline: 400ms
duration: 32s
seed: FANS

faults:
  - {at: 13s, for: 18s, cut: us | eu, page: never, told: page 1}  # announced by the page below
pages:
  - {at: 3s, say: "The cable will be down from 0:13 to 0:31, and Europe's fans will ask n3 for some 250 seats."}
forecast:
  - {from: page 1, crowds: exact}

moves: {budget: 2, refill: 1m, allow: [rebalance], from: page}

score:
  model: eventual
  uptime: 72%
  contracts: [no-oversell]
  stars: [700, 800]

show: {details: [attention]}

plays:
  - {name: best raft, strategy: raft, expect: [outcome is lost, correctness is 100%]}
  - {name: idle escrow, strategy: escrow, expect: [outcome is lost, correctness is 100%]}
  - {name: reference, strategy: escrow, moves: [page 1 + 1s rebalance n1 n3 180], expect: [stars is 3, correctness is 100%]}
  - {name: too late, strategy: escrow, moves: [page 1 + 12s rebalance n1 n3 180], expect: [outcome is lost]}
  - {name: best crdt, strategy: crdt, expect: [outcome is lost, counts.oversold >= 1]}
  - {name: best known, strategy: escrow, moves: [page 1 + 1s rebalance n1 n3 200], expect: [stars is 3]}
  - name: best known with n2
    strategy: escrow
    moves: [page 1 + 8s rebalance n1 n3 190, page 1 + 8s rebalance n2 n3 28]
    expect: [stars is 3]
lesson: {choice: on, without: [rebalance]}

hints:
  - Which strategy gives each replica its own seats to sell? And will Europe's have enough when the cable goes?
  - With escrow, a replica that is cut off can sell only its share. Seats can move only while the cable works.
  - Pick escrow. At the page, `rebalance n1 n3 180` moves most of the seats to Europe.

debrief:
  aha: >
    Escrow does its coordinating before the partition. Each side then sells its own share, and refuses when that runs
    out. It doesn't beat CAP: "never oversell" is an invariant, not linearizability, and seat maps can be out of date.
  nouns:
    places: {us: America, eu: Europe}
    people: {reserve: a fan, list: a visitor}
    others: {reserve: another fan}
    things: {reserve: the concert}
  ask: How would you split the seats if you didn't know where the fans were?
  sources:
    - "O'Neil 1986: The escrow transactional method"
    - "Balegas et al. 2015: Extending eventually consistent cloud databases for enforcing numeric invariants"
