# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: unfriend-then-post
title: Unfriend, Then Post
act: 3
number: 5
teaches: >-
  People notice bad ordering before they notice stale data. And reading two things in order isn't the same as reading
  them together.
story: >
  Alice unfriends her boss and posts what she really thinks of him. Later she deletes the post and friends him again.
  Friend lists and posts live on different machines and cross the ocean separately, so one can overtake the other.
  What does the boss see?

cluster:
  regions:
    us: {nodes: us-lists us-posts, clients: 18/s}
    eu: {nodes: eu-door eu-lists eu-posts, clients: 20/s}
  rtt: {inside: 2ms, us~eu: 80ms}
  shards: {acl: [us-lists, eu-lists], posts: [us-posts, eu-posts]}

strategies:
  dynamo-lww: {is: quorum, n: 2, r: 1, w: 1}
  causal: {replication: 200ms, dependency-wait: 1s}
  raft: {leader: us-lists}

workload: {kind: feed, users: 2, hot: 90%, own: on, read: 64%, post: 18%, set-acl: 18%}
deadline: {read: 700ms, write: 700ms}
duration: 74s
seed: FEED

causes:
  lists:
    was: A switch in Europe cut eu-lists off from its neighbors for 19 s. Later the tape gave way.
  posts:
    was: A switch in America split us-lists from us-posts for 19 s. Later the tape gave way.
  america:
    was: For 19 s, a bad route left America's customers with no way in but eu-posts. Later the tape gave way.
  door:
    was: For 19 s, a bad route left Europe's customers with no way in but us-posts. Later the tape gave way.

faults:
  - {at: 3s..5s, for: 11s, cut: us | eu, say: The us-eu cable has been cut.}
  - {at: fault 1 + 22s, link: eu-door <-> eu-lists, delay: 200ms, page: 10m}
  - {at: fault 1 + 14s, link: "[us-lists us-posts] <-> [eu-lists eu-posts]", delay: 1200ms, unseen: 1m}  # the patched cable
  - {at: fault 1 + 27s, for: 19s, cut: "eu-lists -/- [eu-door eu-posts]", unseen: 25s, if: lists, page: 1s, say: Customers are staring at a spinner.}
  - {at: fault 1 + 27s, for: 19s, cut: us-lists -/- us-posts, unseen: 25s, if: posts, page: 1s, say: Customers are staring at a spinner.}
  - {at: fault 1 + 27s, for: 19s, cut: "c:us -/- [us-lists us-posts eu-door eu-lists]", unseen: 25s, if: america, page: 1s, say: Customers are staring at a spinner.}
  - {at: fault 1 + 27s, for: 19s, cut: "c:eu -/- [eu-door eu-lists eu-posts us-lists]", unseen: 25s, if: door, page: 1s, say: Customers are staring at a spinner.}
  - {at: fault 1 + 57s, for: 10s, cut: us | eu, page: 500ms, say: So much for the tape. The cable is down again.}
pages:
  - at: fault 1 + 13s
    say: The cable is back, held together with tape. The eu front end is moving, so lists will load later than posts.

moves: {budget: 3, refill: 7s, allow: [probe, tune, route], knobs: [get-transactions, dependency-wait, replication], from: page}

score:
  model: transactional-causal  # a reader is told post and list in one answer
  uptime: 88%
  truth: 99%
  prices: {leak: 15}
  contracts: [no-leaks]
  stars: [700, 910]

plays:
  - {name: everybody answers what they have, strategy: dynamo-lww, expect: [outcome is lost]}
  - {name: one order for all, strategy: raft, expect: [outcome is lost, truth is 100%, "page 1 + 5s served(us, 2s) is 0%"]}
  - {name: idle, strategy: causal, expect: [outcome is lost, "page 1 + 6s served(eu, 3s) >= 99%", counts.leak >= 1]}
  - name: every customer tended, and two reads in a row
    strategy: causal
    moves: [page 3 + 14s route eu us-lists, page 3 + 19s route eu home]
    expect: [outcome is lost, counts.leak >= 1]
  - name: tempting, fresher must be safer
    strategy: causal
    moves: [page 2 + 0s tune replication 50ms]
    expect: [outcome is lost, counts.leak >= 1]
  - name: last night's way in
    strategy: causal
    cause: door
    moves: [page 2 + 0s tune get-transactions on, page 3 + 1s route eu us-lists, page 3 + 19s route eu home]
    expect: [outcome is lost, counts.leak is 0]
  - name: still abroad when the tape gives way
    strategy: causal
    moves: [page 2 + 0s tune get-transactions on, page 3 + 1s route eu us-lists, page 4 + 0s route eu home]
    expect: [stars is 2]
  - name: home at last, and no waiting for what they saw abroad
    strategy: causal
    moves:
      - page 2 + 0s tune get-transactions on
      - page 3 + 1s route eu us-lists
      - page 4 + 0s route eu home
      - page 4 + 0s tune dependency-wait off
    expect: [outcome is lost, counts.leak >= 1]
  - name: reference
    strategy: causal
    moves:
      - page 2 + 0s tune get-transactions on
      - page 3 + 0s probe eu-lists if lists or america
      - page 3 + 0s probe us-lists if posts or door
      - page 3 + 0s probe eu-door if america
      - page 3 + 1s route eu us-lists if lists
      - page 3 + 1s route eu us-posts if door
      - page 3 + 1s route us eu-posts if posts or america
      - page 3 + 19s route eu home if lists or door
      - page 3 + 19s route us home if posts or america
    expect: [stars is 3, counts.leak is 0]
lesson: {without: [tune, route]}

hints:
  - >
    While the cable is cut, one strategy rejects requests and another loses track of their order. Afterward, a reader
    fetches the post, then fetches the list a fifth of a second later. What could Alice do in between?
  - >
    Customers who switch regions wait until the new one has everything they've already seen. That takes a second while
    the cable is up. How long does it take when it's down? And how much do you trust that tape?
  - >
    Choose `causal` and `tune get-transactions on` before eu-door moves. When pages hang, probe for a machine
    overseas that the stuck region can reach, and send it there: `route eu us-posts`. Its trouble clears in 20 s. Bring
    it back right then, while you still can: `route eu home`.

debrief:
  aha: >
    Causal ordering can still leak: Alice can re-add her boss between two reads, so take both from one snapshot. And it
    only rides out a partition for customers who stay put. Anyone still overseas has seen data their home region lacks,
    so it must refuse them or serve stale data. Bring them back while the cable is up.
  ask: Where does your code read a permission and the data it protects in two steps? What could happen in between?
  sources:
    - "Lloyd, Freedman, Kaminsky and Andersen 2011: Don't settle for eventual, on COPS and the get transactions of COPS-GT"
    - "Pang et al. 2019: Zanzibar, Google's consistent, global authorization system, on the new enemy problem"
