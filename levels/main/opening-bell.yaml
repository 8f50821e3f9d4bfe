# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: opening-bell
title: Opening Bell
act: 3
number: 31
teaches: >
  How long an old copy is good enough depends on how fast the data changes. A response that was right can become wrong.
story: >
  You publish share prices, and Europe is about to be cut off. Only its traders are awake until America opens at 0:22.
  One request in four changes a price, and what Europe changes on its own will be out of date for America.

cluster:
  regions:
    us: {nodes: n1 n2, clients: {0s: 0.5/s, 22s: 32/s}}
    eu: {nodes: n3, clients: 26/s}
  rtt: {inside: 2ms, us~eu: 80ms}

strategies:
  raft: {leader: n1}
  quorum: {r: 1, w: 1, sloppy: off}
  crdt: {gossip: 100ms}

workload: {kind: register, keys: 24, reads: 75%}
deadline: 400ms
duration: 38s
seed: BEAR

faults:
  - at: 2s
    for: 35s
    cut: us | eu
    page: 1s
    say: Europe is cut off until 0:37. For now, America changes a price only every eight seconds or so.
pages:
  - {at: 10s, say: "America's exchange will open at 0:22. From then on it changes eight of the 24 prices every second."}

moves: {budget: 2, refill: 1m, allow: [reads, fence, tune], knobs: [r], from: page}

score:
  uptime: 45%
  correctness: 70%
  prices: {stale-read: 2, new-old-inversion: 2}
  stars: [620, 720]

show: {details: [attention, clock], values: [price]}

plays:
  - {name: idle raft, strategy: raft, expect: [outcome is lost, correctness is 100%]}
  - {name: too early, strategy: raft, moves: [page 1 + 0s reads n3 stale, page 2 + 0s reads n3 strong], expect: [stars is 2]}
  - {name: reference, strategy: raft, moves: [page 1 + 0s reads n3 stale, page 2 + 13s reads n3 strong], expect: [stars is 3]}
  - {name: too late, strategy: raft, moves: [page 1 + 0s reads n3 stale, page 2 + 22s reads n3 strong], expect: [stars < 3]}
  - {name: only the first response, strategy: raft, moves: [page 1 + 0s reads n3 stale], expect: [outcome is lost]}
  - {name: best quorum, strategy: quorum, moves: [page 2 + 11s fence n3], expect: [stars >= 2]}
  - {name: a larger quorum, strategy: quorum, moves: [page 2 + 12s tune r 2], expect: [stars < 3, correctness < 85%]}
  - {name: best crdt, strategy: crdt, moves: [page 2 + 11s fence n3], expect: [stars >= 2]}
  - {name: idle crdt, strategy: crdt, expect: [outcome is lost, uptime is 100%]}
lesson: {choice: on}

hints:
  - An old copy is right until somebody changes the price. When will most of Europe's prices be wrong?
  - An old price costs several refusals, so answer only while few are old. After the bell that lasts only a second or two.
  - "Pick raft. At the first page, `reads n3 stale`. At 0:23, `reads n3 strong`."

debrief:
  frontier: on
  aha: >
    Stale reads are nearly free while the other side is quiet, and mostly wrong once it is busy. So staleness is best
    bounded by how much has changed, not by the clock, and an emergency setting needs somebody to turn it off.
  nouns:
    places: {us: America, eu: Europe}
    people: {write: a trader, read: an investor}
    others: {write: another trader}
    things: {write: the share's price}
  ask: Which of your emergency settings are still on?
  sources:
    - "Yu and Vahdat 2000: Design and evaluation of a continuous consistency model for replicated services"
