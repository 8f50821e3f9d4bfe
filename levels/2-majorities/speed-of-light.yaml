# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: speed-of-light
title: Speed of Light
act: 2
number: 2
teaches: Even when nothing fails, consensus costs a round trip.
story: >
  Three continents share one ledger. The forecast says traffic follows the sun, and sometimes it's even right. Nothing
  will break today. We're just switching to some cheaper lines. So why would anything be late?

cluster:
  regions:
    us: {nodes: n1, clients: {0s: 18/s, 18s: 2/s, 26s: 0.2/s}}
    eu: {nodes: n2 n3, clients: {0s: 0.2/s, 15s: 2/s, 26s: 18/s, 43s: 2/s, 51s: 0.2/s}}
    ap: {nodes: n4 n5, clients: {0s: 0.2/s, 40s: 2/s, 51s: 18/s}}
  rtt: {inside: 2ms, us~eu: 80ms, us~ap: 150ms, eu~ap: 180ms}
  lag: {n2: 400ms, n3: 400ms, n4: 600ms, n5: 600ms}  # of copies that nobody waits for

strategies:
  raft: {leader: n1, reads: lease}
  raft-asks: {is: raft, leader: n1, reads: index}
  majority: {}
  pb-nearest: {is: primary-backup, primary: n1, replication: async, reads: nearest}

workload: {kind: register, keys: 8, reads: 80%}
deadline: {read: 70ms, write: 220ms}
duration: 70s
seed: SKY

causes:
  sun:
    was: Traffic moved to Europe, then Asia. n2 and n4 were on the cheap lines, too far from a majority to lead.
  launch:
    was: A game launch woke up Asia first, then Europe. n3 and n4 were on the cheap lines, too far from a majority to lead.
    clients:
      ap: {0s: 0.2/s, 15s: 2/s, 26s: 18/s, 43s: 2/s, 51s: 0.2/s}
      eu: {0s: 0.2/s, 40s: 2/s, 51s: 18/s}
  holiday:
    was: Europe took the day off, and traffic went to Asia and back. n4 was on a cheap line, too far from a majority to lead.
    clients:
      us: {0s: 18/s, 18s: 2/s, 26s: 0.2/s, 40s: 2/s, 51s: 18/s}
      eu: 0.2/s
      ap: {0s: 0.2/s, 15s: 2/s, 26s: 18/s, 43s: 2/s, 51s: 0.2/s}
  overtime:
    was: America stayed up for overtime, and Europe slept in. n2 was on a cheap line, too far from a majority to lead.
    third-star: 905
    clients:
      us: {0s: 18/s, 43s: 2/s, 51s: 0.2/s}
      eu: {0s: 0.2/s, 15s: 0.5/s, 40s: 2/s, 51s: 18/s}
      ap: 0.2/s

pages:
  - {at: 20s, say: "It's getting late in America. Who's still up, and who's just waking up?"}
  - {at: 44s..45s, say: "The world keeps turning. Someone else is waking up, unless they hit snooze."}

faults:  # the cheap lines go the long way around; from just after the page, which would otherwise hint at them
  - {at: 20.1s, link: "n2 <-> [n1 n4 n5]", delay: 90ms, unseen: 2m, if: sun or overtime}
  - {at: 20.1s, link: "n3 <-> [n1 n4 n5]", delay: 90ms, unseen: 2m, if: launch or holiday}
  - {at: 20.1s, link: "n4 <-> [n1 n2 n3]", delay: 90ms, unseen: 2m, if: sun or launch or holiday}
  - {at: 20.1s, link: "n5 <-> [n1 n2 n3]", delay: 90ms, unseen: 2m, if: overtime}

moves: {budget: 3, refill: 12s, allow: [probe, transfer, tune], knobs: [reads], from: page}

score:
  uptime: 72%
  truth: 99%
  weights: {write: 4}
  prices: {stale-read: 3, lost-write: 8}
  stars: [700, 895]

plays:
  - {name: idle, strategy: raft, expect: [outcome is lost, "15s served(us, 2s) >= 95%", "page 2 + 0s served(eu, 4s) < 40%"]}
  - {name: asking before every answer, strategy: raft-asks, expect: [outcome is lost, "page 1 + 0s served(us, 4s) < 40%"]}
  - {name: nobody in charge, strategy: majority, expect: [outcome is lost, truth is 100%]}
  - {name: "tempting, the nearest copy", strategy: pb-nearest, expect: [outcome is lost, "page 2 + 20s served(ap, 2s) > 50%", counts.stale-read >= 100]}
  - name: the right place and too many questions
    strategy: raft-asks
    moves: [page 1 + 2s transfer n3, page 2 + 2s transfer n5]
    expect: [outcome is lost]
  - name: only half round
    strategy: raft
    moves: [page 1 + 2s transfer n3]
    expect: [outcome is lost, "page 2 + 20s served(ap, 2s) < 40%"]
  - name: close to the crowd and far from a majority
    strategy: raft
    moves: [page 1 + 2s transfer n2, page 2 + 2s transfer n5]
    expect: [outcome is won, stars < 3]
  - name: in no hurry
    strategy: raft
    moves: [page 1 + 5s transfer n3, page 2 + 5s transfer n5]
    expect: [stars is 3]
  - name: by the forecast
    strategy: raft
    cause: launch
    moves: [page 1 + 2s transfer n3, page 2 + 2s transfer n5]
    expect: [outcome is lost]
  - name: reference
    strategy: raft
    moves:
      - page 1 + 0s probe n2 if sun
      - page 1 + 0s probe n4 if launch or holiday
      - page 1 + 2s transfer n3 if sun
      - page 1 + 2s transfer n5 if launch or holiday
      - page 2 + 0s probe n4 if sun
      - page 2 + 0s probe n2 if launch or overtime
      - page 2 + 2s transfer n5 if sun
      - page 2 + 2s transfer n2 if launch
      - page 2 + 2s transfer n3 if overtime
      - page 2 + 2s transfer n1 if holiday
    expect: [stars is 3, "page 2 + 0s served(eu, 4s) >= 95%", "page 2 + 20s served(ap, 2s) >= 95%"]
lesson: {without: [transfer]}

hints:
  - >
    Look at who's getting late responses and how far they are from the leader. The numbers next to the houses show where
    traffic is growing.
  - >
    With a lease, the leader serves reads on its own. But every write waits for a majority, and that always includes
    another continent. Are both machines in a region equally far from the rest of the world?
  - >
    When paged, find the region that's waking up and `probe` one of its machines. If all its overseas links are slow,
    `transfer` to the other one. If America is still busy, stay put.

debrief:
  aha: >
    Nothing was ever cut, and you still had to choose. The nearest replica is fast but often wrong. A quorum is correct
    but slow. A leader can be both, if it's close to its customers for reads and close to a majority for writes. Nobody
    waits for a follower on a slow line, so you don't notice it until you make it the leader.
  ask: Where is your leader at 3 p.m. Tokyo time, and who put it there?
  sources:
    - "Abadi 2012: Consistency tradeoffs in modern distributed database system design (PACELC)"
    - "Attiya, Bar-Noy and Dolev 1995: Sharing memory robustly in message-passing systems"
    - "Ongaro 2014: Consensus, bridging theory and practice, on leases and on handing over leadership"
