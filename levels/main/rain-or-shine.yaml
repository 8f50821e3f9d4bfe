# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: rain-or-shine
title: Rain or Shine
act: 4
number: 11
teaches: >
  The best strategy depends on the partition: on who keeps a majority, and on whether there is time to divide the stock.
story: >
  The festival goes on tour, with a new forecast every night. Raft needs some 4 seconds to replace a leader. Escrow
  starts with 540 seats at the stage. The CRDT's replicas compare sales only every 20 seconds, unless you repair one.

cluster:
  regions:
    north: {nodes: n1, clients: 1/s}
    stage: {nodes: n2}
    south: {nodes: n3, clients: 1/s}
  rtt: {north~stage: 10ms, north~south: 20ms, stage~south: 10ms}

causes:
  north-first:
    was: The north gate was busy while it was cut off, and there was time to hand out the seats.
    clients:
      north: {0s: 4/s, 10s: 13/s, 30s: 11/s}
      south: {0s: 2/s, 30s: 4/s}
  south-first:
    was: The south gate was busy while it was cut off, and there was time to hand out the seats.
    clients:
      north: {0s: 3/s, 30s: 4/s}
      south: {0s: 3/s, 10s: 11/s, 30s: 13/s}
  north-rush:
    was: Each cut left a majority with the crowd, which ended in the north. The show sold out early.
    third-star: 895
    clients:
      north: {0s: 8/s, 20s: 1/s, 30s: 18/s}
      south: {0s: 8/s, 20s: 15/s, 30s: 3/s}
  south-rush:
    was: Each cut left a majority with the crowd, which ended in the south. The show sold out early.
    third-star: 895
    clients:
      north: {0s: 8/s, 20s: 15/s, 30s: 3/s}
      south: {0s: 8/s, 20s: 1/s, 30s: 18/s}
  early-north:
    was: The first cut came before any seat could be moved, and the last one took the north gate.
    third-star: 885
    clients:
      north: {0s: 11/s, 25s: 1/s}
      south: {0s: 5/s, 25s: 14/s}
  early-south:
    was: The first cut came before any seat could be moved, and the last one took the south gate.
    third-star: 810
    clients:
      north: {0s: 6/s, 25s: 15/s}
      south: {0s: 12/s, 25s: 2/s}

strategies:
  raft: {leader: n2, election-timeout: 3s}
  escrow: {shares: "north:5 stage:90 south:5"}
  crdt: {gossip: 20s}

workload: {kind: tickets, seats: 600, reserve: 100%}
deadline: 400ms
duration: 62s
seed: SKY

faults:
  - {at: 10s, for: 15s, cut: north | stage south, page: never, if: north-first}
  - {at: 10s, for: 15s, cut: south | north stage, page: never, if: south-first}
  - {at: 35s, for: 20s, cut: north | stage | south, page: never, if: north-first or south-first}
  - {at: 5s, for: 10s, cut: stage | north south, page: never, if: north-rush or south-rush}
  - {at: 20s, for: 8s, cut: north | stage south, page: never, if: north-rush}
  - {at: 20s, for: 8s, cut: south | north stage, page: never, if: south-rush}
  - {at: 33s, for: 22s, cut: south | north stage, page: never, if: north-rush}
  - {at: 33s, for: 22s, cut: north | stage south, page: never, if: south-rush}
  - {at: 0s, for: 25s, cut: north | stage | south, page: never, if: early-north or early-south}
  - {at: 30s, for: 25s, cut: north | stage south, page: never, if: early-north}
  - {at: 30s, for: 25s, cut: south | north stage, page: never, if: early-south}
pages:
  - {at: 1s, say: "The gates are open. The clock will stop before each cut, and your attention must last all night."}
  - {at: 55s, say: "The last cut is over, and the show starts at 1:02. Does every ticket have a seat, and does each gate know?"}
forecast:
  - {faults: exact, crowds: exact}

moves: {budget: 3, refill: 15m, allow: [transfer, rebalance, repair, refund]}

score:
  model: eventual
  uptime: 70%
  correctness: 70%
  prices: {refund: 3, no-seat: 8}
  stars: [700, 768]

show: {details: [attention, clock]}

plays:
  - name: reference
    strategy: escrow
    strategy-by-cause: {north-rush: raft, south-rush: raft, early-north: crdt, early-south: crdt}
    moves:
      - 3s transfer n3 if north-rush
      - 3s transfer n1 if south-rush
      - 8s rebalance n2 n1 440 if north-first
      - 8s rebalance n2 n3 420 if south-first
      - 28s repair n1 if early-north or early-south
      - 31s transfer n1 if north-rush
      - 31s transfer n3 if south-rush
      - 34s rebalance n2 n3 60 if north-first
      - 34s rebalance n2 n1 60 if south-first
      - 55s repair n1 if early-north or early-south
      - 57s refund 28 if early-north
      - 57s refund 54 if early-south
    expect: [stars is 3]
  - {name: idle escrow, strategy: escrow, expect: [outcome is lost]}
  - {name: raft without a majority, strategy: raft, expect: [outcome is lost, correctness is 100%]}
  - {name: idle crdt, strategy: crdt, expect: [outcome is lost, uptime is 100%]}
  - name: best raft
    strategy: raft
    cause: north-rush
    moves:
      - 0s transfer n3 if early-south
      - 3s transfer n3 if north-rush
      - 3s transfer n1 if south-rush
      - page 1 + 7s transfer n1 if south-first
      - page 1 + 28s transfer n2 if early-south
      - 31s transfer n1 if north-rush
      - 31s transfer n3 if south-rush
      - page 1 + 33s transfer n2 if south-first
    expect: [stars is 3]
  - name: best crdt
    strategy: crdt
    cause: early-north
    moves:
      - page 1 + 8s repair n3 if north-first or south-first
      - 28s repair n1 if north-rush or south-rush or early-north or early-south
      - page 1 + 46s repair n1 if south-rush
      - 55s repair n1 if north-first or south-first or north-rush or early-north or early-south
      - page 2 + 500ms refund 108 if north-first
      - page 2 + 500ms refund 80 if south-first
      - page 2 + 500ms refund 104 if south-rush
      - 57s refund 28 if north-rush or early-north
      - 57s refund 54 if early-south
    expect: [stars is 3]
  - name: fallback crdt TAJI9
    strategy: crdt
    seed: TAJI9
    moves:
      - 0s repair n1
      - page 1 + 27s repair n1
      - page 1 + 46s repair n1
    expect: [stars is 2]
lesson: {choice: on}

hints:
  - Does every cut leave two replicas together with the crowd? If not, is there time to rebalance seats before the first one?
  - Raft wants its leader out of the next cut. Escrow wants no seat left at the stage. A CRDT wants both gates to know the count before they part.
  - "If the crowd always has a majority, pick raft, and transfer ahead of the cuts. If a cut starts at 0:00, pick crdt, `repair n1` before and after the last cut, and refund the excess. Otherwise pick escrow, and rebalance before each cut."

debrief:
  frontier: on
  aha: >
    Consensus is cheap while the customers are with the majority. Escrow is cheap if the stock can be divided in time.
    When neither holds, it is cheapest to say yes and apologize. Which one is right depends on the failure.
  nouns:
    places: {north: the north gate, stage: the stage, south: the south gate}
    people: {reserve: a fan}
    others: {reserve: another fan}
    things: {reserve: the festival}
  ask: Which partitions does your system actually get, and was it chosen for those?
  sources:
    - "Brewer 2012: CAP twelve years later, on managing partitions"
