# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: unfriend-then-post
title: Unfriend, Then Post
act: 3
number: 5
teaches: >-
  Reading two things in order isn't the same as reading them together. And reading them together costs throughput.
story: >
  Alice unfriends her boss and posts what she thinks of him. Later she deletes the post and friends him again. To show
  her feed, any machine can fetch the post, then the friend list. That takes 2 ms, so what could happen in between? A
  machine does 80 operations a second, enough for about 70 requests, and the two web machines store nothing. There's a
  get-transactions switch, but nobody has ever load-tested it.

cluster:
  regions:
    us: {nodes: us-lists us-posts, clients: {0s: 20/s, 20s: 104/s, 27s: 20/s, 33s: 80/s, 40s: 30/s}}
    eu: {nodes: eu-web1 eu-web2 eu-lists eu-posts, clients: {0s: 30/s, 7s: 96/s, 14s: 30/s, 33s: 96/s, 40s: 40/s}}
  rtt: {inside: 2ms, us~eu: 80ms}
  shards: {acl: [us-lists, eu-lists], posts: [us-posts, eu-posts]}
  capacity: 80/s

strategies:
  dynamo-lww: {is: quorum, n: 2, r: 1, w: 1}
  causal: {replication: 400ms, dependency-wait: 1s, transaction-cost: 2}
  raft: {leader: us-lists}

workload: {kind: feed, users: 2, own: on, read: 76%, post: 12%, set-acl: 12%}
deadline: 1500ms
duration: 55s
seed: FEED

causes:
  done:
    was: Europe was busy first. The web machines came back on time. Then eu-lists was shut down.
    third-star: 960
  late:
    was: Europe was busy first. The web machines never came back. Then us-posts was shut down.
  early:
    was: America was busy first. The web machines came back on time. Then us-lists was shut down.
    third-star: 960
    clients:
      us: {0s: 20/s, 7s: 104/s, 14s: 20/s, 33s: 80/s, 40s: 30/s}
      eu: {0s: 30/s, 20s: 96/s, 27s: 30/s, 33s: 96/s, 40s: 40/s}
  stuck:
    was: America was busy first. The web machines never came back. Then eu-posts was shut down.
    clients:
      us: {0s: 20/s, 7s: 104/s, 14s: 20/s, 33s: 80/s, 40s: 30/s}
      eu: {0s: 30/s, 20s: 96/s, 27s: 30/s, 33s: 96/s, 40s: 40/s}

faults:
  - {at: 6s, for: 21s, link: eu-web1 eu-web2 <-> eu-lists eu-posts, delay: 150ms, unseen: 2m, if: done or early}
  - {at: 6s, link: eu-web1 eu-web2 <-> eu-lists eu-posts, delay: 150ms, unseen: 2m, if: late or stuck}
  - {at: 47s, cut: "us-lists us-posts | eu-web1 eu-web2 eu-lists eu-posts", page: 10m}
  - {at: 48s, crash: eu-lists, if: done, page: 10m}
  - {at: 48s, crash: us-posts, if: late, page: 10m}
  - {at: 48s, crash: us-lists, if: early, page: 10m}
  - {at: 48s, crash: eu-posts, if: stuck, page: 10m}
pages:
  - {at: 2s..3s, if: done or late, say: "At 0:06, the movers take the web machines across town. They say nobody will notice. Europe wakes up at 0:07."}
  - {at: 2s..3s, if: early or stuck, say: "At 0:06, the movers take the web machines across town. They say nobody will notice. America wakes up at 0:07."}
  - {at: 15s, if: done or late, say: "Europe has gone to work. America wakes up at 0:20. The movers have stopped for coffee."}
  - {at: 15s, if: early or stuck, say: "America has gone to work. Europe wakes up at 0:20. The movers have stopped for coffee."}
  - {at: 28s, say: "The movers have closed their ticket. The cup final starts at 0:33, and both continents will be posting."}
  - {at: 41s, if: done, say: "Planned work: the cable goes down at 0:47, and eu-lists at 0:48. Customers can still cross, but data can't."}
  - {at: 41s, if: late, say: "Planned work: the cable goes down at 0:47, and us-posts at 0:48. Customers can still cross, but data can't."}
  - {at: 41s, if: early, say: "Planned work: the cable goes down at 0:47, and us-lists at 0:48. Customers can still cross, but data can't."}
  - {at: 41s, if: stuck, say: "Planned work: the cable goes down at 0:47, and eu-posts at 0:48. Customers can still cross, but data can't."}

