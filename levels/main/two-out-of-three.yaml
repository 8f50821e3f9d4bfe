# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: two-out-of-three
title: Two Out of Three
act: 2
number: 19
teaches: >
  If R + W > N, a read shares a replica with the last finished write. A half-done write,
  a stand-in or a wrong clock can still make reads disagree.
story: >
  You run a live auction for one very ugly vase. Every bidder must see the latest bid, and be able to top it. Asia's
  replica has a flaky link to the other two. How many replicas should a read or a write wait for?

cluster:
  regions:
    us: {nodes: n1, clients: 7/s}
    eu: {nodes: n2, clients: 7/s}
    asia: {nodes: n3, clients: 7/s}
  rtt: {inside: 2ms, us~eu: 80ms, us~asia: 120ms, eu~asia: 160ms}

strategies:
  one: {is: quorum, r: 1, w: 1, sloppy: off}
  all: {is: quorum, r: 1, w: 3, sloppy: off}
  majority: {}

workload: {kind: register, keys: 1, reads: 55%}
deadline: 600ms
duration: 32s
seed: VASE

faults:
  - at: 4s..5s
    for: 25s
    cut: n3 | n1 n2
    page: 1s
    say: n3 is cut off from n1 and n2. Asia's bidders can still reach all three.

moves: {budget: 1, refill: 1m, allow: [route], from: page}

score:
  uptime: 83%
  stars: [700, 800]

show: {details: [knobs, attention], values: [bid]}

plays:
  - {name: idle majority, strategy: majority, expect: [outcome is lost, correctness is 100%]}
  - name: best one
    strategy: one
    moves: [page 1 + 1s route asia n1]
    expect: [outcome is lost, uptime is 100%, counts.stale-read >= 15]
  - {name: best all, strategy: all, moves: [page 1 + 1s route asia n1], expect: [outcome is lost, uptime < 75%]}
  - {name: reference, strategy: majority, moves: [page 1 + 1s route asia n1], expect: [stars is 3, correctness is 100%]}
  - {name: best known, strategy: majority, moves: [page 1 + 0s route asia n1], expect: [stars is 3]}
lesson: {choice: on, without: [route]}

hints:
  - Which strategy shows the latest bid even with a replica missing? And where can that replica's bidders go?
  - Only the replica is cut off. Its customers can still reach the other two.
  - Pick majority. When the page comes, `route asia n1` sends Asia's bidders to the side that has one.

debrief:
  aha: >
    Any two of three replicas overlap, so a majority read meets every finished write. Waiting for one can miss bids.
    Waiting for all overlaps too, but in a partition every write fails halfway, and reads disagree about it. Majority
    avoids that by writing back what it reads.
  nouns:
    places: {us: America, eu: Europe, asia: Asia}
    people: {write: a bidder, read: a rival bidder}
    others: {write: another bidder}
    things: {write: the top bid}
  ask: Asia's bidders could reach the majority. What if they had been cut off too?
  sources:
    - "Gifford 1979: Weighted voting for replicated data"
    - "Attiya, Bar-Noy and Dolev 1995: Sharing memory robustly in message-passing systems"
