# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: the-slow-watch
title: The Slow Watch
act: 2
number: 4
story: >
  This is Raft with a shortcut for reads. No one else can be elected while the leader holds its lease, so it serves
  reads from memory without checking.

cluster:
  regions: {a: {nodes: n1, clients: 4/s}, b: {nodes: n2, clients: 4/s}, c: {nodes: n3, clients: 4/s}}
  rtt: {inside: 4ms, a~b: 20ms, a~c: 20ms, b~c: 20ms}
strategies:
  lease: {is: raft, leader: n1, reads: lease}
  asks: {is: raft, leader: n1}
workload: {kind: register, keys: 1, reads: 60%}
deadline: 500ms
duration: 14s
seed: OWL
score: {model: linearizable, uptime: 50%, truth: 50%}
hints:
  - >
    The leader times its lease on its own clock. The others' election timers run on their own clocks.

chair:
  claim: Every response is up to date.
  breaks: [stale-read]
  words:
    pause: {price: 1, is: {pause: X, for: 6s}}
    crash: {price: 2, is: {crash: X}}
    cut: {price: 2, is: {cut: X | *}}
    slow-clock: {price: 3, is: {clock: X, drift: -80%}}
  par: 5
  script:
    - {at: 3s, clock: n1, drift: -80%}
    - {at: 4s, cut: n1 | *}
  obvious:
    cut off the leader: [{at: 3s, cut: n1 | *}]
    put it to sleep: [{at: 3s, pause: n1, for: 6s}]
    a follower’s watch:
      - {at: 3s, clock: n2, drift: -80%}
      - {at: 4s, cut: n1 | *}
  remedy: asks
  afterwards: >
    By its own watch, it's still the leader.
