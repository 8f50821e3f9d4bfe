"""Reading a JSON array that spans several chunks."""

import io

from capgame.checkers.history.read import read_history
from capgame.checkers.history.source import CHUNK_BYTES

PAIR = '{"process":0,"type":"invoke","f":"write","value":1},{"process":0,"type":"ok","f":"write","value":1}'


def test_a_chunk_may_end_between_two_objects() -> None:
    first, second = PAIR.split(",{")
    for more in range(-2, 3):  # blanks, so that the piece ends there
        blanks = " " * (CHUNK_BYTES - len(f"[{first},") + more)
        text = f"[{first},{blanks}{{{second}]"
        assert len(read_history(io.BytesIO(text.encode()), "h").operations) == 1, more
