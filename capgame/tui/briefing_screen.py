"""BRIEFING: what the level gives, and the plan: which strategy, with which knobs.

What is drawn is always the view of the plan as it is now; `Planning` changes it.
"""

from __future__ import annotations

from dataclasses import replace

from textual.binding import Binding

from capgame.draw.briefing import (
    PLAN,
    STORY,
    BriefingLook,
    draw_briefing,
    draw_paper,
    in_pages,
    paper_page,
    story_rows_above,
)
from capgame.draw.canvas import Canvas, Meta
from capgame.draw.page import rows_above
from capgame.game.setting import Setting, choose, find_offer
from capgame.telling.briefing_view import BriefingView
from capgame.tui.campaign import Campaign
from capgame.tui.events import GoHome, Play
from capgame.tui.game_screen import PageScreen, Size
from capgame.tui.settings import BACK_KEY, HELP_KEY, HOME_KEY, Keys
from capgame.words import later, say

LAST: Keys = (("w", later("keys.watch-hands-off")), HELP_KEY, HOME_KEY)
LAST_SHORT: Keys = (("w", later("keys.watch")), HOME_KEY)
PAPER: Keys = (("p", later("keys.back-to-the-plan")), ("b", later("keys.break-it-in-the-playground")), BACK_KEY)


class BriefingScreen(PageScreen, inherit_bindings=False):
    """The briefing of the campaign's level. Posts `Play` with the plan, or `GoHome`."""

    BINDINGS = [
        Binding("enter", "start", later("keys.start"), id="plan.start"),
        *(Binding(str(n), f"offer({n})", later("game.strategy-n", n=n), id=f"plan.offer{n}") for n in range(1, 10)),
        Binding("up,k", "mark(-1)", later("keys.previous-knob"), id="plan.up"),
        Binding("down,j", "mark(1)", later("keys.next-knob"), id="plan.down"),
        Binding("left,h", "turn(-1)", later("keys.turn-down"), id="plan.left"),
        Binding("right,l", "turn(1)", later("keys.turn-up"), id="plan.right"),
        Binding("tab,shift+tab", "page", later("keys.story-or-plan"), id="plan.page"),
        Binding("s", "same", later("keys.the-same-night-again"), id="plan.same"),
        Binding("p", "paper", later("keys.how-the-strategy-works"), id="plan.paper"),
        Binding("b", "build", later("keys.break-it-in-the-playground"), id="plan.build"),
        Binding("i", "hint", later("keys.hint"), id="plan.hint"),
        Binding("w", "watch", later("keys.watch-it-left-alone"), id="plan.watch"),
        Binding("y", "share", later("keys.share-your-best-run"), id="plan.share"),
        Binding("question_mark", "app.help", later("keys.help"), id="plan.help"),
        Binding("escape", "back", later("keys.home"), id="plan.back"),
    ]

    def __init__(self, campaign: Campaign) -> None:
        super().__init__()
        self._campaign = campaign
        self._state = BriefingLook()
        self._reading = False  # the paper
        self._top = 0  # the first row that is shown of it, or of the story
        self._level = campaign.level.id
        self._plan = Planning(campaign)

    def on_mount(self) -> None:
        """Whoever typed on while this was opened may have marked another level at home."""
        self._campaign.choose(self._level)

    @property
    def about(self) -> Setting:
        return choose(self._campaign.level, offer=self._campaign.offer)

    def retell(self) -> None:
        self._plan.brief = self._campaign.briefing()
        self.repaint()

    def paint(self, size: Size) -> Canvas:
        look = self.look(self._keys())
        if self._reading:
            return draw_paper(size, self._plan.brief.paper, look, self._top)
        return draw_briefing(size, self._plan.brief, look, replace(self._state, knob=self._plan.marked, top=self._top))

    def _keys(self) -> Keys:
        """What is bound just now, and means something."""
        if self._reading:
            return (("↑↓", say("keys.scroll")), *PAPER) if self._rows_above else PAPER
        pages, brief = in_pages(*self.size), self._plan.brief
        start = (("↵", say("keys.start") if pages else say("game.start-shift")),)
        page = (("tab", say("screens.story") if self._state.page == PLAN else say("screens.plan")),) if pages else ()
        many = len(brief.offers)
        offers = (("1 2" if many == 2 else f"1–{many}", say("keys.strategy")),) if many > 1 else ()
        knobs = (("↑↓ ←→", later("keys.knobs")),) if brief.knobs else ()
        hints = (("i", say("game.hints", count=len(brief.hints))),) if brief.hints else ()
        same = (
            (("s", say("game.same-night") if pages else say("game.night-again", last=brief.last)),)
            if brief.last
            else ()
        )
        return (*start, *same, *page, *offers, *knobs, *hints, *(LAST_SHORT if pages else LAST))

    @property
    def _rows_above(self) -> int:
        """The last row from which the paper or the story may be shown."""
        size, brief = (self.size.width, self.size.height), self._plan.brief
        if self._reading:
            return rows_above(size, paper_page(size[0], brief.paper, self.look()))
        return story_rows_above(size, brief, self.look()) if self._on_story else 0

    def _show(self, page: int) -> None:
        self._state = replace(self._state, page=page)
        self.repaint()

    # ── keys

    def action_start(self) -> None:
        self.post_message(Play(self._campaign.offer))

    def action_same(self) -> None:
        """Take the shift on the night of the last try, which holds no surprise any more."""
        if self._plan.brief.last:
            self.post_message(Play(self._campaign.offer, seed=self._plan.brief.last))

    def action_watch(self) -> None:
        self.post_message(Play(self._campaign.offer, watch=True))

    def action_share(self) -> None:
        from capgame.tui.code_screen import share_best

        share_best(self, self._campaign)

    def action_offer(self, number: int) -> None:
        if number <= len(self._plan.brief.offers):
            self._plan.choose(self._plan.brief.offers[number - 1].name)
            self._top = 0
            self._show(PLAN)

    def action_mark(self, by: int) -> None:
        """Up and down in the plan. The paper scrolls; so does a story that is too long, and else the page is turned."""
        top = max(0, min(self._top + by, self._rows_above))
        if self._reading or (self._on_story and top != self._top):
            self._top = top
            self.repaint()
            return
        if not self._on_story:
            self._plan.mark(by)
        self._show(PLAN)

    def action_turn(self, by: int) -> None:
        """What is marked to its next value. From the story as above."""
        if not self._on_story:
            self._plan.turn(by)
        self._show(PLAN)

    @property
    def _on_story(self) -> bool:
        """Whether the plan is out of sight."""
        return in_pages(*self.size) and self._state.page == STORY

    def action_page(self) -> None:
        """Turn the page, where there are two."""
        self._show(STORY if self._state.page == PLAN else PLAN)

    def action_paper(self) -> None:
        self._reading, self._top = not self._reading, 0
        self.repaint()

    def action_build(self) -> None:
        """From the page about a strategy: its smallest cluster, to be broken and mended."""
        if self._reading:
            from capgame.tui.playground_screen import smallest

            strategy = find_offer(self._campaign.level, self._campaign.offer).strategy
            self.app.switch_screen(smallest(self.game, strategy))

    def action_hint(self) -> None:
        self._reading = False
        self._state = replace(self._state, hints=min(self._state.hints + 1, max(1, len(self._plan.brief.hints))))
        self.repaint()

    def action_back(self) -> None:
        if self._reading:
            self.action_paper()
        else:
            self.post_message(GoHome())

    def on_hit(self, hit: Meta, clicks: int) -> None:
        """A card is chosen, twice it is played; a value is set; a page is turned to."""
        kind, name = hit
        if kind == "offer":
            self._plan.choose(name)
            self._show(PLAN)
            if clicks > 1:
                self.action_start()
        elif kind in {"knob", "step"}:
            place, _, value = name.partition(":")
            self._plan.marked = int(place)
            if value:
                self._plan.set(self._plan.brief.knobs[int(place)].name, value)
            self._show(PLAN)
        elif kind == "page":
            self._show(int(name))


