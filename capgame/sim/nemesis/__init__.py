"""The nemesis: the faults that a level's script can inject, and their execution.

- `kinds`: `FaultKind` and the table of fault kinds. Start here.
- `faults` and `variation`: one scripted fault, and the parts of it that the seed decides.
- `parser` and `serialization`: between a level's YAML keys and `Fault`.
- `partitions`: the language for cuts and links. `message_target`: that for single messages.
- `runner` and `machine_faults`: apply a script. Only these two change a running cluster.
- `descriptions` and `diagnostics`: sentences about faults, and what a probe sees of them.
- `swarm`: random scripts.

A new kind of fault is a member of `FaultKind` and a row in `kinds.FAULTS`, whose `apply_to_machine` function sets a
machine's state while the fault lasts. Only a fault with an action at its start or end, such as a crash, also needs code
in `machine_faults`, or in `runner` if it affects links. This package imports no moves, strategies or levels; the
session passes in `attempt` to reach a strategy.
"""
