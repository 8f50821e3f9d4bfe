capgame: 1
id: soak-primary-backup-yy5kh
title: Primary-backup under fire
act: 9
cluster:
  regions:
    us: {nodes: n1, clients: 8/s}
    eu: {nodes: n2, clients: 4/s}
    ap: {nodes: n3, clients: 8/s}
  rtt: {inside: 1ms, us~eu: 92ms, us~ap: 89ms, eu~ap: 99ms}
  jitter: 30%
  monitor: {sites: [us, eu, ap, cloud], detect: 3s}
strategies:
  primary-backup: {is: primary-backup, failover: auto, fencing: must, plan-fence: on, reads: confirmed, replication: semi-sync, resync-slots: 5, tokens: on}
workload: {kind: register, keys: 1, retry: 3, identity: on, read: 67%, write: 33%, cas: 0%}
deadline: {read: 200ms, write: 200ms}
duration: 15s
seed: YY5KH
faults:
  - {at: 1s, lose-sync: n1 n2}
  - {at: 2.601s, for: 6.001s, cut: majority}
  - {at: 3.4s, for: 100ms, crash: n2, disk: lose}
  - {at: 3.4s, for: 800ms, pause: n3}
  - {at: 3.5s, for: 200ms, crash: n1, disk: lose}
  - {at: 5.3s, transfer: n1}
  - {at: 6.1s, for: 600ms, crash: leader, disk: lose}
  - {at: 6.4s, for: 1.4s, pause: leader}
moves: {budget: 20, refill: 1s, allow: [replace, shed], knobs: []}
score: {model: linearizable, uptime: 50%, correctness: 50%}
plays:
  - {name: soak, moves: [850ms replace n3, 3.915s shed ap 60]}
