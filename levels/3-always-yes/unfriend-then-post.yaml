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
  Friend lists and posts cross the ocean separately, so one can overtake the other. What does the boss see? At 0:36,
  nothing: the whole world is watching a penalty kick.

cluster:
  regions:
    us: {nodes: us-lists us-posts, clients: {0s: 20/s, 31s: 45/s, 36s: 2/s, 42s: 30/s}}
    eu: {nodes: eu-door eu-lists eu-posts, clients: {0s: 24/s, 31s: 50/s, 36s: 2/s, 42s: 34/s}}
  rtt: {inside: 2ms, us~eu: 80ms}
  shards: {acl: [us-lists, eu-lists], posts: [us-posts, eu-posts]}

strategies:
  dynamo-lww: {is: quorum, n: 2, r: 1, w: 1}
  causal: {replication: 200ms, dependency-wait: 1s}
  raft: {leader: us-lists}

workload: {kind: feed, users: 2, own: on, read: 52%, post: 24%, set-acl: 24%}
deadline: {read: 700ms, write: 700ms}
duration: 62s
seed: FEED

causes:
  lists:
    was: A switch cut eu-lists off from its neighbors. The bad disk was in us-posts.
  posts:
    was: A switch split us-lists from us-posts. The bad disk was in eu-lists.
  america:
    was: A bad route slowed America's customers down, except on the way to us-posts. The bad disk was in eu-posts.
    third-star: 975
  door:
    was: A bad route slowed Europe's customers down, except on the way to eu-lists and eu-posts. The bad disk was in us-lists.
    third-star: 975

faults:
  - {at: 3s..5s, for: 6s, cut: "us-lists us-posts | eu-door eu-lists eu-posts", say: The us-eu cable has been cut.}
  - {at: fault 1 + 16s, link: eu-door <-> eu-lists, delay: 200ms, unseen: 2m}  # its page has told of it
  - {at: fault 1 + 7s, link: "[us-lists us-posts] <-> [eu-lists eu-posts]", delay: 2500ms, unseen: 2m}  # the tape
  - {at: fault 1 + 15s, for: 14s, cut: "eu-lists -/- [eu-door eu-posts]", unseen: 25s, if: lists, page: 100ms, say: Customers are staring at a spinner.}
  - {at: fault 1 + 15s, for: 14s, cut: us-lists -/- us-posts, unseen: 25s, if: posts, page: 100ms, say: Customers are staring at a spinner.}
  - {at: fault 1 + 15s, for: 14s, link: "c:us <-> [us-lists eu-door eu-lists eu-posts]", delay: 380ms, unseen: 25s, if: america, page: 100ms, say: Customers are staring at a spinner.}
  - {at: fault 1 + 15s, for: 14s, link: "c:eu <-> [eu-door us-lists us-posts]", delay: 380ms, unseen: 25s, if: door, page: 100ms, say: Customers are staring at a spinner.}
  - {at: 25s, for: 25s, slow: us-posts, factor: 4, unseen: 1m, if: lists}
  - {at: 25s, for: 25s, slow: eu-lists, factor: 4, unseen: 1m, if: posts}
  - {at: 25s, for: 25s, slow: eu-posts, factor: 4, unseen: 1m, if: america}
  - {at: 25s, for: 25s, slow: us-lists, factor: 4, unseen: 1m, if: door}
  - {at: 48s, for: 13s, cut: "us-lists us-posts | eu-door eu-lists eu-posts", page: 10m}  # the splice
  - {at: 50s, for: 11s, crash: us-posts, if: lists, page: 500ms, say: The crew found the bad disk and pulled the plug.}
  - {at: 50s, for: 11s, crash: eu-lists, if: posts, page: 500ms, say: The crew found the bad disk and pulled the plug.}
  - {at: 50s, for: 11s, crash: eu-posts, if: america, page: 500ms, say: The crew found the bad disk and pulled the plug.}
  - {at: 50s, for: 11s, crash: us-lists, if: door, page: 500ms, say: The crew found the bad disk and pulled the plug.}
pages:
  - at: fault 1 + 7s
    say: The cable is back, held together with tape. The eu front end is moving, so lists will load later than posts.
  - {at: 27s, say: "One of the four disks is clicking and slow. The crew will shut down its machine from 0:50 to 1:01."}
  - {at: fault 1 + 29s, say: "The spinner is fixed. Next, the tape: the cable will be down from 0:48. Customers can still cross, but data can't."}

moves: {budget: 4, refill: 6s, allow: [probe, tune, route], knobs: [get-transactions, dependency-wait, replication], from: page}

