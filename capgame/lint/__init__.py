"""Whether a level teaches: it is played, by its own plays and by people who did not get it."""

# The door: what other folders may import. Nothing is imported here, so nobody waits for a part they don't use.
__all__ = ("linter", "tries")
