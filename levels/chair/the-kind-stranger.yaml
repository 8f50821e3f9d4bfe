# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: the-kind-stranger
title: The Kind Stranger
act: 3
number: 16
story: >
  Every write is addressed to n3, n4, and n5, and it takes two signatures to confirm. If one isn't home, a neighbor
  signs for the letter and holds on to it.

cluster:
  regions:
    a: {nodes: n1, clients: 1/s}
    b: {nodes: n2, clients: 1/s}
    c: {nodes: n3, clients: 1/s}
    d: {nodes: n4, clients: 1/s}
    e: {nodes: n5, clients: 1/s}
  rtt:
    {inside: 4ms, a~b: 20ms, a~c: 20ms, a~d: 20ms, a~e: 20ms, b~c: 20ms, b~d: 20ms, b~e: 20ms, c~d: 20ms, c~e: 20ms,
     d~e: 20ms}
  prefer: [n3, n4, n5]
strategies:
  neighbours-sign: {is: quorum}
  only-at-home: {is: quorum, sloppy: off}
workload: {kind: register, keys: fresh, reads: 30%}
deadline: 500ms
duration: 12s
seed: OWL
score: {model: linearizable, uptime: 50%, truth: 50%}
hints:
  - >
    Get two neighbors to sign for a house they can't reach. Then think about where that letter is.

chair:
  claim: No confirmed write is lost.
  breaks: [no-lost-writes]
  words:
    split: {price: 2, is: {cut: X Y | *}}
    wipe: {price: 2, is: {crash: X, disk: wipe, for: 1s}}
  par: 6
  script:
    - {at: 3s, cut: n1 n2 | *}
    - {at: 7s, crash: n1, disk: wipe, for: 1s}
    - {at: 7s, crash: n2, disk: wipe, for: 1s}
  obvious:
    wipe two:
      - {at: 7s, crash: n1, disk: wipe, for: 1s}
      - {at: 7s, crash: n2, disk: wipe, for: 1s}
    cut them off: [{at: 3s, cut: n1 n2 | *}]
    wipe one of the two:
      - {at: 3s, cut: n1 n2 | *}
      - {at: 7s, crash: n1, disk: wipe, for: 1s}
  remedy: only-at-home
  afterwards: >
    You got two signatures, but neither signer lives there. A sloppy quorum counts heads, not addresses.
