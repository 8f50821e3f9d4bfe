"""Puzzles: find the cheapest faults that make a cluster's claim false. There is no UI here.

`puzzle` builds the target from any level, and `claims` defines which anomalies violate a claim; the soak tests use the
same definitions. `runner` plays one fault script. `attempt` is the player's script being edited, and `search` finds the
cheapest one. `defence` turns a script into a level for someone else to defend. The level file's side is in
`levels/sections/puzzle.py`.
"""
