"""One concrete case from a night, played like the tutorial: two replicas, their customers and a sentence per step.

- `view`: the steps that the screen plays.
- `selection`: chooses the requests that show what a run cost, and finds the same requests in another run.
- `sides`: chooses the two replicas to draw.
- `wording`: requests, answers and contents in the level's nouns.
- `narration`: turns one run's requests into steps.
- `story`: chooses the runs; its functions are the worker's jobs.
"""
