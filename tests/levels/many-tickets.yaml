capgame: 1
id: many-tickets

cluster:
  regions:
    main: {nodes: n1 n2, clients: 40/s}
    harbour: {nodes: n3, clients: 100/s}
  rtt: {inside: 2ms, main~harbour: 60ms}

strategies:
  raft: {leader: n1}
  crdt: {}
  escrow: {}

workload: {kind: tickets, seats: 10000, reserve: 80%, list: 20%}
deadline: 300ms
duration: 100s
seed: MOLE

faults:
  - at: 3s..4s
    for: 90s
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
  stars: [550, 600]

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
