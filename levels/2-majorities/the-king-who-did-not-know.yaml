# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: the-king-who-did-not-know
title: The King Who Did Not Know
act: 2
number: 3
teaches: >
  A deposed leader is always the last to know. It can safely respond on its own only while no one can replace it.
story: >
  A service directory spans three zones, with one leader and 20 ms per lookup. The switches are cheap, and they
  overheat. Your SLA promises a response to three out of five requests, and most requests are reads. Customers move
  between zones, so check where they are tonight. The dashboard says 100%. But what's it counting?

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
    clients: {a: {0s: 12/s, 36s: 2/s}, b: {0s: 12/s, 36s: 34/s}, c: {0s: 12/s, 36s: 2/s}}
  last:
    was: n2 and n3 couldn't even reach each other. No one could replace n1, so its responses were correct.
    third-star: 850
    clients: {a: {0s: 40/s, 36s: 2/s}, b: 1/s, c: {0s: 1/s, 36s: 36/s}}
  deaf:
    was: n1 could send heartbeats but not receive. It couldn't commit anything, and no one ran against it.
    third-star: 865
    clients: {a: 3/s, b: {0s: 16/s, 36s: 2/s}, c: {0s: 16/s, 36s: 32/s}}
  spare:
    was: n1 was replaced, then came back on a slow spare switch. Most customers were in its zone.
    third-star: 810
    clients: {a: {0s: 10/s, 22s: 46/s}, b: {0s: 13/s, 22s: 3/s}, c: {0s: 13/s, 22s: 2/s}}

faults:
  - at: 8s..13s
    for: 12s
    cut: leader | *
    unseen: 10s
    if: spare
    say: A switch just died. The dashboard says n1 is still the leader.
  - {at: fault 1 + 0s, for: 24s, cut: leader | *, unseen: 10s, if: deposed, say: A switch just died. The dashboard says n1 is still the leader.}
  - {at: fault 1 + 35s, for: 8s, cut: n2 | *, if: deposed, say: The switch is out of the rack. Someone's looking for a screwdriver.}
  - {at: fault 1 + 35s, for: 8s, cut: n3 | *, if: last or deaf, say: The switch is out of the rack. Someone's looking for a screwdriver.}
  - {at: fault 1 + 35s, for: 8s, cut: n1 | *, if: spare, say: The switch is out of the rack. Someone's looking for a screwdriver.}
  - {at: fault 1 + 0s, for: 27s, cut: n1 | n2 | n3, unseen: 10s, if: last, say: A switch just died. The dashboard says n1 is still the leader.}
  - {at: fault 1 + 0s, for: 27s, cut: "* -/> n1", unseen: 10s, if: deaf, say: A switch just died. The dashboard says n1 is still the leader.}
  - {at: fault 1 + 13s, for: 22s, link: n1 <-> *, delay: 15ms, unseen: 10s, if: spare, say: Zone a is back on a spare switch. Its customers say everything is slow.}
pages:
  - {at: fault 1 + 30s, if: deposed, say: "All clear, but the switch in zone b is smoking. In 5 s it gets swapped, which cuts n2 off for 8 s."}
  - {at: fault 1 + 30s, if: last or deaf, say: "All clear, but the switch in zone c is smoking. In 5 s it gets swapped, which cuts n3 off for 8 s."}
  - {at: fault 1 + 30s, if: spare, say: "Now the spare switch in zone a is smoking. In 5 s it gets swapped, which cuts n1 off for 8 s."}

moves: {budget: 3, refill: 12s, allow: [probe, tune, transfer], knobs: [election-timeout, check-quorum, reads], from: page}

score:
  uptime: 60%
  truth: 97.3%
  prices: {stale-read: 0.4, lost-write: 8}
  stars: [700, 803]

plays:
  - {name: idle, strategy: raft, expect: [outcome is lost, uptime >= 85%, counts.stale-read >= 120]}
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
    expect: [stars is 2]
  - {name: a lease that nobody can renew, strategy: raft, cause: last, moves: [page 1 + 3s tune reads lease], expect: [outcome is lost]}
  - {name: a deaf king with a lease, strategy: raft, cause: deaf, moves: [page 1 + 3s tune reads lease], expect: [outcome is lost]}
  - name: the throne out of harm's way, and the crowd left behind
    strategy: raft
    moves: [page 1 + 0s tune reads lease, page 2 + 0s transfer n1]
    expect: [stars is 2]
  - name: reference
    strategy: raft
    moves:
      - page 1 + 0s probe n1
      - page 1 + 1s tune reads lease if deposed or spare
      - page 1 + 1s tune check-quorum on if deaf
      - page 2 + 0s transfer n2 if deposed
      - page 2 + 0s transfer n3 if last or deaf
      - page 2 + 1s tune election-timeout 10s if deposed or last or deaf
      - page 2 + 1s transfer n1 if spare
      - page 3 + 1s tune election-timeout 10s if spare
    expect: [stars is 3, uptime < 95%]
lesson: {without: [tune]}

hints:
  - Count the crowns. Has n1 been replaced? Could it be? A probe shows which way messages are still flowing.
  - >
    Nobody tells a leader it's been replaced. It could check with a majority before every response, but not in 20 ms.
    Later, you'll know which machine gets cut off, and for how long. Where's the crowd? How long does a lease last?
  - >
    Two crowns: `tune reads lease`. n1 is just deaf: `tune check-quorum on`. All three isolated: wait. If zone a
    slows down: `transfer n1`. Before the swap, `transfer` to the crowd's zone and `tune election-timeout 10s`.

debrief:
  aha: >
    The dashboard was greenest where the responses were worst. Writes were safe all along because they need a majority.
    Once the leader can be replaced, reads need a majority too: either every time, which costs a round trip, or in
    advance, with a lease that expires. A long lease lets a leader that's cut off keep serving reads, but nobody can
    replace it until the lease expires.
  ask: Which of your dashboards would turn red if every response were a day old?
  sources:
    - "Ongaro 2014: Consensus, bridging theory and practice, section 6.4, on reads that bypass the log"
    - "Kingsbury 2014: Jepsen on etcd and Consul, and what a leader that was replaced answers"
    - "Consul documentation: consistency modes default, consistent and stale"
