# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: the-undead-leader
title: The Undead Leader
act: 4
number: 3
teaches: >
  A lease is an assumption about time. Only the resource itself can keep two workers apart, by checking tokens. Then
  short leases are safe.
story: >
  Robots pay the bills overnight. Each drawer has a lock so nothing gets paid twice, and the ledger records whatever
  it's told. A job takes 300 ms, and a lock is released 8 s after its holder dies. But some holders are only napping.
  What happens when they wake up?

cluster:
  regions:
    dc: {nodes: n1 n2 n3 r1, clients: 8.5/s}
  rtt: {inside: 2ms}
  resource: [r1]  # the ledger

strategies:
  raft: {leader: n1, ttl: 8s}

workload: {kind: lock, work: 100%, locks: 4, hold: 300ms}
deadline: 1500ms
duration: 72s
seed: OWL

causes:
  robots: {was: "It was the robots every time: two dozed off, and a whole batch died."}
  leader:
    was: "The second quiet robot was waiting on n1, which was too slow to lead but kept sending heartbeats."
    clients: {dc: 7/s}
  ledger:
    was: The second quiet robot was waiting on the ledger, which was hung.
    clients: {dc: 5/s}
  successor:
    was: "The second quiet robot was waiting on n2, which had taken over as leader and then slowed down."
    clients: {dc: 7/s}

faults:
  - {at: 11s..13s, for: 12s..13s, pause: holder, say: A robot has gone quiet. It's holding a lock.}
  - {at: fault 1 + 19s..20s, crash: holder, say: A robot just died. It was holding a lock.}
  - {at: fault 1 + 28s..30s, for: 12s..13s, pause: holder, if: robots, say: Another one has gone quiet while holding a lock.}
  - {at: fault 1 + 46s..47s, crash: holder, say: Another robot just died. More of them may have the same bad battery.}
  - {at: fault 3 + 0s, slow: n1, factor: 100, unseen: 10s, if: leader, page: 1s, say: Another one has gone quiet while holding a lock.}
  - {at: fault 3 + 0s, pause: r1, unseen: 10s, if: ledger, page: 100ms, say: Another one has gone quiet while holding a lock.}
  - {at: fault 3 + 0s, transfer: n2, if: successor, page: 1s}
  - {at: fault 3 + 0s, slow: n2, factor: 100, unseen: 10s, if: successor, page: 1s, say: Another one has gone quiet while holding a lock.}
  - {at: fault 4 + 3s, crash: holder, unseen: 1s, if: robots or leader or successor}
  - {at: fault 4 + 6s, crash: holder, unseen: 1s, if: robots or leader or successor}
  - {at: fault 4 + 9s, crash: holder, unseen: 1s, if: robots or leader or successor}
  - {at: fault 4 + 11s, crash: holder, unseen: 1s, if: robots}
  - {at: fault 3 + 14s, crash: holder, unseen: 1s, if: robots}
pages:
  - {at: fault 1 + 10s, say: "The quiet robot is waking up. It checks the bill but not the clock."}

moves: {budget: 3, refill: 8s, allow: [probe, tune, fence, transfer, restart, drain], knobs: [ttl, fencing, lock-delay], from: page}

score:
  uptime: 79%
  truth: 98%
  prices: {double-execution: 12}
  stars: [700, 812]

plays:
  - {name: idle, expect: [outcome is lost, counts.double-execution >= 2]}
  - {name: a longer lease, moves: [page 2 + 4s tune ttl 15s], expect: [outcome is lost]}
  - {name: a pause after each lease, moves: [page 2 + 4s tune lock-delay 10s], expect: [outcome is lost]}
  - name: tempting, a shorter lease for those who wait
    moves: [page 1 + 4s tune ttl 1s]
    expect: [outcome is lost, counts.double-execution >= 2]
  - {name: tokens and the old lease, moves: [page 1 + 2s tune fencing on], expect: [stars < 3]}
  - {name: shoot the lock service, moves: [page 1 + 4s fence n1], expect: [outcome is lost]}
  - name: blame the robots again
    cause: leader
    moves: [page 1 + 4s tune fencing on, page 1 + 6s tune ttl 1s]
    expect: [outcome is lost, truth is 100%]
  - name: a new leader for a hung ledger
    cause: ledger
    moves: [page 1 + 4s tune fencing on, page 1 + 6s tune ttl 1s, page 4 + 3s transfer n2]
    expect: [outcome is lost]
  - name: a lease with room to spare
    cause: leader
    moves: [page 1 + 2s tune fencing on, page 1 + 2s tune ttl 1s, page 4 + 2s transfer n2, page 4 + 5s drain n1]
    expect: [stars is 2]
  - name: reference
    moves:
      - page 1 + 2s tune fencing on
      - page 1 + 2s tune ttl 300ms
      - page 4 + 2s probe n1 if leader
      - page 4 + 3s transfer n2 if leader
      - page 4 + 3s drain n1 if leader
      - page 4 + 2s restart r1 if ledger
      - page 4 + 2s transfer n1 if successor
      - page 4 + 3s drain n2 if successor
    expect: [stars is 3, truth is 100%]
lesson: {without: [tune]}

hints:
  - >-
    A short lease expires while its robot naps. A long one keeps everyone waiting on a dead robot. Who else could tell
    an old key from a new one?
  - When a robot goes quiet, look at the locks. Is it asleep, or is it waiting on a machine? Probe the leader.
  - >
    `tune fencing on` makes the ledger reject old tokens, so a lease as short as one job is safe: `tune ttl 300ms`. If
    the ledger hangs, `restart r1`. If the leader is slow, `transfer n3` and drain the old one.

debrief:
  aha: >
    No lock service can stop a worker that doesn't know its time is up. The ledger can, because it's seen the newer
    token. That makes short leases safe, so no one has to wait on a dead worker. But no lease will help if the lock
    service or the ledger itself is stuck.
  ask: >-
    Which of your jobs run under a lock? What would the resource behind it do with a write that shows up a minute late?
  sources:
    - "Burrows 2006: The Chubby lock service for loosely-coupled distributed systems, on sequencers and lock-delay"
    - "Kleppmann 2016: How to do distributed locking"
    - "Jepsen 2020: etcd 3.4.3, on locks that do not exclude"
