# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: one-answer
title: One Answer Is Enough
act: 3
number: 1
story: >
  Replicas n1, n2, and n3 sit in rooms a, b, and c. A write is done as soon as one of them has it, and a read asks just
  one. It's fast, it's always available, and the replicas sync constantly.

cluster:
  regions: {a: {nodes: n1, clients: 2/s}, b: {nodes: n2, clients: 2/s}, c: {nodes: n3, clients: 2/s}}
  rtt: {inside: 2ms, a~b: 4ms, a~c: 4ms, b~c: 4ms}
strategies:
  one-and-one: {is: quorum, w: 1, r: 1, sloppy: off}
  two-and-two: {is: quorum, w: 2, r: 2, sloppy: off}
workload: {kind: register, keys: 1, reads: 60%}
deadline: 500ms
duration: 18s
seed: OWL
score: {model: linearizable, uptime: 50%, truth: 50%}
hints:
  - >
    A machine that's down or asleep can't respond. You need one that keeps responding but gets no updates.

chair:
  claim: Every response is up to date.
  breaks: [stale-read]
  words:
    pause: {price: 1, is: {pause: X, for: 6s}}
    crash: {price: 2, is: {crash: X}}
    cut: {price: 2, is: {cut: X | *}}
  par: 2
  script:
    - {at: 3s, cut: n1 | *}
  obvious:
    crash a copy: [{at: 3s, crash: n2}]
    put one to sleep: [{at: 3s, pause: n2, for: 6s}]
  remedy: two-and-two
  afterwards: >
    If you write to one and read from one, you're betting it's the same one.
