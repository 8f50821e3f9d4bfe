# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: the-last-seat
title: The Last Seat
act: 4
number: 1
teaches: >
  Split the promise, not the data. Each side can enforce a global rule on its own share. Until you know who needs the
  rest, keep it where everyone can reach it.
story: >
  There are 1,200 seats for a band's latest farewell tour, 400 per continent. From 0:20 to 0:40, about 40 fans a second
  will rush one of them. Nobody knows which. What do you say to two people who bought the same seat?

cluster:
  regions:
    us: {nodes: n1, clients: {0s: 0.5/s, 20s: 16/s, 40s: 3/s, 57s: 20/s}}
    eu: {nodes: n2, clients: {0s: 0.5/s, 20s: 16/s, 40s: 3/s, 57s: 20/s}}
    ap: {nodes: n3, clients: {0s: 0.5/s, 20s: 16/s, 40s: 3/s, 57s: 20/s}}
  rtt: {inside: 2ms, us~eu: 80ms, us~ap: 150ms, eu~ap: 180ms}

strategies:
  escrow: {shares: even}
  raft: {leader: n1}
  crdt: {}

workload: {kind: tickets, seats: 1200, reserve: 100%}
deadline: 300ms
duration: 62s
seed: BAND

causes:
  europe:
    was: The rush was in Europe. Seats could only get there through America, and took 4.5 s on the slower cable.
    third-star: 945
    clients: {us: {0s: 0.5/s, 20s: 7/s, 57s: 20/s}, eu: {0s: 0.5/s, 20s: 40/s, 40s: 0.5/s, 57s: 20/s}, ap: {0s: 0.5/s, 57s: 20/s}}
  asia:
    was: The rush was in Asia. Seats could only get there through Europe, and took 4.5 s on the slower cable.
    third-star: 945
    clients: {us: {0s: 0.5/s, 57s: 20/s}, eu: {0s: 0.5/s, 20s: 9/s, 57s: 20/s}, ap: {0s: 0.5/s, 20s: 38/s, 40s: 0.5/s, 57s: 20/s}}
  america:
    was: The rush was in America. Seats could only get there through Europe, and took 4.5 s on the slower cable.
    third-star: 945
    clients: {us: {0s: 0.5/s, 20s: 39/s, 40s: 0.5/s, 57s: 20/s}, eu: {0s: 0.5/s, 20s: 6/s, 57s: 20/s}, ap: {0s: 0.5/s, 57s: 20/s}}
  pacific:
    was: The rush was in Asia, on the faster cable. Europe's seats were stranded behind the slower one until 0:42.
    clients: {us: {0s: 0.5/s, 20s: 2/s, 57s: 20/s}, eu: {0s: 0.5/s, 57s: 20/s}, ap: {0s: 0.5/s, 20s: 39/s, 40s: 0.5/s, 57s: 20/s}}

pages:
  - {at: 5s..7s, say: "One cable snapped. The other two are slow and go down at 0:18. At 0:23, the crew reconnects only the busy continent."}
  - {at: 23s, say: "The rush is on. That continent's cable is back, until 0:37. The crew gets to the other cable at 0:42."}
  - {at: 42s, say: "The other cable is up until 0:51. After that, nothing until 0:56."}
  - {at: 56s, say: "The cables are back, and the whole world wants the last few seats."}
faults:
  - {at: 4s, for: 52s, cut: eu | ap, unseen: 14s, if: europe or pacific}
  - {at: 4s, for: 52s, cut: us | ap, unseen: 14s, if: asia or america}
  - {at: 18s, for: 5s, cut: us | eu | ap, page: never, told: page 1}
  - {at: 51s, for: 5s, cut: us | eu | ap, page: never, told: page 3}
  - {at: 18s, for: 24s, cut: us | eu ap, page: never, told: page 2, if: asia}  # the quiet continent
  - {at: 18s, for: 24s, cut: eu | us ap, page: never, told: page 2, if: pacific}
  - {at: 18s, for: 24s, cut: ap | us eu, page: never, told: page 2, if: europe or america}
  - {at: 37s, for: 19s, cut: us | eu ap, page: never, told-start: page 2, told: page 3, if: america}  # the one with the rush
  - {at: 37s, for: 19s, cut: eu | us ap, page: never, told-start: page 2, told: page 3, if: europe}
  - {at: 37s, for: 19s, cut: ap | us eu, page: never, told-start: page 2, told: page 3, if: asia or pacific}
  # Both are too slow to borrow over, so seats move only by hand.
  - {at: 4s, for: 52s, link: us <-> eu, delay: 4500ms, unseen: 24s, if: europe or pacific or america}
  - {at: 4s, for: 52s, link: eu <-> ap, delay: 4500ms, unseen: 24s, if: asia}
  - {at: 4s, for: 52s, link: us <-> ap, delay: 300ms, unseen: 24s, if: europe or pacific}
  - {at: 4s, for: 52s, link: us <-> eu, delay: 300ms, unseen: 24s, if: asia}
  - {at: 4s, for: 52s, link: eu <-> ap, delay: 300ms, unseen: 24s, if: america}

