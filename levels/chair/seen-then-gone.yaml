# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: seen-then-gone
title: Seen, Then Gone
act: 2
number: 13
story: >
  No leader, no clocks. Writes go to a majority, reads ask a majority, and any two majorities overlap. The
  reader takes the newest version it gets back.

cluster:
  regions: {a: {nodes: n1, clients: 8/s}, b: {nodes: n2, clients: 8/s}, c: {nodes: n3, clients: 8/s}}
  rtt: {inside: 4ms, a~b: 20ms, a~c: 20ms, b~c: 20ms}
strategies:
  reads-only: {is: majority, write-back: off}
  writes-back: {is: majority}
workload: {kind: register, keys: 1, reads: 60%}
deadline: 500ms
duration: 14s
seed: OWL
score: {model: linearizable, uptime: 50%, truth: 50%}
hints:
  - >
    A write that reaches only one machine is never confirmed, but it can be read. Once.

chair:
  claim: Once anyone has seen a write, everyone sees it.
  breaks: [new-old-inversion]
  words:
    pause: {price: 1, is: {pause: X, for: 6s}}
    cut: {price: 2, is: {cut: X | *}}
    lossy-line: {price: 1, is: {link: X -> *, loss: 60%}}
  par: 1
  script:
    - {at: 3s, link: n1 -> *, loss: 60%}
  obvious:
    cut a machine off: [{at: 3s, cut: n1 | *}]
    put one to sleep: [{at: 3s, pause: n1, for: 6s}]
  remedy: writes-back
  afterwards: >
    If you read something new and keep it to yourself, the next reader may not find it. A careful reader writes it back.
