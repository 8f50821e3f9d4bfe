# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: go-on-without-me
title: Go On Without Me
act: 2
number: 24
teaches: >
  Leaving a cut-off replica behind keeps the rest both correct and running. Its own customers pay for that.
story: >
  Your warehouse has a tiny island shop, whose cable is popular with sharks. Wrong stock levels must stay rare. The
  island can close for the night, the warehouse only for a moment. Dropping a replica will be your job.

cluster:
  regions:
    mainland: {nodes: n1 n2, clients: 20/s}
    island: {nodes: n3, clients: 4/s}
  rtt: {inside: 2ms, mainland~island: 40ms}

strategies:
  crdt: {gossip: 20ms}
  chain: {detect: off}

workload: {kind: register, keys: 3, reads: 60%}
deadline: 400ms
duration: 34s
seed: SHARK

faults:
  - at: 4s..5s
    for: 27s
    cut: mainland | island
    page: 1s
    say: A shark has found the cable. The island and its replica, n3, are cut off.

moves: {budget: 2, refill: 1m, allow: [reconfigure, fence], from: page}

score:
  uptime: 50%
  correctness: 91%
  stars: [700, 800]

show: {details: [attention], values: [stock]}

plays:
  - {name: idle crdt, strategy: crdt, expect: [outcome is lost, uptime is 100%]}
  - {name: idle chain, strategy: chain, expect: [outcome is lost, "20s served(mainland, 5s) is 0%"]}
  - {name: best crdt, strategy: crdt, moves: [page 1 + 1s fence n3], expect: [stars is 3]}
  - name: reference
    strategy: chain
    moves: [page 1 + 1s reconfigure n1 n2]
    expect: [stars is 3, correctness is 100%, "20s served(mainland, 5s) is 100%", "20s served(island, 5s) is 0%"]
  - {name: best known, strategy: chain, moves: [page 1 + 0s reconfigure n1], expect: [stars is 3]}
lesson: {choice: on, without: [reconfigure, fence]}

hints:
  - Either strategy can win. A chain stops when any member is missing; a CRDT carries on, and its sides drift apart.
  - Give up the island. The chain must stop waiting for n3, or the CRDT must stop n3 from answering.
  - "With chain, `reconfigure n1 n2` makes a shorter chain. With crdt, `fence n3` takes n3 out of service."

debrief:
  aha: >
    A chain passes each write through every member, so it stalls until it drops n3. A CRDT waits for nobody, so its
    sides disagree until n3 is fenced. Either way the island closes: uptime can be high without CAP's availability.
  nouns:
    places: {mainland: the warehouse, island: the island}
    people: {write: a packer, read: a clerk}
    others: {write: another packer}
    things: {write: the stock level}
  ask: Why may two of the three replicas form a new chain, but the island may not?
  sources:
    - "van Renesse and Schneider 2004: Chain replication for supporting high throughput and availability"
    - "Kleppmann 2015: A critique of the CAP theorem"
