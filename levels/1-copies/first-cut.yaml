# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: first-cut
title: The First Cut
act: 1
teaches: When the network splits, you either wait or risk being wrong.
story: >
  It's 2:13 a.m. Your database has three replicas: two in America, one in Europe. Somewhere in between, a ship drops
  anchor in exactly the wrong spot. Both continents still expect service. Who can provide it?

cluster:
  regions:
    us: {nodes: n1 n2, clients: 20/s}
    eu: {nodes: n3, clients: 10/s}
  rtt: {inside: 2ms, us~eu: 80ms}
  client-rtt: {us~eu: 110ms}  # over the public internet, whatever the replicas' own fibre does
  jitter: 10%

strategies:
  raft: {leader: n1, pre-vote: on}  # without pre-vote n3 comes back with a higher term and deposes the leader
  pb-async: {is: primary-backup, primary: n1, replication: async, reads: nearest, unlock: first-win}

workload: {kind: register, keys: 8, reads: 70%}
deadline: 400ms
duration: 46s
seed: KIWI

faults:
  - at: 8s..14s
    for: 25s..34s
    cut: n3 | n1 n2
    say: Europe is calling. America hasn't noticed a thing.

moves: {budget: 3, allow: [route], from: page}  # you are on call: nobody reroutes a continent before it is cut off

score:
  uptime: 91%
  truth: 99%
  prices: {stale-read: 2, lost-write: 8}
  stars: [700, 820]

show: {details: [attention]}

plays:
  - {name: idle, strategy: raft, expect: [outcome is lost, truth is 100%]}
  - {name: the lie, strategy: pb-async, expect: [outcome is lost, counts.stale-read >= 20]}
  - {name: reference, strategy: raft, moves: [page 1 + 2s route eu n1], expect: [stars is 3]}
  - {name: best known, strategy: raft, moves: [page 1 + 0s route eu n1], expect: [stars is 3]}
  - {name: best pb-async, strategy: pb-async, moves: [page 1 + 0s route eu n1], expect: [outcome is lost]}
lesson: {without: [route]}

hints:
  - The replica in Europe is cut off. But are its customers?
  - Customers use whichever node you route them to. A distant node is slower, but slow beats never.
  - Type `route eu n1`. Even a 110 ms ocean hop fits a 400 ms budget.

debrief:
  aha: >
    A partition cuts off replicas, but not always customers. On its own, n3 can only wait or be wrong. Its customers
    have another route, so nobody has to choose.
  endings:
    - when: [offer is raft, outcome is won]
      say: >
        A partition cuts off replicas, but not always customers. On its own, n3 could only wait or be wrong, but its
        customers had another route. Try pb-async too: you'll lose almost every night, and hardly anyone will complain.
  ask: If one of your regions were cut off, which customers could still reach a healthy one?
  sources:
    - "Gilbert and Lynch 2002: Brewer's conjecture and the feasibility of consistent, available, partition-tolerant web services"
    - "Kleppmann 2015: A critique of the CAP theorem"
    - "Ongaro and Ousterhout 2014: In search of an understandable consensus algorithm"
