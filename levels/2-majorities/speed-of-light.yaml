# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: speed-of-light
title: Speed of Light
act: 2
number: 2
teaches: Even when nothing fails, consensus costs a round trip.
story: >
  Three continents share one ledger, and traffic mostly follows the sun. Nothing will break today. We're just
  switching to some cheaper lines.

cluster:
  regions:
    us: {nodes: n1, clients: {0s: 30/s, 24s: 0.2/s}}
    eu: {nodes: n2 n3, clients: {0s: 0.2/s, 8s: 50/s, 24s: 40/s}}
    ap: {nodes: n4 n5, clients: {0s: 0.2/s, 24s: 50/s, 39s: 110/s}}
  rtt: {inside: 2ms, us~eu: 80ms, us~ap: 150ms, eu~ap: 180ms}
  jitter: 1%  # more reorders the log, and a follower then lags by luck
  lag: {n2: 400ms, n3: 400ms, n4: 600ms, n5: 600ms}  # of copies that nobody waits for

strategies:
  raft: {leader: n1, reads: lease, election-timeout: 2s}  # longer than any round trip, so a leader on a cheap line stays one
  raft-asks: {is: raft, leader: n1, reads: index, election-timeout: 2s}
  majority: {}
  pb-nearest: {is: primary-backup, primary: n1, replication: async, reads: nearest}

workload: {kind: register, keys: 50, reads: 80%}
deadline: {read: 70ms, write: 400ms}
duration: 52s
seed: SKY

causes:
  sun:
    was: Europe woke up, then Asia. n2 and n4 were on cheap lines. In the sale n3 got one too.
  launch:
    was: Asia woke up, then Europe. n3 and n5 were on cheap lines. In the sale n4 got one too.
    clients:
      ap: {0s: 0.2/s, 8s: 50/s, 24s: 40/s}
      eu: {0s: 0.2/s, 24s: 50/s, 39s: 110/s}
  holiday:
    was: Europe took the day off. n5 was on a cheap line. In America's sale n4 got one too.
    third-star: 807
    clients:
      us: {0s: 30/s, 24s: 50/s, 39s: 110/s}
      eu: 0.2/s
      ap: {0s: 0.2/s, 8s: 50/s, 24s: 40/s}
  overtime:
    was: America worked overtime. n3 was on a cheap line. In Europe's sale n1 got one too.
    third-star: 815
    clients:
      us: {0s: 30/s, 24s: 40/s}
      eu: {0s: 0.2/s, 8s: 50/s, 39s: 110/s}
      ap: 0.2/s

pages:
  - {at: 8.1s, say: "Another continent is awake, and America hasn't gone to bed yet."}
  - {at: 24.1s, say: "The world keeps turning. Where's the biggest crowd now, and who's still up?"}
  - {at: 39.5s, say: "A flash sale just started. And Finance says thanks: the line bill looks great."}

faults:  # the cheap lines go the long way around
  - {at: 8.2s, link: "n2 <-> [n1 n4 n5]", delay: 400ms, unseen: 2m, if: sun}
  - {at: 8.2s, link: "n3 <-> [n1 n4 n5]", delay: 400ms, unseen: 2m, if: launch or overtime}
  - {at: 8.2s, link: "n4 <-> [n1 n2 n3]", delay: 400ms, unseen: 2m, if: sun}
  - {at: 8.2s, link: "n5 <-> [n1 n2 n3]", delay: 400ms, unseen: 2m, if: launch or holiday}
  - {at: 39s, link: "n3 <-> [n1 n5]", delay: 500ms, unseen: 2m, if: sun}
  - {at: 39s, link: "n4 <-> [n1 n2]", delay: 500ms, unseen: 2m, if: launch or holiday}
  - {at: 39s, link: "n1 <-> [n2 n4 n5]", delay: 500ms, unseen: 2m, if: overtime}

moves: {budget: 4, refill: 5s, allow: [probe, transfer, reads, route, tune], knobs: [reads], from: page}

score:
  uptime: 65%
  truth: 96.5%
  weights: {write: 2}
  prices: {stale-read: 1, new-old-inversion: 0.2, lost-write: 8}
  stars: [700, 800]

