# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: closing-night
title: Closing Night
act: 3
number: 10
teaches: >
  No one response fits every partition. Look at who is cut off from what, spend your attention where the crowd is, and keep enough to recover.
story: >
  Your festival's last night: two gates, a wandering crowd, and a crew that packs up early, one plug after another. Your
  attention must last all night, and a sale that finds no seat must be refunded.

cluster:
  regions:
    north: {nodes: n1, clients: 1/s}
    stage: {nodes: n2}
    south: {nodes: n3, clients: 1/s}
  rtt: {north~stage: 10ms, north~south: 20ms, stage~south: 10ms}

causes:
  north-rush:
    was: The crowd came to the north gate, moved south, and ended in a rush at both.
    third-star: 745
    clients:
      north: {0s: 14/s, 24s: 1/s, 48s: 14/s, 68s: 4/s}
      south: {0s: 1/s, 24s: 14/s, 48s: 14/s, 68s: 4/s}
  south-rush:
    was: The crowd came to the south gate, moved north, and ended in a rush at both.
    clients:
      north: {0s: 1/s, 24s: 14/s, 48s: 14/s, 68s: 4/s}
      south: {0s: 14/s, 24s: 1/s, 48s: 14/s, 68s: 4/s}
  south-calm:
    was: The crowd came to the south gate, moved north, and came back south at the end.
    third-star: 790
    clients:
      north: {0s: 1/s, 24s: 14/s, 48s: 4/s}
      south: {0s: 14/s, 24s: 1/s, 48s: 12/s, 68s: 4/s}
  north-calm:
    was: The crowd came to the north gate, moved south, and stayed there.
    third-star: 855
    clients:
      north: {0s: 11/s, 24s: 1/s, 48s: 4/s}
      south: {0s: 1/s, 24s: 17/s, 48s: 12/s, 68s: 4/s}

strategies:
  primary-backup: {primary: n1}
  raft: {leader: n1}
  escrow: {shares: "north:5 stage:90 south:5"}

workload: {kind: tickets, seats: 740, reserve: 75%, list: 25%}
deadline: 400ms
duration: 78s
seed: FEST

faults:
  - at: 4s
    for: 16s
    cut: north | stage south
    page: 1s
    say: The north gate is unplugged until 0:20, with its customers. Two more cuts will follow, at 0:28 and 0:50.
  - {at: 28s, for: 14s, cut: n1 | n2 | n3, page: never}
  - {at: 50s, for: 18s, cut: south | north stage, page: never}
pages:
  - {at: 21s, say: "From 0:28 to 0:42 the replicas won't hear each other, but customers can reach all three. The crowd is on the move."}
  - {at: 43s, say: "Last cut: the south gate, with its customers, from 0:50 to 1:08. It will be busy by then, and the north may be too."}
forecast:
  - {faults: start, crowds: range}
  - {from: page 1, faults: exact, until: 20s}
  - {from: page 2, faults: exact, until: 42s}
  - {from: page 3, faults: exact}

moves: {budget: 7, refill: 15m, allow: [route, promote, freeze, reconcile, refund], from: page}

score:
  model: eventual
  uptime: 78%
  correctness: 78%
  prices: {lost-seat: 4, no-seat: 4, refund: 1}
  stars: [620, 725]

show: {details: [attention, clock]}

plays:
  - name: reference
    strategy: primary-backup
    moves:
      - page 1 + 0s promote n2 if south-rush or south-calm
      - page 2 + 6s route north n2 if south-rush or south-calm
      - page 2 + 6s route south n1 if north-rush or north-calm
      - page 3 + 5s route south home if north-rush or north-calm
      - page 3 + 5s promote n3 if north-rush
      - page 3 + 6s promote n3 if south-rush or south-calm or north-calm
      - page 3 + 15s freeze n1 if north-rush
      - page 3 + 25.5s reconcile all replay if south-rush or south-calm or north-calm
      - page 3 + 26s thaw n1 if north-rush
      - page 3 + 27s refund 101 if north-rush
      - page 3 + 27s refund 196 if south-rush
      - page 3 + 27s refund 65 if south-calm
      - page 3 + 27s refund 35 if north-calm
    expect: [stars is 3]
  - {name: idle primary-backup, strategy: primary-backup, expect: [outcome is lost]}
  - {name: best raft, strategy: raft, expect: [outcome is lost, correctness is 100%]}
  - {name: idle escrow, strategy: escrow, expect: [outcome is lost, correctness is 100%]}
  - name: best escrow
    strategy: escrow
    cause: south-rush
    moves:
      - page 1 + 1s route south n2
      - page 2 + 6s route north n2
      - page 2 + 21.5s route south home
      - page 2 + 21.5s route north home
    expect: [stars is 3, correctness is 100%]
  - name: best known
    strategy: primary-backup
    cause: north-rush
    moves:
      - page 1 + 0s promote n2 if south-rush or south-calm
      - page 2 + 6s route south n1 if north-rush or north-calm
      - page 2 + 6s route north n2 if south-rush or south-calm
      - page 3 + 5s route south home if north-rush or north-calm
      - page 3 + 5s promote n3 if north-rush
      - page 3 + 6s promote n3 if south-rush or south-calm or north-calm
      - page 3 + 15s freeze n1 if north-rush
      - page 3 + 25.5s reconcile all replay if south-rush or south-calm or north-calm
      - page 3 + 26s thaw n1 if north-rush
      - page 3 + 27s refund 101 if north-rush
      - page 3 + 27s refund 196 if south-rush
      - page 3 + 27s refund 35 if north-calm
    expect: [stars is 3]
lesson: {choice: on, without: [promote, route]}

hints:
  - To promote and reconcile costs three points of attention, and to route costs one. Is the gate that you would help even busy?
  - Reconcile once at the end to redo the lost sales of all three cuts. A route that you leave in place may lead into the next cut.
  - "Pick primary-backup. In the first cut, `promote n2` if the south is busy. In the second, route the crowd to the primary. In the third, bring the south home and `promote n3`. Then `reconcile all replay` if seats are free, and refund the sales that still wait."

debrief:
  frontier: on
  aha: >
    A partition between customers and data calls for a second primary, one between replicas only for a detour, and one
    that hurts nobody for nothing at all. Whatever you allow while it lasts, you must be able to pay for afterwards.
  nouns:
    places: {north: the north gate, stage: the stage, south: the south gate}
    people: {reserve: a fan, list: a passer-by}
    others: {reserve: another fan}
    things: {reserve: the festival}
  ask: Which of these three responses has your team rehearsed?
  sources:
    - "Brewer 2012: CAP twelve years later, on managing partitions"
