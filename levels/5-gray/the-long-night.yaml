# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: the-long-night
title: The Long Night
act: 5
number: 5
teaches: >
  No one strategy fits everything. Pick one per product, ignore what can wait, and move any data that exists in only one
  place while you still can.
story: >
  Five machines hold a store's shopping carts and a relief fund of 5,400. The fund pays anyone who asks, but never a
  cent more than it has. At 1:26, one continent cashes out. You've seen all this before, just not in this order.

cluster:
  regions:
    us: {nodes: n1 n2, clients: 5/s}
    eu: {nodes: n3 n4, clients: {0s: 4/s, 86s: 12/s}}
    ap: {nodes: n5, clients: 3/s}
  rtt: {inside: 2ms, us~eu: 80ms, us~ap: 150ms, eu~ap: 180ms}

products:
  cart:
    share: 60%
    workload: {kind: cart, carts: 30, add: 50%, remove: 10%, view: 40%}
    strategies:
      raft: {leader: n1}
      crdt: {gossip: 10s}
    deadline: 300ms
    score: {uptime: 90%, truth: 98%, prices: {stale-read: 0.001, lost-add: 4}, stars: [700, 830]}
  bank:
    share: 40%
    workload: {kind: bank, accounts: 1, opening: 5400, sums: 5..25, withdraw: 70%, deposit: 10%, balance: 20%}
    strategies:
      raft: {leader: n1}
      crdt: {}
      escrow: {shares: "us:50 eu:30 ap:20", gossip: 2s}
    deadline: 300ms
    score: {uptime: 92.5%, truth: 97%, prices: {stale-read: 0.001, overdraft: 10}, contracts: [money-conserved], stars: [700, 830]}

duration: 112s
seed: OWL

causes:
  europe: {was: "n5 lost its disk, and Europe cashed out during the storm."}
  america:
    was: n5 lost its disk, and America cashed out during the storm.
    clients: {us: {0s: 5/s, 86s: 18/s}, eu: 2.8/s}
  asia:
    was: n2 lost its disk, and Asia cashed out during the storm.
    clients: {eu: 3.5/s, ap: {0s: 3/s, 86s: 9/s}}
  westward:
    was: n3 lost its disk, and America cashed out during the storm.
    clients: {us: {0s: 5/s, 86s: 18/s}, eu: 2.5/s}

faults:
  - {at: 12s..14s, for: 18s, cut: us | eu ap, say: The Atlantic has gone quiet.}
  - {at: 34s..36s, clock: n4, jump: 1h, say: n4 thinks it's an hour later than it is.}
  - {at: 43s, for: 13s, lose-sync: n5, if: europe or america, say: n5's disk has bad sectors. A new one is on the way.}
  - {at: 56s..57s, crash: n5, disk: wipe, if: europe or america, say: "n5 is gone, and so is its disk."}
  - at: fault 4 + 14s
    restart: n5
    if: europe
    say: n5 is back with an empty disk. Europe is about to cash out, and a storm could cut it off in 15 s.
  - {at: 88s..90s, for: 20s, cut: eu | us ap, if: europe, say: Europe is on its own.}
  - at: fault 4 + 14s
    restart: n5
    if: america
    say: n5 is back with an empty disk. America is about to cash out, and a storm could cut it off in 15 s.
  - {at: fault 6 + 0s, for: 20s, cut: us | eu ap, if: america or westward, say: America is on its own.}
  - {at: 43s, for: 13s, lose-sync: n2, if: asia, say: n2's disk has bad sectors. A new one is on the way.}
  - {at: fault 4 + 0s, crash: n2, disk: wipe, if: asia, say: "n2 is gone, and so is its disk."}
  - at: fault 4 + 14s
    restart: n2
    if: asia
    say: n2 is back with an empty disk. Asia is about to cash out, and a storm could cut it off in 15 s.
  - {at: fault 6 + 0s, for: 20s, cut: ap | us eu, if: asia, say: Asia is on its own.}
  - {at: 43s, for: 13s, lose-sync: n3, if: westward, say: n3's disk has bad sectors. A new one is on the way.}
  - {at: fault 4 + 0s, crash: n3, disk: wipe, if: westward, say: "n3 is gone, and so is its disk."}
  - at: fault 4 + 14s
    restart: n3
    if: westward
    say: n3 is back with an empty disk. America is about to cash out, and a storm could cut it off in 15 s.

moves: {budget: 3, refill: 14s, allow: [route, tune, rebalance, repair, clock], knobs: [bank.stand-in-limit, cart.gossip], from: page}

plays:
  - {name: idle, strategy: "cart=crdt,bank=escrow", expect: [outcome is lost]}
  - {name: ask the majority about everything, strategy: "cart=raft,bank=raft", expect: [outcome is lost, truth is 100%]}
  - name: "tempting, yes to everybody"
    strategy: cart=crdt,bank=crdt
    moves: [page 3 + 3s tune cart.gossip 1s, page 3 + 4s route ap n1]
    expect: [outcome is lost, uptime >= 97%]
  - name: the carts alone
    strategy: cart=crdt,bank=escrow
    moves: [page 3 + 3s tune cart.gossip 1s, page 3 + 4s route ap n1]
    expect: [stars < 3]
  - name: the money to Europe, whatever the pager says
    strategy: cart=crdt,bank=escrow
    cause: asia
    moves: [page 3 + 4s tune cart.gossip 1s, page 3 + 5s rebalance n5 n3 2000, page 5 + 4s rebalance n1 n3 600]
    expect: [outcome is lost]
  - name: reference
    strategy: cart=crdt,bank=escrow
    moves:
      - page 3 + 0s route ap n1 if europe or america
      - page 3 + 0s route us n1 if asia
      - page 3 + 0s route eu n4 if westward
      - page 3 + 0s tune cart.gossip 1s
      - page 3 + 1s rebalance n5 n3 2000 if europe
      - page 3 + 1s rebalance n5 n1 2000 if america
      - page 3 + 1s rebalance n2 n5 2000 if asia
      - page 3 + 1s rebalance n3 n1 2000 if westward
      - page 5 + 0s route ap home if america
      - page 5 + 8s rebalance n2 n4 400 if europe
      - page 5 + 8s rebalance n1 n3 200 if europe
      - page 5 + 8s rebalance n4 n2 400 if america
      - page 5 + 8s rebalance n5 n1 300 if westward
    expect: [stars is 3]
lesson: {without: [rebalance, tune]}

hints:
  - Pick a strategy for each product. You can merge two carts, but what if you pay out your last hundred twice?
  - Not every page needs action. Each time, ask yourself what exists in only one place and how long the link will stay up.
  - >
    When a disk is dying, `tune cart.gossip 1s`, route that machine's customers elsewhere, and `rebalance` its money to
    another node. When the storm warning comes, move the money to that continent, and bring back anyone you routed there.

debrief:
  aha: >
    The carts never needed consensus; the fund needed it up front. One page needed no action at all. The theorem
    never made the call. You did, product by product and minute by minute.
  ask: Which of your products could keep serving on its own tonight? Which has a limit you can never exceed?
  sources:
    - "Brewer 2012: CAP twelve years later, how the rules have changed"
    - "Bailis and Kingsbury 2014: The network is reliable"
    - "Bailis et al. 2014: Coordination avoidance in database systems"
