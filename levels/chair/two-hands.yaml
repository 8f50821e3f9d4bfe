# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: two-hands
title: Two of Three
act: 1
number: 14
story: >
  No write is confirmed until it's on two machines, however long that takes. If the monitor can't see the primary for
  two seconds, it promotes a backup.

cluster:
  regions: {a: {nodes: n1, clients: 4/s}, b: {nodes: n2, clients: 4/s}, c: {nodes: n3, clients: 4/s}}
  rtt: {inside: 4ms, a~b: 20ms, a~c: 20ms, b~c: 20ms}
  monitor: {sites: [a, b, c], auto: on, detect: 2s}
strategies:
  two-of-three: {is: primary-backup, primary: n1, replication: semi-sync}
  all-three: {is: primary-backup, primary: n1, replication: sync}
workload: {kind: register, keys: fresh, reads: 30%}
deadline: 500ms
duration: 15s
seed: OWL
score: {model: linearizable, uptime: 50%, truth: 50%}
hints:
  - >
    The write is on the primary and one backup. Force the monitor to pick the other one.

chair:
  claim: No confirmed write is lost.
  breaks: [no-lost-writes]
  words:
    pause: {price: 1, is: {pause: X, for: 6s}}
    crash: {price: 2, is: {crash: X}}
    cut: {price: 2, is: {cut: X | *}}
  par: 4
  script:
    - {at: 3s, cut: n2 | *}
    - {at: 4s, pause: n3, for: 6s}
    - {at: 5s, pause: n1, for: 6s}
  obvious:
    patience:
      - {at: 3s, cut: n1 | *}
      - {at: 7s, crash: n1}
  remedy: all-three
  afterwards: >
    Two nodes have the write, so you get the third promoted. Any node that might take over needs every write.
