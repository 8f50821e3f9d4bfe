"""Generates random soak cases. `case` combines the parts: `cluster`, `workload`, `faults` and `moves`.

`sparse` builds the other kind of case, from explicit requests and `aimed` faults, while the `recorder` plays it.

All draws come from one stream (`rng`), so adding, removing or reordering a draw changes the case of every seed.
"""
