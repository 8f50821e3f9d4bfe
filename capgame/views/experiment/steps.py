"""A level's requests, and the starts and ends of its faults, as one list of steps."""

from __future__ import annotations

from typing import NamedTuple

from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.sections.requests import ManualRequest
from capgame.sim.nemesis.descriptions import fault_label
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import FaultKind
from capgame.sim.nemesis.message_target import parse_message_target
from capgame.views.wording.operation_labels import operation_label
from capgame.views.wording.regions import capitalize_regions


class Step(NamedTuple):
    at: int
    event: ManualRequest | Fault
    position: int  # in the level's requests, or in its faults
    ends: bool = False  # it is the end of the fault
    regions: tuple[str, ...] = ()  # the level's, which a label capitalizes

    @property
    def caption(self) -> str:
        return self.event.say_end if self.ends and isinstance(self.event, Fault) else self.event.say

    @property
    def is_heal(self) -> bool:
        return self.ends and isinstance(self.event, Fault) and self.event.cuts_links

    @property
    def label(self) -> str:
        """`n3: write 1`, `n1 down`, `heal`."""
        event = self.event
        if isinstance(event, ManualRequest):
            return tr("experiment.step-request", node=event.node, request=describe_request(event))
        label = capitalize_regions(fault_label(event), event.target, self.regions)
        if not self.ends:
            return label
        if event.takes_message:
            return tr("experiment.released", message=parse_message_target(event.target).label)
        if event.word in (FaultKind.CRASH, FaultKind.PAUSE):
            return tr("experiment.back", nodes=event.target)
        return tr("experiment.heal") if self.is_heal else tr("playground.would-end", faults=label)


def list_steps(level: Level) -> list[Step]:
    """Return the steps within the shift, in the order in which they happen."""
    faults, regions = list(enumerate(level.faults)), tuple(region.name for region in level.cluster.regions)
    steps = [
        *(
            Step(fault.at + fault.for_us, fault, index, ends=True, regions=regions)
            for index, fault in faults
            if fault.for_us
        ),
        *(Step(fault.at, fault, index, regions=regions) for index, fault in faults),
        *(Step(request.at, request, index) for index, request in enumerate(level.requests)),
    ]
    return sorted((step for step in steps if step.at < level.duration_us), key=lambda step: step.at)


def describe_request(request: ManualRequest) -> str:
    return operation_label(request.operation, request.value)
