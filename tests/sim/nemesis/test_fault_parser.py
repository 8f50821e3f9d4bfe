"""Parsing one fault of a script, and reporting all its errors at once."""

from __future__ import annotations

import pytest

from capgame.errors import BadInput
from capgame.i18n import tr
from capgame.sim.nemesis.descriptions import fault_label, fault_pager_text
from capgame.sim.nemesis.faults import Fault, Flap
from capgame.sim.nemesis.kinds import FAULTS, OptionKind, TargetKind
from capgame.sim.nemesis.parser import FaultMapping, parse_fault
from capgame.sim.nemesis.partitions.parser import parse_cut, parse_link, parse_machines
from capgame.sim.nemesis.partitions.topology import Topology
from capgame.values.units import parse_instant
from tests.support.quotes import QuotableText, quote

LEVEL = Topology({"us": ("n1", "n2"), "eu": ("n3",)}, groups=("us", "eu"))


def problems(mapping: FaultMapping) -> list[tuple[str, str]]:
    with pytest.raises(BadInput) as refused:
        parse_fault(mapping, LEVEL)
    return [(problem.thing, str(problem)) for problem in refused.value.problems]


def test_cut_is_parsed_with_its_pager_text_and_label() -> None:
    fault = parse_fault({"at": "12s", "for": "30s", "cut": "n3 | n1 n2", "say": "eu is alone."}, LEVEL)
    assert fault == Fault(12_000_000, "cut", "n3 | n1 n2", for_us=30_000_000, say="eu is alone.")
    assert fault_pager_text(fault) == "eu is alone."
    assert fault_label(fault) == tr("faults.cut-label", side="n3", other="n1 and n2")


@pytest.mark.parametrize(
    ("mapping", "fault"),
    [
        (
            {"at": "10s", "for": "48s", "cut": "us | eu", "flap": {"down": "3s", "every": "6s"}, "warn": "4s"},
            Fault(10_000_000, "cut", "us | eu", 48_000_000, flap=Flap(3_000_000, 6_000_000), warn_us=4_000_000),
        ),
        (
            {"at": "0s", "loss": "30%", "link": "n1 <-> n3", "delay": "2s"},
            Fault(0, "link", "n1 <-> n3", options=(("delay", 2_000_000), ("loss", 300_000))),
        ),
        ({"at": "1s", "crash": "n1"}, Fault(1_000_000, "crash", "n1", options=(("disk", "keep"),))),
        ({"at": "1s", "crash": "eu n1", "disk": "wipe"}, Fault(10**6, "crash", "eu n1", options=(("disk", "wipe"),))),
        ({"at": "1s", "restart": "leader"}, Fault(1_000_000, "restart", "leader")),
        ({"at": "1s", "for": "6s", "pause": "primary"}, Fault(1_000_000, "pause", "primary", 6_000_000)),
        ({"at": "1s", "clock": "n2", "jump": "-4s"}, Fault(1_000_000, "clock", "n2", options=(("jump", -4_000_000),))),
        ({"at": "1s", "clock": "n2", "drift": "5%"}, Fault(1_000_000, "clock", "n2", options=(("drift", 50_000),))),
        ({"at": "1s", "clock": "n2", "skew": "-200ms"}, Fault(10**6, "clock", "n2", options=(("skew", -200_000),))),
        ({"at": "1s", "slow": "n2", "factor": "20"}, Fault(1_000_000, "slow", "n2", options=(("factor", 20),))),
        ({"at": "1s", "load": "us", "rate": "72/s"}, Fault(1_000_000, "load", "us", options=(("rate", 72_000),))),
        ({"at": "1s", "for": "2s", "disk-full": "n1 n2"}, Fault(1_000_000, "disk-full", "n1 n2", 2_000_000)),
        ({"at": "1s", "lose-sync": "leader"}, Fault(1_000_000, "lose-sync", "leader")),
        ({"at": "1s", "pause": "holder"}, Fault(1_000_000, "pause", "holder")),
        ({"at": "1s", "crash": "[n1 n3]"}, Fault(1_000_000, "crash", "[n1 n3]", options=(("disk", "keep"),))),
        ({"at": "1s", "transfer": "n3"}, Fault(1_000_000, "transfer", "n3")),
        ({"at": "85s", "stale-plan": "18s"}, Fault(85_000_000, "stale-plan", "18s")),
        ({"at": "1s", "cut": "* c:us -/> primary"}, Fault(1_000_000, "cut", "* c:us -/> primary")),
        (
            {"at": "0s", "link": "n1 -> eu", "bandwidth": "20/s"},
            Fault(0, "link", "n1 -> eu", options=(("bandwidth", 20_000),)),
        ),
    ],
)  # fmt: skip
def test_every_fault_keyword_parses(mapping: FaultMapping, fault: Fault) -> None:
    assert parse_fault(mapping, LEVEL) == fault


