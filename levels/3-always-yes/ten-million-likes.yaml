# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: ten-million-likes
title: Ten Million Likes
act: 3
number: 4
teaches: >-
  Pick your data type before your database. With one slot per replica, retries and lost messages can't throw off the
  count.
story: >
  A cat falls off a piano, and three continents hit "like." One cable is flaky, and anyone who gets no response clicks
  again. Traffic doubles at 0:39, just before a storm. A script wipes any machine that's unreachable for 15 s.

cluster:
  regions:
    us: {nodes: n1, clients: {0s: 9/s, 39s: 18/s}}
    eu: {nodes: n2, clients: {0s: 11/s, 39s: 22/s}}
    ap: {nodes: n3, clients: {0s: 5/s, 39s: 10/s}}
  rtt: {inside: 2ms, us~eu: 80ms, us~ap: 150ms, eu~ap: 180ms}

strategies:
  write-the-total: {is: quorum, n: 3, r: 1, w: 1}
  send-each-like: {is: crdt, type: op-unchecked, gossip: 20s}
  one-slot-each: {is: crdt, type: delta, gossip: 20s}
  raft: {leader: n1}

workload: {kind: counter, keys: 3, add: 80%, read: 20%, retry: 2}
deadline: {read: 250ms, write: 300ms}
duration: 62s
seed: CAT

causes:
  atlantic:
    was: The eu-us cable was the flaky one. The storm was long, so n1's customers were better off with n3.
    third-star: 880
    clients: {us: {0s: 11/s, 39s: 22/s}}
  suez:
    was: The eu-ap cable was the flaky one. In that storm, us was better off staying on n1, even though that lost some likes.
    clients: {us: {0s: 6/s, 39s: 12/s}, ap: {0s: 10/s, 39s: 20/s}}
  america:
    was: The eu-us cable was the flaky one. The storm passed before the script ran, so n3's likes were safe on n3.
    third-star: 970
    clients: {us: {0s: 11/s, 39s: 22/s}, eu: {0s: 6/s, 39s: 12/s}, ap: {0s: 10/s, 39s: 20/s}}
  pacific:
    was: The ap-us cable was the flaky one. The storm was long, so n1's customers were better off with n2.
    third-star: 880
    clients: {us: {0s: 11/s, 39s: 22/s}, eu: {0s: 5/s, 39s: 10/s}, ap: {0s: 11/s, 39s: 22/s}}

