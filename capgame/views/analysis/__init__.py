"""Explains a finished run by simulating its night again with one thing changed.

A run depends only on its level, night and moves, so nothing has to be guessed. A rerun of a shipped level takes 0.3 to
2 s while the player waits, so each search has a `RerunBudget`.

- `rerun`: runs the night again with other moves or fewer faults.
- `trials`: tries praise and advice in a rerun before they are given.
- `claims`: what they assert, as data.
- `impacts`, `intervals`: what customers suffered, and when it was worst.
- `mechanism`, `evidence`: how an impact came about inside the cluster, and what in the run shows that.
- `move_review`: the player's moves compared with the level's winning plays.
- `root_cause`, `fault_set`: the move, or the set of faults, that decided the run.
- `luck`: how an unexpected win goes on other nights.
- `best_run`, `gap`: how the run compares with the best known one, and which decision made the difference.
"""