# ── The plan of a level while it is changed: which strategy, with which knobs.


class Planning:
    """The campaign remembers every change at once; `brief` is always the view of that."""

    def __init__(self, campaign: Campaign) -> None:
        self._campaign = campaign
        self.brief: BriefingView = campaign.briefing()
        self.marked = 0  # the place of a knob

    def choose(self, offer: str) -> None:
        """With its knobs as they were left."""
        self._keep(offer, {})

    def set(self, knob: str, value: str) -> None:
        self._keep(self._campaign.offer, {knob: value})

    def mark(self, by: int) -> None:
        """Another knob; where the plan opens none, another strategy."""
        if self.brief.knobs:
            self.marked = (self.marked + by) % len(self.brief.knobs)
        else:
            self._turn_offer(by)

    def turn(self, by: int) -> None:
        """The marked knob's next value; where the plan opens none, another strategy."""
        if self.brief.knobs:
            knob = self.brief.knobs[self.marked]
            place = knob.steps.index(knob.value) + by if knob.value in knob.steps else 0
            self.set(knob.name, knob.steps[max(0, min(len(knob.steps) - 1, place))])
        else:
            self._turn_offer(by)

    def _turn_offer(self, by: int) -> None:
        offers = list(dict.fromkeys([*self._campaign.unlocked, self._campaign.offer]))
        self.choose(offers[(offers.index(self._campaign.offer) + by) % len(offers)])

    def _keep(self, offer: str, changed: dict[str, str]) -> None:
        self._campaign.plan(offer, {**self._campaign.knobs(offer), **changed})
        self.brief = self._campaign.briefing()
        self.marked = max(0, min(self.marked, len(self.brief.knobs) - 1))
