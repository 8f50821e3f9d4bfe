# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: odd-one-out
title: Odd One Out
act: 2
number: 1
teaches: >-
  The majority keeps going without the minority. Rerouting can save customers, but not if their whole zone is cut off.
story: >
  You have three zones in one town, with a replica in each. One is the leader, and IT reboots it for patches at 0:40 and
  0:44. The town is tearing up its streets, and every backhoe is working from last year's map. The lunch rush starts at
  0:55. The manual says two out of three is enough. Enough for whom?

cluster:
  regions:
    a: {nodes: n1, clients: {0s: 24/s, 55s: 40/s}}
    b: {nodes: n2, clients: {0s: 12/s, 55s: 30/s}}
    c: {nodes: n3, clients: {0s: 14/s, 55s: 10/s}}
  rtt: {inside: 2ms, a~b: 12ms, a~c: 14ms, b~c: 10ms}
  jitter: 10%

strategies:
  raft: {leader: n1}
  majority: {}
  pb-async: {is: primary-backup, primary: n1, replication: async, reads: nearest}
  pb-semi: {is: primary-backup, primary: n1, replication: semi-sync}

workload: {kind: register, keys: 30, reads: 60%}
deadline: {read: 80ms, write: 120ms}
duration: 72s
seed: PEACH

causes:
  machine:
    was: "n1 was cut off, but its customers weren't. Later the b-c cable failed, then all of zone c."
    third-star: 840
  street:
    was: n1 was cut off, and zone a could only reach n2. Later the b-c cable failed, then all of zone b.
    third-star: 850
    clients: {b: {0s: 12/s, 55s: 10/s}, c: {0s: 10/s, 55s: 30/s}}
  zone:
    was: Zone a went dark, customers and all, so there was no one to rescue. Later the a-c cable failed, then all of zone c.
  across:
    was: n3 was cut off, and its zone had most of the customers. Later the a-b cable failed, then all of zone a.
    third-star: 865
    clients: {a: {0s: 12/s, 55s: 10/s}, c: {0s: 26/s, 55s: 40/s}}

faults:
  - at: 9s..13s
    for: 20s
    cut: n1 | *
    unseen: 10s
    if: machine or street
    say: Customers are calling. Outside, there's a backhoe and a man staring into a hole.
  - at: fault 1 + 20s  # just when its links are back
    for: 5s
    crash: n1
    if: machine or street
  - {at: 60s..63s, for: 7s, cut: c | a b, if: machine or zone, say: "A whole zone has gone dark, customers and all."}
  - {at: fault 3 + 0s, for: 7s, cut: b | a c, if: street, say: "A whole zone has gone dark, customers and all."}
  - {at: fault 3 + 0s, for: 7s, cut: a | b c, if: across, say: "A whole zone has gone dark, customers and all."}
  - {at: fault 1 + 0s, for: 25s, cut: a | c, unseen: 10s, if: street}
  - {at: fault 1 + 0s, for: 5s, cut: a | b c, unseen: 10s, if: zone, say: "Customers are calling. Outside, there's a backhoe and a man staring into a hole."}
  - {at: fault 1 + 0s, for: 25s, cut: n3 | *, unseen: 10s, if: across, say: "Customers are calling. Outside, there's a backhoe and a man staring into a hole."}
  - {at: 49s, cut: b | c, unseen: 20s, page: 1s, if: machine or street, say: The backhoe cut a cable between two zones and is headed for one of them.}
  - {at: 49s, cut: a | c, unseen: 20s, page: 1s, if: zone, say: The backhoe cut a cable between two zones and is headed for one of them.}
  - {at: 49s, cut: a | b, unseen: 20s, page: 1s, if: across, say: The backhoe cut a cable between two zones and is headed for one of them.}
  - {at: 48.5s, transfer: n3, unseen: 1m, if: machine or zone}  # whoever won the last election, the leader ends up by the backhoe
  - {at: 48.5s, transfer: n2, unseen: 1m, if: street}
  - {at: 48.5s, transfer: n1, unseen: 1m, if: across}
  - {at: 40s, for: 500ms, crash: leader, page: 500ms, say: "The leader just rebooted for patches. Nobody gets served until the election is over."}
  - {at: 44s, for: 500ms, crash: leader, page: 10m}  # the briefing has told of it

