# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: speed-of-light
title: Speed of Light
act: 2
number: 2
teaches: Even when nothing fails, consensus costs a round trip.
story: >
  Three continents share one ledger. The forecast says traffic follows the sun, and sometimes it's even right. Reads
  time out after 70 ms. Nothing is going to break today. We checked. So why would anything be late?

cluster:
  regions:
    us: {nodes: n1 n2, clients: {0s: 18/s, 25s: 0.5/s, 39s: 3/s, 46s: 0.5/s}}
    eu: {nodes: n3 n4, clients: {0s: 0.5/s, 14s: 3/s, 21s: 7/s, 25s: 18/s, 50s: 0.5/s}}
    ap: {nodes: n5, clients: {0s: 0.5/s, 14s: 3/s, 21s: 0.5/s, 39s: 3/s, 46s: 7/s, 50s: 18/s}}
  rtt: {inside: 2ms, us~eu: 80ms, us~ap: 150ms, eu~ap: 180ms}
  lag: {n3: 400ms, n4: 400ms, n5: 600ms}  # of copies that nobody waits for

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
    was: "It was an ordinary day. Traffic moved from America to Europe, then on to Asia."
    third-star: 825
  launch:
    was: A new game launched in Tokyo. Traffic peaked in Asia first, then in Europe.
    clients:
      ap: {0s: 0.5/s, 14s: 3/s, 21s: 7/s, 25s: 18/s, 50s: 0.5/s}
      eu: {0s: 0.5/s, 14s: 3/s, 21s: 0.5/s, 39s: 3/s, 46s: 7/s, 50s: 18/s}
  holiday:
    was: It was a holiday in Asia. Traffic moved from Europe back to America.
    third-star: 835
    clients:
      us: {0s: 18/s, 25s: 0.5/s, 39s: 3/s, 46s: 7/s, 50s: 18/s}
      ap: {0s: 0.5/s, 14s: 3/s, 21s: 0.5/s, 39s: 3/s, 46s: 0.5/s}
  overtime:
    was: The big game went into overtime, and America stayed up. Europe stirred early but only got busy after the second page.
    third-star: 855
    clients:
      us: {0s: 18/s, 50s: 0.5/s}
      eu: {0s: 0.5/s, 14s: 3/s, 25s: 1/s, 39s: 3/s, 46s: 7/s, 50s: 18/s}
      ap: {0s: 0.5/s, 39s: 3/s, 46s: 0.5/s}

pages:
  - {at: 18s..19s, say: "It's getting late in America. Who's still up, and who's just waking up?"}
  - {at: 43s..44s, say: "The world keeps turning. Someone else is waking up, unless they hit snooze."}

moves: {budget: 2, refill: 40s, allow: [transfer, tune], knobs: [reads], from: page}

score:
  uptime: 72%
  truth: 99%
  prices: {stale-read: 3, lost-write: 8}
  stars: [700, 820]

plays:
  - {name: idle, strategy: raft, expect: [outcome is lost, "page 1 + 1s served(us, 2s) >= 95%", "page 2 + 1s served(eu, 2s) < 40%"]}
  - {name: asking before every answer, strategy: raft-asks, expect: [outcome is lost, "page 1 + 1s served(us, 2s) < 40%"]}
  - {name: nobody in charge, strategy: majority, expect: [outcome is lost, truth is 100%]}
  - {name: "tempting, the nearest copy", strategy: pb-nearest, expect: [outcome is lost, uptime >= 99%, counts.stale-read >= 100]}
  - name: the right place and too many questions
    strategy: raft-asks
    moves: [page 1 + 7s transfer n3, page 2 + 7s transfer n5]
    expect: [outcome is lost]
  - name: only half round
    strategy: raft
    moves: [page 1 + 7s transfer n3]
    expect: [outcome is lost, "page 2 + 20s served(ap, 2s) < 40%"]
  - {name: ahead of the crowd, strategy: raft, moves: [page 1 + 0s transfer n3, page 2 + 0s transfer n5], expect: [stars is 2]}
  - name: by the forecast
    strategy: raft
    cause: launch
    moves: [page 1 + 7s transfer n3, page 2 + 7s transfer n5]
    expect: [outcome is lost]
  - name: reference
    strategy: raft
    moves:
      - page 1 + 5.5s transfer n3 if sun or holiday
      - page 1 + 5.5s transfer n5 if launch
      - page 2 + 5.5s transfer n5 if sun
      - page 2 + 5.5s transfer n3 if launch or overtime
      - page 2 + 5.5s transfer n1 if holiday
    expect: [stars is 3, "page 2 + 1s served(eu, 2s) >= 95%", "page 2 + 20s served(ap, 2s) >= 95%"]
lesson: {without: [transfer]}

hints:
  - >
    Look at who's getting late responses and how far they are from the leader. The numbers next to the houses show where
    traffic is growing.
  - >
    A majority always includes another continent. With a lease, the leader can serve a read without making that round
    trip.
  - >
    Keep the leader near the crowd: `transfer n3` when Europe gets busy, `transfer n5` for Asia, `transfer n1` for
    America. Don't move when paged: wait until the new crowd is bigger than the old one.

debrief:
  aha: >
    Nothing was ever cut, and you still had to choose. The nearest replica was always fast but often wrong. A majority
    was always right but almost always late. Only a well-placed leader was fast and right, and only for one continent at
    a time.
  ask: Where is your leader at 3 p.m. Tokyo time, and who put it there?
  sources:
    - "Abadi 2012: Consistency tradeoffs in modern distributed database system design (PACELC)"
    - "Attiya, Bar-Noy and Dolev 1995: Sharing memory robustly in message-passing systems"
    - "Ongaro 2014: Consensus, bridging theory and practice, on leases and on handing over leadership"
