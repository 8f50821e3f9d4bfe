# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: one-weak-link
title: One Weak Link
act: 2
number: 15
story: >
  Writes travel down a chain from the first machine to the last, which confirms them. So every confirmed write is on all
  three disks.

cluster:
  regions: {a: {nodes: n1, clients: 2/s}, b: {nodes: n2, clients: 2/s}, c: {nodes: n3, clients: 2/s}}
  rtt: {inside: 4ms, a~b: 20ms, a~c: 20ms, b~c: 20ms}
strategies:
  chain: {is: chain}
workload: {kind: register, keys: fresh, reads: 30%}
deadline: 500ms
duration: 12s
seed: OWL
score: {model: linearizable, uptime: 50%, truth: 50%}
hints:
  - >
    When a machine goes silent, the chain drops it and moves on. How short can it get?

chair:
  claim: No confirmed write is lost.
  breaks: [no-lost-writes]
  words:
    pause: {price: 1, is: {pause: X, for: 6s}}
    brief-cut: {price: 1, is: {cut: X | *, for: 3s}}
    power-cut: {price: 2, is: {crash: X, disk: lose, for: 1s}}
    lying-disk: {price: 2, is: {lose-sync: X}}
  par: 4
  script:
    - {at: 3s, lose-sync: n1}
    - {at: 4s, crash: n1, disk: lose, for: 1s}
  obvious:
    an honest disk: [{at: 4s, crash: n1, disk: lose, for: 1s}]
    everybody’s power:
      - {at: 4s, crash: n1, disk: lose, for: 1s}
      - {at: 4s, crash: n2, disk: lose, for: 1s}
      - {at: 4s, crash: n3, disk: lose, for: 1s}
    cut off the end: [{at: 3s, cut: n3 | *, for: 3s}]
  afterwards: >
    A chain trusts every link, even one that forgets everything and comes back before anyone notices.
