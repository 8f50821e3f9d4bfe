# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: two-rooms
title: Two Rooms
act: 1
number: 2
teaches: >
  While a link is down, the isolated side can take writes or keep its promises, but not both. If the primary dies,
  another node can take over.
story: >
  A store keeps its prices in two rooms, with a replica in each. The north room handles all updates. One cable connects
  them, and tonight people are dancing on it. Both rooms will keep selling no matter what. But at what price?

cluster:
  regions:
    north: {nodes: n1, clients: 12/s}
    south: {nodes: n2, clients: 12/s}
  rtt: {inside: 2ms, north~south: 40ms}
  jitter: 10%

strategies:
  pb-async: {is: primary-backup, primary: n1, replication: async, reads: nearest}
  pb-sync: {is: primary-backup, primary: n1, replication: sync, reads: nearest}

workload: {kind: register, keys: fresh, reads: 70%}
deadline: {read: 200ms, write: 400ms}
duration: 76s
seed: MANGO

faults:
  - at: 12s..17s
    for: 14s
    cut: north | south
    say: The south room is calling. It can't change prices anymore.
  - at: 42s..47s
    for: 26s..32s
    warn: 3s
    crash: n1

moves: {budget: 4, allow: [promote, route, freeze], from: page}

score:
  uptime: 89.4%
  truth: 97%
  prices: {stale-read: 0.1, lost-write: 8, diverged-write: 8}
  stars: [700, 800]

show: {details: [attention]}

plays:
  - {name: idle, strategy: pb-async, expect: [outcome is lost, truth >= 99%, counts.lost-write is 0]}
  - {name: idle in step, strategy: pb-sync, expect: [outcome is lost, truth is 100%]}
  - name: the same button at the cut
    strategy: pb-async
    moves: [page 1 + 2s promote n2]
    expect: [page 1 + 11s primary is n2, outcome is lost, counts.diverged-write >= 10, counts.lost-write >= 10]
  - name: the same button at the cut, and a good evening
    strategy: pb-async
    moves: [page 1 + 2s promote n2, page 2 + 2.5s route north n2]
    expect: [outcome is lost, uptime >= 95%]
  - name: promoted and not told
    strategy: pb-async
    moves: [page 2 + 2.5s promote n2]
    expect: [outcome is lost, "page 2 + 17s served(south, 2s) is 100%"]
  - name: readers only
    strategy: pb-async
    moves: [page 2 + 2.5s route north n2]
    expect: [outcome is lost]
  - name: in step, and promoted
    strategy: pb-sync
    moves: [page 2 + 2.5s promote n2, page 2 + 3s route north n2]
    expect: [outcome is lost, truth is 100%]
  - name: reference
    strategy: pb-async
    moves: [page 2 + 2.5s promote n2, page 2 + 3s route north n2]
    expect: [stars is 3, counts.diverged-write is 0]
  - {name: best pb-sync, strategy: pb-sync, moves: [page 2 + 2.5s route north n2], expect: [outcome is lost]}
lesson: {without: [promote]}

hints:
  - "First page: n1 is still taking writes, but they aren't reaching n2. Can you do anything to fix the cable?"
  - If you promote n2 while n1 is still acknowledging writes, some of them will have to be thrown away.
  - >
    Second page: a dead machine can't acknowledge anything. Type `promote n2`, then redirect the north room with
    `route north n2`.

debrief:
  aha: >
    Failover is the wrong move for a dead link and the right one for a dead machine. An isolated primary keeps writing;
    a dead one doesn't. The theorem only bites on the side that can't reach the primary.
  ask: From where you sit, how do you tell a dead machine from a dead link?
  sources:
    - "Gilbert and Lynch 2002: Brewer's conjecture and the feasibility of consistent, available, partition-tolerant web services"
    - "Abraham 2019: with two servers and one omission fault nobody can agree (decentralizedthoughts.github.io)"
    - "Bailis and Kingsbury 2014: The network is reliable, on pairs of machines that both believed to be primary"
