"""The search behind `capgame frontier --search`: which mixes of uptime and correctness can a level be played to?

`space` lists what a player can vary, `explorer` decides which plays to try next, and `measurements` runs them with the
lint's runner. `targets` proposes promises and star thresholds, `tuning` makes the runs that it needs, and
`frontier` puts these steps together.
"""
