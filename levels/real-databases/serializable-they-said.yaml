# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: serializable-they-said
title: Serializable, They Said
act: 1
number: 1
teaches: >
  An etcd member without a majority cannot serve a default read. A "serializable" read is local: always available, and
  possibly stale.
story: >
  Your feature flags live in etcd. The factory reads them all day from its own member, n3, and an old flag is better than
  none. Outside, someone has started a digger.

cluster:
  regions:
    office: {nodes: n1 n2, clients: 6/s}
    factory: {nodes: n3, clients: 18/s}
  rtt: {inside: 2ms, office~factory: 20ms}

strategies:
  raft: {leader: n1, pre-vote: on}

workload: {kind: register, keys: 32, reads: 92%}
deadline: 400ms
duration: 28s
seed: DIG

faults:
  - at: 4s..5s
    for: 19s
    cut: factory | office
    page: 1s
    say: The factory is cut off, along with its clients. Their reads of n3 are getting no answer.

moves: {budget: 2, refill: 1m, allow: [reads, route], from: page}

score:
  uptime: 62%
  correctness: 75%
  prices: {stale-read: 1}
  stars: [700, 800]

show: {details: [terms, attention]}

plays:
  - {name: idle, expect: [outcome is lost, correctness is 100%]}
  - {name: reroute, moves: [page 1 + 1s route factory n1], expect: [outcome is lost]}
  - {name: reference, moves: [page 1 + 1s reads n3 stale], expect: [stars is 3, counts.stale-read >= 5]}
  - {name: best known, strategy: raft, moves: [page 1 + 0s reads n3 stale], expect: [stars is 3]}
lesson: {without: [reads]}

hints:
  - n3 has a copy of every flag. Why won't it answer?
  - By default, etcd checks with a majority before each read. A serializable read skips that check.
  - Type `reads n3 stale`. On real etcd, that sets `serializable` on each read sent to n3.

debrief:
  aha: >
    In etcd, "serializable" means reading one member's copy, however old. That can keep a factory running, on some
    outdated flags. Writes still fail: the simulator soon refuses them, but real etcd lets them hang, outcome unknown.
  ask: Which of your reads would be better stale than missing? Does your client ask for that?
  sources:
    - "etcd documentation: API guarantees"
