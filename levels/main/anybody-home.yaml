# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: anybody-home
title: Anybody Home?
act: 2
number: 20
teaches: >
  A timeout is a guess that silence means failure. It must outlast a round trip, and all that you add to it is downtime.
story: >
  You run an auction on three continents, with a replica on each and round trips of 200 to 240 ms. America's replica is
  in charge, and a digger is parked beside its line to the other two. Its bidders have a line to every replica.

cluster:
  regions:
    us: {nodes: n1, clients: 8/s}
    eu: {nodes: n2, clients: 8/s}
    asia: {nodes: n3, clients: 8/s}
  rtt: {us~eu: 200ms, us~asia: 220ms, eu~asia: 240ms}

strategies:
  raft: {leader: n1, election-timeout: 5s}
  primary-backup: {primary: n1}
  crdt: {gossip: 100ms}
plan: {knobs: [election-timeout]}

workload: {kind: register, keys: 5, reads: 60%}
deadline: 1s
duration: 32s
seed: DIG

faults:
  - at: 6s
    for: 24s
    cut: n1 | n2 n3 c:eu c:asia
    page: 3s
    say: The digger has struck. Until 0:30, n1 hears from nobody but America's bidders.

moves: {budget: 3, refill: 1m, allow: [route], from: page}

score:
  uptime: 65%
  correctness: 72%
  prices: {stale-read: 2, lost-write: 5, diverged-write: 5}
  stars: [700, 870]

show:
  settings:
    election-timeout:
      say: Wait {} for a leader or for votes
      values: [100ms, 200ms, 500ms, 1s, 2s, 5s, 10s]
  details: [terms, attention]
  values: [bid]

plays:
  - {name: idle raft, strategy: raft, expect: [outcome is lost, correctness is 100%]}
  - {name: too short, strategy: raft, knobs: {election-timeout: 200ms}, moves: [page 1 + 0s route us n2], expect: [outcome is lost]}
  - {name: reference, strategy: raft, knobs: {election-timeout: 500ms}, moves: [page 1 + 0s route us n2], expect: [stars is 3, correctness is 100%]}
  - {name: too long, strategy: raft, moves: [page 1 + 0s route us n2], expect: [outcome is won, stars < 3]}
  - {name: best primary-backup, strategy: primary-backup, expect: [outcome is lost]}
  - {name: best crdt, strategy: crdt, moves: [page 1 + 0s route us n2, page 1 + 0s route asia n2], expect: [stars is 3, uptime is 100%]}
  - {name: two replicas, strategy: crdt, moves: [page 1 + 0s route us n2], expect: [stars is 2, uptime is 100%]}
  - {name: idle crdt, strategy: crdt, expect: [outcome is lost]}
  - {name: a whole second, strategy: raft, knobs: {election-timeout: 1s}, moves: [page 1 + 0s route us n2], expect: [stars is 3]}
lesson: {choice: on}

hints:
  - An election takes round trips too. What happens if the candidates give up before the votes arrive?
  - Allow a few round trips and no more. And a new leader doesn't help the bidders who still ask n1.
  - "Pick raft with a timeout of 500ms. At the page, `route us n2`."

debrief:
  frontier: on
  aha: >
    Raft replaces a leader that is cut off only after a timeout, and until then nobody is served. Make it shorter than a
    round trip, and no leader lasts. Either way no answer is wrong: unless reads trust a lease, timing affects only
    uptime.
  nouns:
    places: {us: America, eu: Europe, asia: Asia}
    people: {write: a bidder, read: a rival bidder}
    others: {write: another bidder}
    things: {write: the top bid}
  ask: Who chose the timeouts in your own system, and for which network?
  sources:
    - "Ongaro and Ousterhout 2014: In search of an understandable consensus algorithm, on timing and availability"
