"""Pure values and functions. Nothing here reads a clock, draws random numbers or imports the simulator.

- `units`, `page_instants`, `seed`: parsing and formatting of durations, rates, shares, instants and seeds.
- `sequential`: the single-copy specification of each workload's data type.
- `log`, `quorum`, `version`: replicated logs, majorities and membership, and totally ordered versions.
- `vector`, `siblings`, `ring`, `merkle`: the building blocks of a Dynamo-style store.
- `crdt`, `rights`: conflict-free replicated data types, and the bounded counter for escrow.
- `write_order`, `applied_attempts`: what the replicas really applied, for the checkers.
- `wire`: the fixed names under which classes and fields appear in traces and stored files.
"""
