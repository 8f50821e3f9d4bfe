# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: the-king-who-did-not-know
title: The King Who Did Not Know
act: 2
number: 3
teaches: >
  A deposed leader is always the last to know. It can safely respond on its own only while no one can replace it.
story: >
  A service directory spans three zones, with one leader and 20 ms per lookup. The switches are cheap, and whichever one
  serves the leader tends to overheat. Your SLA promises a response to three out of five requests. Customers move between
  zones, so check where they are tonight. The dashboard says 100%. But what's it counting?

cluster:
  regions:
    a: {nodes: n1, clients: 12/s}
    b: {nodes: n2, clients: 12/s}
    c: {nodes: n3, clients: 12/s}
  rtt: {inside: 2ms, a~b: 12ms, a~c: 14ms, b~c: 10ms}
  jitter: 10%

strategies:
  raft: {leader: n1, election-timeout: 400ms, reads: local, check-quorum: off}  # whoever leads answers, and asks nobody whether it still does

workload: {kind: config, reads: 85%, keys: 5}
deadline: {read: 20ms, write: 150ms}
duration: 61s
seed: KING

causes:
  deposed:
    was: n1 was cut off and replaced, but it kept responding.
    clients: {a: {0s: 12/s, 36s: 2/s}, b: {0s: 12/s, 36s: 17/s}, c: {0s: 12/s, 36s: 17/s}}
  last:
    was: n2 and n3 couldn't even reach each other. No one could replace n1, so its responses were correct.
    third-star: 890
    clients: {a: {0s: 40/s, 40s: 22/s}, b: {0s: 1/s, 38s: 10/s}, c: 1/s}
  deaf:
    was: n1 could send heartbeats but not receive. It couldn't commit anything, and no one ran against it.
    third-star: 880
    clients: {a: 3/s, b: 16/s, c: 16/s}
  spare:
    was: n1 was replaced, then came back on a slow spare switch. Most customers were in its zone.
    clients: {a: {0s: 10/s, 22s: 33/s}, b: {0s: 13/s, 22s: 3/s}, c: {0s: 13/s, 22s: 2/s}}

faults:
  - at: 8s..13s
    for: 12s
    cut: leader | *
    unseen: 10s
    if: spare
    say: A switch just died. The dashboard says n1 is still the leader.
  - {at: fault 1 + 0s, for: 24s, cut: leader | *, unseen: 10s, if: deposed, say: A switch just died. The dashboard says n1 is still the leader.}
  - {at: fault 1 + 34s, for: 13s, cut: leader | *, unseen: 8s, say: There goes another switch. Someone's out buying fans.}
  - {at: fault 1 + 0s, for: 27s, cut: n1 | n2 | n3, unseen: 10s, if: last, say: A switch just died. The dashboard says n1 is still the leader.}
  - {at: fault 1 + 0s, for: 27s, cut: "* -/> n1", unseen: 10s, if: deaf, say: A switch just died. The dashboard says n1 is still the leader.}
  - {at: fault 1 + 13s, for: 16s, link: n1 <-> *, delay: 15ms, unseen: 10s, if: spare, say: Zone a is back on a spare switch. Its customers say everything is slow.}
pages:
  - {at: fault 1 + 30s, say: "All switches are back up, and the complaints have stopped. One fan is getting louder."}

moves: {budget: 3, refill: 12s, allow: [probe, tune, transfer], knobs: [election-timeout, check-quorum, reads], from: page}

score:
  uptime: 60%
  truth: 97.3%
  prices: {stale-read: 0.4, lost-write: 8}
  stars: [700, 825]

plays:
  - {name: idle, strategy: raft, expect: [outcome is lost, uptime >= 95%, counts.stale-read >= 120]}
  - name: "tempting, never stale again"
    strategy: raft
    moves: [page 1 + 3s tune reads index]
    expect: [outcome is lost, truth >= 99%, uptime < 60%]
  - name: a quicker election
    strategy: raft
    moves: [page 1 + 4s tune election-timeout 100ms]
    expect: [outcome is lost]
  - name: a king who counts his subjects
    strategy: raft
    moves: [page 1 + 1s tune check-quorum on, page 2 + 0s transfer n1]
    expect: [stars is 3]
  - {name: a lease that nobody can renew, strategy: raft, cause: last, moves: [page 1 + 3s tune reads lease], expect: [outcome is lost]}
  - {name: a deaf king with a lease, strategy: raft, cause: deaf, moves: [page 1 + 3s tune reads lease], expect: [outcome is lost]}
  - name: right answers, and the throne among the crowd
    strategy: raft
    moves: [page 1 + 0s tune reads lease]
    expect: [stars is 2]
  - name: reference
    strategy: raft
    moves:
      - page 1 + 0s probe n1
      - page 1 + 1s tune reads lease if deposed or spare
      - page 1 + 1s tune check-quorum on if deaf
      - page 2 + 0s tune reads lease if last
      - page 2 + 0s transfer n1 if deposed or deaf
      - page 2 + 0s transfer n3 if last
      - page 2 + 1s transfer n1 if spare
      - page 3 + 0s transfer n3 if spare
    expect: [stars is 3, uptime < 95%]
lesson: {without: [tune]}

hints:
  - Count the crowns. Has n1 been replaced? Could it be? A probe shows which direction messages are still flowing.
  - >
    Nobody tells a leader it's been replaced. It could check with a majority before every response, but not in 20 ms.
    And the next switch to die will be the leader's: whose customers can you best afford to lose?
  - >
    Two crowns: `tune reads lease`. n1 is just deaf: `tune check-quorum on`. All three isolated: wait. In the lull,
    `transfer` to the emptiest zone. If zone a slows down before that: `transfer n1`.

debrief:
  aha: >
    The dashboard was greenest where the responses were worst. Writes were safe all along because they need a majority.
    Once the leader can be replaced, reads need one too: either every time, which costs a round trip, or in advance,
    with a lease that expires. Being right cost you uptime.
  ask: Which of your dashboards would turn red if every response were a day old?
  sources:
    - "Ongaro 2014: Consensus, bridging theory and practice, section 6.4, on reads that bypass the log"
    - "Kingsbury 2014: Jepsen on etcd and Consul, and what a leader that was replaced answers"
    - "Consul documentation: consistency modes default, consistent and stale"
