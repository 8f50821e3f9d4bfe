# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: two-box-offices
title: Two Box Offices
act: 2
number: 7
teaches: >
  Both sides of a partition can keep working, if you reconcile one side's writes afterwards and there is still room for
  them.
story: >
  A theatre sells 400 seats. The door has the primary, and is about to lose its line. Promote a backup and the web can
  sell too, but afterwards the old primary's sales are thrown away. Reconcile redoes them while seats are free.

cluster:
  regions:
    door: {nodes: n1, clients: 14/s}
    web: {nodes: n2 n3, clients: 14/s}
  rtt: {inside: 2ms, door~web: 30ms}

strategies:
  primary-backup: {primary: n1}
  raft: {leader: n1}

workload: {kind: tickets, seats: 400, reserve: 50%, list: 50%}
deadline: 400ms
duration: 55s
seed: PLAY

faults:
  - at: 4s
    for: 34s
    cut: door | web
    page: 1s
    say: The door is cut off until 0:38. The web can't sell anything until it has a leader or a primary of its own.
pages:
  - {at: 12s, say: "Each side can sell about 7 seats a second. A sale that finds no free seat when you reconcile is lost."}
forecast:
  - {from: page 1, faults: exact}
  - {from: page 2, crowds: exact}

moves: {budget: 4, refill: 15m, allow: [promote, freeze, reconcile], from: page}

score:
  model: eventual
  uptime: 76%
  correctness: 85%
  prices: {lost-seat: 3, no-seat: 0}  # with a price for `no-seat`, a sale beyond the seats is not a wrong answer
  stars: [700, 785]

show: {details: [attention, clock]}

plays:
  - name: reference
    strategy: primary-backup
    moves: [page 1 + 0s promote n2, page 2 + 5s freeze n1, page 2 + 26.5s reconcile all replay, page 2 + 26.5s thaw n1]
    expect: [stars is 3]
  - name: too early
    strategy: primary-backup
    moves: [page 1 + 0s promote n2, page 1 + 0s freeze n1, page 2 + 26.5s reconcile all replay, page 2 + 26.5s thaw n1]
    expect: [stars is 2, correctness is 100%]
  - name: too late
    strategy: primary-backup
    moves: [page 1 + 0s promote n2, page 2 + 20s freeze n1, page 2 + 26.5s reconcile all replay, page 2 + 26.5s thaw n1]
    expect: [stars < 3, counts.lost-seat >= 30]
  - name: no replay
    strategy: primary-backup
    moves: [page 1 + 0s promote n2, page 2 + 5s freeze n1, page 2 + 26.5s thaw n1]
    expect: [outcome is lost]
  - {name: best raft, strategy: raft, expect: [outcome is lost, correctness is 100%]}
  - name: best known
    strategy: primary-backup
    moves:
      - page 1 + 0s promote n2
      - page 2 + 12s freeze n2
      - page 2 + 26.5s reconcile all replay
      - page 2 + 26.5s thaw n2
    expect: [stars is 3]
  - name: best known with n3
    strategy: primary-backup
    moves:
      - page 1 + 0s freeze n2
      - page 1 + 0s promote n3
      - page 2 + 22.5s thaw n2
      - page 2 + 26.5s reconcile all replay
    expect: [stars is 3]
lesson: {choice: on, without: [promote]}

hints:
  - To reconcile, you need one free seat on the new primary for each sale that the door made alone. How many will the web leave?
  - The web will sell about 230 seats before 0:38. Freeze the door before it takes what is left, and thaw it afterwards.
  - "Pick primary-backup and `promote n2`. When n1 shows about 250 seats left, `freeze n1`. At the heal, `reconcile all replay` and `thaw n1`."

debrief:
  frontier: on
  aha: >
    A partition has three steps: notice it, limit what is done while it lasts, and recover. Reconciling makes it safe to
    keep both sides open, but only for as many sales as the surviving side leaves room for.
  nouns:
    places: {door: the door, web: the web}
    people: {reserve: a theatregoer, list: a passer-by}
    others: {reserve: another theatregoer}
    things: {reserve: the play}
  ask: Where would your system keep the writes that a failover throws away?
  sources:
    - "Brewer 2012: CAP twelve years later, on partition mode and recovery"
