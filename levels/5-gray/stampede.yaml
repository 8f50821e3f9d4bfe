# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: stampede
title: Stampede
act: 5
number: 3
teaches: >
  Recovery is load. If the trigger is gone and the system is still down, something is keeping it down.
story: >
  Five machines hold the money. Each handles 120 operations a second, and the app retries three times. Tonight a robot
  wipes all five, and some of its new disks are duds. The runbook says: "Stop the traffic before you promote."

cluster:
  regions:
    dc: {nodes: n1 n2 n3 n4 n5, clients: {0s: 92/s, 10s: 82/s, 33s: 12/s, 44s: 140/s}}
  rtt: {inside: 2ms}
  capacity: 120/s  # enough for a healthy backup to keep the pace of a resync
  queue: 1s

strategies:
  pb-async: {is: primary-backup, primary: n1, replication: async}
  escrow: {shares: even}

workload: {kind: bank, deposit: 17%, withdraw: 11%, balance: 72%, accounts: 50, retry: 3}
deadline: 500ms
duration: 52s
seed: OWL

causes:
  blip:
    was: n1 only stalled for a moment, and retries did the rest. Later n2, first in line to resync, had a dud disk.
    third-star: 825
  hung:
    was: n1 hung for good. Later n3 and n2, first in line to resync, both had dud disks.
  duds:
    was: n1 only stalled for a moment, and retries did the rest. Later n4 and n3, first in line to resync, had dud disks.
    third-star: 825
  cron:
    was: n1 hung for good. Later cron left it room for only one resync, and n5, first in line, had a dud disk.

faults:
  - {at: 2s..3s, for: 1200ms, pause: n1, unseen: 10s, page: 700ms, if: blip or duds, say: "Everything is timing out, and customers are hammering the retry button."}
  - {at: fault 1 + 0s, pause: n1, unseen: 10s, page: 700ms, if: hung or cron, say: "Everything is timing out, and customers are hammering the retry button."}
  # The order in which they boot is the order in which they get a slot. The pages tell of the wipes.
  - {at: 20s, for: 200ms, crash: n2, disk: wipe, page: never, told-start: page 2, if: blip}
  - {at: 20s, for: 500ms, crash: [n3, n4, n5], disk: wipe, page: never, told-start: page 2, if: blip}
  - {at: 20s, for: 200ms, crash: [n2, n3], disk: wipe, page: never, told-start: page 2, if: hung}
  - {at: 20s, for: 500ms, crash: [n4, n5], disk: wipe, page: never, told-start: page 2, if: hung}
  - {at: 20s, for: 200ms, crash: [n3, n4], disk: wipe, page: never, told-start: page 2, if: duds}
  - {at: 20s, for: 500ms, crash: [n2, n5], disk: wipe, page: never, told-start: page 2, if: duds}
  - {at: 20s, for: 200ms, crash: n5, disk: wipe, page: never, told-start: page 2, if: cron}
  - {at: 20s, for: 500ms, crash: [n2, n3, n4], disk: wipe, page: never, told-start: page 2, if: cron}
  - {at: 20s, slow: n2, factor: 4, unseen: 1m, if: blip or hung}
  - {at: 20s, slow: n3, factor: 4, unseen: 1m, if: hung or duds}
  - {at: 20s, slow: n4, factor: 4, unseen: 1m, if: duds}
  - {at: 20s, slow: n5, factor: 4, unseen: 1m, if: cron}
  - {at: 12s, for: 30s, load: n1, rate: 14/s, unseen: 1m, if: cron}
  - {at: 42s, for: 200ms, crash: n1, disk: wipe, page: never, told-start: page 2}
pages:
  - {at: 11s, say: "Robot: I'll wipe n2 through n5 at 0:20. I'll wipe n1 at 0:42, whether or not anyone has caught up by then."}
  - {at: 25s, say: "Robot: Four down, n1 to go. Marketing: It'll be quiet from 0:33. Then our coupon brings 140 requests a second at 0:44."}

moves: {budget: 5, refill: 3s, allow: [probe, shed, restart, route, tune, promote, repair], knobs: [resync-slots, replication], from: page}

score:
  uptime: 60%
  prices: {lost-write: 8}
  contracts: [money-conserved]
  stars: [700, 800]

show: {details: [attention, load]}

