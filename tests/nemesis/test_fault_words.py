"""One fault of a script: what it becomes, and everything that is wrong with it at once."""

from __future__ import annotations

import pytest

from capgame.errors import BadInput
from capgame.nemesis.cuts import Topology, parse_cut, parse_link, parse_machines
from capgame.nemesis.fault import Mapped, parse_fault
from capgame.nemesis.sentences import label, sentence
from capgame.nemesis.words import FAULTS, Fault, Flap, OptionKind, Target
from capgame.values.units import parse_instant

LEVEL = Topology({"us": ("n1", "n2"), "eu": ("n3",)}, groups=("us", "eu"))


def problems(mapping: Mapped) -> list[tuple[str, str]]:
    with pytest.raises(BadInput) as refused:
        parse_fault(mapping, LEVEL)
    return [(problem.thing, str(problem)) for problem in refused.value.problems]


def test_the_first_cut() -> None:
    fault = parse_fault({"at": "12s", "for": "30s", "cut": "n3 | n1 n2", "say": "eu is alone."}, LEVEL)
    assert fault == Fault(12_000_000, "cut", "n3 | n1 n2", for_us=30_000_000, say="eu is alone.")
    assert sentence(fault) == "eu is alone."
    assert label(fault) == "cut n3 | n1 n2"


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
def test_every_word_becomes_a_fault(mapping: Mapped, fault: Fault) -> None:
    assert parse_fault(mapping, LEVEL) == fault


def test_everything_wrong_is_said_at_once_with_its_key() -> None:
    found = problems(
        {"at": "1:30", "fro": "3s", "cut": "n3 | n9", "flap": {"down": "6", "evry": "3s"}, "disk": "keep", "warn": "0s"}
    )
    assert [thing for thing, _ in found] == ["fro", "disk", "at", "cut", "flap.evry", "flap", "warn"]
    told = dict(found)
    assert "write 1m30s" in told["at"]
    assert "did you mean for?" in told["fro"]
    assert "column 6" in told["cut"]
    assert "did you mean every?" in told["flap.evry"]


@pytest.mark.parametrize(
    ("mapping", "thing", "told"),
    [
        ({"at": "1s"}, "fault", "it has no fault word"),
        ({"cut": "n3 | n1"}, "fault", "it has no at"),
        ({"at": "1s", "cutt": "n3 | n1"}, "cutt", "did you mean cut?"),
        ({"at": "1s", "cut": "n3 | n1", "crash": "n1"}, "crash", "only fault word"),
        ({"at": "1s", "link": "n1 <-> n3"}, "link", "add one or more of delay, loss"),
        ({"at": "1s", "clock": "n1"}, "clock", "add one or more of jump, skew, drift"),
        ({"at": "1s", "link": "n1 <-> n3", "loss": "0.3"}, "loss", "write 30%"),
        ({"at": "1s", "link": "n1 <-> n3", "bandwidth": "0/s"}, "bandwidth", "a rate above 0/s"),
        ({"at": "1s", "slow": "n1"}, "slow", "add factor"),
        ({"at": "1s", "slow": "n1", "factor": "1"}, "factor", "a whole number from 2 to 1000"),
        ({"at": "1s", "slow": "n1", "factor": "20x"}, "factor", "write for example 20"),
        ({"at": "1s", "clock": "n1", "drift": "-95%"}, "drift", "-80% or more: no clock runs slower"),
        ({"at": "1s", "slow": "holder", "factor": "2"}, "slow", "a node or region (column 1)"),
        ({"at": "1s", "crash": "n1, n2"}, "crash", "column 3: , has no meaning"),
        ({"at": "1s", "load": "n1"}, "load", "add rate"),
        ({"at": "1s", "load": "n1", "rate": "72"}, "rate", "write 72/s"),
        ({"at": "1s", "transfer": "n1 n2"}, "transfer", "one node alone (column 4)"),
        ({"at": "1s", "transfer": "us"}, "transfer", "a node (column 1)"),
        ({"at": "1s", "transfer": "n3", "for": "2s"}, "for", "take it out"),
        ({"at": "1s", "stale-plan": "2s"}, "stale-plan", "earlier than the fault itself, at 1s"),
        ({"at": "1s", "stale-plan": "early"}, "stale-plan", "a time of the shift with its unit"),
        ({"at": "1", "stale-plan": "2s"}, "at", "write 1s"),
        ({"at": "1s", "disk-ful": "n1"}, "disk-ful", "did you mean disk-full or disk?"),
        ({"at": "1s", "crash": "n1", "disk": "lost"}, "disk", "one of keep, lose, wipe"),
        ({"at": "1s", "crash": "n1", "for": "0s"}, "for", "longer than zero"),
        ({"at": "1s", "restart": "n1", "for": "3s"}, "for", "take it out"),
        ({"at": "1s", "crash": "n1", "warn": "2s"}, "warn", "at most `at` before"),
        ({"at": "5s", "crash": "n1", "warn": "2s", "say": "It is n1."}, "say", "take one of them away"),
        ({"at": "1s", "cut": "n3 | n1", "flap": "3s"}, "flap", "write flap: {down: 3s, every: 6s}"),
        ({"at": "1s", "cut": "n3 | n1", "flap": {"down": "6s", "every": "6s"}}, "flap.down", "shorter than every 6s"),
        ({"at": "1s", "crash": "n1", "flap": {"down": "3s", "every": "6s"}}, "flap", "not a key of crash"),
        ({"at": {"x": "1s"}, "crash": "n1"}, "at", "not a text"),
        ({"at": "1s", "cut": {"x": "1s"}}, "cut", "not a text"),
    ],
)
def test_a_bad_fault_names_the_key_and_the_mend(mapping: Mapped, thing: str, told: str) -> None:
    ((named, message),) = problems(mapping)
    assert named == thing
    assert told in message


def test_the_table_is_whole() -> None:
    for word, row in FAULTS.items():
        assert row.word == word
        assert row.help
        assert "{target}" in row.say
        assert "{target}" not in row.symptom
        for option in row.options:
            assert (option.kind is OptionKind.CHOICE) == bool(option.choices)
            assert not option.default or option.default in option.choices


def test_every_example_of_the_table_parses() -> None:
    for row in FAULTS.values():
        match row.target:
            case Target.CUT:
                parse_cut(row.example)
            case Target.LINK:
                parse_link(row.example)
            case Target.MACHINES | Target.NODE:
                parse_machines(row.example, row.word)
            case Target.INSTANT:
                parse_instant(row.example)


def test_the_pager_names_who_it_turned_out_to_be() -> None:
    fault = parse_fault({"at": "1s", "pause": "leader"}, LEVEL)
    assert sentence(fault, "n2") == "n2 is paused."
    assert label(fault, "n2") == "pause n2"
