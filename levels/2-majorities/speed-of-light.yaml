# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: speed-of-light
title: Speed of Light
act: 2
number: 2
teaches: Even when nothing fails, consensus costs a round trip.
story: >
  Three continents share one ledger, and traffic mostly follows the sun. Reads are late after 70 ms, and a trip overseas
  takes at least 80. Nothing will break today. Finance is just testing a cheap, slow line, one node at a time.

cluster:
  regions:
    us: {nodes: n1, clients: {0s: 30/s, 24s: 0.2/s}}
    eu: {nodes: n2 n3, clients: {0s: 0.2/s, 8s: 50/s, 24s: 40/s, 46s: 12/s}}
    ap: {nodes: n4 n5, clients: {0s: 0.2/s, 24s: 50/s, 46s: 165/s}}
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
duration: 56s
seed: SKY

causes:
  sun:
    was: Europe woke up, then Asia. The cheap line went from n2 to n4. The sale was in Asia.
  launch:
    was: Asia woke up, then Europe. The cheap line went from n5 to n3. The sale was in Europe.
    clients:
      ap: {0s: 0.2/s, 8s: 50/s, 24s: 40/s, 46s: 12/s}
      eu: {0s: 0.2/s, 24s: 50/s, 46s: 165/s}
  holiday:
    was: Europe slept in until its sale, and Asia left early. The cheap line went from n4 to n5.
    clients:
      us: {0s: 30/s, 46s: 12/s}
      eu: {0s: 0.2/s, 46s: 165/s}
      ap: {0s: 0.2/s, 8s: 50/s, 41s: 1/s}
  overtime:
    was: America worked overtime. The cheap line went from n3 to n1. The sale was in Europe.
    clients:
      us: {0s: 30/s, 24s: 26/s, 46s: 12/s}
      eu: {0s: 0.2/s, 8s: 50/s, 46s: 210/s}
      ap: 0.2/s

pages:
  - {at: 8.1s, if: sun or overtime, say: "Europe is up, and America isn't in bed yet. Finance put n2 or n3 on the cheap line and forgot which."}
  - {at: 8.1s, if: launch or holiday, say: "Asia is up, and America isn't in bed yet. Finance put n4 or n5 on the cheap line and forgot which."}
  - {at: 24.1s, say: "The world keeps turning. Where's the biggest crowd now? And where did Finance just move the cheap line?"}
  - {at: 37s, if: sun, say: "Asia's flash sale starts at 0:46. To pay for it, Finance will then put every line out of Asia on the cheap plan."}
  - {at: 37s, if: holiday, say: "Asia goes to bed at 0:41. At 0:46 Europe has a flash sale, and Finance puts all its lines on the cheap plan."}
  - {at: 37s, if: launch or overtime, say: "Europe's flash sale starts at 0:46. To pay for it, Finance will then put every line out of Europe on the cheap plan."}

faults:  # The cheap line goes the long way around. The second time, it moves just before a page, so the lag shows.
  - {at: 8.2s, for: 14800ms, link: "n2 <-> [n1 n4 n5]", delay: 400ms, unseen: 8s, if: sun}
  - {at: 8.2s, for: 14800ms, link: "n3 <-> [n1 n4 n5]", delay: 400ms, unseen: 8s, if: overtime}
  - {at: 8.2s, for: 14800ms, link: "n4 <-> [n1 n2 n3]", delay: 400ms, unseen: 8s, if: holiday}
  - {at: 8.2s, for: 14800ms, link: "n5 <-> [n1 n2 n3]", delay: 400ms, unseen: 8s, if: launch}
  - {at: 23s, for: 14s, link: "n1 <-> [n2 n3 n4 n5]", delay: 400ms, unseen: 8s, if: overtime}
  - {at: 23s, for: 14s, link: "n3 <-> [n1 n4 n5]", delay: 400ms, unseen: 8s, if: launch}
  - {at: 23s, for: 14s, link: "n4 <-> [n1 n2 n3]", delay: 400ms, unseen: 8s, if: sun}
  - {at: 23s, for: 14s, link: "n5 <-> [n1 n2 n3]", delay: 400ms, unseen: 8s, if: holiday}
  - {at: 46s, link: "[n4 n5] <-> [n1 n2 n3]", delay: 400ms, page: never, told-start: page 3, if: sun}
  - {at: 46s, link: "[n2 n3] <-> [n1 n4 n5]", delay: 400ms, page: never, told-start: page 3, if: launch or holiday or overtime}

moves: {budget: 4, refill: 5s, allow: [probe, transfer, reads, route, reconfigure, tune], knobs: [reads], from: page}

score:
  uptime: 76%
  truth: 97%
  weights: {write: 2}
  prices: {stale-read: 1, new-old-inversion: 0.2, lost-write: 8}
  stars: [700, 800]

show: {details: [attention, load]}

