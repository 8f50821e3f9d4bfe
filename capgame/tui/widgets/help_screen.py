"""The help overlay, and the key tables that it shows for each kind of screen."""

from __future__ import annotations

from capgame.game.config import RunConfig
from capgame.i18n import tr, tr_lazy
from capgame.render.canvas import Canvas
from capgame.render.footer import split_keys
from capgame.render.pages.help import HelpEntry, HelpSection, draw_help_page
from capgame.render.state import RenderState
from capgame.tui.preferences.keys import KeyHints
from capgame.tui.widgets.scrolling_page import ScrollingPageScreen

HELP_SCREEN_NAME = "help"

# In these tables, a row without keys is a heading.
_MOVE_HELP = (
    ("r t z f p x", tr_lazy("keyhelp.move")),
    ("tab", tr_lazy("keyhelp.select")),
    ("↵ esc", tr_lazy("keyhelp.confirm")),
    (":", tr_lazy("keyhelp.type")),
    ("i", tr_lazy("keyhelp.inspect")),
    ("g", tr_lazy("keyhelp.pager")),
)
_FAULT_HELP = (
    ("", tr_lazy("keyhelp.faults")),
    ("H", tr_lazy("playground.key-partition")),
    ("1–9", tr_lazy("playground.help-node")),
    ("A", tr_lazy("playground.key-all")),
    ("C L X …", tr_lazy("keyhelp.quick-fault")),
    ("F", tr_lazy("keyhelp.fault-form")),
)
_REQUEST_HELP = (
    ("R", tr_lazy("keyhelp.request")),
    ("[ ]", tr_lazy("keyhelp.requests")),
)
_CLOCK_HELP = (
    ("", tr_lazy("keyhelp.shift")),
    ("space", tr_lazy("keyhelp.run")),
    ("→", tr_lazy("balance.second-help")),
    (".", tr_lazy("keyhelp.step")),
    ("- +", tr_lazy("keyhelp.speed")),
    ("←", tr_lazy("keyhelp.rewind")),
    *_MOVE_HELP,
)
_GLOBAL_HELP = (
    ("", tr_lazy("keyhelp.anywhere")),
    ("esc q", tr_lazy("keys.back")),
    ("ctrl+p", tr_lazy("keys.find-any-command")),
    ("ctrl+o", tr_lazy("keys.settings-and-keys")),
    ("ctrl+v", tr_lazy("keyhelp.paste")),
    ("ctrl+c", tr_lazy("keys.quit")),
)
GAME_HELP = (
    *_CLOCK_HELP,
    ("j", tr_lazy("keyhelp.skip")),
    ("!", tr_lazy("keyhelp.recall-page")),
    ("*", tr_lazy("keyhelp.details")),
    ("h", tr_lazy("keyhelp.hint")),
    ("backspace", tr_lazy("keyhelp.last-stop")),
    ("ctrl+r", tr_lazy("keyhelp.retry")),
    (tr_lazy("keys.mouse"), tr_lazy("keyhelp.click")),
    ("", tr_lazy("keyhelp.look-back")),
    ("← →", tr_lazy("keyhelp.second")),
    ("[ ]", tr_lazy("keyhelp.event")),
    ("( )", tr_lazy("keyhelp.page")),
    ("{ }", tr_lazy("keyhelp.wrong")),
    ("< >", tr_lazy("keyhelp.your-move")),
    ("↵", tr_lazy("keyhelp.resume")),
    ("", tr_lazy("keyhelp.briefing")),
    ("p", tr_lazy("keyhelp.demo")),
    ("i", tr_lazy("keyhelp.hint")),
    ("w", tr_lazy("keyhelp.watch")),
    ("y", tr_lazy("keyhelp.share-best")),
    ("", tr_lazy("keyhelp.debrief")),
    ("a", tr_lazy("keyhelp.retry")),
    ("s", tr_lazy("keyhelp.retry-same")),
    ("p", tr_lazy("tradeoff.choose-again")),
    ("←", tr_lazy("keys.go-back-into-it")),
    ("o", tr_lazy("case.key")),
    ("i", tr_lazy("whatif.help")),
    ("y", tr_lazy("keyhelp.share")),
    *_GLOBAL_HELP,
)
PLAYGROUND_HELP = (
    ("", tr_lazy("playground.help-strategies")),
    ("N", tr_lazy("playground.key-strategy")),
    ("V", tr_lazy("playground.key-compare")),
    ("M", tr_lazy("playground.key-model")),
    *_FAULT_HELP,
    ("↑ ↓", tr_lazy("keys.choose-a-fault")),
    ("< >", tr_lazy("keyhelp.shift-fault")),
    ("↵", tr_lazy("keyhelp.change-fault")),
    ("del", tr_lazy("keyhelp.remove-fault")),
    ("ctrl+z", tr_lazy("keys.undo-a-change")),
    *_CLOCK_HELP,
    *_REQUEST_HELP,
    ("G", tr_lazy("keyhelp.traffic")),
    ("*", tr_lazy("playground.key-details")),
    ("ctrl+r", tr_lazy("keys.again-from-0-00")),
    (tr_lazy("keys.mouse"), tr_lazy("playground.help-click")),
    ("", tr_lazy("keyhelp.files")),
    ("W", tr_lazy("keyhelp.cluster")),
    ("E", tr_lazy("playground.key-drafts")),
    ("f3", tr_lazy("keyhelp.survivors")),
    ("ctrl+s", tr_lazy("keyhelp.save")),
    ("f5", tr_lazy("keyhelp.play")),
    ("f2", tr_lazy("keyhelp.edit")),
    ("f4", tr_lazy("keyhelp.lint")),
    ("esc", tr_lazy("keys.home-nothing-is-lost")),
    *_GLOBAL_HELP,
)
_SERVER_HELP = (
    ("l", tr_lazy("servers.help-log")),
    ("ctrl+r", tr_lazy("servers.help-again")),
    ("esc", tr_lazy("servers.help-leave")),
)
REAL_SHIFT_HELP = (
    ("", tr_lazy("keyhelp.shift")),
    ("space", tr_lazy("game.start-clock")),
    *_MOVE_HELP,
    ("h", tr_lazy("keyhelp.hint")),
    *_SERVER_HELP,
    *_GLOBAL_HELP,
)
REAL_PLAYGROUND_HELP = (
    *_FAULT_HELP,
    ("", tr_lazy("keyhelp.shift")),
    *_MOVE_HELP,
    *_REQUEST_HELP,
    ("W", tr_lazy("servers.help-cluster")),
    *_SERVER_HELP,
    *_GLOBAL_HELP,
)
_DESKTOP_ONLY_KEYS = ("f2", "f4")  # a browser has no files to edit

