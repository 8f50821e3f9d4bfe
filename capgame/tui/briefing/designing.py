"""What the keys and clicks on the choice page's map do in a level with placement."""

from __future__ import annotations

from capgame.i18n import region_name, tr
from capgame.levels.placement import role_knob_names
from capgame.render.briefing.design_map import LEAD, MACHINE, SELECT, DesignCursor, parse_place
from capgame.tui.briefing.placing import PlacementDraft
from capgame.tui.briefing.planning import MAP_ROW, PlanEditor
from capgame.tui.progress.campaign import Campaign
from capgame.views.briefing.design import DesignView, design_view
from capgame.views.briefing.fault_scenes import FaultScene


class DesignEditor:
    """Passes the placement to the campaign whenever every machine is on the map."""

    def __init__(self, campaign: Campaign, plan: PlanEditor) -> None:
        self._campaign = campaign
        self._level = campaign.level
        self._plan = plan
        assert self._level.placement is not None, "the level must have placement"
        self.draft = PlacementDraft(self._level.placement, campaign.placement)
        self._scene_index: int | None = None

    @property
    def view(self) -> DesignView:
        plan = self._plan
        return design_view(self._level, self.draft.placement, plan.chosen_config, plan.briefing.regions, self._scene)

    @property
    def cursor(self) -> DesignCursor:
        draft, has_focus = self.draft, self._plan.knob_index == MAP_ROW
        return DesignCursor(draft.region, has_focus, draft.donor, draft.problem, sized_for=draft.sized_for)

    @property
    def leader_knob(self) -> str:
        """The selected offer's knob for its first leader; "" if it has none, or no offer is selected."""
        config = self._plan.chosen_config
        return next(iter(role_knob_names(config.strategy)), "") if config else ""

    @property
    def _scene(self) -> FaultScene | None:
        """The selected scene. Another night's forecast may have fewer."""
        scenes = self._plan.chooser.scenes
        if self._scene_index is None or self._scene_index >= len(scenes):
            return None
        return scenes[self._scene_index]

    def edit(self, action: str, place: str = "") -> None:
        """Do what a key or a click target of the map stands for."""
        self._plan.knob_index = MAP_ROW
        self.draft.edit(action, place)
        if action == LEAD:
            self._move_leader()
        if not self.draft.unplaced and self.draft.placement != self._campaign.placement:
            self._commit_placement()

    def move_machine(self, source: str, region: str) -> None:
        """Move the machine at a click target's place to a region. The leader takes its crown along."""
        source_region, index = parse_place(source)
        machines = next(own.machines for own in self.view.regions if own.name == source_region)
        leads = index is not None and index < len(machines) and machines[index].leads
        self.edit(MACHINE, source)
        self.edit(SELECT, region)
        if leads and self.leader_knob and not self.draft.unplaced:
            self._plan.set_knob(self.leader_knob, region)

    def _commit_placement(self) -> None:
        """Keep the leader where the map shows it, even if the offer's own region for it gets a machine again."""
        config = self._plan.chosen_config
        if config is not None and config.design is not None:
            offer = config.offer.name
            self._campaign.set_plan(offer, {**self._campaign.knobs(offer), **config.design.roles})
        self._campaign.place(self.draft.placement)
        self._plan.refresh()

    def _move_leader(self) -> None:
        if not self.leader_knob:
            self.draft.problem = tr("placement.no-leader")
        elif self._plan.config.settings[self.leader_knob] == self.draft.region:
            self.draft.problem = tr("placement.leads-already", region=region_name(self.draft.region))
        elif self.draft.check_complete() and self.draft.check_has_machine():
            self._plan.set_knob(self.leader_knob, self.draft.region)

    def show_next_fault(self, fault_index: int | None = None) -> None:
        """Go to the next scene, and after the last to none. With `fault_index`, only that fault's scenes count."""
        scenes = self._plan.chooser.scenes
        order = [None, *(index for index, scene in enumerate(scenes) if fault_index in (None, scene.index))]
        position = order.index(self._scene_index) if self._scene_index in order else 0
        self._scene_index = order[(position + 1) % len(order)]
        self.draft.problem = ""

    def cancel(self) -> bool:
        """Put the unplaced machines back, or else stop drawing the fault. Return whether there was either to do."""
        if self.draft.unplaced:
            self.draft.restore(self._campaign.placement)
            return True
        had_scene = self._scene is not None
        self._scene_index = None
        return had_scene
