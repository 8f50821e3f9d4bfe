"""What is kept of games: replays, codes, the save, rankings, deeds, and the shift of each date."""

# The door: what other folders may import. Nothing is imported here, so nobody waits for a part they don't use.
__all__ = ("calendar", "capreplay", "code", "deeds", "progress", "sharing", "verification")
