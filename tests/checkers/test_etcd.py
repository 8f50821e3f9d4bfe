"""Reports of etcd's robustness tests: deletes, range reads, guards, leases and revisions."""

from __future__ import annotations

import io
import random

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.read import read_history
from capgame.checkers.models import MODELS
from tests.checkers.etcd_reports import (
    as_text,
    delete,
    in_sequence,
    lease,
    linearizable,
    put,
    read,
    request,
    served,
    simulate,
    txn,
)
from tests.support.quotes import QuotableText, quote


def check(report, model="etcd"):
    return MODELS[model].check(read_history(io.BytesIO(as_text(report).encode()), "h"), CheckBudget())


def verdict(report, model="etcd"):
    return check(report, model).verdict.value


def corrupt(report, rng):
    """Replace one response with what the server would return at another time, or change its revision."""
    op = rng.choice([op for op in report if not op["Output"]["Error"]])
    if rng.random() < 0.6:
        earlier = [it["Input"] for it in report if it is not op and rng.random() < 0.6]
        answer = served(*earlier, op["Input"])[-1]["Output"]
        keep_revision = rng.random() < 0.5 and not answer["Error"]
        op["Output"] = answer | {"Revision": op["Output"]["Revision"]} if keep_revision else answer
    else:
        op["Output"]["Revision"] += 1


@pytest.mark.slow
def test_verdict_matches_brute_force() -> None:
    verdicts = []
    for seed in range(400):
        report = simulate(seed, 9, clients=3, keys=2, failing=0.15)
        start = in_sequence((read("key0"), served(read("key0"))[0]["Output"]))  # pins the first revision
        corrupt(report, random.Random(seed))
        verdicts.append("valid" if linearizable(start + report) else "invalid")
        assert verdict(start + report) == verdicts[-1], seed
    assert min(verdicts.count("valid"), verdicts.count("invalid")) > 100


@pytest.mark.slow
@pytest.mark.parametrize("model", ["etcd", "register"])
def test_a_long_report_with_an_outage_is_valid_until_one_response_is_corrupted(model) -> None:
    report = simulate(1, 1500, clients=8, keys=10, failing=0.01, outages=1)
    assert verdict(report, model) == "valid"
    lists = [op for op in report if op["Input"] == read("key", "kez") and not op["Output"]["Error"]]
    lists[-1]["Output"]["Range"] = lists[-8]["Output"]["Range"]
    result = check(report, model)
    assert [anomaly.operations[0] for anomaly in result.anomalies] == [report.index(lists[-1]) + 1]


GUARD = [{"Key": "a", "ExpectedRevision": 2}]


@pytest.mark.parametrize("model", ["etcd", "register", "cas-register"])
@pytest.mark.parametrize(
    ("requests", "change"),
    [
        ([txn(put("a", "1")), txn(delete("a"))], {"Txn": {"Results": [{"Deleted": 0}]}, "Revision": 2}),
        ([txn(put("a", "1")), read("a", "b")], {"Range": {"KVs": [], "Count": 0}}),
        ([txn(put("a", "1")), txn(put("a", "2"), guards=GUARD)], {"Txn": {"Failure": True}, "Revision": 2}),
        (
            [txn(put("a", "1")), txn(put("a", "2"), guards=GUARD), txn(put("a", "3"), guards=GUARD)],
            {"Txn": {"Failure": False, "Results": [{}]}, "Revision": 4},
        ),
        (
            [txn(put("a", "1"), put("b", "1")), txn(put("a", "2")), read("a", revision=2)],
            {"Range": {"KVs": [{"Key": "a", "Value": {"Value": "2"}, "ModRevision": 3}], "Count": 1}},
        ),
        (
            [lease("Grant", 7), txn(put("a", "1", 7)), lease("Revoke", 7), read("a")],
            {"Range": {"KVs": [{"Key": "a", "Value": {"Value": "1"}, "ModRevision": 2}], "Count": 1}},
        ),
        (
            [txn(put("a", "1"), put("b", "1")), read("a", "\0", limit=1)],
            {"Range": {"KVs": [{"Key": "a", "Value": {"Value": "1"}, "ModRevision": 2}], "Count": 1}},
        ),
    ],
    ids=["delete", "list", "failed guard", "stale guard", "read of the past", "revoked lease", "count"],
)
def test_every_kind_of_response_is_checked(requests, change, model) -> None:
    report = served(*requests)
    if requests[-1]["Range"] and requests[-1]["Range"]["End"] == "\0":
        report[-1]["Output"]["Range"]["Count"] = 2  # the test's server does not know this end
    assert verdict(report, model) == "valid"
    report[-1]["Output"] |= change
    assert check(report, model).anomalies[0].operations[0] == len(report)


