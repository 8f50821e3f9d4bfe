"""The screen of `capgame test`: a recording, shown while its run goes on in another process, or afterwards.

It knows the run only from that file, and acts on it only by orders through a pipe. Whoever goes back in time while the
run is on holds it, programs and all.
"""

from __future__ import annotations

import asyncio
import json
import os
import select
from bisect import bisect
from contextlib import suppress
from pathlib import Path

from textual.binding import Binding

from capgame import nodes
from capgame.draw.canvas import Canvas, Ink, Meta
from capgame.draw.nodes import PAGES, Scene, draw_help, draw_nodes
from capgame.draw.sequence import STEPS_US
from capgame.levels.catalogue import find
from capgame.nodes import Playback, Recording, Report
from capgame.records.progress import Progress, saves_folder
from capgame.tui.campaign import FIRST
from capgame.tui.game import CapgameApp
from capgame.tui.game_screen import HELP, LongPageScreen, PageScreen, Size
from capgame.tui.settings import HELP_KEY, Keys, options_of
from capgame.tui.terminal import crashed, heard
from capgame.words import later, say

WIDE = 110
BEHIND_US = 300_000  # at most, behind a run that is recorded tick by tick


class Runner:
    """The process that runs a test: a pipe for its orders, and one that it closes when it ends."""

    def __init__(self, orders: int, complaints: int) -> None:
        self._orders, self._complaints = orders, complaints

    def order(self, kind: str, *named: str) -> None:
        with suppress(BrokenPipeError):  # it has just ended
            os.write(self._orders, json.dumps([kind, named]).encode() + b"\n")

    def has_ended(self, wait_s: float = 0) -> bool:
        return bool(select.select([self._complaints], [], [], wait_s)[0])


def watch(path: Path, runner: Runner, *, saves: str | None, ink: str) -> Report | None:
    """Until the player leaves, or there is nothing to look into. The report, if the run got so far."""
    while not (ended := runner.has_ended(0.01)) and not path.stat().st_size:
        pass
    if ended:
        return None
    screen = NodesScreen(Recording(path), runner)
    _open(screen, saves, ink)
    return screen.scene.report


def look(report: Report, *, saves: str | None, ink: str) -> None:
    _open(NodesScreen(report.recording, report=report), saves, ink)


def _open(screen: NodesScreen, saves: str | None, ink: str) -> None:
    """Not `open_game.run`: that readies the game's own processes, and ends this one before a verdict is printed."""
    options = options_of(ink=Ink(ink) if ink else None)
    app = CapgameApp(find(FIRST), Progress(saves_folder(saves)), options=options, desk=screen)

    async def until_it_ends() -> None:
        with heard(asyncio.get_running_loop(), lambda code: app.exit(code, code)):
            await app.run_async()

    asyncio.run(until_it_ends())
    if app.failure.error is not None:
        raise crashed(app.failure.error, app.progress.folder, "")


