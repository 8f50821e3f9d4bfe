"""An anomaly is told as what happened to the request that it blames, which may be a read or an update."""

from dataclasses import replace

import pytest

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.history.operation import FAIL, INFO, OK, Operation
from capgame.checkers.registers.diagnosis import no_order_anomaly
from capgame.views.wording.anomalies import ANOMALY_MESSAGES, describe_incident
from tests.support.level_files import case

BANK = case("more-money", "accounts: 1", "accounts: 3").workload


def incident(kind, f, value, completion=OK, *, key="k1", no="", nodes=("n1",)):
    op = Operation(1, 0, "us", f, "k1", value, 0, 0, completion=completion, node="n1", no=no)
    return describe_incident(BANK, Anomaly(AnomalyKind(kind), 0, key, (1,), nodes, ""), op)


@pytest.mark.parametrize(
    ("kind", "f", "value", "completion", "key", "words"),
    [
        ("money-made", "balance", 900, OK, "k1", "found more money in account 1 than was ever deposited"),
        ("money-made", "withdraw", 80, OK, "k1", "An acknowledged withdrawal of 80 from account 1 was lost"),
        ("money-made", "deposit", 80, OK, "k1", "paid 80 once, but it was credited more than once"),
        ("money-made", "deposit", 80, FAIL, "k1", "had failed, but it went through"),
        ("money-lost", "withdraw", 80, FAIL, "k1", "had failed, but it went through"),
        (
            "money-made",
            "transfer",
            ("k2", 80),
            OK,
            "k1",
            "transfer of 80 from account 1 was acknowledged, but its debit",
        ),
        ("money-made", "transfer", ("k2", 80), OK, "k2", "credited more than once"),
        ("money-made", "transfer", ("k2", 80), INFO, "k1", "only one of its two accounts"),
        ("money-lost", "balance", 1, OK, "k1", "found money missing"),
        ("money-lost", "deposit", 80, OK, "k1", "An acknowledged deposit of 80 to account 1 was lost"),
        ("money-lost", "transfer", ("k2", 80), OK, "k2", "its credit was lost"),
        ("double-charge", "withdraw", 80, OK, "k1", "was charged twice for one withdrawal"),
        ("double-charge", "balance", 1, OK, "k1", "found too little"),
        ("double-add", "read", 7, OK, "k1", "saw something counted twice"),
        ("oversold", "list", (1, 2), OK, "k1", "saw more bookings"),
        ("resurrected-item", "view", (1,), OK, "k1", "the other requests rule out"),
        ("phantom-read", "withdraw", 80, OK, "k1", "the other requests rule out"),
    ],
)
def test_the_sentence_says_what_the_blamed_request_did(kind, f, value, completion, key, words):
    assert words in incident(kind, f, value, completion, key=key)


@pytest.mark.parametrize("kind", ["stale-read", "went-back", "lost-own-write"])
def test_an_update_that_was_declined_on_old_data_saw_nothing(kind):
    assert "was turned down because of an old copy" in incident(kind, "withdraw", 80, no="insufficient")


def test_an_answer_that_only_fits_no_order_is_not_called_old():
    read = Operation(1, 0, "us", "balance", "k1", 7, 0, 0, completion=OK, node="n1")
    anomaly = no_order_anomaly(AnomalyKind.STALE_READ, "us0 read 7", replace(read, ended=1))
    assert "the other requests rule out" in describe_incident(BANK, anomaly, read)


def test_an_update_that_some_replicas_have_is_not_called_lost():
    sentence = incident("diverged-write", "deposit", 80, INFO, nodes=("n1", "n2"))
    assert sentence == "The replicas ended up disagreeing about account 1."
    assert "lost data" in incident("diverged-write", "deposit", 80)


@pytest.mark.parametrize(("f", "value"), [("balance", 1), ("deposit", 1), ("withdraw", 1), ("transfer", ("k2", 1))])
def test_every_kind_has_a_sentence_for_every_operation(f, value):
    for kind in ANOMALY_MESSAGES:
        assert "harm." not in incident(kind, f, value)
