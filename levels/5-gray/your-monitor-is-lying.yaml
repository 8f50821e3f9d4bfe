# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: your-monitor-is-lying
title: Two Witnesses
act: 5
number: 2
teaches: >
  A red light only tells you about one path, and a green light about one heartbeat. Before you shoot, get a second
  opinion and ask the customers.
story: >
  n1 takes the orders. Of its three standbys, only n2 keeps up, and none has ever seen a lunch rush. The tower houses one
  of them, your monitoring, and tenants who always agree with the dashboard. What does that prove?

cluster:
  regions:
    hall: {nodes: n1, clients: {0s: 5/s, 24s: 15/s}}
    annex: {nodes: n2 n3}
    tower: {nodes: n4, clients: 5/s}
  rtt: {inside: 2ms, hall~annex: 2ms, hall~tower: 4ms, annex~tower: 4ms}
  lag: {n2: 1500ms, n3: 12s, n4: 12s}
  monitor: {sites: [tower], at: tower}
  fog: on

strategies:
  by-hand: {is: primary-backup, primary: n1, replication: async}
  robot: {is: primary-backup, primary: n1, replication: async, failover: auto}

workload: {kind: register, reads: 40%, keys: fresh}
deadline: {read: 80ms, write: 120ms}
duration: 66s
seed: OWL

causes:
  blind:
    was: "n1 was fine; the tower just couldn't see it. Later, its disk filled up. Only n3 could handle lunch."
    third-star: 890
  hung:
    was: "n1 was hung, with orders no replica had received. Later, its disk filled up. Only n4 could handle lunch."
  dead:
    was: "n1 died, and came back slow. Later, the new primary's disk filled up. n3 and n4 were healthy, but behind."
    third-star: 862
  twins:
    was: "n1 was fine; the tower just couldn't see it. Later, its disk filled up, and so did n2's. Only n4 could handle lunch."
    third-star: 877

faults:
  - at: 8s..11s
    for: 21s
    cut: tower -/- n1
    if: blind or twins
    say: "Dashboard: n1 is dead. The tenants say so too."
  - {at: 34s..38s, disk-full: primary, say: "Dashboard: every heartbeat is fine. The phones keep ringing."}
  - {at: fault 1 + 0s, pause: n1, if: hung, say: "Dashboard: n1 is dead. The tenants say so too."}
  - {at: fault 1 + 0s, for: 20s, disk-full: n1, if: dead, say: "Dashboard: n1 is dead. The tenants say so too."}
  - {at: fault 1 + 1700ms, for: 19s, crash: n1, if: dead, page: 300ms}
  # Nothing pages for a standby: it has no customers. The slow ones can copy orders, but not take them at lunch.
  - {at: 1s, slow: [n2, n4], factor: 37, if: blind, page: never}
  - {at: 1s, slow: [n2, n3], factor: 37, if: hung, page: never}
  - {at: fault 1 + 20s, slow: n1, factor: 37, if: dead, page: never}
  - {at: 1s, slow: n3, factor: 37, if: twins, page: never}
  - {at: fault 2 + 0s, disk-full: n2, if: twins, page: never}

moves: {budget: 4, refill: 5s, allow: [probe, promote, fence, freeze, route, restart, repair], from: page}

score:
  uptime: 70.5%
  prices: {lost-write: 8, diverged-write: 6}
  contracts: [no-lost-writes]
  stars: [700, 838]

show: {details: [attention]}

