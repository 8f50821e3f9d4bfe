capgame: 1
id: wiped-primary
cluster:
  regions:
    quay: {nodes: n1, clients: 4/s}
    hill: {nodes: n2 n3, clients: 4/s}
  rtt: {quay~hill: 20ms}
strategies:
  stock: {is: primary-backup, primary: n1, reads: nearest, replication: sync}
workload: {kind: counter, add: 100%}
duration: 20s
faults:
  - {at: 18s, crash: n1, disk: wipe, page: 1s}
moves: {budget: 9, allow: [fence], from: start}
score: {model: eventual, uptime: 50%, correctness: 90%, contracts: [no-lost-writes]}