plays:
  - {name: idle, expect: [outcome is lost, "page 1 + 7s served(dc, 4s) < 20%"]}
  - name: tempting, a part for everybody
    strategy: escrow
    expect: [outcome is lost, uptime >= 70%, contracts.money-conserved is broken]
  - name: wait for the retries to stop
    moves:
      - 19s tune resync-slots 1
      - 22s repair n3
      - 34s shed dc 100
      - 34s promote n3
      - 36s shed dc 0
      - 37s route dc n3
      - 43s shed dc 27
    expect: [stars is 2]
  - name: shed while the cause is still there
    cause: hung
    moves:
      - page 1 + 0s shed dc 100
      - page 1 + 2500ms shed dc 0
      - 19s tune resync-slots 1
      - 22s repair n3
      - 34s shed dc 100
      - 34s promote n3
      - 36s shed dc 0
      - 37s route dc n3
      - 43s shed dc 27
    expect: [outcome is lost]
  - name: everybody resyncs at once
    moves:
      - page 1 + 0s shed dc 100
      - page 1 + 2500ms shed dc 0
      - 34s shed dc 100
      - 34s promote n3
      - 36s shed dc 0
      - 37s route dc n3
      - 43s shed dc 27
    expect: [stars < 3, "30s served(dc, 4s) < 50%"]
  - name: one at a time, behind a dud
    moves:
      - page 1 + 0s shed dc 100
      - page 1 + 2500ms shed dc 0
      - 19s tune resync-slots 1
      - 34s shed dc 100
      - 34s promote n3
      - 36s shed dc 0
      - 37s route dc n3
      - 43s shed dc 27
    expect: [outcome is lost, contracts.money-conserved is broken]
  - name: let the rush in
    moves:
      - page 1 + 0s shed dc 100
      - page 1 + 2500ms shed dc 0
      - 19s tune resync-slots 1
      - 22s repair n3
      - 34s shed dc 100
      - 34s promote n3
      - 36s shed dc 0
      - 37s route dc n3
    expect: [stars is 2]
  - name: reference
    moves:
      - page 1 + 0s probe n1
      - page 1 + 0s shed dc 100
      - page 1 + 1s restart n1 if hung or cron
      - page 1 + 2500ms shed dc 0 if blip or duds
      - page 1 + 3500ms shed dc 0 if hung or cron
      - 19s tune resync-slots 1
      - 21s probe n3 if blip
      - 21s probe n4 if hung
      - 21s probe n5 if duds
      - 21s probe n2 if cron
      - 22s repair n3 if blip
      - 22s repair n4 if hung
      - 22s repair n5 if duds
      - 22s repair n2 if cron
      - 34s shed dc 100
      - 34s promote n3 if blip
      - 34s promote n4 if hung
      - 34s promote n5 if duds
      - 34s promote n2 if cron
      - 36s shed dc 0
      - 37s route dc n3 if blip
      - 37s route dc n4 if hung
      - 37s route dc n5 if duds
      - 37s route dc n2 if cron
      - 43s shed dc 27
    expect: [stars is 3]
  - name: best known
    strategy: pb-async
    moves:
      - page 1 + 0s probe n1
      - page 1 + 0s shed dc 100
      - page 1 + 0s route dc n1
      - page 1 + 1s shed dc 0
      - page 1 + 1s restart n1 if hung or cron
      - 19s tune resync-slots 1
      - 21s probe n3 if blip
      - 21s probe n4 if hung
      - 21s probe n5 if duds
      - 21s probe n2 if cron
      - 22s repair n3 if blip
      - 22s repair n4 if hung
      - 22s repair n5 if duds
      - 22s repair n2 if cron
      - 34s shed dc 100
      - 34s promote n3 if blip
      - 34s promote n4 if hung
      - 34s promote n5 if duds
      - 34s promote n2 if cron
      - 37s route dc n3 if blip
      - 37s route dc n4 if hung
      - 37s route dc n5 if duds
      - 37s route dc n2 if cron
      - page 3 + 17.7s shed dc 0
      - 43s shed dc 27
    expect: [stars is 3]
  - name: best escrow
    strategy: escrow
    moves:
      - page 1 + 0s probe n1
      - page 1 + 0s shed dc 100
      - page 1 + 0s route dc n1
      - page 1 + 1s shed dc 0
      - page 1 + 1s restart n1 if hung or cron
      - 21s probe n3 if blip
      - 21s probe n4 if hung
      - 21s probe n5 if duds
      - 21s probe n2 if cron
      - 34s shed dc 100
      - 37s route dc n3 if blip
      - 37s route dc n4 if hung
      - 37s route dc n5 if duds
      - 37s route dc n2 if cron
      - page 3 + 17.7s shed dc 0
      - 43s shed dc 27
    expect: [outcome is lost]
lesson: {without: [shed, tune]}

hints:
  - >
    Before the shift: you can rebuild a replica, but what about a share that exists nowhere else? At the first page: is
    something still wrong with n1, or is it just swamped by retries?
  - >-
    Each resync costs the primary about 15 operations a second, and takes 10 s on a good disk. A dud never finishes, and
    it keeps its slot. You only need one good replica by 0:42.
  - >
    `shed dc 100` until the queue is empty, then `shed dc 0`. If n1 hung, `restart n1` in between. Before 0:20,
    `tune resync-slots 1`. Then probe for a good replica and move it to the front: `repair n3`. In the lull, shed
    everything, promote it and `route` everyone to it. For the rush, `shed dc 27`.

debrief:
  aha: >
    An outage can outlast its trigger, because retries keep it going. When the cause is gone, shed everything
    for a moment. When demand really is too high, shed a little the whole time. Recovery is load too: four resyncs at once
    take the primary down, but one at a time means everyone waits behind the slowest. Limit the concurrency, then choose
    who goes first.
  ask: What does your system do when everyone comes back at once? Have you ever tested it?
  sources:
    - "Bronson et al. 2021: Metastable failures in distributed systems"
    - "Huang et al. 2022: Metastable failures in the wild"
    - "AWS 2011: Summary of the Amazon EC2 and Amazon RDS service disruption, on the re-mirroring storm"
