# Figure 8 of the Raft paper, with its terms and indexes. The entries are the no-ops with which leaders open their terms.
# A leader sends a follower all that it lacks at once, so in (c) n3 also gets the entry of term 4.
capgame: 1
id: figure-8
title: Raft's figure 8
story: An entry is on three of five nodes. Can it still be lost?
teaches: A leader counts copies only for entries of its own term.
cluster:
  regions:
    us: {nodes: n1 n2 n3 n4 n5, clients: 0/s}
strategies:
  raft: {leader: n2, election-timeout: 10s, pre-vote: off, check-quorum: off}
workload: {kind: register, reads: 70%}
deadline: 400ms
duration: 90s
faults:
  - {at: 1.5s, time-out: n1, say: "(a) n1 leads term 2. Its entry reaches only n2."}
  - {at: 1.5s, lose: takeover n1 -> n3}
  - {at: 1.5s, lose: takeover n1 -> n4}
  - {at: 1.5s, lose: takeover n1 -> n5}
  - {at: 2s, for: 1.5s, crash: n1, say: "n1 crashes before it can send the entry again.", say-end: "n1 is back, and hasn't heard of term 3."}
  - {at: 2.5s, time-out: n5, say: "(b) n5 leads term 3. Its own entry at index 2 reaches nobody."}
  - {at: 2.5s, lose: takeover n5 -> n2}
  - {at: 2.5s, lose: takeover n5 -> n3}
  - {at: 2.5s, lose: takeover n5 -> n4}
  - {at: 3s, for: 2.5s, crash: n5, say: "n5 crashes, with the only entry of term 3 on its disk.", say-end: "n5 is back. Its log ends in a later term than n2's and n4's."}
  - {at: 4s, time-out: n1, say: "n1 can't win term 3: n3 and n4 have voted for n5."}
  - {at: 4.5s, time-out: n1, say: "(c) Term 2's entry is on a majority, but n1 doesn't commit it."}
  - {at: 4.5s, lose: takeover n1 -> n2}
  - {at: 4.5s, lose: takeover n1 -> n4}
  - {at: 5s, for: 2s, crash: n1, say: "n1 crashes. A third copy of term 4 would have committed both (e).", say-end: "n1 drops its entries too. Neither was ever committed."}
  - {at: 6s, time-out: n5, say: "n5 can't win term 4: the others have voted for n1."}
  - {at: 6.5s, time-out: n5, say: "(d) n5 leads term 5, and overwrites what a majority had."}
score: {uptime: 90%, correctness: 99%}
