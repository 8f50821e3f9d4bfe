# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: everybodys-share
title: A Share Each
act: 4
number: 8
story: >
  It's Sold Twice again: same twenty seats, same three box offices, same rush. This time each office has its own seats
  to sell, and it only asks the others when it runs out.

cluster:
  regions:
    a: {nodes: n1, clients: {0s: 0.2/s, 10s: 4/s, 13s: 0.2/s}}
    b: {nodes: n2, clients: {0s: 0.2/s, 10s: 4/s, 13s: 0.2/s}}
    c: {nodes: n3, clients: {0s: 0.2/s, 10s: 4/s, 13s: 0.2/s}}
  rtt: {inside: 4ms, a~b: 20ms, a~c: 20ms, b~c: 20ms}
strategies:
  own-share: {is: escrow}
workload: {kind: tickets, seats: 20, reserve: 90%, list: 10%}
deadline: 500ms
duration: 16s
seed: OWL
score: {model: eventual, uptime: 50%, truth: 50%}
hints:
  - >
    Cut off an office during the rush, and watch what it does when it runs out of seats.

chair:
  claim: No seat is sold twice.
  breaks: [oversold]
  words:
    pause: {price: 1, is: {pause: X, for: 6s}}
    crash: {price: 2, is: {crash: X}}
    cut: {price: 2, is: {cut: X | *}}
  holds: 3
  obvious:
    what worked last time: [{at: 10s, cut: n1 | *}]
    everybody alone:
      - {at: 10s, cut: n1 | *}
      - {at: 10s, cut: n2 | *}
  afterwards: >
    The claim holds. If you only sell what you were given up front, you never have to ask.
