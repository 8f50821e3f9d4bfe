# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: chain-gang
title: Chain Gang
act: 2
number: 4
teaches: >
  A majority waits for its fastest members; a chain waits for its slowest. Nobody votes out a machine that says it's
  fine.
story: >
  Four machines pass every write down a chain and serve their own zone's reads, up to 62 operations a second each. At 0:28
  the big game ends. The night tech fixes things, runs backups wherever it's quiet, and never tells anyone.

cluster:
  regions:
    a: {nodes: n1, clients: {0s: 1/s, 40s: 3/s, 55s: 60/s}}
    b: {nodes: n2, clients: {0s: 6/s, 40s: 3/s, 55s: 36/s}}
    c: {nodes: n3, clients: {0s: 3/s, 28s: 32/s, 40s: 3/s, 55s: 36/s}}
    d: {nodes: n4, clients: {0s: 8/s, 28s: 32/s, 40s: 3/s, 55s: 36/s}}
  rtt: {inside: 2ms, a~b: 3ms, a~c: 3ms, a~d: 3ms, b~c: 3ms, b~d: 3ms, c~d: 3ms}
  chain: [n1, n2, n3, n4]
  capacity: 62/s
  queue: 1s

strategies:
  craq: {is: chain, reads: clean}
  chain: {reads: tail}
  raft: {leader: n1}

workload: {kind: register, keys: 60, reads: 90%}
deadline: {read: 250ms, write: 600ms}
duration: 61s
seed: CHAIN

causes:
  tired:
    was: n3 was running 40 times slower but never missed a heartbeat. n1 looked idle, but it ran the backup until about 0:40.
  busy:
    was: n2 was running 40 times slower but never missed a heartbeat. n3 looked idle, but it ran the backup until about 0:40.
    clients:
      a: {0s: 6/s, 40s: 3/s, 55s: 36/s}
      b: {0s: 3/s, 28s: 32/s, 40s: 3/s, 55s: 36/s}
      c: {0s: 1/s, 40s: 3/s, 55s: 60/s}
  full:
    was: "The tail, n4, had a full disk. n2 looked idle, but it ran the backup until about 0:40."
    clients:
      a: {0s: 6/s, 40s: 3/s, 55s: 36/s}
      b: {0s: 1/s, 40s: 3/s, 55s: 60/s}
      c: {0s: 8/s, 28s: 32/s, 40s: 3/s, 55s: 36/s}
      d: {0s: 3/s, 28s: 32/s, 40s: 3/s, 55s: 36/s}
  cable:
    was: The cable between n1 and n2 was slow. n4 looked idle, but it ran the backup until about 0:40.
    clients:
      a: {0s: 3/s, 28s: 32/s, 40s: 3/s, 55s: 36/s}
      b: {0s: 8/s, 28s: 32/s, 40s: 3/s, 55s: 36/s}
      c: {0s: 6/s, 40s: 3/s, 55s: 36/s}
      d: {0s: 1/s, 40s: 3/s, 55s: 60/s}

faults:
  - {at: 8s..11s, for: 29s, slow: n3, factor: 40, unseen: 14s, if: tired, say: A customer has been trying to save a form for a while now. They say it loads just fine.}
  - {at: fault 1 + 0s, for: 29s, slow: n2, factor: 40, unseen: 14s, if: busy, say: A customer has been trying to save a form for a while now. They say it loads just fine.}
  - {at: fault 1 + 0s, for: 29s, disk-full: n4, unseen: 14s, if: full, say: A customer has been trying to save a form for a while now. They say it loads just fine.}
  - {at: fault 1 + 0s, for: 29s, link: n1 <-> n2, delay: 700ms, unseen: 14s, if: cable, say: A customer has been trying to save a form for a while now. They say it loads just fine.}
  - {at: fault 1 + 0s, for: 31s, load: n1, rate: 47/s, unseen: 26s, if: tired}  # the backup
  - {at: fault 1 + 0s, for: 31s, load: n3, rate: 47/s, unseen: 26s, if: busy}
  - {at: fault 1 + 0s, for: 31s, load: n2, rate: 47/s, unseen: 26s, if: full}
  - {at: fault 1 + 0s, for: 31s, load: n4, rate: 47/s, unseen: 26s, if: cable}
pages:
  - {at: 25s, if: tired or full, say: "The game is ending. In a moment, zones c and d will each get 32 requests a second."}
  - {at: 25s, if: busy, say: "The game is ending. In a moment, zones b and d will each get 32 requests a second."}
  - {at: 25s, if: cable, say: "The game is ending. In a moment, zones a and b will each get 32 requests a second."}
  - {at: 46s, if: tired, say: "Victory fireworks at 0:55! Expect 60 requests a second in zone a, and 36 in each of the others."}
  - {at: 46s, if: busy, say: "Victory fireworks at 0:55! Expect 60 requests a second in zone c, and 36 in each of the others."}
  - {at: 46s, if: full, say: "Victory fireworks at 0:55! Expect 60 requests a second in zone b, and 36 in each of the others."}
  - {at: 46s, if: cable, say: "Victory fireworks at 0:55! Expect 60 requests a second in zone d, and 36 in each of the others."}

