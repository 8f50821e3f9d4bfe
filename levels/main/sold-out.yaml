# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: sold-out
title: Sold Out
act: 1
number: 1
teaches: >
  In a partition, a replica that is cut off can refuse or risk a wrong answer. When a wrong answer costs more, refuse.
story: >
  You sell seats for a farewell concert. Tonight a ship will drag its anchor across the cable. A fan who sees "try again
  later" grumbles. A fan who finds a stranger in her seat calls a lawyer.

cluster:
  regions:
    us: {nodes: n1 n2, clients: 12/s}
    eu: {nodes: n3, clients: 8/s}
  rtt: {inside: 2ms, us~eu: 80ms}

strategies:
  crdt: {gossip: 100ms}
  raft: {leader: n1}

workload: {kind: tickets, seats: 300, reserve: 100%}
deadline: 400ms
duration: 30s
seed: KIWI

faults:
  - {at: 6s, for: 16s, cut: us | eu, say: Your pager beeps. The cable between America and Europe is cut.}

score:
  uptime: 50%
  contracts: [no-oversell]
  stars: [700, 800]

show: {}

plays:
  - {name: best crdt, strategy: crdt, expect: [outcome is lost, uptime is 100%, counts.oversold >= 50]}
  - name: reference
    strategy: raft
    expect: [stars is 3, correctness is 100%, "18s served(eu, 5s) is 0%", "18s served(us, 5s) is 100%"]
lesson: {choice: on}

hints:
  - Which can this business live with, a refusal or a seat sold twice? Compare the two promises.
  - While the cable is cut, neither side knows what the other has sold. If both sell from the same stock, they will clash.
  - Pick raft. It sells only where a majority of the replicas can agree.

debrief:
  aha: >
    Raft chooses consistency: it acts as one copy, so Europe is refused until the cable is back. A CRDT chooses
    availability: both sides keep selling, and can sell the same seat.
  nouns:
    places: {us: America, eu: Europe}
    people: {reserve: a fan}
    others: {reserve: another fan}
    things: {reserve: the concert}
  ask: Would you choose the same if a wrong answer cost almost nothing?
  sources:
    - "Gilbert and Lynch 2002: Brewer's conjecture and the feasibility of consistent, available, partition-tolerant web services"
    - "Ongaro and Ousterhout 2014: In search of an understandable consensus algorithm"
