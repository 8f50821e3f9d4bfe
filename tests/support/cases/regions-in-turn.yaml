capgame: 1
id: regions-in-turn
cluster:
  regions:
    us-east-1: {nodes: [n1, n2], clients: 6/s}
    us-west-2: {nodes: [n3], clients: 2/s}
    eu-west-1: {nodes: [n4, n5], clients: 2/s}
  rtt: {inside: 1ms, us-east-1~us-west-2: 65ms, us-east-1~eu-west-1: 70ms, us-west-2~eu-west-1: 125ms}
strategies:
  raft: {leader: n1}
workload: {kind: bank, accounts: 30, opening: 200, sums: 5..80, balance: 40%, transfer: 30%, withdraw: 20%, deposit: 10%, retry: 2}
deadline: 800ms
duration: 55s
faults:
  - {at: 3s, for: 7s, cut: us-west-2 | us-east-1 eu-west-1}
  - {at: 13s, for: 7s, cut: eu-west-1 | us-east-1 us-west-2}
  - {at: 23s, for: 7s, cut: us-east-1 | us-west-2 eu-west-1}
  - {at: 33s, for: 14s, crash: us-west-2}
  - {at: 50s, for: 14s, crash: eu-west-1}
score: {uptime: 82%}