class NodesScreen(PageScreen, inherit_bindings=False):
    """It is the first and last screen: whoever leaves it is back at the shell, with the verdict."""

    BINDINGS = [
        Binding("space", "hold", later("keys.hold-everything-or-resume"), id="nodes.hold"),
        Binding("left", "go(-1)", later("keys.earlier"), id="nodes.earlier"),
        Binding("right", "go(1)", later("keys.later"), id="nodes.later"),
        Binding("home", "go(-1000000000)", later("keys.to-the-beginning"), id="nodes.first"),
        Binding("end", "go(1000000000)", later("keys.to-the-end"), id="nodes.last"),
        Binding("left_square_bracket", "step(-1)", later("keys.previous-step"), id="nodes.last_step"),
        Binding("right_square_bracket", "step(1)", later("keys.next-step"), id="nodes.next_step"),
        Binding("left_curly_bracket", "finding(-1)", later("keys.previous-wrong-answer"), id="nodes.last_wrong"),
        Binding("right_curly_bracket", "finding(1)", later("keys.next-wrong-answer"), id="nodes.next_wrong"),
        Binding("up", "scroll_by(-1)", later("keys.up"), id="nodes.up"),
        Binding("down", "scroll_by(1)", later("keys.down"), id="nodes.down"),
        Binding("pageup", "scroll_by(-15)", later("keys.page-up"), id="nodes.page_up"),
        Binding("pagedown", "scroll_by(15)", later("keys.page-down"), id="nodes.page_down"),
        Binding("minus", "zoom(1)", later("keys.more-time"), id="nodes.out"),
        Binding("plus,equals_sign", "zoom(-1)", later("keys.less-time"), id="nodes.in"),
        Binding("tab", "choose(1)", later("keys.next-node"), id="nodes.next_node"),
        Binding("shift+tab", "choose(-1)", later("keys.previous-node"), id="nodes.previous_node"),
        *(
            Binding(str(it), f"page('{page}')", later(f"screens.page-{page}"), id=f"nodes.page{it}")
            for it, page in enumerate(PAGES, 1)
        ),
        Binding("i", "page('stderr')", later("keys.the-node-s-stderr"), id="nodes.inspect"),
        Binding("C", "inflict('cut')", later("keys.cut-the-node-off-or-reconnect-it"), id="nodes.cut"),
        Binding("X", "inflict('kill')", later("keys.kill-the-node-or-start-it-again"), id="nodes.kill"),
        Binding("B", "inflict('restart')", later("keys.restart-the-node"), id="nodes.restart"),
        Binding("P", "inflict('pause')", later("keys.pause-the-node-or-resume-it"), id="nodes.pause"),
        Binding("S", "inflict('slow')", later("keys.slow-the-node-down-or-stop-doing-so"), id="nodes.slow"),
        Binding("H", f"inflict('{nodes.MEND}')", later("keys.heal-everything"), id="nodes.heal"),
        Binding("E", f"inflict('{nodes.FINISH}')", later("keys.end-the-load-now"), id="nodes.finish"),
        Binding("question_mark", "help", later("keys.help"), id="nodes.help"),
        Binding("escape,q,ctrl+c", "leave", later("keys.leave"), id="nodes.leave"),
    ]

    def __init__(self, recording: Recording, runner: Runner | None = None, report: Report | None = None) -> None:
        super().__init__()
        self.scene = Scene(Playback(recording), at=recording.now, focus=recording.plan.nodes[0])
        row_us = max(2_000, 200 * recording.plan.latency_ms, 250_000 / max(1, recording.plan.rate))  # some of each
        self.scene.zoom = min(len(STEPS_US) - 1, bisect(STEPS_US, row_us))
        self._recording, self._runner = recording, runner  # no runner: the run is over
        self._touched = False  # somebody has pressed a key, and will want to stay
        if report is not None:
            self._judged(report)

    def on_mount(self) -> None:
        self.game.clock.start(self, self._frame)

    def paint(self, size: Size) -> Canvas:
        return draw_nodes(
            size, self.scene, self.look(_keys(self.scene, live=self._runner is not None, wide=size[0] >= WIDE))
        )

    # ── time

    async def _frame(self, passed_us: int) -> None:
        scene, recording, runner = self.scene, self._recording, self._runner
        if runner is None and scene.held:
            return
        if runner is not None:
            ended = runner.has_ended()
            recording.read_on()
            if ended:
                self._runner, scene.held, scene.at = None, True, recording.now
                self.run_worker(self._judge())
        if not scene.held:
            scene.at = min(recording.now, max(scene.at + passed_us, (recording.now - BEHIND_US) * (runner is not None)))
            scene.held = runner is None and scene.at == recording.now
        self.repaint()

    async def _judge(self) -> None:
        if self._recording.how != "done":
            self.app.exit(0)
            return
        self._judged(report := await asyncio.to_thread(nodes.judge, self._recording))
        if report.verdict == "valid" and not self._touched:
            self.app.exit(0)
        self.repaint()

    def _judged(self, report: Report) -> None:
        scene = self.scene
        scene.report, scene.verdict, scene.held, scene.remark, scene.scroll = report, nodes.lines(report), True, "", 0
        self._show_finding(0)
        scene.page = "why" if scene.trail.steps else "verdict"

    def _show_finding(self, place: int) -> None:
        scene = self.scene
        scene.place = place
        if (finding := scene.finding) is not None:
            scene.trail = nodes.trail(self._recording, finding)
            if finding.ops:
                wrong = finding.ops[0]
                scene.at, scene.focus = wrong.ended or wrong.at, wrong.node
            lost = [step.message for step in scene.trail.steps if step.message and step.message.lost]
            if lost and finding.element is not None:  # by the final read there is nothing left to see
                scene.at = lost[0].arrived

    def _go_to(self, at: int) -> None:
        if not self.scene.held:
            self.action_hold()
        self.scene.at, self.scene.scroll = max(0, min(self._recording.now, at)), 0
        if self.scene.page in ("why", "verdict"):  # these look the same at any moment
            self.scene.page = "map"

    # ── keys

    def meant(self, key: str) -> str:
        """See GameScreen. Any key ends the remark on the one before, and may change the picture."""
        self._touched, self.scene.remark = True, ""
        self.call_next(self.repaint)
        return super().meant(key)

    def on_hit(self, hit: Meta, _clicks: int) -> None:
        self._touched = True
        if hit[0] == "node":
            self.scene.focus = hit[1]
        elif hit[0] == "second":
            self._go_to(int(hit[1]))
        self.repaint()

    def on_mouse_scroll_up(self) -> None:
        self.action_scroll_by(-3)
        self.repaint()

    def on_mouse_scroll_down(self) -> None:
        self.action_scroll_by(3)
        self.repaint()

    def action_hold(self) -> None:
        scene = self.scene
        scene.held = not scene.held
        if self._runner is not None:
            self._runner.order(nodes.HOLD if scene.held else nodes.GO)
            scene.at = self._recording.now
        elif not scene.held:
            scene.at *= scene.at < self._recording.now
            scene.page = "map" if scene.page in ("why", "verdict") else scene.page

    def action_go(self, by: int) -> None:
        scene = self.scene
        self._go_to(scene.at + by * {"space-time": 4 * STEPS_US[scene.zoom], "map": 500_000}.get(scene.page, 100_000))

    def action_step(self, by: int) -> None:
        """Along the trail of the wrong answer; without one, from fault to fault."""
        scene, recording = self.scene, self._recording
        steps = [(it.message.arrived if it.message else it.at, it.sentence) for it in scene.trail.steps]
        steps = steps or [(fault.at, nodes.told(fault, recording.plan.nodes)) for fault in recording.faults]
        if found := next((step for step in sorted(steps)[::by] if (step[0] - scene.at) * by > 0), None):
            self._go_to(found[0])
            scene.remark = found[1]

    def action_finding(self, by: int) -> None:
        if self.scene.report is not None and self.scene.report.findings:
            self._show_finding((self.scene.place + by) % len(self.scene.report.findings))
            self.scene.held, self.scene.page = True, "why" if self.scene.page == "verdict" else self.scene.page

    def action_scroll_by(self, rows: int) -> None:
        scene = self.scene
        if scene.page == "space-time":
            self._go_to(scene.at + rows * STEPS_US[scene.zoom])
        elif scene.page == "map":
            self.action_choose(1 if rows > 0 else -1)
        else:
            scene.scroll = max(0, scene.scroll + (rows if scene.page in ("why", "verdict") else -rows))

    def action_zoom(self, by: int) -> None:
        self.scene.zoom = max(0, min(len(STEPS_US) - 1, self.scene.zoom + by))

    def action_choose(self, by: int) -> None:
        """The list of messages may also be of all nodes."""
        names = [*self._recording.plan.nodes, *[""] * (self.scene.page == "messages")]
        self.scene.focus = names[(names.index(self.scene.focus) + by) % len(names)]

    def action_page(self, page: str) -> None:
        scene = self.scene
        scene.page, scene.scroll = "map" if page == scene.page == "stderr" else page, 0
        scene.focus = scene.focus or self._recording.plan.nodes[0]

    def action_inflict(self, kind: str) -> None:
        recording, runner = self._recording, self._runner
        if runner is None or list(recording.phases) != ["load"]:
            self.scene.remark = say("nodes.only-under-load")
            return
        recording.read_on()
        self.scene.at = recording.now
        for order, *named in _orders(
            kind, self.scene.focus or recording.plan.nodes[0], recording.damage(recording.now)
        ):
            runner.order(order, *named)

    def action_help(self) -> None:
        self.app.push_screen(
            LongPageScreen(HELP, say("game.help"), lambda width, look: draw_help(width, _help(), look))
        )

    def action_leave(self) -> None:
        self.app.exit(0)


