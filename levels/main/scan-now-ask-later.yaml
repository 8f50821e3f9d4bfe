# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: scan-now-ask-later
title: Scan Now, Ask Later
act: 2
number: 25
teaches: >
  R and W are separate dials. In a partition, they decide whether reads or writes are refused.
story: >
  A storm is about to cut your three depots apart. If scans are refused, the belts stop and parcels pile up to the roof.
  "Where's my parcel?" is rarer and can wait, but a wrong answer sends a van to the wrong town.

cluster:
  regions:
    north: {nodes: n1, clients: 8/s}
    east: {nodes: n2, clients: 8/s}
    south: {nodes: n3, clients: 8/s}
  rtt: {inside: 2ms, north~east: 20ms, north~south: 30ms, east~south: 20ms}

strategies:
  strict: {is: quorum, r: 2, w: 2, sloppy: off}
  majority: {}
  loose: {is: quorum, r: 1, w: 1, sloppy: off}

workload: {kind: register, keys: 6, reads: 25%}
deadline: 400ms
duration: 32s
seed: BELT

faults:
  - at: 4s..5s
    for: 25s
    cut: north | east | south
    page: 1s
    say: The storm is here. Every depot is on its own, so nobody has a majority.

moves: {budget: 1, refill: 1m, allow: [tune], knobs: [r, w], from: page}

score:
  uptime: 50%
  correctness: 92%
  stars: [700, 800]

show: {details: [knobs, attention], values: [scan]}

plays:
  - {name: idle strict, strategy: strict, expect: [outcome is lost, uptime < 30%]}
  - {name: idle loose, strategy: loose, expect: [outcome is lost, uptime is 100%]}
  - {name: best strict, strategy: strict, moves: [page 1 + 1s tune w 1], expect: [stars is 3]}
  - {name: best majority, strategy: majority, expect: [outcome is lost, correctness is 100%]}
  - {name: reference, strategy: loose, moves: [page 1 + 1s tune r 2], expect: [stars is 3]}
  - {name: best known, strategy: loose, moves: [page 1 + 0s tune r 2], expect: [stars is 3]}
lesson: {choice: on, without: [tune]}

hints:
  - No depot will reach a second replica. You need to change R or W, the replicas that a read and a write wait for.
  - Scans are writes, and must succeed on one replica. Reads should fail rather than guess.
  - "With strict, `tune w 1` lets the scans through. With loose, `tune r 2` stops the guessing."

debrief:
  aha: >
    A lone depot takes scans only if W is 1, and answers questions only if R is 1. Unless R + W is more than N, a read
    after the storm can still miss a scan until the replicas catch up.
  endings:
    - when: [strategy is quorum, outcome is won]
      knobs: {r: 2, w: 1}
      say: >
        With W = 1 and R = 2, a lone depot takes every scan and refuses every question: the airline's choice, reversed.
        R + W is 3, no more than N, so after the storm a read can still miss a scan until the replicas catch up.
  nouns:
    places: {north: the north, east: the east, south: the south}
    people: {write: a sorter, read: a van driver}
    others: {write: another sorter}
    things: {write: a parcel's last scan}
  ask: With W = 1, what would R have to be for every read to meet every finished write?
  sources:
    - "DeCandia et al. 2007: Dynamo, Amazon's highly available key-value store, on choosing N, R and W"
