# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: please-try-again
title: Please Try Again
act: 4
number: 7
story: >
  This bank runs on Raft: three machines, one log, no lost payments. Every customer talks to n1 through an app that
  never gives up.

cluster:
  regions: {a: {nodes: n1, clients: 6/s}, b: {nodes: n2}, c: {nodes: n3}}
  rtt: {inside: 4ms, a~b: 20ms, a~c: 20ms, b~c: 20ms}
strategies:
  raft: {is: raft, leader: n1}
workload: {kind: bank, accounts: 1, opening: 1000, sums: 10..10, deposit: 20%, withdraw: 60%, balance: 20%, retry: 2,
  identity: off}
deadline: 500ms
duration: 14s
seed: OWL
score: {model: invariant, uptime: 50%, truth: 50%}
hints:
  - >
    The app can't tell a request that never arrived from a response that never came back. The bank can.

chair:
  claim: Every withdrawal posts only once.
  breaks: [money-conserved]
  words:
    crash: {price: 2, is: {crash: X}}
    lose-requests: {price: 1, is: {cut: "c:a -/> X", for: 2s}}
    lose-answers: {price: 1, is: {cut: "X -/> c:a", for: 2s}}
  par: 1
  script:
    - {at: 3s, cut: "n1 -/> c:a", for: 2s}
  obvious:
    crash the leader: [{at: 3s, crash: n1}]
    lose the requests: [{at: 3s, cut: "c:a -/> n1", for: 2s}]
  afterwards: >
    Silence doesn't mean no. If you retry without saying it's a retry, you've asked twice.