def _orders(kind: str, node: str, damage: nodes.Damage) -> list[tuple[str, ...]]:
    """A key that does something to a node undoes it the second time."""
    if kind == "cut":
        side = {*damage.cut.nodes} if damage.cut is not None and damage.cut.kind == "cut" else set()
        named = [it for it in damage.nodes if it in side ^ {node}]
        return [("cut", *named) if 0 < len(named) < len(damage.nodes) else ("heal",)]
    if kind == "restart":
        return [("kill", node), ("restart", node)]
    hit = {"kill": damage.down, "pause": damage.paused, "slow": damage.slow}
    return [(nodes.ENDED_BY[kind] if node in hit[kind] else kind, node)] if kind in hit else [(kind,)]


def _keys(scene: Scene, *, live: bool, wide: bool) -> Keys:
    leave, node = ("esc", say("nodes.key-leave")), ("tab", say("nodes.key-node"))
    if live and scene.page == "map":
        keys = (
            ("space", say("nodes.key-go") if scene.held else say("nodes.key-stop")), node, ("C", say("nodes.key-cut")),
            ("X", say("nodes.key-kill")), ("P", say("nodes.key-pause")), ("S", say("nodes.key-slow")),
            ("H", say("nodes.key-heal")), HELP_KEY, ("←", say("nodes.key-back")), leave,
        )  # fmt: skip
        return tuple(key for key in keys if wide or key[0] not in ("S", "←"))
    if scene.page in ("why", "verdict"):
        own: Keys = (("↑↓", say("nodes.key-scroll")),)
    else:
        running = say("nodes.key-go") if live else say("nodes.key-play")
        own = (("space", running if scene.held else say("nodes.key-stop")), ("←→", say("nodes.key-time")))
        own += (("-+", say("nodes.key-zoom")),) if scene.page == "space-time" else (node,)
    trail = (("[]", say("nodes.key-step")), ("{}", say("nodes.key-wrong"))) if scene.finding else ()
    return (*own, *trail, HELP_KEY, leave)


def _help() -> Keys:
    return (
        ("space", say("nodes.help-space")), ("← → home end", say("nodes.help-time")),
        ("1–6", say("nodes.help-pages")),
        ("tab", say("nodes.help-node")), ("i", say("nodes.help-stderr")), ("C", say("nodes.help-cut")),
        ("X B", say("nodes.help-kill")), ("P", say("nodes.help-pause")), ("S", say("nodes.help-slow")),
        ("H", say("nodes.help-heal")), ("E", say("nodes.help-end")), ("{ }", say("nodes.help-wrong")),
        ("[ ]", say("nodes.help-step")), ("↑ ↓ - +", say("nodes.help-scroll")), ("esc", say("nodes.help-leave")),
    )  # fmt: skip
