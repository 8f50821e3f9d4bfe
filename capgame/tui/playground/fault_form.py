"""The playground's form for a fault: its kind, target, start, duration and options."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import combinations
from typing import Any

from capgame.errors import BadInput
from capgame.i18n import as_sentence, punctuate, tr, tr_lazy
from capgame.levels.loader import load_text
from capgame.levels.schema.vocabulary import DISPLAY_KEYS
from capgame.playground.cleanup import describe_first_problem
from capgame.playground.fault_list import RawKeys, add_fault, raw_faults, replace_fault
from capgame.render.canvas import ClickTarget
from capgame.sim.nemesis.kinds import FAULTS, FaultOption, FaultSpec, OptionKind, TargetKind
from capgame.sim.nemesis.message_target import CLIENT
from capgame.sim.nemesis.partitions.topology import HOLDER, Topology
from capgame.sim.nemesis.serialization import format_option
from capgame.tui.engine.live_run import LiveRun
from capgame.tui.playground.form import FormRow
from capgame.tui.playground.target_text import describe_target
from capgame.tui.shift.screen import ShiftScreen
from capgame.values.units import SECOND_US, TENTH_US, format_duration

NO, TO_THE_END, FLAP_SEPARATOR = tr_lazy("sandbox.no"), tr_lazy("sandbox.to-the-end"), " every "
DURATION_CHOICES = ("1s", "2s", "5s", "10s", "20s", "30s", TO_THE_END)
FLAP_CHOICES = (NO, "1s every 2s", "1s every 4s", "2s every 5s", "5s every 10s")
PRESERVED_KEYS = (*DISPLAY_KEYS, "warn", "page", "unseen")  # the form has no rows for these and leaves them unchanged
DEFAULT_START_US = 10 * SECOND_US  # the default start once the night is over
OPTION_STEP_COUNT = 6  # number of preset values per option


class FaultForm:
    """Adds a fault to the level's `text`, or changes the fault at `index`.

    `leader_role` is the script's word for the node in charge, or empty. `focus` is the focused node. `locks` says
    whether a lock holder can be targeted.
    """

    submit_label = tr_lazy("sandbox.do-it")

    def __init__(
        self, text: str, topology: Topology, now: str, *, leader_role: str, focus: str = "", locks: bool = False,
        index: int | None = None,
    ) -> None:  # fmt: skip
        self.title = tr("sandbox.fault") if index is None else tr("sandbox.change-fault")
        self._text, self._topology, self._now, self._fault_index = text, topology, now, index
        self._leader_role, self._focus, self._locks = leader_role, focus, locks

    def rows(self, answers: Mapping[str, str]) -> tuple[FormRow, ...]:
        spec = FAULTS[answers.get("fault", "cut")]
        targets = tuple(dict.fromkeys(self._targets(spec)))
        rows = [
            FormRow(
                "fault",
                as_sentence(spec.help),
                spec.word,
                tuple(FAULTS),
                choices_only=True,
            )
        ]
        label = tr(f"forms.where-{spec.target.name.lower()}")
        meaning = describe_target(spec.target, answers.get("where", targets[0]), self._topology)
        rows.append(FormRow("where", TARGET_HELP[spec.target], targets[0], targets, label=label, note=meaning))
        rows.append(FormRow("at", tr("sandbox.at-help"), self._now, label=tr("forms.starts-at")))
        if spec.lasts:
            rows.append(FormRow("for", tr("sandbox.for-help"), "10s", DURATION_CHOICES))
        rows += [_option_row(spec, option, first=not index) for index, option in enumerate(spec.options)]
        if spec.may_flap:
            rows.append(FormRow("flaps", tr("sandbox.flaps-help"), NO, FLAP_CHOICES))
        rows.append(FormRow("say", tr("sandbox.say-help"), "", placeholder=tr("forms.automatic")))
        return tuple(rows)

    def _targets(self, spec: FaultSpec) -> Iterator[str]:
        """Yield possible targets: first the focused node, then the lock holder and the leader, then the rest."""
        nodes, regions = self._topology.nodes, tuple(self._topology.regions)
        holder = HOLDER if self._locks and spec.workers else ""
        first = tuple(filter(None, (self._focus, holder, self._leader_role)))
        match spec.target:
            case TargetKind.CUT:
                yield from (f"{source} | *" for source in (*(first or nodes[-1:]), *nodes))
                yield from (f"{source} | {other}" for source, other in combinations(regions, 2))
                yield from (f"* -/> {source}" for source in nodes)
                yield from ("halves", "majority") if len(nodes) > 2 else ()
            case TargetKind.LINK:
                yield from (f"{source} <-> {other}" for source, other in combinations(regions, 2))
                yield from (f"{source} <-> {other}" for source, other in combinations(nodes, 2))
                yield from (f"{source} -> {other}" for source in nodes for other in nodes if source != other)
            case TargetKind.MACHINES:
                yield from (*first, *nodes, *regions)
            case TargetKind.NODE:
                yield from (*filter(nodes.__contains__, first), *reversed(nodes))
            case TargetKind.INSTANT:
                yield from ("0s", "5s", "10s", "20s")
            case TargetKind.MESSAGE:
                for node in (*filter(nodes.__contains__, first), *nodes):
                    yield from (f"answer {node} -> {CLIENT}", f"request {CLIENT} -> {node}")
                    for peer in (peer for peer in nodes if peer != node):
                        yield from (f"copy {node} -> {peer}", f"ack {peer} -> {node}")

    def reset_dependents(self, answers: dict[str, str], name: str) -> dict[str, str]:
        """When the fault's kind changes, drop its target and options."""
        return {
            row_name: text
            for row_name, text in answers.items()
            if name != "fault" or row_name in ("fault", "at", "for", "say")
        }

    def answer_for_click(self, answers: Mapping[str, str], target: ClickTarget) -> tuple[str, str] | None:
        """Treat a click on a node or region as the target, and one on the timeline as the start time."""
        kind, name = target
        if kind == "second":
            return "at", f"{name}s"
        if kind not in ("node", "region"):
            return None
        match FAULTS[answers["fault"]].target:
            case TargetKind.CUT:
                others = [region for region in self._topology.regions if region != name]
                return "where", f"{name} | {'*' if kind == 'node' else ' '.join(others) or '*'}"
            case TargetKind.MACHINES | TargetKind.NODE:
                return "where", name
        return None

    def validate(self, answers: Mapping[str, str]) -> str:
        try:
            load_text(self.updated_text(answers), "playground")
        except BadInput as error:
            return describe_first_problem(error)
        return ""

    def updated_text(self, answers: Mapping[str, str]) -> str:
        """Return the level's text with this fault."""
        fault = _fault_entry(answers)
        if self._fault_index is None:
            return add_fault(self._text, fault)
        old_entry = raw_faults(self._text)[self._fault_index]
        kept = {key: old_entry[key] for key in PRESERVED_KEYS if key in old_entry}
        return replace_fault(self._text, self._fault_index, {**fault, **kept})


