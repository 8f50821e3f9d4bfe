# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: tomorrows-writes
title: Tomorrow's Writes
act: 4
number: 4
teaches: >
  With last-write-wins, the fastest clock wins. Correcting it does not change what it has already written.
story: >
  Three copies of every profile; when two versions conflict, the newer one wins. Customers change their picture, get a
  thank-you, and see the old one again. Nobody is refused, and every light is green. So what are they complaining about?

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
duration: 80s
seed: OWL

causes:
  ahead: {was: "n2's clock jumped 45 s ahead. Later n3's fell behind."}
  server: {was: "n2's time server was 30 s behind, so setting the clock didn't help. Later n3 jumped ahead."}
  behind: {was: "n1's clock fell behind, which leaves nothing to clean up. Later n3's jumped ahead."}
  outvoted: {was: "n1 and n3 both jumped ahead, and only n2 was right. Later n1 fell behind."}

faults:
  - {at: 12s..15s, clock: n2, jump: 45s, unseen: 20s, if: ahead, page: 5s, say: "A customer: I changed my picture, and the old one is back. Twice."}
  - {at: 46s..50s, clock: n3, jump: -30s, unseen: 20s, if: ahead, say: "Another customer: my new address is gone as soon as I save it."}
  - {at: fault 1 + 0s, clock: n2, skew: -30s, unseen: 20s, if: server, page: 5s, say: "A customer: I changed my picture, and the old one is back. Twice."}
  - {at: fault 1 + 0s, clock: n1, jump: -30s, unseen: 20s, if: behind, page: 5s, say: "A customer: I changed my picture, and the old one is back. Twice."}
  - {at: fault 2 + 0s, clock: n3, jump: 45s, unseen: 20s, if: server or behind, say: "Another customer: my new address is gone as soon as I save it."}
  - {at: fault 1 + 0s, clock: [n1, n3], jump: 45s, unseen: 20s, if: outvoted, page: 5s, say: "A customer: I changed my picture, and the old one is back. Twice."}
  - {at: fault 2 + 0s, clock: n1, jump: -30s, unseen: 20s, if: outvoted, say: "Another customer: my new address is gone as soon as I save it."}

moves: {budget: 4, allow: [probe, clock, reconcile, repair, fence, route], from: page}

score:
  uptime: 90%
  truth: 95%
  prices: {lost-write: 1, stale-read: 0.4}
  stars: [700, 800]

plays:
  - {name: idle, expect: [outcome is lost, uptime is 100%, counts.lost-write >= 10]}
  - name: tempting, set the clocks right
    moves: [page 1 + 2s clock n2, page 2 + 2s clock n3]
    expect: [outcome is lost, "page 1 + 25s wrong(10s) >= 5"]
  - {name: take it out, moves: [page 1 + 4s fence n2], expect: [outcome is lost]}
  - {name: fetch it from the others, moves: [page 1 + 4s clock n2, page 1 + 6s repair n2], expect: [outcome is lost]}
  - name: first the values and then the clock
    moves: [page 1 + 4s reconcile all lww, page 1 + 7s clock n2, page 2 + 4s clock n3]
    expect: [outcome is lost]
  - {name: one clock for everybody, moves: [page 1 + 2s route us n2, page 1 + 3s route ap n2], expect: [outcome is lost]}
  - name: blame the odd one out
    cause: outvoted
    moves: [page 1 + 4s clock n2, page 1 + 6s reconcile all lww, page 2 + 4s clock n1]
    expect: [outcome is lost]
  - name: argue with the time server
    cause: server
    moves: [page 1 + 4s clock n2, page 2 + 4s clock n3, page 2 + 6s reconcile all lww]
    expect: [stars < 3]
  - name: reference
    moves:
      - page 1 + 2s probe n2 if ahead or server
      - page 1 + 2s probe n1 if behind or outvoted
      - page 2 + 2s probe n3 if ahead or server or behind
      - page 1 + 3s clock n2 if ahead or server
      - page 1 + 3s clock n1 if behind or outvoted
      - page 1 + 4s clock n3 if outvoted
      - page 1 + 4s route eu n1 if server
      - page 1 + 5s reconcile all lww if ahead or outvoted
      - page 2 + 3s clock n3 if ahead or server or behind
      - page 2 + 3s clock n1 if outvoted
      - page 2 + 5s reconcile all lww if server or behind
    expect: [stars is 3]
lesson: {without: [reconcile]}

hints:
  - Everybody gets an answer, and many are wrong. Which of two versions does a replica keep, and how does it know?
  - >
    See whose customers lose their writes, and check a clock with `probe`. What a fast clock wrote at 0:16 is stamped 1:01, and until then
    nothing is newer.
  - >
    Correct each wrong clock, as in `clock n2`. If one was ahead, follow with `reconcile all lww` to restamp its writes.
    If its time server is to blame, send its customers elsewhere: `route eu n1`.

debrief:
  aha: >
    Every request was answered, all night. Correcting a fast clock stops new writes from tomorrow, but the old ones keep
    winning until tomorrow comes or you restamp them. A slow clock leaves nothing to clean up: its writes simply lose,
    until you fix it or stop using it.
  ask: Which of your data stores let a timestamp decide, and who would notice a machine that is a minute ahead?
  sources:
    - "Kingsbury 2013: The trouble with timestamps"
    - "DeCandia et al. 2007: Dynamo, section 4.4, on vector clocks"
    - "Cloudflare 2017: How and why the leap second affected Cloudflare DNS"
