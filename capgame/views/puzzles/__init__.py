"""Views for puzzles, in which the player scripts faults to break a system's claim.

- `view`: the puzzle screen and the list of puzzles.
- `timeline`: what each machine did during an attack.
"""
