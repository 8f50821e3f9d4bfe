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
  Five machines, with one batch of disks per continent, hold a store's carts and a relief fund of $6,200. The fund pays
  anyone, but never a cent more than it has. At 0:55, one continent cashes out. Put the coffee on.

cluster:
  regions:
    us: {nodes: n1 n2, clients: {0s: 5/s, 91s: 16/s}}
    eu: {nodes: n3 n4, clients: {0s: 4/s, 91s: 16/s}}
    ap: {nodes: n5, clients: 4/s}
  rtt: {inside: 2ms, us~eu: 80ms, us~ap: 150ms, eu~ap: 180ms}

products:
  cart:
    share: 60%
    workload: {kind: cart, carts: 30, add: 50%, remove: 10%, view: 40%}
    strategies:
      raft: {leader: n1}
      crdt: {gossip: 20s}
    deadline: 300ms
    score: {uptime: 90%, truth: 98%, prices: {stale-read: 0.001, lost-add: 4}, stars: [700, 840]}
  bank:
    share: 40%
    workload: {kind: bank, accounts: 1, opening: 6200, sums: 10..20, withdraw: 70%, deposit: 10%, balance: 20%}
    strategies:
      raft: {leader: n1}
      crdt: {gossip: 2s}
      escrow: {shares: "us:56 eu:32 ap:12", gossip: 2s}
    deadline: 300ms
    score: {uptime: 94%, truth: 98%, prices: {stale-read: 0.001, overdraft: 10}, contracts: [money-conserved], stars: [700, 840]}

duration: 104s
seed: OWL

causes:
  europe:
    was: n3's disk died, then its twin in n4. America cashed out, and Asia's opening share was too small.
    third-star: 905
    clients: {us: {0s: 5/s, 55s: 13/s, 91s: 16/s}}
  america:
    was: n2's disk died, then its twin in n1. Europe cashed out, and Asia's opening share was too small.
    third-star: 905
    clients: {eu: {0s: 4/s, 55s: 12/s, 91s: 16/s}}
  asia:
    was: n4's disk died, then its twin in n3. Asia cashed out, and its opening share was too small.
    clients: {ap: {0s: 4/s, 55s: 12/s}}
  single:
    was: n1's disk died, but its twin in n2 held up. Europe cashed out, and Asia's opening share was too small.
    third-star: 905
    clients: {eu: {0s: 4/s, 55s: 12/s, 91s: 16/s}}

