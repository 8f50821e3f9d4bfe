"""A cycle is told by the lines of the file, so that somebody who doubts it can look them up."""

import io

from capgame.checkers.models import MODELS
from capgame.checkers.verdict import Budget
from capgame.history.read import read
from capgame.words import say

STALE = """\
{:process 0, :type :invoke, :f :txn, :value [[:append 5 1]]}
{:process 0, :type :ok,     :f :txn, :value [[:append 5 1]]}
{:process 1, :type :invoke, :f :txn, :value [[:append 5 2] [:r 7 nil]]}
{:process 1, :type :ok,     :f :txn, :value [[:append 5 2] [:r 7 nil]]}
{:process 2, :type :invoke, :f :txn, :value [[:r 5 nil]]}
{:process 2, :type :ok,     :f :txn, :value [[:r 5 [1]]]}
{:process 3, :type :invoke, :f :txn, :value [[:r 5 nil]]}
{:process 3, :type :ok,     :f :txn, :value [[:r 5 [1 2]]]}
"""
TOLD = (
    say("txn.smallest-cycle", kind="G-single-item-realtime", where=say("txn.cycle-line", first="T5", line=5))
    + "\n┌─▶ T5  "
    + say("judge.process", number=2)
    + "  r 5 [1]\n│    │  rw: "
    + say("txn.without-appended", read=say("txn.read-as", who="T5", key=5, value="[1]"), element=2, after="T3")
    + "\n│    ▼\n│   T3  "
    + say("judge.process", number=1)
    + "  append 5 2, r 7 nil\n│    │  realtime: "
    + say("txn.realtime-order", one="T3", other="T5")
    + "\n└────┘\n"
    + say("txn.ruled-out", out="strong-snapshot-isolation")
    + "\n"
    + say("txn.not-ruled-out")
    + ": strong-session-serializable, strong-read-committed"
)


def test_the_smallest_cycle_is_drawn_with_a_reason_for_every_step() -> None:
    found = MODELS["list-append"].check(read(io.BytesIO(STALE.encode()), "h"), Budget())
    assert "\n".join(found.lines) == TOLD
    reasons = [step["sentence"] for step in found.facts["cycle"]["steps"]]
    assert found.anomalies[0].sentence == say("txn.cycle", told="; ".join(reasons), first="T5")
    assert found.anomalies[0].operations == (3, 2)  # the stale read is charged, not the write that it missed
    assert [op["line"] for op in found.facts["cycle"]["transactions"]] == [5, 3]


def test_text_from_the_file_stays_text() -> None:
    text = STALE.replace(" 5 ", ' "{0}%s" ')
    found = MODELS["list-append"].check(read(io.BytesIO(text.encode()), "h"), Budget())
    assert '"{0}%s"' in found.anomalies[0].sentence
