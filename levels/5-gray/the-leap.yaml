# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: the-leap
title: The Leap
act: 5
number: 4
teaches: >
  Unsafe recovery is only safe if you know the majority is dead. Serve reads until you're sure. And getting a leader
  back isn't the end: you've recovered when you can lose another machine.
story: >
  Every robot asks the directory where to go. It has five replicas, plus a red button in case they lose quorum. Nobody has
  ever pressed it. It's patch night, and one data center is on fire. How many of the five are dead?

cluster:
  regions:
    us: {nodes: c1 c2, clients: 9/s}
    eu: {nodes: c3 c4, clients: {0s: 13/s, 42s: 30/s}}
    ap: {nodes: c5, clients: {0s: 9/s, 42s: 20/s}}
  rtt: {inside: 2ms, us~eu: 80ms, us~ap: 150ms, eu~ap: 180ms}

strategies:
  raft: {leader: c1}

workload: {kind: register, read: 90%, write: 10%, keys: fresh}
deadline: 550ms
duration: 64s
seed: OWL

causes:
  apart:
    was: "Only c1 was dead. c3, c4 and c5 were a majority waiting on a cable, but three of five can't spare a reboot."
    third-star: 812
    clients: {eu: {0s: 8/s, 42s: 30/s}, ap: {0s: 14/s, 42s: 20/s}}
  asia:
    was: c4 and c5 were destroyed too. c2's log was ahead of c3's, and two voters can't spare a reboot.
    third-star: 850
    clients: {eu: {0s: 10/s, 42s: 45/s}, ap: {0s: 5/s, 42s: 30/s}}
  europe: {was: "c3 and c4 were destroyed too. c5 had every write, but a cluster of one can't spare a reboot."}
  blackout:
    was: c3 and c4 had only lost power, and had writes that c5 didn't. Three of five can't spare a reboot.
    clients: {us: {0s: 9/s, 34s: 6/s}, eu: {0s: 16/s, 12s: 6/s, 42s: 30/s}, ap: {0s: 12/s, 42s: 20/s}}

faults:
  - {at: 8s..10s, for: 1500ms, cut: "[c1 c2] | [c3 c4]", unseen: 3s, if: apart or europe or asia}  # so the last writes are on c1, c2 and c5
  - {at: fault 1 + 0s, for: 1500ms, cut: "[c1 c2] | c5", unseen: 3s, if: blackout}
  - {at: fault 1 + 1500ms, crash: c1, disk: wipe, say: "c1 is on fire, and so is America's only uplink. There's no leader anywhere."}
  - {at: fault 3 + 0s, cut: us | eu ap, page: never, if: apart or europe or blackout}
  - {at: fault 3 + 0s, for: 16s, cut: us | eu ap, page: never, if: asia}
  - {at: fault 3 + 0s, for: 21s, cut: eu | ap, page: never, if: apart}
  - {at: fault 3 + 0s, for: 26s, crash: [c4, c5], disk: wipe, unseen: 16s, if: asia}
  - {at: fault 3 + 0s, for: 26s, crash: [c3, c4], disk: wipe, unseen: 16s, if: europe}
  - {at: fault 3 + 0s, for: 21s, crash: [c3, c4], unseen: 16s, if: blackout}
  - {at: fault 3 + 38s, crash: c3, page: 500ms, if: apart or asia, say: "The patch bot rebooted c3, sure that a replica can always be spared. It's stuck booting."}
  - {at: fault 3 + 38s, crash: c4, page: 500ms, if: blackout, say: "The patch bot rebooted c4, sure that a replica can always be spared. It's stuck booting."}
  - {at: fault 3 + 38s, crash: c5, page: 500ms, if: europe, say: "The patch bot rebooted c5, sure that a replica can always be spared. It's stuck booting."}