moves: {budget: 3, refill: 5s, allow: [probe, tune, route], knobs: [get-transactions, dependency-wait], from: page}

score:
  model: transactional-causal  # a reader is told post and list in one answer
  uptime: 92%
  truth: 99%
  prices: {leak: 6, lost-own-write: 1, went-back: 1}
  stars: [700, 825]

plays:
  - {name: everybody answers what they have, strategy: dynamo-lww, expect: [outcome is lost]}
  - {name: one order for all, strategy: raft, expect: [outcome is lost, truth is 100%]}
  - {name: idle, strategy: causal, expect: [outcome is lost, counts.leak >= 1]}
  - name: tempting, snapshots all night
    strategy: causal
    moves: [page 1 + 0s tune get-transactions on, page 4 + 0s route eu us-lists]
    expect: [outcome is lost, counts.leak is 0]
  - name: take the movers' word for it
    strategy: causal
    cause: stuck
    moves: [page 1 + 0s route eu eu-posts, page 2 + 0s tune get-transactions on, page 2 + 1s route eu home, page 3 + 0s tune get-transactions off, page 4 + 0s route eu us-lists]
    expect: [stars < 3, counts.leak >= 1]
  - name: cross when the cable is down
    strategy: causal
    moves: [page 1 + 0s tune get-transactions on, page 2 + 0s route eu eu-posts, page 2 + 1s tune get-transactions off, page 3 + 0s route eu home, 48s route eu us-lists]
    expect: [stars is 2]
  - name: reference
    strategy: causal
    moves:
      - page 1 + 0s tune get-transactions on if done or late
      - page 1 + 0s route eu eu-posts if early or stuck
      - page 2 + 0s route eu eu-posts if done or late
      - page 2 + 1s tune get-transactions off if done or late
      - page 2 + 0s tune get-transactions on if early or stuck
      - page 2 + 1s route eu home if early or stuck
      - page 3 + 0s probe eu-web1
      - page 3 + 1s tune get-transactions on if late
      - page 3 + 1s tune get-transactions off if early
      - page 3 + 2s route eu home if done or late
      - page 4 + 0s route eu us-lists if done or stuck
      - page 4 + 0s route us eu-lists if late or early
      - page 4 + 1s route eu eu-posts if late
      - page 4 + 3s tune get-transactions off if late or stuck
    expect: [stars is 3, counts.leak is 0]
lesson: {without: [tune, route]}

hints:
  - >
    A web machine fetches the post, then fetches the list a third of a second later. What could Alice do in between? And
    how long is that gap on a machine that sits right next to the data?
  - >
    There are two ways to stop the leak. One halves what every machine can serve, in both regions. The other sends all of
    Europe to one machine. Which can you afford in the next rush? A closed ticket proves nothing, but a probe does.
  - >
    Choose `causal`. When Europe is busy, `tune get-transactions on`. When America is busy, turn it off and `route eu
    eu-posts`. When both are, send Europe home, and keep it on only if `probe eu-web1` shows it's still far away. At the
    end, turn it off and move the region that loses a machine across before the cable goes down.

debrief:
  aha: >
    Causal ordering can still leak: Alice can re-add her boss between two reads. Shrinking the gap makes that rare. Only
    a snapshot makes it impossible, and you pay for that in throughput. Causal consistency also rides out a partition
    only for customers who stay put. Anyone who crosses has seen data the other region lacks, so move them while the
    cable is up.
  ask: Where does your code read a permission and the data it protects in two steps? What could happen in between?
  sources:
    - "Lloyd, Freedman, Kaminsky and Andersen 2011: Don't settle for eventual, on COPS and the get transactions of COPS-GT"
    - "Pang et al. 2019: Zanzibar, Google's consistent, global authorization system, on the new enemy problem"
