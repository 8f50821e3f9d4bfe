# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: the-last-seat
title: The Last Seat
act: 4
number: 1
teaches: >
  Split the promise, not the data. Hand out shares before the partition, and each side can enforce a global rule on its
  own.
story: >
  There are 600 seats for a band's latest farewell tour, and each continent has 200 to sell. The opening rush hits one
  of them from 0:30 to 0:50. Marketing is praying for rain. What do you say to two people who bought the same seat?

cluster:
  regions:
    us: {nodes: n1, clients: {0s: 0.3/s, 30s: 8.5/s, 50s: 0.3/s, 72s: 6/s}}
    eu: {nodes: n2, clients: {0s: 0.3/s, 30s: 8.5/s, 50s: 0.3/s, 72s: 6/s}}
    ap: {nodes: n3, clients: {0s: 0.3/s, 30s: 8.5/s, 50s: 0.3/s, 72s: 6/s}}
  rtt: {inside: 2ms, us~eu: 80ms, us~ap: 150ms, eu~ap: 180ms}

strategies:
  escrow: {shares: even}
  raft: {leader: n1}
  crdt: {}

workload: {kind: tickets, seats: 600, reserve: 100%}
deadline: 300ms
duration: 77s
seed: BAND

causes:
  europe:
    was: The rush was in Europe. The storm hit America, where everyone stayed in and bought tickets.
    clients:
      us: {0s: 0.3/s, 46s: 9/s, 70s: 0.3/s, 72s: 6/s}
      eu: {0s: 0.3/s, 30s: 14.5/s, 50s: 0.3/s, 72s: 6/s}
      ap: {0s: 0.3/s, 72s: 6/s}
  asia:
    was: The rush was in Asia. The storm hit Europe, where everyone stayed in and bought tickets.
    clients:
      us: {0s: 0.3/s, 72s: 6/s}
      eu: {0s: 0.3/s, 46s: 8.5/s, 70s: 0.3/s, 72s: 6/s}
      ap: {0s: 0.3/s, 30s: 15/s, 50s: 0.3/s, 72s: 6/s}
  america:
    was: The rush was in America. The storm hit Asia, where everyone stayed in and bought tickets.
    clients:
      us: {0s: 0.3/s, 30s: 14/s, 50s: 0.3/s, 72s: 6/s}
      eu: {0s: 0.3/s, 72s: 6/s}
      ap: {0s: 0.3/s, 46s: 9.5/s, 70s: 0.3/s, 72s: 6/s}
  pacific:
    was: The rush was in Asia. The storm hit America, where everyone stayed in and bought tickets.
    clients:
      us: {0s: 0.3/s, 46s: 9/s, 70s: 0.3/s, 72s: 6/s}
      eu: {0s: 0.3/s, 72s: 6/s}
      ap: {0s: 0.3/s, 30s: 14.5/s, 50s: 0.3/s, 72s: 6/s}

pages:
  - {at: 19s..21s, say: "A storm is nearing somebody's coast. In 20 s, every cable could go down for half a minute."}
  - {at: 31s, say: "The rush is on, and the cables have about ten seconds left."}
  - {at: 72s, say: "The cables are back, and the whole world wants the last few seats."}
faults:
  - {at: 41s..42s, for: 28s..29s, cut: us | eu | ap, say: Each continent is on its own now.}
  - {at: 17s, for: 25s, link: n1 <-> *, loss: 20%, unseen: 1m, if: europe or pacific}  # the storm's edge
  - {at: 17s, for: 25s, link: n2 <-> *, loss: 20%, unseen: 1m, if: asia}
  - {at: 17s, for: 25s, link: n3 <-> *, loss: 20%, unseen: 1m, if: america}

moves: {budget: 3, refill: 15s, allow: [probe, rebalance], from: page}

score:
  uptime: 83.5%
  prices: {oversold: 40}
  contracts: [no-oversell]
  stars: [720, 925]

plays:
  - {name: idle, strategy: escrow, expect: [outcome is lost, truth is 100%]}
  - {name: ask everybody, strategy: raft, expect: [outcome is lost, "page 3 + 15s served(eu, 5s) is 0%"]}
  - name: tempting, sell to whoever asks
    strategy: crdt
    expect: [outcome is lost, uptime >= 99%, counts.oversold >= 2, contracts.no-oversell is broken]
  - {name: when the storm is there, strategy: escrow, moves: [page 3 + 2s rebalance n3 n2 85], expect: [outcome is lost]}
  - name: both quiet continents chip in for the rush
    strategy: escrow
    moves: [page 2 + 0s rebalance n3 n2 55, page 2 + 0s rebalance n1 n2 55]
    expect: [outcome is won, stars < 3]
  - {name: the right donor and nothing for the rainy day, strategy: escrow, moves: [page 2 + 0s rebalance n3 n2 140], expect: [stars is 2]}
  - name: bet on Europe before the sale opens
    strategy: escrow
    cause: asia
    moves: [page 1 + 4s rebalance n3 n2 85, page 1 + 6s rebalance n1 n2 30]
    expect: [outcome is lost]
  - name: reference
    strategy: escrow
    moves:
      - page 1 + 0s probe n1
      - page 2 + 1s rebalance n3 n2 122 if europe
      - page 2 + 1s rebalance n3 n1 56 if europe
      - page 2 + 1s rebalance n1 n3 132 if asia
      - page 2 + 1s rebalance n1 n2 46 if asia
      - page 2 + 1s rebalance n2 n1 112 if america
      - page 2 + 1s rebalance n2 n3 66 if america
      - page 2 + 1s rebalance n2 n3 122 if pacific
      - page 2 + 1s rebalance n2 n1 56 if pacific
    expect: [stars is 3, truth is 100%]
lesson: {without: [rebalance]}

hints:
  - A machine doesn't need permission to sell its own share. Whose share will outlast the storm, and whose won't?
  - >
    There's more than one crowd. What do people do when it pours? The storm is already hitting one continent's cables;
    `probe` to see which. You can't move seats after the cables go down.
  - >
    For the rush, multiply its rate by the seconds left and add 25. Keep about 15 on the dry, quiet continent, and send
    the rest into the storm. Rush in eu, storm over us: `rebalance n3 n2 122` and `rebalance n3 n1 56`.

debrief:
  aha: >
    No machine can count to 600 alone, but each can count to 200. Selling only its own seats kept each one within the
    limit, cable or no cable. You just had to decide who got how many before the cables went down. But failures and
    traffic often share a cause: the storm that cut the cables also kept a whole continent indoors, shopping.
  ask: Which of your limits could be split into shares? If one ran low, who would notice in time?
  sources:
    - "O'Neil 1986: The escrow transactional method"
    - "Balegas et al. 2015: Extending eventually consistent cloud databases for enforcing numeric invariants"
    - "Bailis et al. 2014: Coordination avoidance in database systems"
