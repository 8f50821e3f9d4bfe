# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: gone-after-a-reboot
title: Gone After a Reboot
act: 1
number: 3
teaches: >
  A primary that acknowledges from memory forgets writes when it restarts, and its replicas then copy the loss.
story: >
  Your Redis saves a snapshot every ten seconds. That's fine, says the wiki, because each write also waits for a
  replica. And if the primary crashes, it restarts by itself. What could go wrong?

cluster:
  regions:
    shop: {nodes: n1 n2 n3, clients: 20/s}
  rtt: {inside: 2ms}

strategies:
  redis: {is: primary-backup, primary: n1, replication: semi-sync, persistence: snapshot}

workload: {kind: register, keys: fresh, reads: 30%}
deadline: 400ms
duration: 34s
seed: BLANK

faults:
  - at: 15s..16s
    for: 13s
    crash: n1
    page: 500ms
    say: n1 has crashed. Before long it will restart from its last snapshot.

moves: {budget: 2, refill: 1m, allow: [promote, restart], from: page}

score:
  uptime: 55%
  contracts: [no-lost-writes]
  stars: [700, 800]

show: {details: [terms, knobs, attention]}

plays:
  - {name: idle, expect: [outcome is lost, uptime > 55%, counts.lost-write >= 40]}
  - {name: restart, moves: [page 1 + 1s restart n1], expect: [outcome is lost, counts.lost-write >= 40]}
  - {name: reference, moves: [page 1 + 1s promote n2], expect: [stars is 3, correctness is 100%]}
  - {name: best known, strategy: redis, moves: [page 1 + 0s promote n2], expect: [stars is 3]}
lesson: {without: [promote]}

hints:
  - You could afford to wait for n1. But where are the writes since its last snapshot?
  - They are only on the replicas, and a replica copies whatever its primary has.
  - Type `promote n2` before n1 is back, so that n1 copies n2 and not the other way round.

debrief:
  aha: >
    A write can be on two machines, yet a restart can erase it from all three: replicas mirror their primary, even one
    that has forgotten. Sync to disk before acknowledging, or fail over before the old primary returns.
  ask: Does anything restart your primary automatically? What does it load when it does?
  sources:
    - "Redis documentation: Replication, on the safety of a primary without persistence"
