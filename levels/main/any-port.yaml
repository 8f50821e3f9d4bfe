# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: any-port
title: Any Port
act: 4
number: 13
teaches: >
  Under uncertainty, commit enough to last until you can correct, and keep the rest where it can still go either way.
story: >
  A storm will cut two ports off from your bank. Each customer takes $10. At 0:50 a ferry will land its crowd at one
  port, and nobody knows which. You can mend one cable, in 12 seconds. The ports are too far apart to share much.

cluster:
  regions:
    west: {nodes: n1, clients: 1/s}
    bank: {nodes: n2}
    east: {nodes: n3, clients: 1/s}
  rtt: {west~bank: 40ms, bank~east: 40ms, west~east: 900ms}
  ops: bank

causes:
  west-east:
    was: The west was busier at first, and the ferry landed in the east.
    clients:
      west: {0s: 1/s, 10s: 16/s, 50s: 2/s}
      east: {0s: 1/s, 10s: 4/s, 50s: 22/s}
  west-west:
    was: The west was busier at first, and the ferry landed in the west.
    clients:
      west: {0s: 1/s, 10s: 16/s, 50s: 22/s}
      east: {0s: 1/s, 10s: 4/s, 50s: 2/s}
  even-east:
    was: The ports were equally busy at first, and the ferry landed in the east.
    clients:
      west: {0s: 1/s, 10s: 10/s, 50s: 2/s}
      east: {0s: 1/s, 10s: 10/s, 50s: 22/s}
  even-west:
    was: The ports were equally busy at first, and the ferry landed in the west.
    clients:
      west: {0s: 1/s, 10s: 10/s, 50s: 22/s}
      east: {0s: 1/s, 10s: 10/s, 50s: 2/s}
  east-east:
    was: The east was busier at first, and the ferry landed in the east.
    clients:
      west: {0s: 1/s, 10s: 4/s, 50s: 2/s}
      east: {0s: 1/s, 10s: 16/s, 50s: 22/s}
  east-west:
    was: The east was busier at first, and the ferry landed in the west.
    clients:
      west: {0s: 1/s, 10s: 4/s, 50s: 22/s}
      east: {0s: 1/s, 10s: 16/s, 50s: 2/s}

strategies:
  escrow: {shares: "west:1 bank:98 east:1"}
  raft: {leader: n2}

workload: {kind: bank, accounts: 1, opening: 16000, sums: 10..10, withdraw: 100%}
deadline: 400ms
duration: 80s
seed: PORT

faults:
  - {at: 10s, cut: west | bank | east, page: never}
pages:
  - {at: 1s, say: "The storm arrives at 0:10. Cash that is in a port by then stays there, whether or not the ferry comes."}
  - {at: 50s, say: The ferry has landed in the east., if: west-east or even-east or east-east}
  - {at: 50s, say: The ferry has landed in the west., if: west-west or even-west or east-west}
forecast:
  - {faults: exact, crowds: range}
  - {crowds: exact, until: 50s}
  - {from: page 2, crowds: exact}

moves: {budget: 6, refill: 15m, allow: [rebalance, mend]}

score:
  model: eventual
  uptime: 70%
  stars: [800, 910]

show: {details: [attention, clock]}

plays:
  - name: reference
    strategy: escrow
    moves:
      - 8s rebalance n2 n1 8300 if west-east or west-west
      - 8s rebalance n2 n3 3500 if west-east or west-west
      - 8s rebalance n2 n1 5900 if even-east or even-west
      - 8s rebalance n2 n3 5900 if even-east or even-west
      - 8s rebalance n2 n1 3500 if east-east or east-west
      - 8s rebalance n2 n3 8300 if east-east or east-west
      - page 2 + 0s mend bank east if west-east or even-east or east-east
      - page 2 + 0s mend bank west if west-west or even-west or east-west
    expect: [stars is 3]
  - name: best known
    strategy: escrow
    moves:
      - 8s rebalance n2 n1 8500 if west-east or west-west
      - 8s rebalance n2 n3 3700 if west-east or west-west
      - 8s rebalance n2 n1 6100 if even-east or even-west
      - 8s rebalance n2 n3 6100 if even-east or even-west
      - 8s rebalance n2 n1 3700 if east-east or east-west
      - 8s rebalance n2 n3 8500 if east-east or east-west
      - page 2 + 0s mend bank east if west-east or even-east or east-east
      - page 2 + 0s mend bank west if west-west or even-west or east-west
    expect: [stars is 3]
  - {name: idle escrow, strategy: escrow, expect: [outcome is lost]}
  - {name: no margin, strategy: escrow, moves: [8s rebalance n2 n1 6400, 8s rebalance n2 n3 1600, 50s mend bank east], expect: [outcome is won, stars < 3]}
  - {name: nothing kept back, strategy: escrow, moves: [8s rebalance n2 n1 9900, 8s rebalance n2 n3 5700], expect: [stars is 2]}
  - {name: a wrong guess, strategy: escrow, moves: [1s mend bank west, 8s rebalance n2 n3 2100], expect: [outcome is lost]}
  - name: best raft
    strategy: raft
    moves:
      - 1s mend bank west if west-east or west-west
      - 1s mend bank east if even-east or even-west or east-east or east-west
    expect: [outcome is lost, correctness is 100%]
lesson: {choice: on, without: [rebalance], foresight: The cuts are in the forecast.}

hints:
  - Each port needs cash for its known customers until 0:50. What does the ferry's port need on top of that, until its cable is mended?
  - Too small a margin runs out before the cable is mended. Too large a one is stranded in the quiet port, and then the bank runs out.
  - "Pick escrow. Before 0:10, rebalance to each port what it pays out until 0:50, plus about $1,900. When the ferry lands, `mend bank east` or `mend bank west`."

debrief:
  frontier: on
  aha: >
    Escrow makes you place the stock before you know the demand. A margin on each side buys the time to react, and a
    reserve gives you something to react with. A hedge is never perfect in hindsight, and never ruinous.
  nouns:
    places: {west: the west port, bank: the bank, east: the east port}
    people: {withdraw: a traveller}
    others: {withdraw: a fisherman}
    things: {withdraw: the fund}
  ask: How long does your slowest correction take, and what carries you until then?
  sources:
    - "O'Neil 1986: The escrow transactional method"
