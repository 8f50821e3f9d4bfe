# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: nothing-is-broken
title: Nothing Is Broken
act: 1
number: 16
teaches: >
  Consistency costs time even without a partition, because a replica has to hear from others before it answers.
story: >
  A quiet night: no ships, no faults. You serve profiles for a game that gives up on any answer after 50 ms. Showing
  somebody's previous hat for a moment is fine. Physics has declined your request for an exception.

cluster:
  regions:
    us: {nodes: n1 n2, clients: 12/s}
    eu: {nodes: n3, clients: 8/s}
  rtt: {inside: 2ms, us~eu: 80ms}

strategies:
  raft: {leader: n1}
  crdt: {gossip: 100ms}

workload: {kind: register, keys: 4, reads: 70%}
deadline: 50ms
duration: 24s
seed: HAT

score:
  uptime: 95%
  correctness: 80%
  stars: [700, 800]

show: {values: [hat]}

plays:
  - name: best raft
    strategy: raft
    expect: [outcome is lost, correctness is 100%, "20s served(eu, 10s) is 0%", "20s served(us, 10s) is 100%"]
  - {name: reference, strategy: crdt, expect: [stars is 3, uptime is 100%, counts.stale-read >= 1]}
lesson: {choice: on}

hints:
  - Which strategy lets Europe's replica answer without asking America first?
  - Raft checks with its leader in America on every request. That round trip alone is longer than the deadline.
  - Pick crdt. It answers from the nearest copy, and replicates afterwards.

debrief:
  aha: >
    Raft makes every European request wait for a round trip to America. A CRDT answers at once, sometimes with old data.
    That is PACELC: in a Partition, Availability or Consistency; Else, Latency or Consistency.
  nouns:
    places: {us: America, eu: Europe}
    people: {write: a player, read: a teammate}
    others: {write: another player}
    things: {write: the player's hat}
  ask: If you moved the leader and the majority to Europe, who would wait instead?
  sources:
    - "Abadi 2012: Consistency tradeoffs in modern distributed database system design (PACELC)"
