"""The requests that a player sends in the playground. Without traffic, they and the faults make up an experiment.

`steps` lists an experiment's steps, and `answers` words their results. `builder` adds both to a shift's view.
"""
