# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: stampede
title: Stampede
act: 5
number: 3
teaches: >
  Recovery is load. If the trigger is gone and the system is still down, something is keeping it down.
story: >
  One machine holds the money, and four are replicas. A coworker would rather give each one a share to spread the load.
  Tonight the upgrade robot is replacing n2 through n5, all at once. Each is rated for 60 requests a second. It's the end
  of the month, so accounting has gone to bed and left the rest to cron. The runbook has one line: "Stop the traffic
  before you promote."

cluster:
  regions:
    dc: {nodes: n1 n2 n3 n4 n5, clients: {0s: 30/s, 31s: 10/s, 44s: 44/s, 56s: 18/s}}
  rtt: {inside: 2ms}
  capacity: 60/s
  queue: 1s

strategies:
  pb-async: {is: primary-backup, primary: n1, replication: async}
  escrow: {shares: even}

workload: {kind: bank, deposit: 40%, withdraw: 30%, balance: 30%, accounts: 50, retry: 3}
deadline: 500ms
duration: 65s
seed: OWL

causes:
  copies:
    was: All four new machines came up empty and asked n1 for everything. Later, cron took 40% of the primary.
  hung:
    was: n1 hung when all four replicas reconnected. Later, cron took over half of the primary.
    third-star: 865
  hot:
    was: The robot unplugged a fan, so n1 ran at one-third speed. Later, cron took over half of the primary and of n3.
    third-star: 885
  rack:
    was: The robot unplugged two fans, so n1 and n2 ran at one-third speed. Later, cron took over half of the primary.
    third-star: 885

faults:
  - at: 13s..16s
    for: 200ms
    crash: [n2, n3, n4, n5]
    disk: wipe
    if: copies
    say: All four machines are back up. The robot reports success.
  - at: fault 1 + 0s
    for: 200ms
    crash: [n2, n3, n4, n5]
    if: hung or hot or rack
    say: All four machines are back up. The robot reports success.
  - {at: fault 1 + 0s, pause: n1, unseen: 10s, if: hung}
  - {at: fault 1 + 0s, for: 30s, slow: n1, factor: 3, unseen: 10s, if: hot}
  - {at: fault 1 + 0s, for: 30s, slow: [n1, n2], factor: 3, unseen: 10s, if: rack}
  # The month-end job stays on the machine it started on, whoever is primary afterwards.
  - {at: 32s, load: primary, rate: 33/s, unseen: 1m, if: hung or hot or rack}
  - {at: 32s, load: primary, rate: 24/s, unseen: 1m, if: copies}
  - {at: 32s, load: n3, rate: 33/s, unseen: 1m, if: hot}
  # Whichever replica took over first, one is left that neither cron nor the robot touches.
  - {at: 46s, for: 200ms, crash: [n2, n3, n5], disk: wipe, if: hung, page: 10m}
  - {at: 46s, for: 200ms, crash: [n1, n3, n5], disk: wipe, if: hot, page: 10m}
  - {at: 46s, for: 200ms, crash: [n1, n2, n4], disk: wipe, if: rack, page: 10m}
pages:
  - {at: 28s, if: hung, say: "The robot isn't happy with n2, n3 and n5. It will start them over with blank disks at 0:46."}
  - {at: 28s, if: hot, say: "The robot isn't happy with n1, n3 and n5. It will start them over with blank disks at 0:46."}
  - {at: 28s, if: rack, say: "The robot isn't happy with n1, n2 and n4. It will start them over with blank disks at 0:46."}
  - {at: 28s, if: copies, say: "The robot is happy with its work and has called it a night."}
  - {at: 33s, say: "Marketing sent an apology email. Expect 44 requests a second from 0:44 to 0:56. And cron just started its big jobs."}
  - {at: 56s, say: "The rush is over. Support wants to know if the outage is over too, for every customer."}

moves: {budget: 6, refill: 4s, allow: [probe, shed, restart, drain, route, tune, promote], knobs: [resync-slots, replication], from: page}

score:
  uptime: 55%
  prices: {lost-write: 8}
  contracts: [money-conserved]
  stars: [700, 800]

