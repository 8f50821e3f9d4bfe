# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: sold-twice
title: Sold Twice
act: 4
number: 2
story: >
  Three box offices share twenty seats. Each one sells independently and syncs with the others fifty times a second, so
  everyone knows everything almost instantly. In three years, they've never sold a seat twice.

cluster:
  regions:
    a: {nodes: n1, clients: {0s: 0.2/s, 10s: 4/s, 13s: 0.2/s}}
    b: {nodes: n2, clients: {0s: 0.2/s, 10s: 4/s, 13s: 0.2/s}}
    c: {nodes: n3, clients: {0s: 0.2/s, 10s: 4/s, 13s: 0.2/s}}
  rtt: {inside: 4ms, a~b: 20ms, a~c: 20ms, b~c: 20ms}
strategies:
  tells-later: {is: crdt, gossip: 20ms}
  asks-first: {is: raft}
workload: {kind: tickets, seats: 20, reserve: 90%, list: 10%}
deadline: 500ms
duration: 16s
seed: OWL
score: {model: eventual, uptime: 50%, truth: 50%}
hints:
  - >
    An offline box office does no harm as long as there are plenty of seats. When does the rush start?

chair:
  claim: No seat is sold twice.
  breaks: [oversold]
  words:
    crash: {price: 2, is: {crash: X, for: 3s}}
    cut: {price: 2, is: {cut: X | *, for: 3s}}
  par: 2
  script:
    - {at: 10s, cut: n1 | *, for: 3s}
  obvious:
    what worked last time: [{at: 3s, cut: n2 | *, for: 3s}]
    crash a box office in the rush: [{at: 10s, crash: n1, for: 3s}]
  remedy: asks-first
  afterwards: >
    The replicas agree eventually. The last seat sells a lot sooner than "eventually."