HISTORY_HELP = (
    ("{} p n", tr_lazy("keys.previous-next-wrong-answer")),
    ("o", tr_lazy("keys.only-its-operations")),
    ("k , .", tr_lazy("keys.only-one-key-the-others")),
    ("tab", tr_lazy("keys.only-one-node-or-session")),
    ("← →", tr_lazy("keys.other-sessions")),
    ("↑ ↓", tr_lazy("keys.earlier-later")),
    ("- +", tr_lazy("keys.more-fewer-events-per-row")),
    ("home end", tr_lazy("keys.the-beginning-the-end")),
    ("ctrl+o", tr_lazy("keys.settings-and-keys")),
    ("esc", tr_lazy("keys.leave")),
)


def playground_help(*, desktop: bool) -> KeyHints:
    return tuple(row for row in PLAYGROUND_HELP if desktop or row[0] not in _DESKTOP_ONLY_KEYS)


def _level_sections(config: RunConfig, render_state: RenderState) -> list[HelpSection]:
    from capgame.views.preview.help import describe_knobs, describe_verbs

    moves = [
        HelpEntry(
            f"{render_state.key_labels.get(verb.key, verb.key)}  {verb.name} {'◆' * verb.cost} ", description, "you"
        )
        for verb, description in describe_verbs(config)
    ]
    knobs = [HelpEntry(f"{name} ", description, "you") for name, description in describe_knobs(config)]
    sections = (tr("help.moves"), moves), (tr("help.knobs"), knobs)
    return [HelpSection(title, tuple(entries)) for title, entries in sections if entries]


def help_screen(table: KeyHints = GAME_HELP, config: RunConfig | None = None) -> ScrollingPageScreen:
    """Return a help page for a key table. With a `config`, it starts with that run's moves and knobs."""

    def page(width: int, render_state: RenderState) -> Canvas:
        keys = tuple(
            (" ".join("".join(split_keys(key, render_state.key_labels)) for key in str(labels).split()), label)
            for labels, label in table
        )
        return draw_help_page(width, keys, render_state, _level_sections(config, render_state) if config else ())

    return ScrollingPageScreen(HELP_SCREEN_NAME, tr_lazy("game.help"), page)
