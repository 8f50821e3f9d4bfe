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
  Friend lists and posts live on different machines and travel by different routes, so one can overtake the other.
  Whenever a machine is cut off, the pager tells you once replication has settled. What does the boss see?

cluster:
  regions:
    us: {nodes: us-lists us-posts, clients: 18/s}
    eu: {nodes: eu-door eu-lists eu-posts, clients: 20/s}
  rtt: {inside: 2ms, us~eu: 80ms}
  shards: {acl: [us-lists, eu-lists], posts: [us-posts, eu-posts]}

strategies:
  dynamo-lww: {is: quorum, n: 2, r: 1, w: 1}
  causal: {replication: 200ms}
  raft: {leader: us-lists}

workload: {kind: feed, users: 2, hot: 90%, own: on, read: 64%, post: 18%, set-acl: 18%}
deadline: {read: 700ms, write: 700ms}
duration: 74s
seed: FEED

causes:
  lists:
    was: The first spinner was eu-lists, which had frozen. The second was us-posts, which someone had unplugged.
  posts:
    was: The first spinner was a GC pause on us-lists. The second was eu-posts, which someone had unplugged.
    third-star: 870
  america:
    was: The first spinner was us-posts, which had frozen. The second was eu-lists, which someone had unplugged.
  door:
    was: The first spinner was eu-posts, which had frozen. The second was eu-door, cut off from its neighbors.
    third-star: 890

faults:
  - {at: 3s..5s, for: 13s, cut: us | eu, say: The us-eu cable has been cut.}
  - {at: fault 1 + 24s, link: eu-door <-> eu-lists, delay: 200ms, say: "eu-door has moved, and messages from eu-lists now arrive late. Customers routed across the ocean lose 15% of their requests."}
  - {at: fault 1 + 24s, link: us-posts <-> eu-posts, delay: 1500ms, unseen: 1m}
  - {at: fault 1 + 24s, link: "c:eu -> [us-lists us-posts]", loss: 15%, unseen: 1m}
  - {at: fault 1 + 24s, link: "c:us -> [eu-door eu-lists eu-posts]", loss: 15%, unseen: 1m}
  - {at: fault 1 + 31s, for: 2s, pause: us-lists, unseen: 10s, if: posts, page: 1s, say: Customers are staring at a spinner.}
  - {at: fault 1 + 31s, pause: eu-lists, unseen: 10s, if: lists, page: 1s, say: Customers are staring at a spinner.}
  - {at: fault 1 + 31s, pause: us-posts, unseen: 10s, if: america, page: 1s, say: Customers are staring at a spinner.}
  - {at: fault 1 + 31s, pause: eu-posts, unseen: 10s, if: door, page: 1s, say: Customers are staring at a spinner.}
  - {at: fault 1 + 45s, cut: eu-posts | *, unseen: 10s, if: posts, page: 1s, say: The spinner is back.}
  - {at: fault 1 + 45s, cut: us-posts | *, unseen: 10s, if: lists, page: 1s, say: The spinner is back.}
  - {at: fault 1 + 45s, cut: eu-lists | *, unseen: 10s, if: america, page: 1s, say: The spinner is back.}
  - {at: fault 1 + 45s, cut: eu-door | *, unseen: 10s, if: door, page: 1s, say: The spinner is back.}
pages:
  - at: fault 1 + 15s
    say: The cable is back up. The eu front end, eu-door, is about to move to another building, away from eu-lists.
  - at: fault 1 + 51s
    say: "Replication has settled: whatever hasn't crossed the ocean by now never will, so nothing can arrive out of order."

moves: {budget: 4, refill: 7s, allow: [probe, tune, restart, route], knobs: [get-transactions, dependency-wait, replication], from: page}

score:
  model: transactional-causal  # a reader is told post and list in one answer
  uptime: 83.5%
  truth: 99%
  prices: {leak: 15}
  contracts: [no-leaks]
  stars: [700, 830]

