# yaml-language-server: $schema=level.schema.json
# <head>
capgame: 1
id: template
title: Template
act: 1
# <teaches-note>
teaches: <teaches>
story: >
  <story>

cluster:
  regions:
    # <region>
    north: {nodes: n1 n2, clients: 12/s}
    south: {nodes: n3, clients: 8/s}
  rtt: {inside: 2ms, north~south: 60ms}  # <rtt>
  # <client-rtt>
  client-rtt: {north~south: 90ms}

# <strategies>
strategies:
  raft: {leader: n1}
  pb-async: {is: primary-backup, primary: n1, replication: async, reads: nearest}
  quorum: {w: 2, r: 3}

# <settings>
plan: {knobs: [r]}
show:
  values: [price]
  settings:
    r: {say: "<setting>", values: [1, 2, 3]}

# <kinds>
# <unit>
workload: {kind: register, keys: 6, reads: 70%}
deadline: 300ms  # <deadline>
duration: 60s
seed: MOLE

# <faults>
faults:
  - at: 6s..11s
    for: 29s..35s
    cut: n3 | n1 n2
    say: <page>

# <moves>
moves: {budget: 2, allow: [route], from: page}

score:
  uptime: 89%
  correctness: 99%
  prices: {stale-read: 2}
  stars: [700, 850]

# <plays>
plays:
  - {name: idle, strategy: raft, expect: [outcome is lost, correctness is 100%]}
  - {name: tempting, strategy: pb-async, expect: [outcome is lost, counts.stale-read >= 5]}
  - {name: reference, strategy: raft, moves: [page 1 + 3s route south n1], expect: [stars is 3]}
  - {name: best pb-async, strategy: pb-async, moves: [page 1 + 0s route south n1], expect: [outcome is won]}
  - {name: best quorum, strategy: quorum, knobs: {r: 2}, moves: [page 1 + 3s route south n1], expect: [stars is 3]}
# <lesson>
lesson: {without: [route], choice: on}

hints:
  - <hint>
debrief:
  aha: <aha>
  frontier: on
  # nouns:  # <nouns>
  #   places: {north: <north>, south: <south>}
  #   people: {write: <writer>, read: <reader>}
  #   things: {write: <thing>}
