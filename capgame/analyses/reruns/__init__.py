"""The means to play a night again. `docs/architecture.md` explains how the game uses them.

- `rerun`: plays a script of moves, at once or in `steps`.
- `jobs`: one call of an analysis, as data. `inline` runs jobs here, and `turns` in a worker of the game. `crashes`
  says how a job reports that its run has crashed.
- `forking`: whether this process may be forked. Everything below falls back to playing from 0:00 if it may not.
- `snapshots`: a run in progress, as a forked process that sleeps. The `keeper` holds them along the run on screen, for
  any moment that the player goes back to. `checkpoints` holds them along one analysis's run.
- `runner`: many `trials` of one level for the lint and the search, on a pool. `branching` simulates what they have in
  common only once, and `outcome` is what comes back. A trial is a `RunChoices` with every default filled in, so that
  identical runs compare equal.
"""
