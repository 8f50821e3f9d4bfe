# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: storm-warning
title: Storm Warning
act: 2
number: 7
teaches: >
  Of N replicas, a read waits for R and a write for W. Smaller quorums keep a cut-off side open, but if R + W <= N its reads can be stale.
story: >
  Three harbours bid in one fish auction. A storm will cut one off, and nobody knows which. Afterwards, salt spray
  will slow the other two to a crawl, one after the other. Customers stay with a slow machine unless you route them.

cluster:
  regions:
    north: {clients: 8/s}
    town: {nodes: n1 n2 n3 n4 n5, clients: 6/s}
    south: {clients: 7/s}
  rtt: {north~town: 40ms, town~south: 40ms, north~south: 70ms}
  capacity: 300/s

causes:
  north-storm: {was: "The storm cut off the north. Then the town was slow, and then the south."}
  town-storm: {was: "The storm cut off the town. Then the south was slow, and then the north."}
  south-storm: {was: "The storm cut off the south. Then the north was slow, and then the town."}

plan: {place: on}

strategies:
  r3-w3: {is: quorum, n: 5, r: 3, w: 3, sloppy: off, timeout: 300ms}
  r2-w2: {is: quorum, n: 5, r: 2, w: 2, sloppy: off, timeout: 300ms}
  r1-w3: {is: quorum, n: 5, r: 1, w: 3, sloppy: off, timeout: 300ms}
  raft: {leader: town, election-timeout: 600ms}

workload: {kind: register, keys: 4, reads: 70%}
deadline: 400ms
duration: 44s
seed: GALE

x-storm: &storm {at: 3s, for: 14s, flap: {down: 4s, every: 5s}, page: 1s}
x-spray: &spray {for: 9s, factor: 150, page: never}
faults:
  - {<<: *storm, cut: north | town south, if: north-storm, say: "The storm has hit the north. Its cable will come and go until 0:17."}
  - {<<: *storm, cut: town | north south, if: town-storm, say: "The storm has hit the town. Its cable will come and go until 0:17."}
  - {<<: *storm, cut: south | north town, if: south-storm, say: "The storm has hit the south. Its cable will come and go until 0:17."}
  - {<<: *spray, at: 21s, slow: town, if: north-storm}
  - {<<: *spray, at: 21s, slow: south, if: town-storm}
  - {<<: *spray, at: 21s, slow: north, if: south-storm}
  - {<<: *spray, at: 33s, slow: south, if: north-storm}
  - {<<: *spray, at: 33s, slow: north, if: town-storm}
  - {<<: *spray, at: 33s, slow: town, if: south-storm}
forecast:
  - {faults: range}
  - {from: page 1, faults: exact}  # too late for the design, but in time for a route

moves: {budget: 3, refill: 15m, allow: [route, transfer]}

score:
  model: linearizable
  uptime: 75%
  correctness: 84%
  stars: [700, 790]

show: {details: [attention, knobs], values: [bid]}

plays:
  - {name: idle, strategy: r3-w3, expect: [outcome is lost]}
  - {name: a wrong guess, strategy: r2-w2, knobs: {place: "town:2 south:3"}, cause: north-storm, expect: [stars < 2]}
  - {name: no routes, strategy: r2-w2, knobs: {place: "north:2 town:1 south:2"}, expect: [outcome is won, stars < 3]}
  - name: reference
    strategy: r3-w3
    knobs: {place: "north:2 town:2 south:1"}
    moves: &routes
      - 20s route town n1 if north-storm
      - 32s route south n1 if north-storm
      - 20s route south n3 if town-storm
      - 32s route north n3 if town-storm
      - 20s route north n5 if south-storm
      - 32s route town n5 if south-storm
    expect: [stars is 3]
  - {name: best r2-w2, strategy: r2-w2, knobs: {place: "north:2 town:1 south:2"}, moves: *routes, expect: [stars is 3]}
  - {name: best r1-w3, strategy: r1-w3, knobs: {place: "north:2 town:2 south:1"}, moves: *routes, expect: [stars is 3]}
  - name: best raft
    strategy: raft
    knobs: {place: "north:2 town:2 south:1"}
    moves:
      - 19s transfer n1 if north-storm
      - 19s transfer n3 if town-storm
      - 19s transfer n5 if south-storm
      - 20s route town n1 if north-storm
      - 32s route south n1 if north-storm
      - 20s route south n3 if town-storm
      - 32s route north n3 if town-storm
      - 20s route north n5 if south-storm
      - 32s route town n5 if south-storm
    expect: [stars is 3]
lesson: {choice: on, without: plan, foresight: The faults are in the forecast.}

hints:
  - Press f to draw each fault that might come. Whichever harbour is hit, are enough machines left for a read and a write?
  - With at most two machines in a harbour, a quorum of three survives any of them. A slow machine still answers, so its customers don't leave by themselves.
  - Place the machines 2-2-1, and pick r3-w3. Just before a harbour turns slow, route its customers to a machine in the harbour that the storm has left.

debrief:
  aha: >
    A design that suits one guess fails under another, so spread the machines until no single loss takes the quorum. Large
    quorums then refuse the side that is cut off. Small ones serve it, and pay in stale reads.
  nouns:
    people: {write: a bidder, read: a rival bidder}
    others: {write: another bidder}
    things: {write: the top bid}
  ask: With R = 2 and W = 2, which harbour would you give only one machine?
  sources:
    - "Gifford 1979: Weighted voting for replicated data"
    - "Huang et al. 2017: Gray failure: the Achilles' heel of cloud-scale systems"