pages:
  - {at: fault 3 + 9s, say: "Someone important is on the phone: \"How much longer? I'm told there's a button.\""}
  - {at: fault 3 + 22s, if: apart, say: The eu-ap cable is back up. America's uplink will take days.}
  - {at: fault 3 + 16s, if: asia, say: "America's uplink is back. But c4 and c5 are underwater, disks and all."}
  - {at: fault 3 + 16s, if: europe, say: "Europe finally called. c3 and c4 are underwater, disks and all."}
  - {at: fault 3 + 16s, if: blackout, say: "Europe finally called. The power's out, and they're looking for the key to the generator."}
  - {at: fault 3 + 22s, if: blackout, say: The generator is running. America's uplink will take days.}
  - {at: fault 3 + 26s, if: asia or europe, say: The flooded machines have been swapped for spares with empty disks.}

moves: {budget: 6, refill: 7s, allow: [force, reconfigure, reads, route], from: page}

score:
  uptime: 50%
  truth: 98.5%
  prices: {stale-read: 0.15, lost-write: 15, diverged-write: 10}
  weights: {write: 4}
  contracts: [no-split-brain, no-lost-writes]
  stars: [700, 800]

show: {details: [attention]}

plays:
  - {name: idle, expect: [outcome is lost, truth is 100%, "page 3 + 10s leader is not none"]}
  - {name: "tempting, the button for Europe", moves: [page 1 + 5s force c3 c4], expect: [outcome is lost, contracts.no-lost-writes is broken]}
  - {name: the button for the one who knows most, moves: [page 1 + 5s force c5], expect: [contracts.no-split-brain is broken]}
  - {name: the button during a power cut, cause: blackout, moves: [page 1 + 5s force c5], expect: [contracts.no-lost-writes is broken]}
  - {name: the button for the wrong survivor, cause: asia, moves: [page 3 + 0s force c3], expect: [contracts.no-lost-writes is broken]}
  - name: a cluster of one
    cause: europe
    moves: [page 1 + 0s reads c2 stale, page 1 + 0s reads c5 stale, page 1 + 0s route eu c5, page 3 + 0s force c5, page 3 + 4s reads c2 strong]
    expect: [outcome is lost, "page 4 + 0s leader is c5"]
  - name: the dead keep their votes
    moves: [page 1 + 0s reads c2 stale, page 1 + 0s reads c3 stale, page 1 + 0s reads c4 stale, page 1 + 0s reads c5 stale, page 3 + 1s reads c2 strong]
    expect: [stars is 2, page 4 + 5s leader is none]
  - name: reference
    moves:
      - page 1 + 0s reads c2 stale
      - page 1 + 0s reads c3 stale if apart or asia
      - page 1 + 0s reads c4 stale if apart
      - page 1 + 0s reads c5 stale if apart or europe or blackout
      - page 1 + 0s route ap c3 if asia
      - page 1 + 0s route eu c5 if europe or blackout
      - page 3 + 0s force c2 c3 if asia
      - page 3 + 0s force c5 if europe
      - page 3 + 1s reads c2 strong if apart
      - page 3 + 4s reads c2 strong if europe
      - page 4 + 1s reads c2 strong if blackout
      - page 3 + 5s reconfigure c3 c4 c5 if apart
      - page 4 + 3s reconfigure c3 c4 c5 if europe or blackout
      - page 4 + 3s reconfigure c2 c3 c4 if asia
      - page 4 + 0s route eu c4 if apart
      - page 5 + 0s route ap c4 if europe or asia
      - page 5 + 0s route eu c4 if europe or asia
    expect: [stars is 3, counts.diverged-write is 0]
lesson: {without: [reads, reconfigure]}

hints:
  - >-
    How many are gone for good? Wait for news. Meanwhile, nine out of ten customers only read. If nobody can write, how
    stale can the data get? And once somebody can, who won't hear about it?
  - You have a leader again. How many nodes get a vote now, and how many of those are up? What if one reboots?
  - >
    Let survivors serve reads, e.g., `reads c2 stale`. If three are destroyed, force all the survivors that can talk:
    `force c5` or `force c2 c3`. Once there's a leader, `reads c2 strong` if it's cut off. Then give the vote to three
    live nodes, e.g., `reconfigure c3 c4 c5`.

debrief:
  nouns:
    places: {us: America, eu: Europe, ap: Asia}
  aha: >
    A machine that's cut off or powered down will come back, maybe with writes the others never saw. So save the button
    for when the majority is dead. Stale reads buy you time to find out, but they're only harmless while nobody can
    write. And a new leader doesn't mean you're safe. With one voter, two voters, or five of which two are gone, the
    next reboot takes your quorum. Three live voters can spare one, so drop the dead ones and add the spares.
  ask: Who on your team gets to press the button? How would they know the others are dead and not just unreachable?
  sources:
    - "etcd documentation: Disaster recovery, with its warning on force-new-cluster"
    - "Consul documentation: Outage recovery, on peers.json"
    - "Patroni documentation: DCS failsafe mode"
