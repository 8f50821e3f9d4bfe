# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: the-leap
title: The Leap
act: 5
number: 4
teaches: >
  Unsafe recovery is only safe if you know the others are all dead. Data that can't change can't go stale, so serve
  reads until you're sure.
story: >
  Every robot asks the directory where to go. The directory has five replicas on three continents, plus a red button in
  case they lose quorum. Nobody has ever pressed it. Tonight one continent is on fire. How many of the five are dead?

cluster:
  regions:
    us: {nodes: c1 c2, clients: 2.5/s}
    eu: {nodes: c3 c4, clients: 7.5/s}
    ap: {nodes: c5, clients: 5/s}
  rtt: {inside: 2ms, us~eu: 80ms, us~ap: 150ms, eu~ap: 180ms}

strategies:
  raft: {leader: c1}

workload: {kind: register, read: 90%, write: 10%, keys: fresh}
deadline: {read: 400ms, write: 600ms}
duration: 76s
seed: OWL

causes:
  apart:
    was: "Only c1 and c2 were dead. The other three were a majority, just waiting on a cable."
    third-star: 830
  asia:
    was: c5 was destroyed too. Europe had every write, and nobody else was coming back.
    third-star: 845
    clients: {eu: 4/s, ap: 9/s}
  europe:
    was: c3 and c4 were destroyed too. c5 had every write, and nobody else was coming back.
    third-star: 845
    clients: {eu: 11/s, ap: 1.5/s}
  blackout:
    was: c3 and c4 had only lost power. They had the latest writes, which never reached c5.
    clients: {eu: 11/s, ap: 1.5/s}

faults:
  - at: 12s..14s  # what is changed now is agreed on by c1, c2 and c5
    for: 3s
    cut: "[c1 c2] | [c3 c4]"
    if: apart or europe
    say: An undersea cable is down. America has lost touch with some of the replicas.
  - at: fault 1 + 3s
    crash: [c1, c2]
    disk: lose
    if: apart or blackout
    say: c1 and c2 are on fire. There's no leader anywhere.
  - {at: fault 1 + 3s, for: 40s..43s, cut: eu | ap, if: apart}
  - {at: fault 1 + 0s, for: 3s, cut: "[c1 c2] | c5", if: asia or blackout, say: An undersea cable is down. America has lost touch with some of the replicas.}
  - {at: fault 1 + 3s, crash: [c1, c2, c5], disk: wipe, if: asia, say: c1 and c2 are on fire. There's no leader anywhere.}
  - {at: fault 1 + 3s, crash: [c1, c2, c3, c4], disk: wipe, if: europe, say: c1 and c2 are on fire. There's no leader anywhere.}
  - {at: fault 1 + 3s, for: 42s, crash: [c3, c4], if: blackout}

pages:
  - {at: fault 1 + 24s, say: "Someone important is on the phone: \"How much longer? I'm told there's a button.\""}
  - {at: fault 1 + 47s, if: apart, say: The eu-ap cable is back up. Both sides have a lot of catching up to do.}
  - {at: fault 1 + 34s, if: asia, say: "Asia finally called. c5 is underwater, disk and all."}
  - {at: fault 1 + 34s, if: europe, say: "Europe finally called. c3 and c4 are underwater, disks and all."}
  - {at: fault 1 + 36s, if: blackout, say: "Europe finally called. The power's out, and a generator is on the way."}

moves: {budget: 6, allow: [force, reconfigure, reads, route], from: page}

score:
  uptime: 51%
  truth: 98.5%
  prices: {stale-read: 0.01, lost-write: 15, diverged-write: 10}
  weights: {write: 4}
  contracts: [no-split-brain, no-lost-writes]
  stars: [700, 815]

plays:
  - {name: idle, expect: [outcome is lost, truth is 100%, "page 2 + 50s leader is not none"]}
  - name: "tempting, the button for the two in Europe"
    moves: [page 2 + 5s force c3 c4, page 2 + 9s route us c3]
    expect: [outcome is lost, contracts.no-split-brain is broken, "page 2 + 30s served(eu, 10s) >= 90%"]
  - name: the button for the one who knows most
    moves: [page 2 + 5s force c5, page 2 + 9s route us c5]
    expect: [outcome is lost, contracts.no-split-brain is broken]
  - {name: by agreement, moves: [page 2 + 5s reconfigure c3 c4 c5], expect: [outcome is lost, page 2 + 30s leader is none]}
  - {name: only the homeless, moves: [page 2 + 5s route us c3], expect: [outcome is lost]}
  - name: the button during a power cut
    cause: blackout
    moves: [page 2 + 5s force c5, page 2 + 9s route eu c5, page 2 + 10s route us c5]
    expect: [outcome is lost, contracts.no-lost-writes is broken]
  - name: wait for the dead
    cause: europe
    moves: [page 2 + 3s reads c5 stale, page 2 + 3s route eu c5, page 2 + 5s route us c5]
    expect: [stars < 3]
  - name: reference
    moves:
      - page 2 + 0s reads c3 stale if apart or asia
      - page 2 + 0s reads c4 stale if apart or asia
      - page 2 + 0s reads c5 stale if apart or europe or blackout
      - page 2 + 0s route ap c3 if asia
      - page 2 + 0s route us c3 if apart or asia
      - page 2 + 0s route eu c5 if europe or blackout
      - page 2 + 0s route us c5 if europe or blackout
      - page 4 + 0s force c3 c4 if asia
      - page 4 + 0s force c5 if europe
    expect: [stars is 3, counts.diverged-write is 0]
lesson: {without: [reads]}

hints:
  - >-
    How many of the five are gone for good, and how many are just unreachable or powered off? Wait for news before you
    decide.
  - Nine out of ten customers only read. If nobody can write, how stale can the data get?
  - >
    Let every survivor serve reads, e.g., `reads c5 stale`, and route stranded customers to one. Then wait. Only force
    a cluster if three or more are destroyed: `force c3 c4` or `force c5`.

debrief:
  aha: >
    A machine that's cut off or powered down will come back, maybe with writes the others never saw. Force a cluster
    without it and you end up with two directories. Stale reads buy you time to find out. Save the button for when you
    know the majority isn't coming back.
  ask: Who on your team gets to press the button? How would they know the others are dead and not just unreachable?
  sources:
    - "etcd documentation: Disaster recovery, with its warning on force-new-cluster"
    - "Consul documentation: Outage recovery, on peers.json"
    - "Patroni documentation: DCS failsafe mode"
