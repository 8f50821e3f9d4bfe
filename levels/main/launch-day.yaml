# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: launch-day
title: Launch Day
act: 4
number: 14
drill: on
teaches: >
  Design for the failures that give no warning. Keep your moves for those that do, and for what no design can absorb.
story: >
  The 180 seats of the first liner to the Moon go on sale worldwide. A lost sale ends in court, and Raft takes at least
  3 s to replace a leader.

cluster:
  regions:
    asia: {clients: 4/s}
    west: {clients: 5/s}
    east: {nodes: n1 n2 n3 n4 n5, clients: 7/s}
    eu: {clients: 5/s}
  rtt: {asia~west: 70ms, west~east: 50ms, east~eu: 60ms, asia~east: 120ms, west~eu: 110ms, asia~eu: 160ms}

causes:
  # The two crowds are on opposite sides of Asia's cable, so no split of the seats serves both without a move.
  coasts-split:
    was: America splits in two. The crowd is on the Pacific side.
    clients: {asia: 10/s, west: 7/s, east: 3/s, eu: 2/s}
  pacific-cut:
    was: Asia is cut off after a 3 s warning. The east is busy.
    clients: {asia: 5/s, west: 3/s, east: 9/s, eu: 5/s}
  atlantic-cut:
    was: Europe is cut off, with its customers.
  west-fire:
    was: The west burns down in its busiest hour, disks and all.
    clients: {west: 9/s, east: 5/s, eu: 3/s}
  east-blackout:
    was: The east loses power. Its disks survive.
  eu-overheats:
    was: Europe's machines overheat, and answer too slowly.

plan: {place: on, knobs: [shares]}

strategies:
  raft: {leader: east, election-timeout: 3s}
  primary-backup: {primary: east}
  crdt: {gossip: 1500ms}
  escrow: {shares: "asia:25 west:25 east:25 eu:25"}

workload: {kind: tickets, seats: 180, reserve: 50%, list: 50%}
deadline: 400ms
duration: 20s
seed: BOX

faults:
  - {at: 4s, for: 15s, cut: asia west | east eu, page: 1s, if: coasts-split}
  - {at: 4s, for: 15s, cut: asia | west east eu, page: never, if: pacific-cut}
  - {at: 4s, for: 15s, cut: eu | asia west east, page: 1s, if: atlantic-cut}
  - {at: 4s, for: 15s, crash: west, disk: wipe, page: 1s, if: west-fire}
  - {at: 4s, for: 15s, crash: east, page: 1s, if: east-blackout}
  - {at: 4s, for: 15s, slow: eu, factor: 300, page: 1s, if: eu-overheats}
pages:
  - {at: 1s, say: "A ship is dragging its anchor towards Asia's cable. Until 0:04, you can still move things across.", if: pacific-cut}

moves: {budget: 3, refill: 15m, allow: [route, reads, freeze, transfer, promote, rebalance, reconcile]}

score:
  model: eventual
  uptime: 82%
  correctness: 78%
  prices: {oversold: 2, lost-seat: 20}
  stars: [680, 750]

show:
  details: [attention]
  settings:
    shares:
      say: "Split in %: {}"
      values:
        - "asia:70 west:10 east:10 eu:10"
        - "asia:55 west:15 east:15 eu:15"
        - "asia:15 west:55 east:15 eu:15"
        - "asia:10 west:70 east:10 eu:10"
        - "asia:25 west:25 east:25 eu:25"
        - "asia:10 west:10 east:70 eu:10"
        - "asia:15 west:15 east:55 eu:15"
        - "asia:15 west:15 east:15 eu:55"
        - "asia:10 west:10 east:10 eu:70"

plays:
  - name: textbook
    strategy: raft
    knobs: {place: "asia:1 west:1 east:2 eu:1", leader: east}
    expect: [outcome is lost, correctness is 100%]
  - name: a shop in every region
    strategy: crdt
    knobs: {place: "asia:1 west:1 east:2 eu:1"}
    expect: [outcome is lost, counts.lost-seat >= 5]
  - name: equal shares
    strategy: escrow
    knobs: {place: "asia:1 east:3 eu:1"}
    expect: [outcome is lost]
  - name: no runbook
    strategy: crdt
    knobs: {place: "asia:1 east:3 eu:1"}
    expect: [outcome is won, stars < 3]
  - name: reference
    strategy: crdt
    knobs: {place: "asia:1 east:3 eu:1"}
    moves:
      - page 1 + 3s freeze n2 if coasts-split
      - page 1 + 3s freeze n5 if coasts-split or atlantic-cut
      - page 1 + 3s freeze n1 if pacific-cut
      - page 1 + 3s route eu n2 if eu-overheats
    expect: [stars is 3]
  - name: sell and apologise
    strategy: crdt
    knobs: {place: "asia:1 east:3 eu:1"}
    moves:
      - page 1 + 3s freeze n2 if coasts-split
      - page 1 + 3s freeze n5 if coasts-split or atlantic-cut
      - page 1 + 9s freeze n1 if pacific-cut
      - page 1 + 0s route eu n2 if eu-overheats
    expect: [stars is 3, counts.oversold >= 15]
  - name: best escrow
    strategy: escrow
    knobs: {place: "asia:1 eu:4", shares: "asia:55 west:15 east:15 eu:15"}
    moves:
      - page 1 + 0s rebalance n1 n2 90 if pacific-cut
      - page 1 + 0s route east n1 if eu-overheats
      - page 1 + 0s route eu n1 if eu-overheats
    expect: [stars is 3, correctness is 100%]
  - name: best raft
    strategy: raft
    knobs: {place: "asia:1 west:2 east:1 eu:1", leader: asia}
    moves:
      - page 1 + 0s reads n4 stale if coasts-split
      - page 1 + 0s reads n5 stale if coasts-split or atlantic-cut
      - page 1 + 0s transfer n4 if pacific-cut
      - page 1 + 0s reads n1 stale if pacific-cut
      - page 1 + 0s route eu n4 if eu-overheats
    expect: [stars is 3, correctness is 100%]
  - name: best primary-backup
    strategy: primary-backup
    knobs: {place: "asia:1 west:2 east:1 eu:1", primary: asia}
    moves:
      - page 1 + 0s reads n4 stale if coasts-split
      - page 1 + 0s reads n5 stale if coasts-split or atlantic-cut
      - page 1 + 0s promote n4 if pacific-cut
      - page 1 + 0s reads n1 stale if pacific-cut
      - page 1 + 0s route eu n1 if eu-overheats
    expect: [stars is 3]
lesson: {choice: on, without: plan}

hints:
  - "Look at your worst row: would a move fix it, or only another design? A region that is cut off needs a machine, and what burns in the west is gone."
  - "Only the Pacific cut gives warning. So start the leader, or most of the seats, in Asia, and move it away when the pager rings."
  - "Pick escrow with 1-0-3-1, and give Asia 70%. In pacific-cut, `rebalance n1 n2 90` at the page. In eu-overheats, `route eu n2`."

debrief:
  aha: >
    No design is right for every failure. A failure that gives no warning has to be paid for in advance, with machines
    and seats in the right place. For the others, a rehearsed move is cheaper.
  nouns:
    people: {reserve: a passenger, list: a dreamer}
    others: {reserve: another passenger}
    things: {reserve: the Moon liner}
  ask: Which failures does your system survive by design, and which only if somebody answers the pager?
  sources:
    - "Veeraraghavan et al. 2018: Maelstrom, on the runbooks and drills with which Facebook drains a data centre"
    - "Balegas et al. 2015: Extending eventually consistent cloud databases for enforcing numeric invariants"
