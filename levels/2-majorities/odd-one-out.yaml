# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: odd-one-out
title: Odd One Out
act: 2
number: 1
teaches: >-
  The majority keeps going without the minority. Rerouting can save customers, but not if their whole zone is cut off.
story: >
  Three zones in one town, a replica in each, and every backhoe has last year's map. At 0:40 and 0:44, IT reboots the
  leader. At 0:55, the whole town streams over your fiber. Two out of three is enough, they say. For whom?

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
deadline: 1s
duration: 72s
seed: PEACH

causes:
  machine:
    was: n1 was cut off, but its customers weren't. Later the b-c cable failed, lunch clogged the links, and zone c was cut off.
    third-star: 840
  street:
    was: Zone a could only reach n2. Later the b-c cable failed, lunch clogged the links, and zone b was cut off.
    third-star: 850
    clients: {b: {0s: 12/s, 55s: 10/s}, c: {0s: 10/s, 55s: 30/s}}
  zone:
    was: Zone a was cut off, customers and all. Later the a-c cable failed, lunch clogged the links, and zone c was cut off.
  across:
    was: n3 was cut off in the busiest zone. Later the a-b cable failed, lunch clogged the links, and zone a was cut off.
    third-star: 865
    clients: {a: {0s: 12/s, 55s: 10/s}, c: {0s: 26/s, 55s: 40/s}}

faults:
  - at: 9s..13s
    for: 25s
    cut: n1 | *
    unseen: 10s
    if: machine or street
    say: Customers are calling. Outside, there's a backhoe and a man staring into a hole.
  - {at: 60s..63s, for: 7s, cut: c | a b, if: machine or zone, say: "A whole zone has been cut off, customers and all."}
  - {at: fault 2 + 0s, for: 7s, cut: b | a c, if: street, say: "A whole zone has been cut off, customers and all."}
  - {at: fault 2 + 0s, for: 7s, cut: a | b c, if: across, say: "A whole zone has been cut off, customers and all."}
  - {at: fault 1 + 0s, for: 25s, cut: a | c, unseen: 10s, if: street}
  - {at: fault 1 + 0s, for: 5s, cut: a | b c, unseen: 10s, if: zone, say: "Customers are calling. Outside, there's a backhoe and a man staring into a hole."}
  - {at: fault 1 + 0s, for: 25s, cut: n3 | *, unseen: 10s, if: across, say: "Customers are calling. Outside, there's a backhoe and a man staring into a hole."}
  - {at: 49s, cut: b | c, unseen: 20s, page: 1s, if: machine or street, say: The backhoe cut a cable between two zones and is headed for one of them.}
  - {at: 49s, cut: a | c, unseen: 20s, page: 1s, if: zone, say: The backhoe cut a cable between two zones and is headed for one of them.}
  - {at: 49s, cut: a | b, unseen: 20s, page: 1s, if: across, say: The backhoe cut a cable between two zones and is headed for one of them.}
  - {at: 48.5s, transfer: n3, unseen: 1m, told-start: page 2, if: machine or zone}  # whoever won the last election, the leader ends up by the backhoe
  - {at: 48.5s, transfer: n2, unseen: 1m, told-start: page 2, if: street}
  - {at: 48.5s, transfer: n1, unseen: 1m, told-start: page 2, if: across}
  - {at: 40s, for: 500ms, crash: leader, page: 500ms, told-start: story, say: "The leader just rebooted for patches. Every election costs downtime. At 0:48, IT will pick a leader by hand."}
  - {at: 44s, for: 500ms, crash: leader, page: never, told-start: story}  # the briefing has told of it
  # Lunch clogs the cables that are left. The default election timeout rides it out; one below the round trip elects forever.
  - {at: 52s, for: 5.5s, link: n1 <-> *, delay: 40ms, page: never, if: machine or street}
  - {at: 52s, for: 5.5s, link: n2 <-> *, delay: 40ms, page: never, if: zone}
  - {at: 52s, for: 5.5s, link: n3 <-> *, delay: 40ms, page: never, if: across}
  - {at: 55s, for: 2.5s, link: n1 <-> *, delay: 140ms, page: never, told-start: story, if: machine or street}
  - {at: 55s, for: 2.5s, link: n2 <-> *, delay: 140ms, page: never, told-start: story, if: zone}
  - {at: 55s, for: 2.5s, link: n3 <-> *, delay: 140ms, page: never, told-start: story, if: across}

moves: {budget: 3, refill: 10s, allow: [probe, route, transfer, tune], knobs: [election-timeout, replication], from: page}