plays:
  - name: idle
    strategy: by-hand
    expect: [outcome is lost, truth is 100%, "page 1 + 15s served(hall, 10s) >= 99%", "page 2 + 20s served(hall, 15s) < 50%"]
  - name: the robot believes the tower
    strategy: robot
    expect: [outcome is lost, page 1 + 15s primary is not n1, counts.lost-write >= 1]
  - name: tempting, believe the red light
    strategy: by-hand
    moves: [page 1 + 4s promote n2]
    expect: [outcome is lost, counts.lost-write >= 3]
  - {name: shoot first, strategy: by-hand, moves: [page 1 + 4s fence n1, page 1 + 6s promote n2], expect: [outcome is lost]}
  - {name: the tenants only, strategy: by-hand, moves: [page 1 + 4s route tower n3], expect: [outcome is lost]}
  - {name: and tell nobody, strategy: by-hand, moves: [page 2 + 0s repair n3, page 2 + 1s promote n3], expect: [stars < 3]}
  - name: the standby that keeps up
    strategy: by-hand
    moves: [page 1 + 1s route tower n3, page 2 + 0s promote n2, page 2 + 0s route hall n2]
    expect: [stars is 2]
  - name: the healthy standby, as it is
    strategy: by-hand
    moves: [page 1 + 1s route tower n3, page 2 + 0s promote n3, page 2 + 0s route hall n3]
    expect: [outcome is lost, contracts.no-lost-writes is broken]
  - name: meet the standbys during the outage
    strategy: by-hand
    moves:
      - page 1 + 1s route tower n3
      - page 2 + 0s probe n2
      - page 2 + 1s probe n3
      - page 2 + 2s repair n3
      - page 2 + 5s promote n3
      - page 2 + 10s route hall n3
    expect: [stars is 2]
  - name: bury the sleeper
    strategy: by-hand
    cause: hung
    moves: [page 1 + 4s promote n2]
    expect: [outcome is lost, contracts.no-lost-writes is broken]
  - {name: wake the dead, strategy: by-hand, cause: dead, moves: [page 1 + 4s restart n1], expect: [outcome is lost]}
  - name: from one full disk to the next
    strategy: by-hand
    cause: twins
    moves: [page 1 + 4s route tower n3, page 2 + 4s promote n2, page 2 + 5s route hall n2]
    expect: [outcome is lost]
  - name: reference
    strategy: by-hand
    moves:
      - page 1 + 0s probe n1
      - page 1 + 1s route tower n3 if blind
      - page 1 + 1s route tower n2 if twins
      - page 1 + 1s restart n1 if hung
      - page 1 + 1s promote n2 if dead
      - page 1 + 1s route hall n2 if dead
      - page 1 + 10s probe n3
      - page 2 + 0s repair n3 if blind or dead
      - page 2 + 0s repair n4 if hung or twins
      - page 2 + 1s promote n3 if blind or dead
      - page 2 + 1s promote n4 if hung or twins
      - page 2 + 1s route hall n3 if blind or dead
      - page 2 + 1s route hall n4 if hung or twins
      - page 2 + 6s route tower home if twins
    expect: [stars is 3, truth is 100%]
  - name: best robot
    strategy: robot
    moves:
      - page 1 + 0s probe n1
      - page 1 + 0s route hall n4
      - page 1 + 1s route tower n3 if blind
      - page 1 + 1s promote n2 if dead
      - page 1 + 1s route tower n2 if twins
      - page 1 + 10s probe n3
      - page 2 + 0s repair n3 if blind or dead
      - page 2 + 0s repair n4 if hung or twins
      - page 2 + 1s promote n3 if blind or dead
      - page 2 + 1s route hall n3 if blind or dead
      - page 2 + 1s promote n4 if hung or twins
      - page 2 + 6s route tower home if twins
    expect: [outcome is lost]
lesson: {without: [promote]}

hints:
  - >
    Who says n1 is dead? If it really were, what would customers in the hall see? And who would complain if something
    were wrong with a standby?
  - >
    `probe n1` gets you a second opinion: is it fine, paused, or down? A standby has no customers, so all its green
    light proves is a heartbeat. Probe the standbys while it's quiet. One that's behind can catch up; one that's slow
    stays slow.
  - >
    n1 is fine: route the tower to a healthy standby. Paused: `restart n1`. Down: `promote n2` and route the hall
    there. When the primary's disk fills up, pick n3 or n4, whichever is healthy: `repair n3`, then `promote n3`, then
    `route hall n3`. That takes all your attention, so save it up.

debrief:
  aha: >
    The same red light can mean a dead machine, a hung machine, or a broken path, and the wrong fix makes things worse.
    A green light only means a heartbeat arrived. Customers will tell you when it's wrong, but a standby doesn't have
    any. Test your standbys before the outage: the one that's most up to date isn't always one that can take the load.
  ask: When did your standby last handle a full day's traffic?
  sources:
    - "Huang et al. 2017: Gray failure, the Achilles' heel of cloud-scale systems, on differential observability"
    - "orchestrator's documentation: failure detection, where an unreachable primary is not yet a dead one"
    - "Bailis and Kingsbury 2014: The network is reliable, on a card that sent heartbeats and heard nothing for five hours"