plays:
  - {name: everybody answers what they have, strategy: dynamo-lww, expect: [outcome is lost, uptime >= 95%]}
  - {name: one order for all, strategy: raft, expect: [outcome is lost, truth is 100%, "page 1 + 5s served(us, 2s) is 0%"]}
  - {name: "one order, and a door that stays open", strategy: raft, moves: [page 4 + 0s route us us-lists], expect: [stars is 2]}
  - name: every machine tended, and two reads in a row
    strategy: causal
    moves: [page 4 + 1s restart eu-lists, page 5 + 1s route us eu-posts]
    expect: [outcome is lost, uptime >= 85%, counts.leak >= 1]
  - {name: idle, strategy: causal, expect: [outcome is lost, "page 1 + 6s served(eu, 3s) >= 99%", counts.leak >= 1]}
  - name: tempting, fresher must be safer
    strategy: causal
    moves: [page 2 + 0s tune replication 50ms]
    expect: [outcome is lost, counts.leak >= 1]
  - {name: let them wait longer, strategy: causal, moves: [page 2 + 3s tune dependency-wait 5s], expect: [outcome is lost, counts.leak >= 1]}
  - name: last night's machine
    strategy: causal
    cause: posts
    moves: [page 2 + 0s tune get-transactions on, page 4 + 1s restart eu-lists, page 5 + 1s route us eu-posts]
    expect: [outcome is lost, counts.leak is 0]
  - name: off and on again, with the cable on the floor
    strategy: causal
    cause: posts
    moves: [page 2 + 0s tune get-transactions on, page 5 + 1s restart eu-posts]
    expect: [stars < 3]
  - name: customers who wait for posts that will never arrive
    strategy: causal
    moves: [page 2 + 0s tune get-transactions on, page 4 + 1s restart eu-lists, page 5 + 1s route us eu-posts]
    expect: [stars is 2]
  - name: stop waiting while posts are still on their way
    strategy: causal
    seed: E4
    moves:
      - page 2 + 0s tune get-transactions on
      - page 4 + 1s restart eu-lists
      - page 5 + 1s route us eu-posts
      - page 5 + 1s tune dependency-wait off
    expect: [outcome is lost, counts.leak >= 1]
  - name: reference
    strategy: causal
    moves:
      - page 2 + 0s tune get-transactions on
      - page 4 + 0s probe us-lists if posts
      - page 4 + 0s probe eu-lists if lists
      - page 4 + 0s probe us-posts if america
      - page 4 + 0s probe eu-posts if door
      - page 4 + 1s restart eu-lists if lists
      - page 4 + 1s restart us-posts if america
      - page 4 + 1s restart eu-posts if door
      - page 5 + 0s probe eu-posts if posts
      - page 5 + 0s probe us-posts if lists
      - page 5 + 0s probe eu-lists if america
      - page 5 + 0s probe eu-door if door
      - page 5 + 1s route eu us-lists if posts or america
      - page 5 + 1s route us eu-posts if lists
      - page 5 + 1s route eu eu-lists if door
      - page 6 + 0s tune dependency-wait off if posts or lists or america
    expect: [stars is 3, counts.leak is 0]
lesson: {without: [tune, route]}

hints:
  - >
    While the cable is cut, one strategy rejects requests and another loses track of their order. Afterward, a reader fetches
    the post, then fetches the list a fifth of a second later. What could Alice do in between?
  - >
    A silent machine may be in a GC pause, frozen, or unplugged, and a `probe` tells you which. Customers who switch
    regions wait for what they've already seen. What if it's stuck on the unplugged machine?
  - >
    Choose `causal` and `tune get-transactions on` before eu-door moves. Restart a frozen machine. If one is unplugged,
    route its customers away, wait for the page that says replication has settled, then `tune dependency-wait off`.

debrief:
  aha: >
    Causal ordering needs no majority; each write just waits for the ones it depends on. But it can still leak: a reader
    fetches the post, Alice deletes it and re-adds her boss, and the reader fetches the new list. Fetching the list
    first just leaks the other way. Neither order is safe. You have to read both from one snapshot. And
    customers who switch regions wait for what they've seen, even if it's stuck on a machine that isn't coming back.
  ask: Where does your code read a permission and the data it protects in two steps? What could happen in between?
  sources:
    - "Lloyd, Freedman, Kaminsky and Andersen 2011: Don't settle for eventual, on COPS and the get transactions of COPS-GT"
    - "Pang et al. 2019: Zanzibar, Google's consistent, global authorization system, on the new enemy problem"
