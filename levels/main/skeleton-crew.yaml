# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: skeleton-crew
title: Skeleton Crew
act: 4
number: 12
teaches: >
  You can't answer every partition. Each failover also decides who suffers in the next one, so plan them together.
story: >
  A talent show counts likes, and you can't answer every cut. A promotion that completes during a cut keeps both sides
  open, and the new primary stays. Reconcile once at the end to redo the old primaries' lost likes.

cluster:
  regions:
    island: {nodes: n1, clients: 1/s}
    coast: {nodes: n2 n3, clients: 1/s}
  rtt: {inside: 2ms, island~coast: 30ms}

causes:
  long-detour:
    was: Customers could cross the first and the third cut, and the island was busier in the middle two.
    third-star: 890
    clients:
      island: {0s: 6/s, 20s: 12/s, 40s: 16/s, 55s: 10/s}
      coast: {0s: 10/s, 20s: 6/s, 40s: 4/s, 55s: 14/s}
  early-return:
    was: The crowd moved from the coast to the island, and customers could cross only the third cut.
    clients:
      island: {0s: 2/s, 20s: 10/s, 40s: 16/s, 55s: 4/s}
      coast: {0s: 14/s, 20s: 2/s, 40s: 16/s, 55s: 4/s}
  two-detours:
    was: The crowd changed sides at every cut, and customers could cross the first and the last.
    third-star: 890
    clients:
      island: {0s: 4/s, 20s: 12/s, 40s: 6/s, 55s: 10/s}
      coast: {0s: 16/s, 20s: 2/s, 40s: 16/s, 55s: 8/s}
  late-start:
    was: The crowd began on the island and changed sides at every cut. Customers could cross only the last.
    third-star: 870
    clients:
      island: {0s: 14/s, 20s: 2/s, 40s: 14/s, 55s: 8/s}
      coast: {0s: 6/s, 20s: 14/s, 40s: 2/s, 55s: 12/s}
  late-return:
    was: The crowd stayed on the coast for two cuts, and then went to the island. Customers could cross only the last.
    third-star: 850
    clients:
      island: {0s: 4/s, 20s: 4/s, 40s: 16/s, 55s: 12/s}
      coast: {0s: 14/s, 20s: 12/s, 40s: 2/s, 55s: 14/s}
  both-open:
    was: Both sides were busy in the second and the fourth cut.
    third-star: 890
    clients:
      island: {0s: 2/s, 20s: 14/s, 40s: 2/s, 55s: 10/s}
      coast: {0s: 6/s, 20s: 16/s, 40s: 10/s, 55s: 8/s}

strategies:
  primary-backup: {primary: n1}
  raft: {leader: n2}

workload: {kind: counter, keys: 1, add: 100%}
deadline: 400ms
duration: 76s
seed: CREW

faults:
  - {at: 5s, for: 10s, cut: island | coast, page: never, if: early-return or late-start or late-return or both-open}
  - {at: 5s, for: 10s, cut: n1 | n2 n3, page: never, if: long-detour or two-detours}
  - {at: 20s, for: 15s, cut: island | coast, page: never, if: long-detour or early-return or two-detours or late-start or late-return}
  - {at: 20s, for: 15s, cut: n1 | n2 n3, page: never, if: both-open}
  - {at: 40s, for: 10s, cut: island | coast, page: never, if: two-detours or late-start or late-return or both-open}
  - {at: 40s, for: 10s, cut: n1 | n2 n3, page: never, if: long-detour or early-return}
  - {at: 55s, for: 15s, cut: island | coast, page: never, if: long-detour or early-return or both-open}
  - {at: 55s, for: 15s, cut: n1 | n2 n3, page: never, if: two-detours or late-start or late-return}
pages:
  - {at: 2s, say: "The first cut is at 0:05. A promotion takes two seconds. If it completes before a cut, it only moves the primary."}
  - {at: 71s, say: "The cable is repaired for good, and the count closes at 1:16."}
forecast:
  - {faults: exact, crowds: exact}

moves: {budget: 5, refill: 15m, allow: [route, promote, reconcile]}

score:
  model: eventual
  uptime: 76%
  correctness: 95%
  stars: [740, 835]

show: {details: [attention, clock], values: [likes]}

plays:
  - name: reference
    strategy: primary-backup
    moves:
      - 2s promote n2 if early-return or late-return
      - 3s route coast n1 if long-detour or two-detours
      - 17s promote n1 if early-return
      - 17s promote n2 if late-start
      - 18s promote n2 if both-open
      - 37s promote n1 if late-start or late-return
      - 37s promote n2 if two-detours
      - 38s route coast home if two-detours
      - 38s route coast n1 if early-return
      - 53s promote n1 if both-open
      - 53s promote n2 if long-detour
      - 53s route coast home if long-detour
      - 53s route coast n1 if late-start or late-return
      - 53s route island n2 if two-detours
      - 71s reconcile all replay if long-detour or both-open
    expect: [stars is 3]
  - {name: idle primary-backup, strategy: primary-backup, expect: [outcome is lost]}
  - {name: two promotions, strategy: primary-backup, moves: [38s promote n2, 53s promote n1, 71s reconcile all replay], expect: [outcome is won, stars < 3]}
  - {name: no replay, strategy: primary-backup, moves: [38s promote n2, 53s promote n1], expect: [outcome is lost]}
  - {name: best raft, strategy: raft, moves: [3s route island n2], expect: [stars < 3, correctness is 100%]}
lesson: {choice: on, without: [promote, route], foresight: The cuts are in the forecast.}

hints:
  - A cut that you sit out costs its length times the crowd on the side without the primary. Which side will that be by then?
  - Customers can cross a cut between the replicas, and a route stays until you end it. A promotion that completes before a cut leaves nothing to reconcile. What could that point of attention buy?
  - "Pick primary-backup. Route across the cuts between replicas. If one side of a cut is quiet, promote on the busy side three seconds before it. If both are busy, promote two seconds before, and `reconcile all replay` at the end."

debrief:
  frontier: on
  aha: >
    An error budget is there to be spent. Sit out the partitions that hurt few, and remember that a failover outlasts
    its incident: it decides which side is stranded the next time.
  nouns:
    places: {island: the island, coast: the coast}
    people: {add: a viewer}
    others: {add: another viewer}
  ask: Which alerts would your team be right to sit out?
  sources:
    - "Brewer 2012: CAP twelve years later, on managing partitions"
