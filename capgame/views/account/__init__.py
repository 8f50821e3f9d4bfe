"""The words for a run's account. Every screen and report that says where the points went uses `items`.

- `items`: an item's harm, cause, place and reason.
- `causes`, `reasons`: the clauses that those are made of.
"""
