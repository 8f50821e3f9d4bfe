# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: odd-one-out
title: Odd One Out
act: 2
number: 1
teaches: >-
  The majority keeps going without the minority. Rerouting can save customers, but not if their whole zone is cut off.
story: >
  You have three zones in one town, with a replica in each. One is the leader. The town is tearing up its streets, and
  every backhoe is working from last year's map. The manual says two out of three is enough. Enough for whom?

cluster:
  regions:
    a: {nodes: n1, clients: 24/s}
    b: {nodes: n2, clients: 12/s}
    c: {nodes: n3, clients: 14/s}
  rtt: {inside: 2ms, a~b: 12ms, a~c: 14ms, b~c: 10ms}
  jitter: 10%

strategies:
  raft: {leader: n1}
  majority: {}
  pb-async: {is: primary-backup, primary: n1, replication: async, reads: nearest}
  pb-semi: {is: primary-backup, primary: n1, replication: semi-sync}

workload: {kind: register, keys: 30, reads: 60%}
deadline: {read: 80ms, write: 120ms}
duration: 90s
seed: PEACH

causes:
  machine: {was: "n1 was cut off from the other machines, but its customers weren't."}
  street:
    was: n1 was cut off, and zone a had lost its link to c as well. Only n2 was reachable.
    clients: {a: 24/s, b: 12/s, c: 10/s}
  zone: {was: "Zone a went dark, customers and all. There was no one you could rescue until later, when only n1 was cut off."}
  across:
    was: The backhoe was in zone c, along with most of the customers. n3 was cut off; n1 stayed leader.
    clients: {a: 12/s, b: 12/s, c: 26/s}

faults:
  - at: 17s..23s
    for: 20s
    cut: n1 | *
    unseen: 10s
    if: machine or street
    say: Customers are calling. Outside, there's a backhoe and a man staring into a hole.
  - at: fault 1 + 20s  # just when its links are back
    for: 5s
    crash: n1
    if: machine or street
  - at: 58s..63s
    for: 9s..11.5s
    cut: b | a c or c | a b
    if: machine or street
    say: A whole zone has gone dark, customers and all.
  - {at: fault 1 + 0s, for: 25s, cut: a | c, unseen: 10s, if: street}
  - at: fault 1 + 0s
    for: 6s
    cut: a | b c
    unseen: 10s
    if: zone
    say: Customers are calling. Outside, there's a backhoe and a man staring into a hole.
  - {at: fault 3 + 0s, for: 26s, cut: n1 | *, unseen: 10s, if: zone, say: The backhoe is back from lunch.}
  - at: fault 1 + 0s
    for: 25s
    cut: n3 | *
    unseen: 10s
    if: across
    say: Customers are calling. Outside, there's a backhoe and a man staring into a hole.
  - {at: fault 3 + 0s, for: 9s, cut: b | a c, if: across, say: "A whole zone has gone dark, customers and all."}

moves: {budget: 5, allow: [probe, route, transfer, tune], knobs: [election-timeout, replication], from: page}

score:
  uptime: 86%
  truth: 99%
  prices: {stale-read: 3, lost-write: 10}
  contracts: [no-lost-writes]
  stars: [700, 800]

plays:
  - {name: idle, strategy: raft, expect: [outcome is lost, truth is 100%, uptime.ceilings.majority >= 96%]}
  - {name: idle without a leader, strategy: majority, expect: [outcome is lost, truth is 100%]}
  - {name: the lie, strategy: pb-async, expect: [outcome is lost, counts.stale-read >= 100]}
  - {name: one backup will do, strategy: pb-semi, expect: [outcome is lost, truth is 100%]}
  - {name: after the old leader, strategy: raft, moves: [page 1 + 3s route b n1, page 1 + 3s route c n1], expect: [outcome is lost]}
  - name: into the next hole
    strategy: raft
    moves: [page 1 + 3s route a n2]
    expect: ["page 1 + 13s served(a, 2s) >= 99%", "page 3 + 6s served(a, 2s) is 0%", stars < 3]
  - name: rescue who cannot be
    strategy: raft
    moves: [page 3 + 2s route b n3]
    expect: [outcome is lost, "page 3 + 7s served(b, 2s) is 0%"]
  - {name: no leader to wait for, strategy: majority, moves: [page 1 + 2.5s route a n3], expect: [stars is 3]}
  - {name: last night's road, strategy: raft, cause: street, moves: [page 1 + 2.5s route a n3], expect: [outcome is lost]}
  - name: reference
    strategy: raft
    moves:
      - page 1 + 2s probe n1 if machine or street or zone
      - page 1 + 2s probe n3 if across
      - page 1 + 3s route a n3 if machine
      - page 1 + 3s route a n2 if street
      - page 2 + 5s route a home if machine or street
      - page 2 + 2.5s route a n3 if zone
      - page 1 + 3s route c n1 if across
    expect: [stars is 3, page 1 + 2s leader is not n1, "page 1 + 13s served(a, 2s) >= 99%"]
lesson: {without: [route]}

hints:
  - >
    Find the zone that's getting no responses and `probe` its machine. Are its customers cut off too, or is a link still
    up?
  - The other two keep going on their own, and they'll serve any customer who can reach them.
  - >
    n1 isolated: `route a n3` (n2 if the link to c is cut), then `route a home` once n1 is back. n3 isolated:
    `route c n1`. If a whole zone is cut off, nothing helps.

debrief:
  aha: >
    Downtime from bad routing is on you. Requests that no one could have served aren't. When only the machine was cut
    off, you could rescue its customers. When they were cut off with it, you couldn't. Before you blame the protocol,
    check who was reachable.
  ask: When one of your zones goes dark, who moves its traffic, and how do they know where the majority is?
  sources:
    - "Ongaro and Ousterhout 2014: In search of an understandable consensus algorithm"
    - "Attiya, Bar-Noy and Dolev 1995: Sharing memory robustly in message-passing systems"
    - "etcd documentation: Failure modes, on the minority side that refuses and never splits"
