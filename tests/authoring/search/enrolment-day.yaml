capgame: 1
id: enrolment-day
title: Enrolment day
act: 1
teaches: A cut-off site can keep selling only what it was given, or risk selling twice.
story: >
  Enrolment for Distributed Systems opens at nine, with 260 places. The harbour campus is keen, and its
  line is about to be dug up. A student with no chair costs three refusals.

cluster:
  regions:
    main: {nodes: n1 n2, clients: 4/s}
    harbour: {nodes: n3, clients: 10/s}
  rtt: {inside: 2ms, main~harbour: 60ms}

strategies:
  raft: {leader: n1}
  crdt: {}
  escrow: {}

workload: {kind: tickets, seats: 260, reserve: 80%, list: 20%}
deadline: 300ms
duration: 32s
seed: MOLE

faults:
  - at: 3s..4s
    for: 27s
    cut: main | harbour
    say: The harbour campus is cut off.

moves: {budget: 2, allow: [freeze], from: page}
plan: {knobs: [stand-in-limit]}
show:
  settings:
    stand-in-limit: {say: "Extra chairs per server: {}", values: [0, 30, 60, 90, 150]}

score:
  model: eventual
  uptime: 75%
  correctness: 85%
  prices: {oversold: 3}
  stars: [700, 850]

lesson: {choice: on}
hints:
  - How many places will the harbour want while it is cut off?
debrief:
  frontier: on
  aha: Every place sold without asking is a bet that the other side has not sold it.
  nouns:
    places: {main: the main campus, harbour: the harbour}
    people: {reserve: a student}
    others: {reserve: a postgrad}
    things: {reserve: the course}
