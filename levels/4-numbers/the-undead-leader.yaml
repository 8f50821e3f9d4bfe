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
    dc: {nodes: n1 n2 n3 r1, clients: 9/s}
  rtt: {inside: 2ms}
  resource: [r1]  # the ledger

strategies:
  raft: {leader: n1, ttl: 8s}

workload: {kind: lock, work: 100%, locks: 6, hold: 300ms}
deadline: 1500ms
duration: 66s
seed: OWL

causes:
  leader:
    was: The second quiet robot was waiting on n1, too slow to lead but still sending heartbeats. The third had died.
    third-star: 915
  ledger:
    was: The second quiet robot had died. The third was waiting on the ledger, which was hung.
    third-star: 825
  hung:
    was: The second quiet robot was waiting on the ledger, which was hung. The third had died.
  successor:
    was: The second quiet robot had died. The third was waiting on n2, which had taken over as leader and slowed down.
    third-star: 910

faults:
  - {at: 6s..8s, for: 12s..13s, pause: holder, say: A robot has gone quiet. It's holding a lock.}
  - {at: fault 1 + 19s..20s, slow: n1, factor: 100, unseen: 10s, if: leader, page: 1s, say: Another robot has gone quiet. It should be done by now.}
  - {at: fault 1 + 37s..38s, crash: holder, unseen: 10s, if: leader or hung, page: 1s, say: That makes three quiet robots. Is it the batteries?}
  - {at: fault 2 + 0s, crash: holder, unseen: 10s, if: ledger or successor, page: 1s, say: Another robot has gone quiet. It should be done by now.}
  - {at: fault 2 + 0s, pause: r1, unseen: 10s, if: hung, page: 1s, say: Another robot has gone quiet. It should be done by now.}
  - {at: fault 3 + 0s, pause: r1, unseen: 10s, if: ledger, page: 1s, say: That makes three quiet robots. Is it the batteries?}
  - {at: fault 3 + 0s, transfer: n2, if: successor, page: 1s}
  - {at: fault 3 + 0s, slow: n2, factor: 100, unseen: 10s, if: successor, page: 1s, say: That makes three quiet robots. Is it the batteries?}
  - {at: fault 1 + 15s, crash: holder, unseen: 1m}
  - {at: fault 1 + 30s, crash: holder, unseen: 1m}
  - {at: fault 1 + 33s, crash: holder, unseen: 1m}
pages:
  - {at: fault 1 + 10s, say: "The quiet robot is waking up. It checks the bill but not the clock."}

moves: {budget: 3, refill: 8s, allow: [probe, tune, fence, transfer, restart, drain], knobs: [ttl, fencing, lock-delay], from: page}

score:
  uptime: 73%
  truth: 99%
  prices: {double-execution: 12}
  stars: [700, 820]

plays:
  - {name: idle, expect: [outcome is lost, counts.double-execution >= 1]}
  - {name: a longer lease, moves: [page 2 + 4s tune ttl 15s], expect: [outcome is lost]}
  - {name: a pause after each lease, moves: [page 2 + 4s tune lock-delay 10s], expect: [outcome is lost]}
  - name: tempting, a shorter lease for those who wait
    moves: [page 1 + 4s tune ttl 1s]
    expect: [outcome is lost, counts.double-execution >= 1]
  - {name: tokens and the old lease, moves: [page 1 + 2s tune fencing on], expect: [stars < 3]}
  - {name: shoot the lock service, moves: [page 1 + 4s fence n1], expect: [outcome is lost]}
  - name: blame the robots again
    moves: [page 1 + 0s tune fencing on, page 1 + 0s tune ttl 300ms]
    expect: [outcome is lost, truth is 100%]
  - name: a new leader for a hung ledger
    cause: hung
    moves: [page 1 + 0s tune fencing on, page 1 + 0s tune ttl 300ms, page 3 + 1s transfer n2]
    expect: [outcome is lost]
  - name: a lease with room to spare
    moves: [page 1 + 0s tune fencing on, page 1 + 0s tune ttl 2s, page 3 + 1s transfer n2, page 3 + 1s drain n1]
    expect: [stars is 2]
  - name: reference
    moves:
      - page 1 + 0s tune fencing on
      - page 1 + 0s tune ttl 300ms
      - page 3 + 0s probe n1 if leader or ledger or successor
      - page 3 + 0s probe r1 if hung
      - page 3 + 1s transfer n2 if leader
      - page 3 + 1s drain n1 if leader
      - page 3 + 1s restart r1 if hung
      - page 4 + 0s probe r1 if ledger
      - page 4 + 0s probe n2 if successor
      - page 4 + 1s restart r1 if ledger
      - page 4 + 1s transfer n1 if successor
    expect: [stars is 3, truth is 100%]
lesson: {without: [tune]}

hints:
  - >-
    A short lease expires while its robot naps. A long one keeps everyone waiting on a dead robot. Who else could tell
    an old key from a new one?
  - When a robot goes quiet, look at the others. Are they still working? If not, probe the leader or the ledger.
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
