# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: moving-day
title: Moving Day
act: 1
number: 4
teaches: >
  Where the replicas are decides who is served in a partition. Put the majority with the customers you can't afford to lose.
story: >
  A railway sells its holiday seats tonight. All three machines start at head office, where the boss likes to hear them
  hum. You have a van. Under escrow, the west starts with most of the seats.

cluster:
  # The starting layout. Customers use the nearest machine that answers, so a region needs none of its own.
  regions:
    west: {nodes: n1 n2 n3, clients: {0s: 4/s, 17s: 12/s, 29s: 4/s}}
    mid: {clients: 3/s}
    east: {clients: {0s: 30/s, 17s: 14/s}}
  rtt: {west~mid: 40ms, mid~east: 40ms, west~east: 80ms}

# The player may move the machines. `place: {max: 2}` would limit each region to two.
plan: {place: on}

strategies:
  # A node may end up anywhere, so presets and faults name regions.
  raft: {leader: west, election-timeout: 500ms}
  crdt: {gossip: 100ms}
  escrow: {shares: "west:60 mid:20 east:20"}

workload: {kind: tickets, seats: 410, reserve: 50%, list: 50%}
deadline: 400ms
duration: 38s
seed: VAN

faults:
  - {at: 4s, for: 12s, cut: east | west mid, page: never}
  - {at: 19s, for: 10s, cut: west | mid east, page: 100ms}
  - {at: 32s, for: 4s, crash: mid, page: never}
forecast:
  - {faults: exact, crowds: exact}

moves: {budget: 1, refill: 1m, allow: [reads, freeze, rebalance]}

score:
  model: eventual
  uptime: 77%
  correctness: 88%
  prices: {oversold: 3}
  stars: [740, 845]

show: {}

plays:
  - {name: idle, strategy: raft, expect: [outcome is lost]}
  - {name: one in each city, strategy: raft, knobs: {place: "west:1 mid:1 east:1"}, expect: [outcome is lost]}
  - {name: all with the crowd, strategy: raft, knobs: {place: "east:3"}, expect: [outcome is won, stars < 3]}
  - {name: everyone sells, strategy: crdt, knobs: {place: "west:1 mid:1 east:1"}, expect: [outcome is lost]}
  - name: reference
    strategy: escrow
    knobs: {place: "west:1 east:2"}
    moves: [2s rebalance n1 n2 200]
    expect: [stars is 3]
  - name: best raft
    strategy: raft
    knobs: {place: "west:1 east:2", leader: east}
    moves: [2s reads n1 stale]
    expect: [stars is 3]
  - name: best crdt
    strategy: crdt
    knobs: {place: "west:1 mid:1 east:1"}
    moves: [18s freeze n1, 29s thaw n1]
    expect: [stars is 3]
lesson: {choice: on, without: plan, foresight: The faults are in the forecast.}

hints:
  - Press f to draw each fault on the map. Which side has the most customers, and how many machines does it have?
  - Raft serves only a side with two of the three machines. A lone machine can still show its copy, or sell its own share.
  - Put two machines in the east and one in the west. Lead Raft from the east and add `reads n1 stale`, or pick escrow and `rebalance n1 n2 200` at once.

debrief:
  aha: >
    A strategy decides what a side may do without the others, and the placement decides who is on that side. Customers
    who can reach no replica at all are not served by any strategy.
  nouns:
    people: {reserve: a passenger, list: a visitor}
    others: {reserve: another passenger}
    things: {reserve: the train}
  ask: Where would you put the machines if the east could lose power too?
  sources:
    - "Corbett et al. 2012: Spanner, on choosing the number and location of replicas"
