"""The home screen: the campaign map and the way to every other mode."""

from __future__ import annotations

from textual.app import ComposeResult
from textual.binding import Binding

from capgame.i18n import NO_WORDS, tr, tr_lazy
from capgame.levels.level import MAIN_CAMPAIGN, ON_CALL_CAMPAIGN
from capgame.render.actions import SHARE
from capgame.render.canvas import ClickTarget, Span
from capgame.render.flow import StyledText, flatten, join_styled
from capgame.tui.home.arrows import step_sideways, step_vertically
from capgame.tui.home.level_list import LevelList, line_rows
from capgame.tui.home.level_panel import describe_level, describe_remaining_goals, describe_unwon_strategies
from capgame.tui.home.masthead import campaign_tabs, large_masthead, logo_rows, small_masthead
from capgame.tui.home.modes import Mode, front_modes, mode_rows, other_modes
from capgame.tui.messages import OpenBriefing, OpenEnding
from capgame.tui.preferences.keys import SETTINGS_KEY, KeyHints, bind, key_for_label
from capgame.tui.progress.campaign import Campaign
from capgame.tui.progress.endings import has_ending
from capgame.tui.widgets.scrolling import ScrollArea
from capgame.tui.widgets.text import Text
from capgame.tui.widgets.widget_screen import WidgetScreen
from capgame.views.home import HomeView

ACT_HEADINGS_ROWS = 39  # from this height on, the main line fits with the headings of its acts


class SplashScreen(WidgetScreen, inherit_bindings=False):
    """Shows the game's name while the levels load."""

    BINDINGS = [Binding("q", "app.quit", tr_lazy("keys.quit"), id="opening.quit")]

    def page_title(self) -> StyledText:
        return join_styled("\n", logo_rows(self.game.appearance.ink))

    def compose_body(self) -> ComposeResult:
        yield Text(tr("screens.reading"), classes="muted")


