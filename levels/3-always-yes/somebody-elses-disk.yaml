# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: somebody-elses-disk
title: Somebody Else's Disk
act: 3
number: 3
teaches: >-
  In a sloppy quorum, stand-ins count. Whatever they're holding for you exists only on their disks until it's handed
  off.
story: >
  Your three machines are on the left. For customers on the right, you borrowed two more until 0:46. Some of their disks
  only pretend to save, and come up empty after a power cut. The road between the sides is being dug up.

cluster:
  regions:
    left: {nodes: n1 n2 n3, clients: 5/s}
    right: {nodes: n4 n5, clients: 14/s}
  rtt: {inside: 2ms, left~right: 20ms}
  prefer: [n1, n2, n3]

strategies:
  strict: {is: quorum, n: 3, r: 2, w: 2, sloppy: off, handoff-every: 10m}
  sloppy: {is: quorum, n: 3, r: 2, w: 2, sloppy: on, handoff-every: 10m}

workload: {kind: register, keys: fresh, reads: 65%}
deadline: {read: 80ms, write: 120ms}
duration: 51s
seed: HALL

causes:
  alone:
    was: "Both disks were honest, so each could be trusted alone. The cable was back in time."
    third-star: 895
  n4-wiped:
    was: "The disk in n4 only pretended to save, so only n5 could be trusted alone. The cable was back in time."
    third-star: 850
  n5-wiped:
    was: "The disk in n5 only pretended to save, so only n4 could be trusted alone. The cable was back in time."
    third-star: 850
  window:
    was: The disk in n5 only pretended to save. The data center took its machines back during the second outage.
    clients: {left: 11/s, right: {0s: 14/s, 44s: 2/s}}

