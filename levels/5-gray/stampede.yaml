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
  Tonight the upgrade robot is replacing n2 through n5. It just learned to do four things at once, and it's very proud
  of itself. The primary is rated for 60 requests a second, though in the last load test, timeouts and retries
  snowballed once it was more than two-thirds busy. What could go wrong?

cluster:
  regions:
    dc: {nodes: n1 n2 n3 n4 n5, clients: {0s: 30/s, 44s: 65/s, 52s: 30/s}}
  rtt: {inside: 2ms}
  capacity: 60/s
  queue: 1s

strategies:
  pb-async: {is: primary-backup, primary: n1, replication: async}
  escrow: {shares: even}

workload: {kind: bank, deposit: 40%, withdraw: 30%, balance: 30%, accounts: 50, retry: 3}
deadline: {read: 150ms, write: 200ms}
duration: 62s
seed: OWL

causes:
  copies:
    was: All four new machines came up empty and asked n1 for everything at once.
    third-star: 865
  hung: {was: "The robot kept the disks this time. n1 hung when all four came back."}
  hot:
    was: "The robot kept the disks but unplugged a fan, so n1 ran at one-third speed."
    third-star: 835
  rack:
    was: "The robot kept the disks but unplugged two fans, so n1 and n2 ran at one-third speed."
    third-star: 855

faults:
  - at: 16s..19s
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
  - {at: fault 1 + 0s, slow: n1, factor: 3, unseen: 10s, if: hot}
  - {at: fault 1 + 0s, slow: [n1, n2], factor: 3, unseen: 10s, if: rack}
pages:
  - {at: 40s, say: "Marketing emailed an apology. Expect 65 requests a second, plus retries, from 0:44 to 0:52. A primary is rated for 60."}
  - {at: 52s, say: "The rush is over. Support wants to know if the outage is over too, for every customer."}

moves: {budget: 6, refill: 15s, allow: [probe, shed, restart, drain, tune, promote], knobs: [resync-slots, replication], from: page}

score:
  uptime: 45%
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
  - name: shed just enough on paper
    moves: [page 1 + 2s tune resync-slots 1, page 1 + 2s shed dc 100, page 1 + 5s shed dc 0, page 2 + 3s shed dc 10, page 3 + 2s shed dc 0]
    expect: [stars < 3]
  - name: reference
    moves:
      - page 1 + 0s probe n1
      - page 1 + 0s shed dc 100
      - page 1 + 1s tune resync-slots 1 if copies
      - page 1 + 1s restart n1 if hung
      - page 1 + 1s promote n2 if hot
      - page 1 + 1s promote n3 if rack
      - page 1 + 1s drain n1 if hot or rack
      - page 1 + 1s drain n2 if rack
      - page 1 + 3s shed dc 0 if copies
      - page 1 + 4s shed dc 0 if hot or rack
      - page 1 + 5s shed dc 0 if hung
      - page 2 + 3s shed dc 40
      - page 3 + 0s shed dc 0
    expect: [stars is 3, "page 2 + 0s served(dc, 5s) >= 90%"]
lesson: {without: [shed, tune]}

hints:
  - >
    Before the shift: you can rebuild a replica, but what about a share that exists nowhere else? During it: is
    something still wrong with n1, or is it just swamped?
  - >-
    Probe n1, and inspect the replicas with `i`. Every empty replica that has a resync slot asks n1 for everything.
    Customers retry when they have to wait, so a primary needs headroom. How much did it need in the load test?
  - >
    `shed dc 100` for the 3 to 5 s the fix takes, then `shed dc 0`. Empty replicas: `tune resync-slots 1`. n1 hung: `restart n1`. n1
    slow: promote a fast replica and drain the slow ones. At 0:43, `shed dc 40`; at 0:52, `shed dc 0`.

debrief:
  aha: >
    The robot finished in no time. The outage didn't. If the cause is still there, fix it; shedding load only hides it.
    If it's gone, retries and resyncs are what's keeping the system down. To recover, cut back on work and requests,
    then let the traffic back in. It's cheaper to shed before the queue fills, and down to what the primary can
    answer on time: 40 requests a second, not its rated 60. Shares wouldn't need a resync, but a share dies with its disk.
  ask: What does your system do when everyone comes back at once? Have you ever tested it?
  sources:
    - "Bronson et al. 2021: Metastable failures in distributed systems"
    - "Huang et al. 2022: Metastable failures in the wild"
    - "AWS 2011: Summary of the Amazon EC2 and Amazon RDS service disruption, on the re-mirroring storm"
