"""The Python API that the package root exports, and that `run`, `sweep`, `check` and the pytest fixtures use.

docs/api.md is its manual. Import its names from `capgame`. This file imports nothing, so that a command pays only for
the module that it needs.

- `runs`: `run`, `start` and `verify`.
- `headless`: plays a level to its end, for `run` and the commands.
- `real_runs`: `run` on real servers.
- `game`, `policy`: what a test and what a bot can do to a running level. Both step a `simulation`.
- `observation`, `forecast`, `result`, `account`, `request_result`: what they get back.
- `strategies`: registers the user's own.
- `levels`, `faults`, `durations`: their arguments.
- `histories`, `history_export`: reading, checking and writing histories.
- `pytest_support`, `fixture_types`: the implementation and the types of the pytest fixtures.
"""
