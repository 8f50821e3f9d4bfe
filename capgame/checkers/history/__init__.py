"""Histories in Jepsen's sense: recording them during a run, writing them, and reading other systems' files.

- `operation`, `events`: an operation, and the append-only `History` of a run.
- `recorded`, `details`, `skipped`: a finished history, as the checkers take it.
- `write`: export as Jepsen EDN or JSON lines.
- `read`: import. A reader in `formats/` turns a `source` into entries (`entry`), and `pairing` and `ordering` turn
  those into operations. `edn` is the EDN parser.

docs/histories.md describes the formats. To add one, write a module in `formats/` that yields entries from a
`HistorySource`, and list it in `read`. A reader must interpret each operation and field, refuse the file, or record
what it skipped.

A history holds only what clients could know. An operation's `node` may explain a verdict, but never decides one.
"""
