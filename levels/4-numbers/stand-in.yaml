# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: stand-in
title: Market Day
act: 4
number: 2
teaches: >
  An offline machine can keep paying out if you give it a limit. That limit is the most one outage can cost, and it
  starts over every time the line comes back.
story: >
  It's market day in the valley. The co-op has 2,200 in the bank and pays cash for cattle. The ATM can hand out a
  quarter of that on its own; for more, it calls the bank and settles up. The hill above the line looks unstable.
  What's a cow worth?

cluster:
  regions:
    hub: {nodes: n1 n2 n3, clients: 1/s}
    valley: {nodes: b1, clients: {0s: 20/s, 14s: 34/s, 44s: 4/s}}
  rtt: {inside: 2ms, hub~valley: 30ms}

strategies:
  escrow: {shares: even, stand-in-limit: 0}
  raft: {leader: n1}

workload: {kind: bank, withdraw: 65%, deposit: 5%, balance: 30%, accounts: 1, opening: 2200, sums: 2..4}
deadline: {read: 150ms, write: 250ms}
duration: 53s
seed: BARN

causes:
  landslide:
    was: The line was cut, and the bank still held most of the money.
    third-star: 860
  early:
    was: The line was cut, and the early birds had already withdrawn a lot of the money.
    clients: {valley: {0s: 62/s, 13s: 21/s, 44s: 4/s}}
  payday:
    was: The line was cut on payday, and the town was drawing on the same account.
    clients: {hub: {0s: 10/s, 44s: 1/s}, valley: {0s: 20/s, 14s: 28/s, 44s: 4/s}}
  sagging:
    was: The line was just slow. Money still got through, and any limit came on top of it.
    clients: {valley: {0s: 20/s, 14s: 43/s, 44s: 4/s}}

faults:
  - at: 13s..15s
    for: 26s
    cut: hub | valley
    unseen: 14s
    if: landslide or early or payday
    say: A landslide hit the line. The valley's ATM isn't hearing back from the bank, and a crowd is forming.
  - at: fault 1 + 0s
    for: 26s
    link: hub <-> valley
    delay: 7s
    unseen: 14s
    if: sagging
    say: A landslide hit the line. The valley's ATM isn't hearing back from the bank, and a crowd is forming.
  - {at: fault 1 + 31s, cut: hub | valley, page: 4s, say: "There goes the rest of the hill, and the line with it. The crew has gone to lunch."}
pages:
  - {at: fault 1 + 27s, say: "The road crew spliced the line. They don't like the look of the rest of the hill."}

moves: {budget: 5, refill: 6s, allow: [probe, tune, rebalance], knobs: [stand-in-limit, ask-for], from: page}

score:
  uptime: 77.5%
  truth: 90%
  prices: {stale-read: 0.01, overdraft: 5.5}
  contracts: [money-conserved]
  stars: [700, 800]

plays:
  - {name: idle, strategy: escrow, expect: [outcome is lost, truth >= 99%, counts.overdraft is 0]}
  - {name: ask the bank, strategy: raft, expect: [outcome is lost, truth is 100%, "page 1 + 20s served(valley, 10s) is 0%"]}
  - {name: a little, strategy: escrow, moves: [page 1 + 4s tune stand-in-limit 100], expect: [outcome is lost]}
  - {name: money from the bank, strategy: escrow, moves: [page 1 + 4s rebalance n1 b1 500], expect: [outcome is lost]}
  - {name: wait longer for the bank, strategy: escrow, moves: [page 1 + 4s tune ask-for 5s], expect: [outcome is lost]}
  - name: tempting, whatever they ask for
    strategy: escrow
    cause: early
    moves: [page 1 + 1s tune stand-in-limit 9000]
    expect: [outcome is lost, uptime >= 95%, counts.overdraft >= 50]
  - name: the right limit, twice
    strategy: escrow
    moves: [page 1 + 1s tune stand-in-limit 1550]
    expect: [stars < 3, counts.overdraft >= 15]
  - name: taken back only after the second slide
    strategy: escrow
    moves: [page 1 + 1s tune stand-in-limit 1550, page 3 + 0s tune stand-in-limit 0]
    expect: [stars is 2]
  - {name: forget the town, strategy: escrow, cause: payday, moves: [page 1 + 1s tune stand-in-limit 1550, page 2 + 1s tune stand-in-limit 0], expect: [outcome is lost]}
  - name: stand in for money that is on its way
    strategy: escrow
    cause: sagging
    moves: [page 1 + 1s tune stand-in-limit 1550, page 2 + 1s tune stand-in-limit 0]
    expect: [outcome is lost, counts.overdraft >= 50]
  - name: reference
    strategy: escrow
    moves:
      - page 1 + 0s probe b1
      - page 1 + 1s tune stand-in-limit 1550 if landslide
      - page 1 + 1s tune stand-in-limit 550 if early
      - page 1 + 1s tune stand-in-limit 850 if payday
      - page 1 + 1s tune stand-in-limit 800 if sagging
      - page 1 + 1s rebalance n1 b1 500 if sagging
      - page 1 + 1s rebalance n2 b1 500 if sagging
      - page 1 + 1s rebalance n3 b1 500 if sagging
      - page 1 + 11s tune stand-in-limit 0 if sagging
      - page 2 + 1s tune stand-in-limit 0 if landslide or early or payday
    expect: [stars is 3, counts.overdraft < 5]
lesson: {without: [tune]}

hints:
  - The money's there, but the authority to pay it is across the landslide. Is the line cut or just slow? Try `probe b1`.
  - >
    Add up the shares on n1 through n3, and subtract what the town will withdraw: about 50 times the hub's request rate.
    When the line comes back, the ATM settles up. How much of the limit is used up by then, and what's left in the bank?
  - >
    Line cut: `tune stand-in-limit 1550` (about 550 if the hub's shares are already low, 850 if the town is busy). Just
    slow: 800, and `rebalance n1 b1 500` (n2 and n3 too). Once the bank's money reaches the ATM,
    `tune stand-in-limit 0`.

debrief:
  aha: >
    With no allowance, the ATM won't pay out money that's there. With too much, it pays out money that isn't. So say
    yes, up to an amount you can afford to lose. But that amount is per outage. When the line comes back, the ATM
    settles up, which empties the account and resets its allowance. Leave the limit in place, and it spends the same
    money twice.
  ask: Where does saying no cost you more than the mistake it prevents? Has anyone ever run the numbers?
  sources:
    - "Brewer 2012: CAP twelve years later, on cash machines in stand-in mode"
    - "Helland and Campbell 2009: Building on quicksand, on guesses and apologies"
    - "O'Neil 1986: The escrow transactional method"
