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
  There are 330 seats for a band's latest farewell tour, and each continent has 110 to sell. Tickets go on sale at 0:30,
  and nobody knows where the fans will show up. What do you say to two people who bought the same seat?

cluster:
  regions:
    us: {nodes: n1, clients: 1.2/s}
    eu: {nodes: n2, clients: {0s: 0.4/s, 30s: 7/s, 65s: 0.4/s}}
    ap: {nodes: n3, clients: 0.3/s}
  rtt: {inside: 2ms, us~eu: 80ms, us~ap: 150ms, eu~ap: 180ms}

strategies:
  escrow: {shares: even}
  raft: {leader: n1}
  crdt: {}

workload: {kind: tickets, seats: 330, reserve: 100%}
deadline: 300ms
duration: 70s
seed: BAND

causes:
  europe: {was: The fans were in Europe.}
  asia:
    was: The fans were in Asia.
    clients: {us: 0.3/s, eu: 1.2/s, ap: {0s: 0.4/s, 30s: 7/s, 65s: 0.4/s}}
  america:
    was: The fans were in America.
    clients: {us: {0s: 0.4/s, 30s: 6.8/s, 65s: 0.4/s}, eu: 0.3/s, ap: 0.7/s}
  both:
    was: The fans were split between Europe and Asia. America barely noticed.
    clients: {us: 0.1/s, eu: {0s: 0.4/s, 30s: 4.6/s, 65s: 0.4/s}, ap: {0s: 0.4/s, 30s: 4.6/s, 65s: 0.4/s}}

pages:
  - {at: 19s..21s, say: "Storm warning: in 20 s, every cable could go down for half a minute."}
  - {at: 31s, say: "Tickets are on sale, and fans are pouring in. The storm hits in ten seconds."}
faults:
  - {at: 41s..44s, for: 28s..30s, cut: us | eu | ap, say: Each continent is on its own now.}

moves: {budget: 3, allow: [rebalance], from: page}

score:
  uptime: 76%
  prices: {oversold: 40}
  contracts: [no-oversell]
  stars: [700, 800]

plays:
  - {name: idle, strategy: escrow, expect: [outcome is lost, truth is 100%]}
  - {name: ask everybody, strategy: raft, expect: [outcome is lost, "page 3 + 15s served(eu, 5s) is 0%"]}
  - name: tempting, sell to whoever asks
    strategy: crdt
    expect: [outcome is lost, uptime >= 99%, counts.oversold >= 5, contracts.no-oversell is broken]
  - {name: when the storm is there, strategy: escrow, moves: [page 3 + 2s rebalance n3 n2 85], expect: [outcome is lost]}
  - {name: from one only, strategy: escrow, moves: [page 2 + 3s rebalance n3 n2 85], expect: [stars < 3]}
  - name: bet on Europe before the sale opens
    strategy: escrow
    cause: asia
    moves: [page 1 + 4s rebalance n3 n2 85, page 1 + 6s rebalance n1 n2 30]
    expect: [outcome is lost]
  - name: reference
    strategy: escrow
    moves:
      - page 2 + 3s rebalance n3 n2 85 if europe
      - page 2 + 4s rebalance n1 n2 30 if europe
      - page 2 + 3s rebalance n1 n3 85 if asia
      - page 2 + 4s rebalance n2 n3 30 if asia
      - page 2 + 3s rebalance n2 n1 85 if america
      - page 2 + 4s rebalance n3 n1 65 if america
      - page 2 + 3s rebalance n1 n2 50 if both
      - page 2 + 4s rebalance n1 n3 50 if both
    expect: [stars is 3, truth is 100%]
lesson: {without: [rebalance]}

hints:
  - A machine doesn't need permission to sell its own share. Whose share will outlast the storm, and whose won't?
  - >
    Once the sale starts, compare customers per second on the map and see whose share is shrinking. You can't move seats
    after the cables go down.
  - >
    Move seats to the crowd. If the fans are in eu, `rebalance n3 n2 85` and `rebalance n1 n2 30`. Same idea for us or
    ap. If two continents are busy, give each 50 from the third.

debrief:
  aha: >
    No machine can count to 330 alone, but each can count to 110. Selling only its own seats kept each one within the
    limit, cable or no cable. You just had to decide who got how many, after you knew where the buyers were but before
    the cables went down.
  ask: Which of your limits could be split into shares? If one ran low, who would notice in time?
  sources:
    - "O'Neil 1986: The escrow transactional method"
    - "Balegas et al. 2015: Extending eventually consistent cloud databases for enforcing numeric invariants"
    - "Bailis et al. 2014: Coordination avoidance in database systems"
