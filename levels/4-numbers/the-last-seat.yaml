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
  There are 330 seats for a band's latest farewell tour, and each continent has 110 to sell. Bots pounce at 0:30, the real rush
  runs from 0:35 to 0:55 wherever it hits, and one fan club has its own sale. What do you say to two people who bought
  the same seat?

cluster:
  regions:
    us: {nodes: n1, clients: {0s: 0.3/s, 50s: 6/s, 70s: 0.3/s, 72s: 5/s, 75s: 0.3/s}}
    eu: {nodes: n2, clients: {0s: 0.3/s, 35s: 6.5/s, 55s: 0.3/s, 72s: 5/s, 75s: 0.3/s}}
    ap: {nodes: n3, clients: {0s: 0.3/s, 30s: 4/s, 35s: 0.3/s, 72s: 5/s, 75s: 0.3/s}}
  rtt: {inside: 2ms, us~eu: 80ms, us~ap: 150ms, eu~ap: 180ms}

strategies:
  escrow: {shares: even}
  raft: {leader: n1}
  crdt: {}

workload: {kind: tickets, seats: 330, reserve: 100%}
deadline: 300ms
duration: 77s
seed: BAND

causes:
  europe: {was: "The rush was in Europe, and America's fan club needed more than its share too."}
  asia:
    was: The rush was in Asia, and Europe's small fan club had seats to spare.
    clients:
      us: {0s: 0.3/s, 72s: 5/s}
      eu: {0s: 0.3/s, 30s: 4/s, 35s: 0.3/s, 50s: 2/s, 70s: 0.3/s, 72s: 5/s}
      ap: {0s: 0.3/s, 35s: 10.5/s, 55s: 0.3/s, 72s: 5/s}
  america:
    was: The rush was in America, but Asia's fan club was even bigger.
    clients:
      us: {0s: 0.3/s, 35s: 3.5/s, 55s: 0.3/s, 72s: 5/s}
      eu: {0s: 0.3/s, 30s: 4/s, 35s: 0.3/s, 72s: 5/s}
      ap: {0s: 0.3/s, 50s: 7.5/s, 70s: 0.3/s, 72s: 5/s}
  both:
    was: The rush was split between Europe and Asia, and America's small fan club had seats to spare.
    clients:
      us: {0s: 0.3/s, 30s: 4/s, 35s: 0.3/s, 50s: 1/s, 70s: 0.3/s, 72s: 5/s}
      eu: {0s: 0.3/s, 35s: 5.6/s, 55s: 0.3/s, 72s: 5/s}
      ap: {0s: 0.3/s, 35s: 5.6/s, 55s: 0.3/s, 72s: 5/s}

pages:
  - {at: 19s..21s, say: "Storm warning: in 20 s, every cable could go down for half a minute."}
  - {at: 31s, if: europe, say: "Tickets are on sale. The storm hits in ten seconds, and America's fan club wants 120 seats from 0:50 on."}
  - {at: 31s, if: asia, say: "Tickets are on sale. The storm hits in ten seconds, and Europe's fan club wants 40 seats from 0:50 on."}
  - {at: 31s, if: america, say: "Tickets are on sale. The storm hits in ten seconds, and Asia's fan club wants 150 seats from 0:50 on."}
  - {at: 31s, if: both, say: "Tickets are on sale. The storm hits in ten seconds, and America's fan club wants 20 seats from 0:50 on."}
  - {at: 72s, say: "The cables are back, and the whole world wants the last few seats."}
faults:
  - {at: 41s..42s, for: 28s..29s, cut: us | eu | ap, say: Each continent is on its own now.}

moves: {budget: 2, allow: [rebalance], from: page}

score:
  uptime: 91%
  prices: {oversold: 40}
  contracts: [no-oversell]
  stars: [750, 895]

plays:
  - {name: idle, strategy: escrow, expect: [outcome is lost, truth is 100%]}
  - {name: ask everybody, strategy: raft, expect: [outcome is lost, "page 3 + 15s served(eu, 5s) is 0%"]}
  - name: tempting, sell to whoever asks
    strategy: crdt
    expect: [outcome is lost, uptime >= 99%, counts.oversold >= 2, contracts.no-oversell is broken]
  - {name: when the storm is there, strategy: escrow, moves: [page 3 + 2s rebalance n3 n2 85], expect: [outcome is lost]}
  - {name: everything to the rush, strategy: escrow, moves: [page 2 + 6s rebalance n3 n2 80], expect: [stars < 3]}
  - {name: everything to the bots, strategy: escrow, moves: [page 2 + 0s rebalance n2 n3 60], expect: [outcome is lost]}
  - name: and the fan club's seats too
    strategy: escrow
    moves: [page 2 + 2s rebalance n3 n2 80, page 2 + 3s rebalance n1 n2 70]
    expect: [outcome is lost]
  - name: bet on Europe before the sale opens
    strategy: escrow
    cause: asia
    moves: [page 1 + 4s rebalance n3 n2 85, page 1 + 6s rebalance n1 n2 30]
    expect: [outcome is lost]
  - name: reference
    strategy: escrow
    moves:
      - page 2 + 6s rebalance n3 n2 42 if europe
      - page 2 + 6s rebalance n3 n1 28 if europe
      - page 2 + 6s rebalance n1 n3 88 if asia
      - page 2 + 6s rebalance n2 n3 30 if asia
      - page 2 + 6s rebalance n2 n3 62 if america
      - page 2 + 6s rebalance n1 n2 27 if both
      - page 2 + 6s rebalance n1 n3 27 if both
    expect: [stars is 3, truth is 100%]
lesson: {without: [rebalance]}

hints:
  - A machine doesn't need permission to sell its own share. Whose share will outlast the storm, and whose won't?
  - >
    Wait out the bots, then multiply the rush's rate by the seconds left until 0:55. The fan club needs what it asked for.
    Add a dozen per continent for walk-ins. You can't move seats after the cables go down.
  - >
    Rush in eu, club in us: `rebalance n3 n2 42` and `rebalance n3 n1 28`. If the club is small, take the seats it won't
    need. If it's bigger than the rush, give it the most.

debrief:
  aha: >
    No machine can count to 330 alone, but each can count to 110. Selling only its own seats kept each one within the
    limit, cable or no cable. You just had to decide who got how many, after you knew where the buyers were but before
    the cables went down. The crowd you can see isn't the only one coming.
  ask: Which of your limits could be split into shares? If one ran low, who would notice in time?
  sources:
    - "O'Neil 1986: The escrow transactional method"
    - "Balegas et al. 2015: Extending eventually consistent cloud databases for enforcing numeric invariants"
    - "Bailis et al. 2014: Coordination avoidance in database systems"
