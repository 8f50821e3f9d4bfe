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
  Sell 180 seats to the Moon. An oversold seat costs 4 points, a lost sale 20. Raft takes seconds to replace a
  leader, and a primary waits for two backups.

cluster:
  regions:
    asia: {clients: 4/s}
    west: {clients: 5/s}
    east: {nodes: n1 n2 n3 n4 n5, clients: 7/s}
    eu: {clients: 5/s}
  rtt: {asia~west: 120ms, west~east: 40ms, east~eu: 90ms, asia~east: 130ms, west~eu: 120ms, asia~eu: 220ms}

causes:
  # The two crowds are on opposite sides of Asia's cable, so no split of the seats serves both without a move.
  coasts-split:
    was: America splits in two. The crowd is on the Pacific side.
    clients: {asia: 10/s, west: 7/s, east: 3/s, eu: 2/s}
  pacific-cut:
    was: Asia is cut off after a 3 s warning. The east is busy.
    clients: {asia: 5/s, west: 3/s, east: 9/s, eu: 5/s}
  # Nobody can freeze a replica in Europe here, so a CRDT does better without one.
  atlantic-cut:
    was: Europe is cut off at night, and nobody is paged.
    clients: {asia: 8/s, eu: 3/s}
  west-fire:
    was: The west burns down in its busiest hour, disks and all.
    clients: {west: 9/s, east: 5/s, eu: 3/s}
  east-blackout:
    was: The east loses power. Its disks survive.
  asia-overheats:
    was: Asia's machines overheat, and answer too slowly.
    clients: {asia: 6/s, east: 5/s}
  # The first two scenarios invite a leader in Asia, which is too far from Europe to commit within the deadline.
  busy-day:
    was: Nothing breaks, so nobody is paged. Europe is buying.
    clients: {west: 3/s, east: 6/s, eu: 8/s}

plan: {place: on, knobs: [shares]}

strategies:
  raft: {leader: east, election-timeout: 1500ms}
  primary-backup: {primary: east, replication: semi-sync, acks: 2}
  crdt: {gossip: 750ms}
  escrow: {shares: "asia:25 west:25 east:25 eu:25"}

workload: {kind: tickets, seats: 180, reserve: 50%, list: 50%}
deadline: 300ms
duration: 20s
seed: BOX

faults:
  - {at: 4s, for: 15s, cut: asia west | east eu, page: 1s, if: coasts-split}
  - {at: 4s, for: 15s, cut: asia | west east eu, page: never, if: pacific-cut}
  - {at: 5s, for: 14s, cut: eu | asia west east, page: never, if: atlantic-cut}
  - {at: 4s, for: 15s, crash: west, disk: wipe, page: 100ms, if: west-fire}  # a later page leaves no time to fail over
  - {at: 4s, for: 15s, crash: east, page: 1s, if: east-blackout}
  - {at: 4s, for: 15s, slow: asia, factor: 300, page: 1s, if: asia-overheats}
pages:
  - {at: 1s, say: "A ship is dragging its anchor towards Asia's cable. Until 0:04, you can still move things across.", if: pacific-cut}

moves: {budget: 3, refill: 15m, allow: [route, reads, freeze, transfer, promote, rebalance, reconcile]}

