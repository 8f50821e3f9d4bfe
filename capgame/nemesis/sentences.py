"""A fault in words: for pager and timeline while it holds, and afterwards in the past tense."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from itertools import permutations
from math import ceil
from typing import TYPE_CHECKING, NamedTuple

from capgame.nemesis.cuts import (
    ALL,
    Name,
    OneWay,
    Pair,
    Side,
    Sides,
    Topology,
    asks,
    parse_cut,
    parse_link,
    parse_machines,
    resolve,
    tell_cut,
)
from capgame.nemesis.words import FAULTS, Fault, OptionKind, Target
from capgame.sim.network import Link, Trouble
from capgame.sim.requests import CLIENT, MONITOR
from capgame.values.units import PERCENT_PPM, milliseconds, show_duration, show_ms, show_rate, show_seconds, show_share
from capgame.words import listed, phrase, say, together

if TYPE_CHECKING:
    from capgame.nemesis.script import Active


def sentence(fault: Fault, target: str = "") -> str:
    """What the pager reads; `target` is who it turned out to be, where the script asked for `leader` or `halves`."""
    return fault.say or plainly(fault, target)


def plainly(fault: Fault, target: str = "") -> str:
    """What it is, whatever the level says about it."""
    return phrase("{}.", state(fault, target))


def state(fault: Fault, target: str = "") -> str:
    """The same without a full stop."""
    who, kind = target or fault.target, FAULTS[fault.word].target
    if kind is Target.LINK:
        return say("faults.link-say", target=_road(who))
    names = who.split() if kind is Target.MACHINES else [tell_cut(who) if kind is Target.CUT else who]
    return say(f"faults.{fault.word}-say", target=listed(names), count=len(names))


def cleared(active: Active, *, still_cut: bool = False) -> str:
    """What the pager reads when it is over."""
    word = active.fault.word
    if FAULTS[word].target is Target.MACHINES:
        return say(f"faults.{word}-over", target=listed(active.machines), count=len(active.machines))
    if word == "link":
        return say("faults.link-over-still-cut" if still_cut else "faults.link-over", target=_road(active.target))
    if still_cut:
        return say("faults.cut-over-still-cut")
    cut = parse_cut(active.target)
    return say("faults.cut-over", target=_way(cut)) if isinstance(cut, OneWay | Sides) else say("faults.any-cut-over")


def label(fault: Fault, target: str = "") -> str:
    """What the timeline reads: `n3 cut off`, `n1 down`."""
    who = target or fault.target
    match FAULTS[fault.word].target:
        case Target.CUT:
            return _cut_label(who)
        case Target.LINK:
            return say("faults.link-label", link=tag(fault), road=_road(who))
        case Target.MACHINES:
            who = _named(parse_machines(who, fault.word))
    return say(f"faults.{_kind(fault)}-label", target=who)


def tag(fault: Fault) -> str:
    """The same in a word or two, without whom it befalls."""
    return say(f"faults.{_kind(fault)}-tag")


def _kind(fault: Fault) -> str:
    if fault.word == "link" and fault.option("delay", 0):
        return "delay"
    return "wipe" if fault.option("disk", "") == "wipe" else fault.word


def _cut_label(target: str) -> str:
    match parse_cut(target):
        case Sides((one, other)) if (Name(ALL),) in (one, other):
            return say("faults.alone-label", side=_named(other if one == (Name(ALL),) else one))
        case Sides((one, other)):
            few, many = sorted((one, other), key=len)
            return say("faults.cut-label", side=_named(few), other=_named(many))
        case Sides(sides):
            return say("faults.apart-label", sides=_apart(sides))
        case _:
            return tell_cut(target)


def labels(faults: Sequence[tuple[Fault, str]], topology: Topology) -> list[str]:
    """The `label` of each, with whom it befell. Faults that spoil every link between them, alike and at the same time,
    are one to the player: to name either would clear the links of the other."""
    found = [label(*one) for one in faults]
    alike: dict[tuple[str, int, int | None], dict[int, Sides | OneWay]] = {}
    for place, (fault, target) in enumerate(faults):
        if fault.word == "link" and not asks(links := parse_link(target or fault.target)):
            alike.setdefault((_kind(fault), fault.at, fault.for_us), {})[place] = links
    for (kind, _, _), some in alike.items():
        spoilt = {pair for links in some.values() for pair in resolve(links, topology)} if len(some) > 1 else set()
        if spoilt and spoilt >= {*permutations(topology.nodes, 2)}:
            for place in some:
                found[place] = say(f"faults.every-{kind}-label")
    return found


SEVERED = ("cut-off", "unheard", "deaf", "flapping")  # the worst first


class BadLinks(NamedTuple):
    """Links of one machine that suffer alike, as a clause with figures and one without."""

    said: str
    briefly: str
    reading: tuple[int, str]  # since when it is so, and the figures: a probe that gets the same has no news
    to_customers: bool


def at_node(faults: Sequence[Active], node: str, links: Mapping[Pair, Link]) -> tuple[list[str], list[BadLinks]]:
    """What faults of links are to one machine, in clauses: "nothing from n1 and n2 reaches it". Those of links that are
    cut, and those of links that are only bad; of one that is cut off there is no more to say."""
    found: dict[str, dict[str, None]] = {kind: {} for kind in (*SEVERED, "link")}
    began: dict[str, int] = {}
    for active in faults:
        unheard = [source for source, target in active.pairs if target == node]
        deaf = [target for source, target in active.pairs if source == node]
        for peer in filter(_is_told, unheard + deaf):
            if active.fault.word == "link":
                kind, began[peer] = "link", max(active.began, began.get(peer, 0))
            elif peer in unheard and peer in deaf:
                kind = "flapping" if active.fault.flap else "cut-off"
            else:
                kind = "unheard" if peer in unheard else "deaf"
            found[kind][peer] = None
    peers = {
        kind: [one for target, one in links if target == node and one in some]  # in the cluster's order
        for kind, some in found.items()
    }
    peers |= {kind: [one for one in peers[kind] if one not in found["cut-off"]] for kind in peers if kind != "cut-off"}
    spoilt = _spoilt({peer: (links[node, peer], links[peer, node]) for peer in peers.pop("link")}, began)
    said = {
        kind: say(f"faults.found-{kind}", peers=_ends(some), count=len(some)) for kind, some in peers.items() if some
    }
    if others := _cut_off_alike(faults, node, peers["cut-off"]):
        said["cut-off"] = say("faults.found-so-are", found=said["cut-off"], others=listed(others), count=len(others))
    return [*said.values()], spoilt


def _cut_off_alike(faults: Sequence[Active], node: str, peers: Sequence[str]) -> list[str]:
    """The other machines that a node's own cuts keep from all the same peers: how wide those cuts are."""
    cuts = (active.pairs for active in faults if active.fault.word == "cut" and not active.fault.flap)
    pairs = dict.fromkeys(pair for cut in cuts if any(node in pair for pair in cut) for pair in cut)
    ends = dict.fromkeys(end for end, _ in pairs if end != node and _is_told(end) and not end.startswith(CLIENT))
    return [end for end in ends if peers and all((end, peer) in pairs and (peer, end) in pairs for peer in peers)]


