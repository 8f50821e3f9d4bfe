# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: the-leap
title: The Leap
act: 5
number: 4
teaches: >
  Unsafe recovery is only safe if you know the majority is dead. Data that can't change can't go stale, so serve reads
  until you're sure, and stop when it can change again.
story: >
  Every robot asks the directory where to go. The directory has five replicas on three continents, plus a red button in
  case they lose quorum. Nobody has ever pressed it. Tonight one data center is on fire. How many of the five are dead?

cluster:
  regions:
    us: {nodes: c1 c2, clients: 9/s}
    eu: {nodes: c3 c4, clients: {0s: 10/s, 17s: 13/s, 56s: 30/s}}
    ap: {nodes: c5, clients: {0s: 6/s, 17s: 9/s, 56s: 20/s}}
  rtt: {inside: 2ms, us~eu: 80ms, us~ap: 150ms, eu~ap: 180ms}

strategies:
  raft: {leader: c1}

workload: {kind: register, read: 90%, write: 10%, keys: fresh}
deadline: {read: 400ms, write: 600ms}
duration: 78s
seed: OWL

causes:
  apart:
    was: "Only c1 was dead. c3, c4 and c5 were a majority, just waiting on a cable."
    third-star: 810
    clients: {eu: {0s: 10/s, 17s: 5/s, 56s: 30/s}, ap: {0s: 6/s, 17s: 16/s, 56s: 20/s}}
  asia:
    was: c4 and c5 were destroyed too. c3 had every write, and no majority was coming back.
    third-star: 820
  europe:
    was: c3 and c4 were destroyed too. c5 had every write, and no majority was coming back.
    third-star: 820
  blackout:
    was: c3 and c4 had only lost power. They had the latest writes, which never reached c5.
    clients: {eu: {0s: 16/s, 17s: 3/s, 56s: 30/s}, ap: {0s: 6/s, 56s: 20/s}}

faults:
  - {at: 14s..16s, for: 1s, cut: "[c1 c2] | [c3 c4]", unseen: 2s, if: apart or europe}  # so the last writes are on c1, c2 and c5
  - {at: fault 1 + 0s, for: 1s, cut: "[c1 c2] | c5", unseen: 2s, if: asia or blackout}
  - {at: fault 1 + 1s, crash: c1, disk: lose, say: "c1 is on fire, and so is America's only uplink. There's no leader anywhere."}
  - {at: fault 3 + 0s, cut: us | eu ap, page: 10m}
  - {at: fault 3 + 0s, for: 39s, cut: eu | ap, page: 10m, if: apart}
  - {at: fault 3 + 0s, crash: [c4, c5], disk: wipe, unseen: 36s, if: asia}
  - {at: fault 3 + 0s, crash: [c3, c4], disk: wipe, unseen: 36s, if: europe}
  - {at: fault 3 + 0s, for: 39s, crash: [c3, c4], unseen: 36s, if: blackout}

pages:
  - {at: fault 3 + 21s, say: "Someone important is on the phone: \"How much longer? I'm told there's a button.\""}
  - {at: fault 3 + 40s, if: apart, say: The eu-ap cable is back up. Both sides have a lot of catching up to do.}
  - {at: fault 3 + 36s, if: asia, say: "The other sites finally called. c4 and c5 are underwater, disks and all."}
  - {at: fault 3 + 36s, if: europe, say: "Europe finally called. c3 and c4 are underwater, disks and all."}
  - {at: fault 3 + 36s, if: blackout, say: "Europe finally called. The power's out, and they're looking for the key to the generator."}
  - {at: fault 3 + 40s, if: blackout, say: The generator is running. Europe has a lot of catching up to do.}

moves: {budget: 6, refill: 10s, allow: [force, reconfigure, reads, route], from: page}

score:
  uptime: 53%
  truth: 98.5%
  prices: {stale-read: 0.25, lost-write: 15, diverged-write: 10}
  weights: {write: 4}
  contracts: [no-split-brain, no-lost-writes]
  stars: [700, 800]

plays:
  - {name: idle, expect: [outcome is lost, truth is 100%, "page 3 + 10s leader is not none"]}
  - name: "tempting, the button for the two in Europe"
    moves: [page 1 + 5s force c3 c4]
    expect: [outcome is lost, contracts.no-lost-writes is broken, "page 1 + 30s served(eu, 10s) >= 90%"]
  - name: the button for the one who knows most
    moves: [page 1 + 5s force c5]
    expect: [outcome is lost, contracts.no-split-brain is broken]
  - {name: by agreement, moves: [page 1 + 5s reconfigure c3 c4 c5], expect: [outcome is lost, page 1 + 30s leader is none]}
  - name: the button during a power cut
    cause: blackout
    moves: [page 1 + 5s force c5, page 1 + 9s route eu c5]
    expect: [outcome is lost, contracts.no-lost-writes is broken]
  - name: wait for the dead
    cause: europe
    moves: [page 1 + 0s reads c2 stale, page 1 + 0s reads c5 stale, page 1 + 0s route eu c5]
    expect: [stars < 3]
  - name: America keeps reading after the others start writing
    moves: [page 1 + 0s reads c2 stale, page 1 + 0s reads c3 stale, page 1 + 0s reads c4 stale, page 1 + 0s reads c5 stale]
    expect: [outcome is won, stars < 3, counts.stale-read >= 50]
  - name: reference
    moves:
      - page 1 + 0s reads c2 stale
      - page 1 + 0s reads c3 stale if apart or asia
      - page 1 + 0s reads c4 stale if apart
      - page 1 + 0s reads c5 stale if apart or europe or blackout
      - page 1 + 0s route ap c3 if asia
      - page 1 + 0s route eu c5 if europe or blackout
      - page 3 + 0s force c3 if asia
      - page 3 + 0s force c5 if europe
      - page 3 + 1s reads c2 strong if apart
      - page 3 + 4s reads c2 strong if asia or europe
      - page 4 + 0s reads c2 strong if blackout
    expect: [stars is 3, counts.diverged-write is 0]
lesson: {without: [reads]}

hints:
  - >-
    How many of the five are gone for good, and how many are just unreachable or powered off? Wait for news before you
    decide.
  - >-
    Nine out of ten customers only read. If nobody can write, how stale can the data get? And once somebody can, who
    won't hear about it?
  - >
    Let every survivor serve reads, e.g., `reads c2 stale`, and route stranded customers to one. If three are destroyed,
    `force c3` or `force c5`; otherwise wait. As soon as there's a leader again, `reads c2 strong`.

debrief:
  aha: >
    A machine that's cut off or powered down will come back, maybe with writes the others never saw. Force a new cluster
    without it and you end up with two directories, so save the button for when the majority is dead. Stale reads buy
    you time to find out, but they're only harmless while nobody can write. The moment the others have a leader again,
    the directory moves on without c2. So when their outage ends, America's has to begin.
  ask: Who on your team gets to press the button? How would they know the others are dead and not just unreachable?
  sources:
    - "etcd documentation: Disaster recovery, with its warning on force-new-cluster"
    - "Consul documentation: Outage recovery, on peers.json"
    - "Patroni documentation: DCS failsafe mode"
