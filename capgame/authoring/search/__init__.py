"""The search behind `capgame frontier --search`: which mixes of uptime and correctness can a level be played to?

`planner` lists the variations of a play, and `explorer` decides which to try next on one night. `scenario_explorer`
does that where a play is judged by its `worst_case`. `targets` proposes promises and star thresholds, `tuning` makes
the runs that it needs, and `frontier` puts these steps together. `standings` scores the result, `diagnosis` explains a
loss, and `saved_runs` keeps the runs for the next search.
"""
