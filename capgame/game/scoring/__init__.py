"""Checks a run's operations and turns them into a score.

- `judge`: records the history, runs the checkers and charges for wrong answers.
- `aftereffects`: the reads that only repeat a lost or doubled update.
- `budgets`: the two error budgets and the score formula.
- `meters` and `windows`: live counters for the whole run and for the last few seconds.
- `refusals`: groups unserved operations by cause.
- `reachability` and `bounds`: how many operations any strategy could have served.
"""
