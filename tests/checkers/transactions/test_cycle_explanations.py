"""A cycle is explained with the file's line numbers, so that a reader can verify it."""

import io

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.read import read_history
from capgame.checkers.models import MODELS
from capgame.i18n import tr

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
    tr("txn.smallest-cycle", kind="G-single-item-realtime", where=tr("txn.cycle-line", first="T5", line=5))
    + "\n┌─▶ T5  "
    + tr("judge.process", number=2)
    + "  r 5 [1]\n│    │  rw: "
    + tr("txn.without-appended", read=tr("txn.read-as", who="T5", key=5, value="[1]"), element=2, after="T3")
    + "\n│    ▼\n│   T3  "
    + tr("judge.process", number=1)
    + "  append 5 2, r 7 nil\n│    │  realtime: "
    + tr("txn.realtime-order", one="T3", other="T5")
    + "\n└────┘\n"
    + tr("txn.ruled-out", out="strong-snapshot-isolation")
    + "\n"
    + tr("txn.not-ruled-out")
    + ": strong-session-serializable, strong-read-committed"
)


def test_the_smallest_cycle_is_drawn_with_a_reason_for_every_step() -> None:
    found = MODELS["list-append"].check(read_history(io.BytesIO(STALE.encode()), "h"), CheckBudget())
    assert "\n".join(found.lines) == TOLD
    reasons = [step["sentence"] for step in found.facts["cycle"]["steps"]]
    assert found.anomalies[0].sentence == tr("txn.cycle", steps="; ".join(reasons), first="T5")
    assert found.anomalies[0].operations == (3, 2)  # the stale read is charged, not the write that it missed
    assert [op["line"] for op in found.facts["cycle"]["transactions"]] == [5, 3]


def test_format_characters_in_keys_are_printed_verbatim() -> None:
    text = STALE.replace(" 5 ", ' "{0}%s" ')
    found = MODELS["list-append"].check(read_history(io.BytesIO(text.encode()), "h"), CheckBudget())
    assert '"{0}%s"' in found.anomalies[0].sentence
