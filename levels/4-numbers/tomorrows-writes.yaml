# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: tomorrows-writes
title: Tomorrow's Writes
act: 4
number: 4
teaches: >
  With last-write-wins, the fastest clock wins. Fixing the clock doesn't fix what's already been written.
story: >
  Every profile has three replicas. When two versions conflict, the newer one wins. Customers change their photo, get a
  confirmation, and then see the old one again. There are no errors, and every light is green. IT is patching the older
  machines tonight, which takes a reboot or two. So what are customers complaining about?

cluster:
  regions:
    us: {nodes: n1, clients: 3/s}
    eu: {nodes: n2, clients: 7/s}
    ap: {nodes: n3, clients: 7/s}
  rtt: {inside: 2ms, us~eu: 80ms, us~ap: 150ms, eu~ap: 180ms}

strategies:
  quorum: {conflict: lww}

workload: {kind: register, reads: 50%, keys: 8}
deadline: 200ms
duration: 58s
seed: OWL

causes:
  ahead:
    was: "n2's clock battery was dead, so each reboot put it 45 s ahead. Later, n3's clock fell behind."
    third-star: 875
  server:
    was: "n2's time server was 30 s behind, until IT gave that server to n1 instead. Later, n3 jumped ahead."
  behind:
    was: "n1's clock battery was dead, so each reboot put it 30 s behind. Later, n2 jumped ahead."
    third-star: 890
    clients: {us: 12/s}
  outvoted:
    was: "n1 and n3 shared a time server that was 45 s ahead, until IT fixed it. Later, n1 fell behind."
    third-star: 865

faults:
  - {at: 6s..9s, clock: n2, jump: 45s, unseen: 20s, if: ahead, page: 3s, say: 'Customer: "I changed my photo and the old one came back. Twice."'}
  - {at: 43s..45s, clock: n3, jump: -30s, unseen: 20s, if: ahead, say: 'Another customer: "My new address disappears as soon as I save it."'}
  - {at: fault 1 + 0s, for: 23s, clock: n2, skew: -30s, unseen: 30s, if: server, page: 3s, say: 'Customer: "I changed my photo and the old one came back. Twice."'}
  - {at: fault 1 + 0s, clock: n1, jump: -30s, unseen: 20s, if: behind, page: 3s, say: 'Customer: "I changed my photo and the old one came back. Twice."'}
  - {at: fault 1 + 0s, for: 23s, clock: [n1, n3], skew: 45s, unseen: 30s, if: outvoted, page: 3s, say: 'Customer: "I changed my photo and the old one came back. Twice."'}
  - {at: fault 2 + 0s, clock: n3, jump: 45s, unseen: 20s, if: server, say: 'Another customer: "My new address disappears as soon as I save it."'}
  - {at: fault 2 + 0s, clock: n2, jump: 45s, unseen: 20s, if: behind, say: 'Another customer: "My new address disappears as soon as I save it."'}
  - {at: fault 2 + 0s, clock: n1, jump: -30s, unseen: 20s, if: outvoted, say: 'Another customer: "My new address disappears as soon as I save it."'}
  # The reboots are too short to page. With a dead battery, every boot sets the clock wrong again.
  - {at: fault 1 + 0s, for: 100ms, crash: n2, if: ahead or server, page: 10m}
  - {at: fault 1 + 0s, for: 100ms, crash: n1, if: behind or outvoted, page: 10m}
  - {at: fault 1 + 23s, for: 100ms, crash: n2, if: ahead or server, page: 10m}
  - {at: fault 1 + 23s, for: 100ms, crash: n1, if: behind or outvoted, page: 10m}
  - {at: fault 1 + 23s, clock: n2, jump: 45s, unseen: 20s, if: ahead, page: 10m}
  - {at: fault 1 + 23s, clock: n1, skew: -30s, unseen: 30s, if: server, page: 10m}
  - {at: fault 1 + 23s, clock: n1, jump: -30s, unseen: 20s, if: behind, page: 10m}
pages:
  - {at: fault 1 + 13s, say: "IT: In 10 seconds we'll reboot the patched machine one more time and redo the time server settings."}
  - {at: fault 1 + 27s, say: "IT: We finished a few seconds ago, and every light is green. Any complaints?"}

moves: {budget: 3, refill: 5s, allow: [probe, clock, reconcile, repair, fence, route], from: page, refund: off}

score:
  uptime: 90%
  truth: 94.5%
  prices: {lost-write: 1, stale-read: 0.4}
  stars: [700, 845]

