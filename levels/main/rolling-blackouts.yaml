# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: rolling-blackouts
title: Rolling Blackouts
act: 2
number: 6
teaches: >
  To outlive any one region, keep what you need in the others: a majority, or a successor. The farther away that is, the longer a commit takes.
story: >
  You quote the price of power in a heatwave, and four towns in a row each get a bad turn. An answer that takes over
  155 ms counts as failed.

cluster:
  regions:
    bay: {nodes: n1 n2 n3 n4 n5, clients: 6/s}
    mesa: {clients: 2/s}
    glen: {clients: 2/s}
    cape: {clients: 6/s}
  rtt: {bay~mesa: 40ms, mesa~glen: 20ms, glen~cape: 40ms, bay~glen: 60ms, mesa~cape: 60ms, bay~cape: 100ms}

causes:  # mirror images, so the best design for one is wrong for the other
  bay-adrift:
    was: The cape was the busiest town, and the bay lost its cable.
    clients: {cape: 15/s}
  cape-adrift:
    was: The bay was the busiest town, and the cape lost its cable.
    clients: {bay: 15/s}

plan: {place: on}

strategies:
  raft: {leader: bay, election-timeout: 1s}
  primary-backup: {primary: bay, reads: nearest}
  crdt: {gossip: 400ms}

workload: {kind: register, keys: 3, reads: 60%}
deadline: 155ms
duration: 54s
seed: HEAT

faults:
  - {at: 4s, for: 5s, crash: glen, page: never, if: bay-adrift}
  - {at: 4s, for: 5s, crash: mesa, page: never, if: cape-adrift}
  - {at: 11s, for: 5s, crash: mesa, page: never, if: bay-adrift}
  - {at: 11s, for: 5s, crash: glen, page: never, if: cape-adrift}
  - {at: 18s, for: 5s, crash: cape, page: never, if: bay-adrift}
  - {at: 18s, for: 5s, crash: bay, page: never, if: cape-adrift}
  - {at: 25s, crash: leader, page: 100ms, say: "One of your machines has overheated, and won't be back tonight."}
  - {at: 38s, for: 14s, cut: bay | mesa glen cape, page: never, if: bay-adrift}
  - {at: 38s, for: 14s, cut: cape | bay mesa glen, page: never, if: cape-adrift}
forecast:
  - {faults: exact, crowds: exact}

moves: {budget: 2, refill: 15m, allow: [transfer, promote]}

score:
  model: linearizable
  uptime: 82%
  correctness: 88%
  stars: [700, 780]

show: {details: [attention], values: [price]}

plays:
  - {name: idle, strategy: raft, expect: [outcome is lost]}
  - {name: a majority by the sea, strategy: raft, knobs: {place: "glen:2 cape:3", leader: cape}, expect: [outcome is lost]}
  - {name: a far-off leader, strategy: raft, knobs: {place: "bay:2 glen:1 cape:2", leader: bay}, expect: [outcome is lost]}
  - name: best raft
    strategy: raft
    knobs: {leader: mesa, place: "bay:1 mesa:2 glen:2 cape:0"}
    knobs-by-cause: {cape-adrift: {leader: glen, place: "bay:0 mesa:2 glen:2 cape:1"}}
    moves:
      - 10s transfer n4 if bay-adrift
      - 10s transfer n2 if cape-adrift
      - 18s transfer n1 if cape-adrift
    expect: [stars is 3, correctness is 100%]
  - name: no transfer
    strategy: raft
    knobs: {place: "mesa:2 glen:2 cape:1", leader: mesa}
    knobs-by-cause: {cape-adrift: {place: "bay:1 mesa:2 glen:2", leader: glen}}
    expect: [outcome is won, stars < 3]
  - name: reference
    strategy: primary-backup
    knobs: {place: "bay:2 mesa:3", primary: bay}
    knobs-by-cause: {cape-adrift: {place: "glen:3 cape:2", primary: cape}}
    moves: [page 1 + 0s promote n3 if bay-adrift, page 1 + 0s promote n1 if cape-adrift]
    expect: [stars is 3]
  - name: best crdt
    strategy: crdt
    knobs: {place: "bay:0 mesa:4 glen:1 cape:0"}
    knobs-by-cause: {cape-adrift: {place: "bay:1 mesa:1 glen:3 cape:0"}}
    expect: [outcome is won, stars < 3]
  - name: best known
    strategy: primary-backup
    knobs: {place: "bay:1 mesa:3 glen:1 cape:0"}
    knobs-by-cause: {cape-adrift: {place: "bay:0 mesa:2 glen:2 cape:1", primary: cape}}
    moves:
      - 23.1s promote n2 if bay-adrift
      - 23.1s promote n3 if cape-adrift
    expect: [stars is 3]
lesson: {choice: on, without: plan, foresight: The faults are in the forecast.}

hints:
  - Press f to draw each fault. Are three machines still together in every one of them, and how far apart are those three?
  - Raft needs at most two machines in any town, and a leader in the middle; a transfer saves an election. A primary is safest in the town that keeps its power.
  - "Pick primary-backup. Put the primary and a spare in the town that will be cut off, and three machines next door. At the page, promote one of those three."

debrief:
  aha: >
    Five machines outlive any one region if no region has more than two. The price is that every commit crosses between
    regions, so the majority should be close together. Replicas that read alone avoid that wait, and are sometimes stale.
  nouns:
    people: {write: a trader, read: a customer}
    others: {write: another trader}
    things: {write: the price of power}
  ask: Could two regions be made to outlive the loss of either?
  sources:
    - "Ongaro 2014: Consensus: Bridging Theory and Practice, on leadership transfer"
    - "Abadi 2012: Consistency tradeoffs in modern distributed database system design"
