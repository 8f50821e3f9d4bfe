capgame: 1
id: game-day
title: Game Day
story: >
  Your service runs in four regions, and any of these things can happen tonight. An answer that takes over 260 ms counts as failed.

cluster:
  regions:
    oregon: {clients: 5/s}
    virginia: {nodes: n1 n2 n3 n4 n5, clients: 7/s}
    dublin: {clients: 5/s}
    frankfurt: {clients: 3/s}
  rtt: {oregon~virginia: 65ms, virginia~dublin: 70ms, dublin~frankfurt: 25ms, virginia~frankfurt: 90ms, oregon~dublin: 125ms, oregon~frankfurt: 145ms}

causes:
  calm: {was: Nothing happened.}
  oregon-down: {was: Oregon lost power.}
  virginia-down: {was: Virginia lost power.}
  dublin-down: {was: Dublin lost power.}
  atlantic: {was: The Atlantic cables were cut.}
  two-blows: {was: "The leader died, and then Frankfurt lost power."}

drill: on
plan: {place: on}

strategies:
  raft: {leader: virginia, election-timeout: 600ms}
  majority: {}
  r1-w3: {is: quorum, n: 5, r: 1, w: 3, sloppy: off, timeout: 300ms}
  r2-w2: {is: quorum, n: 5, r: 2, w: 2, sloppy: off, timeout: 300ms}
  crdt: {gossip: 400ms}

workload: {kind: register, keys: 4, reads: 70%}
deadline: 260ms
duration: 20s
seed: DRILL

faults:
  - {at: 3s, for: 14s, crash: oregon, if: oregon-down}
  - {at: 3s, for: 14s, crash: virginia, if: virginia-down}
  - {at: 3s, for: 14s, crash: dublin, if: dublin-down}
  - {at: 3s, for: 10s, cut: oregon virginia | dublin frankfurt, if: atlantic}
  - {at: 3s, crash: leader, if: two-blows}
  - {at: 7s, for: 10s, crash: frankfurt, if: two-blows}
forecast: [{faults: range, crowds: exact}]

score: {model: linearizable, uptime: 72%, correctness: 80%}