plays:
  - {name: idle, strategy: raft, expect: [outcome is lost, "7s served(us, 2s) >= 95%", "page 2 + 0s served(eu, 4s) < 40%"]}
  - {name: asking before every answer, strategy: raft-asks, moves: [page 1 + 1s transfer n3, page 2 + 1s transfer n5], expect: [outcome is lost]}
  - name: a lease after all
    strategy: raft-asks
    moves: [page 1 + 0s tune reads lease, page 1 + 0s reads n1 stale, page 1 + 1s transfer n3, page 2 + 1s transfer n5, page 3 + 0s reconfigure n3 n4 n5]
    expect: [outcome is won, stars < 3]
  - {name: nobody in charge, strategy: majority, expect: [outcome is lost]}
  - {name: "tempting, the nearest copy", strategy: pb-nearest, expect: [outcome is lost, counts.stale-read >= 100]}
  - {name: only half round, strategy: raft, moves: [page 1 + 1s transfer n3], expect: [outcome is lost]}
  - name: the leader follows the sun
    strategy: raft
    moves: [page 1 + 1s transfer n3, page 2 + 1s transfer n5, page 3 + 0s reconfigure n3 n4 n5]
    expect: [outcome is won, stars < 3]
  - name: a leader at the sale, and its majority overseas
    strategy: raft
    moves: [page 1 + 0s reads n1 stale, page 1 + 1s transfer n3, page 2 + 1s transfer n5, page 2 + 1s reads n3 stale, page 2 + 1s route eu n3]
    expect: [stars is 2, "54s served(ap, 4s) <= 85%"]
  - {name: by the forecast, strategy: raft, cause: launch, moves: [page 1 + 1s transfer n3, page 2 + 1s transfer n5], expect: [outcome is lost]}
  - name: reference
    strategy: raft
    moves:
      - page 1 + 0s probe n2 if sun or overtime
      - page 1 + 0s probe n4 if launch or holiday
      - page 1 + 0s reads n1 stale
      - page 1 + 1s transfer n3 if sun
      - page 1 + 1s transfer n4 if launch
      - page 1 + 1s transfer n5 if holiday
      - page 1 + 1s transfer n2 if overtime
      - page 2 + 0s probe n4 if sun
      - page 2 + 0s probe n5 if holiday
      - page 2 + 0s probe n2 if launch
      - page 2 + 0s probe n1 if overtime
      - page 2 + 1s transfer n5 if sun
      - page 2 + 1s transfer n4 if holiday
      - page 2 + 1s transfer n2 if launch
      - page 2 + 1s route us n2 if overtime
      - page 2 + 1s reads n3 stale if sun
      - page 2 + 1s route eu n3 if sun
      - page 2 + 1s reads n4 stale if launch
      - page 2 + 1s route ap n4 if launch
      - page 3 + 0s route us home if overtime
      - page 3 + 5s transfer n2 if holiday
      - page 3 + 6s reconfigure n3 n4 n5 if sun
      - page 3 + 6s reconfigure n2 n3 n4 if launch
      - page 3 + 6s reconfigure n1 n2 n3 if holiday or overtime
    expect: [stars is 3, "page 2 + 0s served(us, 4s) >= 95%", "page 2 + 12s served(eu, 4s) >= 95%"]
  - name: best raft-asks
    strategy: raft-asks
    moves:
      - page 1 + 0s probe n2 if sun or overtime
      - page 1 + 0s reads n1 stale
      - page 1 + 0s probe n4 if launch or holiday
      - page 1 + 1s transfer n3 if sun
      - page 1 + 1s transfer n4 if launch
      - page 1 + 1s transfer n5 if holiday
      - page 1 + 1s transfer n2 if overtime
      - page 2 + 0s probe n4 if sun
      - page 2 + 0s probe n2 if launch
      - page 2 + 0s probe n5 if holiday
      - page 2 + 0s probe n1 if overtime
      - page 2 + 1s transfer n5 if sun
      - page 2 + 1s reads n3 stale if sun
      - page 2 + 1s transfer n2 if launch
      - page 2 + 1s reads n4 stale if launch
      - page 2 + 1s transfer n4 if holiday
      - page 3 + 5s transfer n2 if holiday
      - page 3 + 6s reconfigure n3 n4 n5 if sun
      - page 3 + 6s reconfigure n2 n3 n4 if launch
      - page 3 + 6s reconfigure n1 n2 n3 if holiday or overtime
    expect: [outcome is lost]
  - name: best majority
    strategy: majority
    moves:
      - page 1 + 0s reads n1 stale
      - page 1 + 0s reads n3 stale
      - page 2 + 1s route eu n3
    expect: [outcome is lost]
  - name: best pb-nearest
    strategy: pb-nearest
    moves:
      - page 1 + 0s route eu n1
      - page 2 + 2.9s route us n2
    expect: [outcome is lost]
lesson: {without: [transfer]}

hints:
  - >
    Only customers near the leader get their reads in time, and its writes need a good line overseas. Each time it moves,
    find the cheap line: `probe` a node, or see whose log is behind. Then `transfer` to a good node near the biggest crowd.
  - >
    The other crowd can read from its own follower: `reads n1 stale`. On a good line, only a few of those reads are
    wrong. If its region has two nodes, `route` its customers to that one.
  - >
    If the cheap line hits n1, `route us n2` saves its customers' writes. Send them home when it moves on. In the sale,
    every way out is slow, so the majority has to be local: `reconfigure n3 n4 n5` for Asia. Two of three are enough.

debrief:
  nouns:
    places: {us: America, eu: Europe, ap: Asia}
  aha: >
    Nothing was ever cut, and you still had to choose. A leader is fast and correct, but only for the crowd next to it.
    Everyone else waits for the ocean or reads from a follower. How often that read is stale depends on the follower's
    lag times the write rate. Writes wait for the nearest majority, so you can make them fast by putting a majority in
    one region. The price comes due on the day that region goes down.
  ask: Where is your leader at 3 p.m. Tokyo time, and who put it there?
  sources:
    - "Abadi 2012: Consistency tradeoffs in modern distributed database system design (PACELC)"
    - "Attiya, Bar-Noy and Dolev 1995: Sharing memory robustly in message-passing systems"
    - "Ongaro 2014: Consensus, bridging theory and practice, on leases and on handing over leadership"
