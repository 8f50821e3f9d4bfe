"""Works out an *outlook*: where the meters will end if the night goes on as the player knows it.

The *meters* show how much is spent of the two error budgets, uptime and correctness. A *night* is the variant of a
level that a seed selects, with its faults and its *crowds*: each region's rate of requests over time.

Suppose that a partition began at 0:04, and the forecast says that it heals at 0:37. At 0:05 the player selects
`freeze n1`. The outlook of that move is a second, complete run:

    0:00 to 0:05   tonight's faults and the player's moves, as they happened
    0:05           the selected move
    from 0:05      only the faults and crowds that the player knows of (the *known night*)
    0:37.5         `thaw n1`, because anyone would do that after the heal (the *clean-up*)
    the end        settling, and the same judge as in the real run

If a later fault has an announced start but no end, the run ends at that start, and so counts what is at risk there.

The screen shows it below the outlook without a move, so that the player can compare the two.

- `answer`: the question and its answer, as data.
- `run`: the run that answers it.
- `clean_up`: the moves that such a run assumes after a heal.

Elsewhere, `levels/known_night.py` builds the known night, and `views/shift/outlook.py` puts the answer into words.
"""