def next_fault_time(live: LiveRun, *, was_paused: bool = False) -> int:
    """Return the instant just after the current time, or one early in the night if that is over.

    With traffic it is a round time, unless the player had paused the night and means the state on screen.
    """
    if live.over:
        return min(DEFAULT_START_US, live.session.duration // 2)
    if live.pacer is not None:
        return live.pacer.time_for_action()
    if was_paused and live.session.now:
        return live.session.now + 1
    return (live.session.now // TENTH_US + 1) * TENTH_US


def fault_form(
    shift: ShiftScreen, text: str, focus: str, index: int | None = None, *, was_paused: bool = False
) -> FaultForm:
    """Return the form that adds a fault to the level's `text`, or edits the one at `index`."""
    session = shift.live.session
    strategy = session.service.config.strategy
    leader_role = ""
    if not strategy.leaderless:
        leader_role = "primary" if strategy.has_primary() else "leader"
    locks = bool(session.level.cluster.resource)
    return FaultForm(
        text,
        session.config.topology,
        format_duration(next_fault_time(shift.live, was_paused=was_paused)),
        leader_role=leader_role,
        focus=focus,
        locks=locks,
        index=index,
    )


TARGET_HELP = {
    TargetKind.CUT: tr_lazy("sandbox.cut-help"),
    TargetKind.LINK: tr_lazy("sandbox.link-help"),
    TargetKind.MACHINES: tr_lazy("sandbox.machines-help"),
    TargetKind.NODE: tr_lazy("sandbox.node-help"),
    TargetKind.INSTANT: tr_lazy("sandbox.instant-help"),
    TargetKind.MESSAGE: tr_lazy("sandbox.message-help"),
}


def _option_row(spec: FaultSpec, option: FaultOption, *, first: bool) -> FormRow:
    """Return an option's row. If the fault needs an option to have any effect, the first gets a strong default."""
    if option.kind is OptionKind.CHOICE:
        return FormRow(option.name, punctuate("{}.", option.help), option.default, option.choices, choices_only=True)
    low, high, unit = option.range or (1, 10, 1)
    between = [low + (high - low) * step // (OPTION_STEP_COUNT - 1) for step in range(OPTION_STEP_COUNT)]
    steps = tuple(format_option(spec.word, option.name, value * unit) for value in between if value)
    default = steps[-2] if first and spec.needs_one else NO
    return FormRow(option.name, punctuate("{}.", option.help), default, (NO, *steps))


def _fault_entry(answers: Mapping[str, str]) -> RawKeys:
    """Convert the form's answers to a fault's entry in a level file."""
    keys: dict[str, Any] = {"at": answers["at"].strip()}
    if answers.get("for", TO_THE_END) != TO_THE_END:
        keys["for"] = answers["for"].strip()
    spec = FAULTS[answers["fault"]]
    keys[spec.word] = answers["where"].strip()
    for option in spec.options:
        if answers[option.name] not in (NO, option.default):
            keys[option.name] = answers[option.name].strip()
    if answers.get("flaps", NO) != NO:
        down, _, every = answers["flaps"].partition(FLAP_SEPARATOR)
        keys["flap"] = {"down": down.strip(), "every": every.strip()}
    if answers["say"].strip():
        keys["say"] = answers["say"].strip()
    return keys


def answers_for_fault(fault: RawKeys) -> dict[str, str]:
    """Convert a fault's entry in a level file to answers, omitting keys that the form has no row for."""
    spec = next(FAULTS[key] for key in fault if key in FAULTS)
    where = fault[spec.word]  # machines may be given as a list
    answers = {
        "fault": spec.word,
        "where": " ".join(where) if isinstance(where, list) else str(where),
        "at": str(fault["at"]),
        "say": str(fault.get("say", "")),
    }
    if spec.lasts:
        answers["for"] = str(fault["for"]) if "for" in fault else TO_THE_END  # `str` would translate it
    answers |= {option.name: str(fault.get(option.name, option.default or "")) or NO for option in spec.options}
    if flap := fault.get("flap"):
        answers["flaps"] = f"{flap['down']}{FLAP_SEPARATOR}{flap['every']}"
    return answers