moves: {budget: 3, refill: 10s, allow: [probe, route, transfer, tune], knobs: [election-timeout, replication], from: page}

score:
  uptime: 83.6%
  truth: 99%
  prices: {stale-read: 3, lost-write: 10}
  contracts: [no-lost-writes]
  stars: [700, 815]

plays:
  - {name: idle, strategy: raft, expect: [outcome is lost, truth is 100%, uptime.ceilings.majority >= 96%]}
  - {name: idle without a leader, strategy: majority, expect: [outcome is lost, truth is 100%]}
  - {name: the lie, strategy: pb-async, expect: [outcome is lost, counts.stale-read >= 100]}
  - {name: one backup will do, strategy: pb-semi, expect: [outcome is lost, truth is 100%]}
  - {name: after the old leader, strategy: raft, moves: [page 1 + 3s route b n1, page 1 + 3s route c n1], expect: [outcome is lost]}
  - name: everybody is served, and the leader is left in the backhoe's way
    strategy: raft
    moves: [page 1 + 1s route a n3, page 4 + 1s route b n1, page 3 + 0s route a home]
    expect: [stars is 2, "page 1 + 13s served(a, 2s) >= 99%"]
  - name: every move right, and elections at the pace of the manual
    strategy: raft
    moves: [page 1 + 1s route a n3, page 3 + 0s route a home, page 4 + 1s transfer n1]
    expect: [stars is 2]
  - name: rescue who cannot be
    strategy: raft
    moves: [page 5 + 1s route c n1]
    expect: [outcome is lost, "page 5 + 4s served(c, 2s) is 0%"]
  - {name: no leader to wait for, strategy: majority, moves: [page 1 + 2.5s route a n3, page 3 + 2s route a home], expect: [stars is 3]}
  - {name: last night's road, strategy: raft, cause: street, moves: [page 1 + 2.5s route a n3], expect: [outcome is lost]}
  - name: reference
    strategy: raft
    moves:
      - page 1 + 0s probe n1 if machine or street or zone
      - page 1 + 0s probe n3 if across
      - page 1 + 1s route a n3 if machine
      - page 1 + 1s route a n2 if street
      - page 1 + 1s route c n1 if across
      - page 1 + 1s tune election-timeout 150ms
      - page 3 + 0s route a home if machine or street
      - page 2 + 0s route c home if across
      - page 4 + 1s transfer n1 if machine or street
      - page 3 + 1s transfer n2 if zone
      - page 3 + 1s transfer n3 if across
    expect: [stars is 3, page 1 + 2s leader is not n1, "page 1 + 13s served(a, 2s) >= 99%"]
lesson: {without: [route]}

hints:
  - >
    Find the zone that's getting no responses and `probe` its machine. Are its customers cut off too, or is a link still
    up? And how long does an election need to take when the zones are 14 ms apart?
  - >
    Later the backhoe hits a cable, and the zone at one end goes dark. You can't tell which end, but you can tell
    which zone is safe. Where is your leader? Where did you send people?
  - >
    n1 isolated: `route a n3` (n2 if the link to c is cut). n3 isolated: `route c n1`. Before 0:40,
    `tune election-timeout 150ms` and send everyone `home`. When the cable is cut, `transfer` to the unaffected node.

debrief:
  aha: >
    Downtime from bad routing is on you. Requests that no one could have served aren't. When only the machine was cut
    off, you could rescue its customers. When they were cut off with it, you couldn't. But you could keep the zone from
    taking your leader, or anyone else's customers, down with it.
  ask: When one of your zones goes dark, who moves its traffic, and how do they know where the majority is?
  sources:
    - "Ongaro and Ousterhout 2014: In search of an understandable consensus algorithm"
    - "Attiya, Bar-Noy and Dolev 1995: Sharing memory robustly in message-passing systems"
    - "etcd documentation: Failure modes, on the minority side that refuses and never splits"