plays:
  - {name: idle, strategy: raft, expect: [outcome is lost, "7s served(us, 2s) >= 95%", "page 2 + 0s served(eu, 4s) < 40%"]}
  - {name: asking before every answer, strategy: raft-asks, moves: [page 1 + 1s transfer n3, page 2 + 1s transfer n5], expect: [outcome is lost]}
  - name: a lease after all
    strategy: raft-asks
    moves: [page 1 + 0s tune reads lease, page 1 + 1s transfer n3, page 2 + 1s transfer n5]
    expect: [outcome is won, stars < 3]
  - {name: nobody in charge, strategy: majority, expect: [outcome is lost]}
  - {name: "tempting, the nearest copy", strategy: pb-nearest, expect: [outcome is lost, counts.stale-read >= 100]}
  - {name: only half round, strategy: raft, moves: [page 1 + 1s transfer n3], expect: [outcome is lost]}
  - {name: the leader follows the sun, strategy: raft, moves: [page 1 + 1s transfer n3, page 2 + 1s transfer n5], expect: [stars is 2]}
  - name: follower reads, left on
    strategy: raft
    moves: [page 1 + 0s reads n1 stale, page 1 + 1s transfer n3, page 2 + 1s transfer n5, page 2 + 1s reads n3 stale, page 2 + 1s route eu n3]
    expect: [stars is 2, counts.stale-read >= 80]
  - {name: by the forecast, strategy: raft, cause: launch, moves: [page 1 + 1s transfer n3, page 2 + 1s transfer n5], expect: [outcome is lost]}
  - name: reference
    strategy: raft
    moves:
      - page 1 + 0s probe n2 if sun or overtime
      - page 1 + 0s probe n4 if launch or holiday
      - page 1 + 0s reads n1 stale
      - page 1 + 1s transfer n3 if sun
      - page 1 + 1s transfer n4 if launch or holiday
      - page 1 + 1s transfer n2 if overtime
      - page 2 + 0s probe n4 if sun
      - page 2 + 0s probe n2 if launch
      - page 2 + 1s transfer n5 if sun
      - page 2 + 1s transfer n2 if launch
      - page 2 + 1s transfer n1 if holiday
      - page 2 + 1s reads n3 stale if sun
      - page 2 + 1s route eu n3 if sun
      - page 2 + 1s reads n4 stale if launch or holiday
      - page 2 + 1s route ap n4 if launch or holiday
      - page 3 + 1s reads n3 strong if sun
      - page 3 + 1s reads n4 strong if launch or holiday
      - page 3 + 1s reads n1 strong if overtime
    expect: [stars is 3, "page 2 + 0s served(us, 4s) >= 95%", "page 2 + 12s served(eu, 4s) >= 95%"]
lesson: {without: [transfer]}

hints:
  - >
    Only customers near the leader get their reads in time, and its writes need a good line overseas. `probe` a machine
    near the biggest crowd. If its line is slow, `transfer` to the other one.
  - >
    The other crowd can read from its own follower: `reads n1 stale`. On a good line, only a few of those reads are
    wrong. If a region has one good line, `route` its customers to that machine.
  - >
    A late read costs uptime, a stale one truth. Past about one stale read in ten, late is cheaper. When the
    sale starts, watch the truth budget, and switch that follower back, e.g., `reads n3 strong`.

debrief:
  aha: >
    Nothing was ever cut, and you still had to choose. A leader is fast and correct, but only for the crowd next to it.
    Everyone else waits for the ocean or reads from a follower. How often that read is stale depends on the follower's
    lag times the write rate. So it's a bargain on a good line and a quiet day, and a bad deal on a slow line in a sale.
  ask: Where is your leader at 3 p.m. Tokyo time, and who put it there?
  sources:
    - "Abadi 2012: Consistency tradeoffs in modern distributed database system design (PACELC)"
    - "Attiya, Bar-Noy and Dolev 1995: Sharing memory robustly in message-passing systems"
    - "Ongaro 2014: Consensus, bridging theory and practice, on leases and on handing over leadership"
