# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: the-like-button
title: The Like Button
act: 1
number: 15
teaches: >
  The same partition can call for the opposite choice: the business decides.
story: >
  New job, same cable, same ship. Now you count likes on cat videos. Nobody has ever noticed that a count was a little
  behind. Everybody notices when the button doesn't work. Every like must be counted in the end; the cats insist.

cluster:
  regions:
    us: {nodes: n1 n2, clients: 12/s}
    eu: {nodes: n3, clients: 8/s}
  rtt: {inside: 2ms, us~eu: 80ms}

strategies:
  crdt: {gossip: 100ms}
  raft: {leader: n1}

workload: {kind: counter, keys: 4, add: 75%, read: 25%}
deadline: 400ms
duration: 30s
seed: KIWI

faults:
  - {at: 6s, for: 16s, cut: us | eu, say: Your pager beeps. The cable between America and Europe is cut.}

score:
  model: linearizable  # old counts are charged, so that the trade shows: this level mirrors the first
  uptime: 95%
  correctness: 50%
  contracts: [no-lost-writes]
  stars: [700, 800]

show: {values: [likes]}

plays:
  - name: reference
    strategy: crdt
    expect: [stars is 3, uptime is 100%, counts.stale-read >= 30, counts.lost-add is 0]
  - {name: best raft, strategy: raft, expect: [outcome is lost, correctness is 100%, "18s served(eu, 5s) is 0%"]}
lesson: {choice: on}

hints:
  - The partition is the same as in Sold Out. The promises are not. Which one is strict now?
  - Europe's replica can't reach a majority. To keep the button working, it has to answer alone.
  - Pick crdt. Each side counts its own likes, and they add them up when the cable is back.

debrief:
  aha: >
    A CRDT keeps answering, with some old counts, and loses no like. Raft is never wrong, but refuses Europe. The rule:
    pick consistency (CP) when a wrong answer costs more than a refusal, and availability (AP) when a refusal costs
    more.
  nouns:
    places: {us: America, eu: Europe}
    people: {add: a cat lover, read: a viewer}
    others: {add: another cat lover}
    things: {add: the video's likes}
  ask: Likes from both sides can simply be added up. Why didn't that work for seats?
  sources:
    - "Shapiro, Preguiça, Baquero and Zawirski 2011: Conflict-free replicated data types"
    - "Brewer 2012: CAP twelve years later, how the rules have changed"
