# The First Cut for those who test the lint: a run of it costs a tenth of the real one's.
capgame: 1
id: small
title: Small
act: 1
cluster:
  regions:
    us: {nodes: n1 n2, clients: 6/s}
    eu: {nodes: n3, clients: 6/s}
  rtt: {inside: 2ms, us~eu: 80ms}
  client-rtt: {us~eu: 110ms}
strategies:
  raft: {leader: n1, pre-vote: on}
  pb-async: {is: primary-backup, primary: n1, replication: async, reads: nearest}
workload: {kind: register, keys: 8, reads: 70%}
deadline: 400ms
duration: 24s
seed: KIWI
faults:
  - {at: 3s, for: 18s, cut: n3 | n1 n2}
moves: {budget: 3, allow: [route], from: page}
score:
  uptime: 72%
  truth: 98%
  prices: {stale-read: 2}
  stars: [700, 800]
plays:
  - {name: idle, strategy: raft, expect: [outcome is lost, truth is 100%]}
  - {name: the lie, strategy: pb-async, expect: [outcome is lost, counts.stale-read >= 5]}
  - {name: reference, strategy: raft, moves: [page 1 + 2s route eu n1], expect: [stars is 3]}
lesson: {without: [route]}
