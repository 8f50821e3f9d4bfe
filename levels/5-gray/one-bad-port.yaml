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
  Five machines hold the config for everything else. A port on their switch fails, but only partly. All five lights are
  green, yet nobody can get their config. The crew is on its way, all elbows as usual. Who do you blame when nothing
  is down?

cluster:
  regions:
    dc: {nodes: n1 n2 n3 n4 n5, clients: {0s: 14/s, 59s: 30/s}}
  rtt: {inside: 2ms}

strategies:
  raft: {leader: n3, pre-vote: off, check-quorum: off}

workload: {kind: config, read: 60%, write: 20%, cas: 20%, keys: 20}
deadline: {read: 100ms, write: 200ms}
duration: 75s
seed: PORT

causes:
  flapping:
    was: "n4 kept calling elections it couldn't win. Then the crew knocked the n1-n3 link loose, so only n4 could lead."
    third-star: 880
    clients: {dc: {0s: 18/s, 59s: 30/s}}
  deaf:
    was: "n3 could send heartbeats but not receive. Then the crew knocked the n1-n4 link loose, so only n3 could lead."
  slow:
    was: "n3 was leader on a slow port. Then the crew knocked the n1-n4 link loose, so only n3 could lead."
    third-star: 915
  restless:
    was: "n1 kept calling elections it couldn't win. Then the crew knocked the n3-n4 link loose, so only n1 could lead."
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
  - {at: fault 1 + 5500ms, for: 35s, cut: "* -/> n3", unseen: 12s, if: deaf, page: 500ms, say: "Config is arriving late or not at all, but all five lights are green."}
  - {at: fault 1 + 5500ms, for: 35s, link: "n3 <-> *", delay: 70ms, unseen: 12s, if: slow, page: 500ms, say: "Config is arriving late or not at all, but all five lights are green."}
  - {at: fault 1 + 2s, for: 37s, cut: "n1 | *", flap: {down: 4s, every: 5s}, unseen: 14s, if: restless, page: 4s, say: "Config is arriving late or not at all, but all five lights are green."}
  - {at: fault 1 + 43s, transfer: n2, page: 2s, say: "The port has been replaced. In 5 s the crew unplugs n2 and n5 to tidy up. Three is still a majority."}
  - {at: fault 1 + 45100ms, cut: n1 -/- n3, unseen: 12s, if: flapping}  # between two followers, where nothing travels
  - {at: fault 1 + 45100ms, cut: n1 -/- n4, unseen: 12s, if: deaf or slow}
  - {at: fault 1 + 45100ms, cut: n3 -/- n4, unseen: 12s, if: restless}
  - {at: fault 1 + 50s, for: 10s, crash: [n2, n5], page: 10m}  # the last page has told of it

moves: {budget: 3, refill: 10s, allow: [probe, tune, transfer, drain], knobs: [pre-vote, check-quorum], from: page}

score:
  uptime: 80.5%
  prices: {stale-read: 3, lost-write: 10}
  stars: [730, 850]

plays:
  - {name: idle, expect: [outcome is lost, truth is 100%, uptime.ceilings.majority >= 99%]}
  - name: only pre-vote
    moves: [page 1 + 4s tune pre-vote on]
    expect: [stars < 3, "page 1 + 25s served(dc, 15s) >= 99%"]
  - {name: only check-quorum, moves: [page 1 + 4s tune check-quorum on], expect: [stars < 3]}
  - {name: "tempting, somebody else", moves: [page 1 + 4s transfer n2], expect: [outcome is lost]}
  - {name: only move the customers, moves: [page 1 + 4s drain n4], expect: [outcome is lost]}
  - name: a leader that has never been any trouble
    moves: [page 1 + 0s tune pre-vote on, page 1 + 0s tune check-quorum on, page 2 + 0s transfer n1]
    expect: [stars is 2]
  - name: the same leader, and nothing to make it step down
    moves: [page 1 + 0s tune pre-vote on, page 2 + 0s transfer n1]
    expect: [outcome is lost]
  - name: both knobs against a slow port
    cause: slow
    moves: [page 1 + 4s tune pre-vote on, page 1 + 5s tune check-quorum on]
    expect: [stars < 3]
  - {name: pre-vote against a deaf leader, cause: deaf, moves: [page 1 + 4s tune pre-vote on], expect: [outcome is lost]}
  - name: reference
    moves:
      - page 1 + 0s probe n3
      - page 1 + 1s tune pre-vote on if flapping or restless
      - page 1 + 2s drain n4 if flapping
      - page 1 + 1s tune check-quorum on if deaf
      - page 1 + 1s transfer n1 if slow
      - page 1 + 2s drain n1 if restless
      - page 1 + 2s drain n3 if deaf or slow
      - page 1 + 10s drain n5 if flapping
      - page 1 + 12s tune pre-vote on if deaf
      - page 2 + 0s probe n1
      - page 2 + 1s transfer n4 if flapping
      - page 2 + 1s transfer n3 if deaf or slow
      - page 2 + 1s transfer n1 if restless
    expect: [stars is 3, "page 2 + 14s served(dc, 5s) >= 99%"]
lesson: {without: [tune]}

hints:
  - >
    Watch the terms. If they're climbing, who keeps calling elections, and can it win? If not, look at the leader's links.
    A deaf leader doesn't answer. A slow one answers late.
  - >
    Followers only talk to the leader, so a dead link between two of them bothers no one. With two machines unplugged,
    the leader needs both of the others. Can the one you picked reach them?
  - >
    Terms climbing: `tune pre-vote on`. No answers: `tune check-quorum on`. Late answers: `transfer n1`. Then drain any
    node that can't hear the leader. Before they unplug anything, `probe n1` and `transfer` to the machine that still
    reaches the other two.

debrief:
  aha: >
    A majority was up all night, and it wasn't enough. A half-deaf node keeps deposing leaders, and a half-deaf leader
    blocks elections. There's a knob for each, but you have to replace a slow leader yourself. And a dead link between
    two followers stays hidden until one of them has to lead. By then, the only machine that could reach a majority was
    the one you'd stopped trusting.
  ask: Do your elections check who a machine can reach, or just that it's alive?
  sources:
    - "Cloudflare 2020: A Byzantine failure in the real world, on a partial switch failure and a leaderless etcd"
    - "Howard and Abraham 2020: Raft does not guarantee liveness in the face of network faults (decentralizedthoughts.github.io)"
    - "Ongaro 2014: Consensus, bridging theory and practice, sections 6.2 and 9.6"