class HomeScreen(WidgetScreen, inherit_bindings=False):
    """A campaign's levels, or in their place the other modes, whose keys work on both pages. Posts `OpenBriefing`.

    The arrows also reach the modes and the key hints below them.
    """

    BINDINGS = [
        Binding("enter,p", "play", tr_lazy("keys.play"), id="home.play"),
        Binding("left,h", "move_sideways(-1)", tr_lazy("home.previous-in-row"), show=False, id="home.previous"),
        Binding("right,l", "move_sideways(1)", tr_lazy("home.next-in-row"), show=False, id="home.next"),
        Binding("up,k", "move_vertically(-1)", tr_lazy("keys.previous-level"), show=False, id="home.up"),
        Binding("down,j", "move_vertically(1)", tr_lazy("keys.next-level"), id="home.down"),
        Binding("tab", "more", tr_lazy("home.more-key"), show=False, id="home.more"),
        Binding("escape", "close_more", tr_lazy("keys.back"), id="home.back"),
        Binding("c", "other_campaign", tr_lazy("home.other-campaign"), show=False, id="home.campaign"),
        Binding("r", "manual", tr_lazy("home.manual-name"), show=False, id="home.manual"),
        Binding("u", "tutorial", tr_lazy("tutorial.name"), show=False, id="home.tutorial"),
        Binding("b", "playground", tr_lazy("keys.playground"), show=False, id="home.build"),
        Binding("o", "puzzles", tr_lazy("keys.the-other-chair"), show=False, id="home.other_chair"),
        Binding("t", "weeks", tr_lazy("keys.a-week-on-call"), show=False, id="home.tonight"),
        Binding("e", "ending", tr_lazy("ending.key"), id="home.ending"),
        Binding("m", "my_levels", tr_lazy("keys.your-levels"), show=False, id="home.own"),
        Binding("d", "achievements", tr_lazy("keys.deeds"), show=False, id="home.deeds"),
        bind(SHARE, "share", "home.share", tooltip=tr_lazy("keyhelp.share-best"), show=False),
        Binding("pageup", "scroll_pages(-1)", tr_lazy("keys.page-up"), show=False, id="home.page_up"),
        Binding("pagedown", "scroll_pages(1)", tr_lazy("keys.page-down"), show=False, id="home.page_down"),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="home.help"),
        Binding("q", "app.quit", tr_lazy("keys.quit"), id="home.quit"),
    ]

    def __init__(self, campaign: Campaign) -> None:
        super().__init__()
        self.use_words(NO_WORDS)
        self._campaign = campaign
        self._home: HomeView = campaign.home()
        self.focused_key = ""  # of the mode or key hint that the arrows have reached; empty while they are on a level
        self._level_list: LevelList | None = None
        self._shows_more = False
        self._more = Text()
        self._level, self._modes = Text(), Text(id="modes", classes="pinned")

    def page_title(self) -> StyledText:
        home = self._home
        masthead = large_masthead(home, self.game.appearance.ink) if self._is_large else small_masthead(home)
        has_own_packs = not all(pack.shipped for pack in self._campaign.packs)
        has_tabs = self._shows_more or has_own_packs or home.campaign != MAIN_CAMPAIGN
        return [masthead, "\n", campaign_tabs(home)] if has_tabs else masthead

    def compose_body(self) -> ComposeResult:
        self._level_list = LevelList(id="levels")
        self._more = Text(id="more")
        self._show()
        yield from (self._more, self._level_list)
        if self._has_won_on_call:
            yield Text(describe_unwon_strategies(self._home), classes="section")

    def compose_pinned(self) -> ComposeResult:
        yield ScrollArea(self._level, id="level", classes="pinned")
        yield self._modes

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        if binding.action == "play" and self.focused_key:
            return "↵", tr("home.open-key")
        if binding.id == "home.down":
            return ("↑↓←→", tr("keys.choose")) if self.is_wide else None
        return super().key_hint(binding)

    def footer_keys(self) -> KeyHints:
        """Also name the app's own keys, which other screens leave to the help. The ending's key takes one's place."""
        keys = super().footer_keys()
        app_keys = [SETTINGS_KEY, ("ctrl+v", tr("keys.paste-a-code"))]
        count = 1 if self._has_ending and not self.is_wide else 2
        return *keys[:-2], *app_keys[:count], *keys[-2:]

    def hint_text(self, key: str, label: str) -> StyledText:
        hint = super().hint_text(key, label)
        if key != self.focused_key:
            return hint
        return [span._replace(fg="background", bg="you") for span in flatten(hint) if isinstance(span, Span)]

    def layout_changed(self) -> None:
        self.repaint()

    def body_resized(self) -> None:
        self._show_levels()

    def retranslate(self) -> None:
        self._home = self._campaign.home()
        self.repaint()

    def repaint(self) -> None:
        self._level_list = None  # until the body has been composed again
        super().repaint()

    def select_level(self, level: str) -> None:
        shown = self._home.campaign
        self._campaign.select_level(level)
        self._home, self.focused_key, self._shows_more = self._campaign.home(), "", False
        if self._home.campaign == shown:
            self._show()
        else:
            self.repaint()

    @property
    def _is_large(self) -> bool:
        return self.is_wide and self.is_tall

    @property
    def _has_spare_rows(self) -> bool:
        return self.app.size.height >= ACT_HEADINGS_ROWS

    @property
    def _has_won_on_call(self) -> bool:
        return self._home.campaign == ON_CALL_CAMPAIGN and all(station.stars for station in self._home.stations)

    def _show(self) -> None:
        """Bring the widgets up to date with the selection."""
        self.set_class(self._shows_more, "-more")
        modes = mode_rows(self._listed_modes, self.focused_key, self.game.appearance.key_labels)
        if self._shows_more:
            self._more.update(join_styled("\n\n", modes))
        else:
            self._show_levels()
            self._level.update(self._describe_level())
            self._modes.update(join_styled("\n", modes))
        self.repaint_frame()

    def _show_levels(self) -> None:
        if self._level_list is None:
            return
        rows = line_rows(self._home, is_wide=self.is_wide, with_acts=self._has_spare_rows)
        self._level_list.show(rows, self._home.stations)

    @property
    def _listed_modes(self) -> list[Mode]:
        return other_modes(self._home) if self._shows_more else front_modes(self._home, is_tall=self.is_tall)

    def _describe_level(self) -> StyledText:
        """A player who has won knows the story, so its rows go to the lesson or to the remaining goals."""
        home, share = self._home, self.hint_text(*SHARE)
        if self._has_won_on_call:
            goals = describe_remaining_goals(home, has_shell=self.game.platform.desktop)
            return [describe_level(home, share_hint=share), "\n", goals]
        paragraphs = (home.story, home.lesson) if self._has_spare_rows else (home.lesson or home.story,)
        return describe_level(home, *paragraphs, share_hint=share)

    def action_play(self) -> None:
        """Open what has the focus. For a locked level, say what unlocks it."""
        if key := self.focused_key:
            self.app.simulate_key(key_for_label(self.game.appearance.key_labels.get(key, key)))
        elif self._home.unlocked_by:
            self.notify(tr("game.locked", locked=self._home.unlocked_by), markup=False)
        else:
            self.post_message(OpenBriefing(self._campaign.key))

    def action_more(self) -> None:
        self._shows_more = not self._shows_more
        self.focused_key = self._listed_modes[0].key if self._shows_more else ""
        self.body.scroll_home(animate=False)
        self._show()

    def action_close_more(self) -> None:
        self.action_more()

    def action_other_campaign(self) -> None:
        self._select_campaign(self._home.next_pack.id)

    def _select_campaign(self, pack: str) -> None:
        self._campaign.select_where_left_off(pack)
        self.select_level(self._campaign.key)

    def action_manual(self) -> None:
        from capgame.tui.home.manual_screen import ManualScreen

        self.app.push_screen(ManualScreen())

    def action_tutorial(self) -> None:
        from capgame.tui.home.tutorial_screen import TutorialScreen, load_tutorial

        async def open_tutorial() -> None:
            self.app.switch_screen(TutorialScreen(await load_tutorial()))

        self.run_before_input(open_tutorial())

    def action_playground(self) -> None:
        from capgame.tui.playground.start import open_new_playground

        self.app.switch_screen(open_new_playground(self.game))

    def action_puzzles(self) -> None:
        from capgame.tui.puzzles.screens import PuzzleListScreen

        self.app.switch_screen(PuzzleListScreen())

    def action_my_levels(self) -> None:
        from capgame.tui.playground.my_levels_screen import MyLevelsScreen

        self.app.switch_screen(MyLevelsScreen(self.game.progress))

    def action_weeks(self) -> None:
        from capgame.tui.week.screens import WeekListScreen

        self.app.switch_screen(WeekListScreen(self.game.progress))

    def action_share(self) -> None:
        from capgame.tui.sharing.screens import share_best_run

        self.run_before_input(share_best_run(self, self._campaign))

    def action_ending(self) -> None:
        self.post_message(OpenEnding())

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        if action == "close_more":
            return self._shows_more
        return self._has_ending if action == "ending" else super().check_action(action, parameters)

    @property
    def _has_ending(self) -> bool:
        return has_ending(self._campaign) and not self._shows_more

    def action_achievements(self) -> None:
        from capgame.tui.home.achievements_screen import AchievementsScreen

        self.app.push_screen(AchievementsScreen())

    def action_move_vertically(self, delta: int) -> None:
        """Move along the main line, and then to the modes."""
        station = None if self.focused_key else step_vertically(self._home, delta)
        if station is None:
            self._move_focus_by(delta)
        else:
            self.select_level(station.id)

    def action_move_sideways(self, delta: int) -> None:
        if self.focused_key:
            self._move_focus_by(delta)
        else:
            self.select_level(step_sideways(self._home, delta).id)

    def _move_focus_by(self, delta: int) -> None:
        """Step through the modes and the key hints, and at either end back to the selected level."""
        hints = (key for key, _ in self.footer_keys() if key[0] not in "↵↑")
        level = () if self._shows_more else ("",)
        keys = [*dict.fromkeys((*level, *(mode.key for mode in self._listed_modes), *hints))]
        position = keys.index(self.focused_key) if self.focused_key in keys else 0
        self.focused_key = keys[(position + delta) % len(keys)]
        self._show()

    def handle_click(self, target: ClickTarget, clicks: int) -> None:
        """Select a campaign or a level. Open a level on a double click or if it was already selected."""
        kind, name = target
        if kind == "pack":
            self._select_campaign(name)
        elif kind == "level":
            was_selected = name == self._campaign.key
            self.select_level(name)
            if was_selected or clicks > 1:
                self.action_play()
