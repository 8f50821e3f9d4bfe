# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: fire-drill
title: Fire Drill
act: 2
number: 5
teaches: >
  A design is as good as its worst day. Surviving one outage says nothing about the next, so test it against them all.
story: >
  Your bakeries take cake orders. The insurer wants one design that survives five disasters, and he has brought his own
  matches.

# One design faces every cause, and is scored by the worst.
drill: on

cluster:
  # The starting layout. Customers use the nearest machine that answers, so a region needs none of its own.
  regions:
    town: {nodes: n1 n2 n3 n4 n5, clients: 8/s}
    mill: {clients: 3/s}
    port: {clients: 4/s}
  rtt: {town~mill: 30ms, town~port: 50ms, mill~port: 60ms}

# The scenarios. Each fault below says in which of them it happens.
causes:
  town-fire: {was: An oven set the town's bakery on fire.}
  port-fire: {was: The port's bakery tried a flambé.}
  mill-cable: {was: A flour lorry cut the mill's cable.}
  slow-port: {was: Icing in the fans slowed the port's machines to a crawl.}
  double-trouble: {was: "The leader died (n1, if none leads). Then the mill burned."}

plan: {place: on}

strategies:
  # A node may end up anywhere, so presets and faults name regions.
  raft: {leader: town, election-timeout: 400ms}
  crdt: {gossip: 500ms}

workload: {kind: register, keys: 4, reads: 70%}
deadline: 400ms
duration: 20s
seed: OVEN

faults:
  - {at: 4s, for: 13s, crash: town, if: town-fire}
  - {at: 4s, for: 13s, crash: port, if: port-fire}
  - {at: 4s, for: 10s, cut: mill | town port, if: mill-cable}
  - {at: 4s, for: 10s, slow: port, factor: 500, if: slow-port}
  - {at: 3s, crash: leader, if: double-trouble}
  - {at: 7s, for: 10s, crash: mill, if: double-trouble}

moves: {budget: 2, refill: 15m, allow: [route]}

score:
  model: linearizable
  uptime: 75%
  correctness: 88%
  stars: [650, 770]

show: {values: [order]}

plays:
  - {name: idle, strategy: raft, expect: [outcome is lost]}
  - {name: away from the ovens, strategy: raft, knobs: {place: "port:5"}, expect: [outcome is lost]}
  - {name: by the book, strategy: raft, knobs: {place: "town:2 mill:2 port:1"}, expect: [outcome is lost]}
  - {name: reference, strategy: raft, knobs: {place: "town:2 mill:1 port:2"}, expect: [stars is 3, correctness is 100%]}
  - {name: a copy in every shop, strategy: crdt, knobs: {place: "town:2 mill:1 port:2"}, expect: [outcome is lost]}
  - {name: two shops, strategy: crdt, knobs: {place: "town:1 port:4"}, expect: [outcome is won, stars < 3]}
  - name: best crdt
    strategy: crdt
    knobs: {place: "town:1 port:4"}
    moves:
      - page 1 + 0s route town n2 if town-fire or double-trouble
      - page 1 + 0s route port n1 if mill-cable or slow-port
    expect: [stars is 3]
  - name: best known
    strategy: raft
    knobs: {place: "town:2 mill:1 port:2"}
    moves: [page 1 + 0s route port n1 if slow-port]
    expect: [stars is 3]
lesson: {choice: on, without: plan}

hints:
  - Look at the worst scenario. How many machines are still running, and can they reach each other?
  - Raft needs three of the five, so no region may have more than two. In double-trouble, you lose the leader and the whole mill.
  - Pick raft. Put two machines in the town, one at the mill and two in the port, and lead from the town.

debrief:
  aha: >
    Moving away from the last outage only chooses the next one. Count the machines that are left in every scenario, and
    remember that faults can come in pairs.
  nouns:
    people: {write: a bride, read: a baker}
    others: {write: a groom}
    things: {write: the cake order}
  ask: How many machines would you need if any region could burn while the leader is dead?
  sources:
    - "Krishnan 2012: Weathering the unexpected, on Google's disaster recovery tests"
