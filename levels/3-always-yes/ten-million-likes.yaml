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
  A cat falls off a piano, and three continents hit "like." One of the undersea cables keeps cutting out, and anyone who
  gets no response clicks again. Advertisers pay by the like. Traffic doubles at 0:44, just ahead of a storm. Ops is
  asleep, but their script reimages any machine that's been unreachable for 15 s. How hard can it be to store a number?

cluster:
  regions:
    us: {nodes: n1, clients: {0s: 9/s, 44s: 18/s}}
    eu: {nodes: n2, clients: {0s: 11/s, 44s: 22/s}}
    ap: {nodes: n3, clients: {0s: 5/s, 44s: 10/s}}
  rtt: {inside: 2ms, us~eu: 80ms, us~ap: 150ms, eu~ap: 180ms}

strategies:
  write-the-total: {is: quorum, n: 3, r: 1, w: 1}
  send-each-like: {is: crdt, type: op-unchecked}
  one-slot-each: {is: crdt, type: delta}
  raft: {leader: n1}

workload: {kind: counter, keys: 3, add: 80%, read: 20%, retry: 2}
deadline: {read: 250ms, write: 300ms}
duration: 66s
seed: CAT

causes:
  atlantic: {was: "The eu-us cable kept cutting out, so when n2 died, eu traffic had to go to ap."}
  suez:
    was: The eu-ap cable kept cutting out, so when n2 died, eu had to use the us region.
    third-star: 905
    clients: {us: {0s: 5/s, 44s: 10/s}, eu: {0s: 11/s, 44s: 22/s}, ap: {0s: 9/s, 44s: 18/s}}
  america:
    was: n1 died. Its region's cable to eu kept cutting out, so traffic had to go to ap.
    clients: {us: {0s: 11/s, 44s: 22/s}, eu: {0s: 9/s, 44s: 18/s}}
  pacific:
    was: n3 died. The ap-us cable kept cutting out, so ap traffic had to go to eu.
    third-star: 910
    clients: {us: {0s: 10/s, 44s: 20/s}, eu: {0s: 5/s, 44s: 10/s}, ap: {0s: 10/s, 44s: 20/s}}

