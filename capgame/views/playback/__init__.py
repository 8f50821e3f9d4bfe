"""Plays a night again in order to show it. Each function here runs the simulator and returns a view.

- `moments`, `space_time`: queries for any past moment of a run, which the keeper answers.
- `result`, `other_causes`, `weaker_model`: what a result's pages and report add to the analyses.
- `cases`, `messages`: one example of a harm, and the messages behind a wrong answer.
- `attacks`: the runs behind the puzzle screen.
- `chooser`, `start`: the choice page, with the cluster at 0:00.
- `pasted_code`, `best_run`: replays of what was shared or saved.
- `tutorial`: the tutorial's two runs, as steps.
"""