faults:
  - {at: 7s..9s, for: 12s, cut: us | eu ap, say: The Atlantic has gone quiet.}
  - {at: 22s..23s, clock: n5, jump: 1h, say: n5 thinks it's an hour later than it is.}
  - {at: 27s, for: 15s, lose-sync: n3, if: europe, say: n3's disk has bad sectors. It has about 12 s left.}
  - {at: 27s, for: 15s, lose-sync: n2, if: america, say: n2's disk has bad sectors. It has about 12 s left.}
  - {at: 27s, for: 15s, lose-sync: n4, if: asia, say: n4's disk has bad sectors. It has about 12 s left.}
  - {at: 27s, for: 15s, lose-sync: n1, if: single, say: n1's disk has bad sectors. It has about 12 s left.}
  - {at: 27s, for: 22s, lose-sync: n4, unseen: 1m, if: europe}  # the twin, from the same batch
  - {at: 27s, for: 22s, lose-sync: n1, unseen: 1m, if: america}
  - {at: 27s, for: 22s, lose-sync: n3, unseen: 1m, if: asia}
  - {at: 41s, for: 14s, crash: n3, disk: wipe, if: europe, say: "n3 is gone, and so is its disk."}
  - {at: 41s, for: 14s, crash: n2, disk: wipe, if: america, say: "n2 is gone, and so is its disk."}
  - {at: 41s, for: 14s, crash: n4, disk: wipe, if: asia, say: "n4 is gone, and so is its disk."}
  - {at: 41s, for: 14s, crash: n1, disk: wipe, if: single, say: "n1 is gone, and so is its disk."}
  - {at: 48s, for: 7s, crash: n4, disk: wipe, if: europe, say: "n4 is gone too. Same batch, same mileage."}
  - {at: 48s, for: 7s, crash: n1, disk: wipe, if: america, say: "n1 is gone too. Same batch, same mileage."}
  - {at: 48s, for: 7s, crash: n3, disk: wipe, if: asia, say: "n3 is gone too. Same batch, same mileage."}
  - {at: 70s, for: 20s, cut: us | eu | ap, say: Each continent is on its own now.}
pages:
  - {at: 58s, say: "Everything's back up, on empty new disks. In 12 s, a storm takes out every cable for 20 s."}
  - {at: 91s, say: "The cables are back, and there's a run on whatever's left in the fund."}

# Not the bank's stand-in-limit: raised for the storm, it would get three stars without any planning.
moves: {budget: 4, refill: 8s, allow: [probe, route, tune, rebalance, repair, clock], knobs: [cart.gossip], from: page}

show: {details: [attention, load]}

plays:
  - {name: idle, strategy: "cart=crdt,bank=escrow", expect: [outcome is lost]}
  - {name: ask the majority about everything, strategy: "cart=raft,bank=raft", expect: [outcome is lost]}
  - name: "tempting, yes to everybody"
    strategy: cart=crdt,bank=crdt
    moves: [page 1 + 0s tune cart.gossip 1s, page 3 + 1s route eu n1, page 6 + 0s route eu home]
    expect: [outcome is lost, counts.overdraft >= 2]
  - name: everything to the machine next door
    strategy: cart=crdt,bank=escrow
    moves:
      - page 1 + 0s tune cart.gossip 1s
      - page 3 + 0s route eu n4
      - page 3 + 0s rebalance n3 n4 2000
      - page 5 + 0s route eu n1
      - page 6 + 0s route eu home
      - page 6 + 0s rebalance n1 n3 400
      - page 6 + 0s rebalance n2 n5 400
    expect: [stars < 3]
  - name: nobody asks how Asia has been paying
    strategy: cart=crdt,bank=escrow
    moves:
      - page 1 + 0s tune cart.gossip 1s
      - page 3 + 1s route eu n1
      - page 3 + 2s rebalance n3 n1 2000
      - page 3 + 2s rebalance n4 n1 2000
      - page 6 + 0s route eu home
      - page 6 + 0s rebalance n1 n3 680
    expect: [stars is 2]
  - name: reference
    strategy: cart=crdt,bank=escrow
    moves:
      - page 1 + 0s tune cart.gossip 1s
      - page 3 + 0s probe n4 if europe
      - page 3 + 0s probe n1 if america
      - page 3 + 0s probe n3 if asia
      - page 3 + 0s probe n2 if single
      - page 3 + 1s route eu n1 if europe or asia
      - page 3 + 1s route us n3 if america
      - page 3 + 1s route us n2 if single
      - page 3 + 2s rebalance n3 n1 2000 if europe or asia
      - page 3 + 2s rebalance n4 n1 2000 if europe or asia
      - page 3 + 2s rebalance n1 n3 2000 if america
      - page 3 + 2s rebalance n2 n3 2000 if america
      - page 3 + 2s rebalance n1 n2 2000 if single
      - page 6 + 0s route eu home if europe or asia
      - page 6 + 0s route us home if america
      - page 6 + 0s rebalance n1 n3 680 if europe or asia
      - page 6 + 0s rebalance n1 n5 680 if europe
      - page 6 + 0s rebalance n2 n5 950 if asia
      - page 6 + 3.5s rebalance n1 n5 750 if asia
      - page 6 + 0s rebalance n3 n1 800 if america
      - page 6 + 0s rebalance n3 n5 680 if america
      - page 5 + 0s rebalance n2 n5 680 if single
      - page 5 + 0s rebalance n2 n3 720 if single
    expect: [stars is 3]
  - name: "best cart=raft,bank=raft"
    strategy: "cart=raft,bank=raft"
    moves:
      - page 1 + 0s route us n1
      - page 1 + 10.5s route us home
    expect: [outcome is lost]
  - name: "best cart=raft,bank=crdt"
    strategy: "cart=raft,bank=crdt"
    moves:
      - page 1 + 13.6s route us n1
      - page 3 + 12s route us n3
      - page 3 + 13.5s route us home
      - page 6 + 12s route us n3
      - page 7 + 18.5s route us home if europe or america or asia
    expect: [outcome is lost]
  - name: "best cart=raft,bank=escrow"
    strategy: "cart=raft,bank=escrow"
    moves:
      - page 3 + 0s probe n4 if europe
      - page 3 + 0s probe n1 if america
      - page 3 + 0s probe n3 if asia
      - page 3 + 0s probe n2 if single
      - page 3 + 1s route eu n1 if europe or asia
      - page 3 + 1s route us n3 if america
      - page 3 + 1s route us n2 if single
      - page 3 + 2s rebalance n3 n1 2000 if europe or asia
      - page 3 + 2s rebalance n4 n1 2000 if europe or asia
      - page 3 + 2s rebalance n1 n3 2000 if america
      - page 3 + 2s rebalance n2 n3 2000 if america
      - page 3 + 2s rebalance n1 n2 2000 if single
      - page 6 + 0s route eu home if europe or asia
      - page 6 + 0s rebalance n1 n3 680 if europe or asia
      - page 6 + 0s rebalance n1 n5 680 if europe
      - page 6 + 0s route us home if america
      - page 6 + 0s rebalance n3 n1 800 if america
      - page 6 + 0s rebalance n3 n5 680 if america
      - page 6 + 0s rebalance n2 n5 950 if asia
      - page 5 + 0s rebalance n2 n5 680 if single
      - page 5 + 0s rebalance n2 n3 720 if single
      - page 6 + 3.5s rebalance n1 n5 750 if asia
    expect: [outcome is lost]
  - name: "best cart=crdt,bank=raft"
    strategy: "cart=crdt,bank=raft"
    moves:
      - page 1 + 0s route us n1
      - page 1 + 10.5s route us home
    expect: [outcome is lost]
  - name: "best cart=crdt,bank=crdt"
    strategy: "cart=crdt,bank=crdt"
    moves:
      - page 1 + 13.6s route us n1
      - page 3 + 12s route us n3
      - page 3 + 13.5s route us home
      - page 6 + 12s route us n3
      - page 7 + 18.5s route us home if europe or america or asia
    expect: [outcome is lost]
lesson: {without: [rebalance, tune]}

hints:
  - Pick a strategy for each product. You can merge two carts, but what if you pay out your last hundred twice?
  - >
    Not every page needs action. Each time, ask what exists in only one place, and `probe` wherever you'd move it. Before
    the storm, check every continent: who's been getting by on borrowed money?
  - >
    `tune cart.gossip 1s` early. When a disk is dying, probe its twin, route the customers to a healthy machine, and
    `rebalance` the money there. At the storm warning, send everyone `home`. Then give each continent, Asia included,
    about $150 for every request per second.

debrief:
  nouns:
    places: {us: America, eu: Europe, ap: Asia}
  aha: >
    Carts don't need consensus; a fund needs it up front. A machine that has spent its share looks healthy for as long
    as it can borrow, and two disks from one batch aren't two independent copies. A bad clock may need no action at all.
    The theorem never makes the call. You do, product by product and minute by minute.
  ask: Which of your products could keep serving on its own tonight? Which has a limit you can never exceed?
  sources:
    - "Brewer 2012: CAP twelve years later, how the rules have changed"
    - "Bailis and Kingsbury 2014: The network is reliable"
    - "Bailis et al. 2014: Coordination avoidance in database systems"
