capgame: 1
id: soak-primary-backup-yy5n1
title: Primary-backup under fire
act: 9
cluster:
  regions:
    us: {nodes: n1, clients: 4/s}
    eu: {nodes: n2 n3 n4, clients: 8/s}
    ap: {nodes: n5 n6, clients: 8/s}
  rtt: {inside: 6ms, us~eu: 110ms, us~ap: 94ms, eu~ap: 90ms}
  jitter: 30%
  service: 1ms
strategies:
  primary-backup: {is: primary-backup, failover-scope: off, fencing: off, lock-delay: 100ms, plan-fence: on, reads: nearest, recovery-block: 3s, witness-vote: on}
workload: {kind: counter, keys: 2, retry: 1, identity: on, add: 50%, read: 50%}
deadline: {read: 400ms, write: 400ms}
duration: 10s
seed: YY5N1
faults:
  - {at: 0s, lose-sync: n1 n5}
  - {at: 1.997s, for: 9.192s, slow: n3, factor: 11}
  - {at: 2.35s, for: 577ms, lose-sync: n1}
  - {at: 2.448s, transfer: n5}
  - {at: 2.46s, for: 2.588s, link: n3 <-> n2, loss: 22.4%, duplicate: 30.5%, reorder: 34.5%}
  - {at: 2.9s, for: 2.7s, crash: n5, disk: lose}
  - {at: 2.9s, for: 600ms, pause: n2 n3 n4 n6}
  - {at: 3.1s, for: 400ms, crash: n1, disk: lose}
  - {at: 6.362s, transfer: n6}
moves: {budget: 20, refill: 1s, allow: [force, restart, drain], knobs: []}
score: {model: invariant, uptime: 50%, correctness: 50%}
plays:
  - {name: soak, moves: [1.507s force n1 n2 n3 n4 n5 n6, 1.637s force n1 n3 n4 n5, 1.649s restart n1, 3.456s restart n2, 4.077s drain n2]}
