# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: the-long-nap
title: The Long Nap
act: 4
number: 9
story: >
  The shop runs one job at a time, and only the lock holder gets to work. The lock is a five-second lease, and the
  longest nap you can cause is four. Looks safe enough.

cluster:
  regions: {a: {nodes: n1, clients: 2/s}, b: {nodes: n2, clients: 2/s}, c: {nodes: n3 shop, clients: 2/s}}
  rtt: {inside: 4ms, a~b: 20ms, a~c: 20ms, b~c: 20ms}
  resource: [shop]
strategies:
  lease: {is: raft, leader: n1}
  token: {is: raft, leader: n1, fencing: on}
workload: {kind: lock, locks: 1, hold: 800ms, work: 100%}
deadline: 500ms
duration: 12s
seed: OWL
score: {model: invariant, uptime: 50%, truth: 50%}
hints:
  - >
    The weak spot isn't the lock service. It's the worker holding the lock. Can it sleep through its lease?

chair:
  claim: No worker overwrites a later worker's changes.
  breaks: [double-execution]
  words:
    nap: {price: 1, is: {pause: X, for: 4s}}
    crash: {price: 2, is: {crash: X}}
    cut: {price: 2, is: {cut: X | *}}
  par: 2
  script:
    - {at: 3s, pause: holder, for: 4s}
    - {at: 6s, pause: holder, for: 4s}
  obvious:
    one nap: [{at: 3s, pause: holder, for: 4s}]
    crash the holder: [{at: 3s, crash: holder}]
    cut off the leader: [{at: 3s, cut: n1 | *}]
  remedy: token
  afterwards: >
    A lock with a lease is only as good as its holder's alarm clock.
