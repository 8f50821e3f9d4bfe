"""The home screen: the campaign map and the way to every other mode."""

from __future__ import annotations

from textual.binding import Binding

from capgame.i18n import tr, tr_lazy
from capgame.levels.campaign import has_acts, is_main_level
from capgame.levels.level import ON_CALL_CAMPAIGN
from capgame.render.canvas import Canvas, ClickTarget
from capgame.render.home.campaign_map import campaign_columns
from capgame.render.home.screen import draw_home, draw_splash
from capgame.render.screen import WIDE_COLUMNS
from capgame.tui.messages import OpenBriefing, OpenEnding
from capgame.tui.preferences.keys import HELP_KEY, QUIT_KEY, SETTINGS_KEY, KeyHints
from capgame.tui.progress.campaign import Campaign
from capgame.tui.widgets.page_screen import PageScreen, ScreenSize
from capgame.views.home import HomeView

KEYS = (
    ("↵", tr_lazy("keys.play")),
    ("c", tr_lazy("packs.next-key")),
    ("m", tr_lazy("keys.yours")),
    ("d", tr_lazy("keys.deeds")),
    SETTINGS_KEY,
    HELP_KEY,
    QUIT_KEY,
)
WIDE_KEYS = (KEYS[0], ("↑↓←→", tr_lazy("keys.level")), *KEYS[1:])
# columns needed to show all keys
ALL_KEYS, ALL_KEYS_WIDTH = (*WIDE_KEYS, ("ctrl+v", tr_lazy("keys.paste-a-code"))), 115


def footer_keys(width: int, campaign: str = ON_CALL_CAMPAIGN) -> KeyHints:
    """Return as many keys as fit. The page of a campaign without acts already lists `c`."""
    keys: KeyHints = KEYS
    if width >= ALL_KEYS_WIDTH:
        keys = ALL_KEYS
    elif width >= WIDE_COLUMNS:
        keys = WIDE_KEYS
    return tuple(key for key in keys if has_acts(campaign) or key[0] != "c")


class SplashScreen(PageScreen, inherit_bindings=False):
    """Shows the game's name while the levels load."""

    BINDINGS = [Binding("q", "app.quit", tr_lazy("keys.quit"), id="opening.quit")]

    def paint(self, size: ScreenSize) -> Canvas:
        return draw_splash(size, self.render_state())


