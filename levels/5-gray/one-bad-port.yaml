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
  green, yet nobody can get their config. The crew is on its way. Who do you blame when nothing is down?

cluster:
  regions:
    dc: {nodes: n1 n2 n3 n4 n5, clients: {0s: 14/s, 27s: 30/s}}
  rtt: {inside: 2ms}

strategies:
  raft: {leader: n3, pre-vote: off, check-quorum: off}

workload: {kind: config, read: 60%, write: 20%, cas: 20%, keys: 20}
deadline: {read: 100ms, write: 200ms}
duration: 64s
seed: PORT

causes:
  flapping:
    was: "The port kept dropping, first for n4, then for n3. The n1-n3 link came loose last, so only n4 could lead."
    third-star: 880
  deaf:
    was: "The port couldn't receive, first for n3, then for n2. The n1-n4 link came loose last, so only n3 could lead."
  slow:
    was: "The port was slow, first for n3, then for n2. The n1-n4 link came loose last, so only n3 could lead."
    third-star: 915
  restless:
    was: "The port kept dropping, first for n1, then for n5. The n3-n4 link came loose last, so only n1 could lead."

faults:
  - at: 4s..6s
    for: 25s
    cut: "n4 | *"
    flap: {down: 2500ms, every: 3s}
    unseen: 16s
    if: flapping
    page: 6s  # by then a few leaders have come and gone
    say: Config is arriving late or not at all, but all five lights are green.
  - {at: fault 1 + 5500ms, for: 19500ms, cut: "* -/> n3", unseen: 12s, if: deaf, page: 500ms, say: "Config is arriving late or not at all, but all five lights are green."}
  - {at: fault 1 + 5500ms, for: 19500ms, link: "n3 <-> *", delay: 70ms, unseen: 12s, if: slow, page: 500ms, say: "Config is arriving late or not at all, but all five lights are green."}
  - {at: fault 1 + 0s, for: 25s, cut: "n1 | *", flap: {down: 2500ms, every: 3s}, unseen: 14s, if: restless, page: 6s, say: "Config is arriving late or not at all, but all five lights are green."}
  # The bad port goes to the machine one number down, and that one gets the lead if the cluster is calm.
  - {at: fault 1 + 15s, transfer: n3, unseen: 1m, if: flapping}
  - {at: fault 1 + 15s, transfer: n2, unseen: 1m, if: deaf or slow}
  - {at: fault 1 + 15s, transfer: n5, unseen: 1m, if: restless}
  - {at: fault 1 + 25s, for: 11s, cut: "n3 | *", flap: {down: 2500ms, every: 3s}, unseen: 8s, if: flapping}
  - {at: fault 1 + 25s, for: 11s, cut: "* -/> n2", unseen: 8s, if: deaf}
  - {at: fault 1 + 25s, for: 11s, link: "n2 <-> *", delay: 70ms, unseen: 8s, if: slow}
  - {at: fault 1 + 25s, for: 11s, cut: "n5 | *", flap: {down: 2500ms, every: 3s}, unseen: 8s, if: restless}
  - {at: fault 1 + 37s, transfer: n2, page: 2s, say: "New switch! The crew wants n2 to lead, but in 9 s they'll unplug n2 and n5 to tidy up. Three is still a majority."}
  - {at: fault 1 + 39100ms, cut: n1 -/- n3, unseen: 12s, if: flapping}  # between two followers, where nothing travels
  - {at: fault 1 + 39100ms, cut: n1 -/- n4, unseen: 12s, if: deaf or slow}
  - {at: fault 1 + 39100ms, cut: n3 -/- n4, unseen: 12s, if: restless}
  - {at: fault 1 + 48s, for: 9s, crash: [n2, n5], page: never}  # the last page has told of it
pages:
  - {at: fault 1 + 16s, say: "The crew is picking leaders now. In 9 s they shift the cables: n1 gets n2's port, n2 gets n3's, and so on. n5 gets n1's."}
  - {at: fault 1 + 29s, say: "The cables have moved, and all five lights are still green. Did that help?"}

moves: {budget: 4, refill: 5s, allow: [probe, tune, transfer, drain], knobs: [pre-vote, check-quorum], from: page}

score:
  uptime: 86.5%
  prices: {stale-read: 3, lost-write: 10}
  stars: [700, 845]