score:
  uptime: 83.6%
  truth: 99%
  prices: {stale-read: 3, lost-write: 10}
  contracts: [no-lost-writes]
  stars: [700, 815]

show: {details: [terms, attention]}

plays:
  - {name: idle, strategy: raft, expect: [outcome is lost, truth is 100%, uptime.ceilings.majority >= 96%]}
  - {name: idle without a leader, strategy: majority, expect: [outcome is lost, truth is 100%]}
  - {name: the lie, strategy: pb-async, expect: [outcome is lost, counts.stale-read >= 100]}
  - {name: one backup will do, strategy: pb-semi, expect: [outcome is lost, truth is 100%]}
  - {name: after the old leader, strategy: raft, moves: [page 1 + 3s route b n1, page 1 + 3s route c n1], expect: [outcome is lost]}
  - name: everybody is served, and the leader is left in the backhoe's way
    strategy: raft
    moves: [page 1 + 1s route a n3, page 3 + 1s route b n1, page 2 + 0s route a home]
    expect: [stars is 2, "page 1 + 13s served(a, 2s) >= 99%"]
  - name: every move right, and elections at the pace of the manual
    strategy: raft
    moves: [page 1 + 1s route a n3, page 2 + 0s route a home, page 3 + 1s transfer n1]
    expect: [stars is 2]
  - name: the short timeout is left in for the lunch rush
    strategy: raft
    moves: [page 1 + 1s route a n3, page 1 + 1s tune election-timeout 150ms, page 2 + 0s route a home, page 3 + 1s transfer n1]
    expect: [stars is 2, "57.5s served(a, 2s) <= 60%"]
  - name: rescue who cannot be
    strategy: raft
    moves: [page 4 + 1s route c n1]
    expect: [outcome is lost, "page 4 + 4s served(c, 2s) is 0%"]
  - {name: no leader to wait for, strategy: majority, moves: [page 1 + 2.5s route a n3, page 2 + 2s route a home], expect: [stars is 3]}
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
      - page 2 + 0s route a home if machine or street
      - page 2 + 0s route c home if across
      - page 2 + 6s tune election-timeout 1s
      - page 3 + 1s transfer n1 if machine or street
      - page 3 + 1s transfer n2 if zone
      - page 3 + 1s transfer n3 if across
    expect: [stars is 3, page 1 + 2s leader is not n1, "page 1 + 13s served(a, 2s) >= 99%"]
  - name: best majority
    strategy: majority
    moves:
      - page 1 + 0s probe n1 if machine or street or zone
      - page 1 + 0s route a n2
      - page 1 + 0s probe n3 if across
      - page 1 + 1s route a n3 if machine
      - page 1 + 1s route c n1 if across
      - page 2 + 0s route c home if across
      - page 2 + 8s route a home
    expect: [stars is 3]
  # It claims no win, because some nights are lost before the first page.
  - {name: best pb-async, strategy: pb-async, moves: [page 1 + 0s route b n1, page 1 + 0s route c n1], expect: [stars < 3]}
  - {name: best pb-semi, strategy: pb-semi, moves: [page 1 + 0s route b n1, page 1 + 0s route c n1], expect: [stars is 1]}
lesson: {without: [route]}

hints:
  - >
    Find the zone that's getting no responses and `probe` its machine. Are its customers cut off too, or is a link still
    up? And how long does an election need to take when the zones are 14 ms apart?
  - >
    When the backhoe hits a cable, one end is about to go dark. Which zone is safe, and is your leader in it? At lunch,
    a round trip takes almost 400 ms. Can an election finish before it times out?
  - >
    n1 isolated: `route a n3` (n2 if the link to c is cut). n3 isolated: `route c n1`. Before 0:40,
    `tune election-timeout 150ms` and send everyone `home`. When the cable is cut, `transfer` to the node that still
    sees both others, and `tune election-timeout 1s` before 0:55.

debrief:
  aha: >
    When only a machine is cut off, you can reroute its customers. When the whole zone goes, all you can do is keep the
    leader out of it. And a timeout can't tell dead from slow: a short one replaces a crashed leader fast, but once a
    round trip takes longer than that, no one stays elected. If you shorten it for maintenance, put it back afterward.
  ask: When one of your zones goes dark, who moves its traffic, and how do they know where the majority is?
  sources:
    - "Ongaro and Ousterhout 2014: In search of an understandable consensus algorithm"
    - "Attiya, Bar-Noy and Dolev 1995: Sharing memory robustly in message-passing systems"
    - "etcd documentation: Failure modes, on the minority side that refuses and never splits"