moves: {budget: 4, refill: 6s, allow: [probe, reconfigure, route, restart, shed], from: page}

score:
  uptime: 77%
  truth: 99%
  weights: {write: 11}
  prices: {stale-read: 3, lost-write: 10}
  contracts: [no-lost-writes]
  stars: [700, 835]

show: {details: [attention, load]}

plays:
  - {name: idle, strategy: craq, expect: [outcome is lost]}
  - {name: one door for all readers, strategy: chain, expect: [outcome is lost]}
  - {name: one leader for everything, strategy: raft, expect: [outcome is lost]}
  - {name: "tempting, turned off and on again", strategy: craq, moves: [page 1 + 4s restart n3], expect: [outcome is lost]}
  - {name: no customers for the tired one, strategy: craq, moves: [page 1 + 4s route c n2], expect: [outcome is lost]}
  - {name: last night's culprit, strategy: craq, cause: full, moves: [page 1 + 4s reconfigure n1 n2 n4], expect: [outcome is lost]}
  - {name: out of the chain and still at the counter, strategy: craq, moves: [page 1 + 1s reconfigure n1 n2 n4], expect: [stars < 3]}
  - name: the crowd goes to the machine with the fewest customers, until it chokes
    strategy: craq
    moves:
      - page 1 + 1s reconfigure n1 n2 n4
      - page 1 + 1s route c n1
      - 30s probe n1
      - 31s route c n2
      - 41s reconfigure n1 n2 n4 n3
      - 45s route c home
      - 54s shed a 33
    expect: [stars is 2]
  - name: sixty is less than sixty-two
    strategy: craq
    moves: [page 1 + 1s reconfigure n1 n2 n4, page 1 + 1s route c n2, 41s reconfigure n1 n2 n4 n3, 45s route c home]
    expect: [outcome is won, stars < 3]
  - name: one machine short for the fireworks
    strategy: craq
    moves: [page 1 + 1s reconfigure n1 n2 n4, page 1 + 1s route c n2, 54s shed a 33]
    expect: [stars < 3]
  - name: reference
    strategy: craq
    moves:
      - page 1 + 0s probe n3 if tired
      - page 1 + 0s probe n2 if busy or cable
      - page 1 + 0s probe n4 if full
      - page 1 + 1s reconfigure n1 n2 n4 if tired
      - page 1 + 1s reconfigure n1 n3 n4 if busy
      - page 1 + 1s reconfigure n1 n2 n3 if full
      - page 1 + 1s reconfigure n2 n3 n4 if cable
      - page 1 + 1s route c n2 if tired
      - page 1 + 1s route b n1 if busy
      - page 1 + 1s route d n1 if full
      - page 1 + 1s route a n3 if cable
      - 41s reconfigure n1 n2 n4 n3 if tired
      - 41s reconfigure n1 n3 n4 n2 if busy
      - 41s reconfigure n1 n2 n3 n4 if full
      - 41s reconfigure n2 n3 n4 n1 if cable
      - 45s route a home if cable
      - 45s route c home if tired
      - 45s route b home if busy
      - 45s route d home if full
      - page 3 + 0s shed a 33 if tired
      - page 3 + 0s shed c 33 if busy
      - page 3 + 0s shed b 33 if full
      - page 3 + 0s shed d 33 if cable
    expect: [stars is 3]
  - {name: best chain, strategy: chain, moves: [page 1 + 1s reconfigure n1 n2 n4], expect: [outcome is lost]}
  - {name: best raft, strategy: raft, moves: [page 1 + 4s reconfigure n1 n2 n4], expect: [outcome is lost]}
lesson: {without: [reconfigure]}

hints:
  - >
    A write goes through every machine, and the chain only drops the ones that go silent. See which replica falls behind
    first, and probe it.
  - >
    A machine outside the chain still has customers, and they need a node with capacity when the game ends. Machines
    don't just serve customers, so probe first. For the fireworks, count what the busiest machine does: its reads, and
    whose writes?
  - >
    Drop the bad one, as in `reconfigure n1 n2 n4`; if it's the n1-n2 cable, drop n1. The quietest machine runs the
    backup, so send the stranded zone to the next quietest: `route c n2`. In the lull, add the repaired machine back at
    the tail, `reconfigure n1 n2 n4 n3`, and send everyone home. Before the fireworks, trim the busiest zone: `shed a 33`.

debrief:
  aha: >
    The protocol replaces dead machines automatically, but it can't spot one that's slow, full, or hard to reach.
    Heartbeats are cheap; real work isn't. Getting the weak link out of the way, and finding room, is up to you. The
    backup job had the same idea and got to the quietest machine first. Every machine carries every zone's writes, so
    overload one and they all wait. And 95% busy is overloaded at the first burst, so shed
    enough to leave some headroom.
  ask: Which of your health checks do real work instead of just asking if anyone's home?
  sources:
    - "van Renesse and Schneider 2004: Chain replication for supporting high throughput and availability"
    - "Terrace and Freedman 2009: Object storage on CRAQ"
    - "Huang et al. 2017: Gray failure, the Achilles' heel of cloud-scale systems"
