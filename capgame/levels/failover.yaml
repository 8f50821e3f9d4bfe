# yaml-language-server: $schema=level.schema.json
# <head>
capgame: 1
id: failover
title: Failover
teaches: <failover-teaches>
story: >
  <failover-story>

cluster:
  regions:
    # <region>
    paris: {nodes: db1, clients: 3/s}
    dublin: {nodes: db2, clients: 12/s}
  rtt: {inside: 2ms, paris~dublin: 20ms}

# <strategies>
strategies:
  async: {is: primary-backup, primary: db1, replication: async}
  sync: {is: primary-backup, primary: db1, replication: sync}

# <failover-workload>
workload: {kind: register, keys: fresh, reads: 20%}
# <failover-values>
show: {values: [order]}
duration: 60s

# <faults>
faults:
  - at: 5s..8s
    for: 38s..40s
    cut: paris | dublin
    say: <failover-page>

# <moves>
moves: {budget: 4, allow: [promote, freeze, reconcile], from: page}

score:
  uptime: 70%
  correctness: 90%
  stars: [660, 820]

# <plays>
plays:
  - {name: idle sync, strategy: sync, expect: [outcome is lost]}  # found by --search
  - {name: idle async, strategy: async, expect: [outcome is lost]}  # found by --search
  - name: reference  # found by --search
    strategy: async
    moves: [page 1 + 0s promote db2, page 1 + 38.5s reconcile all replay]
    expect: [stars is 3]
lesson: {without: [promote]}

hints:
  - <failover-hint>
debrief:
  aha: <failover-aha>
  frontier: on
  nouns:  # <nouns>
    places: {paris: <paris>, dublin: <dublin>}
    people: {write: <reader>, read: <packer>}
    things: {write: <order>}
