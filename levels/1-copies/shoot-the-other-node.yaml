# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: shoot-the-other-node
title: Shoot the Other Node
act: 1
number: 5
teaches: When two machines lose contact, neither can tell whether the other is alive.
story: >
  Two file servers share a room, and n1 does the work. They follow one rule: if the other goes quiet, take over. A third
  machine, the witness w, stores nothing. What's a little failover between friends?

cluster:
  regions:
    hall: {nodes: n1 n2 w, clients: 14/s}
  rtt: {inside: 2ms}
  witness: [w]
  monitor: {sites: [n1, n2], quorum: 1, auto: on, detect: 1500ms}

strategies:
  pb-async: {is: primary-backup, primary: n1, replication: async}
  pb-semi: {is: primary-backup, primary: n1, replication: semi-sync}

workload: {kind: register, keys: fresh, reads: 50%, retry: 1}
deadline: 300ms
duration: 80s
seed: SMOKE

faults:
  - at: 8s..13s
    for: 15s
    cut: n1 -/- n2
    say: n1 reports that n2 is dead. n2 reports that n1 is dead.
  - at: fault 1 + 29s..31s
    for: 13s
    cut: n1 -/- n2
    say: They've declared each other dead again. The janitor is still in the room.
  - {at: fault 1 + 52s..55s, crash: primary, disk: wipe, say: "There's smoke in the server room, and the fans have stopped."}

moves: {budget: 6, allow: [fence, promote, tune], knobs: [detect, fencing, witness-vote], from: page}

score:
  uptime: 80%
  truth: 96%
  prices: {stale-read: 0.5, lost-write: 2, diverged-write: 1}
  stars: [700, 800]

show: {details: [terms, attention]}

plays:
  - {name: idle, strategy: pb-async, expect: [outcome is lost, uptime >= 85%, counts.diverged-write >= 80]}
  - {name: idle in step, strategy: pb-semi, expect: [outcome is lost, truth is 100%]}
  - {name: "tempting, shoot the one who was replaced", strategy: pb-async, moves: [page 1 + 4s fence n1], expect: [outcome is lost]}
  - {name: shoot the one who took over, strategy: pb-async, moves: [page 1 + 4s fence n2], expect: [outcome is lost]}
  - {name: put right once, strategy: pb-async, moves: [page 1 + 4s promote n1], expect: [outcome is lost]}
  - name: put right by hand each time
    strategy: pb-async
    moves: [page 1 + 4s promote n1, page 2 + 4s promote n1]
    expect: [stars is 3]
  - name: a more patient rule
    strategy: pb-async
    moves: [page 1 + 4s promote n1, page 1 + 5s tune detect 1m]
    expect: [outcome is won, stars < 3, "page 3 + 8s served(hall, 2s) is 0%"]
  - name: reference
    strategy: pb-async
    moves: [page 1 + 3s promote n1, page 1 + 4s tune witness-vote on]
    expect: [stars is 3, page 2 + 8s primary is n1, page 3 + 8s primary is n2]
  - name: best known
    strategy: pb-async
    moves:
      - page 1 + 0s tune fencing off
      - page 1 + 4s promote n1
      - page 2 + 4s promote n1
    expect: [stars is 3]
  - {name: best pb-semi, strategy: pb-semi, moves: [page 1 + 4s promote n1, page 2 + 4s promote n1], expect: [outcome is lost]}
lesson: {without: [promote, tune]}

hints:
  - Both claim to be primary. Which one are the customers using, and which has their files?
  - >
    As far as the machines are concerned, the last one promoted wins. But what stops the other from trying again?
    Shooting one is a quick fix, but what if the survivor dies?
  - >-
    `promote n1`, which has all the data. Then `tune witness-vote on`: w sees both and votes no as long as it can reach
    the primary.

debrief:
  aha: >
    With only two votes, a tie looks the same from both sides, so each server had good reason to think it was alone. A
    third machine can tell a cut cable from a dead server without storing a thing. Give it a vote, and it says no to
    failover until there's smoke.
  ask: Which of your failover pairs can declare each other dead? Who do they ask first?
  sources:
    - "GitHub 2012: the December 22 outage, when paired file servers shot each other after 90 seconds of silence"
    - "Abraham 2019: with two servers and one omission fault nobody can agree (decentralizedthoughts.github.io)"
