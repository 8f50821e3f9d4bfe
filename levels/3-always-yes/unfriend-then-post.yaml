# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: unfriend-then-post
title: Unfriend, Then Post
act: 3
number: 5
teaches: >-
  Reading two things in order isn't the same as reading them together. And reading them together costs throughput.
story: >
  Alice unfriends her boss, posts about him, deletes it and friends him again. A feed fetches the post, then the
  friend list. Causal can fetch both at once, at twice the load. Each machine does 90 operations a second.

cluster:
  regions:
    us: {nodes: us-lists us-posts, clients: {0s: 124/s, 15s: 24/s, 30s: 76/s}}
    eu: {nodes: eu-web1 eu-lists eu-web2 eu-posts, clients: {0s: 76/s, 29500ms: 22/s, 44s: 76/s}}
  rtt: {inside: 2ms, us~eu: 80ms}
  shards: {acl: [us-lists, eu-lists], posts: [us-posts, eu-posts]}
  capacity: 90/s

strategies:
  dynamo-lww: {is: quorum, n: 2, r: 1, w: 1}
  causal: {replication: 800ms, dependency-wait: 1s, transaction-cost: 2}
  raft: {leader: us-lists}

workload: {kind: feed, users: 2, hot: 90%, own: on, read: 76%, post: 12%, set-acl: 12%}
deadline: 1600ms
duration: 51s
seed: FEED

causes:
  movers:
    was: The web machines were moved away. America's rush came before Europe's backup. Then Europe lost a machine.
  backup:
    was: The web machines were moved away. Europe's backup came before America's rush. Then America lost a machine.
    clients: {us: {0s: 24/s, 20s: 124/s, 29500ms: 22/s, 44s: 76/s}, eu: 76/s}
  america:
    was: The web machines were moved away. America's rush came before Europe's backup. Then America lost a machine.
    clients: {us: {0s: 124/s, 15s: 24/s, 44s: 76/s}, eu: 76/s}
  europe:
    was: The web machines were moved away. Europe's backup came before America's rush. Then Europe lost a machine.
    clients: {us: {0s: 24/s, 20s: 124/s, 29500ms: 76/s}}

faults:
  - {at: 3500ms, link: eu-web1 eu-web2 <-> eu-lists eu-posts, delay: 150ms, unseen: 2m}
  - {at: 20s, for: 9s, slow: [eu-lists, eu-posts], factor: 5, unseen: 2m, told-start: page 2, if: movers or america}
  - {at: 7s, for: 8s, slow: [eu-lists, eu-posts], factor: 5, unseen: 2m, told-start: page 1, if: backup or europe}
  - {at: 30s, for: 10s, crash: eu-lists, if: movers, page: 500ms, say: "A mover tripped over a cord. eu-lists is down, and every feed in Europe needs it."}
  - {at: 30s, for: 10s, crash: us-posts, if: backup, page: 500ms, say: "The movers have reached America. us-posts is down, and every feed there needs it."}
  - {at: 30s, for: 10s, crash: us-lists, if: america, page: 500ms, say: "The movers have reached America. us-lists is down, and every feed there needs it."}
  - {at: 30s, for: 10s, crash: eu-posts, if: europe, page: 500ms, say: "A mover tripped over a cord. eu-posts is down, and every feed in Europe needs it."}
  - at: 41500ms
    cut: us-lists us-posts | eu-web1 eu-web2 eu-lists eu-posts
    page: 500ms
    say: The machine is back, but replication across the Atlantic is down. Alice is about to make the news on both sides.
pages:
  - {at: 4s, if: movers or america, say: "The movers are in the European data center. They say nobody will notice. Alice is typing."}
  - {at: 4s, if: backup or europe, say: "The movers are in the European data center. They say nobody will notice. Its backup starts at 0:07."}
  - {at: 15s, if: movers or america, say: "America has gone to bed. At 0:20, Europe backs up its data, which keeps those machines very busy."}
  - {at: 15s, if: backup or europe, say: "Europe's backup is done. At 0:20, America wakes up."}

moves: {budget: 4, refill: 3s, allow: [probe, tune, route, drain], knobs: [get-transactions, dependency-wait], from: page}

score:
  model: transactional-causal  # a reader is told post and list in one answer
  uptime: 88%
  truth: 96%
  prices: {leak: 8, lost-own-write: 1, went-back: 1}
  stars: [740, 880]

show: {details: [knobs, attention, load]}

