# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: keep-the-receipt
title: Keep the Receipt
act: 2
number: 21
teaches: >
  A failover keeps only the writes that reached the new primary. Replicate before you acknowledge, and promote a
  backup that has the copy.
story: >
  You record payments on a primary, which copies them to two backups. A payment with a receipt must never vanish; a
  short outage is only embarrassing. The primary has started to smell of toast. When should it print the receipt?

cluster:
  regions:
    shop: {nodes: n1 n2 n3, clients: 20/s}
  rtt: {inside: 2ms}

strategies:
  async: {is: primary-backup, primary: n1, replication: async}
  semi-sync: {is: primary-backup, primary: n1, replication: semi-sync}
  sync: {is: primary-backup, primary: n1, replication: sync}

workload: {kind: register, keys: fresh, reads: 20%}
deadline: 400ms
duration: 32s
seed: TOAST

faults:
  - {at: 4s..5s, cut: n1 | n2 n3, page: never}  # one page, at the crash, reports both
  - at: fault 1 + 2s
    crash: n1
    disk: wipe
    page: 500ms
    say: n1 lost touch with its backups, then caught fire. Its disk is gone, and nobody is primary.

moves: {budget: 2, refill: 1m, allow: [promote], from: page}

score:
  uptime: 50%
  contracts: [no-lost-writes]
  stars: [700, 800]

show: {details: [terms, attention], values: [payment]}

plays:
  - {name: idle semi-sync, strategy: semi-sync, expect: [outcome is lost]}
  - name: best async
    strategy: async
    moves: [page 1 + 1s promote n2]
    expect: [outcome is lost, counts.lost-write >= 10]
  - {name: reference, strategy: semi-sync, moves: [page 1 + 1s promote n2], expect: [stars is 3, correctness is 100%]}
  - {name: best sync, strategy: sync, moves: [page 1 + 1s promote n2], expect: [outcome is lost, correctness is 100%]}
  - {name: best known, strategy: semi-sync, moves: [page 1 + 0s promote n2], expect: [stars is 3]}
lesson: {choice: on, without: [promote]}

hints:
  - A receipt is safe once a second machine has it. Must you wait for all? And who takes over if the primary dies?
  - Async waits for no backup, semi-sync for one, and sync for all, even one that has burned down.
  - Pick semi-sync. When n1 dies, `promote n2` makes a backup the primary.

debrief:
  aha: >
    Cut off from its backups, async keeps printing receipts, and those payments burn with the primary. Semi-sync prints
    none until a backup has a copy, so a failover to that backup loses nothing. Sync also waits for the dead.
  nouns:
    people: {write: a customer, read: a clerk}
  ask: Here n1 was really dead. What if you had promoted n2 while n1 was only cut off?
  sources:
    - "GitHub 2018: October 21 post-incident analysis, on writes that had not been replicated before a failover"
