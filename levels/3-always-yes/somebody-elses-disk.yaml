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
  Your three machines are on the left. To serve customers on the right, you borrowed two more in someone else's data
  center. The road between the two is being dug up. "Keep them as long as you like," says the owner, eyeing the clock.
  Where's your data?

cluster:
  regions:
    left: {nodes: n1 n2 n3, clients: 5/s}
    right: {nodes: n4 n5, clients: 10/s}
  rtt: {inside: 2ms, left~right: 20ms}
  prefer: [n1, n2, n3]

strategies:
  strict: {is: quorum, n: 3, r: 2, w: 2, sloppy: off, handoff-every: 10m}
  sloppy: {is: quorum, n: 3, r: 2, w: 2, sloppy: on, handoff-every: 10m}

workload: {kind: register, keys: fresh, reads: 75%}
deadline: {read: 80ms, write: 120ms}
duration: 62s
seed: HALL

causes:
  n4-wiped:
    was: "n4 lost its disk during the outage, so only n5 had all the hints."
    third-star: 890
  n5-wiped:
    was: "n5 lost its disk during the outage, so only n4 had all the hints."
    third-star: 895
  alone:
    was: "n4 was down for the rest of the outage. That left one machine on the right, not enough for a quorum of two."
    third-star: 910
  window:
    was: The cable only held for a few seconds. The data center took its machines back during the second outage.
    clients: {left: 13/s, right: 2.5/s}

faults:
  - at: 8s..11s
    for: 26s
    cut: left | right
    if: n4-wiped or n5-wiped or alone
    say: The cable between the two sides is cut.
  - at: fault 1 + 13s..15s
    for: 3s
    crash: n4
    disk: wipe
    if: n4-wiped
    say: n4 is down. It'll be back with a new disk.
  - at: fault 1 + 40s..42s
    for: 7s
    page: 6s
    crash: [n4, n5]
    disk: wipe
    say: The data center just replaced n4 and n5. The new machines are empty.
  - {at: fault 2 + 0s, for: 3s, crash: n5, disk: wipe, if: n5-wiped, say: n5 is down. It'll be back with a new disk.}
  - {at: fault 1 + 4s, for: 34s, crash: n4, disk: wipe, if: alone, say: n4 is down. Nobody at the data center is picking up the phone.}
  - {at: fault 1 + 0s, for: 13s, cut: left | right, if: window, say: The cable between the two sides is cut.}
  - {at: fault 1 + 26s, for: 18s, cut: left | right, if: window, say: The cable's been cut again.}
pages:
  - {at: fault 1 + 27s, if: n4-wiped or n5-wiped or alone, say: The cable is back up. The owner of the data center is checking his watch again.}
  - {at: fault 1 + 14s, if: window, say: "The cable is patched, but the backhoe isn't done. The data center wants its machines back within 30 s."}

moves: {budget: 3, allow: [repair, replace, route, tune], knobs: [sloppy, r, w], from: page}

score:
  uptime: 78%
  truth: 99%
  prices: {lost-write: 6, stale-read: 0.005}
  stars: [700, 885]

plays:
  - {name: idle and strict, strategy: strict, expect: [outcome is lost, truth is 100%, "page 1 + 12s served(right, 5s) is 0%"]}
  - name: idle
    strategy: sloppy
    expect: [outcome is lost, "page 1 + 6s served(right, 4s) >= 99%", counts.lost-write >= 30]
  - name: tempting, a new machine for a doubtful one
    strategy: sloppy
    moves: [page 3 + 3s replace n5]
    expect: [outcome is lost, counts.lost-write >= 30]
  - {name: the one that has forgotten, strategy: sloppy, moves: [page 3 + 3s repair n4], expect: [outcome is lost, counts.lost-write >= 15]}
  - {name: before the road is open, strategy: sloppy, moves: [page 2 + 5s repair n5], expect: [outcome is lost, counts.lost-write >= 30]}
  - {name: rather no strangers, strategy: sloppy, moves: [page 1 + 3s tune sloppy off], expect: [outcome is lost]}
  - name: strangers when they are needed
    strategy: strict
    moves: [page 1 + 3s tune sloppy on, page 3 + 3s repair n5]
    expect: [outcome is won, counts.lost-write is 0]
  - {name: the data is home and the customers are not, strategy: sloppy, moves: [page 3 + 0s repair n5], expect: [stars is 2]}
  - {name: last night's keeper, strategy: sloppy, cause: n5-wiped, moves: [page 3 + 3s repair n5], expect: [outcome is lost]}
  - {name: saved once and lent again, strategy: sloppy, cause: window, moves: [page 2 + 3s repair n5], expect: [outcome is lost]}
  - name: reference
    strategy: sloppy
    moves:
      - page 2 + 0s tune r 1 if alone
      - page 2 + 0s tune w 1 if alone
      - page 2 + 3s repair n5 if window
      - page 2 + 4s tune sloppy off if window
      - page 3 + 0s repair n5 if n4-wiped or alone
      - page 3 + 0s repair n4 if n5-wiped
      - page 3 + 1s route right n1 if n4-wiped or n5-wiped or alone
    expect: [stars is 3, counts.lost-write is 0]
lesson: {without: [repair]}

hints:
  - While the cable is cut, who's acknowledging writes on the right? All three home replicas are unreachable.
  - >
    Look at the hints n4 and n5 are holding. Which node has all of them, and when can it hand them off? Are there still
    two nodes to ask?
  - >
    Choose `sloppy`. Once the cable is back, `repair` the node that kept its disk and `route right n1`. If n4 stays down:
    `tune r 1`, `tune w 1`. If the backhoe is coming back, `tune sloppy off` instead of routing.

debrief:
  aha: >
    Writes on the right were acknowledged by stand-ins, not by the home replicas. That's a sloppy quorum: it's always
    available, but R + W guarantees nothing once stand-ins count. The real danger came after the outage, when everything
    was green and the only copies were still sitting in somebody else's data center. So were your customers.
  ask: How long do your hints sit around after an outage? Who gets a heads-up before a machine holding them is replaced?
  sources:
    - "DeCandia et al. 2007: Dynamo, sections 4.6 and 4.7, on hints, and on hinted replicas that become unavailable before they are returned"
    - "Apache Cassandra documentation: Hints, which are best effort and no replacement for repair"
