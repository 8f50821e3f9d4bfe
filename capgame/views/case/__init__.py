"""One concrete case from a night, played like the tutorial: two replicas, their customers and a sentence per step.

- `view`: the steps that the screen plays.
- `selection`: finds the requests that show an item in a `product_run`, and the same requests in another run.
- `sides`: chooses the two replicas to draw.
- `wording`: requests, answers and contents in the level's nouns.
- `requests`: the sentences about those requests and answers.

`views/playback/cases` repeats the run, and puts these together.
"""
