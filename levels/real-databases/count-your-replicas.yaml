# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: count-your-replicas
title: Count Your Replicas
act: 1
number: 4
teaches: >
  Refusing writes without enough replicas limits what a failover loses, but does not prevent the loss.
story: >
  You record game scores in Redis, with asynchronous replication. Losing a few is forgivable; losing an evening's is not.
  Redis can refuse writes when too few replicas are in touch. How many should it insist on?

cluster:
  regions:
    arcade: {nodes: n1 n2 n3, clients: 20/s}
  rtt: {inside: 2ms}

strategies:
  none: {is: primary-backup, primary: n1, replication: async, min-replicas: 0}
  one: {is: primary-backup, primary: n1, replication: async, min-replicas: 1}
  both: {is: primary-backup, primary: n1, replication: async, min-replicas: 2}

workload: {kind: register, keys: fresh, reads: 5%}
deadline: 400ms
duration: 45s
seed: TILT

faults:
  - {at: 3s..4s, cut: n1 | n2 n3, page: never}  # one alert, at the crash, reports both
  - at: fault 1 + 10s
    crash: n1
    disk: wipe
    page: 500ms
    say: n1 lost touch with its replicas a while ago, and now its disk has died. Nobody is primary.

moves: {budget: 2, refill: 1m, allow: [promote], from: page}

score:
  uptime: 20%
  correctness: 84%
  prices: {stale-read: 1, lost-write: 1, diverged-write: 1}
  stars: [700, 800]

show: {details: [terms, knobs, attention]}

plays:
  - {name: idle one, strategy: one, expect: [outcome is lost]}
  - {name: best none, strategy: none, moves: [page 1 + 1s promote n2], expect: [outcome is lost, counts.lost-write >= 30]}
  - {name: reference, strategy: one, moves: [page 1 + 1s promote n2], expect: [stars is 3, counts.lost-write >= 5]}
  - {name: best both, strategy: both, moves: [page 1 + 1s promote n2], expect: [outcome is lost, uptime < 20%]}
lesson: {choice: on, without: [promote]}

hints:
  - A primary that is alone should stop taking writes. But how many replicas are left after a failover?
  - Without a minimum, n1 takes writes until it dies. With a minimum of two, its successor can never take any.
  - Pick one. When n1 dies, `promote n2`.

debrief:
  aha: >
    With `min-replicas-to-write 1`, a primary stops taking writes a few seconds after a cut. A failover still loses
    those few seconds: the setting checks that a replica was recently in touch, not that it has this write.
  ask: How many seconds of acknowledged writes could you lose? If none, what must each write wait for?
  sources:
    - "Redis documentation: Replication, on allowing writes only with N attached replicas"
