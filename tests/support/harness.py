"""A cluster that a test drives directly: send requests, inject faults, make moves and advance time.

    lab = Lab("primary-backup", replication="sync")
    asked = lab.write("n1", 7)
    lab.cut("n3", "n1 n2")
    lab.advance(2 * S)
    assert asked.reply == Ok(7, "n1")

Times are integer microseconds. A call takes effect at the current instant. To run the same steps on either kernel,
schedule them first (`lab.later(at, lab.write, "n1", 7)`) and then call `lab.play(until)`.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from capgame.sim.cluster import Cluster, client_endpoint
from capgame.sim.geography import Geography, MonitorConfig
from capgame.sim.node import Node
from capgame.sim.requests import Read, Reply, Request, Write, format_message
from capgame.sim.stepped import SteppedTimeline, run_headless, run_stepped
from capgame.sim.timeline import RANK_MOVE, Timeline
from capgame.sim.trace import Trace
from capgame.strategies import STRATEGIES
from capgame.strategies.strategy import Strategy
from capgame.values.sequential import SequentialSpec

MS = 1_000
S = 1_000_000
GOLDEN = Path(__file__).parents[1] / "golden"
THREE = {"n1": "us", "n2": "us", "n3": "eu"}


@dataclass
class PendingRequest:
    """A request and its first reply, or None until one arrives."""

    request: Request
    at: int
    reply: Reply | None = None
    replied: int = 0


class Lab:
    """A cluster of one strategy, with clients and an operator. Knobs are texts, with `_` for `-` in their names."""

    def __init__(
        self,
        strategy: str | type[Strategy],
        *,
        nodes: Mapping[str, str] | None = None,
        inside_us: int = 2 * MS,
        between_us: int = 80 * MS,
        jitter_ppm: int = 100_000,
        seed: str = "KIWI",
        kernel: Callable[[str, Trace], Timeline] = SteppedTimeline,
        sequential: SequentialSpec | None = None,
        prefer: tuple[str, ...] = (),
        shards: Mapping[str, tuple[str, ...]] | None = None,
        lag_us: Mapping[str, int] | None = None,
        witnesses: tuple[str, ...] = (),
        monitor: MonitorConfig | None = None,
        **knobs: str,
    ) -> None:
        self.strategy = STRATEGIES[strategy] if isinstance(strategy, str) else strategy
        self.timeline = kernel(seed, Trace(keep=True))
        self.asked: dict[int, PendingRequest] = {}
        settings = {name: knob.parse(knob.default) for name, knob in self.strategy.knobs.items()}
        for name, text in knobs.items():
            settings[name.replace("_", "-")] = self.strategy.knobs[name.replace("_", "-")].parse(text)
        geography = _geography(dict(nodes or THREE), inside_us, between_us, jitter_ppm, prefer)
        geography = replace(geography, shards=shards or {}, lag_us=lag_us or {}, witnesses=witnesses, monitor=monitor)
        self.cluster = Cluster(
            self.timeline,
            geography,
            self.strategy.create_node,
            settings,
            sequential,
            monitor_class=self.strategy.monitor_node_class,
        )
        for group in geography.groups:
            self.cluster.attach_clients(group, self)
        self.cluster.boot()

    # Clients

    def read(self, node: str, key: str = "k0", group: str = "") -> PendingRequest:
        """Send a read to a node from a client in its region, or in `group`."""
        return self._ask(node, Read(key, 1_000_000 + len(self.asked)), group)

    def write(self, node: str, value: int, key: str = "k0", group: str = "", identity: int = 0) -> PendingRequest:
        """Send a write. A retry passes the first attempt's `identity`, which defaults to the value."""
        return self._ask(node, Write(key, value, identity or value), group)

    def update(
        self, node: str, f: str, argument: Any, key: str = "k0", group: str = "", identity: int = 0
    ) -> PendingRequest:
        """Send any update by name: `update("n1", "add", 3)`."""
        return self._ask(node, Write(key, argument, identity or 2_000_000 + len(self.asked), f), group)

    def query(self, node: str, f: str, key: str = "k0", group: str = "") -> PendingRequest:
        """Send any read-only operation by name: `query("n1", "balance")`."""
        return self._ask(node, Read(key, 1_000_000 + len(self.asked), f), group)

    def _ask(self, node: str, request: Request, group: str) -> PendingRequest:
        call_id = -1 - len(self.asked)  # negative, so it can't collide with a node's call id
        asked = self.asked[-call_id] = PendingRequest(request, self.timeline.now)
        source = client_endpoint(group or self.cluster.geography.nodes[node])
        self.cluster.links[source][node].carry(-call_id, request, format_message(request))
        return asked

    def arrive(self, envelope: tuple[str, int, Any]) -> None:
        """Receive a reply from the network."""
        _, call_id, body = envelope
        asked = self.asked[-call_id]
        if asked.reply is None:
            asked.reply, asked.replied = body, self.timeline.now

    # Time

    def advance(self, us: int) -> None:
        """Let time pass, on the stepped kernel."""
        run_stepped(self.timeline.advance(self.timeline.now + us))

    def later(self, at: int, verb: Callable[..., object], *arguments: object) -> None:
        """Schedule a call at an instant."""
        self.timeline.at(at, RANK_MOVE, self.timeline.world, lambda _: verb(*arguments), None)

    def play(self, until: int) -> None:
        """Run the scheduled calls up to an instant, on either kernel. Call it only once."""

        async def main() -> None:
            await self.timeline.advance(until)

        run_headless(self.timeline, main)

    # Faults

    def cut(self, *sides: str) -> None:
        """`cut("n3", "n1 n2")`: nothing passes between the sides, either way. Customers are `c:us`."""
        self._record(f"cut {' | '.join(sides)}")
        self.cluster.network.cut(_between(sides))

    def heal(self, *sides: str) -> None:
        """Undo `cut`."""
        self._record(f"heal {' | '.join(sides)}")
        self.cluster.network.heal(_between(sides))

    def disturb(self, **effects: int) -> None:
        """Degrade all links between nodes, for example with `loss_ppm=300_000`."""
        links = self.cluster.network.links
        pairs = [pair for pair in links if not any(name.startswith("c:") for name in pair)]
        self.cluster.network.impair(pairs, effects)

    def crash(self, node: str, fate: str = "keep") -> None:
        """Cut the node's power. `fate` says what happens to its disk."""
        self._record(f"crash {node} {fate}")
        self.cluster.machines[node].crash(fate)

    def boot(self, node: str) -> None:
        self._record(f"boot {node}")
        self.cluster.machines[node].boot()

    def pause(self, node: str) -> None:
        self._record(f"pause {node}")
        self.cluster.machines[node].pause()

    def resume(self, node: str) -> None:
        self._record(f"resume {node}")
        self.cluster.machines[node].resume()

    # Moves

    def fence(self, node: str, on: bool = True) -> None:
        """Revoke the node's epoch, or undo that."""
        self._record(f"{'fence' if on else 'unfence'} {node}")
        self.cluster.machines[node].fenced = on

    def tune(self, knob: str, text: str) -> None:
        self._record(f"tune {knob} {text}")
        self.cluster.turn(knob, self.strategy.knobs[knob].parse(text))

    def operate(self, verb: str, *args: str) -> str | None:
        """Make a move such as `promote` or `transfer`. Return why it was rejected, or None."""
        self._record(" ".join((verb, *args)))
        return self.strategy.operate(self.cluster, verb, args, self.cluster.new_epoch())

    def _record(self, line: str) -> None:
        self.timeline.record(line)

    # Inspection

    def node(self, name: str) -> Any:
        """Return the node that runs on a machine, which must be up."""
        node: Node | None = self.cluster.machines[name].node
        assert isinstance(node, Strategy), f"{name} is down"
        return node

    def settled(self, key: str = "k0") -> dict[str, int]:
        """Return each running replica's value for a key."""
        nodes = [node for node in self.cluster.nodes if isinstance(node, Strategy)]
        return {node.name: node.copy_of(key) for node in nodes}

    def roles(self) -> dict[str, str]:
        """`{"n1": "primary 1"}`: role and epoch of every replica that is up."""
        views = {node.name: node.view() for node in self.cluster.nodes}
        return {name: f"{view.role} {view.epoch}" for name, view in views.items()}

    def transcript(self) -> str:
        """Return the trace without the messages between nodes."""
        assert self.timeline.trace.digest
        lines = [line for line in self.timeline.trace.kept if not line.startswith("events ")]
        return "".join(f"{line}\n" for line in lines if "c:" in line or ">" not in line)


def _between(sides: tuple[str, ...]) -> list[tuple[str, str]]:
    groups = [side.split() for side in sides]
    return [
        (source, target)
        for here in groups
        for there in groups
        if here is not there
        for source in here
        for target in there
    ]


def _geography(
    nodes: dict[str, str], inside_us: int, between_us: int, jitter_ppm: int, prefer: tuple[str, ...]
) -> Geography:
    regions = list(dict.fromkeys(nodes.values()))
    rtt_us = {(here, there): inside_us if here == there else between_us for here in regions for there in regions}
    return Geography(nodes, {region: region for region in regions}, rtt_us, rtt_us, jitter_ppm, prefer=prefer)
