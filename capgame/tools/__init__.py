"""Tests a user's own system, outside any level of the game.

- `soak`: the fuzzer for a strategy (`capgame soak`).
- `maelstrom`: the harness for programs that speak Maelstrom's protocol (`capgame test`).
"""