show:
  details: [terms, attention]
  calm-page: All five lights are green, and config is getting through just now. The night crew still says that something is wrong.

plays:
  - {name: idle, expect: [outcome is lost, truth is 100%, uptime.ceilings.majority >= 99%]}
  - name: only pre-vote
    moves: [page 1 + 4s tune pre-vote on]
    expect: [stars < 3, "page 2 + 0s served(dc, 4s) >= 70%"]
  - {name: only check-quorum, moves: [page 1 + 4s tune check-quorum on], expect: [stars < 3]}
  - {name: "tempting, somebody else", moves: [page 1 + 4s transfer n2], expect: [outcome is lost]}
  - {name: only move the customers, moves: [page 1 + 4s drain n4], expect: [outcome is lost]}
  - name: a leader that has never been any trouble
    moves: [page 1 + 0s tune pre-vote on, page 1 + 0s tune check-quorum on, page 4 + 0s transfer n1]
    expect: [stars is 2]
  - name: the same leader, and nothing to make it step down
    moves: [page 1 + 0s tune pre-vote on, page 4 + 0s transfer n1]
    expect: [outcome is lost]
  - name: both knobs against a slow port
    cause: slow
    moves: [page 1 + 4s tune pre-vote on, page 1 + 5s tune check-quorum on]
    expect: [stars < 3]
  - {name: pre-vote against a deaf leader, cause: deaf, moves: [page 1 + 4s tune pre-vote on], expect: [outcome is lost]}
  - name: wait and see where the port goes
    cause: slow
    moves: [page 1 + 1s transfer n1, page 1 + 2s drain n3, page 3 + 1s transfer n1, page 3 + 1s drain n2, page 4 + 1s transfer n3]
    expect: [outcome is won, stars < 3]
  - name: reference
    moves:
      - page 1 + 0s probe n3
      - page 1 + 1s tune pre-vote on if flapping or restless or deaf
      - page 1 + 1s tune check-quorum on if deaf
      - page 1 + 1s transfer n1 if slow
      - page 1 + 2s drain n4 if flapping
      - page 1 + 2s drain n1 if restless
      - page 1 + 2s drain n3 if deaf or slow
      - page 2 + 0s transfer n1 if deaf or slow
      - page 2 + 0s transfer n2 if flapping or restless
      - page 2 + 1s drain n3 if flapping
      - page 2 + 1s drain n2 if deaf or slow
      - page 2 + 1s drain n5 if restless
      - page 4 + 0s probe n1
      - page 4 + 1s transfer n4 if flapping
      - page 4 + 1s transfer n3 if deaf or slow
      - page 4 + 1s transfer n1 if restless
    expect: [stars is 3, "page 4 + 16s served(dc, 5s) >= 99%"]
lesson: {without: [tune, transfer]}

hints:
  - >
    Watch the terms. If they're climbing, who keeps calling elections, and can it win? If not, look at the leader's links.
    A deaf leader doesn't answer. A slow one answers late.
  - >
    The fault is in the port, not the machine. Who gets that port next, and what will it do to a leader, or a follower?
    Followers only talk to the leader, so a dead link between two of them bothers no one. With two machines unplugged,
    the leader needs both of the others. Can the one you picked reach them?
  - >
    Terms climbing: `tune pre-vote on`. No answers: that, and `tune check-quorum on`. Late answers: `transfer n1`.
    Then drain any node that can't hear the leader. Before the cables move, drain the machine that gets the bad port and
    take the lead away from it. Before they unplug anything, `probe n1` and `transfer` to the machine that still
    reaches the other two.

debrief:
  aha: >
    A majority can be up all night without being enough. Depending on the port, a follower keeps deposing leaders, or a
    leader blocks elections. There's a knob for each, but you have to replace a slow leader yourself. And a dead link
    between two followers stays hidden until one of them has to lead. By then, the only machine that can reach a
    majority may be the one you've stopped trusting.
  ask: Do your elections check who a machine can reach, or just that it's alive?
  sources:
    - "Cloudflare 2020: A Byzantine failure in the real world, on a partial switch failure and a leaderless etcd"
    - "Howard and Abraham 2020: Raft does not guarantee liveness in the face of network faults (decentralizedthoughts.github.io)"
    - "Ongaro 2014: Consensus, bridging theory and practice, sections 6.2 and 9.6"
