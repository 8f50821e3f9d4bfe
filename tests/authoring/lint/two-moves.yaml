capgame: 1
id: two-moves
act: 2
cluster:
  regions:
    east: {nodes: n1}
    west: {nodes: n2}
    eu: {nodes: n3 n4, clients: 4/s}
strategies: {primary-backup: {primary: n1}}
workload: {kind: register, reads: 20%}
deadline: 800ms
duration: 30s
causes:
  calm: {was: Nothing happened.}
  dead: {was: n1 died.}
  late: {was: "n2 died, and then n1."}
drill: on
faults:
  - {at: 2s..4s, crash: n1, if: dead}
  - {at: 1s, crash: n2, if: late}
  - {at: 5s..6s, crash: n1, if: late}
moves: {allow: [promote, freeze]}
score: {model: eventual, uptime: 50%, correctness: 80%, stars: [600, 700]}
lesson: {without: [promote]}
plays:
  - name: reference
    moves: [page 1 + 1s promote n2 if dead, page 2 + 1s promote n3 if late]
    expect: [stars is 3]
  - {name: tempting, moves: [page 1 + 1s promote n2], expect: [outcome is lost]}
  - {name: quiet, cause: calm, expect: [outcome is won]}
