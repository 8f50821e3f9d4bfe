# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: 43-seconds
title: 43 Seconds
act: 1
number: 4
teaches: Automatic failover is a bet that the outage will last longer than the cleanup.
story: >
  Everything runs on the East Coast, with a standby replica out west. If the primary goes quiet, a robot promotes
  whichever node is left, no questions asked. Tonight a technician is working on the cross-country link.

cluster:
  regions:
    east: {nodes: n1 n2, clients: 14/s}
    west: {nodes: n3}
  rtt: {inside: 2ms, east~west: 60ms}
  lag: {n3: 300ms}
  monitor: {sites: [cloud, east, west], quorum: 2, auto: on, detect: 1s}

strategies:
  pb-async: {is: primary-backup, primary: n1, replication: async}
  pb-semi: {is: primary-backup, primary: n1, replication: semi-sync}

workload: {kind: register, keys: fresh, reads: 70%}
deadline: {read: 50ms, write: 150ms}
duration: 92s
seed: FIBRE

faults:
  - at: 8s..12s
    for: 1800ms
    cut: east | west cloud
    say: East Coast customers are calling. Suddenly everything is taking forever.
  - at: fault 1 + 21s..22s
    for: 43s
    cut: east | west cloud
    say: The east is unreachable from outside. "A minute, tops," says the technician.
  - {at: fault 1 + 68s..70s, crash: n1, disk: lose, say: "n1 is down. For once, everyone agrees."}

moves: {budget: 4, allow: [tune, promote], knobs: [detect, replication, failover-scope], from: page}

score:
  uptime: 80%
  truth: 96%
  prices: {stale-read: 0.2, lost-write: 1, diverged-write: 2}
  stars: [700, 800]

show:
  details: [attention]
  calm-page: The east was out of touch for a moment, so the monitor has made n3, in the west, the primary.

plays:
  - name: idle
    strategy: pb-async
    expect: [outcome is lost, page 1 + 10s primary is n3, "page 1 + 10s served(east, 2s) < 50%"]
  - {name: idle in step, strategy: pb-semi, expect: [outcome is lost]}
  - name: tempting, back as it was
    strategy: pb-async
    moves: [page 1 + 4s promote n1]
    expect: [outcome is lost, counts.diverged-write >= 100]
  - name: the robot sent home
    strategy: pb-async
    moves: [page 1 + 4s promote n1, page 1 + 5s tune failover-scope off]
    expect: [stars < 3, "page 3 + 7s served(east, 2s) is 0%"]
  - name: a patient robot
    strategy: pb-async
    moves: [page 1 + 4s promote n1, page 1 + 5s tune detect 1m]
    expect: [stars < 3, "page 3 + 7s served(east, 2s) is 0%"]
  - name: reference
    strategy: pb-async
    moves: [page 1 + 0s promote n1, page 1 + 1s tune failover-scope region]
    expect: [stars is 3, page 2 + 30s primary is n1, page 3 + 8s primary is n2]
  - name: best pb-semi
    strategy: pb-semi
    moves:
      - page 1 + 0s promote n1
      - page 1 + 1s tune failover-scope region
    expect: [stars is 3]
lesson: {without: [tune]}

hints:
  - Nothing is broken anymore, but the east is still slow. Which node is it using now, and who decided that?
  - >
    The robot will do it again the next time n1 goes quiet. Should you turn failover off? Something in the east might
    really die tonight.
  - >-
    `promote n1` moves the work back east. Then `tune failover-scope region`, so the robot can only replace n1 with a
    neighbor.

debrief:
  aha: >
    A failover robot can be right about the network and wrong about the cost. A blip does no harm. A primary on the far
    coast makes every response late, and someone has to stay up all night reconciling the writes from that blip.
  ask: Your failover takes seconds. How long would it take to undo an unnecessary one?
  sources:
    - "GitHub 2018: October 21 post-incident analysis, on a 43-second partition and a day of recovery"
    - "orchestrator documentation: settings that keep a failover inside its data centre and space failovers out"