faults:
  - {at: 5s..7s, cut: us | eu, flap: {down: 4s, every: 6s}, unseen: 1m, if: atlantic or america}
  - {at: fault 1 + 0s, cut: eu | ap, flap: {down: 4s, every: 6s}, unseen: 1m, if: suez}
  - {at: fault 1 + 0s, cut: us | ap, flap: {down: 4s, every: 6s}, unseen: 1m, if: pacific}
  - {at: fault 1 + 8s..9s, for: 15s, crash: n2, disk: wipe, if: atlantic or suez, say: n2 is down with a dead disk. It's the only machine in eu.}
  - {at: fault 4 + 0s, for: 15s, crash: n1, disk: wipe, if: america, say: n1 is down with a dead disk. It's the us region's only machine.}
  - {at: fault 4 + 0s, for: 15s, crash: n3, disk: wipe, if: pacific, say: n3 is down with a dead disk. It's the only machine in ap.}
  - {at: fault 4 + 15s, for: 7s, slow: n2, factor: 500, unseen: 10s, if: atlantic or suez, page: 500ms, say: "n2 is back, reimaged and freshly booted."}
  - {at: fault 4 + 15s, for: 7s, slow: n1, factor: 500, unseen: 10s, if: america, page: 500ms, say: "n1 is back, reimaged and freshly booted."}
  - {at: fault 4 + 15s, for: 7s, slow: n3, factor: 500, unseen: 10s, if: pacific, page: 500ms, say: "n3 is back, reimaged and freshly booted."}
  - {at: fault 1 + 35s, for: 19s, cut: n1 | *, if: atlantic or pacific, page: 500ms, say: "The storm has cut n1 off for about 20 s. Even if you reroute over a good cable, one request in ten will time out."}
  - {at: fault 10 + 0s, for: 19s, cut: n1 | *, if: suez, page: 500ms, say: "The storm has cut n1 off for about 20 s. Even if you reroute over a good cable, two requests in three will time out."}
  - {at: fault 10 + 0s, for: 12s, cut: n3 | *, if: america, page: 500ms, say: "The storm has cut n3 off for about 12 s. Even if you reroute over a good cable, one request in three will time out."}
  - {at: fault 10 + 0s, for: 19s, link: us <-> eu ap, loss: 5%, page: never, if: atlantic or pacific}
  - {at: fault 10 + 0s, for: 19s, link: us <-> eu ap, loss: 42%, page: never, if: suez}
  - {at: fault 10 + 0s, for: 12s, link: ap <-> us eu, loss: 18%, page: never, if: america}
  - {at: fault 10 + 15s, for: 200ms, crash: n1, disk: wipe, if: atlantic or suez or pacific, page: 500ms, say: "n1 was unreachable for 15 s, so the script reimaged it."}
  - {at: fault 1 + 0s, link: n1 <-> n2, duplicate: 50%, unseen: 1m, if: atlantic or america}  # the flaky cable repeats itself, too
  - {at: fault 1 + 0s, link: n2 <-> n3, duplicate: 50%, unseen: 1m, if: suez}
  - {at: fault 1 + 0s, link: n1 <-> n3, duplicate: 50%, unseen: 1m, if: pacific}

pages:
  - {at: fault 1 + 2s, say: An undersea cable keeps cutting out and repeating messages.}
  - {at: fault 1 + 2s, if: atlantic or suez, say: "Also, n2's disk has started clicking."}
  - {at: fault 1 + 2s, if: america, say: "Also, n1's disk has started clicking."}
  - {at: fault 1 + 2s, if: pacific, say: "Also, n3's disk has started clicking."}

moves: {budget: 3, refill: 16s, allow: [probe, route, repair, tune], knobs: [gossip], from: page}

score:
  uptime: 91%
  truth: 99%
  prices: {lost-add: 0.05, double-add: 1, stale-read: 0.001}  # a like may be seen late; zero is not a price
  stars: [700, 850]

show: {details: [attention, load]}

plays:
  - {name: ask the majority, strategy: raft, expect: [outcome is lost, truth is 100%, uptime < 80%]}
  - {name: read the total and write it back, strategy: write-the-total, expect: [outcome is lost, counts.lost-add >= 100]}
  - {name: idle, strategy: one-slot-each, expect: [outcome is lost, "page 2 + 6s served(eu, 3s) is 0%"]}
  - name: tempting, every like is a message
    strategy: send-each-like
    moves: [page 1 + 0s tune gossip 500ms, page 1 + 2s route eu n3, page 4 + 0s route us n3]
    expect: [outcome is lost, uptime >= 85%, counts.double-add >= 20]
  - name: always the nearest node
    strategy: one-slot-each
    moves: [page 2 + 0s route eu n1, page 3 + 8s route eu home, page 4 + 0s route us n2]
    expect: [outcome is lost]
  - name: the right routes and lazy gossip
    strategy: one-slot-each
    moves: [page 1 + 0s probe n2, page 1 + 2s route eu n3, page 4 + 0s route us n3]
    expect: [stars is 2, counts.lost-add >= 80]
  - name: a partition can't hurt a CRDT
    strategy: one-slot-each
    moves: [page 1 + 0s tune gossip 500ms, page 1 + 2s route eu n3]
    expect: [stars is 2, counts.lost-add >= 200]
  - name: save every like
    strategy: one-slot-each
    cause: suez
    moves: [page 1 + 0s tune gossip 500ms, page 1 + 2s route eu n1, page 3 + 8s route eu home, page 4 + 0s route us n3]
    expect: [stars is 2, truth >= 99.9%]
  - name: home at the first green light
    strategy: one-slot-each
    cause: america
    moves: [page 1 + 0s tune gossip 500ms, page 1 + 2s route us n3, page 3 + 0s route us home]
    expect: [stars is 2]
  - name: reference
    strategy: one-slot-each
    moves:
      - page 1 + 0s tune gossip 500ms
      - page 1 + 0s probe n2
      - page 1 + 2s route eu n3 if atlantic
      - page 1 + 2s route eu n1 if suez
      - page 1 + 2s route us n3 if america
      - page 1 + 2s route ap n2 if pacific
      - page 3 + 8s route eu home if suez
      - page 3 + 8s route us home if america
      - page 4 + 0s route us n3 if atlantic
      - page 4 + 0s route us n2 if pacific
    expect: [stars is 3, counts.double-add <= 3]
  - name: best write-the-total
    strategy: write-the-total
    moves:
      - page 1 + 0s probe n2
      - page 1 + 2s route eu n3 if atlantic
      - page 1 + 2s route eu n1 if suez
      - page 1 + 2s route us n3 if america
      - page 1 + 2s route ap n2 if pacific
      - page 3 + 8s route eu home if suez
      - page 3 + 8s route us home if america
      - page 4 + 0s route us n3 if atlantic
      - page 4 + 0s route us n2 if pacific
    expect: [stars is 2]
  - {name: best send-each-like, strategy: send-each-like, expect: [outcome is lost]}
  - {name: best raft, strategy: raft, expect: [outcome is lost]}
lesson: {without: [route]}

hints:
  - >
    One message says "add one." Another says "I'm up to 7." Both get delivered twice. Which one causes trouble?
  - >-
    How long does a new like live on just one disk? Probe a node to find the flaky cable before you route over it. In
    the storm, will the script run at all? If so, which costs more: the lost likes, or the timeouts?
  - >
    Choose `one-slot-each`. At the first page, `tune gossip 500ms` and route customers off the dying disk, over the good
    cable. When their machine is back, give it 7 s to warm up, then send them `home`. In the storm, move the isolated
    machine's customers only if it lasts over 15 s and most requests would get through.

debrief:
  nouns:
    places: {us: America, eu: Europe, ap: Asia}
  aha: >
    A counter needs no agreement if each replica keeps its count in its own slot, and the total is their sum. If two
    messages disagree about a slot, the higher count wins, so a repeat does no harm. "Add one" counts every time it's
    delivered. But merging isn't a backup: until the next round of gossip gets through, a like lives on one disk. And a
    like is cheap. Sometimes it's better to risk a few than to turn customers away.
  ask: Which of your counters would be off if one message in ten arrived twice?
  sources:
    - "Shapiro, Preguiça, Baquero and Zawirski 2011: A comprehensive study of convergent and commutative replicated data types"
    - "Almeida, Shoker and Baquero 2018: Delta state replicated data types"
    - "Helland 2012: Idempotence is not a medical condition"
