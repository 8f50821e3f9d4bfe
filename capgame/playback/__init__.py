"""Access to any past moment of a run, for rewinding, inspecting and racing.

Running coroutines cannot be pickled, so a snapshot is a forked process that sleeps (`reruns/snapshots.py`). To answer
a query, the keeper wakes the last snapshot before the requested time and runs it forward.

- `keeper`: maintains the snapshots of one run, in a worker process beside the game.
- `jobs`, `space_time`: the queries that can be run against a moment.
- `outlooks`: the other job of the keeper's process, which needs no snapshot.
- `past`: a played run and the moments that the player can jump to.
- `race`: compares the current run with another one as it plays.
- `storage`: how a best run is kept in the save file.
"""
