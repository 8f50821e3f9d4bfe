"""The menus with which the player reads one message, and loses, holds or repeats it."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from textual.binding import Binding

from capgame.game.message_selection import identify
from capgame.i18n import tr, tr_lazy
from capgame.playground.quick_faults import EndFaults, StartFault, apply_change
from capgame.render.canvas import ClickTarget
from capgame.sim.nemesis.kinds import FaultKind
from capgame.tui.playground.menu_screen import MenuEntry, MenuScreen
from capgame.tui.playground.menus import SHORTCUTS
from capgame.tui.playground.step_adder import StepAdder
from capgame.tui.playground.workshop import Workshop
from capgame.tui.shift.input_state import InputMode
from capgame.views.experiment.activity import Activity, ShownMessage
from capgame.views.experiment.background import background_messages
from capgame.views.experiment.messages import describe_message, message_title
from capgame.views.requests import MESSAGE_KEY

MESSAGE_BINDING = Binding(MESSAGE_KEY, "messages", tr_lazy("experiment.key-message"), id="build.messages")
FAULT_KEYS = {FaultKind.LOSE: "l", FaultKind.HOLD: "h", FaultKind.REPEAT: "d"}
RELEASE_KEY = "g"


class MessageActions:
    """A stopped clock stays stopped, so that several messages can be taken at one instant."""

    def __init__(self, workshop: Workshop, adder: StepAdder) -> None:
        self._workshop, self._adder = workshop, adder
        self._backdrop, self._shift = workshop.backdrop, workshop.backdrop.shift
        self._pressed: ClickTarget | None = None

    def press(self, target: ClickTarget | None) -> None:
        """Note what the mouse button went down on. A message moves on before the button comes up."""
        self._pressed = target

    def click(self, target: ClickTarget | None) -> bool:
        """Open a message's menu, unless a move is being entered. Return whether the click was used."""
        names = [own[1] for own in (self._pressed, target) if own is not None and own[0] == "message"]
        self._pressed = None
        if not names or self._shift.move_input.state.mode is not InputMode.IDLE:
            return False
        self._shift.run_before_input(self.choose(names[0]))
        return True

    async def choose(self, name: str = "") -> None:
        """Let the player pick a message to act on, with a menu if there are several.

        Offer the named message, or else those on the map and, if none is moving, those of the last step.
        """
        live = self._shift.live
        if live.pacer is None:
            self._workshop.set_note(tr("experiment.messages-need-quiet"), refused=True)
            return
        await live.wait_idle()
        activity = live.pacer.activity
        on_map = [*activity.on_map, *background_messages(activity, heartbeats=bool(name))]
        known = list(dict.fromkeys((*on_map, *activity.since_last_step)))
        named = [message for message in known if message.name == name][:1]
        messages = named or (on_map if activity.in_flight else known)
        if not messages:
            self._workshop.set_note(tr("experiment.nothing-to-take"), refused=True)
        elif len(messages) == 1:
            self._open(activity, messages[0])
        else:
            entries = [
                MenuEntry(
                    message_title(activity, message),
                    partial(self._open, activity, message),
                    SHORTCUTS[index : index + 1],
                    describe_message(message),
                )
                for index, message in enumerate(messages)
            ]
            self._show(tr("experiment.which-message"), entries)

    def _open(self, activity: Activity, message: ShownMessage) -> None:
        description = describe_message(message)
        entries = [MenuEntry(*action, description) for action in self._actions(activity, message)]
        leave = MenuEntry(tr("experiment.message-leave"), self._shift.repaint, "", description)
        self._show(message_title(activity, message), [*entries, leave])

    def _actions(self, activity: Activity, message: ShownMessage) -> list[tuple[str, Callable[[], object], str]]:
        def take(change: StartFault, at: int) -> None:
            self._shift.run_before_input(self._take(message, change, at))

        def release(change: EndFaults) -> None:
            self._shift.run_before_input(self._adder.add(change))

        if taken := activity.session.message_faults.taken.get(message.sent):
            if taken.active is None or not message.sent.is_held:
                return []
            return [(tr("experiment.message-release"), partial(release, EndFaults((taken.active,))), RELEASE_KEY)]
        if (identity := identify(activity.service, message.sent)) is None:
            return []
        at, target = identity
        return [
            (tr(f"experiment.message-{kind}"), partial(take, StartFault(kind.value, str(target)), at), key)
            for kind, key in FAULT_KEYS.items()
        ]

    def _show(self, title: str, entries: list[MenuEntry]) -> None:
        self._backdrop.state.tip = ""
        self._shift.app.push_screen(MenuScreen(title, entries, self._backdrop))

    async def _take(self, message: ShownMessage, change: StartFault, at: int) -> None:
        """If the message has already arrived, go back to when it was sent, and play on from there."""
        workshop, sent = self._workshop, message.sent
        was_running = await workshop.pause()
        now = self._shift.live.session.now
        has_arrived = sent.arrives_us <= now
        if not has_arrived and self._adder.extend_run(change, at):
            self._shift.attempt.set_running(was_running)
            workshop.set_note("")
        elif workshop.check_text(text := apply_change(workshop.stage.text, change, at)):
            workshop.plays_on = was_running or has_arrived
            await workshop.apply_text(text, sent.sent_us if has_arrived else now)
