"""What both playgrounds, simulated and real, offer on the map: requests, cuts and heals, and the menus of actions."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Collection, Sequence
from dataclasses import replace
from functools import partial

from capgame.errors import BadInput
from capgame.i18n import as_sentence, tr
from capgame.playground.quick_faults import (
    EndFaults,
    change_for_click,
    describe_change,
    faults_on_node,
    faults_to_start,
    toggle_partition,
)
from capgame.playground.quick_requests import button_request
from capgame.playground.step_edits import NewStep
from capgame.render.actions import INSPECT
from capgame.render.canvas import ClickTarget
from capgame.sim.moves import VERBS, Verb
from capgame.sim.moves.verbs import MoveArgument
from capgame.sim.nemesis.kinds import FAULTS, FaultKind
from capgame.sim.nemesis.runner import ActiveFault
from capgame.tui.playground.backdrop import Backdrop
from capgame.tui.playground.menu_screen import MenuEntry, MenuScreen
from capgame.tui.playground.request_keys import ALL_ACTIONS_KEY, TAKEN_KEYS, nodes_by_digit
from capgame.tui.preferences.keys import KeyHints, key_for_label
from capgame.tui.shift.input_state import InputMode
from capgame.tui.shift.move_draft import effective_verb
from capgame.tui.shift.screen_state import INSPECT_DRAWER
from capgame.views.experiment.activity import Activity
from capgame.views.experiment.builder import with_messages, with_requests
from capgame.views.requests import RequestsView
from capgame.views.shift.view import NodeView, ShiftView

PARTITION_KEY = "H"
TIME_OUT_KEY = "T"  # in a node's menu


class MapActions:
    """`add_step` carries out a step, at a time of its choice. `kinds` are the faults that this playground supports."""

    def __init__(
        self, backdrop: Backdrop, kinds: Collection[str], add_step: Callable[[NewStep], Awaitable[None]]
    ) -> None:
        self._backdrop, self._kinds, self._add_step = backdrop, kinds, add_step
        self._shift, self._state = backdrop.shift, backdrop.state
        self._hovered: ClickTarget | None = None

    @property
    def _active(self) -> list[ActiveFault]:
        return self._shift.live.session.nemesis.active

    @property
    def _is_idle(self) -> bool:
        return self._shift.move_input.state.mode is InputMode.IDLE

    @property
    def _requests(self) -> RequestsView:
        assert self._shift.view.requests is not None, "the view must have been decorated"
        return self._shift.view.requests

    def decorate(self, view: ShiftView, is_new: bool, activity: Activity | None = None) -> ShiftView:
        """Add the requests to a view. A move whose key they have taken is offered under the key of the menu."""
        if not is_new and view.requests is not None:
            return with_messages(view, activity) if activity else view
        verbs = tuple(verb._replace(key=ALL_ACTIONS_KEY) if verb.key in TAKEN_KEYS else verb for verb in view.verbs)
        return with_requests(replace(view, verbs=verbs), self._shift.live.session, self._state.chosen_node, activity)

    def send_by_key(self, key: str) -> None:
        if button := next((button for button in self._requests.buttons if button.key == key), None):
            self._send(self._requests.target, button.operation)
        else:
            self._refuse(tr("experiment.no-such-button"))

    def choose_next_node(self, delta: int) -> None:
        """An open inspector follows."""
        names = self._shift.live.session.cluster.members
        self._choose_node(names[(names.index(self._requests.target) + delta) % len(names)])

    def cut(self) -> None:
        if any(active.fault.cuts_links for active in self._active):
            self._refuse(tr("experiment.already-cut"))
        else:
            self.toggle_partition()

    def heal(self) -> None:
        if self._active:
            self._apply(EndFaults(tuple(self._active)))
        else:
            self._refuse(tr("experiment.nothing-to-heal"))

    def _send(self, node: str, operation: str) -> None:
        self._choose_node(node)
        try:
            self._apply(button_request(self._shift.live.session.service, node, operation))
        except BadInput as error:
            self._refuse(str(error))

    def _choose_node(self, name: str) -> None:
        state, is_new = self._state, name != self._requests.target
        state.request_node, state.focused_node = name, name if state.drawer == INSPECT_DRAWER else ""
        if is_new:
            self._shift.repaint()

    def _refuse(self, note: str) -> None:
        self._shift.move_input.set_note(note, refused=True)
        self._shift.repaint()

    def click(self, target: ClickTarget) -> bool:
        """Send, cut, heal or open a menu, unless a move is being entered. Return whether the click was used."""
        if not self._is_idle:
            return False
        if target[0] == "send":
            self._send(*target[1].split())
            return True
        if target[0] == "node":
            self.open_node_menu(target[1])
            return True
        if change := change_for_click(*target, self._active):
            self._apply(change)
        return change is not None

    def hover(self, target: ClickTarget | None) -> None:
        """Say on the command row what a click would do."""
        if target == self._hovered:
            return
        self._hovered, tip = target, ""
        if target is not None and self._is_idle:
            if change := change_for_click(*target, self._active):
                tip = tr("playground.click-to", action=describe_change(change))
            elif target[0] == "message":
                tip = tr("experiment.click-message")
            elif target[0] == "node":
                tip = tr("playground.click-node", node=target[1])
        self._state.tip = tip
        self._shift.repaint()

    def toggle_partition(self) -> None:
        if change := toggle_partition(self._shift.config.topology, self._active):
            self._apply(change)
        else:
            self._refuse(tr("playground.nothing-to-cut"))

    def open_numbered_node(self, number: int) -> None:
        if name := nodes_by_digit(self._shift.view).get(number):
            self.open_node_menu(name)
        else:
            self._refuse(tr("playground.no-such-node", digit=number))

    def open_node_menu(self, name: str) -> None:
        node = next((node for node in self._shift.view.nodes if node.name == name), None)
        if node is not None:
            self._choose_node(name)
            entries = [
                *self._node_requests(name),
                *self._node_faults(name),
                *self._node_queries(name),
                *self._node_links(name),
                *self._other_nodes(name),
                *self._node_moves(node),
            ]
            self.open_menu(name, entries, focus=name)

    def open_all_actions(self, own: KeyHints) -> None:
        """List the playground's `own` keys, every fault and every move."""
        faults = (FAULTS[kind] for kind in self._kinds)
        verbs = (verb for verb in self._shift.view.verbs if not verb.undoes)
        entries = [
            MenuEntry(tr("sandbox.title")),
            *(self._key_entry(key, label) for key, label in own),
            MenuEntry(tr("playground.heading-faults")),
            *(self._key_entry(spec.key, spec.word, as_sentence(spec.help)) for spec in faults if spec.key),
            MenuEntry(tr("playground.heading-moves")),
            *(self._move_entry(VERBS[verb.verb]) for verb in verbs),
        ]
        self.open_menu(tr("playground.all-actions"), entries)

    def open_menu(self, title: str, entries: Sequence[MenuEntry], *, focus: str = "") -> None:
        self._state.tip = ""
        self._shift.repaint()  # while the clock runs, the nodes are a few frames behind the messages
        self._shift.app.push_screen(MenuScreen(title, entries, replace(self._backdrop, focus=focus)))

    def _apply(self, change: NewStep) -> None:
        self._state.tip = ""
        self._shift.run_before_input(self._add_step(change))

    def _key_entry(self, key: str, label: str, description: str = "", focus: str = "") -> MenuEntry:
        def press() -> None:
            self._state.focused_node = focus or self._state.focused_node
            self._shift.app.simulate_key(self._shift.game.options.keymap.to_player_key(key_for_label(key)))

        return MenuEntry(label, press, key, description)

    def _move_entry(self, verb: Verb, node: NodeView | None = None) -> MenuEntry:
        async def begin() -> None:
            await self._shift.move_input.click(("verb", verb.name))
            if node is not None:
                await self._shift.move_input.click(("node", node.name))

        shown = effective_verb(verb, node.flags) if node else verb
        return MenuEntry(shown.name, begin, "" if verb.key in TAKEN_KEYS else verb.key, as_sentence(shown.help))

    def _node_requests(self, node: str) -> list[MenuEntry]:
        buttons = self._requests.buttons if self._requests.nodes[node].takes_requests else ()
        description = tr("experiment.send-help", node=node)
        return [MenuEntry(own.label, partial(self._send, node, own.operation), own.key, description) for own in buttons]

    def _node_faults(self, node: str) -> list[MenuEntry]:
        endings = [EndFaults((active,)) for active in faults_on_node(node, self._active)]
        entries = [
            MenuEntry(
                describe_change(change),
                partial(self._apply, change),
                "" if index else PARTITION_KEY,
                tr("playground.end-help"),
            )
            for index, change in enumerate(endings)
        ]
        for start in faults_to_start(node, self._active, self._kinds):
            label, description = (tr(f"playground.node-{start.kind}{suffix}") for suffix in ("", "-help"))
            key = TIME_OUT_KEY if start.kind == FaultKind.TIME_OUT else FAULTS[start.kind].key
            entries.append(MenuEntry(label, partial(self._apply, start), key, description))
        return [*entries, self._key_entry("F", tr("playground.node-fault"), tr("playground.node-fault-help"), node)]

    def _node_queries(self, node: str) -> list[MenuEntry]:
        def inspect() -> None:
            self._state.focused_node, self._state.drawer = node, INSPECT_DRAWER
            self._shift.repaint()

        return [
            self._key_entry("R", tr("playground.node-request"), tr("playground.node-request-help"), node),
            MenuEntry(tr("playground.node-inspect"), inspect, INSPECT.key, tr("playground.node-inspect-help")),
        ]

    def _node_links(self, node: str) -> list[MenuEntry]:
        """Return an entry for each of the node's links that is up."""
        entries = []
        for peer in (end for link in self._shift.view.links if node in link for end in link if end != node):
            change = change_for_click("link", " | ".join(sorted((node, peer))), self._active)
            if change is not None and not isinstance(change, EndFaults) and FaultKind.CUT in self._kinds:
                label, description = tr("playground.link-to", node=peer), tr("playground.link-help")
                entries.append(MenuEntry(label, partial(self._apply, change), "", description))
        return [MenuEntry(tr("playground.heading-links")), *entries] if entries else []

    def _other_nodes(self, node: str) -> list[MenuEntry]:
        """A digit does what it does on the map, so a wrong one is easily corrected."""
        entries = [
            MenuEntry(other, partial(self.open_node_menu, other), str(number))
            for number, other in nodes_by_digit(self._shift.view).items()
            if other != node
        ]
        return [MenuEntry(tr("playground.heading-nodes")), *entries] if entries else []

    def _node_moves(self, node: NodeView) -> list[MenuEntry]:
        verbs = (VERBS[verb.verb] for verb in self._shift.view.verbs if not verb.undoes)
        entries = [self._move_entry(verb, node) for verb in verbs if verb.argument(0) is MoveArgument.NODE]
        return [MenuEntry(tr("playground.heading-moves")), *entries] if entries else []
