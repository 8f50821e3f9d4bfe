"""Views for the pages before a shift.

- `chooser`: the first page, with the story, the promises and a card per offer.
- `cards`: the text of each strategy card.
- `details`: the details page, assembled from `contract`, `plan` and `forecast`.
"""
