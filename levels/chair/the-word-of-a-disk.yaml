# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: the-word-of-a-disk
title: The Word of a Disk
act: 2
number: 6
story: >
  This is Raft by the book. An entry is committed only once a majority has it on disk, so any machine can safely lose
  power. n2's disk was surprisingly cheap.

cluster:
  regions: {a: {nodes: n1, clients: 2/s}, b: {nodes: n2, clients: 2/s}, c: {nodes: n3, clients: 2/s}}
  rtt: {inside: 4ms, a~b: 20ms, a~c: 20ms, b~c: 20ms}
strategies:
  raft: {is: raft, leader: n1}
workload: {kind: register, keys: fresh, reads: 30%}
deadline: 500ms
duration: 13s
seed: OWL
score: {model: linearizable, uptime: 50%, truth: 50%}
hints:
  - >
    Give the lying disk the deciding vote in a majority, then cut its power.

chair:
  claim: No confirmed write is lost.
  breaks: [no-lost-writes]
  words:
    pause: {price: 1, is: {pause: X, for: 6s}}
    brief-cut: {price: 1, is: {cut: X | *, for: 3s}}
    power-cut: {price: 1, is: {crash: X, disk: lose, for: 1s}}
    lying-disk: {price: 1, is: {lose-sync: n2}}
  par: 3
  script:
    - {at: 3s, lose-sync: n2}
    - {at: 3s, cut: n3 | *, for: 3s}
    - {at: 5s, crash: n2, disk: lose, for: 1s}
  obvious:
    no power for anybody:
      - {at: 7s, crash: n1, disk: lose, for: 1s}
      - {at: 7s, crash: n2, disk: lose, for: 1s}
      - {at: 7s, crash: n3, disk: lose, for: 1s}
    an honest disk:
      - {at: 3s, cut: n3 | *, for: 3s}
      - {at: 5s, crash: n2, disk: lose, for: 1s}
      - {at: 5s, pause: n1, for: 6s}
  afterwards: >
    A majority only counts if it remembers. Raft can forgive a disk that forgets, but not one that lies about it.
