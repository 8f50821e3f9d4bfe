"""The plain words for messages."""

import pytest
from rich.cells import cell_len

from capgame.sim.requests import Ok, Read, Refused, Write
from capgame.strategies.progress import MessageKind
from capgame.strategies.raft.messages import AppendEntries, RequestVote
from capgame.values.log import LogEntry
from capgame.views.playback.messages import record_messages
from capgame.views.sequence.fields import describe_body
from capgame.views.wording.messages import describe_sending, message_label
from tests.support.one_key_sessions import new_session

BATCH = AppendEntries(2, 0, 0, tuple(LogEntry(2, Write("x", value, 9)) for value in range(5)), 0, 0)


@pytest.mark.parametrize("kind", MessageKind)
def test_every_kind_has_a_short_label_and_a_clause(kind):
    assert cell_len(message_label(kind, "Store")) <= 10
    clause = describe_sending(kind, "Store", "n4", ["n1", "n2"])
    assert clause.startswith("n4 ")
    assert "n1 and n2" in clause
    assert ("Store" in clause) == (kind is MessageKind.OTHER)


@pytest.mark.parametrize(
    ("body", "kind", "text"),
    [
        (Write("x", 7, 1), "forward", "write x=7"),
        (Write("x", 7, 1, "add"), "forward", "add x 7"),
        (Read("x", 1), "forward", "read x"),
        (Ok(0, "n1"), "answer", "ok 0"),
        (Refused("too\nbusy"), "answer", "refused: too busy"),
        (BATCH, "copy", "copy x=0, x=1, x=2, … (term 2)"),
        (RequestVote(3, 0, 0, False, False), "vote-request", "vote? (term 3)"),
        (LogEntry(2, None), "other", "LogEntry(term=2, command=None)"),
    ],
)
def test_a_message_is_its_label_and_essentials(body, kind, text):
    assert describe_body(body, MessageKind(kind)) == text


@pytest.mark.parametrize("strategy", ["primary-backup", "chain", "majority", "quorum", "crdt"])
def test_only_players_get_plain_words(strategy):
    config = new_session(strategy, rate=0).config
    for for_player in (True, False):
        rows = record_messages(config, (), 0, 3_000_000, for_player=for_player).everything(0).rows
        assert any(row.text.startswith("copy x=9001") for row in rows) == for_player
