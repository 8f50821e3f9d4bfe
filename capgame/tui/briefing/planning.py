"""The player's plan for a level while the briefing is open: an offer for each product, and its knobs."""

from __future__ import annotations

from capgame.game.config import RunConfig, configure_run, find_offer
from capgame.levels.offer_names import offer_names_by_product
from capgame.tui.progress.campaign import Campaign
from capgame.views.briefing.cards import find_matching_offer
from capgame.views.briefing.chooser import ChooserView, ProductChoice, config_for_product
from capgame.views.briefing.details import BriefingView

MAP_ROW = -1  # the `knob_index` at which the arrows select a region of the map


class PlanEditor:
    """Edits the plan, and passes each change to the campaign once every product has an offer.

    `chooser` and `briefing` are views of the current plan.
    """

    def __init__(self, campaign: Campaign) -> None:
        self._campaign, self._level = campaign, campaign.level
        self._picks = (
            offer_names_by_product(find_offer(self._level, campaign.selected_offer)) if campaign.selected_offer else {}
        )
        self.first_row = MAP_ROW if self._level.placement else 0
        self.knob_index = self.first_row  # the selected knob
        self.chooser: ChooserView = campaign.chooser(self._picks)
        self.briefing: BriefingView = campaign.briefing()
        self.config = self._configure()
        self.design = campaign.design
        for product in self.chooser.products:
            if len(product.cards) == 1 and product.selected is None:
                self.choose(product.name, product.cards[0].name)

    @property
    def undecided_product(self) -> int | None:
        """The index of the first product that has no offer yet; None if the plan is complete."""
        return next((index for index, product in enumerate(self.chooser.products) if product.selected is None), None)

    @property
    def chosen_config(self) -> RunConfig | None:
        """`config`, once every product has an offer."""
        return None if self.undecided_product is not None else self.config

    def refresh(self) -> None:
        self.chooser, self.briefing = self._campaign.chooser(self._picks), self._campaign.briefing()
        self.config = self._configure()
        self.design = self._campaign.design
        self.knob_index = max(self.first_row, min(self.knob_index, len(self.briefing.knobs) - 1))

    def _configure(self) -> RunConfig:
        offer = self._campaign.offer
        return configure_run(self._campaign.level, offer=offer, knobs=self._campaign.knobs(offer))

    def prepare_maps(self, product: ProductChoice) -> None:
        """Build the view of each offer ahead of its selection. Its map needs a cluster to be started, and is cached."""
        if self._campaign.level is not self._level:  # another briefing is about to open
            return
        for card in product.cards:
            self._campaign.chooser({**self._picks, product.name: card.name})

    def choose(self, product: str, offer: str) -> None:
        """Select an offer for a product and restore the knob values last used with it."""
        if self._picks.get(product) != offer:
            self.knob_index = self.first_row
        self._picks[product] = offer
        if len(self._picks) == len(self.chooser.products):
            name = find_matching_offer(self._level, self._picks).name
            self._campaign.set_plan(name, self._campaign.knobs(name))
        self.refresh()

    def set_knob(self, knob: str, value: str) -> None:
        offer = self._campaign.offer
        self._campaign.set_plan(offer, {**self._campaign.knobs(offer), knob: value})
        self.refresh()

    def select_knob(self, delta: int) -> None:
        if self.briefing.knobs:
            self.knob_index = (self.knob_index + delta) % len(self.briefing.knobs)

    def step_knob(self, delta: int) -> None:
        """Move the selected knob `delta` steps through its values."""
        if self.briefing.knobs:
            knob = self.briefing.knobs[self.knob_index]
            index = knob.steps.index(knob.value) + delta if knob.value in knob.steps else 0
            self.set_knob(knob.name, knob.steps[max(0, min(len(knob.steps) - 1, index))])

    def offer_config(self, product: int) -> RunConfig:
        """Return the run configuration of a product's selected card, or else of its first."""
        choice = self.chooser.products[product]
        picks = {**self._picks, choice.name: (choice.selected or choice.cards[0]).name}
        return config_for_product(self._level, picks, choice.name, self._campaign.experience)
