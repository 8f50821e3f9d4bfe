"""The playground's menus of consistency models, of experiments and of earlier playgrounds."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial

from capgame.i18n import punctuate, tr, tr_prose
from capgame.playground.experiments import TOPICS, own_experiments, shipped_experiments
from capgame.playground.state import PlaygroundState
from capgame.tui.playground.backdrop import Backdrop
from capgame.tui.playground.menu_screen import MenuEntry, MenuScreen
from capgame.values.units import format_clock
from capgame.views.experiment.steps import list_steps
from capgame.views.wording.models import describe_model, model_in_brief

MAX_LISTED_STEPS = 6  # enough to recognise an earlier playground
SHORTCUTS = "123456789"


def model_menu(backdrop: Backdrop, choose: Callable[[str], None]) -> MenuScreen:
    """Return the menu of the models that the workload can be judged by, with the present one highlighted."""
    shift = backdrop.shift
    models = shift.live.session.service.workload.models
    entries = [
        MenuEntry(model_in_brief(model), partial(choose, model), key, punctuate("{}: {}", model, describe_model(model)))
        for key, model in zip(SHORTCUTS, models, strict=False)
    ]
    return MenuScreen(tr("playground.model-title"), entries, backdrop, models.index(shift.view.model))


def try_menu(backdrop: Backdrop, choose: Callable[[str], None]) -> MenuScreen:
    """Return the menu of experiments. `choose` gets a level's text."""
    topics = {topic: shipped_experiments(topic) for topic in TOPICS}
    topics["yours"] = own_experiments(backdrop.shift.game.progress)
    entries, keys = [], iter(SHORTCUTS + "abcdefg")
    for topic, levels in topics.items():
        entries += [MenuEntry(tr(f"experiment.topic-{topic}"))] if levels else []
        entries += (
            MenuEntry(tr_prose(level.title), partial(choose, level.source), next(keys, ""), tr_prose(level.story))
            for level in levels
        )
    return MenuScreen(tr("experiment.try-title"), entries, backdrop)


def drafts_menu(
    backdrop: Backdrop,
    drafts: Sequence[tuple[int, PlaygroundState]],
    choose: Callable[[int, PlaygroundState], None],
    older: Callable[[], None] | None,
) -> MenuScreen:
    """Return the menu of numbered drafts, most recent first. `older` opens the next ones, if there are any."""
    entries = []
    for index, (number, state) in enumerate(drafts):
        level = state.level
        faults = tr("sandbox.faults", count=len(level.faults))
        label = punctuate("{}, {}, {}", level.offers[0].strategy, faults, format_clock(state.at))
        description = tr(
            "playground.draft-help",
            title=tr_prose(level.title),
            workload=level.workload.kind,
            count=len(level.cluster.nodes),
        )
        description = "\n".join([description, *(step.label for step in list_steps(level)[:MAX_LISTED_STEPS])])
        entries.append(MenuEntry(label, partial(choose, number, state), SHORTCUTS[index : index + 1], description))
    if older is not None:
        entries.append(MenuEntry(tr("terminal.older-drafts"), older))
    return MenuScreen(tr("playground.drafts-title"), entries, backdrop)
