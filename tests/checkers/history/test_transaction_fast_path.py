"""The fast path for transactions reads the same steps as the full EDN parser."""

import io

import pytest

from capgame.checkers.history.read import read_history

LINE = "{:process 0, :type :%s, :f :txn, :value %s}\n"


@pytest.mark.parametrize(
    "value",
    [
        "[[:append 3 1] [:r 3 [1 2 1]] [:w 4 7] [:r 5 nil] [:r 5 []]]",
        "[[:r 1 [010 1]]]",  # 8: an octal number
        "[[:append 010 1]]",
        "[[:r :x [1 2]], [:append :y -1]]",
        '[[:r "a b" [1 [2]]] [:mine 1 2]]',
    ],
)
def test_fast_path_matches_the_full_parser(value: str) -> None:
    alone, *others = read_history(
        io.BytesIO((LINE % ("invoke", value) + (LINE % ("ok", value) + LINE % ("invoke", value)) * 2).encode()), "h"
    ).operations
    whole = read_history(io.BytesIO(f"[#_{{}} {LINE % ('invoke', value)}]".encode()), "h").operations[0]
    assert alone.value == others[0].value == whole.value
