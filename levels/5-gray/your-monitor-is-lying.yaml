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
  n1 takes the orders, and its replicas run a second and a half behind. Your monitoring runs in the tower across the
  street, where some of your customers live. The dashboard and the tenants always agree. But what does that prove?

cluster:
  regions:
    hall: {nodes: n1 n2, clients: {0s: 5/s, 36s: 14/s}}
    tower: {nodes: n3, clients: 4/s}
  rtt: {inside: 2ms, hall~tower: 4ms}
  lag: {n2: 1500ms, n3: 1500ms}
  monitor: {sites: [tower], at: tower}
  fog: on

strategies:
  by-hand: {is: primary-backup, primary: n1, replication: async}
  robot: {is: primary-backup, primary: n1, replication: async, failover: auto}

workload: {kind: register, reads: 40%, keys: fresh}
deadline: {read: 80ms, write: 120ms}
duration: 77s
seed: OWL

causes:
  blind:
    was: "n1 was fine; the tower just couldn't see it. Later, n1's disk filled up."
    third-star: 885
  hung: {was: "n1 was hung, with orders no replica had received. Later, n3's disk filled up."}
  dead:
    was: "n1 ran out of disk space and died. Its replicas had every order. Later, n3 slowed to a crawl."
    third-star: 905
  twins:
    was: "The tower just couldn't see n1. Later, both disks in the data center filled up."
    third-star: 890

faults:
  - at: 11s..14s
    for: 27s
    cut: tower -/- n1
    if: blind or twins
    say: "Dashboard: n1 is dead. The tenants say so too."
  - at: 44s..46s
    disk-full: primary
    if: blind
    say: "Dashboard: all green. The phones keep ringing."
  - {at: fault 1 + 0s, pause: n1, if: hung, say: "Dashboard: n1 is dead. The tenants say so too."}
  - {at: fault 2 + 0s, disk-full: n3, if: hung, say: "Dashboard: all green. The phones keep ringing."}
  - {at: fault 1 + 0s, disk-full: n1, if: dead, say: "Dashboard: n1 is dead. The tenants say so too."}
  - {at: fault 1 + 1700ms, crash: n1, if: dead, page: 300ms}
  - {at: fault 2 + 0s, slow: n3, factor: 200, if: dead, say: "Dashboard: all green. The phones keep ringing."}
  - {at: fault 2 + 0s, disk-full: [n1, n2], if: twins, say: "Dashboard: all green. The phones keep ringing."}

moves: {budget: 6, allow: [probe, promote, fence, route, restart], from: page}

score:
  uptime: 77%
  prices: {lost-write: 8, diverged-write: 6}
  contracts: [no-lost-writes]
  stars: [700, 880]

plays:
  - name: idle
    strategy: by-hand
    expect: [outcome is lost, truth is 100%, "page 1 + 20s served(hall, 15s) >= 99%", "page 2 + 28s served(hall, 15s) < 50%"]
  - name: the robot believes the tower
    strategy: robot
    expect: [outcome is lost, page 1 + 15s primary is not n1, counts.lost-write >= 3]
  - name: tempting, believe the red light
    strategy: by-hand
    moves: [page 1 + 4s promote n2]
    expect: [outcome is lost, counts.lost-write >= 3]
  - {name: shoot first, strategy: by-hand, moves: [page 1 + 4s fence n1, page 1 + 6s promote n2], expect: [outcome is lost]}
  - {name: the tenants only, strategy: by-hand, moves: [page 1 + 4s route tower n2], expect: [outcome is lost]}
  - {name: and tell nobody, strategy: by-hand, moves: [page 2 + 4s promote n2], expect: [stars < 3]}
  - name: bury the sleeper
    strategy: by-hand
    cause: hung
    moves: [page 1 + 4s promote n2]
    expect: [outcome is lost, contracts.no-lost-writes is broken]
  - {name: wake the dead, strategy: by-hand, cause: dead, moves: [page 1 + 4s restart n1], expect: [outcome is lost]}
  - name: from one full disk to the next
    strategy: by-hand
    cause: twins
    moves: [page 1 + 4s route tower n2, page 2 + 4s promote n2, page 2 + 5s route hall n2]
    expect: [outcome is lost]
  - name: reference
    strategy: by-hand
    moves:
      - page 1 + 0s probe n1
      - page 1 + 1s route tower n2 if blind or twins
      - page 1 + 1s restart n1 if hung
      - page 1 + 1s promote n2 if dead
      - page 1 + 1s route hall n2 if dead
      - page 2 + 0s probe n2 if blind or twins
      - page 2 + 1s promote n2 if blind
      - page 2 + 1s route hall n2 if blind
      - page 2 + 1s route tower n2 if hung or dead
      - page 2 + 1s promote n3 if twins
      - page 2 + 1s route hall n3 if twins
      - page 2 + 1s route tower n3 if twins
    expect: [stars is 3, truth is 100%]
lesson: {without: [promote]}

hints:
  - "First page: who says n1 is dead? If it really were, what would customers at the data center see?"
  - >
    `probe n1` gets you a second opinion: is it fine, paused, or down? A promoted replica will be missing the last 1.5 s
    of orders. When everything's green, see whose customers are hurting and probe again.
  - >
    n1 is fine: `route tower n2`. Paused: `restart n1`. Down: `promote n2`. Later, route customers around a slow or full
    machine, and if the primary is full, promote a replica that has room.

debrief:
  aha: >
    The same red light can mean a dead machine, a hung machine, or a broken path, and the wrong fix makes things worse.
    A green light only means a heartbeat arrived. When the dashboard and the customers disagree, believe the customers.
  ask: Does your health check do what a customer does, or does it just check for a pulse?
  sources:
    - "Huang et al. 2017: Gray failure, the Achilles' heel of cloud-scale systems, on differential observability"
    - "orchestrator's documentation: failure detection, where an unreachable primary is not yet a dead one"
    - "Bailis and Kingsbury 2014: The network is reliable, on a card that sent heartbeats and heard nothing for five hours"