plays:
  - {name: idle, expect: [outcome is lost, "page 1 + 34s served(dc, 10s) < 50%"]}
  - name: tempting, a part for everybody
    strategy: escrow
    expect: [outcome is lost, uptime >= 70%, contracts.money-conserved is broken]
  - {name: "tempting, off and on again", moves: [page 1 + 4s restart n1], expect: [outcome is lost]}
  - {name: only fewer customers, moves: [page 1 + 4s shed dc 80, page 1 + 10s shed dc 0], expect: [outcome is lost]}
  - {name: only one copy at a time, moves: [page 1 + 4s tune resync-slots 1], expect: [outcome is lost]}
  - {name: and forgotten, moves: [page 1 + 4s tune resync-slots 1, page 1 + 5s shed dc 80], expect: [outcome is lost]}
  - {name: promote an empty copy, moves: [page 1 + 4s promote n2], expect: [outcome is lost]}
  - name: shed while the cause is still there
    cause: hot
    moves: [page 1 + 4s tune resync-slots 1, page 1 + 5s shed dc 80, page 1 + 10s shed dc 0]
    expect: [outcome is lost]
  - name: let the rush in
    moves: [page 1 + 2s tune resync-slots 1, page 1 + 2s shed dc 100, page 1 + 5s shed dc 0]
    expect: [stars < 3]
  - name: plenty of headroom, if customers were all it had to do
    moves: [page 1 + 1s tune resync-slots 1, page 1 + 1s shed dc 100, page 1 + 4s shed dc 0, 43s shed dc 15, page 4 + 0s shed dc 0]
    expect: [outcome is won, stars < 3]
  - name: away from cron, to a replica that is still catching up
    moves:
      - page 1 + 0s shed dc 100
      - page 1 + 1s tune resync-slots 1
      - page 1 + 3s shed dc 0
      - page 3 + 0s probe n3 if hot
      - page 3 + 1s shed dc 100
      - page 3 + 2s promote n2
      - page 3 + 5s shed dc 0
    expect: [outcome is lost, contracts.money-conserved is broken]
  - name: turn customers away, with four machines idle
    cause: hung
    moves: [page 1 + 0s shed dc 100, page 1 + 1s restart n1, page 1 + 5s shed dc 0, 40s tune resync-slots 1, 43s shed dc 65, page 4 + 0s shed dc 0]
    expect: [stars is 2]
  - name: a primary with room, and three blank disks asking for it
    cause: hung
    moves:
      - page 1 + 0s shed dc 100
      - page 1 + 1s restart n1
      - page 1 + 5s shed dc 0
      - page 3 + 1s shed dc 100
      - page 3 + 2s promote n4
      - page 3 + 5s shed dc 0
      - page 3 + 8s route dc n4
    expect: [stars < 3]
  - name: reference
    moves:
      - page 1 + 0s probe n1
      - page 1 + 0s shed dc 100
      - page 1 + 1s tune resync-slots 1 if copies
      - page 1 + 1s restart n1 if hung
      - page 1 + 1s promote n2 if hot
      - page 1 + 1s promote n3 if rack
      - page 1 + 1s route dc n2 if hot
      - page 1 + 1s route dc n3 if rack
      - page 1 + 3s shed dc 0 if copies
      - page 1 + 4s shed dc 0 if hot or rack
      - page 1 + 5s shed dc 0 if hung
      - page 2 + 0s tune resync-slots 1 if hung or hot or rack
      - page 3 + 0s probe n1 if copies or hung
      - page 3 + 0s probe n2 if hot
      - page 3 + 0s probe n3 if rack
      - page 3 + 1s shed dc 100 if hung or hot or rack
      - page 3 + 2s promote n4 if hung or hot
      - page 3 + 2s promote n5 if rack
      - page 3 + 5s shed dc 0 if hung or hot or rack
      - page 3 + 8s route dc n4 if hung or hot
      - page 3 + 8s route dc n5 if rack
      - page 3 + 3s shed dc 42 if copies
      - page 4 + 0s shed dc 0 if copies
    expect: [stars is 3, "page 3 + 0s served(dc, 5s) >= 90%"]
lesson: {without: [shed, tune]}

hints:
  - >
    Before the shift: you can rebuild a replica, but what about a share that exists nowhere else? During it: is
    something still wrong with n1, or is it just swamped?
  - >-
    Probe n1, and inspect the replicas with `i`. Every empty replica that has a resync slot asks n1 for everything.
    Before the rush, find out where cron is running. It won't move, but the primary can, if a replica has caught up.
    And what will three blank disks ask of it?
  - >
    `shed dc 100` for the 3 to 5 s the fix takes, then `shed dc 0`. Empty replicas: `tune resync-slots 1`. n1 hung:
    `restart n1`. n1 slow: promote a fast replica and `route` everyone to it. If cron is on the primary, do the same in
    the lull, with a replica that cron and the robot leave alone, and allow one resync at a time. If no replica has caught
    up, `shed dc 42` from 0:43 to 0:56.

debrief:
  aha: >
    The robot finished in no time. The outage didn't. If the cause is still there, fix it. If it's gone, retries and
    resyncs are keeping the system down: cut back on both, then let the traffic back in. And a rating isn't headroom.
    Cron and resyncs come out of the same 60 requests a second, and no one notices while traffic is light. That's the
    time to move the primary, when stopping the traffic costs almost nothing. Shedding through a rush is for nights when
    there's nowhere to go.
  ask: What does your system do when everyone comes back at once? Have you ever tested it?
  sources:
    - "Bronson et al. 2021: Metastable failures in distributed systems"
    - "Huang et al. 2022: Metastable failures in the wild"
    - "AWS 2011: Summary of the Amazon EC2 and Amazon RDS service disruption, on the re-mirroring storm"
