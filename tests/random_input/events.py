"""Draws the input of a hasty player, weighted by what the screen offers."""

from collections import defaultdict
from string import ascii_letters

from textual import events
from textual.geometry import Size
from textual.keys import key_to_character

from capgame.sim.moves.validation import complete_command
from capgame.tui.textual_internals.common import character_to_key
from tests.random_input.scenes import share_code

SIZES = (*[(80, 24)] * 5, (120, 40), (120, 40), (100, 32), (160, 24), (80, 60), (79, 23), (12, 3), (1, 1))
QUIT_KEYS = ("ctrl+q", "ctrl+c")
ANYWHERE = (
    *["enter", "down", "right", "tab"] * 3, "escape", "escape", "shift+tab", "up", "left", "pageup", "pagedown", "home",
    "end", "1", "2", "3", "space", "backspace", "delete", "ctrl+o", "ctrl+p", "ctrl+r", "ctrl+v", "ctrl+z", "f1", "f8",
)  # fmt: skip
# Without a slash or a tilde, a typed file name stays in the game's folder.
CHARACTERS = ascii_letters + "0123456789[]{}<>*!?,'\"#&%-.:é中网。\u3000😀"
VALUES = ("2", "21", "2s", "0", "-1", "1.5", "300ms", "1e9", "nan", "50%", "n1", "n1 | n1", "on", "网络中断", "２")
PASTES = ("route eu n1", "\nfreeze n1", "\x1b[31mno\x00", "x" * 900, "[b]x[", "a: [\n\tb", "中文 😀", "")


def key_event(key):
    if len(key) == 1:
        return events.Key(character_to_key(key), key)
    return events.Key(key, " " if key == "space" else key_to_character(key))


def mouse_event(kind, x, y, button=1):
    return kind(None, x, y, 0, 0, button, False, False, False, x, y)


def click_events(x, y, button=1):
    return [mouse_event(kind, x, y, button) for kind in (events.MouseMove, events.MouseDown, events.MouseUp)]


def drag_events(start, end):
    release = [mouse_event(kind, *end) for kind in (events.MouseMove, events.MouseUp)]
    return [mouse_event(events.MouseDown, *start), *release]


def resize_event(app, size):
    app._driver._size = Size(*size)
    return events.Resize(Size(*size), Size(*size))


def draw_events(app, rng):
    """Return one gesture: a key and its repeats, a word, a click, a drag, a turn of the wheel, a paste or a resize."""
    kind = rng.random()
    if kind < 0.015 or (app.size.width < 80 and kind < 0.3):
        return [resize_event(app, rng.choice(SIZES))]
    if kind < 0.03:
        return [events.Paste(rng.choice((*PASTES, share_code(), share_code()[:40])))]
    if kind < 0.17:
        return _draw_mouse(app, rng)
    if kind < 0.173:
        return [key_event(rng.choice(QUIT_KEYS))]
    if kind < 0.23:
        return draw_copying(app, rng)
    return _draw_keys(app, rng)


def draw_copying(app, rng):
    """Select text by a drag or a double click, press keys that may change it or the page, and press ctrl+c."""
    cells = [(rng.randrange(app.size.width), rng.randrange(app.size.height)) for _ in range(30)]
    cells = [cell for cell in cells if "offset" in app.screen.get_style_at(*cell).meta]
    if not (cells and app.screen.ALLOW_SELECT):
        return _draw_keys(app, rng)
    x, y = cells[0]
    end = rng.choice(((abs(x - 3), y), (abs(x - 3), y), cells[-1]))
    selecting = drag_events((x, y), end) if rng.random() < 0.8 else click_events(x, y) + click_events(x, y)
    return [*selecting, *_draw_keys(app, rng)[: rng.randrange(4)], key_event("ctrl+c")]


def draw_planning(app, rng):
    """Plan a move, drag, nudge or remove one, let some happen, or rewind."""
    cells = ((x, y) for y in range(app.size.height)[-6:] for x in range(app.size.width))
    markers = [cell for cell in cells if app.screen.get_style_at(*cell).meta.get("hit", "_")[0] == "planned"]
    if markers and rng.random() < 0.3:
        x, y = rng.choice(markers)
        return drag_events((x, y), (max(0, x + rng.randrange(-9, 9)), y))
    route = ["r", rng.choice("ic"), rng.choice("123"), *["right"] * rng.randrange(1, 4), "enter"]
    edit = [rng.choice(("up", "down")), rng.choice(("delete", "<", ">"))]
    return [
        key_event(key) for key in rng.choice((route, route, edit, edit, ["k"], ["."], ["backspace"], ["backspace"]))
    ]


def _draw_keys(app, rng):
    answers = _prompt_answers(app, rng)
    if answers and rng.random() < 0.6:
        return [key_event(key) for key in rng.choice(answers)]
    by_action = defaultdict(list)  # so that nine digits weigh no more than one letter
    for key, (node, binding, *_) in app.screen.active_bindings.items():
        if node is not app and key not in ("q", "slash", *QUIT_KEYS):
            by_action["digit" if key.isdigit() else binding.action].append(key)
    bound = rng.choice([*by_action.values()] or [ANYWHERE])
    key = rng.choice(rng.choices((bound, ANYWHERE, CHARACTERS), (6, 3, 1))[0])
    return [key_event(key) for _ in range(rng.choice((*[1] * 9, 2, 2, 4)))]


def _prompt_answers(app, rng):
    """Return sequences of keys that suit the open prompt or text field; none if there is neither."""
    move_input = getattr(app.screen, "move_input", None)
    typed = [*rng.sample(VALUES, 3), ["backspace"], ["enter"]]
    if move_input is not None and (draft := move_input.state.draft):
        return typed if draft.accepts_text else [*filter(None, draft.shortcuts.values()), ["enter"], ["enter"]]
    if move_input is not None and app.focused is move_input.line:
        text = move_input.line.value
        return [line[len(text) :] + " " for line in complete_command(text, move_input.line.legal_moves)] or typed
    return [] if app.focused is None else [*typed, ["down"]]


def _draw_mouse(app, rng):
    cells = [(rng.randrange(app.size.width), rng.randrange(app.size.height)) for _ in range(8)]
    x, y = next((cell for cell in cells if app.screen.get_style_at(*cell).meta), cells[0])
    kind = rng.random()
    if kind < 0.2:
        wheel = rng.choice((events.MouseScrollUp, events.MouseScrollDown))
        return [mouse_event(wheel, x, y, 0) for _ in range(3)]
    if kind < 0.3:
        return drag_events((x, y), cells[-1])
    button = rng.choice((1, 1, 1, 1, 2, 3))
    return [event for _ in range(rng.choice((1, 1, 2))) for event in click_events(x, y, button)]
