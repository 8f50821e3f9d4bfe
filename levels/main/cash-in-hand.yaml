# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: cash-in-hand
title: Cash in Hand
act: 2
number: 23
teaches: >
  Reconciling corrects the books, but it can't bring back cash. What can't be undone must be limited during the
  partition.
story: >
  A relief fund holds $25,000, and pays $50 to whoever asks. The water is rising around the valley's cable. Reconcile
  can enter the valley's payments in the books afterwards. It can't take back cash that the fund never had.

cluster:
  regions:
    valley: {nodes: n1, clients: 14/s}
    city: {nodes: n2 n3, clients: 14/s}
  rtt: {inside: 2ms, valley~city: 30ms}

strategies:
  primary-backup: {primary: n1}
  raft: {leader: n1}

workload: {kind: bank, accounts: 1, opening: 25000, sums: 50..50, withdraw: 50%, balance: 50%}
deadline: 400ms
duration: 60s
seed: RAIN

faults:
  - at: 4s
    for: 39s..42s
    cut: valley | city
    page: 1s
    say: The valley is cut off until 0:35, the crew hopes. The fund has about $22,000, and each side pays out $350 a second.
pages:
  - {at: 24s, say: "The crew now says 0:43, perhaps 0:46. The $22,000 is gone when the two sides have paid out that much between them."}
forecast:
  - {from: page 1, faults: start, crowds: exact}
  - {from: page 2, faults: range}

moves: {budget: 5, refill: 15m, allow: [promote, freeze, reconcile, reads], from: page}

score:
  model: eventual
  uptime: 78%
  correctness: 86%
  prices: {overdraft: 5, money-made: 2}
  stars: [670, 760]

show: {details: [attention, clock]}

plays:
  - name: reference
    strategy: primary-backup
    moves:
      - page 1 + 0s promote n2
      - page 2 + 9s freeze n1
      - page 2 + 9s freeze n2
      - page 2 + 22.5s reconcile all replay
      - page 2 + 22.5s thaw n1
      - page 2 + 22.5s thaw n2
    expect: [stars is 3]
  - name: too early
    strategy: primary-backup
    moves: [page 1 + 0s promote n2, page 1 + 0s freeze n1, page 2 + 22.5s reconcile all replay, page 2 + 22.5s thaw n1]
    expect: [stars < 3, correctness is 100%]
  - name: too late
    strategy: primary-backup
    moves: [page 1 + 0s promote n2, page 2 + 8s freeze n1, page 2 + 22.5s reconcile all replay, page 2 + 22.5s thaw n1]
    expect: [outcome is lost, counts.overdraft >= 30]
  - {name: only a replay, strategy: primary-backup, moves: [page 1 + 0s promote n2, page 2 + 22.5s reconcile all replay], expect: [outcome is lost]}
  - {name: idle raft, strategy: raft, expect: [outcome is lost, correctness is 100%]}
  - {name: best raft, strategy: raft, moves: [page 1 + 0s reads n1 stale], expect: [stars is 2, correctness is 100%]}
  - name: best known
    strategy: primary-backup
    moves:
      - page 1 + 0s promote n2
      - page 2 + 5s freeze n2
      - page 2 + 22.5s reconcile all replay
      - page 2 + 22.5s thaw n2
    expect: [stars is 3]
  - name: best known without a freeze
    strategy: primary-backup
    moves:
      - page 1 + 0s reads n2 stale
      - page 1 + 0s reads n3 stale
      - page 2 + 4s promote n2
      - page 2 + 22.5s reconcile all replay
    expect: [stars is 3]
lesson: {choice: on, without: [promote, reads]}

hints:
  - Each side counts only its own payments, so the new primary's balance is too high as well.
  - Add up the two balances. When they come to $22,000 together, the fund is empty. Leave a little for the moves to take effect.
  - "Pick primary-backup and `promote n2`. When the balances add up to $24,000, `freeze n1` and `freeze n2`. At the heal, `reconcile all replay`, and thaw both."

debrief:
  frontier: on
  aha: >
    Reconciling corrects data, not what people did with it. Cash that has left the building stays out, so the only
    defence is a limit while the partition lasts, and that limit must hold even if the repair runs late.
  nouns:
    places: {valley: the valley, city: the city}
    people: {withdraw: a farmer, balance: a volunteer}
    others: {withdraw: a neighbour}
    things: {withdraw: the fund}
  ask: Which of your operations could not be taken back?
  sources:
    - "Brewer 2012: CAP twelve years later, on externalized mistakes and cash machines"
