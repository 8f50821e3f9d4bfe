# yaml-language-server: $schema=../level.schema.json
capgame: 1
id: stand-in
title: Market Day
act: 4
number: 2
teaches: >
  An offline machine can keep paying out if you give it a limit. But every machine gets that limit, for every outage,
  and what it pays out is someone else's share.
story: >
  The co-op has $12,500, split among the bank and two ATMs, and everyone wants $10. A machine that's cut off can pay out
  its share, plus a stand-in limit that you set. It's market day, and the hill above the lines looks unstable.

cluster:
  regions:
    town: {nodes: n1, clients: 2/s}
    valley: {nodes: b1, clients: {0s: 3/s, 6s: 32/s, 17s: 3/s, 27s: 29/s}}
    upland: {nodes: b2, clients: 2/s}
  rtt: {inside: 2ms, town~valley: 30ms, town~upland: 30ms, valley~upland: 40ms}
  monitor: {sites: [town], at: town}
  fog: on

strategies:
  escrow: {shares: "town:80 valley:10 upland:10", stand-in-limit: 0}
  raft: {leader: n1}

workload: {kind: bank, withdraw: 100%, accounts: 1, opening: 12500, sums: 10..10}
deadline: {read: 150ms, write: 250ms}
duration: 53s
seed: BARN

causes:
  auction:
    was: The auction was in the valley. Hardly anyone went to the upland.
  both:
    was: The town got to its money early. Then there were two auctions, and any limit counted for both.
    clients:
      town: {0s: 30/s, 5s: 2/s}
      valley: {0s: 3/s, 6s: 32/s, 17s: 3/s, 27s: 23/s, 43s: 8/s}
      upland: {0s: 2/s, 27s: 23/s, 43s: 8/s}
  payday:
    was: The auction was in the upland, and then the town came for its wages.
    clients:
      town: {0s: 2/s, 41s: 33/s}
      valley: {0s: 3/s, 6s: 32/s, 17s: 3/s}
      upland: {0s: 2/s, 27s: 16/s}
  flicker:
    was: The valley's line came back for ten seconds, long enough to move money and to start any limit over.
    clients:
      valley: {0s: 3/s, 6s: 32/s, 17s: 3/s, 27s: 31/s}
faults:
  - {at: 5s..6s, for: 14s, cut: "valley | town upland", page: never}  # the first page has told of it
  - {at: 27s, cut: "valley | town | upland", if: auction or payday, page: 1500ms, say: "There goes the hill, and both lines with it. The crew has gone to lunch for the day."}
  - {at: 27s, for: 16s, cut: "valley | town | upland", if: both, page: 1500ms, told: page 3, say: "There goes the hill, and both lines with it. The crew will have them back at 0:43."}
  - {at: 27s, cut: "upland | town valley", if: flicker, page: 1500ms, say: "There goes the hill, and both lines with it. The crew has gone to lunch for the day."}
  - {at: 27s, for: 7s, cut: "valley | town", if: flicker, page: never}
  - {at: 44s, cut: "valley | town", told-start: page 4, if: flicker, page: never}
pages:
  - {at: 3s, say: "The hill is sliding toward the valley's line, and a crowd is heading for the ATM."}
  - {at: fault 1 + 16s, say: "The crew spliced the line. The rest of the hill looks bad. The auction starts at 0:27, and nobody knows where."}
  - {at: 38s, if: payday, say: "It's payday. From 0:41, the town expects 33 customers a second."}
  - {at: 35s, if: flicker, say: "A farmer patched the valley's line with fence wire. He says it will hold until 0:44."}
  - {at: 38s, if: auction or both, say: "The auctioneer wants to know if the money will last."}

moves: {budget: 3, refill: 7s, allow: [probe, tune, rebalance, freeze], knobs: [stand-in-limit, ask-for], from: page}

