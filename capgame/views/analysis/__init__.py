"""Explains a finished run by simulating its night again with one thing changed.

A run depends only on its level, night and moves, so nothing has to be guessed. A rerun of a shipped level takes 0.3 to
2 s while the player waits, so a summary has one budget of reruns.

- `rerun`: runs the night again with other moves or fewer faults.
- `claims`: what the sentences assert, as data.
- `impacts`: what customers suffered. `debrief.diagnosis` ranks it.
- `mechanism`, `evidence`: how an impact came about inside the cluster, and what in the run shows that.
- `fault_set`: the faults that suffice for an impact.
- `luck`: how an unexpected win goes on other nights.
"""