plays:
  - {name: idle, expect: [outcome is lost, uptime >= 99%, counts.lost-write >= 5]}
  - name: tempting, set the clocks right
    moves: [page 1 + 2s clock n2, page 3 + 0s clock n2, page 4 + 2s clock n3]
    expect: [outcome is lost, "page 1 + 15s wrong(10s) >= 5"]
  - {name: take it out, moves: [page 1 + 4s fence n2], expect: [outcome is lost]}
  - {name: fetch it from the others, moves: [page 1 + 4s clock n2, page 1 + 6s repair n2], expect: [outcome is lost]}
  - name: first the values and then the clock
    moves: [page 1 + 4s reconcile all lww, page 1 + 7s clock n2, page 4 + 4s clock n3]
    expect: [outcome is lost]
  - {name: one clock for everybody, moves: [page 1 + 2s route us n2, page 1 + 3s route ap n2], expect: [outcome is lost]}
  - name: blame the odd one out
    cause: outvoted
    moves: [page 1 + 4s clock n2, page 1 + 6s reconcile all lww, page 4 + 4s clock n1]
    expect: [outcome is lost]
  - name: agree on the wrong time, until somebody fixes it
    cause: outvoted
    moves: [page 1 + 1s route eu n1, page 4 + 1s clock n1]
    expect: [outcome is lost, "page 2 + 9s wrong(10s) is 0"]
  - name: argue with the time server
    cause: server
    moves: [page 1 + 4s clock n2, page 4 + 4s clock n3, page 4 + 6s reconcile all lww]
    expect: [stars < 3]
  - name: surprised by the second reboot
    moves:
      - page 1 + 1s clock n2
      - page 1 + 2s reconcile all lww
      - page 3 + 0s probe n2
      - page 3 + 1s clock n2
      - page 3 + 2s reconcile all lww
      - page 4 + 1s clock n3
    expect: [stars is 2]
  - name: nobody home when it reboots
    moves: [page 1 + 1s clock n2, page 1 + 2s reconcile all lww, page 2 + 0s route eu n1, page 4 + 1s clock n3]
    expect: [stars is 3]
  - name: probe everything, clean up later
    moves: [page 1 + 0s probe n1, page 1 + 1s probe n2, page 1 + 2s clock n2, page 2 + 4s reconcile all lww, page 4 + 3s clock n3]
    expect: [stars < 3]
  - name: reference
    moves:
      - page 1 + 0s probe n2 if ahead or server
      - page 1 + 0s probe n1 if behind or outvoted
      - page 1 + 1s clock n2 if ahead
      - page 1 + 1s clock n1 if behind
      - page 1 + 1s route eu n1 if server or outvoted
      - page 1 + 2s reconcile all lww if ahead
      - page 2 + 0s route eu n1 if ahead
      - page 2 + 0s route us n2 if behind
      - page 2 + 10s reconcile all lww if outvoted
      - page 2 + 10s probe n1 if server
      - page 2 + 11s route us n2 if server
      - page 2 + 11s route eu home if server
      - page 3 + 0s clock n1 if behind
      - page 4 + 0s probe n3 if ahead or server
      - page 4 + 0s probe n2 if behind
      - page 4 + 0s probe n1 if outvoted
      - page 4 + 1s clock n3 if ahead or server
      - page 4 + 1s clock n2 if behind
      - page 4 + 1s clock n1 if outvoted
      - page 4 + 2s reconcile all lww if server or behind
    expect: [stars is 3]
lesson: {without: [reconcile]}

hints:
  - Everyone gets an answer, but many answers are wrong. How does a replica decide which of two versions to keep?
  - >
    See whose customers are losing writes before you spend a `probe`. A slow clock hurts its own customers, and a fast
    one hurts everyone else's: if it stamps a 0:16 write as 1:01, nothing can beat that until then. Clocks don't have to
    be right, as long as they agree. And what will IT's second visit do to each of them?
  - >
    Fix a clock that jumped: `clock n2`. If it was ahead, follow up with `reconcile all lww`. It'll jump again at the next
    reboot, so send its customers away first: `route eu n1`. If a time server is to blame, route the odd one's customers
    to a node that agrees with the rest. When IT's 10 s are up, probe again without waiting for a page,
    and reconcile if time went backward.

debrief:
  aha: >
    A bad clock causes no errors, so uptime looks fine. Fixing a fast clock stops new writes from the future, but the
    old ones keep winning until time catches up or you restamp them. A slow clock leaves nothing to clean up. Its writes
    keep losing until you fix it or stop using it. Setting a clock doesn't fix whatever set it wrong. And clocks that are
    wrong together do no harm until someone sets them back.
  ask: Which of your data stores resolve conflicts by timestamp? Who would notice a clock that's a minute fast?
  sources:
    - "Kingsbury 2013: The trouble with timestamps"
    - "DeCandia et al. 2007: Dynamo, section 4.4, on vector clocks"
    - "Cloudflare 2017: How and why the leap second affected Cloudflare DNS"
