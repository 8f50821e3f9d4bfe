capgame: 1
id: unordered
cluster:
  regions:
    a: {nodes: n1, clients: 0/s}
    b: {nodes: n2, clients: 0/s}
    far: {clients: 0/s}
  rtt: {a~b: 10ms, a~far: 1s, b~far: 1s}
strategies: {crdt: {}}
workload: {kind: counter, add: 50%, read: 50%}
deadline: 3s
duration: 8s
faults: [{at: 1s, for: 4s, cut: n1 | n2}]
requests:
  - {at: 2s, from: far, to: n1, op: add, key: x, value: 1}
  - {at: 2s, from: far, to: n2, op: add, key: x, value: 2}
  - {at: 2.7s, from: a, to: n1, op: read, key: x}
  - {at: 2.8s, from: b, to: n2, op: read, key: x}
score: {uptime: 50%, model: linearizable}