plays:
  - {name: everybody answers what they have, strategy: dynamo-lww, expect: [outcome is lost]}
  - {name: one order for all, strategy: raft, expect: [outcome is lost, truth is 100%]}
  - {name: idle, strategy: causal, expect: [outcome is lost, counts.leak >= 10]}
  - name: tempting, snapshots all night
    strategy: causal
    moves: [page 1 + 0s tune get-transactions on, page 3 + 0s route eu us-lists]
    expect: [outcome is lost, counts.leak <= 5]
  - name: no web machines all night
    strategy: causal
    moves: [page 1 + 1s drain eu-web1, page 1 + 1s drain eu-web2, page 3 + 0s route eu us-lists, page 4 + 0s route us us-posts]
    expect: [stars is 2]
  - name: home again, whatever they have seen
    strategy: causal
    moves: [page 1 + 1s drain eu-web1, page 1 + 1s drain eu-web2, page 3 + 0s route eu us-lists, page 4 + 0s route eu home, page 4 + 0s tune dependency-wait off]
    expect: [stars < 3, counts.went-back >= 20]
  - name: reference
    strategy: causal
    moves:
      - page 1 + 1s drain eu-web1 if movers or america
      - page 1 + 1s drain eu-web2 if movers or america
      - page 1 + 0s tune get-transactions on if backup or europe
      - page 1 + 0s drain eu-lists if backup or europe
      - page 1 + 0s drain eu-posts if backup or europe
      - page 2 + 0s tune get-transactions on if movers or america
      - page 2 + 2s undrain eu-web1 if movers or america
      - page 2 + 2s undrain eu-web2 if movers or america
      - page 2 + 2s drain eu-lists if movers or america
      - page 2 + 2s drain eu-posts if movers or america
      - page 2 + 0s undrain eu-lists if backup or europe
      - page 2 + 0s undrain eu-posts if backup or europe
      - page 2 + 0s drain eu-web1 if backup or europe
      - page 2 + 0s drain eu-web2 if backup or europe
      - page 2 + 0s tune get-transactions off if backup or europe
      - page 3 + 0s undrain eu-lists if america
      - page 3 + 0s undrain eu-posts if america
      - page 3 + 0s route eu us-lists if movers or europe
      - page 3 + 0s tune get-transactions off if movers or america
      - page 3 + 1s route us eu-posts if america
      - page 3 + 1s route eu eu-lists if america
      - page 3 + 0s route us eu-posts if backup
      - page 4 + 0s route us us-posts if movers or europe
      - page 4 + 0s route eu eu-lists if backup
    expect: [stars is 3, counts.leak <= 10]
  - name: best dynamo-lww
    strategy: dynamo-lww
    moves:
      - page 1 + 0s route us us-lists
      - page 1 + 0s route us eu-web1
      - page 1 + 0s drain eu-lists if backup or europe
      - page 1 + 0s drain eu-posts if backup or europe
      - page 1 + 1s drain eu-web1 if movers or america
      - page 1 + 1s drain eu-web2 if movers or america
      - page 2 + 0s undrain eu-lists if backup or europe
      - page 2 + 0s undrain eu-posts if backup or europe
      - page 2 + 0s drain eu-web1 if backup or europe
      - page 2 + 0s drain eu-web2 if backup or europe
      - page 2 + 2s undrain eu-web1 if movers or america
      - page 2 + 2s undrain eu-web2 if movers or america
      - page 2 + 2s drain eu-lists if movers or america
      - page 2 + 2s drain eu-posts if movers or america
      - page 2 + 15s route us us-lists
      - page 3 + 0s route eu us-lists if movers or europe
      - page 3 + 0s route us eu-posts if backup
      - page 3 + 0s undrain eu-lists if america
      - page 3 + 0s undrain eu-posts if america
      - page 3 + 1s route us eu-posts if america
      - page 3 + 1s route eu eu-lists if america
      - page 4 + 0s route us us-posts if movers or europe
      - page 4 + 0s route eu eu-lists if backup
    expect: [stars is 1]
  - name: best raft
    strategy: raft
    moves:
      - page 1 + 0s route us us-lists
      - page 2 + 14.5s route us home
      - page 4 + 7.5s route us eu-web1
    expect: [outcome is lost]
lesson: {without: [tune, route, drain]}

hints:
  - >
    A web machine fetches the post, then fetches the list a third of a second later. What could Alice do in between? And
    how long is that gap on a machine that sits right next to the data?
  - >
    There are two ways to stop the leak. One halves what every machine can serve, in both regions. The other puts all of
    Europe on the data machines. Which can you afford right now? And what has a customer seen abroad that home hasn't?
  - >
    Choose `causal`. Only for the backup, drain the data machines and `tune get-transactions on`. The rest of the time,
    keep that off and drain the web machines instead. When a machine goes down, route its region across. Once replication
    stops, leave them there, and route their hosts to the other data machine.

debrief:
  aha: >
    Causal ordering can still leak: Alice can re-add her boss between two reads. Shrinking the gap makes that rare. Only
    a snapshot makes it impossible, and you pay for that in throughput. Causal consistency also rides out a partition
    only for customers who stay put. Anyone who crosses has seen data the other region lacks, and that goes for the way
    home, too.
  ask: Where does your code read a permission and the data it protects in two steps? What could happen in between?
  sources:
    - "Lloyd, Freedman, Kaminsky and Andersen 2011: Don't settle for eventual, on COPS and the get transactions of COPS-GT"
    - "Pang et al. 2019: Zanzibar, Google's consistent, global authorization system, on the new enemy problem"
