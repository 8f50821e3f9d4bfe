# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: one-cart-two-phones
title: One Cart, Two Phones
act: 1
number: 18
teaches: >
  If both sides take writes, you need a rule to merge them. The rule decides what is lost.
story: >
  Families share carts across the Atlantic. A cart must always take changes, and may look old for a while. Grandma's tea
  must stay in, and Dad's drum kit out. Siblings keep each item of both carts; a CRDT merges each change.

cluster:
  regions:
    us: {nodes: n1 n2, clients: 12/s}
    eu: {nodes: n3, clients: 8/s}
  rtt: {inside: 2ms, us~eu: 80ms}

strategies:
  last-write: {is: quorum, r: 1, w: 1, conflict: lww}
  raft: {leader: n1}
  crdt: {}
  siblings: {is: quorum, r: 1, w: 1, conflict: siblings}

workload: {kind: cart, carts: 10, add: 45%, remove: 25%, view: 30%}
deadline: 400ms
duration: 30s
seed: TEA

faults:
  - {at: 6s..7s, for: 16s, cut: us | eu, say: The cable is cut. Both sides want to change the same carts.}

score:
  model: eventual
  uptime: 95%
  stars: [700, 800]

show: {}

plays:
  - {name: best last-write, strategy: last-write, expect: [outcome is lost, counts.lost-add >= 15]}
  - {name: best raft, strategy: raft, expect: [outcome is lost, correctness is 100%]}
  - {name: reference, strategy: crdt, expect: [stars is 3, uptime is 100%, correctness is 100%]}
  - name: best siblings
    strategy: siblings
    expect: [outcome is lost, counts.lost-add is 0, counts.resurrected-item >= 10]
lesson: {choice: on}

hints:
  - Three of these keep taking changes on both sides. What does each do with two versions of one cart?
  - Keeping the newer cart drops the other side's additions. Keeping every item of both brings back what was removed.
  - Pick crdt. It tracks each addition and each removal, so it can merge them.

debrief:
  aha: >
    Staying available leaves conflicts to resolve. Last-write-wins throws away one side's additions. Merging siblings
    keeps them, but brings removed items back. A CRDT merges both kinds of change, though its views are old meanwhile.
  nouns:
    places: {us: America, eu: Europe}
    people: {add: Grandma, remove: Dad, view: Mum}
    others: {add: Grandpa, remove: Auntie}
    things: {add: the tea, remove: the drum kit}
  ask: Could any merge rule repair a seat that was sold on both sides?
  sources:
    - "DeCandia et al. 2007: Dynamo, Amazon's highly available key-value store, on carts and deleted items that come back"
    - "Shapiro, Preguiça, Baquero and Zawirski 2011: A comprehensive study of convergent and commutative replicated data types"
