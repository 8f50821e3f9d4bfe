"""`capgame faults`: list the faults that a level's script can use, or show one with its options."""

from __future__ import annotations

import argparse

from capgame.cli.arguments import JSON, CliArgument, CliCommand, select_one_or_all
from capgame.cli.output import column_headings, print_json, print_message, print_table
from capgame.i18n import tr, tr_lazy
from capgame.sim.nemesis.descriptions import describe_fault
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import COMMON_KEYS, FAULTS, FLAP_KEYS, FaultOption, FaultSpec

FAULTS_ARGUMENTS = (CliArgument("FAULT", tr_lazy("usage.faults-one"), optional=True), JSON)
FAULTS_EXAMPLES = ("capgame faults cut", "capgame faults --json")


def run_faults(options: argparse.Namespace) -> int:
    chosen = select_one_or_all("fault", options.fault, FAULTS).values()
    if options.json:
        print_json({"common_keys": list(COMMON_KEYS), "faults": [_fault_json(spec) for spec in chosen]})
    elif options.fault:
        for spec in chosen:
            _print_fault(spec)
    else:
        print_table(column_headings("fault", "happens"), [(_example_text(spec), spec.help) for spec in chosen])
        print()
        print_message(tr("cli.faults-next"))
    return 0


def _example_text(spec: FaultSpec) -> str:
    return f"{spec.word}: {spec.example}"


def _fault_json(spec: FaultSpec) -> dict[str, object]:
    return {
        "word": spec.word,
        "target": spec.target.value,
        "help": spec.help,
        "example": _example_text(spec),
        "say": spec.say,
        "options": [_option_json(option) for option in spec.options],
        "needs_one": spec.needs_one,
        "may_flap": spec.may_flap,
        "lasts": spec.lasts,
        "workers": spec.workers,
        "defies": spec.violated_assumption or None,
    }


def _option_json(option: FaultOption) -> dict[str, object]:
    return {
        "name": option.name,
        "takes": option.kind.value,
        "choices": list(option.choices),
        "default": option.default or None,
        "help": option.help,
    }


def _print_fault(spec: FaultSpec) -> None:
    rows = [
        (tr("cli.head-example"), _example_text(spec)),
        (tr("cli.head-target"), tr(f"cli.target-{spec.target.name.lower()}")),
        (tr("cli.head-happens"), spec.help),
    ]
    pager = describe_fault(Fault(0, spec.word, spec.example))
    rows += [(tr("cli.head-pager"), pager), (tr("cli.head-beside"), ", ".join(_allowed_keys(spec)))]
    rows += [(tr("cli.head-defies"), spec.violated_assumption)] if spec.violated_assumption else []
    print_table((spec.word, ""), rows)
    if spec.options:
        print()
        print_table(
            column_headings("option", "values", "does"),
            [(option.name, _option_values_text(option), option.help) for option in spec.options],
        )


def _allowed_keys(spec: FaultSpec) -> list[str]:
    flap = [f"flap: {{{', '.join(FLAP_KEYS)}}}"] if spec.may_flap else []
    return [key for key in COMMON_KEYS if spec.lasts or key != "for"] + flap


def _option_values_text(option: FaultOption) -> str:
    return " | ".join(option.choices) or tr(f"cli.option-{option.kind.name.lower()}")


FAULTS_COMMAND = CliCommand(FAULTS_ARGUMENTS, FAULTS_EXAMPLES, run_faults)
