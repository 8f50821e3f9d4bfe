# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: written-tomorrow
title: Written Tomorrow
act: 4
number: 11
story: >
  Every write goes to two of three replicas, and so does every read, so they always overlap. If versions differ, the one
  with the later timestamp wins. Each replica uses its own clock.

cluster:
  regions: {a: {nodes: n1, clients: 4/s}, b: {nodes: n2, clients: 4/s}, c: {nodes: n3, clients: 4/s}}
  rtt: {inside: 4ms, a~b: 20ms, a~c: 20ms, b~c: 20ms}
strategies:
  by-clock: {is: quorum, sloppy: off}
  by-number: {is: majority}
workload: {kind: register, keys: 1, reads: 60%}
deadline: 500ms
duration: 14s
seed: OWL
score: {model: linearizable, uptime: 50%, truth: 50%}
hints:
  - >
    The quorums really do overlap. But who decides which version is later?

chair:
  claim: Every response is up to date.
  breaks: [stale-read]
  words:
    pause: {price: 1, is: {pause: X, for: 6s}}
    crash: {price: 2, is: {crash: X}}
    cut: {price: 2, is: {cut: X | *}}
    clock-ahead: {price: 3, is: {clock: X, skew: 5s}}
  par: 3
  script:
    - {at: 3s, clock: n1, skew: 5s}
  obvious:
    a cut: [{at: 3s, cut: n1 | *}]
    two cuts:
      - {at: 3s, cut: n1 | *}
      - {at: 4s, cut: n2 | *}
  remedy: by-number
  afterwards: >
    When the last write wins, it pays to be last. Just run five seconds fast.