def test_a_long_value_matches_its_hash() -> None:
    report = served(txn(put("a", "0123456789012345678901"), delete("b")), read("a"))
    digest = 2166136261
    for byte in b"0123456789012345678901":
        digest = (digest ^ byte) * 16777619 % 2**32
    report[1]["Output"]["Range"]["KVs"][0]["Value"] = {"Hash": digest}
    assert verdict(report) == "valid"
    report[1]["Output"]["Range"]["KVs"][0]["Value"] = {"Hash": digest + 1}
    assert verdict(report) == "invalid"


def test_a_failed_request_may_have_a_return_time_of_minus_one() -> None:
    report = served(txn(put("a", "1")), read("a"))
    report[0] |= {"Output": {"Error": "timeout"}, "Return": -1}
    assert verdict(report) == "valid"


@pytest.mark.parametrize(
    ("asked", "expected"),
    [
        (request("compact", Compact={"Revision": 1}), "valid"),
        (request("defragment", Defragment={}), "valid"),
        (request("moveLeader"), "unknown"),
        (txn(put("a", "2"), guards=[{"Key": "a", "ExpectedValue": "1"}]), "unknown"),
        (txn({"Type": "delete-operation", "Delete": {"Key": "a", "End": "z"}}), "unknown"),
    ],
)
def test_a_request_that_is_not_understood_makes_the_verdict_unknown(asked, expected) -> None:
    report = served(txn(put("a", "1")), read("a"))
    report.append({"ClientId": 1, "Input": asked, "Call": 50, "Output": {"Revision": -1}, "Return": 60})
    assert verdict(report) == expected


DONE, TIMED_OUT = {"Revision": -1, "Compact": {}}, {"Error": "context deadline exceeded"}
REFUSED = {"ClientError": "mvcc: required revision has been compacted"}
PUTS = [txn(put("a", "1")), txn(put("a", "2")), txn(put("b", "3"))]


def compact(revision, answer=DONE):
    return request("compact", Compact={"Revision": revision}), answer


def past(revision, answer=None):
    asked = read("a", revision=revision)
    return asked, answer or served(*PUTS, asked)[-1]["Output"]


@pytest.mark.parametrize(
    ("exchanges", "expected"),
    [
        ([past(2), compact(3), past(2, REFUSED), past(3), compact(3, REFUSED), compact(4)], "valid"),
        ([compact(3, TIMED_OUT), past(2), past(2, REFUSED)], "valid"),
        ([past(2, REFUSED)], "invalid"),
        ([compact(3), past(2)], "invalid"),
        ([compact(3), past(3, REFUSED)], "invalid"),
        ([compact(3), past(0, REFUSED)], "invalid"),
        ([compact(3), compact(3)], "invalid"),
        ([compact(2), compact(3, REFUSED)], "invalid"),
        ([compact(3, TIMED_OUT), past(2, REFUSED), past(2)], "invalid"),
    ],
)
def test_compaction_is_checked(exchanges, expected) -> None:
    report = in_sequence(*((op["Input"], op["Output"]) for op in served(*PUTS)), *exchanges)
    result = check(report)
    charged = [len(report)] if expected == "invalid" else []
    assert (result.verdict.value, [it.operations[0] for it in result.anomalies]) == (expected, charged)


def shown(version, count):
    return {
        "Range": {"KVs": [{"Key": "a", "Value": {"Value": "2"}, "ModRevision": 3, "Version": version}], "Count": count}
    }


@pytest.mark.parametrize(
    ("asked", "change", "kind", "field", "got", "expected"),
    [
        (read("a", "z", limit=1), shown(2, 1), "wrong-response", "Count", 1, 2),
        (read("a"), shown(1, 1), "wrong-response", "KVs[0].Version", 1, 2),
        (txn(delete("a")), {"Txn": {"Results": [{"Deleted": 0}]}}, "wrong-response", "Deleted", 0, 1),
        (txn(put("a", "3")), {"Revision": 9}, "wrong-revision", "Revision", 9, 5),
    ],
)
def test_an_anomaly_names_the_wrong_field_and_its_expected_value(asked, change, kind, field, got, expected) -> None:
    report = served(*PUTS, asked)
    report[-1]["Output"] |= change
    (anomaly,) = check(report).anomalies
    assert anomaly.kind == kind
    assert quote("verdict.etcd-expected", field=field, got=got, expected=expected) in QuotableText(anomaly.sentence)
