"""Replays a week with one thing changed: what the runbook would have cost, and what each improvement saved."""

from __future__ import annotations

from functools import partial
from typing import NamedTuple

from capgame.analyses.reruns.forking import run_on_copy
from capgame.i18n import join_names, join_sentences, tr
from capgame.runtime import gc
from capgame.week.editions import KIT_FIELDS, improvement_effects
from capgame.week.lifecycle import USE_KIT_PREFIX, NightCost, NightResult, Week
from capgame.week.names import day_name
from capgame.week.narration import describe_cost, improvement_name
from capgame.week.night import NightMoves
from capgame.week.troubles import NodeRoles

MIN_NOTICEABLE_DAMAGE = 10  # in unserved requests; a smaller saving is not reported


def replay_to_last_dusk(seed: str, results: tuple[NightResult, ...]) -> Week:
    """Return the week as it was when the last of these nights began."""
    week = Week(seed, fair=False)
    for night in results[:-1]:
        week.begin_night(night.pick)
        week.play(night.moves)
        week.end_night()
    week.begin_night(results[-1].pick)
    return week


@gc.gc_paused()
def runbook_costs(seed: str, results: tuple[NightResult, ...]) -> list[tuple[str, NightCost]]:
    """Return (moves, cost) for each runbook play on the last of these nights, the safe play first."""
    week = replay_to_last_dusk(seed, results)

    def cost_of_play(moves: NightMoves, copy: Week) -> tuple[str, NightCost]:
        copy.play(moves)
        night = copy.end_night()
        return ", ".join(move for _, move in night.moves), night.cost  # only the accepted moves

    return [run_on_copy(week, partial(cost_of_play, moves)) for moves in week.tonight.runbook_scripts]


class ImprovementEffect(NamedTuple):
    """What a morning's choice achieved. `night` is the one that would have suffered most without it, if any."""

    morning: int  # the day on which the choice was made
    pick: str
    night: int | None = None
    cost: NightCost = NightCost(0, 0, 0)
    cost_without: NightCost = NightCost(0, 0, 0)
    saves_night: bool = False  # that night was won and would otherwise have been lost
    other_nights: tuple[int, ...] = ()  # other nights with a noticeable saving
    total_saved: NightCost = NightCost(0, 0, 0)  # summed over all nights
    acted_nights: tuple[int, ...] = ()  # nights on which it acted automatically
    enabled_moves: int = 0  # moves that would have been refused without it

    @property
    def is_noticeable(self) -> bool:
        return self.night is not None or self.total_saved.damage >= MIN_NOTICEABLE_DAMAGE

    @property
    def description(self) -> str:
        morning = day_name(self.morning)
        name = improvement_name(self.pick)
        if self.pick == "monitor":  # better information has no effect in a replay with the same moves
            return tr("week.saved.fog", morning=morning, name=name)
        spared = describe_cost(NightCost(max(0, self.total_saved.uptime), max(0, self.total_saved.truth)))
        if self.night is not None:
            if self.pick in KIT_FIELDS:
                variant = "kit"
            else:
                variant = "night" if self.saves_night else "helped"
            night = day_name(self.night)
            cost = describe_cost(self.cost)
            without = describe_cost(self.cost_without)
            sentence = tr(f"week.saved.{variant}", morning=morning, name=name, night=night, cost=cost, without=without)
            return join_sentences(
                sentence, tr("week.saved.also", nights=_list_days(self.other_nights)) if self.other_nights else ""
            )
        if self.pick in KIT_FIELDS:
            return tr("week.saved.unused", morning=morning, name=name)
        if self.is_noticeable:
            return tr("week.saved.little", morning=morning, name=name, spared=spared)
        if self.acted_nights:
            return tr("week.saved.acted", morning=morning, name=name, nights=_list_days(self.acted_nights))
        if self.enabled_moves:
            return tr("week.saved.moves", morning=morning, name=name, count=self.enabled_moves)
        return tr("week.saved.none", morning=morning, name=name)


def _list_days(days: tuple[int, ...]) -> str:
    return join_names([day_name(day) for day in days])


@gc.gc_paused()
def measure_improvement(seed: str, results: tuple[NightResult, ...], morning: NightResult) -> ImprovementEffect:
    """Replay the week without this morning's choice, keeping each move's delay after its page.

    A kit is compared with the runbook's safe play instead, because without it the player would have made other moves.
    """
    used = next(
        (night for night in results if USE_KIT_PREFIX + morning.pick in [move for _, move in night.moves]), None
    )
    if morning.pick in KIT_FIELDS:
        if used is None:
            return ImprovementEffect(morning.day, morning.pick)
        return ImprovementEffect(
            morning.day, morning.pick, used.day, used.cost, runbook_costs(seed, results[: used.day + 1])[0][1]
        )
    pick = morning.pick
    week = Week(seed, without=morning.day, fair=False)
    effects = []
    enabled = 0
    for night in results:
        week.begin_night(night.pick)
        shift_us = week.tonight.first_page_us - night.first_page_us
        week.play(tuple((at + shift_us, _retarget_move(move, night.aim, week.tonight.aim)) for at, move in night.moves))
        other = week.end_night()
        if night.day >= morning.day:
            effects.append(
                ImprovementEffect(
                    morning.day, pick, night.day, night.cost, other.cost, night.won and not night.is_par(other.cost)
                )
            )
            enabled += len(night.moves) - len(other.moves)
        if week.over:
            break
    noticeable = [effect for effect in effects if _damage_saved(effect) >= MIN_NOTICEABLE_DAMAGE]
    best = max(
        noticeable,
        key=lambda effect: (effect.saves_night, _damage_saved(effect)),
        default=ImprovementEffect(morning.day, pick),
    )
    return best._replace(
        other_nights=tuple(effect.night for effect in noticeable if effect is not best and effect.night is not None),
        total_saved=NightCost(
            *(sum(effect.cost_without[part] - effect.cost[part] for effect in effects) for part in (0, 1))
        ),
        acted_nights=tuple(night.day for night in results if improvement_effects([pick]).intersection(night.helped)),
        enabled_moves=max(0, enabled),
    )


def _retarget_move(move: str, was: NodeRoles, now: NodeRoles) -> str:
    """Rewrite a move to name the machines that have the same roles now that another one is primary."""
    names = dict(zip(was[:6], now[:6], strict=True))
    return " ".join(names.get(word, word) for word in move.split())


def _damage_saved(effect: ImprovementEffect) -> int:
    return effect.cost_without.damage - effect.cost.damage + 100 * (effect.cost_without.split - effect.cost.split)
