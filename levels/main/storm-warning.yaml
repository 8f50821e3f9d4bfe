# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: storm-warning
title: Storm Warning
act: 4
number: 32
teaches: >
  Of N replicas, a read waits for R and a write for W. Smaller quorums keep a cut-off side open, but if R + W <= N its reads can be stale.
story: >
  Three harbours bid in one fish auction. A storm will cut one off twice, and nobody knows which. In between, salt
  spray will slow the machines of the other two to a crawl, one harbour after the other.

cluster:
  regions:
    north: {clients: 8/s}
    town: {nodes: n1 n2 n3 n4 n5, clients: 6/s}
    south: {clients: 7/s}
  rtt: {north~town: 40ms, town~south: 40ms, north~south: 70ms}
  capacity: 300/s

causes:
  north-storm: {was: "The storm cut off the north. Then the town was slow, and then the south."}
  town-storm: {was: "The storm cut off the town. Then the south was slow, and then the north.", third-star: 820}
  south-storm: {was: "The storm cut off the south. Then the north was slow, and then the town."}

plan: {place: on}

strategies:
  r3-w3: {is: quorum, n: 5, r: 3, w: 3, sloppy: off, timeout: 300ms}
  r2-w2: {is: quorum, n: 5, r: 2, w: 2, sloppy: off, timeout: 300ms}
  r1-w3: {is: quorum, n: 5, r: 1, w: 3, sloppy: off, timeout: 300ms}
  raft: {leader: town, election-timeout: 600ms}

workload: {kind: register, keys: 4, reads: 70%}
deadline: 400ms
duration: 50s
seed: GALE

x-storm: &storm {at: 3s, for: 9s, flap: {down: 4s, every: 5s}, page: 1s}
x-spray: &spray {for: 9s, factor: 150, page: never}
x-return: &return {at: 41s, for: 8s, page: never}
faults:
  - {<<: *storm, cut: north | town south, if: north-storm, say: "The storm has hit the north. Its cable will come and go until 0:12."}
  - {<<: *storm, cut: town | north south, if: town-storm, say: "The storm has hit the town. Its cable will come and go until 0:12."}
  - {<<: *storm, cut: south | north town, if: south-storm, say: "The storm has hit the south. Its cable will come and go until 0:12."}
  - {<<: *spray, at: 16s, slow: town, if: north-storm}
  - {<<: *spray, at: 16s, slow: south, if: town-storm}
  - {<<: *spray, at: 16s, slow: north, if: south-storm}
  - {<<: *spray, at: 28s, slow: south, if: north-storm}
  - {<<: *spray, at: 28s, slow: north, if: town-storm}
  - {<<: *spray, at: 28s, slow: town, if: south-storm}
  - {<<: *return, cut: north | town south, if: north-storm}
  - {<<: *return, cut: town | north south, if: town-storm}
  - {<<: *return, cut: south | north town, if: south-storm}
forecast:
  - {faults: range}
  - {from: page 1, faults: exact}  # too late for the design, but in time for a route

moves: {budget: 3, refill: 15m, allow: [route, transfer]}

score:
  model: linearizable
  uptime: 76%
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
      - 15s route town n1 if north-storm
      - 27s route south n3 if north-storm
      - 39s route town home if north-storm
      - 15s route south n3 if town-storm
      - 27s route north n5 if town-storm
      - 39s route south home if town-storm
      - 15s route north n5 if south-storm
      - 27s route town n1 if south-storm
      - 39s route north home if south-storm
    expect: [stars is 3]
  - name: best r2-w2
    strategy: r2-w2
    knobs: {place: "north:1 town:3 south:1"}
    moves:
      - 15s route town n1 if north-storm
      - 15s route south n3 if town-storm
      - 15s route north n5 if south-storm
      - page 1 + 23s route south n2 if north-storm
      - 27s route north n5 if town-storm
      - 27s route town n1 if south-storm
      - 39s route town home if north-storm
      - 39s route south home if town-storm
      - 39s route north home if south-storm
    expect: [stars is 3]
  - {name: small quorums, strategy: r2-w2, knobs: {place: "north:2 town:1 south:2"}, moves: *routes, expect: [stars is 3]}
  - {name: best r1-w3, strategy: r1-w3, knobs: {place: "north:2 town:2 south:1"}, moves: *routes, expect: [stars is 3]}
  - name: everybody to the storm
    strategy: r3-w3
    knobs: {place: "north:2 town:2 south:1"}
    moves: [15s route town n1, 27s route south n1]
    expect: [stars < 3]
  - name: best raft
    strategy: raft
    knobs: {place: "north:2 town:2 south:1"}
    moves:
      - 14s transfer n1 if north-storm
      - 14s transfer n3 if town-storm
      - 14s transfer n5 if south-storm
      - 15s route town n1 if north-storm
      - 15s route south n3 if town-storm
      - 15s route north n5 if south-storm
      - 39s route town home if north-storm
      - 39s route south home if town-storm
      - 39s route north home if south-storm
    expect: [outcome is won]
lesson: {choice: on, without: plan, foresight: The faults are in the forecast.}

hints:
  - Press f to draw each fault that might come. Whichever harbour is hit, are enough machines left for a read and a write?
  - With at most two machines in a harbour, a quorum of three survives any of them. A slow machine still answers, so its customers don't leave by themselves.
  - Place the machines 2-2-1, and pick r3-w3. Route the first slow harbour to the one that the storm hit, and the second to the first. Bring the first home before the storm returns.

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
