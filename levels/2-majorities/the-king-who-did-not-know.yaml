# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: the-king-who-did-not-know
title: The King Who Did Not Know
act: 2
number: 3
teaches: >
  A deposed leader is always the last to know. It can safely respond on its own only while no one can replace it.
story: >
  A service directory spans three zones, with one leader and 20 ms per lookup. The leader runs hot, and whatever
  overheats acts up. Customers mostly read, and move between zones. The dashboard is green. But what's it counting?

cluster:
  regions:
    a: {nodes: n1, clients: 12/s}
    b: {nodes: n2, clients: 12/s}
    c: {nodes: n3, clients: 12/s}
  rtt: {inside: 2ms, a~b: 12ms, a~c: 14ms, b~c: 10ms}
  jitter: 10%

strategies:
  raft: {leader: n1, election-timeout: 1s, reads: local, check-quorum: off}  # whoever leads answers, and asks nobody whether it still does

workload: {kind: config, reads: 85%, keys: 5}
deadline: {read: 20ms, write: 150ms}
duration: 53s
seed: KING

causes:
  deposed:
    was: n1 was cut off and replaced, but it kept responding. Then it overheated, and a slow clock stretches a lease.
    third-star: 837
    clients: {a: {0s: 3/s, 11s: 18/s, 22s: 60/s, 34s: 32/s}, b: {0s: 12/s, 22s: 3/s, 34s: 24/s}, c: {0s: 12/s, 22s: 3/s, 34s: 24/s}}
  last:
    was: All three were isolated, so no one could replace n1, and its responses were correct. Later, the leader died.
    third-star: 875
    clients: {a: {0s: 40/s, 22s: 3/s, 34s: 62/s}, b: {0s: 1/s, 22s: 60/s, 34s: 4/s}, c: {0s: 1/s, 34s: 6/s}}
  deaf:
    was: n1 could send heartbeats but not receive, so no one ran against it. Then n3 overheated, and its clock ran slow.
    third-star: 837
    clients: {a: {0s: 3/s, 34s: 24/s}, b: {0s: 14/s, 22s: 3/s, 34s: 24/s}, c: {0s: 14/s, 22s: 60/s, 34s: 32/s}}
  dead:
    was: n1 was cut off and replaced, but it kept responding. The clocks were fine, but whichever machine led died of the heat.
    clients: {a: {0s: 3/s, 11s: 17/s, 22s: 60/s, 34s: 6/s}, b: {0s: 12/s, 22s: 3/s, 34s: 30/s}, c: {0s: 12/s, 22s: 3/s, 34s: 30/s}}

