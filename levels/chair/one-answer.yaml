# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: one-answer
title: One Answer Is Enough
act: 3
number: 1
story: >
  Three replicas: n1, n2 and n3, in rooms a, b and c. A write is done when one of them has it, and a read asks one of
  them. Fast, always available, and they catch up with each other all the time. Customers are named after their room:
  a3, b1.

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
    A machine that is down or asleep answers nobody. You need one that keeps answering but gets no updates.

chair:
  claim: Every answer is up to date.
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
    Write to one and read from one, and you are betting that it's the same one.
