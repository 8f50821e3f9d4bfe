"""Immutable view models, and the sentences in them, for everything that a screen or report shows.

A view is built from a session, a result or an analysis's data. Nothing here starts a run, and no run depends on it.
The sentences themselves are in the `capgame.i18n` catalogues; search there for the wording, then here for its id.

- `shift`: the running shift, filtered to what the player may see.
- `preview`: what a move would do, shown before the player pays for it.
- `briefing`: the pages before a shift (offer cards and details).
- `analysis`: sentences about a finished run, with what they assert.
- `debrief`: the pages after a shift, built on `analysis`.
- `sequence`: a sequence diagram for each debrief cause.
- `case`: one concrete case from a night, played like the tutorial; `replica_pair` is the picture of both.
- `puzzles`: a puzzle and the list of puzzles.
- `moments`, `race`: the moments that a player can jump to, and the run beside a rival's.
- `home`, `tutorial`, `share_code`: the home screen, the tutorial's steps and the share-code dialog.
- `wording`: names and phrases that several of the above use.

The `__init__` modules import nothing, so that a screen loads only the views it needs.
"""
