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
  Friend lists and posts live on different machines and travel by different routes. What does the boss see?

cluster:
  regions:
    us: {nodes: us-lists us-posts, clients: {0s: 20/s, 34s: 8/s}}
    eu: {nodes: eu-door eu-lists eu-posts, clients: {0s: 16/s, 34s: 8/s}}
  rtt: {inside: 2ms, us~eu: 80ms}
  shards: {acl: [us-lists, eu-lists], posts: [us-posts, eu-posts]}

strategies:
  dynamo-lww: {is: quorum, n: 2, r: 1, w: 1}
  causal: {replication: 200ms}
  raft: {leader: us-lists}

workload: {kind: feed, users: 2, hot: 90%, own: on, read: 64%, post: 18%, set-acl: 18%}
deadline: {read: 700ms, write: 700ms}
duration: 62s
seed: FEED

causes:
  posts:
    was: The first spinner was a GC pause on eu-lists. The second was eu-posts, which had frozen.
  lists:
    was: The first spinner was eu-lists, which had frozen. The second was a GC pause on us-lists.
  america:
    was: The first spinner was a GC pause on eu-posts. The second was us-lists, which had frozen.
  again:
    was: The first spinner was a GC pause on us-lists. The second was eu-lists, which had frozen.

faults:
  - {at: 5s..7s, for: 9s, cut: us | eu, say: The us-eu cable has been cut.}
  - {at: fault 1 + 22s, for: 30s, link: eu-door <-> eu-lists, delay: 200ms, say: eu-door has moved. Messages from eu-lists now arrive late.}
  - {at: fault 1 + 22s, for: 30s, link: us-posts -> eu-posts, delay: 1500ms, say: "On the us-eu link, posts are lagging behind lists."}
  - {at: fault 1 + 30s, for: 2s, pause: eu-lists, unseen: 6s, if: posts, page: 1s, say: "Customers are staring at a spinner. Is it a GC pause or a hang?"}
  - {at: fault 1 + 30s, pause: eu-lists, unseen: 6s, if: lists, page: 1s, say: "Customers are staring at a spinner. Is it a GC pause or a hang?"}
  - {at: fault 1 + 30s, for: 2s, pause: eu-posts, unseen: 6s, if: america, page: 1s, say: "Customers are staring at a spinner. Is it a GC pause or a hang?"}
  - {at: fault 1 + 30s, for: 2s, pause: us-lists, unseen: 6s, if: again, page: 1s, say: "Customers are staring at a spinner. Is it a GC pause or a hang?"}
  - {at: fault 1 + 37s, pause: eu-posts, unseen: 6s, if: posts, page: 1s, say: The spinner is back.}
  - {at: fault 1 + 37s, for: 2s, pause: us-lists, unseen: 6s, if: lists, page: 1s, say: The spinner is back.}
  - {at: fault 1 + 37s, pause: us-lists, unseen: 6s, if: america, page: 1s, say: The spinner is back.}
  - {at: fault 1 + 37s, pause: eu-lists, unseen: 6s, if: again, page: 1s, say: The spinner is back.}
pages:
  - at: fault 1 + 11s
    say: >-
      The cable is back up. The eu front end, eu-door, is about to move to another building, away from eu-lists.

moves: {budget: 3, refill: 14s, allow: [tune, restart], knobs: [get-transactions, dependency-wait, replication], from: page}

score:
  model: transactional-causal  # a reader is told post and list in one answer
  uptime: 92%
  truth: 99%
  prices: {leak: 15}
  contracts: [no-leaks]
  stars: [700, 830]

plays:
  - {name: everybody answers what they have, strategy: dynamo-lww, expect: [outcome is lost, uptime >= 95%]}
  - {name: one order for all, strategy: raft, expect: [outcome is lost, truth is 100%, "page 1 + 5s served(us, 2s) is 0%"]}
  - {name: idle, strategy: causal, expect: [outcome is lost, "page 1 + 6s served(eu, 3s) >= 99%", counts.leak >= 1]}
  - name: tempting, fresher must be safer
    strategy: causal
    moves: [page 2 + 0s tune replication 50ms]
    expect: [outcome is lost, counts.leak >= 1]
  - {name: let them wait longer, strategy: causal, moves: [page 2 + 3s tune dependency-wait 5s], expect: [outcome is lost, counts.leak >= 1]}
  - name: last night's machine
    strategy: causal
    cause: america
    moves: [page 2 + 3s tune get-transactions on, page 5 + 2s restart eu-posts]
    expect: [outcome is lost, counts.leak is 0]
  - name: a restart for a hiccup, and no attention left for the hang
    strategy: causal
    moves: [page 2 + 0s tune get-transactions on, page 4 + 0s restart eu-lists, page 4 + 14s restart eu-posts]
    expect: [stars is 2]
  - name: reference
    strategy: causal
    moves:
      - page 2 + 3s tune get-transactions on
      - page 4 + 2s restart eu-lists if lists
      - page 5 + 2s restart eu-posts if posts
      - page 5 + 2s restart us-lists if america
      - page 5 + 2s restart eu-lists if again
    expect: [stars is 3, counts.leak is 0]
lesson: {without: [tune]}

hints:
  - While the cable is cut, one strategy rejects requests and another loses track of their order. What does the third do?
  - >
    A reader fetches the post, then the list a fifth of a second later. What could Alice do in between? Reading both at
    once means waiting on both machines.
  - >
    Choose `causal`, then `tune get-transactions on` before eu-door moves. If you see a spinner, wait 2 s: a GC
    pause ends on its own, and you can only afford one `restart`. Use it on the machine that stays silent.

debrief:
  aha: >
    Causal ordering turns no one away; each write just waits for the ones it depends on. But it can still leak: a reader
    fetches the post, Alice deletes it and re-adds her boss, and the reader fetches the new list. Fetching the list
    first just leaks the other way. Neither order is safe. You have to read both from one snapshot.
  ask: Where does your code read a permission and the data it protects in two steps? What could happen in between?
  sources:
    - "Lloyd, Freedman, Kaminsky and Andersen 2011: Don't settle for eventual, on COPS and the get transactions of COPS-GT"
    - "Pang et al. 2019: Zanzibar, Google's consistent, global authorization system, on the new enemy problem"
