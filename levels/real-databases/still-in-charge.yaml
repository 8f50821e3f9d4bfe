# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: still-in-charge
title: Still in Charge
act: 1
number: 2
teaches: Promoting a Redis replica does not demote the old primary. Someone has to tell it.
story: >
  You keep orders in Redis: one primary, two replicas, and no Sentinel. The failover runbook has a single line, "promote
  a replica". Nobody has ever needed a second.

cluster:
  regions:
    shop: {nodes: n1 n2 n3, clients: 24/s}
  rtt: {inside: 2ms}

strategies:
  redis: {is: primary-backup, primary: n1, replication: async, old-primary: stays}

workload: {kind: register, keys: fresh, reads: 30%}
deadline: 400ms
duration: 32s
seed: CROWN

faults:
  - at: 3s..4s
    for: 16s
    crash: n1
    page: 500ms
    say: n1 is rebooting, slowly. It will come back as it left, as a primary.

moves: {budget: 4, refill: 1m, allow: [promote, tune], knobs: [old-primary], from: page}

score:
  uptime: 60%
  correctness: 96%
  prices: {stale-read: 1, lost-write: 2, diverged-write: 2}
  stars: [700, 800]

show: {details: [terms, knobs, attention]}

plays:
  - {name: idle, expect: [outcome is lost, correctness is 100%]}
  - {name: only promote, moves: [page 1 + 1s promote n2], expect: [outcome is lost, correctness < 90%]}
  - name: reference
    moves: [page 1 + 1s promote n2, page 1 + 4s tune old-primary steps-down]
    expect: [stars is 3]
  - name: best known
    strategy: redis
    moves:
      - page 1 + 0s promote n2
      - page 1 + 0s tune old-primary steps-down
    expect: [stars is 3]
lesson: {without: [tune]}

hints:
  - You can't wait for n1. But once you have replaced it, what will it do when it comes back?
  - Redis has no epochs. A primary stays a primary until it is told to follow another.
  - Type `promote n2`, then `tune old-primary steps-down`. On real Redis, that sends n1 `REPLICAOF` when it returns.

debrief:
  aha: >
    A Redis primary never finds out by itself that it was replaced. Until it is told, it keeps taking orders that nobody
    else sees. A failover has two steps: promote the new primary, and demote the old one.
  ask: In your failover, who demotes the old primary? What does it accept until then?
  sources:
    - "Redis documentation: REPLICAOF"
    - "Kingsbury 2013: Jepsen: Redis"
