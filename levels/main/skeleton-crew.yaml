# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: skeleton-crew
title: Skeleton Crew
act: 5
number: 25
teaches: >
  You can't answer every partition. Each failover also decides who suffers in the next one, so plan them together.
story: >
  A talent show counts likes on an island and on the coast. The cable will fail four times, and you can answer about
  twice. A promotion that completes during a cut keeps both sides open, and the new primary stays. One replay at the
  end recovers all that the old primaries counted.

cluster:
  regions:
    island: {nodes: n1, clients: 1/s}
    coast: {nodes: n2 n3, clients: 1/s}
  rtt: {inside: 2ms, island~coast: 30ms}

causes:
  second-fourth:
    was: The second and the fourth cut each called for a promotion.
    third-star: 820
    clients:
      island: {0s: 4/s, 20s: 12/s, 40s: 4/s, 55s: 12/s}
      coast: {0s: 10/s, 20s: 8/s, 40s: 12/s, 55s: 6/s}
  last-two:
    was: The last two cuts each called for a promotion.
    third-star: 825
    clients:
      island: {0s: 4/s, 20s: 6/s, 40s: 16/s, 55s: 6/s}
      coast: {0s: 10/s, 20s: 2/s, 40s: 8/s, 55s: 14/s}
  middle-two:
    was: The second cut called for a promotion, and the third for a detour.
    third-star: 830
    clients:
      island: {0s: 8/s, 20s: 10/s, 40s: 14/s, 55s: 4/s}
      coast: {0s: 8/s, 20s: 12/s, 40s: 8/s, 55s: 10/s}
  detour-fourth:
    was: The second cut called for a detour, and the fourth for a promotion.
    third-star: 835
    clients:
      island: {0s: 4/s, 20s: 14/s, 40s: 12/s, 55s: 6/s}
      coast: {0s: 12/s, 20s: 6/s, 40s: 2/s, 55s: 16/s}
  first-fourth:
    was: The first and the fourth cut each called for a promotion.
    third-star: 840
    clients:
      island: {0s: 6/s, 20s: 2/s, 40s: 8/s, 55s: 12/s}
      coast: {0s: 16/s, 20s: 2/s, 40s: 2/s, 55s: 12/s}
  first-two:
    was: The first cut called for a promotion, and the second for a detour.
    clients:
      island: {0s: 6/s, 20s: 12/s, 40s: 6/s, 55s: 6/s}
      coast: {0s: 14/s, 20s: 4/s, 40s: 16/s, 55s: 4/s}

strategies:
  primary-backup: {primary: n1}
  raft: {leader: n2}

workload: {kind: counter, keys: 1, add: 100%}
deadline: 400ms
duration: 76s
seed: CREW

faults:
  - {at: 5s, for: 10s, cut: island | coast, page: never}
  - {at: 20s, for: 15s, cut: n1 | n2 n3, page: never, if: second-fourth or last-two or detour-fourth or first-two}
  - {at: 20s, for: 15s, cut: island | coast, page: never, if: middle-two or first-fourth}
  - {at: 40s, for: 10s, cut: island | coast, page: never, if: second-fourth or last-two or detour-fourth or first-two}
  - {at: 40s, for: 10s, cut: n1 | n2 n3, page: never, if: middle-two or first-fourth}
  - {at: 55s, for: 15s, cut: island | coast, page: never}
pages:
  - {at: 2s, say: "The first cut is at 0:05. A promotion takes two seconds. If it completes before a cut, it only moves the primary."}
forecast:
  - {faults: exact, crowds: exact}

moves: {budget: 5, refill: 15m, allow: [route, promote, reconcile]}

score:
  model: eventual
  uptime: 76%
  correctness: 95%
  stars: [740, 805]

show: {details: [attention, clock], values: [likes]}

plays:
  - name: reference
    strategy: primary-backup
    moves:
      - 3s promote n2 if first-fourth or first-two
      - 18s promote n2 if second-fourth or middle-two
      - 18s route coast n1 if detour-fourth
      - 18s route island n2 if first-two
      - 36s route coast home if detour-fourth
      - 38s promote n2 if last-two
      - 38s route island n2 if middle-two
      - 53s promote n1 if second-fourth or last-two or first-fourth
      - 53s promote n2 if detour-fourth
      - 71s reconcile all replay
    expect: [stars is 3]
  - {name: idle primary-backup, strategy: primary-backup, expect: [outcome is lost]}
  - {name: the first two cuts, strategy: primary-backup, moves: [3s promote n2, 18s promote n1, 71s reconcile all replay], expect: [outcome is won, stars < 3]}
  - {name: no replay, strategy: primary-backup, moves: [18s promote n2, 53s promote n1], expect: [outcome is lost]}
  - {name: best raft, strategy: raft, moves: [18s route island n2], expect: [stars < 3, correctness is 100%]}
lesson: {choice: on, without: [promote, route], foresight: The cuts are in the forecast.}

hints:
  - A cut that you sit out costs its length times the crowd on the side without the primary. Which side will that be by then?
  - Customers can cross the cut between the replicas, so a route answers it and leaves the primary where it is. Bring them home before you promote on their side.
  - "Pick primary-backup. Find the two cuts that are cheapest to sit out. For the others, route, or promote across the cut two seconds before it starts. After the last heal, `reconcile all replay`."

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