class HomeScreen(PageScreen, inherit_bindings=False):
    """The campaign map. Posts `OpenBriefing` for the level to play."""

    BINDINGS = [
        Binding("enter,p", "play", tr_lazy("keys.play"), id="home.play"),
        Binding("left,h", "select_act(-1)", tr_lazy("keys.previous-act"), id="home.previous"),
        Binding("right,l", "select_act(1)", tr_lazy("keys.next-act"), id="home.next"),
        Binding("up,k", "select_level(-1)", tr_lazy("keys.previous-level"), id="home.up"),
        Binding("down,j", "select_level(1)", tr_lazy("keys.next-level"), id="home.down"),
        Binding("c,tab", "other_campaign", tr_lazy("home.other-campaign"), id="home.campaign"),
        Binding("r", "manual", tr_lazy("home.manual-name"), id="home.manual"),
        Binding("u", "tutorial", tr_lazy("tutorial.name"), id="home.tutorial"),
        Binding("b", "playground", tr_lazy("keys.playground"), id="home.build"),
        Binding("o", "puzzles", tr_lazy("keys.the-other-chair"), id="home.other_chair"),
        Binding("t", "weeks", tr_lazy("keys.a-week-on-call"), id="home.tonight"),
        Binding("m", "my_levels", tr_lazy("keys.your-levels"), id="home.own"),
        Binding("d", "achievements", tr_lazy("keys.deeds"), id="home.deeds"),
        Binding("e", "ending", tr_lazy("ending.key"), id="home.ending"),
        Binding("y", "share", tr_lazy("keys.share-your-best-run"), id="home.share"),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="home.help"),
        Binding("q", "app.quit", tr_lazy("keys.quit"), id="home.quit"),
    ]

    def __init__(self, campaign: Campaign) -> None:
        super().__init__()
        self._campaign = campaign
        self._home: HomeView = campaign.home()

    def paint(self, size: ScreenSize) -> Canvas:
        play, *others = footer_keys(size[0], self._home.campaign)
        ending = (("e", tr("ending.key")),) if self._has_ending else ()
        return draw_home(size, self._home, self.render_state((play, *ending, *others)))

    def retranslate(self) -> None:
        self._select_level(self._campaign.key)

    def _select_level(self, level: str) -> None:
        self._campaign.select_level(level)
        self._home = self._campaign.home()
        self.repaint()

    def action_play(self) -> None:
        """Open the selected level, or say what unlocks it."""
        if self._home.unlocked_by:
            self.notify(tr("game.locked", locked=self._home.unlocked_by), markup=False)
        else:
            # Name the level, because typed-ahead keys may select another.
            self.post_message(OpenBriefing(self._campaign.key))

    def action_other_campaign(self) -> None:
        self._select_campaign(self._home.next_pack.id)

    def _select_campaign(self, pack: str) -> None:
        self._campaign.select_where_left_off(pack)
        self.retranslate()

    def action_manual(self) -> None:
        from capgame.tui.home.manual_screen import ManualScreen

        self.app.push_screen(ManualScreen())

    def action_tutorial(self) -> None:
        from capgame.tui.home.tutorial_screen import TutorialScreen

        self.app.switch_screen(TutorialScreen())

    def action_playground(self) -> None:
        from capgame.tui.playground.start import open_new_playground

        self.app.switch_screen(open_new_playground(self.game))

    def action_puzzles(self) -> None:
        from capgame.tui.attack.screens import PuzzleListScreen

        self.app.switch_screen(PuzzleListScreen())

    def action_my_levels(self) -> None:
        from capgame.tui.playground.my_levels_screen import MyLevelsScreen

        self.app.switch_screen(MyLevelsScreen(self.game.progress))

    def action_weeks(self) -> None:
        from capgame.tui.week.screens import WeekListScreen

        self.app.switch_screen(WeekListScreen(self.game.progress))

    def action_share(self) -> None:
        from capgame.tui.sharing.screens import share_best_run

        share_best_run(self, self._campaign)

    def action_ending(self) -> None:
        self.post_message(OpenEnding())

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        return self._has_ending if action == "ending" else super().check_action(action, parameters)

    @property
    def _has_ending(self) -> bool:
        """Whether the selected level is in an act of the main campaign that is all won."""
        level = self._campaign.level
        act = (station for station in self._home.stations if station.act == level.act)
        return is_main_level(level) and all(station.stars for station in act)

    def action_achievements(self) -> None:
        from capgame.tui.home.achievements_screen import AchievementsScreen

        self.app.push_screen(AchievementsScreen())

    def action_select_level(self, delta: int) -> None:
        """Select the next or previous level across acts."""
        stations = self._home.stations
        current = next(index for index, station in enumerate(stations) if station.is_selected)
        self._select_level(stations[(current + delta) % len(stations)].id)

    def action_select_act(self, delta: int) -> None:
        """Select the level in the same row of the next or previous act."""
        columns = campaign_columns(self._home)
        column, row = next(
            (index, row)
            for index, column in enumerate(columns)
            for row, entry in enumerate(column)
            if entry.is_selected
        )
        next_column = columns[(column + delta) % len(columns)]
        self._select_level(next_column[min(row, len(next_column) - 1)].id)

    def handle_click(self, target: ClickTarget, clicks: int) -> None:
        """Select a campaign or a level. Open a level on a double click or if it was already selected."""
        kind, name = target
        if kind == "pack":
            self._select_campaign(name)
        if kind != "level":
            return
        was_selected = name == self._campaign.key
        self._select_level(name)
        if was_selected or clicks > 1:
            self.action_play()
