# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: a-second-of-patience
title: A Second of Patience
act: 1
number: 12
story: >
  They learned from Confirmed. Now the primary won't confirm a write until a backup has it too. If no backup responds
  within a second, the primary goes it alone, since the store has to stay open. The monitor hasn't changed.

cluster:
  regions: {a: {nodes: n1, clients: 4/s}, b: {nodes: n2, clients: 4/s}, c: {nodes: n3, clients: 4/s}}
  rtt: {inside: 4ms, a~b: 20ms, a~c: 20ms, b~c: 20ms}
  monitor: {sites: [a, b, c], auto: on, detect: 2s}
strategies:
  gives-up: {is: primary-backup, primary: n1, replication: semi-sync, fallback: timeout}
  waits: {is: primary-backup, primary: n1, replication: semi-sync}
workload: {kind: register, keys: fresh, reads: 30%}
deadline: 500ms
duration: 15s
seed: OWL
score: {model: linearizable, uptime: 50%, truth: 50%}
hints:
  - >
    After one second without backups, the primary goes it alone. What will it have acknowledged by the time it's replaced?

chair:
  claim: No confirmed write is lost.
  breaks: [no-lost-writes]
  words:
    pause: {price: 1, is: {pause: X, for: 6s}}
    crash: {price: 2, is: {crash: X}}
    cut: {price: 2, is: {cut: X | *}}
  par: 3
  script:
    - {at: 3s, cut: n1 | *}
    - {at: 7s, pause: n1, for: 6s}
  obvious:
    what worked last time:
      - {at: 3s, cut: n1 | *}
      - {at: 4s, pause: n1, for: 6s}
  remedy: waits
  afterwards: >
    A safeguard that gives up after a second protects you for a second.
