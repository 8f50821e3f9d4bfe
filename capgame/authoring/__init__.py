"""Helps an author to make a level good, by playing it many times.

- `lint`: checks that a level teaches what it says (`capgame lint`).
- `search`: finds a level's best plays, and proposes its limits and stars (`capgame frontier --search`).

Reading and editing a level's file is in `capgame.levels`.
"""