def in_reach(faults: Sequence[Active], node: str) -> bool:
    """Whether no cut stands between a machine and any customers."""
    pairs = (pair for active in faults if active.fault.word == "cut" for pair in active.pairs)
    return not any(node in pair and any(end.startswith(CLIENT) for end in pair) for pair in pairs)


def of_clock(off_us: int, pace: float, skew_us: int, others: Sequence[str]) -> list[str]:
    """The clause about a clock that is wrong. A lease goes by its `pace`, a timestamp by how far off it is.
    `skew_us` is its time server's error, which setting the clock doesn't mend; `others` follow the same server."""
    by = show_seconds(abs(off_us))
    if pace != 1:
        id_ = "console.drifts-ahead" if off_us > 0 else "console.drifts-behind"
        return [say(id_, percent=f"{100 * pace:.5g}", by=by)]
    if skew_us and off_us == skew_us:
        found = say("console.server-ahead" if off_us > 0 else "console.server-behind", by=by)
        return [say("console.same-server", found=found, count=len(others), others=listed(others)) if others else found]
    return [say("console.is-ahead" if off_us > 0 else "console.is-behind", by=by)] if off_us else []


def _spoilt(ways: Mapping[str, tuple[Link, Link]], began: Mapping[str, int]) -> list[BadLinks]:
    """The peers whose links suffer alike, with what a probe measures on its way there and back. Links to customers come
    first, then the newest trouble."""
    alike: dict[Trouble, dict[str, int]] = {}
    for peer, (there, back) in ways.items():
        both = there.trouble.join(back.trouble)
        alike.setdefault(both, {})[peer] = there.one_way_us + back.one_way_us + both.delay_us
    found = []
    for trouble, trips in alike.items():
        id_ = "faults.found-slow-link" if trouble.delay_us else "faults.found-bad-link"
        again = "faults.found-slow-link-again" if trouble.delay_us else "faults.found-bad-link-again"
        peers, figures = _ends([*trips]), _figures(trouble, min(trips.values()), max(trips.values()))
        found.append(
            BadLinks(
                said=say(id_, peers=peers, count=len(trips), figures=figures),
                briefly=say(again, peers=peers, count=len(trips)),
                reading=(max(began[peer] for peer in trips), figures),
                to_customers=any(peer.startswith(CLIENT) for peer in trips),
            )
        )
    return sorted(found, key=lambda links: (links.to_customers, links.reading[0]), reverse=True)


