capgame: 1
id: counter-goes-back
story: A backup shows a write that was never confirmed, then the primary and that backup go down.
cluster:
  regions:
    hall: {nodes: n1 n2 n3, clients: 0/s}
strategies:
  primary-backup: {primary: n1, replication: semi-sync, acks: 2, reads: nearest}
workload: {kind: counter, keys: 1, read: 50%, add: 50%}
duration: 30s
faults:
  - {at: 4s, for: 6s, cut: n3 | n1 n2}
  - {at: 9s, for: 8s, crash: n1 n2}
requests:
  - {at: 2s, to: n1, op: add, key: k0, value: 1}
  - {at: 5s, to: n1, op: add, key: k0, value: 5}
  - {at: 7s, to: n2, op: read, key: k0}
  - {at: 24s, to: n3, op: read, key: k0}
  - {at: 26s, to: n3, op: read, key: k0}
moves: {allow: [promote]}
score: {uptime: 50%, correctness: 99%, model: sessions}
