# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: opening-night
title: Opening Night
act: 3
number: 30
teaches: >
  A system needn't make one choice for everything. Choose for each kind of data, by what a refusal and a wrong answer cost.
story: >
  Your own festival, and a familiar ship. Carts must always take changes, and can merge. Seats must
  keep selling everywhere, and never twice. Wallets must not be overdrawn: paying can wait, and an old balance will do.

cluster:
  regions:
    us: {nodes: n1 n2, clients: 14/s}
    eu: {nodes: n3, clients: 22/s}
  rtt: {inside: 2ms, us~eu: 80ms}

products:
  cart:
    share: 25%
    workload: {kind: cart, carts: 10, add: 50%, remove: 20%, view: 30%}
    strategies:
      raft: {leader: n1}
      crdt: {gossip: 100ms}
    deadline: 400ms
    score: {model: eventual, uptime: 95%, stars: [700, 800]}
  seats:
    share: 35%
    workload: {kind: tickets, seats: 185, reserve: 60%, list: 40%}
    strategies:
      escrow: {shares: "us:40 eu:60"}
      crdt: {gossip: 100ms}
    deadline: 400ms
    score: {model: eventual, uptime: 68%, contracts: [no-oversell], stars: [700, 800]}
  wallet:
    share: 40%
    workload: {kind: bank, accounts: 4, opening: 120, sums: 10..20, withdraw: 20%, balance: 80%}
    strategies:
      crdt: {gossip: 100ms}
      raft: {leader: n1}
    deadline: 400ms
    score: {model: eventual, uptime: 63%, stars: [700, 800]}

duration: 32s
seed: GALA

faults:
  - {at: 3s..4s, for: 27s, cut: us | eu, page: 1s, say: "The cable is cut, of course. Europe has only n3."}

moves: {budget: 1, refill: 1m, allow: [reads], from: page}

show: {details: [attention, pager, score]}

plays:
  - name: idle
    strategy: cart=crdt,seats=escrow,wallet=raft
    expect: [outcome is lost]
  - name: reference
    strategy: cart=crdt,seats=escrow,wallet=raft
    moves: [page 1 + 1s reads n3 stale]
    expect: [stars is 3, correctness is 100%]
  - name: best cart=raft,seats=escrow,wallet=crdt
    strategy: cart=raft,seats=escrow,wallet=crdt
    moves: [page 1 + 1s reads n3 stale]
    expect: [outcome is lost]
  - name: best cart=raft,seats=escrow,wallet=raft
    strategy: cart=raft,seats=escrow,wallet=raft
    moves: [page 1 + 1s reads n3 stale]
    expect: [outcome is lost]
  - name: best cart=raft,seats=crdt,wallet=crdt
    strategy: cart=raft,seats=crdt,wallet=crdt
    moves: [page 1 + 1s reads n3 stale]
    expect: [outcome is lost]
  - name: best cart=raft,seats=crdt,wallet=raft
    strategy: cart=raft,seats=crdt,wallet=raft
    moves: [page 1 + 1s reads n3 stale]
    expect: [outcome is lost]
  - name: best cart=crdt,seats=escrow,wallet=crdt
    strategy: cart=crdt,seats=escrow,wallet=crdt
    expect: [outcome is lost]
  - name: best cart=crdt,seats=crdt,wallet=crdt
    strategy: cart=crdt,seats=crdt,wallet=crdt
    expect: [outcome is lost]
  - name: best cart=crdt,seats=crdt,wallet=raft
    strategy: cart=crdt,seats=crdt,wallet=raft
    moves: [page 1 + 1s reads n3 stale]
    expect: [outcome is lost]
  - name: best known
    strategy: cart=crdt,seats=escrow,wallet=raft
    moves:
      - page 1 + 0s reads n3 stale
    expect: [stars is 3]
lesson: {choice: on, without: [reads]}

hints:
  - >-
    Which products can merge changes, and which have a limit to keep? In the partition, which requests could n3 answer
    alone?
  - Carts merge. Seats can be split in advance. Payments need a majority, but looking at a balance doesn't.
  - Pick crdt for the cart, escrow for the seats and raft for the wallet. At the page, type `reads n3 stale`.

debrief:
  aha: >
    One partition has several right answers: carts merge, seats sell from shares, payments need a majority, and balances
    may be old. CAP only rules out consistency and availability together, for the same data, during a partition.
  nouns:
    places: {us: America, eu: Europe}
    people: {reserve: a fan, withdraw: a hungry fan, balance: a thrifty fan}
    others: {reserve: another fan, withdraw: another hungry fan}
    things: {add: a T-shirt, remove: a poster, reserve: the festival, withdraw: the wallet}
  ask: Is this festival CP or AP? Is that still a useful question?
  sources:
    - "Brewer 2012: CAP twelve years later, how the rules have changed"
    - "Kleppmann 2015: A critique of the CAP theorem"
