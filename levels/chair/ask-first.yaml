# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: ask-first
title: Ask First
act: 2
number: 5
story: >
  It's the same cluster, minus the lease. Before every response, the leader asks the others if it's still in charge.
  That costs a round trip.

cluster:
  regions: {a: {nodes: n1, clients: 4/s}, b: {nodes: n2, clients: 4/s}, c: {nodes: n3, clients: 4/s}}
  rtt: {inside: 4ms, a~b: 20ms, a~c: 20ms, b~c: 20ms}
strategies:
  asks: {is: raft, leader: n1}
workload: {kind: register, keys: 1, reads: 60%}
deadline: 500ms
duration: 14s
seed: OWL
score: {model: linearizable, uptime: 50%, truth: 50%}
hints:
  - >
    Try what broke The Slow Watch. Who does this leader ask before it responds?

chair:
  claim: Every response is up to date.
  words:
    pause: {price: 1, is: {pause: X, for: 6s}}
    cut: {price: 2, is: {cut: X | *}}
    slow-clock: {price: 3, is: {clock: X, drift: -80%}}
  holds: 5
  obvious:
    the slow watch:
      - {at: 3s, clock: n1, drift: -80%}
      - {at: 4s, cut: n1 | *}
  afterwards: >
    The claim holds. If you always ask a majority first, you don't need a watch.
