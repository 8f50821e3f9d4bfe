"""Random testing of strategies: generate cases with faults, check each strategy's claim, and shrink the failures.

A case is a level with one play, so anything that reads, runs or draws levels also works on a case.

- `generation/`: builds a case from a seed. `case` reads and replaces its moves.
- `generation/sparse`: cases of a few requests, with faults aimed at messages in flight. `generation/timing`
  has those with late messages, pauses and wrong clocks.
- `generation/combinations`: cases for `--crashes`, which break a strategy's assumptions on purpose.
- `trial`: runs and checks one case, using `claims` (safety), `liveness` and `final_reads`.
- `shrink`, `explicit`, `simplifications`: minimize a failing case. `counterexample` lists its messages.
- `runner`: runs many cases. `coverage` counts what they tried. `report`, `summary` and `level_file` write the results.

What is required of a strategy comes from its own declarations (`claim`, `voids`, `needs`, `recovers_us`, `rejoins`,
`regroups`, `divides`), so a new strategy, workload, fault or move needs no change here. For a rare state that random
cases don't reach, a strategy declares `scenarios`.
"""
