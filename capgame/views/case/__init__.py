"""One concrete case from a night, played like the tutorial: two replicas, their customers and a sentence per step.

- `view`: the steps that the screen plays.
- `example`: chooses the run and the requests for an item of the account, a rival or an anomaly.
- `selection`: finds the requests that show an item in a `product_run`, and the same requests in another run.
- `sides`: chooses the two replicas to draw.
- `wording`: requests, answers and contents in the level's nouns.
- `requests`: the sentences about those requests and answers.
- `narration` adds the pictures of two replicas to them, and `diagram` makes a sequence diagram of them.
- `story`: the worker's jobs.
"""
