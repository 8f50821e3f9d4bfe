"""Finds the runs in what people paste or hand in, and ranks them.

- `extraction` finds each `recording` in a file, with `archives`, `mail`, `documents` and `text_search`.
  `dropped_files` does so for a file that was dropped on the terminal.
- `senders` guesses who played a run, and `copies` decides when two copies of it count once.
- `roster` matches runs to the students of a class list, which `roster_file` reads.
- `ranking` verifies the runs and orders them.

The formats of replays and codes are in `capgame.records`.
"""
