# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: payday
title: Payday
act: 3
number: 28
teaches: >
  A limit puts a price on being wrong. Let a side that is cut off risk what the other side is unlikely to use, and no more.
story: >
  Europe's cash machines are about to lose the bank. Each account holds $600, and America will pay out about $200 of it
  before salaries arrive at 0:24. Under escrow, Europe has $100, plus a stand-in limit that you set.

cluster:
  regions:
    us: {nodes: n1 n2, clients: 5/s}
    eu: {nodes: n3, clients: 20/s}
  rtt: {inside: 2ms, us~eu: 80ms}

strategies:
  raft: {leader: n1}
  crdt: {gossip: 100ms}
  escrow: {shares: "us:500 eu:100"}
plan: {knobs: [stand-in-limit]}

workload: {kind: bank, accounts: 6, opening: 600, sums: 15..15, withdraw: 60%, balance: 40%}
deadline: 400ms
duration: 38s
seed: CASH

faults:
  - at: 1s
    for: 36s
    cut: us | eu
    page: 1s
    say: Europe is cut off until 0:37. You have attention for only one move tonight.
pages:
  - at: 25s
    say: Salaries are in. Each account has gained $500, and n3 can't see it. America will pay out about $100 more.
requests:
  - {at: 24s, to: n1, op: deposit, key: k0, value: 500}
  - {at: 24s, to: n1, op: deposit, key: k1, value: 500}
  - {at: 24s, to: n1, op: deposit, key: k2, value: 500}
  - {at: 24s, to: n1, op: deposit, key: k3, value: 500}
  - {at: 24s, to: n1, op: deposit, key: k4, value: 500}
  - {at: 24s, to: n1, op: deposit, key: k5, value: 500}

moves: {budget: 1, refill: 1m, allow: [reads, tune], knobs: [stand-in-limit], from: page}

score:
  model: eventual
  uptime: 48%
  correctness: 68%
  prices: {overdraft: 3}
  stars: [750, 840]

show:
  settings:
    stand-in-limit:
      say: An account may go ${} beyond a replica's share
      values: [0, 50, 100, 150, 200, 250, 300, 350, 400, 500, 700, 1000]
  details: [knobs]

plays:
  - {name: idle raft, strategy: raft, expect: [outcome is lost, correctness is 100%]}
  - {name: best raft, strategy: raft, moves: [page 1 + 0s reads n3 stale], expect: [outcome is won, correctness is 100%]}
  - {name: best crdt, strategy: crdt, expect: [outcome is won, uptime is 100%, counts.overdraft >= 30]}
  - {name: idle escrow, strategy: escrow, expect: [stars is 1]}
  - {name: too little, strategy: escrow, moves: [page 2 + 0s tune stand-in-limit 700], expect: [stars is 2]}
  - name: reference
    strategy: escrow
    knobs: {stand-in-limit: 250}
    moves: [page 2 + 0s tune stand-in-limit 700]
    expect: [stars is 3]
  - name: too much
    strategy: escrow
    knobs: {stand-in-limit: 500}
    moves: [page 2 + 0s tune stand-in-limit 700]
    expect: [stars < 3, counts.overdraft >= 30]
  - {name: no response, strategy: escrow, knobs: {stand-in-limit: 250}, expect: [stars is 2]}
  - {name: a little bolder, strategy: escrow, knobs: {stand-in-limit: 300}, moves: [page 1 + 21s tune stand-in-limit 700], expect: [stars is 3]}
lesson: {choice: on}

hints:
  - How much of each account will nobody else touch before payday?
  - Take America's $200 and Europe's own $100 from the $600. America's figure is an average, so leave a margin.
  - "Pick escrow with a limit of $250. Keep your move for the salaries, then `tune stand-in-limit 700`."

debrief:
  frontier: on
  aha: >
    A cash machine that is cut off pays out up to a stand-in limit. Too low, and it refuses money that is there; too
    high, and both sides spend the same money. The right limit is what the other side won't use, and it moves when the
    balance does.
  nouns:
    places: {us: America, eu: Europe}
    people: {withdraw: a cardholder, balance: a saver, deposit: the employer}
    others: {withdraw: another cardholder}
    things: {withdraw: the account}
  ask: Would you give every customer the same limit?
  sources:
    - "Brewer 2012: CAP twelve years later, on cash machines in stand-in mode"
