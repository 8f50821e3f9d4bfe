"""Writing a history as EDN or JSON lines."""

from __future__ import annotations

import io
import json
import re

import pytest

from capgame.checkers.history.events import History
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.history.read import read_history
from capgame.checkers.history.recorded import HistoryMetadata
from capgame.checkers.history.write import edn_lines, json_lines
from capgame.values.sequential import COMPOSITE_OPERATIONS


def shift():
    history = History()
    write = Operation(id=0, process=0, group="us", f="write", key="k3", value=57, at=1_000, called=-1)
    read = Operation(id=1, process=1, group="eu", f="read", key="k3", value=None, at=2_000, called=-1)
    refused = Operation(id=2, process=2, group="eu", f="write", key="k0", value=58, at=3_000, called=-1)
    silent = Operation(id=3, process=1, group="eu", f="read", key="k0", value=None, at=90_000, called=-1)
    history.invoke(write)
    history.invoke(read)
    history.note("nemesis", 2_500, 'cut n3 | n1 "n2"')
    history.complete(read, Completion.OK, 4_000, value=0, node="n3")
    history.invoke(refused)
    history.complete(refused, Completion.FAIL, 5_000, node="n3", why="no quorum")
    history.complete(write, Completion.INFO, 80_000, why="timed out")
    history.note("move", 85_000, "route eu n1")
    history.invoke(silent)
    return history


EDN = r"""
{:process 0, :type :invoke, :f :write, :value ["k3" 57], :time 1000000, :index 0, :group "us"}
{:process 1, :type :invoke, :f :read, :value ["k3" nil], :time 2000000, :index 1, :group "eu"}
{:process :nemesis, :type :info, :f :nemesis, :value "cut n3 | n1 \"n2\"", :time 2500000, :index 2}
{:process 1, :type :ok, :f :read, :value ["k3" 0], :time 4000000, :index 3, :group "eu", :node "n3"}
{:process 2, :type :invoke, :f :write, :value ["k0" 58], :time 3000000, :index 4, :group "eu"}
{:process 2, :type :fail, :f :write, :value ["k0" 58], :time 5000000, :index 5, :group "eu", :node "n3", :error "no quorum"}
{:process 0, :type :info, :f :write, :value ["k3" 57], :time 80000000, :index 6, :group "us", :error "timed out"}
{:process :nemesis, :type :info, :f :move, :value "route eu n1", :time 85000000, :index 7}
{:process 1, :type :invoke, :f :read, :value ["k0" nil], :time 90000000, :index 8, :group "eu"}
"""  # noqa: E501 - one event is one line

JSON = r"""
{"index":0,"at_us":1000,"process":0,"type":"invoke","f":"write","key":"k3","value":57,"group":"us"}
{"index":1,"at_us":2000,"process":1,"type":"invoke","f":"read","key":"k3","value":null,"group":"eu"}
{"index":2,"at_us":2500,"process":"nemesis","type":"info","f":"nemesis","value":"cut n3 | n1 \"n2\""}
{"index":3,"at_us":4000,"process":1,"type":"ok","f":"read","key":"k3","value":0,"group":"eu","node":"n3"}
{"index":4,"at_us":3000,"process":2,"type":"invoke","f":"write","key":"k0","value":58,"group":"eu"}
{"index":5,"at_us":5000,"process":2,"type":"fail","f":"write","key":"k0","value":58,"group":"eu","node":"n3","error":"no quorum"}
{"index":6,"at_us":80000,"process":0,"type":"info","f":"write","key":"k3","value":57,"group":"us","error":"timed out"}
{"index":7,"at_us":85000,"process":"nemesis","type":"info","f":"move","value":"route eu n1"}
{"index":8,"at_us":90000,"process":1,"type":"invoke","f":"read","key":"k0","value":null,"group":"eu"}
"""  # noqa: E501 - one event is one line


def test_edn_output_has_one_jepsen_map_per_line():
    assert list(edn_lines(shift())) == EDN.strip().splitlines()


def test_json_output_has_one_object_per_line():
    lines = list(json_lines(shift()))
    assert lines == JSON.strip().splitlines()
    assert [json.loads(line)["index"] for line in lines] == list(range(9))


@pytest.mark.parametrize("lines", [edn_lines, json_lines], ids=["edn", "json"])
def test_line_indexes_are_consecutive_from_zero(lines):
    """The metadata line has an index too. A job under a lock has no line, and leaves no gap."""
    history = shift()
    errand = Operation(
        id=4, process=3, group="eu", f=next(iter(COMPOSITE_OPERATIONS)), key="k0", value=None, at=95_000, called=-1
    )
    history.invoke(errand)
    history.note("move", 96_000, "route eu n2")
    written = list(lines(history, HistoryMetadata("register")))
    assert [int(re.search(r'index"?:? ?(\d+)', line)[1]) for line in written] == list(range(11))
    found = read_history(io.BytesIO("\n".join(written).encode()), "h")
    assert (found.workload, found.notes, len(found.operations)) == ("register", (), 4)


def test_a_metadata_line_without_an_index_is_accepted():
    """Older releases wrote it that way."""
    lines = [
        "{:process :about, :type :info, :f :register, :value {}}",
        '{:process 0, :type :invoke, :f :read, :value ["k3" nil], :time 1000, :index 0}',
    ]
    assert read_history(io.BytesIO("\n".join(lines).encode()), "h").workload == "register"


def test_control_characters_in_a_note_are_escaped():
    history = History()
    history.note("nemesis", 0, 'say "one"\n:two \x1b[31m')
    assert list(edn_lines(history)) == [
        r'{:process :nemesis, :type :info, :f :nemesis, :value "say \"one\"\n:two \u001b[31m", :time 0, :index 0}'
    ]
    assert len(list(json_lines(history))) == 1