faults:
  - at: 5s..7s
    for: 62s
    cut: us | eu
    flap: {down: 3s, every: 6s}
    unseen: 40s
    if: atlantic or america
    say: The count is jumping all over the place. One of the undersea cables keeps cutting out.
  - at: fault 1 + 0s
    for: 62s
    link: n1 <-> n3
    loss: 10%
    duplicate: 15%
    say: A router between n1 and n3 has its own problem and is dropping and duplicating a few messages.
  - at: fault 1 + 8s..10s
    for: 20s
    crash: n2
    disk: wipe
    if: atlantic or suez
    say: n2 is down. It's the only machine in eu.
  - at: fault 1 + 41s..42s
    for: 20s
    page: 500ms
    cut: n3 | *
    if: atlantic or america
    say: The storm has cut n3 off from the other machines. Its customers haven't noticed a thing.
  - at: fault 1 + 0s
    for: 62s
    cut: eu | ap
    flap: {down: 4s, every: 6s}
    unseen: 40s
    if: suez
    say: The count is jumping all over the place. One of the undersea cables keeps cutting out.
  - at: fault 1 + 0s
    for: 62s
    cut: us | ap
    flap: {down: 4s, every: 6s}
    unseen: 40s
    if: pacific
    say: The count is jumping all over the place. One of the undersea cables keeps cutting out.
  - {at: fault 3 + 0s, for: 20s, crash: n1, disk: wipe, if: america, say: n1 is down. It's the us region's only machine.}
  - {at: fault 3 + 0s, for: 20s, crash: n3, disk: wipe, if: pacific, say: n3 is down. It's the only machine in ap.}
  - {at: fault 4 + 0s, for: 20s, page: 500ms, cut: n1 | *, if: suez, say: The storm has cut n1 off from the other machines. Its customers haven't noticed a thing.}
  - {at: fault 4 + 0s, for: 20s, page: 500ms, cut: n2 | *, if: pacific, say: The storm has cut n2 off from the other machines. Its customers haven't noticed a thing.}
  - {at: fault 3 + 20s, for: 7s, slow: n2, factor: 500, unseen: 10s, if: atlantic or suez, page: 500ms, say: "n2 is back, reimaged and freshly booted."}
  - {at: fault 3 + 20s, for: 7s, slow: n1, factor: 500, unseen: 10s, if: america, page: 500ms, say: "n1 is back, reimaged and freshly booted."}
  - {at: fault 3 + 20s, for: 7s, slow: n3, factor: 500, unseen: 10s, if: pacific, page: 500ms, say: "n3 is back, reimaged and freshly booted."}
  - {at: fault 4 + 15s, for: 200ms, crash: n3, disk: wipe, if: atlantic or america, page: 500ms, say: "n3 was unreachable for 15 s, so the script reimaged it."}
  - {at: fault 4 + 15s, for: 200ms, crash: n1, disk: wipe, if: suez, page: 500ms, say: "n1 was unreachable for 15 s, so the script reimaged it."}
  - {at: fault 4 + 15s, for: 200ms, crash: n2, disk: wipe, if: pacific, page: 500ms, say: "n2 was unreachable for 15 s, so the script reimaged it."}

moves: {budget: 3, allow: [probe, route, repair], from: page}

score:
  uptime: 90.8%
  truth: 99%
  prices: {lost-add: 0.1, double-add: 1, stale-read: 0.001}  # a like may be seen late; zero is not a price
  stars: [700, 895]

plays:
  - {name: ask the majority, strategy: raft, expect: [outcome is lost, truth is 100%, uptime < 80%]}
  - {name: read the total and write it back, strategy: write-the-total, expect: [outcome is lost, counts.lost-add >= 100]}
  - {name: idle, strategy: one-slot-each, expect: [outcome is lost, truth >= 99%, "page 2 + 6s served(eu, 3s) is 0%"]}
  - name: tempting, every like is a message
    strategy: send-each-like
    moves: [page 2 + 3s route eu n3, page 3 + 8s route eu home]
    expect: [outcome is lost, uptime >= 85%, counts.double-add >= 20]
  - name: moved once, and forgotten
    strategy: one-slot-each
    moves: [page 2 + 3s route eu n3]
    expect: [outcome is lost, "page 2 + 8s served(eu, 3s) >= 99%", counts.lost-add >= 250]
  - name: a partition can't hurt a CRDT
    strategy: one-slot-each
    moves: [page 2 + 0s route eu n3, page 3 + 8s route eu home]
    expect: [stars is 2, counts.lost-add >= 80]
  - name: home at the first green light
    strategy: one-slot-each
    moves: [page 2 + 0s route eu n3, page 3 + 0s route eu home, page 4 + 0s route ap n1]
    expect: [stars is 2]
  - name: to the nearer coast
    strategy: one-slot-each
    moves: [page 2 + 3s route eu n1, page 3 + 8s route eu home, page 4 + 0s route ap n1]
    expect: [stars < 3]
  - name: last night's coast
    strategy: one-slot-each
    cause: suez
    moves: [page 2 + 3s route eu n3, page 3 + 8s route eu home, page 4 + 0s route us n2]
    expect: [stars < 3]
  - name: reference
    strategy: one-slot-each
    moves:
      - page 1 + 0s probe n2
      - page 2 + 0s route eu n3 if atlantic
      - page 2 + 0s route eu n1 if suez
      - page 2 + 0s route us n3 if america
      - page 2 + 0s route ap n2 if pacific
      - page 3 + 8s route eu home if atlantic or suez
      - page 3 + 8s route us home if america
      - page 3 + 8s route ap home if pacific
      - page 4 + 0s route ap n1 if atlantic or america
      - page 4 + 0s route us n2 if suez
      - page 4 + 0s route eu n1 if pacific
    expect: [stars is 3, counts.double-add <= 3]
lesson: {without: [route]}

hints:
  - >
    One message says "add one." Another says "I'm up to 7." Both get delivered twice. Which one causes trouble?
  - >-
    Probe a node to find the flaky cable. When a machine dies, which of the others can its customers reliably reach?
    And while a machine is cut off, how many copies of its new likes are there?
  - >
    Choose `one-slot-each`. Send stranded customers over the good cable: `route eu n3` or n1, `route us n3`,
    `route ap n2`. When their own machine is back, give it 7 s to warm up, then send them `home`. In the storm,
    route customers off the isolated machine right away.

debrief:
  aha: >
    Nobody had to agree. Each replica kept its count in its own slot, and the total is their sum. If two messages disagree
    about a slot, the higher count wins, even if a message is repeated. "Add one" is different: it counts every time
    it's delivered. And if you read a total and write it back, you lose any concurrent updates. But merging
    isn't a backup: until another replica hears about a like, it lives on one disk.
  ask: Which of your counters would be off if one message in ten arrived twice?
  sources:
    - "Shapiro, Preguiça, Baquero and Zawirski 2011: A comprehensive study of convergent and commutative replicated data types"
    - "Almeida, Shoker and Baquero 2018: Delta state replicated data types"
    - "Helland 2012: Idempotence is not a medical condition"
