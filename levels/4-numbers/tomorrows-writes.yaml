# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: tomorrows-writes
title: Tomorrow's Writes
act: 4
number: 4
teaches: >
  With last-write-wins, the fastest clock wins. Time doesn't have to be right, but it must never go backward.
story: >
  Every profile has three replicas. The one that takes a write stamps it with its own clock, and the newest stamp wins.
  Customers change their photo, then see the old one again. And IT has big plans for the time servers tonight.

cluster:
  regions:
    us: {nodes: n1, clients: {0s: 22/s, 51s: 10/s}}
    eu: {nodes: n2}
    ap: {nodes: n3, clients: {0s: 22/s, 51s: 10/s}}
  rtt: {inside: 2ms, us~eu: 80ms, us~ap: 150ms, eu~ap: 160ms}

strategies:
  quorum: {conflict: lww}

workload: {kind: register, reads: 50%, keys: 10}
deadline: {read: 200ms, write: 400ms}
duration: 62s
seed: OWL

causes:
  ahead:
    was: "n3's clock jumped ahead. Then n1 kept true time, and n3, the fastest, rebooted last."
  behind:
    was: "n1's clock fell behind. Then n3 kept true time, and n1, the fastest, rebooted second."
    third-star: 940
  early:
    was: "n1's clock jumped ahead. Then n2 kept true time, and n3, the fastest, rebooted second."
    third-star: 940
  late:
    was: "n3's clock fell behind. Then n1 kept true time, and n2, the fastest, rebooted last."

faults:
  # A fast clock on one side and a slow one on the other look the same.
  - {at: 3s..4s, clock: n3, jump: 45s, unseen: 10s, if: ahead, page: 1s, say: 'Customer in America: "I changed my photo and the old one came back. Twice."'}
  - {at: fault 1 + 0s, clock: n1, jump: -30s, unseen: 10s, if: behind, page: 1s, say: 'Customer in America: "I changed my photo and the old one came back. Twice."'}
  - {at: fault 1 + 0s, clock: n1, jump: 45s, unseen: 10s, if: early, page: 1s, say: 'Customer in Asia: "I changed my photo and the old one came back. Twice."'}
  - {at: fault 1 + 0s, clock: n3, jump: -30s, unseen: 10s, if: late, page: 1s, say: 'Customer in Asia: "I changed my photo and the old one came back. Twice."'}
  # The migration only ever puts clocks ahead, so whoever starts on the true one has every way open.
  - {at: 22s, for: 31s, clock: n2, skew: 15s, unseen: 1m, told: page 2, if: ahead or behind}
  - {at: 22s, for: 31s, clock: n1, skew: 15s, unseen: 1m, told: page 2, if: early}
  - {at: 22s, for: 31s, clock: n3, skew: 15s, unseen: 1m, told: page 2, if: late}
  - {at: 22s, for: 31s, clock: n3, skew: 40s, unseen: 1m, told: page 2, if: ahead or early}
  - {at: 22s, for: 31s, clock: n1, skew: 40s, unseen: 1m, told: page 2, if: behind}
  - {at: 22s, for: 31s, clock: n2, skew: 40s, unseen: 1m, told: page 2, if: late}
  # The pages tell of the reboots ahead of time.
  - {at: 31s, for: 6s, crash: n1, page: never, told: page 3, if: ahead or late}
  - {at: 31s, for: 6s, crash: n3, page: never, told: page 3, if: behind}
  - {at: 31s, for: 6s, crash: n2, page: never, told: page 3, if: early}
  - {at: 37s, for: 6s, crash: n2, page: never, told: page 3, if: ahead}
  - {at: 37s, for: 6s, crash: n1, page: never, told: page 3, if: behind}
  - {at: 37s, for: 6s, crash: n3, page: never, told: page 3, if: early or late}
  - {at: 45s, for: 3s, crash: n3, page: never, told: page 3, if: ahead}
  - {at: 45s, for: 3s, crash: n2, page: never, told: page 3, if: behind or late}
  - {at: 45s, for: 3s, crash: n1, page: never, told: page 3, if: early}
pages:
  - {at: 13s, if: ahead or late, say: "IT: New time servers! From 0:22 to 0:53, n2 and n3 will run fast, one by 15 s and one by 40 s. Only n1 will be right."}
  - {at: 13s, if: behind, say: "IT: New time servers! From 0:22 to 0:53, n1 and n2 will run fast, one by 15 s and one by 40 s. Only n3 will be right."}
  - {at: 13s, if: early, say: "IT: New time servers! From 0:22 to 0:53, n1 and n3 will run fast, one by 15 s and one by 40 s. Only n2 will be right."}
  - {at: 22s, if: ahead, say: "IT: Forgot to mention, they all need a reboot. n1 is down 0:31-0:37, n2 0:37-0:43, and n3 0:45-0:48."}
  - {at: 22s, if: behind, say: "IT: Forgot to mention, they all need a reboot. n3 is down 0:31-0:37, n1 0:37-0:43, and n2 0:45-0:48."}
  - {at: 22s, if: early, say: "IT: Forgot to mention, they all need a reboot. n2 is down 0:31-0:37, n3 0:37-0:43, and n1 0:45-0:48."}
  - {at: 22s, if: late, say: "IT: Forgot to mention, they all need a reboot. n1 is down 0:31-0:37, n3 0:37-0:43, and n2 0:45-0:48."}
  - {at: 44300ms, say: "IT: Two down, one to go. The last machine reboots in a second."}
  - {at: 53s, say: "IT: All done! The time servers are all back to the right time. Any complaints?"}

