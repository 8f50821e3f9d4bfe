# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: shoot-the-other-node
title: Shoot the Other Node
act: 1
number: 5
teaches: Two machines that cannot see each other cannot know which of them is alive.
story: >
  Two file servers share a server room; n1 does the work. Each watches the other with one rule: if it goes silent for a
  moment, take over. The rule has never been needed. A third machine, w, stores nothing. What could go wrong between
  friends?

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
    say: Each reports the other dead, again. The cleaner is still in the room.
  - {at: fault 1 + 52s..55s, crash: primary, disk: wipe, say: "There is smoke in the server room, and the fans have gone quiet."}

moves: {budget: 6, allow: [fence, promote, tune], knobs: [detect, fencing, witness-vote], from: page}

score:
  uptime: 80%
  truth: 96%
  prices: {stale-read: 0.5, lost-write: 2, diverged-write: 1}
  stars: [700, 800]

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
    moves: [page 1 + 4s promote n1, page 1 + 5s tune witness-vote on]
    expect: [stars is 3, page 2 + 8s primary is n1, page 3 + 8s primary is n2]
lesson: {without: [promote, tune]}

hints:
  - Both claim to be primary. Which one are the customers using, and which has their files?
  - >
    As far as the machines are concerned, the last one promoted wins. But what would keep the other from doing it again?
    Shooting one is quick; who is left when the next one dies?
  - >-
    `promote n1`, which has everything. Then `tune witness-vote on`: w hears both, and says no as long as it can hear
    the primary.

debrief:
  aha: >
    With two votes a tie looks the same from both sides, and each was right to think itself alone. A third machine that
    stores nothing can tell a cut cable from a dead machine, if you give it a vote: no while it hears the primary, yes
    when there is smoke.
  ask: Which of your pairs can declare each other dead, and who do they ask first?
  sources:
    - "GitHub 2012: incident of December 22, pairs of file servers that shot each other after 90 seconds of silence"
    - "Abraham 2019: with two servers and one omission fault nobody can agree (decentralizedthoughts.github.io)"