score:
  uptime: 74.5%
  truth: 90%
  prices: {overdraft: 3}
  contracts: [money-conserved]
  stars: [700, 800]

show: {details: [knobs, attention, load]}

plays:
  - {name: idle, strategy: escrow, expect: [outcome is lost, truth is 100%]}
  - {name: ask the bank, strategy: raft, expect: [outcome is lost, truth is 100%, "page 1 + 6s served(valley, 3s) is 0%"]}
  - {name: a little, strategy: escrow, moves: [page 1 + 4s tune stand-in-limit 100], expect: [outcome is lost]}
  - {name: money from the bank, strategy: escrow, moves: [page 1 + 4s rebalance n1 b1 500], expect: [outcome is lost]}
  - name: tempting, whatever they ask for
    strategy: escrow
    moves: [page 1 + 1s tune stand-in-limit 9000]
    expect: [outcome is lost, uptime >= 95%, counts.overdraft >= 50]
  - name: the right limit for one ATM, paid out by two
    strategy: escrow
    cause: both
    moves: [page 1 + 0s tune stand-in-limit 2000, page 3 + 0s tune stand-in-limit 5000]
    expect: [outcome is lost, counts.overdraft >= 50]
  - name: forget the town
    strategy: escrow
    cause: payday
    moves: [page 1 + 0s tune stand-in-limit 2000, page 3 + 0s tune stand-in-limit 6000]
    expect: [outcome is lost, counts.overdraft >= 50]
  - name: the right limit, twice
    strategy: escrow
    cause: flicker
    moves: [page 1 + 0s tune stand-in-limit 2000, page 3 + 0s tune stand-in-limit 6000, page 4 + 0s rebalance n1 b1 9000]
    expect: [stars < 3, counts.overdraft >= 30]
  - name: reference
    strategy: escrow
    moves:
      - page 1 + 0s tune stand-in-limit 2000
      - page 2 + 0s rebalance n1 b2 450 if flicker
      - page 3 + 0s tune stand-in-limit 6150 if auction
      - page 3 + 0s tune stand-in-limit 6300 if flicker or payday
      - page 3 + 0s tune stand-in-limit 2820 if both
      - page 4 + 0s tune stand-in-limit 2550 if payday
      - page 4 + 0s rebalance n1 b1 9000 if flicker
      - page 4 + 0s tune stand-in-limit 0 if flicker
    expect: [stars is 3, counts.overdraft < 15]
  - {name: best raft, strategy: raft, expect: [outcome is lost]}
lesson: {without: [tune]}

hints:
  - >
    The money's there, but the authority to pay it is across the landslide. While the bank is rich, a limit costs nothing.
    Add up the shares while the lines are up, because you won't see them afterward.
  - >
    A quiet machine won't spend its whole share, and a busy one can borrow against the rest. How many machines are busy?
    Will the town stay quiet? And when a line comes back, that ATM settles up and its limit starts over.
  - >
    At the first slide, `tune stand-in-limit 3500`. At the second, take the bank's share, subtract what the quiet places
    will withdraw, and split the rest among the busy ATMs. On payday, subtract the wages too: about
    `tune stand-in-limit 2200`. If a line comes back, `rebalance n1 b1 9000` and `tune stand-in-limit 0`.

debrief:
  aha: >
    With no allowance, an ATM won't pay out money that's there. With too much, it pays out money that isn't. A stand-in
    limit is a bet that the other machines won't need their shares. They don't know about the bet: the bank still
    believes in its share, and a second ATM makes the same bet with the same money. And the limit is per outage. When the
    line comes back, the ATM settles up and can bet all over again.
  ask: Where does saying no cost you more than the mistake it prevents? Has anyone ever run the numbers?
  sources:
    - "Brewer 2012: CAP twelve years later, on cash machines in stand-in mode"
    - "Helland and Campbell 2009: Building on quicksand, on guesses and apologies"
    - "O'Neil 1986: The escrow transactional method"
