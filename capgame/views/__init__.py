"""Immutable view models, and the sentences in them, for everything that a screen or report shows.

A widget never holds a node, a link or a timeline: it receives a view from this package. No simulation depends on it.
The sentences themselves are in the `capgame.i18n` catalogues; search there for the wording, then here for its id.

- `shift`: the running shift, filtered to what the player may see.
- `preview`: what a move would do, shown before the player pays for it.
- `briefing`: the pages before a shift (offer cards and details).
- `analysis`: why a finished run went as it did, established by running the night again.
- `debrief`: the pages after a shift, built on `analysis`.
- `sequence`: a sequence diagram for each debrief cause.
- `case`: one concrete case from a night, played like the tutorial; `replica_pair` is the picture of both.
- `puzzles`: a puzzle and the list of puzzles.
- `home`, `share_code`: the home screen and the share-code dialog.
- `wording`: names and phrases that several of the above use.

The `__init__` modules import nothing, so that a screen loads only the views it needs.
"""