score:
  model: transactional-causal  # a reader is told post and list in one answer
  uptime: 91.5%
  truth: 99%
  prices: {leak: 15, lost-own-write: 5, went-back: 5}
  contracts: [no-leaks]
  stars: [700, 922]

plays:
  - {name: everybody answers what they have, strategy: dynamo-lww, expect: [outcome is lost]}
  - {name: one order for all, strategy: raft, expect: [outcome is lost, truth is 100%, "page 1 + 3s served(us, 2s) is 0%"]}
  - {name: idle, strategy: causal, expect: [outcome is lost, "page 1 + 4s served(eu, 3s) >= 99%"]}
  - name: every customer tended, and two reads in a row
    strategy: causal
    moves: [page 3 + 2s route eu us-lists, page 5 + 0s route eu eu-door, page 5 + 0s route us eu-door]
    expect: [outcome is lost, counts.leak >= 1]
  - name: tempting, fresher must be safer
    strategy: causal
    moves: [page 2 + 0s tune replication 50ms]
    expect: [outcome is lost, counts.leak >= 1]
  - name: last night's way in
    strategy: causal
    cause: door
    moves: [page 2 + 0s tune get-transactions on, page 3 + 1s route eu us-lists, page 5 + 0s route eu home, page 5 + 0s route us eu-posts]
    expect: [outcome is lost, counts.leak is 0]
  - name: still abroad when the tape gives way
    strategy: causal
    moves: [page 2 + 0s tune get-transactions on, page 3 + 2s route eu us-lists, page 6 + 0s route eu home, page 6 + 0s route us eu-posts]
    expect: [stars < 3]
  - name: home at last, and no waiting for what they saw abroad
    strategy: causal
    seed: A2
    moves:
      - page 2 + 0s tune get-transactions on
      - page 3 + 1s route eu us-lists
      - page 6 + 0s route eu home
      - page 6 + 0s route us eu-posts
      - page 6 + 0s tune dependency-wait off
    expect: [outcome is lost, counts.leak >= 1]
  - name: wait out the spinner
    strategy: causal
    cause: america
    moves: [page 2 + 0s tune get-transactions on, 36s route eu us-lists]
    expect: [stars is 2]
  - name: across at once, with everybody watching
    strategy: causal
    cause: posts
    moves: [page 2 + 0s tune get-transactions on, page 3 + 1s route us eu-posts, page 5 + 0s route us home, page 5 + 0s route eu us-lists]
    expect: [stars is 2]
  - name: reference
    strategy: causal
    moves:
      - page 2 + 0s tune get-transactions on
      - page 3 + 0s probe eu-door if lists or door
      - page 3 + 0s probe us-lists if posts or america
      - page 3 + 1s route eu us-lists if lists
      - page 3 + 1s route us eu-posts if posts
      - page 3 + 1s route us us-posts if america
      - page 3 + 1s route eu eu-lists if door
      - page 4 + 0s probe us-lists
      - page 4 + 1s probe us-posts if lists or posts or america
      - 36s route eu home if lists
      - 36s route us eu-posts if lists or door
      - 36s route us home if posts
      - 36s route eu us-lists if posts or america
    expect: [stars is 3, counts.leak is 0]
lesson: {without: [tune, route]}

hints:
  - >
    While the cable is cut, one strategy rejects requests and another loses track of their order. Afterward, a reader
    fetches the post, then fetches the list a fifth of a second later. What could Alice do in between?
  - >
    Customers who switch regions wait until the new one has everything they've already seen. That takes a few seconds
    while the cable is up. How long does it take when it's down? A clicking disk is a slow disk, so probe for it.
  - >
    Choose `causal` and `tune get-transactions on` before eu-door moves. If a region's machines can't reach each other,
    send its customers overseas: `route eu us-posts`. If it's the customers' own route, try the machine next door. Then
    find the bad disk, and get everyone into the other region during the penalty kick, when crossing costs almost nothing.

debrief:
  aha: >
    Causal ordering can still leak: Alice can re-add her boss between two reads, so take both from one snapshot. And it
    only rides out a partition for customers who stay put. Anyone who crosses has seen data the other region lacks, so it
    must refuse them or serve stale data. Move them while the cable is up, and only if you have to.
  ask: Where does your code read a permission and the data it protects in two steps? What could happen in between?
  sources:
    - "Lloyd, Freedman, Kaminsky and Andersen 2011: Don't settle for eventual, on COPS and the get transactions of COPS-GT"
    - "Pang et al. 2019: Zanzibar, Google's consistent, global authorization system, on the new enemy problem"
