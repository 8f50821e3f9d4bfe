capgame: 1
id: two-causes
title: Two Causes
act: 2
cluster:
  regions:
    north: {nodes: n1, clients: 4/s}
    south: {nodes: n2, clients: 4/s}
  rtt: {inside: 2ms, north~south: 40ms}
strategies:
  pb: {is: primary-backup, primary: n1, replication: async}
workload: {kind: register, keys: fresh, reads: 50%}
deadline: 300ms
duration: 40s
seed: OWL
causes:
  dead: {was: n1 was dead.}
  cut: {was: Only the cable was cut., clients: {south: 1/s}}
faults:
  - {at: 8s..10s, crash: n1, if: dead, say: n1 does not answer.}
  - {at: fault 1 + 0s, for: 20s, cut: north | south, if: cut, say: n1 does not answer.}
pages:
  - {at: fault 1 + 21s, say: The cable is back., if: cut}
moves: {budget: 4, allow: [promote, route], from: page}
score: {uptime: 60%, truth: 95%, prices: {diverged-write: 4}, stars: [600, 800]}
plays:
  - {name: idle, expect: [outcome is lost]}
  - {name: tempting, cause: cut, moves: [page 1 + 2s promote n2], expect: [outcome is lost]}
  - name: reference
    moves:
      - page 1 + 2s promote n2 if dead
      - page 1 + 2s route north n2 if dead
      - page 2 + 2s route south n1 if cut
lesson: {without: [promote]}