def _figures(trouble: Trouble, least_us: int, most_us: int) -> str:
    least, most = milliseconds(least_us), show_ms(most_us)
    figures = {
        say("faults.figure-trip", time=most if least_us == most_us else f"{least}–{most}"): trouble.delay_us,
        say("faults.figure-loss", percent=ceil(trouble.loss_ppm / PERCENT_PPM)): trouble.loss_ppm,
        say("faults.figure-bandwidth", rate=show_rate(trouble.bandwidth_milli)): trouble.bandwidth_milli,
        say("faults.figure-duplicate"): trouble.duplicate_ppm,
        say("faults.figure-reorder"): trouble.reorder_ppm,
    }
    return listed([figure for figure, is_so in figures.items() if is_so], "")


def _ends(names: Sequence[str]) -> str:
    """Machines first: after "customers in eu" one would be read as another place that has customers."""
    return listed([_endpoint(name) for name in sorted(names, key=lambda name: name.startswith(CLIENT))])


def _is_told(end: str) -> bool:
    return end != "ops" and not end.startswith(MONITOR)


# ── afterwards

SUFFERINGS = ("loss", "delay", "bandwidth", "reorder", "duplicate")  # options of a link; the first that it has is told


def befell(active: Active, called: Sequence[str] = (), tell: Callable[..., str] = say) -> str:
    """What it did, as a clause: "n3 was cut off from n1 and n2"; nothing of one that befell nobody. `called` are other
    names for its machines; `words.begun` tells it at the head of a sentence."""
    fault = active.fault
    match FAULTS[fault.word].target:
        case Target.MACHINES if not active.machines:
            return ""
        case Target.CUT:
            return _cut(active.target, tell)
        case Target.LINK:
            how = next((option for option in SUFFERINGS if fault.option(option, 0)), "suffered")
            return tell(f"faults.messages-{how}", road=_road(active.target))
        case _:
            names = called or active.machines
            return tell(f"faults.{_kind(fault)}-befell", target=listed(names) or active.target, count=len(names))


def _road(target: str) -> str:
    return _way(parse_link(target))


def _way(links: OneWay | Sides) -> str:
    match links:
        case OneWay(source, away):
            return say("faults.from-to", source=_named(source), away=_named(away))
        case Sides(sides):
            return say("faults.between", sides=_apart(sides))


def _cut(target: str, tell: Callable[..., str]) -> str:
    match parse_cut(target):
        case OneWay(source, away):
            return tell("faults.nothing-got", source=_named(source), away=_named(away))
        case Sides((side, other)):
            count = len(side) + (side[0].text == ALL or side[0].text.startswith(CLIENT))
            return tell("faults.cut-off-from", side=_named(side), other=_named(other), count=count)
        case Sides(sides):
            return tell("faults.cut-apart", sides=_apart(sides))
        case _:
            return tell("faults.was-cut", target=target)


def _named(side: Side) -> str:
    return _ends([name.text for name in side])


def _apart(sides: tuple[Side, ...]) -> str:
    *others, last = (together([_endpoint(name.text) for name in side]) for side in sides)
    return say("faults.sides", others=listed(others, ""), last=last) if others else last


def _endpoint(name: str) -> str:
    if name.startswith(CLIENT):
        return say("faults.customers", group=name.removeprefix(CLIENT))
    return say("faults.everybody-else") if name == ALL else name.removeprefix(MONITOR)


# ── A fault as a person would write it in a level: what `fault.py` reads back to the same fault.


def spell(fault: Fault) -> dict[str, str | dict[str, str]]:
    keys: dict[str, str | dict[str, str]] = {"at": show_duration(fault.at)}
    if fault.for_us is not None:
        keys["for"] = show_duration(fault.for_us)
    keys[fault.word] = fault.target
    keys |= {name: spell_option(fault.word, name, value) for name, value in fault.options}
    if fault.flap is not None:
        keys["flap"] = {"down": show_duration(fault.flap.down_us), "every": show_duration(fault.flap.every_us)}
    if fault.warn_us is not None:
        keys["warn"] = show_duration(fault.warn_us)
    if fault.page_us is not None:
        keys["page"] = show_duration(fault.page_us)
    if fault.unseen_us is not None:
        keys["unseen"] = show_duration(fault.unseen_us)
    if fault.say:
        keys["say"] = fault.say
    return keys


def spell_option(word: str, name: str, value: int | str) -> str:
    option = FAULTS[word].option(name)
    assert option is not None, f"{word} has no {name}"
    match option.kind:
        case OptionKind.DURATION | OptionKind.OFFSET:
            return show_duration(int(value))
        case OptionKind.SHARE | OptionKind.DRIFT:
            return show_share(int(value))
        case OptionKind.RATE:
            return show_rate(int(value))
        case OptionKind.FACTOR | OptionKind.CHOICE:
            return str(value)
