# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: second-opinion
title: Second Opinion
act: 2
number: 8
teaches: >
  Of N replicas, a read waits for R and a write for W. With R + W > N, no read misses a confirmed write. A smaller sum refuses less, and pays in stale reads.
story: >
  Three vets share their charts, and most requests are reads. A nurse who reads an old dose gives the hamster what the
  horse was meant to have.

drill: on

cluster:
  regions:
    city: {nodes: n1 n2 n3 n4 n5, clients: 5/s}
    farm: {clients: 9/s}
    isle: {clients: 12/s}
  rtt: {city~farm: 30ms, city~isle: 60ms, farm~isle: 70ms}

causes:
  isle-cable: {was: A trawler caught the isle's cable.}
  farm-cable: {was: "A goat ate the farm's cable, and then your pager."}
  dead-machine: {was: "A cat slept on the leader (n1, if none leads), and it died."}
  full-disk: {was: "X-rays filled the same machine's disk, and no pager rang."}

plan: {place: on, knobs: [r, w]}

strategies:
  quorum: {n: 5, r: 3, w: 3, sloppy: off, timeout: 300ms}
  raft: {leader: city, election-timeout: 500ms}

workload: {kind: register, keys: 14, reads: 80%}
deadline: 400ms
duration: 20s
seed: PAWS

# Two scenarios have no page, and so no moves: otherwise a route could make up for a quorum that is too small.
faults:
  - {at: 4s, for: 9s, cut: isle | city farm, if: isle-cable}
  - {at: 4s, for: 9s, cut: farm | city isle, page: never, if: farm-cable}
  - {at: 1s, crash: leader, if: dead-machine}
  - {at: 1s, for: 18s, disk-full: leader, page: never, if: full-disk}

moves: {budget: 2, refill: 15m, allow: [route]}

score:
  model: linearizable
  uptime: 85%
  correctness: 90%
  # A write that failed may still reach some replicas. Only a read that misses a confirmed write is charged.
  prices: {new-old-inversion: 0}
  stars: [620, 720]

show: {details: [knobs]}

plays:
  - {name: idle, strategy: quorum, expect: [outcome is lost]}
  - {name: two majorities, strategy: quorum, knobs: {place: "city:1 farm:2 isle:2"}, expect: [outcome is lost, correctness is 100%]}
  - {name: no second opinion, strategy: quorum, knobs: {place: "city:1 farm:2 isle:2", r: 1, w: 4}, expect: [outcome is lost, counts.stale-read >= 55]}
  - {name: small quorums, strategy: quorum, knobs: {place: "city:1 farm:2 isle:2", r: 2, w: 2}, expect: [outcome is lost, counts.stale-read >= 55]}
  - {name: write to everyone, strategy: quorum, knobs: {place: "city:1 farm:2 isle:2", r: 1, w: 5}, expect: [outcome is lost]}
  - {name: reference, strategy: quorum, knobs: {place: "city:1 farm:2 isle:2", r: 2, w: 4}, expect: [stars is 3, counts.stale-read is 0]}
  - {name: some old doses, strategy: quorum, knobs: {place: "city:1 farm:2 isle:2", r: 2, w: 3}, expect: [stars is 3, counts.stale-read >= 25]}
  - {name: best raft, strategy: raft, knobs: {place: "city:1 farm:2 isle:2"}, expect: [outcome is lost]}
lesson: {choice: on, without: plan}

hints:
  - Four requests in five are reads. When the isle is cut off, does it have the R machines that a read needs?
  - With R = 1, a machine that has missed a write is believed. With W = 2, both sides of a cut may confirm writes that the other never sees. With W = 5, one dead machine stops them all.
  - Pick quorum, with one machine in the city and two each on the farm and the isle. Set R to 2. Then W = 4 pays in refused writes, and W = 3 in old doses.

debrief:
  aha: >
    Where most requests are reads, a small R and a large W keep both sides of a cut reading. Lower W by one, and the
    larger side writes again, while the other reads old data. A write that fails may still land on one side, which costs nothing here.
  nouns:
    people: {write: Dr Patel, read: Nurse Kim}
    others: {write: Dr Moss}
    things: {write: Biscuit's dose}
  ask: Which R and W would you choose if four requests in five were writes?
  sources:
    - "Gifford 1979: Weighted voting for replicated data"
    - "Bailis et al. 2012: Probabilistically bounded staleness for practical partial quorums"
