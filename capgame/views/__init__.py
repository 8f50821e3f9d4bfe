"""Immutable view models, and the sentences in them, for everything that a screen or report shows.

A view is built from a session, a result or an analysis's data. Only `playback` starts runs, to build views of them.
The sentences themselves are in the `capgame.i18n` catalogues; search there for the wording, then here for its id.

Before a shift:

- `home`, `tutorial`: the home screen, and the tutorial's steps.
- `briefing`: the offer cards and their details.
- `forecast`: a level's forecast, for the choice page, the timeline and the editor.
- `puzzles`: a puzzle and the list of puzzles.

During a shift:

- `shift`: the running shift, filtered to what the player may see.
- `preview`: what a move would do, shown before the player pays for it.
- `experiment`, `requests`: the requests that a player sends in the playground, and what they add to the shift's view.
- `race`: the run beside another run of the same level.

After a shift:

- `account`: the words for where the points went.
- `analysis`: other measured statements about the run.
- `debrief`: the result's pages.
- `case`, `sequence`: how a harm came about, played like the tutorial or drawn as a sequence diagram.
- `moments`: the moments that a player can jump to.
- `share_code`, `rival`: the text to share or the verdict on a pasted code, and the sentences about a shared score.
- `ending`: the ending of an act.

Shared by several of those:

- `claims`: what a statement on the screen asserts, as data that a test can check.
- `copy_picture`, `store_picture`, `replica_pair`: pictures of one copy, of what a node stores, and of two replicas.
- `fault_place`: a region that a fault hits, and its name there.
- `ledger`: the ledger's totals as a bar.
- `spoilers`: when a level's lesson may be shown unasked.
- `timeline`: each region's outcomes and faults over time, before, during and after a shift.
- `wording`: names and phrases.

The `__init__` modules import nothing, so that a screen loads only the views it needs.
"""