faults:
  - {at: 5s..7s, for: 15s, cut: leader | *, unseen: 10s, if: deposed or dead, say: A switch just died. The dashboard says n1 is still the leader.}
  - {at: fault 1 + 0s, for: 15s, cut: n1 | n2 | n3, unseen: 10s, if: last, say: A switch just died. The dashboard says n1 is still the leader.}
  - {at: fault 1 + 0s, for: 21s, cut: "* -/> n1", unseen: 10s, if: deaf, say: A switch just died. The dashboard says n1 is still the leader.}
  - {at: fault 1 + 21s, for: 6s, cut: n1 | *, if: deposed or dead, say: The switch is out of the rack. Someone's looking for a screwdriver.}
  - {at: fault 1 + 21s, for: 6s, cut: n2 | *, if: last, say: The switch is out of the rack. Someone's looking for a screwdriver.}
  - {at: fault 1 + 21s, for: 6s, cut: n3 | *, if: deaf, say: The switch is out of the rack. Someone's looking for a screwdriver.}
  - {at: fault 1 + 17s, clock: n1, drift: -80%, unseen: 22s, if: deposed}
  - {at: fault 1 + 17s, clock: n3, drift: -80%, unseen: 22s, if: deaf}
  - {at: fault 1 + 33s, for: 6s, cut: n1 | *, unseen: 6s, if: deposed}
  - {at: fault 1 + 33s, for: 6s, cut: n3 | *, unseen: 6s, if: deaf}
  - {at: fault 1 + 33s, crash: leader, unseen: 6s, if: last or dead}
pages:
  - {at: fault 1 + 18s, if: deposed or dead, say: "Now the rack in zone a is baking. In 3 s its switch gets swapped, which cuts n1 off for 6 s."}
  - {at: fault 1 + 18s, if: last, say: "Now the rack in zone b is baking. In 3 s its switch gets swapped, which cuts n2 off for 6 s."}
  - {at: fault 1 + 18s, if: deaf, say: "Now the rack in zone c is baking. In 3 s its switch gets swapped, which cuts n3 off for 6 s."}
  - {at: fault 1 + 37s, say: Something else just gave out in the heat. Is anyone in charge?}

moves: {budget: 3, refill: 8s, allow: [probe, tune, transfer], knobs: [election-timeout, check-quorum, reads], from: page}

score:
  uptime: 60%
  truth: 97.5%
  prices: {stale-read: 0.6, new-old-inversion: 0.6, lost-write: 8}
  stars: [700, 825]

show: {details: [terms, attention, load]}

plays:
  - {name: idle, strategy: raft, expect: [outcome is lost, counts.stale-read >= 120]}
  - {name: "tempting, never stale again", strategy: raft, moves: [page 1 + 3s tune reads index], expect: [outcome is lost, uptime < 60%]}
  - {name: a quicker election, strategy: raft, moves: [page 1 + 4s tune election-timeout 100ms], expect: [outcome is lost]}
  - {name: a lease that nobody can renew, strategy: raft, cause: last, moves: [page 1 + 3s tune reads lease], expect: [outcome is lost]}
  - {name: a deaf king with a lease, strategy: raft, cause: deaf, moves: [page 1 + 3s tune reads lease], expect: [outcome is lost]}
  - {name: the crowd left behind, strategy: raft, moves: [page 1 + 1s tune check-quorum on], expect: [stars is 2]}
  - name: a long timeout, taken back when the pager rings
    strategy: raft
    cause: last
    moves: [page 2 + 0s transfer n2, page 2 + 1s tune election-timeout 10s, page 4 + 0s tune election-timeout 400ms]
    expect: [stars is 2]
  - name: a lease on a slow clock
    strategy: raft
    moves: [page 1 + 1s tune reads lease, page 2 + 0s transfer n1, page 2 + 1s tune election-timeout 10s, page 3 + 6s tune election-timeout 1s]
    expect: [outcome is won, stars < 3, counts.stale-read >= 40]
  - name: reference
    strategy: raft
    moves:
      - page 1 + 0s probe n1
      - page 1 + 1s tune reads lease if deposed or dead
      - page 1 + 1s tune check-quorum on if deaf
      - page 2 + 0s transfer n1 if deposed or dead
      - page 2 + 0s transfer n2 if last
      - page 2 + 0s transfer n3 if deaf
      - page 2 + 1s tune election-timeout 10s
      - page 3 + 0s probe n1 if deposed or dead
      - page 3 + 0s probe n2 if last
      - page 3 + 0s probe n3 if deaf
      - page 3 + 6s transfer n2 if deposed or deaf
      - page 3 + 6s tune election-timeout 400ms if last or dead
    expect: [stars is 3, uptime < 95%]
lesson: {without: [tune]}

hints:
  - >
    Has n1 been replaced? Could it be? A probe shows which way messages still flow. Two crowns: `tune reads lease`.
    n1 is just deaf: `tune check-quorum on`. All three isolated: wait.
  - >
    A leader that's cut off can serve reads until the election timeout is up. Before the swap, `transfer` to the
    crowd's zone and `tune election-timeout 10s`. What does that cost once the swap is over?
  - >
    `probe` the hot machine during the swap, and act as soon as it's back. Slow clock: `transfer` away, since its lease
    runs long. Good clock: `tune election-timeout 400ms`, so a dead leader is replaced fast.

debrief:
  aha: >
    A leader that's cut off can safely serve reads only while no one can replace it. A long election timeout buys that
    time, but it's also how long a dead leader goes unreplaced, so take it back before the next failure. And the leader
    measures that time on its own clock. If the clock runs slow, it's still responding after the others have moved on.
  ask: Which of your dashboards would turn red if every response were a day old?
  sources:
    - "Ongaro 2014: Consensus, bridging theory and practice, section 6.4, on reads that bypass the log"
    - "Kingsbury 2014: Jepsen on etcd and Consul, and what a leader that was replaced answers"
    - "Consul documentation: consistency modes default, consistent and stale"
