"""The home screen: the campaign map and the way to every other mode."""

from __future__ import annotations

from textual.binding import Binding

from capgame.i18n import tr, tr_lazy
from capgame.levels.campaign import has_acts, is_main_level
from capgame.levels.level import ON_CALL_CAMPAIGN
from capgame.render.canvas import Canvas, ClickTarget
from capgame.render.home.campaign_map import campaign_columns
from capgame.render.home.focus import Button, button_in_next_row, draw_focus, find_buttons
from capgame.render.home.screen import draw_home, draw_splash
from capgame.render.screen import WIDE_COLUMNS
from capgame.tui.messages import OpenBriefing, OpenEnding
from capgame.tui.preferences.keys import FIXED_KEYS, HELP_KEY, QUIT_KEY, SETTINGS_KEY, KeyHints, key_for_label
from capgame.tui.progress.campaign import Campaign
from capgame.tui.widgets.page_screen import PageScreen, ScreenSize
from capgame.views.home import HomeView, StationView

KEYS = (
    ("↵", tr_lazy("keys.play")),
    ("c", tr_lazy("packs.next-key")),
    ("m", tr_lazy("keys.yours")),
    ("d", tr_lazy("keys.deeds")),
    SETTINGS_KEY,
    HELP_KEY,
    QUIT_KEY,
)
WIDE_KEYS = (KEYS[0], ("↑↓←→", tr_lazy("keys.choose")), *KEYS[1:])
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
    """The campaign map. The arrows reach whatever can be clicked. Posts `OpenBriefing` for the level to play."""

    BINDINGS = [
        Binding("enter,p", "play", tr_lazy("keys.play"), id="home.play"),
        Binding("left,h", "move_sideways(-1)", tr_lazy("keys.previous-act"), id="home.previous"),
        Binding("right,l", "move_sideways(1)", tr_lazy("keys.next-act"), id="home.next"),
        Binding("up,k", "move_vertically(-1)", tr_lazy("keys.previous-level"), id="home.up"),
        Binding("down,j", "move_vertically(1)", tr_lazy("keys.next-level"), id="home.down"),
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
        self._buttons: dict[ClickTarget, Button] = {}  # as last painted
        self._focus: ClickTarget | None = None  # None while it is on the selected level

    def paint(self, size: ScreenSize) -> Canvas:
        play, *others = footer_keys(size[0], self._home.campaign)
        ending = (("e", tr("ending.key")),) if self._has_ending else ()
        enter = play if self._focus is None else (play[0], tr("home.open-key"))
        canvas = draw_home(size, self._home, self.render_state((enter, *ending, *others)))
        self._buttons = {
            (kind, name): button
            for (kind, name), button in find_buttons(canvas).items()
            if kind != "key" or key_for_label(name) not in FIXED_KEYS
        }
        if self._focus in self._buttons:
            draw_focus(canvas, self._buttons[self._focus])
        else:
            self._focus = None
        return canvas

    def retranslate(self) -> None:
        self._select_level(self._campaign.key)

    def _select_level(self, level: str) -> None:
        self._campaign.select_level(level)
        self._home, self._focus = self._campaign.home(), None
        self.repaint()

    def action_play(self) -> None:
        """Open what has the focus. For a locked level, say what unlocks it."""
        if self._focus is not None and self._focus[0] == "key":
            self.app.simulate_key(key_for_label(self._focus[1]))
        elif self._focus is not None:
            self.handle_click(self._focus, 1)
        elif self._home.unlocked_by:
            self.notify(tr("game.locked", locked=self._home.unlocked_by), markup=False)
        else:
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
        return is_main_level(level) and not any(station.is_owed for station in act)

    def action_achievements(self) -> None:
        from capgame.tui.home.achievements_screen import AchievementsScreen

        self.app.push_screen(AchievementsScreen())

    def action_move_vertically(self, delta: int) -> None:
        columns, column, row = self._position()
        if self._focus is None and 0 <= row + delta < len(columns[column]):  # it may be scrolled out of sight
            self._select_level(columns[column][row + delta].id)
        elif start := self._buttons.get(self._focus or ("level", self._campaign.key)):
            self._focus_on(button_in_next_row([*self._buttons.values()], start, delta).target)

    def action_move_sideways(self, delta: int) -> None:
        if self._focus is None:
            columns, column, row = self._position()
            next_column = columns[(column + delta) % len(columns)]
            self._select_level(next_column[min(row, len(next_column) - 1)].id)
        else:
            targets = [target for target in self._buttons if target[0] != "level"]
            self._focus_on(targets[(targets.index(self._focus) + delta) % len(targets)])

    def _position(self) -> tuple[list[list[StationView]], int, int]:
        """Return the map's columns, and the selected level's column and row."""
        columns = campaign_columns(self._home)
        return next(
            (columns, index, row)
            for index, column in enumerate(columns)
            for row, station in enumerate(column)
            if station.is_selected
        )

    def _focus_on(self, target: ClickTarget) -> None:
        if target[0] == "level":
            self._select_level(target[1])
        else:
            self._focus = target
            self.repaint()

    def handle_click(self, target: ClickTarget, clicks: int) -> None:
        """Select a campaign or a level. Open a level on a double click or if it was already selected."""
        kind, name = target
        if kind == "pack":
            self._select_campaign(name)
        if kind not in ("level", "act"):
            return
        was_selected = name == self._campaign.key
        self._select_level(name)
        if was_selected or clicks > 1:
            self.action_play()
