# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: aftershocks
title: Aftershocks
act: 4
number: 33
teaches: >
  Faults add up. Count the machines that are left on each side at the worst moment, and keep a move for what no design can absorb.
story: >
  After an earthquake, relief crews look up and update the stock of your depots. You have seven machines, and each
  aftershock is worse than the last.

cluster:
  regions:
    port: {clients: 7/s}
    city: {nodes: n1 n2 n3 n4 n5 n6 n7, clients: 5/s}
    hills: {clients: 4/s}
  rtt: {port~city: 30ms, city~hills: 40ms, port~hills: 60ms}
  capacity: 300/s

plan: {place: on}

strategies:
  raft: {leader: city, election-timeout: 500ms}
  majority: {}
  primary-backup: {primary: city, reads: nearest}
  crdt: {gossip: 3s}

workload: {kind: register, keys: 3, reads: 70%}
deadline: 400ms
duration: 65s
seed: RIFT

faults:
  - {at: 2s, for: 6s, cut: hills | port city, flap: {down: 2s, every: 3s}, page: never}
  - {at: 10s, crash: leader, page: 100ms, say: "A shelf has fallen on one of your machines. It won't be back tonight."}
  - {at: 13s, for: 12s, slow: port, factor: 150, page: never}
  - {at: 27s, for: 10s, cut: port | city hills, page: never}
  - {at: 35s, for: 13s, crash: city, page: never}
  - {at: 51s, for: 13s, cut: hills | port city, page: 100ms}
forecast:
  - {faults: exact, crowds: exact}

moves: {budget: 4, refill: 15m, allow: [route, transfer, promote]}

score:
  model: linearizable
  uptime: 72%
  correctness: 67%
  stars: [690, 750]

show: {details: [attention], values: [stock]}

plays:
  - {name: idle, strategy: raft, expect: [outcome is lost]}
  - {name: one short, strategy: majority, knobs: {place: "port:2 city:3 hills:2"}, expect: [outcome is lost]}
  - {name: no route, strategy: majority, knobs: {place: "port:3 city:2 hills:2"}, expect: [outcome is won, stars < 3]}
  - name: reference
    strategy: majority
    knobs: {place: "port:3 city:2 hills:2"}
    moves: [12s route port n4, 25s route port home]
    expect: [stars is 3, correctness is 100%]
  - name: best primary-backup
    strategy: primary-backup
    knobs: {place: "port:1 city:2 hills:4", primary: city}
    moves: [page 1 + 0s promote n4, 12s route port n3, 25s route port home]
    expect: [stars is 3]
  - name: best raft
    strategy: raft
    knobs: {place: "port:2 city:3 hills:2", leader: city}
    moves: [12s transfer n5, 12s route port n5, 25s route port home, 33s transfer n6]
    expect: [stars is 3, correctness is 100%]
  - {name: best crdt, strategy: crdt, knobs: {place: "city:2 hills:5"}, expect: [outcome is won, stars < 3]}
lesson: {choice: on, without: plan, foresight: The faults are in the forecast.}

hints:
  - Press f to draw each fault. One machine is lost for good at 0:10. Which one, and how many does each later fault leave together?
  - A majority is four of seven, even after one has died. Put the spare machine where the death will be. A primary needs no majority, only a successor.
  - "Pick majority with 3-2-2, since a leaderless cluster loses n1. At 0:12, `route port n4`. At 0:25, before the port is cut off, `route port home`."

debrief:
  aha: >
    A dead machine still counts towards the majority that the others must find, so each fault makes the next one worse.
    Agreement got through tonight by refusing whoever was cut off, and a primary by letting them read old copies.
  nouns:
    people: {write: a depot keeper, read: a relief crew}
    others: {write: another depot keeper}
    things: {write: the blanket count}
  ask: How many machines would you need if the shelf could fall on any of them?
  sources:
    - "Bailis and Kingsbury 2014: The network is reliable"
    - "Attiya, Bar-Noy and Dolev 1995: Sharing memory robustly in message-passing systems"
