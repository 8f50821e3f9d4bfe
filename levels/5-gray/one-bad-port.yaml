# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: one-bad-port
title: One Bad Port
act: 5
number: 1
teaches: >
  A majority can be up and still fail to elect a leader. Pre-vote keeps a node that can't win from disrupting the rest.
  Check-quorum forces out a leader that can't lead. Each covers the other's blind spot.
story: >
  Five machines hold the config for everything else. A port on their switch fails, but only partly. Traffic still gets
  through, and all five lights are green, yet nobody can get their config. Who do you blame when nothing
  is down?

cluster:
  regions:
    dc: {nodes: n1 n2 n3 n4 n5, clients: 14/s}
  rtt: {inside: 2ms}

strategies:
  raft: {leader: n3, pre-vote: off, check-quorum: off}

workload: {kind: config, read: 60%, write: 20%, cas: 20%, keys: 20}
deadline: {read: 100ms, write: 200ms}
duration: 86s
seed: PORT

causes:
  flapping:
    was: "n4 kept calling elections it couldn't win. Later, it could only reach n2."
    third-star: 875
  deaf:
    was: "n3 could send heartbeats but not receive. Later, n4 was on a slow port."
    third-star: 875
  slow: {was: "n3 was leader on a slow port. Later, n4 could only reach n2."}
  restless:
    was: "n1 kept calling elections it couldn't win. Later, n4 was on a slow port."
    third-star: 910

faults:
  - at: 11s..14s
    for: 40s
    cut: "n4 -/- [n1 n3 n5]"
    flap: {down: 6s, every: 7s}
    unseen: 16s
    if: flapping
    page: 6s  # by then a few leaders have come and gone
    say: Config is arriving late or not at all, but all five lights are green.
  - {at: fault 1 + 0s, for: 40s, cut: "n5 -/- [n1 n2]", unseen: 16s, if: flapping, page: 6s}
  - {at: fault 1 + 42s, transfer: n4, say: The port has been replaced. The maintenance crew is trying to make n4 the leader.}
  - {at: fault 1 + 45s, for: 28s, cut: "n4 -/- [n1 n3]", unseen: 12s, if: flapping or slow, say: The complaints are back. So much for the new port.}
  - {at: fault 1 + 45s, for: 28s, crash: n5, unseen: 12s, if: flapping or slow}
  - {at: fault 1 + 5500ms, for: 35s, cut: "* -/> n3", unseen: 12s, if: deaf, page: 500ms, say: "Config is arriving late or not at all, but all five lights are green."}
  - {at: fault 1 + 5500ms, for: 36s, link: "n3 <-> *", delay: 70ms, unseen: 12s, if: slow, page: 500ms, say: "Config is arriving late or not at all, but all five lights are green."}
  - {at: fault 1 + 2s, for: 38s, cut: "n1 | *", flap: {down: 4s, every: 5s}, unseen: 14s, if: restless, page: 4s, say: "Config is arriving late or not at all, but all five lights are green."}
  - {at: fault 1 + 45s, link: "n4 <-> *", delay: 70ms, unseen: 12s, if: deaf or restless, page: 500ms, say: The complaints are back. So much for the new port.}

moves: {budget: 2, refill: 14s, allow: [probe, tune, transfer, drain], knobs: [pre-vote, check-quorum, election-timeout], from: page}

score:
  uptime: 76.3%
  prices: {stale-read: 3, lost-write: 10}
  stars: [730, 865]

plays:
  - {name: idle, expect: [outcome is lost, truth is 100%, uptime.ceilings.majority >= 99%]}
  - name: only pre-vote
    moves: [page 1 + 4s tune pre-vote on]
    expect: [outcome is lost, "page 1 + 30s served(dc, 15s) >= 99%", "page 3 + 25s served(dc, 12s) < 5%"]
  - {name: only check-quorum, moves: [page 1 + 4s tune check-quorum on], expect: [stars < 3]}
  - {name: more patience, moves: [page 1 + 4s tune election-timeout 5s], expect: [outcome is lost]}
  - {name: "tempting, somebody else", moves: [page 1 + 4s transfer n2], expect: [outcome is lost]}
  - {name: only move the customers, moves: [page 1 + 4s drain n4], expect: [outcome is lost]}
  - name: one hole at a time
    moves: [page 1 + 4s tune pre-vote on, page 3 + 2s tune check-quorum on]
    expect: [stars is 2]
  - name: both knobs against a slow port
    cause: slow
    moves: [page 1 + 4s tune pre-vote on, page 1 + 5s tune check-quorum on]
    expect: [stars < 3]
  - {name: pre-vote against a deaf leader, cause: deaf, moves: [page 1 + 4s tune pre-vote on], expect: [outcome is lost]}
  - name: reference
    moves:
      - page 1 + 0s tune pre-vote on if flapping or restless
      - page 1 + 0s tune check-quorum on if deaf
      - page 1 + 0s transfer n1 if slow
      - page 1 + 1s drain n1 if restless
      - page 1 + 1s drain n3 if deaf or slow
      - page 1 + 18s tune check-quorum on if flapping or slow
      - page 3 + 1s transfer n2 if deaf or restless
      - page 3 + 1s drain n4 if deaf or restless
    expect: [stars is 3, "page 3 + 25s served(dc, 12s) >= 99%"]
lesson: {without: [tune]}

hints:
  - Watch the terms. If they're climbing, who keeps calling elections, and can it win? If not, look at the leader's links.
  - >-
    A leader that can't hear a majority doesn't answer. A slow one answers late. Read the symptoms and you can skip the
    probe, which leaves you a move for the customers stuck on the bad port.
  - >
    Terms climbing: `tune pre-vote on`. No answers: `tune check-quorum on`. Late answers: hand off, e.g., `transfer n2`.
    Then drain the bad node. During the lull, turn on check-quorum if it's still off.

debrief:
  aha: >
    A majority was up all night, and it wasn't enough. A half-deaf node keeps deposing leaders, and a half-deaf leader
    blocks elections. There's a knob for each. But a leader that's just slow passes every check, so you have to replace
    it yourself. Half dead is worse than dead.
  ask: Do your elections check who a machine can reach, or just that it's alive?
  sources:
    - "Cloudflare 2020: A Byzantine failure in the real world, on a partial switch failure and a leaderless etcd"
    - "Howard and Abraham 2020: Raft does not guarantee liveness in the face of network faults (decentralizedthoughts.github.io)"
    - "Ongaro 2014: Consensus, bridging theory and practice, sections 6.2 and 9.6"
