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
  it's told. A job takes 300 ms, and a lock is released 8 s after its holder dies. But some holders are only napping,
  and nobody has ever timed a nap. At least the lock service is fast, ever since someone turned off fsync.

cluster:
  regions:
    dc: {nodes: n1 n2 n3 r1, clients: 9/s}
  rtt: {inside: 2ms}
  resource: [r1]  # the ledger

strategies:
  raft: {leader: n1, ttl: 8s}

workload: {kind: lock, work: 100%, locks: 6, hold: 300ms}
deadline: 1500ms
duration: 72s
seed: OWL

causes:
  ledger:
    was: The lock service rebooted and lost count of its tokens. Later, the ledger hung.
    third-star: 810
  hung:
    was: The ledger hung. Later, the lock service rebooted and lost count of its tokens.
  leader:
    was: n1 was too slow to lead but kept sending heartbeats. Later, the lock service rebooted and lost count of its tokens.
    third-star: 840
  successor:
    was: n2 took over as leader and slowed down. Later, the lock service rebooted and lost count of its tokens.
    third-star: 845

faults:
  - {at: 4s..6s, for: 12s..13s, pause: holder, say: A robot has gone quiet. It's holding a lock.}
  - {at: fault 1 + 21s..22s, for: 200ms, crash: [n1, n2, n3], disk: lose, if: ledger, say: "The power flickered. The lock service rebooted and was back in no time."}
  - {at: fault 2 + 23s, for: 200ms, crash: [n1, n2, n3], disk: lose, if: hung or leader or successor, say: "The power flickered. The lock service rebooted and was back in no time."}
  - {at: fault 2 + 0s, pause: r1, unseen: 10s, if: hung, page: 1s, say: Another robot has gone quiet. It should be done by now.}
  - {at: fault 3 + 0s, pause: r1, unseen: 10s, if: ledger, page: 1s, say: Another robot has gone quiet. It should be done by now.}
  - {at: fault 2 + 0s, for: 23s, slow: n1, factor: 100, unseen: 10s, if: leader, page: 1s, say: Another robot has gone quiet. It should be done by now.}
  - {at: fault 2 + 0s, transfer: n2, if: successor, page: 1s}
  - {at: fault 2 + 0s, for: 23s, slow: n2, factor: 100, unseen: 10s, if: successor, page: 1s, say: Another robot has gone quiet. It should be done by now.}
  - {at: fault 2 + 8s, for: 12s, pause: holder, unseen: 1s, if: ledger}
  - {at: fault 3 + 8s, for: 12s, pause: holder, unseen: 1s, if: hung or leader or successor}
  # From the very start, so that the reboot brings back no lock that was held.
  - {at: 0s, lose-sync: [n1, n2, n3], unseen: 2m}
  - {at: fault 1 + 13500ms, crash: holder, unseen: 1m}
  - {at: fault 1 + 14s, crash: holder, unseen: 1m}
  - {at: fault 1 + 15s, crash: holder, unseen: 1m}
  - {at: fault 2 + 14s, crash: holder, unseen: 1m, if: hung or leader or successor}
pages:
  - {at: fault 1 + 10s, say: "The quiet robot is about to wake up. It won't think to check the time."}

moves: {budget: 4, refill: 8s, allow: [probe, tune, fence, transfer, restart, drain], knobs: [ttl, fencing, lock-delay], from: page}

score:
  uptime: 61.5%
  truth: 99%
  prices: {double-execution: 3.6}
  stars: [630, 800]

plays:
  - {name: idle, expect: [outcome is lost, counts.double-execution >= 1]}
  - {name: a longer lease, moves: [page 2 + 4s tune ttl 15s], expect: [outcome is lost]}
  - {name: a pause after each lease, moves: [page 2 + 4s tune lock-delay 10s], expect: [outcome is lost]}
  - name: tempting, a shorter lease for those who wait
    moves: [page 1 + 4s tune ttl 1s]
    expect: [outcome is lost, counts.double-execution >= 1]
  - {name: shoot the lock service, moves: [page 1 + 4s fence n1], expect: [outcome is lost]}
  - name: tokens from a service that lost count
    moves: [page 1 + 0s tune fencing on, page 1 + 0s tune ttl 300ms, page 4 + 1s restart r1]
    expect: [outcome is lost, truth is 100%]
  - name: no more tokens, and still a short lease
    moves: [page 1 + 0s tune fencing on, page 1 + 0s tune ttl 300ms, page 3 + 1s tune fencing off, page 4 + 1s restart r1]
    expect: [stars is 2, counts.double-execution is 1]
  - name: a long lease all night and no tokens
    moves: [page 1 + 0s tune ttl 15s, page 4 + 1s restart r1]
    expect: [stars < 3, counts.double-execution >= 1]
  - name: a new leader for a hung ledger
    cause: hung
    moves: [page 1 + 0s tune fencing on, page 1 + 0s tune ttl 300ms, page 3 + 1s transfer n2]
    expect: [outcome is lost]
  - name: reference
    moves:
      - page 1 + 0s tune fencing on
      - page 1 + 0s tune ttl 300ms
      - page 3 + 0s probe r1 if hung
      - page 3 + 0s probe n1 if leader
      - page 3 + 0s probe n2 if successor
      - page 3 + 1s restart r1 if hung
      - page 3 + 1s transfer n2 if leader
      - page 3 + 1s drain n1 if leader
      - page 3 + 1s transfer n1 if successor
      - page 3 + 1s drain n2 if successor
      - page 3 + 1s tune ttl 15s if ledger
      - page 3 + 1s tune fencing off if ledger
      - page 4 + 0s probe r1 if ledger
      - page 4 + 1s restart r1 if ledger
      - page 4 + 1s tune ttl 15s if hung or leader or successor
      - page 4 + 1s tune fencing off if hung or leader or successor
    expect: [stars is 3, truth is 100%]
lesson: {without: [tune]}

hints:
  - >-
    A short lease expires while its robot naps. A long one keeps everyone waiting on a dead robot. Who else could tell
    an old key from a new one?
  - >-
    When a robot goes quiet, are the others still working? If not, probe the leader or the ledger. After the reboot, what
    does a service without fsync remember? If you stop checking tokens, what stops a robot that naps? Time the first nap.
  - >
    `tune fencing on`, then `tune ttl 300ms`. Hung ledger: `restart r1`. Slow leader: `transfer n3` and drain the old
    one. After the reboot, tokens start over, so undo both: `tune ttl 15s`, `tune fencing off`.

debrief:
  aha: >
    No lock service can stop a worker that doesn't know its time is up. The ledger can, because it's seen the newer
    token, and that makes short leases safe. But tokens have to keep going up. Without fsync, the reboot reset them, and
    the ledger rejected everyone. Once you turn fencing off, you're betting on time again: the lease has to outlast the
    longest nap, and tonight's lasted up to 13 s.
  ask: >-
    Which of your jobs run under a lock? What would the resource behind it do with a write that shows up a minute late?
  sources:
    - "Burrows 2006: The Chubby lock service for loosely-coupled distributed systems, on sequencers and lock-delay"
    - "Kleppmann 2016: How to do distributed locking"
    - "Jepsen 2020: etcd 3.4.3, on locks that do not exclude"
