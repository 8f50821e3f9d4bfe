# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: not-for-the-boss
title: Not for the Boss
act: 1
number: 17
teaches: >
  Causal consistency never shows an effect before its cause. It is weaker than CAP's C, and stays available between
  cut-off regions, if customers keep to one.
story: >
  Alice unfriends her boss, then posts what she really thinks. Lists and posts live on different machines, and tonight
  only the posts cross the ocean on time. Feeds may be old, but nobody may see the new post with the old list.

cluster:
  regions:
    us: {nodes: n1 n2, clients: 10/s}
    eu: {nodes: n3 n4, clients: 10/s}
  rtt: {inside: 2ms, us~eu: 80ms}
  shards: {acl: [n1, n3], posts: [n2, n4]}

strategies:
  causal: {get-transactions: on}
  eventual: {is: quorum, n: 2, r: 1, w: 1, sloppy: off, read-repair: off}
  raft: {leader: n1}

workload: {kind: feed, users: 4, own: on, read: 60%, post: 20%, set-acl: 20%}
deadline: 500ms
duration: 30s
seed: BOSS

faults:
  - at: 4s..5s
    for: 23s
    cut: n1 -/- n3
    page: 1s
    say: n1 and n3, which hold the friends lists, can't reach each other. Every other link works.

moves: {budget: 1, refill: 1m, allow: [transfer], from: page}

score:
  uptime: 88%
  contracts: [no-leaks]
  stars: [700, 800]

show: {details: [attention]}

plays:
  - {name: reference, strategy: causal, expect: [stars is 3, uptime is 100%, counts.leak is 0]}
  - {name: best eventual, strategy: eventual, expect: [outcome is lost, uptime is 100%, counts.leak >= 1]}
  - {name: idle raft, strategy: raft, expect: [outcome is lost, correctness is 100%]}
  - {name: best raft, strategy: raft, moves: [page 1 + 0s transfer n2], expect: [stars is 3]}
lesson: {choice: on}

hints:
  - Old is fine here, but out of order is not. Which strategies keep a post behind the change that came before it?
  - Causal holds a post back until its list has arrived. Raft orders everything, but each replica must reach the leader.
  - "Pick causal and watch. Or pick raft, and `transfer n2` to get a leader that everyone can reach."

debrief:
  aha: >
    Eventual consistency can let a post overtake the list. Causal holds it back and keeps answering, with old feeds.
    Raft keeps the order too, but needs a leader that all can reach. Ask for no more than the business needs.
  endings:
    - when: [offer is eventual, counts.leak is 0]
      say: >
        Nobody saw a new post with an old list tonight, but eventual consistency does nothing to prevent it. Causal
        would hold the post back until its list arrived.
    - when: [offer is eventual, counts.leak >= 1]
      say: >
        Eventual consistency let a post overtake the list. It promises that replicas agree in the end, and nothing about
        the order in which changes show.
  nouns:
    places: {us: America, eu: Europe}
    people: {set-acl: Alice, post: Alice, read: the boss}
    things: {set-acl: her friends list, post: what she really thinks, read: Alice's feed}
  ask: If the whole ocean cable were cut, which of the two winners would still serve Europe?
  sources:
    - "Lloyd, Freedman, Kaminsky and Andersen 2011: Don't settle for eventual, scalable causal consistency for wide-area storage with COPS"