moves: {budget: 3, refill: 12s, allow: [probe, rebalance], from: page}

score:
  uptime: 78.2%
  prices: {oversold: 40}
  contracts: [no-oversell]
  stars: [720, 840]

show: {details: [attention, load]}

plays:
  - {name: idle, strategy: escrow, expect: [outcome is lost, truth is 100%]}
  - {name: ask everybody, strategy: raft, expect: [outcome is lost, "page 2 + 15s served(eu, 5s) is 0%"]}
  - {name: "tempting, sell to whoever asks", strategy: crdt, expect: [outcome is lost, uptime >= 99%, contracts.no-oversell is broken]}
  - {name: wait for the rush, strategy: escrow, moves: [page 2 + 0s rebalance n1 n2 300, page 3 + 0s rebalance n3 n1 200], expect: [outcome is won, stars < 3]}
  - name: pool, then give it all to the rush
    strategy: escrow
    moves: [page 1 + 1s rebalance n3 n1 260, page 2 + 0s rebalance n1 n2 630, page 3 + 0s rebalance n3 n1 110]
    expect: [stars is 2]
  - name: pool the same from both, whatever their cables
    strategy: escrow
    moves: [page 1 + 1s rebalance n2 n1 200, page 1 + 1s rebalance n3 n1 200, page 2 + 0s rebalance n1 n2 620, page 3 + 0s rebalance n3 n1 160]
    expect: [stars is 2]
  - name: reference
    strategy: escrow
    moves:
      - page 1 + 0s probe n1
      - page 1 + 1s rebalance n3 n1 265 if europe or pacific
      - page 1 + 1s rebalance n1 n2 260 if asia
      - page 1 + 1s rebalance n3 n2 260 if america
      - page 2 + 0s rebalance n1 n2 440 if europe
      - page 2 + 0s rebalance n2 n3 400 if asia
      - page 2 + 0s rebalance n2 n1 440 if america
      - page 2 + 0s rebalance n1 n3 650 if pacific
      - page 3 + 0s rebalance n3 n1 110 if europe
      - page 3 + 0s rebalance n1 n2 110 if asia
      - page 3 + 0s rebalance n3 n2 110 if america
      - page 3 + 0s rebalance n2 n1 200 if pacific
    expect: [stars is 3, truth is 100%]
  - {name: best raft, strategy: raft, expect: [outcome is lost]}
  - {name: best crdt, strategy: crdt, expect: [outcome is lost]}
lesson: {without: [rebalance]}

hints:
  - >-
    A machine can sell its own share without asking, but seats only move over a working cable. If you wait for the rush,
    whose seats can still get there? `probe` to find the snapped cable, and how slow the other two are.
  - >-
    One continent will have a cable to the rush, wherever it hits. Seats sent at 0:23 have to cross it first. How many
    does each of the others need until they arrive?
  - >
    If eu-ap snapped and us-eu takes seconds, pool in us right away, `rebalance n3 n1 260`, but let eu keep its seats. At
    0:23, keep what us will sell by 0:42 (its rate times 20) and send the rush the rest. At 0:42, fetch any leftovers.

debrief:
  nouns:
    places: {us: America, eu: Europe, ap: Asia}
  aha: >
    No machine can count to 1,200 alone, but each can count to 400. Selling only its own seats keeps each one within the
    limit, cable or no cable. The price is that seats get stranded. You don't have to guess where the rush will hit:
    seats parked on the continent with two cables can go either way. The others have to keep enough to last until more
    arrive, and that's longer at the end of a slow cable.
  ask: Which of your limits could be split into shares? If one ran low, who would notice in time?
  sources:
    - "O'Neil 1986: The escrow transactional method"
    - "Balegas et al. 2015: Extending eventually consistent cloud databases for enforcing numeric invariants"
    - "Bailis et al. 2014: Coordination avoidance in database systems"
