"""The `show` key: what the choice page and a running shift display. It changes no run, so it is not hashed."""

from __future__ import annotations

from dataclasses import dataclass, replace
from enum import StrEnum
from typing import Annotated

from capgame.i18n import tr_lazy
from capgame.levels.schema.keys import ConvertedFrom, FileKey
from capgame.levels.schema.value_types import DISTINCT_ITEMS, LineField, SwitchField, as_inline_code, choice_type
from capgame.values.wire import wire


class ScreenDetail(StrEnum):
    """A part of the shift screen that a level with `show` hides unless it lists it."""

    TERMS = "terms"
    LOG = "log"
    KNOBS = "knobs"
    ATTENTION = "attention"
    LOAD = "load"
    PAGER = "pager"
    SCORE = "score"
    CLOCK = "clock"  # timing matters: the key for running to a moment is shown, and no decision is fast-forwarded


# Labels for a workload's numbers, each with the workload kinds that it suits.
WORKLOADS_BY_VALUE_LABEL = {
    **dict.fromkeys(("price", "bid", "stock", "order", "payment", "scan", "hat"), ("register", "config")),
    "likes": ("counter",),
}


VALUE_PLACEHOLDER = "{}"


@wire("KnobSetting", "say values name")
@dataclass(frozen=True, slots=True)
class KnobSetting:
    """How the choice page presents a knob: a sentence with `{}` for its value, and the values to choose from."""

    say: Annotated[
        LineField, FileKey("say", tr_lazy("display.setting-say-key"), example='"Machines may overdraw by ${}"')
    ]
    values: Annotated[
        tuple[LineField, ...],
        *DISTINCT_ITEMS,
        FileKey(
            "values",
            tr_lazy("display.setting-values-key"),
            takes="`[0, 50, 100]`",
            unset=tr_lazy("display.setting-values-unset"),
        ),
    ] = ()
    name: str = ""


def name_settings(settings: dict[str, KnobSetting]) -> tuple[KnobSetting, ...]:
    return tuple(replace(setting, name=str(name)) for name, setting in settings.items())


@wire("Show", "details values settings far_side calm_page")
@dataclass(frozen=True, slots=True)
class DisplaySpec:
    """A simpler shift screen, on which replicas display their data."""

    details: Annotated[
        tuple[Annotated[str, choice_type(map(str, ScreenDetail), tr_lazy("display.a-detail"))], ...],
        *DISTINCT_ITEMS,
        FileKey("details", tr_lazy("display.details-key"), takes=", ".join(map(as_inline_code, ScreenDetail))),
    ] = ()
    values: Annotated[
        tuple[Annotated[str, choice_type(WORKLOADS_BY_VALUE_LABEL, tr_lazy("display.a-value"))], ...],
        *DISTINCT_ITEMS,
        FileKey(
            "values", tr_lazy("display.values-key"), takes=", ".join(map(as_inline_code, WORKLOADS_BY_VALUE_LABEL))
        ),
    ] = ()
    settings: Annotated[
        tuple[KnobSetting, ...],
        ConvertedFrom(dict[str, KnobSetting], name_settings),
        FileKey("settings", tr_lazy("display.settings-key"), takes="`{r: ..., w: ...}`"),
    ] = ()
    far_side: Annotated[SwitchField, FileKey("far-side", tr_lazy("display.far-side-key"))] = True
    calm_page: Annotated[LineField, FileKey("calm-page", tr_lazy("display.calm-page-key"))] = ""

    def setting(self, knob: str) -> KnobSetting | None:
        return next((setting for setting in self.settings if setting.name == knob), None)

    def value_for(self, workload_kind: str) -> str:
        """Return the first of `values` that fits a workload, or an empty string."""
        return next((value for value in self.values if workload_kind in WORKLOADS_BY_VALUE_LABEL[value]), "")
