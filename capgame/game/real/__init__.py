"""Plays a level on real etcd or Redis processes, with the game's own clients, faults, moves and judge.

The names here import neither trio nor a client library, so asking what is supported or installed is cheap. To run:

    from capgame.game.real.headless import run_real          # blocks for the length of the shift
    from capgame.game.real.session import open_real_session  # inside trio, for screens

`backends.py` is the table of what each database supports, and `driver.py` is the interface to implement for another.
"""

from capgame.game.real.backends import BACKENDS, SIMULATOR, Backend, find_backend, find_program, installed
from capgame.game.real.lag import LagReport
from capgame.game.real.support import check_supported, choose_offer, is_supported, supported_offers

__all__ = [
    "BACKENDS",
    "SIMULATOR",
    "Backend",
    "LagReport",
    "check_supported",
    "choose_offer",
    "find_backend",
    "find_program",
    "installed",
    "is_supported",
    "supported_offers",
]
