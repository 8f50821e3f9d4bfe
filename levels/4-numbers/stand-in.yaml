# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: stand-in
title: Market Day
act: 4
number: 2
teaches: >
  An offline machine can keep paying out if you give it a limit. That limit is the most a wrong answer can cost, and you
  get to set it.
story: >
  It's market day in the valley. Two co-ops with 1,100 each in the bank pay cash for cattle. The ATM can hand out a
  quarter of that on its own; for more, it calls the bank. The hill above the line looks unstable. What's a cow worth?

cluster:
  regions:
    hub: {nodes: n1 n2 n3, clients: 0.7/s}
    valley: {nodes: b1, clients: 10/s}
  rtt: {inside: 2ms, hub~valley: 30ms}

strategies:
  escrow: {shares: even, stand-in-limit: 0}
  raft: {leader: n1}
  crdt: {}

workload: {kind: bank, withdraw: 60%, deposit: 10%, balance: 30%, accounts: 2, opening: 1100, sums: 3..12}
deadline: {read: 150ms, write: 250ms}
duration: 66s
seed: BARN

causes:
  landslide: {was: "The line was cut, and the bank still held most of the money."}
  early:
    was: The line was cut, and the early birds had already withdrawn a lot of the money.
    clients: {valley: {0s: 19.5/s, 12s: 8.2/s}}
  payday:
    was: The line was cut on payday, and the town was drawing on the same accounts.
    clients: {hub: 2.8/s, valley: 7.7/s}
  sagging:
    was: The line was just slow. The money the valley had requested was still on its way.
    clients: {valley: 9/s}

faults:
  - at: 13s..15s
    for: 48s..52s
    cut: hub | valley
    unseen: 14s
    if: landslide or early or payday
    say: A landslide hit the line. The valley's ATM isn't hearing back from the bank, and a crowd is forming.
  - at: fault 1 + 0s
    link: hub <-> valley
    delay: 7s
    unseen: 14s
    if: sagging
    say: A landslide hit the line. The valley's ATM isn't hearing back from the bank, and a crowd is forming.
pages:
  - {at: fault 1 + 26s, say: The road crew needs another 25 s. The bank wants to know how much is left and who has it.}

moves: {budget: 4, allow: [probe, tune, rebalance], knobs: [stand-in-limit, ask-for], from: page}

score:
  uptime: 78%
  truth: 97%
  prices: {stale-read: 0.01, overdraft: 12}
  contracts: [money-conserved]
  stars: [700, 825]

plays:
  - {name: idle, strategy: escrow, expect: [outcome is lost, truth >= 99%, counts.overdraft is 0]}
  - {name: ask the bank, strategy: raft, expect: [outcome is lost, truth is 100%, "page 1 + 30s served(valley, 10s) is 0%"]}
  - {name: pay and sort it out later, strategy: crdt, expect: [outcome is lost, counts.overdraft >= 10]}
  - {name: a little, strategy: escrow, moves: [page 1 + 4s tune stand-in-limit 100], expect: [outcome is lost]}
  - {name: money from the bank, strategy: escrow, moves: [page 1 + 4s rebalance n1 b1 200], expect: [outcome is lost]}
  - {name: wait longer for the bank, strategy: escrow, moves: [page 1 + 4s tune ask-for 5s], expect: [outcome is lost]}
  - name: tempting, whatever they ask for
    strategy: escrow
    moves: [page 1 + 4s tune stand-in-limit 9000]
    expect: [outcome is lost, uptime >= 97%, counts.overdraft >= 10]
  - name: whatever they ask for, after a while
    strategy: escrow
    moves: [page 1 + 12s tune stand-in-limit 9000]
    expect: [outcome is lost]
  - {name: more than the early buyers left, strategy: escrow, seed: A9, moves: [page 1 + 4s tune stand-in-limit 675], expect: [outcome is lost]}
  - {name: forget the town, strategy: escrow, cause: payday, moves: [page 1 + 4s tune stand-in-limit 675], expect: [outcome is lost]}
  - name: stand in for money that is on its way
    strategy: escrow
    cause: sagging
    moves: [page 1 + 4s tune stand-in-limit 450]
    expect: [outcome is lost, counts.overdraft >= 5]
  - name: reference
    strategy: escrow
    moves:
      - page 1 + 0s probe b1
      - page 1 + 1s tune stand-in-limit 675 if landslide
      - page 1 + 1s tune stand-in-limit 475 if early
      - page 1 + 1s tune stand-in-limit 350 if payday
      - page 1 + 1s rebalance n1 b1 200 if sagging
      - page 1 + 1s rebalance n2 b1 200 if sagging
      - page 1 + 1s rebalance n3 b1 200 if sagging
    expect: [stars is 3, counts.overdraft < 5]
lesson: {without: [tune]}

hints:
  - The money's there, but the authority to pay it is across the landslide. Is the line cut or just slow? Try `probe b1`.
  - >
    The limit is per account. Add up the shares on n1 through n3 and halve the total. Then subtract the town's
    withdrawals: about 100 times the hub's customers per second.
  - >
    Line cut: `tune stand-in-limit 675` (475 if the hub's shares are already low, 350 if the town is busy). Just slow:
    skip the limit, `rebalance n1 b1 200`, and repeat for n2 and n3.

debrief:
  aha: >
    With no allowance, the ATM won't pay out money that's there. With too much, it pays out money that isn't. Real ATMs
    have worked this way for decades: say yes, up to an amount you can afford to lose. And if the line works at all,
    send the money instead of guessing.
  ask: Where does saying no cost you more than the mistake it prevents? Has anyone ever run the numbers?
  sources:
    - "Brewer 2012: CAP twelve years later, on cash machines in stand-in mode"
    - "Helland and Campbell 2009: Building on quicksand, on guesses and apologies"
    - "O'Neil 1986: The escrow transactional method"