faults:
  - {at: 1500ms..2500ms, for: 24500ms, cut: left | right, page: 1s, told: page 1, say: The cable between the two sides is cut. The crew says it'll be spliced by 0:27.}
  - {at: 0s, lose-sync: n4, unseen: 2m, if: n4-wiped}
  - {at: 0s, lose-sync: n5, unseen: 2m, if: n5-wiped or window}
  - at: 5s
    for: 8s
    crash: n4
    disk: lose
    page: 100ms
    say: "Electricians! n4 is off until 0:13, and n5 from 0:18 to 0:25. Then the whole rack loses power for a moment."
  # The pages tell of these ahead of time.
  - {at: 18s, for: 7300ms, crash: n5, disk: lose, page: never, told: page 2}
  - {at: 25s, for: 300ms, crash: n4, disk: lose, page: never, told: page 2}
  - {at: 37s, for: 4s, cut: left | right, page: never, told: page 4, if: n4-wiped or n5-wiped or alone}
  - {at: 37s, cut: left | right, page: never, told: page 4, if: window}
  - {at: 46s, crash: [n4, n5], disk: wipe, page: 100ms, told-start: story, say: "The data center just took n4 and n5 back and wiped them, as agreed."}
pages:
  - {at: 13300ms, say: "n4 is back. At 0:18 it's n5's turn, and n4 will be on its own."}
  - {at: fault 1 + 25s, if: n4-wiped or n5-wiped or alone, say: "Spliced, but it'll be cut again from 0:37 to 0:41. Remember, the borrowed machines get wiped at 0:46."}
  - {at: fault 1 + 25s, if: window, say: "Spliced, but it'll be cut again from 0:37 to 0:51. Remember, the borrowed machines get wiped at 0:46."}

moves: {budget: 4, refill: 7s, allow: [probe, repair, replace, route, tune], knobs: [sloppy, r, w], from: page}

score:
  uptime: 68%
  truth: 95%
  weights: {write: 2}
  prices: {lost-write: 3.6, stale-read: 0.005}
  stars: [720, 815]

show: {details: [knobs, attention, load]}

plays:
  - {name: idle and strict, strategy: strict, expect: [outcome is lost, truth is 100%, "page 1 + 12s served(right, 5s) is 0%"]}
  - name: idle
    strategy: sloppy
    expect: [outcome is lost, "16.5s served(right, 1s) >= 99%", counts.lost-write >= 30]
  - name: tempting, a new machine for a doubtful one
    strategy: sloppy
    moves: [page 4 + 0s replace n5]
    expect: [outcome is lost, counts.lost-write >= 30]
  - name: the one that has forgotten
    strategy: sloppy
    cause: n4-wiped
    moves: [page 2 + 0s tune r 1, page 2 + 0s tune w 1, 42s repair n4]
    expect: [outcome is lost, counts.lost-write >= 30]
  - {name: before the road is open, strategy: sloppy, moves: [page 3 + 0s repair n5], expect: [outcome is lost, counts.lost-write >= 30]}
  - {name: rather no strangers, strategy: sloppy, moves: [page 1 + 3s tune sloppy off], expect: [outcome is lost]}
  - name: strangers when they are needed
    strategy: strict
    moves: [page 1 + 3s tune sloppy on, page 2 + 2s tune r 1, 42s repair n5]
    expect: [outcome is won, counts.lost-write is 0]
  - name: the data is home and the customers are not
    strategy: sloppy
    moves: [page 2 + 0s tune r 1, page 2 + 1s tune w 1, 42s repair n5, 44s repair n4]
    expect: [stars is 2]
  - name: one copy on a disk that lies
    strategy: sloppy
    cause: n4-wiped
    moves: [page 2 + 0s tune r 1, page 2 + 1s tune w 1, page 4 + 0s repair n5, 42s repair n4, 45s route right n1]
    expect: [outcome is lost, counts.lost-write >= 15]
  - name: two copies or none, on honest disks
    strategy: sloppy
    moves: [page 2 + 0s tune r 1, 42s repair n5, 45s route right n1]
    expect: [stars is 2, counts.lost-write is 0]
  - name: last night's keeper
    strategy: sloppy
    cause: n5-wiped
    moves: [page 2 + 0s tune r 1, page 2 + 1s tune w 1, page 3 + 0s tune w 2, 42s repair n5]
    expect: [outcome is lost]
  - name: saved once and lent again
    strategy: sloppy
    cause: window
    moves: [page 2 + 0s tune r 1, page 3 + 0s tune w 1, page 4 + 0s repair n4]
    expect: [outcome is lost, counts.lost-write >= 15]
  - name: reference
    strategy: sloppy
    moves:
      - page 1 + 0s probe n4
      - page 2 + 0s probe n5
      - page 2 + 0s tune r 1
      - page 2 + 1s tune w 1 if n4-wiped or alone
      - page 3 + 0s tune w 2 if n4-wiped
      - page 3 + 0s tune w 1 if n5-wiped or window
      - page 4 + 0s repair n4 if window
      - page 4 + 1s tune w 3 if window
      - 42s repair n5 if n4-wiped or alone
      - 43500ms repair n4 if n5-wiped or alone
      - 45s route right n1 if n4-wiped or n5-wiped or alone
    expect: [stars is 3, counts.lost-write is 0]
  - name: best strict
    strategy: strict
    moves:
      - page 1 + 3s tune sloppy on
      - page 2 + 2s tune r 1
      - 42s repair n5
    expect: [stars is 2]
lesson: {without: [repair]}

hints:
  - >
    While the cable is cut, who's acknowledging writes on the right? With one machine there, nobody gets two answers.
    One is enough for a read. Is it enough for a write? That depends on the disk, so probe it.
  - >
    To send hints home, `repair` the node that holds them while the cable is up. Who holds which? And will the
    cable be up again before the wipe? If not, you need a setting that refuses writes on the right and still serves reads.
  - >
    Choose `sloppy` and `tune r 1`. Probe whichever node is about to be alone: `tune w 1` if its disk is honest,
    `tune w 2` if it lies. Once the cable is back, `repair` each honest node. If the second cut outlasts
    the wipe, `tune w 3`. Otherwise repair again after it, then `route right n1`.

debrief:
  aha: >
    In a sloppy quorum, stand-ins acknowledge writes for the home replicas. R + W guarantees nothing once they count,
    and W = 1 is only as good as that one disk. Even an honest disk only helps if its hints get home. With the cable
    spliced and everything green, the only copies can still be sitting in somebody else's data center. So can your
    customers.
  ask: How long do your hints sit around after an outage? Who gets a heads-up before a machine holding them is replaced?
  sources:
    - "DeCandia et al. 2007: Dynamo, sections 4.6 and 4.7, on hints, and on hinted replicas that become unavailable before they are returned"
    - "Apache Cassandra documentation: Hints, which are best effort and no replacement for repair"