def test_all_errors_in_a_fault_are_reported_with_their_keys() -> None:
    found = problems(
        {"at": "1:30", "fro": "3s", "cut": "n3 | n9", "flap": {"down": "6", "evry": "3s"}, "disk": "keep", "warn": "0s"}
    )
    assert [thing for thing, _ in found] == ["fro", "disk", "at", "cut", "flap.evry", "flap", "warn"]
    by_name = dict(found)
    assert quote("moves.write-usage", usage="1m30s") in QuotableText(by_name["at"])
    assert quote("errors.did-you-mean", names="for") in QuotableText(by_name["fro"])
    assert quote("faults.column", column=6) in QuotableText(by_name["cut"])
    assert quote("errors.did-you-mean", names="every") in QuotableText(by_name["flap.evry"])


@pytest.mark.parametrize(
    ("mapping", "thing", "expected"),
    [
        ({"at": "1s"}, "fault", quote("faults.no-word")),
        ({"cut": "n3 | n1"}, "fault", quote("faults.lacks", key="at")),
        ({"at": "1s", "cutt": "n3 | n1"}, "cutt", quote("errors.did-you-mean", names="cut")),
        ({"at": "1s", "cut": "n3 | n1", "crash": "n1"}, "crash", quote("faults.only-word")),
        ({"at": "1s", "link": "n1 <-> n3"}, "link", quote("faults.add-some", names="`delay: 200ms`, `loss: 10%`…")),
        ({"at": "1s", "clock": "n1"}, "clock", quote("faults.add-some", names="`jump: 200ms`, `skew…")),
        ({"at": "1s", "link": "n1 <-> n3", "loss": "0.3"}, "loss", quote("moves.write-usage", usage="30%")),
        ({"at": "1s", "link": "n1 <-> n3", "bandwidth": "0/s"}, "bandwidth", quote("faults.rate")),
        ({"at": "1s", "slow": "n1"}, "slow", quote("faults.add", names="`factor: 4`")),
        ({"at": "1s", "slow": "n1", "factor": "1"}, "factor", quote("faults.factor", factor_max=1000)),
        ({"at": "1s", "slow": "n1", "factor": "20x"}, "factor", quote("moves.for-example", example=20)),
        ({"at": "1s", "clock": "n1", "drift": "-95%"}, "drift", quote("faults.slowest", slowest="-80%")),
        (
            {"at": "1s", "slow": "holder", "factor": "2"},
            "slow",
            quote("faults.column", expected=quote("faults.node-or-region"), column=1),
        ),
        ({"at": "1s", "crash": "n1, n2"}, "crash", quote("faults.column", column=3)),
        ({"at": "1s", "load": "n1"}, "load", quote("faults.add", names="`rate: 50/s`")),
        ({"at": "1s", "load": "n1", "rate": "72"}, "rate", quote("moves.write-usage", usage="72/s")),
        (
            {"at": "1s", "transfer": "n1 n2"},
            "transfer",
            quote("faults.column", expected=quote("faults.one-node"), column=4),
        ),
        ({"at": "1s", "transfer": "us"}, "transfer", quote("faults.column", expected=quote("faults.a-node"), column=1)),
        ({"at": "1s", "transfer": "n3", "for": "2s"}, "for", quote("faults.at-once")),
        ({"at": "1s", "stale-plan": "2s"}, "stale-plan", quote("faults.earlier", at="1s")),
        ({"at": "1s", "stale-plan": "early"}, "stale-plan", quote("values.instant")),
        ({"at": "1", "stale-plan": "2s"}, "at", quote("moves.write-usage", usage="1s")),
        ({"at": "1s", "disk-ful": "n1"}, "disk-ful", quote("errors.did-you-mean", names="disk-full or disk")),
        ({"at": "1s", "crash": "n1", "disk": "lost"}, "disk", quote("faults.one-of", choices="keep, lose, wipe")),
        ({"at": "1s", "crash": "n1", "for": "0s"}, "for", quote("faults.no-time")),
        ({"at": "1s", "restart": "n1", "for": "3s"}, "for", quote("faults.at-once")),
        ({"at": "1s", "crash": "n1", "warn": "2s"}, "warn", quote("faults.warn-advice")),
        ({"at": "5s", "crash": "n1", "warn": "2s", "say": "It is n1."}, "say", quote("faults.take-one")),
        ({"at": "1s", "cut": "n3 | n1", "flap": "3s"}, "flap", quote("faults.flap-advice")),
        (
            {"at": "1s", "cut": "n3 | n1", "flap": {"down": "6s", "every": "6s"}},
            "flap.down",
            quote("faults.shorter", flap="6s"),
        ),
        (
            {"at": "1s", "crash": "n1", "flap": {"down": "3s", "every": "6s"}},
            "flap",
            quote("errors.is-not-at-all", expected=quote("faults.key-of", word="crash")),
        ),
        ({"at": {"x": "1s"}, "crash": "n1"}, "at", quote("errors.is-not-at-all", expected=quote("faults.a-text"))),
        ({"at": "1s", "cut": {"x": "1s"}}, "cut", quote("errors.is-not-at-all", expected=quote("faults.a-text"))),
    ],
)
def test_invalid_fault_names_the_key_and_the_fix(mapping: FaultMapping, thing: str, expected: str) -> None:
    ((named, message),) = problems(mapping)
    assert named == thing
    assert expected in QuotableText(message)


