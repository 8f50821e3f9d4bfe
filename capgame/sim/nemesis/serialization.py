"""Converts a `Fault` back to the keys of a level file, which `parser.py` reads as the same fault."""

from __future__ import annotations

from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import FAULTS, OptionKind
from capgame.values.units import format_duration, format_rate, format_share


def fault_to_mapping(fault: Fault) -> dict[str, str | dict[str, str]]:
    keys: dict[str, str | dict[str, str]] = {"at": format_duration(fault.at)}
    if fault.for_us is not None:
        keys["for"] = format_duration(fault.for_us)
    keys[fault.word] = fault.target
    keys |= {name: format_option(fault.word, name, value) for name, value in fault.options}
    if fault.flap is not None:
        keys["flap"] = {"down": format_duration(fault.flap.down_us), "every": format_duration(fault.flap.every_us)}
    if fault.warn_us is not None:
        keys["warn"] = format_duration(fault.warn_us)
    if fault.page_us is not None:
        keys["page"] = format_duration(fault.page_us)
    if fault.unseen_us is not None:
        keys["unseen"] = format_duration(fault.unseen_us)
    if fault.say:
        keys["say"] = fault.say
    return keys


def format_option(word: str, name: str, value: int | str) -> str:
    """Return the value of the option `name` of the fault kind `word` as text with its unit."""
    option = FAULTS[word].option(name)
    assert option is not None, f"{word} has no {name}"
    match option.kind:
        case OptionKind.DURATION | OptionKind.OFFSET:
            return format_duration(int(value))
        case OptionKind.SHARE | OptionKind.DRIFT:
            return format_share(int(value))
        case OptionKind.RATE:
            return format_rate(int(value))
        case OptionKind.FACTOR | OptionKind.CHOICE:
            return str(value)