moves: {budget: 4, refill: 4s, allow: [probe, clock, reconcile, repair, fence, route, tune], knobs: [r, w], from: page, free-failures: off}

score:
  uptime: 91.5%
  truth: 93.5%
  prices: {lost-write: 1, stale-read: 0.4}
  stars: [700, 905]

show: {details: [attention]}

plays:
  - {name: idle, expect: [outcome is lost, counts.stale-read >= 300]}
  - name: tempting, set the clocks right
    moves: [page 1 + 2s clock n3, 22s clock n2, 23s clock n3]
    expect: [outcome is lost, "page 1 + 8s wrong(4s) >= 5"]
  - name: first the values and then the clock
    moves: [page 1 + 1s reconcile all lww, page 1 + 3s clock n3]
    expect: [outcome is lost, "page 1 + 8s wrong(4s) >= 5"]
  - name: one clock, and a majority for every read
    moves: [page 1 + 1s clock n3, page 1 + 1s reconcile all lww, page 2 + 0s route ap n1]
    expect: [outcome is lost, "28s wrong(6s) is 0", "28s served(ap, 6s) <= 65%"]
  - name: sit out the last reboot
    moves:
      - page 1 + 1s clock n3
      - page 1 + 1s reconcile all lww
      - page 2 + 0s tune r 1
      - 21s route ap n1
      - 30s route us n3
      - 30s route ap home
      - page 5 + 0s reconcile all lww
    expect: [stars is 2]
  - name: back to the only true clock
    moves:
      - page 1 + 1s clock n3
      - page 1 + 1s reconcile all lww
      - page 2 + 0s tune r 1
      - 21s route ap n1
      - 30s route us n3
      - 30s route ap home
      - 41s route us home
      - 41s route ap n1
      - page 5 + 0s reconcile all lww
    expect: [stars < 3, "52s wrong(6s) >= 60"]
  - name: reference
    moves:
      - page 1 + 0s probe n1
      - page 1 + 1s clock n3 if ahead or late
      - page 1 + 1s clock n1 if behind or early
      - page 1 + 1s reconcile all lww if ahead or early
      - 21s tune r 1
      - 21s route ap n1 if ahead or late
      - 21s route us n3 if behind
      - 21s route us n2 if early
      - 21s route ap n2 if early
      - 30s route us n3 if ahead
      - 30s route ap home if ahead
      - 30s route us n2 if behind or late
      - 30s route ap n2 if behind or late
      - 30s route us home if early
      - 30s route ap n1 if early
      - 31s probe n2 if ahead or behind or late
      - 31s probe n1 if early
      - 44300ms route us n2 if ahead
      - 44300ms route ap n2 if ahead
      - 44300ms route us home if behind
      - 44300ms route ap n1 if behind
      - 44300ms route us n3 if early or late
      - 44300ms route ap home if early or late
      - 44300ms reconcile all lww if ahead or late
      - page 5 + 0s reconcile all lww
    expect: [stars is 3]
lesson: {without: [reconcile]}

hints:
  - Everyone gets an answer, but many answers are wrong. How does a replica decide which of two versions to keep?
  - >
    Setting a clock back doesn't change what it stamped. And if you can't fix the clocks, you can still choose which one
    does the stamping. Moving on to a faster clock is free. What happens when you move to a slower one?
  - >
    Probe, then fix the clock that jumped: `clock n3`. If it was ahead, `reconcile all lww`. Before 0:22, route everyone
    to the true clock, and `tune r 1` so far customers are on time. At each reboot, move everyone to a faster clock. If
    none is left, take the next fastest and reconcile as the fastest goes down. Reconcile again when IT is done.

debrief:
  nouns:
    places: {us: America, eu: Europe, ap: Asia}
  aha: >
    A bad clock causes no errors, so uptime looks fine. One wrong clock for everybody is better than three that disagree:
    you've just built a leader. But its stamps outlive it. Whenever time goes backward, because a clock was fixed or you
    failed over to a slower one, the old writes keep winning until you restamp them. By then the only correct clock is
    the most dangerous one.
  ask: Which of your data stores resolve conflicts by timestamp? Who would notice a clock that's a minute fast?
  sources:
    - "Kingsbury 2013: The trouble with timestamps"
    - "DeCandia et al. 2007: Dynamo, section 4.4, on vector clocks"
    - "Cloudflare 2017: How and why the leap second affected Cloudflare DNS"
