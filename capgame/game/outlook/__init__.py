"""Where a shift is heading: a whole run of the night as the player knows it, scored by the real judge.

- `run`: the question, the run that answers it, and the answer.
- `clean_up`: the moves that such a run assumes at a heal.
"""
