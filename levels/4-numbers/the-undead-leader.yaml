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
  Robots pay bills, 300 ms each, under locks so that none is paid twice. A dead robot's lock expires, but some robots
  are only napping. The ledger, r1, records whatever it's told. And someone turned off the lock service's fsync.

cluster:
  regions:
    dc: {nodes: n1 n2 n3 r1, clients: 13/s}
  rtt: {inside: 2ms}
  queue: 5s  # so a slow leader shows as a line of requests, and the map doesn't name it at once
  resource: [r1]  # the ledger

strategies:
  raft: {leader: n1, ttl: 8s}

workload: {kind: lock, work: 100%, locks: 8, hold: 300ms}
deadline: 1500ms
duration: 68s
seed: OWL

causes:
  ledger:
    was: Naps lasted 4 s until the patch. The reboot reset the tokens, and then the ledger hung.
    third-star: 820
  hung:
    was: Naps lasted 6 s until the patch. The ledger hung, and then the reboot reset the tokens.
    third-star: 812
  leader:
    was: Naps lasted 9 s until the patch. The reboot reset the tokens. After the patch, n1 was too slow to lead.
    third-star: 832
  successor:
    was: Naps lasted 11 s until the patch. The reboot reset the tokens. After the patch, n2 was too slow to lead.

