capgame: 1
id: inn
title: The Inn
unit: room
cluster: {regions: {east: {nodes: [n1, n2], clients: 4/s}, west: {nodes: [n3], clients: 4/s}}}
strategies: {raft: {leader: n1}}
workload: {kind: tickets, seats: 60, reserve: 50%, list: 50%}
duration: 12s
seed: PEAR
faults: [{at: 2s, for: 6s, cut: east | west}]
score: {uptime: 60%}
