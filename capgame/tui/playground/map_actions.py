"""What both playgrounds, simulated and real, offer on the map: clicks that cut and heal, and the menus of actions."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Collection, Sequence
from dataclasses import replace
from functools import partial

from capgame.i18n import as_sentence, tr, tr_lazy
from capgame.moves import VERBS
from capgame.moves.verbs import MoveArgument
from capgame.nemesis.kinds import FAULTS, FaultKind
from capgame.nemesis.runner import ActiveFault
from capgame.playground.quick_faults import (
    EndFaults,
    FaultChange,
    change_for_click,
    describe_change,
    faults_on_node,
    faults_to_start,
    toggle_partition,
)
from capgame.render.actions import INSPECT
from capgame.render.canvas import ClickTarget
from capgame.render.glyphs import ENTER
from capgame.tui.playground.backdrop import Backdrop
from capgame.tui.playground.menu_screen import MenuEntry, MenuScreen
from capgame.tui.preferences.keys import KeyHints, key_for_label
from capgame.tui.shift.input_state import InputMode
from capgame.tui.shift.move_draft import effective_verb
from capgame.tui.shift.screen_state import INSPECT_DRAWER
from capgame.views.shift.view import NodeView

PARTITION_KEY, ALL_ACTIONS_KEY = "H", "A"
MORE_ACTION = (ALL_ACTIONS_KEY, tr_lazy("playground.more"))


class MapActions:
    """`change_faults` carries out a change. `kinds` are the faults that this playground supports."""

    def __init__(
        self, backdrop: Backdrop, kinds: Collection[str], change_faults: Callable[[FaultChange], Awaitable[None]]
    ) -> None:
        self._backdrop, self._kinds, self._change_faults = backdrop, kinds, change_faults
        self._shift, self._state = backdrop.shift, backdrop.state
        self._hovered: ClickTarget | None = None

    @property
    def _active(self) -> list[ActiveFault]:
        return self._shift.live.session.nemesis.active

    @property
    def _is_idle(self) -> bool:
        return self._shift.move_input.state.mode is InputMode.IDLE

    def common_actions(self, *others: tuple[str, str]) -> KeyHints:
        """Return the action bar: the partition, the nodes, `others`, and the key for everything else."""
        view = self._shift.view
        is_cut = any(active.fault.cuts_links for active in self._active)
        if self._state.focused_node:
            nodes = (ENTER, self._state.focused_node)
        else:  # with several products, the digits choose among those
            nodes = ("tab" if view.products else f"1–{min(9, len(view.nodes))}", tr("playground.a-node"))
        return (PARTITION_KEY, tr("playground.heal" if is_cut else "playground.partition")), nodes, *others, MORE_ACTION

    def click(self, target: ClickTarget) -> bool:
        """Cut, heal or open a node's menu, unless a move is being entered. Return whether the click was used."""
        if not self._is_idle:
            return False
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
            elif target[0] == "node":
                tip = tr("playground.click-node", node=target[1])
        self._state.tip = tip
        self._shift.repaint()

    def toggle_partition(self) -> None:
        if change := toggle_partition(self._shift.config.topology, self._active):
            self._apply(change)
        else:
            self._shift.move_input.set_note(tr("playground.nothing-to-cut"), refused=True)

    def open_numbered_node(self, number: int) -> None:
        """Open the menu of the node called n1, n2…, or else of the one in that place."""
        names = [node.name for node in self._shift.view.nodes]
        if f"n{number}" in names:
            self.open_node_menu(f"n{number}")
        elif number <= len(names):
            self.open_node_menu(names[number - 1])

    def open_node_menu(self, name: str) -> None:
        node = next((node for node in self._shift.view.nodes if node.name == name), None)
        if node is not None:
            entries = [
                *self._node_faults(name),
                *self._node_queries(name),
                *self._node_links(name),
                *self._node_moves(node),
            ]
            self.open_menu(name, entries, focus=name)

    def open_all_actions(self, own: KeyHints) -> None:
        """List the playground's `own` keys, every fault and every move. Choosing one presses its key."""
        faults = (FAULTS[kind] for kind in self._kinds)
        verbs = (verb for verb in self._shift.view.verbs if not verb.undoes)
        entries = [
            MenuEntry(tr("sandbox.title")),
            *(self._key_entry(key, label) for key, label in own),
            MenuEntry(tr("playground.heading-faults")),
            *(self._key_entry(spec.key, spec.word, as_sentence(spec.help)) for spec in faults),
            MenuEntry(tr("playground.heading-moves")),
            *(self._key_entry(verb.key, verb.verb, as_sentence(verb.help)) for verb in verbs),
        ]
        self.open_menu(tr("playground.all-actions"), entries)

    def open_menu(self, title: str, entries: Sequence[MenuEntry], *, focus: str = "") -> None:
        self._state.tip = ""
        self._shift.app.push_screen(MenuScreen(title, entries, replace(self._backdrop, focus=focus)))

    def _apply(self, change: FaultChange) -> None:
        self._state.tip = ""
        self._shift.run_before_input(self._change_faults(change))

    def _key_entry(self, key: str, label: str, description: str = "", focus: str = "") -> MenuEntry:
        def press() -> None:
            self._state.focused_node = focus or self._state.focused_node
            self._shift.app.simulate_key(self._shift.game.options.keymap.to_player_key(key_for_label(key)))

        return MenuEntry(label, press, key, description)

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
            entries.append(MenuEntry(label, partial(self._apply, start), FAULTS[start.kind].key, description))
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
        """Return an entry for each of the node's links that is up. Its key is the other end's digit."""
        entries = []
        for peer in (end for link in self._shift.view.links if node in link for end in link if end != node):
            change = change_for_click("link", " | ".join(sorted((node, peer))), self._active)
            if change is not None and not isinstance(change, EndFaults) and FaultKind.CUT in self._kinds:
                key = peer[1] if len(peer) == 2 and peer[0] == "n" else ""
                label, description = tr("playground.link-to", node=peer), tr("playground.link-help")
                entries.append(MenuEntry(label, partial(self._apply, change), key, description))
        return [MenuEntry(tr("playground.heading-links")), *entries] if entries else []

    def _node_moves(self, node: NodeView) -> list[MenuEntry]:
        async def begin(verb: str) -> None:
            await self._shift.move_input.click(("verb", verb))
            await self._shift.move_input.click(("node", node.name))

        verbs = (VERBS[verb.verb] for verb in self._shift.view.verbs if not verb.undoes)
        entries = [
            MenuEntry(shown.name, partial(begin, verb.name), verb.key, as_sentence(shown.help))
            for verb in verbs
            if verb.argument(0) is MoveArgument.NODE and (shown := effective_verb(verb, node.flags))
        ]
        return [MenuEntry(tr("playground.heading-moves")), *entries] if entries else []
