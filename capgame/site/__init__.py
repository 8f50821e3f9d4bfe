"""The whole game as a folder of static files: `write_site` makes it, and a browser needs nothing else."""

from capgame.site._folder import write_site

__all__ = ["write_site"]
