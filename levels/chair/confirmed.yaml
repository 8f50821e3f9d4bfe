# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: confirmed
title: Confirmed
act: 1
number: 3
story: >
  The primary confirms each write, then forwards it to two backups. A monitor watches from all three rooms. If it can't
  see the primary from any of them for two seconds, it promotes a backup.

cluster:
  regions: {a: {nodes: n1, clients: 4/s}, b: {nodes: n2, clients: 4/s}, c: {nodes: n3, clients: 4/s}}
  rtt: {inside: 4ms, a~b: 20ms, a~c: 20ms, b~c: 20ms}
  monitor: {sites: [a, b, c], auto: on, detect: 2s}
strategies:
  async: {is: primary-backup, primary: n1}
  sync: {is: primary-backup, primary: n1, replication: sync}
workload: {kind: register, keys: fresh, reads: 30%}
deadline: 500ms
duration: 15s
seed: OWL
score: {model: linearizable, uptime: 50%, truth: 50%}
hints:
  - >
    You need two things, in order: a write that only n1 has, and a reason for the monitor to replace n1.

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
    - {at: 4s, pause: n1, for: 6s}
  obvious:
    crash the primary: [{at: 3s, crash: n1}]
    cut it off: [{at: 3s, cut: n1 | *}]
    crash it, then cut:
      - {at: 3s, crash: n1}
      - {at: 4s, cut: n1 | *}
  remedy: sync
  afterwards: >
    A confirmation from one machine is only as good as that machine. Cut the line first, then take out the primary.