def test_fault_table_rows_are_consistent() -> None:
    for word, row in FAULTS.items():
        assert row.word == word
        assert row.help
        assert "{target}" in row.say
        assert "{target}" not in row.symptom
        for option in row.options:
            assert (option.kind is OptionKind.CHOICE) == bool(option.choices)
            assert not option.default or option.default in option.choices


def test_every_example_in_the_fault_table_parses() -> None:
    for row in FAULTS.values():
        match row.target:
            case TargetKind.CUT:
                parse_cut(row.example)
            case TargetKind.LINK:
                parse_link(row.example)
            case TargetKind.MACHINES | TargetKind.NODE:
                parse_machines(row.example, row.word)
            case TargetKind.INSTANT:
                parse_instant(row.example)


def test_pager_names_the_node_that_a_placeholder_resolved_to() -> None:
    fault = parse_fault({"at": "1s", "pause": "leader"}, LEVEL)
    assert fault_pager_text(fault, "n2") == tr("faults.pause-say", target="n2", count=1) + "."
    assert fault_label(fault, "n2") == tr("faults.pause-label", target="n2")


@pytest.mark.parametrize(
    "cut", ["n1 | *", "* | n1", "n1 | n2 | n3", "n4 -/- [n1 n3]", "* -/> n1", "n1 ~n2~ n3", "c:us | n1", "halves"]
)
def test_cut_label_and_pager_text_contain_no_script_syntax(cut: str) -> None:
    fault = Fault(0, "cut", cut)
    assert not set("|*<>[]~/") & set(fault_label(fault) + fault_pager_text(fault))
    assert "c:" not in fault_label(fault) + fault_pager_text(fault)
