# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: the-leap
title: The Leap
act: 5
number: 4
teaches: >
  Unsafe recovery is safe only if you know all the others are dead. What can't be written can't go stale, so serve reads
  until you know.
story: >
  Every robot asks the directory where to go. It has five replicas on three continents, and a red button for the night
  when they can no longer agree. Nobody has ever pressed it. Tonight a continent is on fire. How many of the five are
  dead?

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
duration: 78s
seed: OWL

causes:
  apart: {was: "Only c1 and c2 were dead. The other three were a majority, waiting for a cable."}
  asia:
    was: c5 was destroyed too. Europe had every write, and nobody else was coming back.
    clients: {eu: 4/s, ap: 9/s}
  europe:
    was: c3 and c4 were destroyed too. c5 had every write, and nobody else was coming back.
    clients: {eu: 11/s, ap: 1.5/s}
  blackout:
    was: c3 and c4 had only lost power, and they held the last writes, which c5 never got.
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
    say: c1 and c2 are on fire. There is no leader anywhere.
  - {at: fault 1 + 3s, for: 40s..43s, cut: eu | ap, if: apart}
  - {at: fault 1 + 0s, for: 3s, cut: "[c1 c2] | c5", if: asia or blackout, say: An undersea cable is down. America has lost touch with some of the replicas.}
  - {at: fault 1 + 3s, crash: [c1, c2, c5], disk: wipe, if: asia, say: c1 and c2 are on fire. There is no leader anywhere.}
  - {at: fault 1 + 3s, crash: [c1, c2, c3, c4], disk: wipe, if: europe, say: c1 and c2 are on fire. There is no leader anywhere.}
  - {at: fault 1 + 3s, for: 42s, crash: [c3, c4], if: blackout}

pages:
  - {at: fault 1 + 24s, say: "Somebody important is on the phone: how much longer? I'm told there is a button."}
  - {at: fault 1 + 47s, if: apart, say: The cable between eu and ap is back. They have a lot to tell each other.}
  - {at: fault 1 + 34s, if: asia, say: "Asia finally calls: c5 is under water, disk and all."}
  - {at: fault 1 + 34s, if: europe, say: "Europe finally calls: c3 and c4 are under water, disks and all."}
  - {at: fault 1 + 36s, if: blackout, say: "Europe finally calls: it's a power cut, and the generator is on its way."}

moves: {budget: 6, allow: [force, reconfigure, reads, route], from: page}

score:
  uptime: 51%
  truth: 98.5%
  prices: {stale-read: 0.01, lost-write: 15, diverged-write: 10}
  weights: {write: 4}
  contracts: [no-split-brain, no-lost-writes]
  stars: [700, 800]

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
      - page 2 + 3s reads c3 stale if apart or asia
      - page 2 + 4s reads c4 stale if apart
      - page 2 + 5s reads c5 stale if apart
      - page 2 + 4s route ap c3 if asia
      - page 2 + 5s reads c4 stale if asia
      - page 2 + 6s route us c3 if apart or asia
      - page 2 + 2s reads c5 stale if europe or blackout
      - page 2 + 3s route eu c5 if europe or blackout
      - page 2 + 4s route us c5 if europe or blackout
      - page 4 + 2s force c3 c4 if asia
      - page 4 + 2s force c5 if europe
    expect: [stars is 3, counts.diverged-write is 0]
lesson: {without: [reads]}

hints:
  - How many of the five are gone for good, and how many are only out of sight or out of power? Wait for news before you decide.
  - Nine customers in ten only read. What can have changed in the meantime, if nobody could write?
  - >
    Let every survivor answer, as in `reads c5 stale`, and route the stranded customers to one. Then wait. Only once three
    or more are destroyed, force the rest: `force c3 c4` or `force c5`.

debrief:
  aha: >
    A machine that is cut off or powered down comes back, with writes that the others may lack. Force a cluster without
    it and you have two directories. Stale reads buy you time to find out. The button is for the night when you know
    that no majority is coming back.
  ask: Who on your team may press it, and how would they know that the others are dead and not just out of sight?
  sources:
    - "etcd documentation: Disaster recovery, with its warning on force-new-cluster"
    - "Consul documentation: Outage recovery, on peers.json"
    - "Patroni documentation: DCS failsafe mode"