faults:
  # The first nap begins and ends with a page, so it can be timed.
  - {at: 3s..4s, for: 4s, pause: holder, if: ledger, page: 100ms, say: "A robot just dozed off holding a lock. When it wakes up, it won't check the time."}
  - {at: fault 1 + 0s, for: 6s, pause: holder, if: hung, page: 100ms, say: "A robot just dozed off holding a lock. When it wakes up, it won't check the time."}
  - {at: fault 1 + 0s, for: 9s, pause: holder, if: leader, page: 100ms, say: "A robot just dozed off holding a lock. When it wakes up, it won't check the time."}
  - {at: fault 1 + 0s, for: 11s, pause: holder, if: successor, page: 100ms, say: "A robot just dozed off holding a lock. When it wakes up, it won't check the time."}
  # Robots die only while none is napping: `holder` might pick the napper.
  - {at: fault 1 + 6200ms, crash: holder, unseen: 2m, if: ledger}
  - {at: fault 1 + 6600ms, crash: holder, unseen: 2m, if: ledger}
  - {at: fault 1 + 11200ms, crash: holder, unseen: 2m, if: leader or successor}
  - {at: fault 1 + 11600ms, crash: holder, unseen: 2m, if: leader or successor}
  # The reboot comes early enough for the new tokens to pass the old ones before the patch.
  - {at: fault 1 + 13s, for: 200ms, crash: [n1, n2, n3], disk: lose, if: ledger, say: The power flickered. The lock service rebooted and was back in no time.}
  - {at: fault 1 + 17s, for: 200ms, crash: [n1, n2, n3], disk: lose, if: hung, say: The power flickered. The lock service rebooted and was back in no time.}
  - {at: fault 1 + 15s, for: 200ms, crash: [n1, n2, n3], disk: lose, if: leader or successor, say: The power flickered. The lock service rebooted and was back in no time.}
  # From the very start, so that the reboot brings back no lock that was held.
  - {at: 0s, lose-sync: [n1, n2, n3], unseen: 2m}
  # Without tokens the lease has to outlast a nap, and every death costs a whole lease. Short naps get two rounds.
  - {at: fault 1 + 21s, crash: holder, unseen: 2m}
  - {at: fault 1 + 21400ms, crash: holder, unseen: 2m}
  - {at: fault 1 + 21800ms, crash: holder, unseen: 2m}
  - {at: fault 1 + 22200ms, crash: holder, unseen: 2m, if: leader or successor}
  - {at: fault 1 + 24500ms, for: 4s, pause: holder, unseen: 1s, if: ledger}
  - {at: fault 1 + 26500ms, for: 9s, pause: holder, unseen: 1s, if: leader}
  - {at: fault 1 + 26500ms, for: 11s, pause: holder, unseen: 1s, if: successor}
  - {at: fault 1 + 36s, crash: holder, unseen: 2m, if: ledger or hung}
  - {at: fault 1 + 36400ms, crash: holder, unseen: 2m, if: ledger or hung}
  - {at: fault 1 + 37s, for: 4s, pause: holder, unseen: 1s, if: ledger}
  - {at: fault 1 + 37s, for: 6s, pause: holder, unseen: 1s, if: hung}
  # The patch: no lease is right any more.
  - {at: 51s, crash: holder, unseen: 2m}
  - {at: 51400ms, crash: holder, unseen: 2m}
  - {at: 51800ms, crash: holder, unseen: 2m}
  - {at: 52200ms, crash: holder, unseen: 2m}
  - {at: 53s, for: 13s, pause: holder, unseen: 1s}
  # Once a night, it isn't a robot.
  - {at: fault 1 + 29s, pause: r1, unseen: 10s, if: ledger, page: 1s, say: Bills are piling up. The robots swear it isn't them this time.}
  - {at: fault 1 + 9s, pause: r1, unseen: 10s, if: hung, page: 1s, say: Bills are piling up. The robots swear it isn't them this time.}
  - {at: 54s, transfer: n1, unseen: 2m, if: leader}
  - {at: 56s, slow: n1, factor: 100, unseen: 10s, if: leader, page: 1s, say: Bills are piling up. The robots swear it isn't them this time.}
  - {at: 54s, transfer: n2, unseen: 2m, if: successor}
  - {at: 56s, slow: n2, factor: 100, unseen: 10s, if: successor, page: 1s, say: Bills are piling up. The robots swear it isn't them this time.}
pages:
  - {at: fault 1 + 4100ms, if: ledger, say: "The robot just woke up. Every nap will be that long for now. Some robots die instead."}
  - {at: fault 1 + 6100ms, if: hung, say: "The robot just woke up. Every nap will be that long for now. Some robots die instead."}
  - {at: fault 1 + 9100ms, if: leader, say: "The robot just woke up. Every nap will be that long for now. Some robots die instead."}
  - {at: fault 1 + 11100ms, if: successor, say: "The robot just woke up. Every nap will be that long for now. Some robots die instead."}
  - {at: 44s, say: "The lock service has been counting up since its reboot. Robot patch at 0:50: more deaths, and naps of any length."}

moves: {budget: 4, refill: 5s, allow: [probe, tune, fence, transfer, restart, drain], knobs: [ttl, fencing, lock-delay], from: page}

score:
  uptime: 52%
  truth: 99%
  prices: {double-execution: 12}
  stars: [630, 810]

show: {details: [knobs, attention, load]}

plays:
  - {name: idle, expect: [outcome is lost]}
  - {name: a longer lease, moves: [page 2 + 4s tune ttl 15s], expect: [outcome is lost]}
  - {name: a pause after each lease, moves: [page 2 + 4s tune lock-delay 10s], expect: [outcome is lost]}
  - name: tempting, a shorter lease for those who wait
    moves: [page 1 + 4s tune ttl 1s]
    expect: [outcome is lost, counts.double-execution >= 1]
  - {name: shoot the lock service, moves: [page 1 + 4s fence n1], expect: [outcome is lost]}
  - name: tokens from a service that lost count
    moves: [page 1 + 0s tune fencing on, page 1 + 0s tune ttl 300ms, page 4 + 1s restart r1]
    expect: [stars is 2, truth is 100%]
  - name: no more tokens, and still a short lease
    moves: [page 1 + 0s tune fencing on, page 1 + 0s tune ttl 300ms, page 3 + 1s tune fencing off, page 4 + 1s restart r1]
    expect: [outcome is lost, counts.double-execution >= 2]
  - name: a long lease all night and no tokens
    moves: [page 1 + 0s tune ttl 15s, page 4 + 1s restart r1]
    expect: [stars < 3]
  - name: a lease of twenty seconds, to be safe
    moves: [page 3 + 0s tune ttl 20s, page 4 + 1s restart r1, 49s tune fencing on, 49s tune ttl 300ms]
    expect: [stars is 2, truth is 100%]
  - name: the right lease, and never tokens again
    moves: [page 1 + 0s tune ttl 5s, page 4 + 1s restart r1]
    expect: [outcome is lost, counts.double-execution is 1]
  - name: a new leader for a hung ledger
    cause: hung
    moves: [page 1 + 0s tune fencing on, page 1 + 0s tune ttl 300ms, page 3 + 1s transfer n2]
    expect: [outcome is lost]
  - name: reference
    moves:
      - page 1 + 0s tune fencing on
      - page 1 + 0s tune ttl 300ms
      - page 3 + 0s probe r1 if hung
      - page 3 + 1s restart r1 if hung
      - page 3 + 0s tune fencing off if ledger or leader or successor
      - page 3 + 0s tune ttl 5s if ledger
      - page 3 + 0s tune ttl 10s if leader
      - page 3 + 0s tune ttl 12s if successor
      - page 4 + 0s tune fencing off if hung
      - page 4 + 0s tune ttl 7s if hung
      - page 4 + 0s probe r1 if ledger
      - page 4 + 1s restart r1 if ledger
      - 49s tune fencing on
      - 49s tune ttl 300ms
      - page 5 + 0s probe n1 if leader
      - page 5 + 0s probe n2 if successor
      - page 5 + 1s transfer n3 if leader or successor
    expect: [stars is 3, truth is 100%]
  - name: best known
    strategy: raft
    moves:
      - page 1 + 0s tune fencing on
      - page 1 + 0s tune ttl 100ms
      - page 2 + 400ms tune fencing off
      - page 3 + 0s probe r1 if hung
      - page 3 + 1s restart r1 if hung
      - page 3 + 0s tune ttl 5s if ledger
      - page 3 + 0s tune ttl 10s if leader
      - page 3 + 0s tune ttl 12s if successor
      - page 4 + 0s tune ttl 7s if hung
      - page 4 + 0s probe r1 if ledger
      - page 4 + 1s restart r1 if ledger
      - 49s tune fencing on
      - 49s tune ttl 300ms
      - page 5 + 0s probe n1 if leader
      - page 5 + 0s probe n2 if successor
      - page 5 + 1s transfer n3 if leader or successor
    expect: [stars is 3]
lesson: {without: [tune]}

hints:
  - >-
    A short lease expires while its robot naps. A long one keeps everyone waiting on a dead robot. Who else could tell
    an old key from a new one? And time the first nap: it starts and ends with a page.
  - >-
    After the reboot, tokens start over at 1. If you stop checking them, the lease has to outlast a nap, but not by
    much. Every job adds one to a token, so when will the new ones pass the old? If all work stops, probe the leader
    or the ledger.
  - >
    `tune fencing on`, `tune ttl 300ms`. After the reboot, `tune fencing off` and set the ttl to one nap plus a second.
    Just before the patch, go back to fencing and 300 ms. Hung ledger: `restart r1`. Slow leader: `transfer n3`.

debrief:
  aha: >
    No lock service can stop a worker that doesn't know its time is up. The ledger can, because it's seen the newer
    token, and that makes short leases safe. But tokens have to keep going up. Without fsync, a reboot resets them, and
    the ledger rejects everyone. With fencing off, you're betting on time again: the lease has to outlast a nap, and
    every extra second is a second of waiting on each dead robot. But you only need that bet until the new tokens pass
    the old ones, roughly when the ledger's job count has doubled.
  ask: >-
    Which of your jobs run under a lock? What would the resource behind it do with a write that shows up a minute late?
  sources:
    - "Burrows 2006: The Chubby lock service for loosely-coupled distributed systems, on sequencers and lock-delay"
    - "Kleppmann 2016: How to do distributed locking"
    - "Jepsen 2020: etcd 3.4.3, on locks that do not exclude"
