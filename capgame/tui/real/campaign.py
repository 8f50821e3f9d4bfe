"""Choosing a backend for a level, and planning a shift on it."""

from __future__ import annotations

from dataclasses import replace

from capgame.game.config import RunConfig, configure_run
from capgame.game.real import BACKENDS, check_supported, choose_offer, find_backend, installed, supported_offers
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.records.progress import Progress, TemporaryProgress
from capgame.strategies.user_strategies import is_built_in
from capgame.tui.progress.campaign import Campaign, KnobValues
from capgame.tui.progress.nights import FixedNightPicker
from capgame.views.briefing.details import BriefingView


class RealCampaign(Campaign):
    """One night of one level, with only the offers, knobs and moves that `backend` supports. Nothing is saved.

    An `offer` that the backend does not support is replaced by one that it does.
    """

    def __init__(self, level: Level, backend: str, progress: Progress, *, offer: str = "", seed: str = "") -> None:
        spec, names = find_backend(backend), supported_offers(level, backend, seed)
        playable = replace(
            level,
            offers=tuple(candidate for candidate in level.offers if candidate.name in names),
            plan_knobs=tuple(knob for knob in level.plan_knobs if knob in spec.knobs),
            moves=spec.offered(level.moves),
        )
        offer = offer if offer in names else choose_offer(level, backend, seed)
        self.backend = backend
        super().__init__(playable, TemporaryProgress(progress), offer=offer)
        self._nights = FixedNightPicker(seed or level.seed)  # another night may have an unsupported fault

    def adopt_knobs(self, offer: str, knobs: KnobValues) -> None:
        """Take over a simulated plan's values for the knobs that can be set here, if it had the selected offer."""
        if offer == self.offer:
            self.set_plan(offer, {name: value for name, value in knobs.items() if name in self.level.plan_knobs})

    @property
    def unlocked(self) -> list[str]:
        return [offer.name for offer in self.level.offers]

    def briefing(self) -> BriefingView:
        view = super().briefing()
        return replace(view, title=tr("servers.title-on", title=view.title, server=self.backend))


def planned_config(campaign: Campaign) -> RunConfig:
    """Return the run that a campaign on real servers has planned. Raises BadInput if a knob's value is unsupported."""
    offer = campaign.offer
    config = configure_run(campaign.level, offer=offer, knobs=campaign.knobs(offer), seed=campaign.current_night)
    check_supported(config, campaign.backend)
    return config


def suggest_backend(run: ScoredRun) -> str:
    """Return an installed backend that can play this night, preferably with the same strategy; empty if none can.

    No server runs a user's own strategy, so "play it on etcd" would be untrue after one.
    """
    if not all(is_built_in(part.strategy) for part in configure_run(run.loaded_level, offer=run.result.offer).parts):
        return ""
    names = sorted(BACKENDS, key=lambda name: BACKENDS[name].strategy != run.result.strategy)
    usable = (name for name in names if installed(name) and supported_offers(run.loaded_level, name, run.result.seed))
    return next(usable, "")
