"""Helpers that the tests of several packages share. `tests/README.md` lists them."""
