# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: the-last-two-seconds
title: The Last Two Seconds
act: 1
number: 3
teaches: An acknowledgment is a promise. An asynchronous primary makes promises that no one else can keep.
story: >
  It's day one of the big sale, and one machine takes every order. Two replicas trail it by 0.8 s and 2 s, so customers
  never wait for them. Now that machine is making funny noises. If it dies, what goes with it?

cluster:
  regions:
    shop: {nodes: n1 n2 n3, clients: {0s: 16/s, 38s: 35/s}}
  rtt: {inside: 25ms}  # three halls across the city: whoever waits for two of them may be late
  client-rtt: {inside: 10ms}
  jitter: 30%
  lag: {n2: 800ms, n3: 2s}

strategies:
  pb-async: {is: primary-backup, primary: n1, replication: async, plan-fence: on}
  pb-sync: {is: primary-backup, primary: n1, replication: sync, plan-fence: on}
  pb-auto: {is: primary-backup, primary: n1, replication: async, failover: auto}  # a robot promotes

workload: {kind: register, keys: fresh, reads: 30%}
deadline: 64ms
duration: 55s
seed: SALE

causes:
  near: {was: "n1's disk was dying, and n2 was the most up-to-date replica."}
  behind:
    was: n1's disk was dying, and n2 had stopped hearing from it. Only n3 kept up.
    clients: {shop: {0s: 16/s, 38s: 44/s}}

faults:
  - at: 8s..14s
    for: 14s
    slow: n1
    factor: 3
    say: n1's disk is logging an error every few seconds. Orders are still coming in.
  - {at: fault 1 + 14s, for: 20s..22s, crash: n1, say: n1 is down. The store is packed.}
  - {at: fault 2 + 23s, stale-plan: 5s, say: "A failover robot that's been stuck since 0:05 just woke up. It still thinks n1 should be the primary."}
  - {at: fault 1 + 0s, for: 14s, cut: n1 -/- n2, if: behind, page: never}  # no page of its own: the map shows it

moves: {budget: 4, allow: [tune, promote], knobs: [failover, replication], from: page}

score:
  uptime: 77%
  truth: 99%
  prices: {stale-read: 1, lost-write: 6, diverged-write: 6}
  stars: [700, 800]

show: {details: [attention]}

plays:
  - {name: idle, strategy: pb-async, expect: [outcome is lost, truth is 100%, "page 2 + 10s served(shop, 2s) is 0%"]}
  - {name: idle in step, strategy: pb-sync, expect: [outcome is lost, truth is 100%]}
  - {name: idle with a robot, strategy: pb-auto, expect: [outcome is lost, uptime >= 85%, counts.lost-write >= 3]}
  - name: tempting, the nearest copy at once
    strategy: pb-async
    moves: [page 2 + 2s promote n2]
    expect: [outcome is lost, uptime >= 85%, counts.lost-write >= 3]
  - name: away from the noise
    strategy: pb-async
    moves: [page 1 + 3s promote n2]
    expect: [outcome is lost]
  - name: the copy that is further behind
    strategy: pb-async
    moves: [page 1 + 3s tune replication semi-sync, page 2 + 2s promote n3]
    expect: [outcome is lost, counts.lost-write >= 8]
  - name: all of them or nobody
    strategy: pb-async
    moves: [page 1 + 3s tune replication sync, page 2 + 2s promote n2]
    expect: [outcome is lost, truth is 100%]
  - name: last night's heir
    strategy: pb-async
    cause: behind
    moves: [page 1 + 3s tune replication semi-sync, page 2 + 3s promote n2, page 2 + 4s tune replication async]
    expect: [outcome is lost, counts.lost-write >= 50]
  - name: insured too late
    strategy: pb-async
    moves: [page 2 + 2s tune replication semi-sync, page 2 + 3s promote n2]
    expect: [outcome is lost, counts.lost-write >= 3]
  - name: insured for ever
    strategy: pb-async
    moves: [page 1 + 3s tune replication semi-sync, page 2 + 3s promote n2]
    expect: [outcome is lost, truth is 100%]
  - name: before it dies
    strategy: pb-async
    moves: [page 1 + 3s tune replication semi-sync, page 1 + 6s promote n2, page 1 + 9s tune replication async]
    expect: [stars is 3, truth is 100%]
  - name: reference
    strategy: pb-async
    moves:
      - page 1 + 3s tune replication semi-sync
      - page 2 + 3s promote n2 if near
      - page 2 + 3s promote n3 if behind
      - page 2 + 4s tune replication async
    expect: [stars is 3, truth is 100%]
  - name: best pb-sync
    strategy: pb-sync
    moves:
      - page 1 + 3s tune replication semi-sync
      - page 2 + 3s promote n2 if near
      - page 2 + 3s promote n3 if behind
      - page 2 + 4s tune replication async
    expect: [stars is 2]
  - name: best pb-auto
    strategy: pb-auto
    moves:
      - page 1 + 9s tune replication semi-sync
      - page 1 + 12.5s tune replication async
    expect: [stars is 3]
lesson: {without: [tune]}

hints:
  - Look at the replicas. Which of n1's promises could the others keep if it went down now?
  - >
    If n1 waits for a replica, lag drops to one write at most, but some responses are late. Is that worth it now? What
    about all night?
  - >
    At the first page, `tune replication semi-sync`. Then `promote n2`, or n3 if n2 was cut off from n1. Once the danger
    has passed, go back to `async`.

debrief:
  aha: >
    Replication lag is debt, and promoting a replica sticks your customers with the bill. While the light was still
    yellow, you could pay it off with a few late responses. Just remember to cancel the insurance afterward.
  ask: How far behind is your backup at noon on your busiest day? Who signed off on losing that much?
  sources:
    - "Patroni documentation: maximum_lag_on_failover, how many bytes you can afford to lose"
    - "GitLab 2019: infrastructure issue 7282, on what a failover may lose"
    - "Kingsbury 2013: Jepsen on Redis Sentinel, and the writes that a failover forgot"
    - "AWS 2025: the DynamoDB outage in us-east-1, where a late enactor carried out an old plan"