score:
  model: eventual
  uptime: 82%
  correctness: 78%
  prices: {oversold: 4, lost-seat: 20}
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
  - name: led from Asia
    strategy: raft
    knobs: {place: "asia:2 west:1 east:1 eu:1", leader: asia}
    cause: busy-day
    expect: [outcome is lost]
  - name: a shop in every region
    strategy: crdt
    knobs: {place: "asia:1 west:1 east:2 eu:1"}
    expect: [outcome is lost, counts.lost-seat >= 2]
  - name: equal shares
    strategy: escrow
    knobs: {place: "asia:1 east:3 eu:1"}
    expect: [outcome is lost]
  - name: no runbook
    strategy: crdt
    knobs: {place: "asia:1 east:4"}
    expect: [outcome is lost]
  - name: reference
    strategy: crdt
    knobs: {place: "asia:1 east:4"}
    moves:
      - page 1 + 1s freeze n2 if coasts-split
      - page 1 + 1s freeze n3 if coasts-split
      - page 1 + 1s freeze n4 if coasts-split
      - page 1 + 1s freeze n1 if pacific-cut
      - page 1 + 1s route asia n2 if asia-overheats
    expect: [stars is 3]
  - name: sell and apologise
    strategy: crdt
    knobs: {place: "asia:1 east:4"}
    moves:
      - page 1 + 1s freeze n2 if coasts-split
      - page 1 + 1s freeze n3 if coasts-split
      - page 1 + 1s freeze n4 if coasts-split
      - page 1 + 3s freeze n1 if pacific-cut
      - page 1 + 14s thaw n1 if pacific-cut
      - page 1 + 0s route asia n2 if asia-overheats
    expect: [stars is 3, counts.oversold >= 10]
  - name: best escrow
    strategy: escrow
    knobs: {place: "asia:1 east:3 eu:1", shares: "asia:70 west:10 east:10 eu:10"}
    moves:
      - page 1 + 0s rebalance n1 n2 90 if pacific-cut
      - page 1 + 0s route asia n2 if asia-overheats
    expect: [stars is 3, correctness is 100%]
  - name: best raft
    strategy: raft
    knobs: {place: "asia:2 west:2 east:1", leader: west}
    moves:
      - page 1 + 0s reads n5 stale if coasts-split or west-fire
      - page 1 + 0s reads n1 stale if pacific-cut or west-fire
      - page 1 + 0s reads n2 stale if pacific-cut
      - page 1 + 0s route asia n3 if asia-overheats
      - page 1 + 2500ms transfer n5 if west-fire
    expect: [stars is 3, correctness is 100%]
  - name: best primary-backup
    strategy: primary-backup
    knobs: {place: "asia:1 west:2 east:1 eu:1", primary: west}
    moves:
      - page 1 + 0s reads n4 stale if coasts-split or west-fire
      - page 1 + 0s reads n5 stale if coasts-split
      - page 1 + 0s reads n1 stale if pacific-cut
      - page 1 + 0s promote n4 if west-fire
      - page 1 + 0s route asia n2 if asia-overheats
    expect: [stars is 3]
  - name: best known  # unlike `best raft`, it loses on most other seeds
    strategy: raft
    knobs: {place: "asia:1 west:2 east:2", leader: west}
    moves:
      - page 1 + 0s reads n4 stale if coasts-split or west-fire
      - page 1 + 0s reads n5 stale if coasts-split
      - page 1 + 0s route asia n2 if coasts-split or asia-overheats
      - page 1 + 0s reads n1 stale if pacific-cut
    expect: [stars is 3]
lesson: {choice: on, without: plan}

hints:
  - "Look at your worst row: would a move fix it, or only another design? Where nobody is paged, only the design counts."
  - "Asia is too far from Europe to lead. Lead from the west and rehearse its fire, or do without a leader and keep the seats out of the west."
  - "Pick escrow with 1-0-3-1, and give Asia 70%. At the page, `rebalance n1 n2 90` in pacific-cut, and `route asia n2` in asia-overheats."

debrief:
  aha: >
    No design is right for every failure. Distance, and a failure that pages nobody, have to be paid for in advance,
    with machines and seats in the right place. For the rest, a rehearsed move is cheaper.
  nouns:
    people: {reserve: a passenger, list: a dreamer}
    others: {reserve: another passenger}
    things: {reserve: the Moon liner}
  ask: Which failures does your system survive by design, and which only if somebody answers the pager?
  sources:
    - "Veeraraghavan et al. 2018: Maelstrom, on the runbooks and drills with which Facebook drains a data centre"
    - "Balegas et al. 2015: Extending eventually consistent cloud databases for enforcing numeric invariants"
