"""Maelstrom's ten workloads: their operations, their messages and their final reads.

A workload generates operations from the seed (`next_request`) and sends them through a client (`perform`). These are
separate so that recorded operations can be sent again. Requests are declared by example; the same examples validate
replies and appear in `--explain`.
"""

from __future__ import annotations

import asyncio
import math
from collections import Counter, defaultdict
from collections.abc import Awaitable, Callable, Sequence
from itertools import count
from typing import Any, ClassVar, NamedTuple

from capgame.i18n import tr
from capgame.sim.rng import RandomStreams, random_below
from capgame.tools.maelstrom.plan import MaelstromPlan
from capgame.tools.maelstrom.transport.client import DEFINITE_ERRORS, MaelstromClient, RequestFailed, RpcSpec
from capgame.tools.maelstrom.transport.services import MessageBody

READ_ONLY_OPERATIONS = frozenset({"read", "poll", "assign", "crash"})


class OperationRequest(NamedTuple):
    """An operation to invoke, with its value in Jepsen's format."""

    f: str
    value: Any = None
    key: int | None = None
    final: bool = False


PerformOperation = Callable[
    [OperationRequest], Awaitable[Any]
]  # performs an operation on one worker; returns its result, or None if it failed


class MaelstromWorkload:
    rpcs: ClassVar[tuple[RpcSpec, ...]]
    model: ClassVar[str] = ""  # the name of the checker's model
    keeps_client: ClassVar[bool] = False  # reuse the client after an indefinite failure
    has_final_reads: ClassVar[bool] = False  # the load is followed by a recovery period and final reads
    flags: ClassVar[tuple[str, ...]] = ()  # the workload-specific flags that it uses

    def __init__(self, plan: MaelstromPlan) -> None:
        self.plan = plan
        self.draw = RandomStreams(plan.seed).draw("operations")

    @staticmethod
    def describe() -> str:
        raise NotImplementedError

    async def set_up(self, client: MaelstromClient) -> None:
        """Send the messages that a node needs after `init`. Raises RequestFailed."""

    def next_request(self, worker: int) -> OperationRequest:
        raise NotImplementedError

    async def perform(self, client: MaelstromClient, request: OperationRequest) -> Any:
        """Send the operation and return its result. Raises RequestFailed."""
        raise NotImplementedError

    def on_indefinite(self, request: OperationRequest) -> None:
        """Observe an operation that ended without a known outcome."""

    async def run_final_reads(self, worker: int, perform: PerformOperation) -> None:
        await perform(OperationRequest("read", final=True))


def _is_list_or_null(value: Any) -> bool:
    """Go encodes an empty slice as null, and Maelstrom accepts that."""
    return value is None or type(value) is list


class EchoWorkload(MaelstromWorkload):
    ECHO = RpcSpec({"type": "echo", "echo": "Please echo 35"}, {"type": "echo_ok", "echo": "Please echo 35"})
    rpcs = (ECHO,)

    @staticmethod
    def describe() -> str:
        return tr("nodes.about-echo")

    def next_request(self, worker: int) -> OperationRequest:
        return OperationRequest("echo", f"Please echo {random_below(self.draw, 128)}")

    async def perform(self, client: MaelstromClient, request: OperationRequest) -> Any:
        return (await client.call(self.ECHO, {"echo": request.value}))["echo"]


class UniqueIdsWorkload(MaelstromWorkload):
    GENERATE = RpcSpec({"type": "generate"}, {"type": "generate_ok", "id": "n0-17"})
    rpcs, model, keeps_client = (GENERATE,), "unique-ids", True

    @staticmethod
    def describe() -> str:
        return tr("nodes.about-unique-ids")

    def next_request(self, worker: int) -> OperationRequest:
        return OperationRequest("generate")

    async def perform(self, client: MaelstromClient, request: OperationRequest) -> Any:
        return (await client.call(self.GENERATE))["id"]


class GSetWorkload(MaelstromWorkload):
    ADD = RpcSpec({"type": "add", "element": 7}, {"type": "add_ok"})
    READ = RpcSpec(
        {"type": "read"}, {"type": "read_ok", "value": [1, 7, 4]}, lambda _, reply: _is_list_or_null(reply["value"])
    )
    rpcs: ClassVar[tuple[RpcSpec, ...]] = (ADD, READ)
    model, has_final_reads = "set-full", True

    def __init__(self, plan: MaelstromPlan) -> None:
        super().__init__(plan)
        self._elements = count()

    @staticmethod
    def describe() -> str:
        return tr("nodes.about-g-set")

    def next_request(self, worker: int) -> OperationRequest:
        return (
            OperationRequest(self.ADD.request["type"], next(self._elements))
            if self.draw() < 0.5
            else OperationRequest("read")
        )

    async def perform(self, client: MaelstromClient, request: OperationRequest) -> Any:
        if request.f == "read":
            return (await client.call(self.READ))["value"] or []
        await client.call(self.ADD, {"element": request.value})
        return request.value


class BroadcastWorkload(GSetWorkload):
    TOPOLOGY = RpcSpec(
        {"type": "topology", "topology": {"n0": ["n1", "n2"], "n1": ["n0"], "n2": ["n0"]}}, {"type": "topology_ok"}
    )
    ADD = RpcSpec({"type": "broadcast", "message": 7}, {"type": "broadcast_ok"})
    READ = RpcSpec(
        {"type": "read"},
        {"type": "read_ok", "messages": [1, 7, 4]},
        lambda _, reply: _is_list_or_null(reply["messages"]),
    )
    rpcs = (TOPOLOGY, ADD, READ)
    flags = ("--topology",)

    @staticmethod
    def describe() -> str:
        return tr("nodes.about-broadcast")

    async def set_up(self, client: MaelstromClient) -> None:
        await client.call(self.TOPOLOGY, {"topology": build_neighbours(self.plan.topology, self.plan.nodes)})

    async def perform(self, client: MaelstromClient, request: OperationRequest) -> Any:
        if request.f == "read":
            return (await client.call(self.READ))["messages"] or []
        await client.call(self.ADD, {"message": request.value})
        return request.value


def build_neighbours(shape: str, nodes: Sequence[str]) -> dict[str, list[str]]:
    """Return the neighbours of each node for the `topology` message."""
    side = math.ceil(math.sqrt(len(nodes)))

    def near(index: int) -> list[int]:
        if shape == "grid":
            same_row = [index + step for step in (1, -1) if 0 <= index % side + step < side]
            return [index + side, index - side, *same_row]
        if shape == "total":
            return [other for other in range(len(nodes)) if other != index]
        children = 1 if shape == "line" else int(shape.removeprefix("tree") or 2)
        return [(index - 1) // children, *range(index * children + 1, (index + 1) * children + 1)]

    return {
        node: [nodes[other] for other in near(index) if 0 <= other < len(nodes)] for index, node in enumerate(nodes)
    }


class PnCounterWorkload(MaelstromWorkload):
    ADD = RpcSpec({"type": "add", "delta": 3}, {"type": "add_ok"})
    READ = RpcSpec({"type": "read"}, {"type": "read_ok", "value": 41}, lambda _, reply: type(reply["value"]) is int)
    rpcs, model, has_final_reads = (ADD, READ), "pn-counter", True
    deltas = range(-5, 5)
    add_share = 1 / 2

    @staticmethod
    def describe() -> str:
        return tr("nodes.about-pn-counter")

    def next_request(self, worker: int) -> OperationRequest:
        if self.draw() < self.add_share:
            return OperationRequest("add", self.deltas[random_below(self.draw, len(self.deltas))])
        return OperationRequest("read")

    async def perform(self, client: MaelstromClient, request: OperationRequest) -> Any:
        if request.f == "read":
            return (await client.call(self.READ))["value"]
        await client.call(self.ADD, {"delta": request.value})
        return request.value


class GCounterWorkload(PnCounterWorkload):
    deltas = range(5)
    add_share = 1 / 3  # Maelstrom drops the negative adds from pn-counter's even mix, which is half of them

    @staticmethod
    def describe() -> str:
        return tr("nodes.about-g-counter")


class LinKvWorkload(MaelstromWorkload):
    """Linearizable registers, with one key for each group of two workers per node.

    Half of a full group only reads. Otherwise all workers could be blocked writing to a partitioned node, and none
    would observe its answers.
    """

    READ = RpcSpec({"type": "read", "key": 0}, {"type": "read_ok", "value": 3})
    WRITE = RpcSpec({"type": "write", "key": 0, "value": 3}, {"type": "write_ok"})
    CAS = RpcSpec({"type": "cas", "key": 0, "from": 3, "to": 4}, {"type": "cas_ok"})
    rpcs, model, keeps_client = (READ, WRITE, CAS), "cas-register", True
    VALUES = 5
    MAX_INDEFINITE = 10  # indefinite operations per key; each doubles the checker's search space

    def __init__(self, plan: MaelstromPlan) -> None:
        super().__init__(plan)
        self._group_size = 2 * len(plan.nodes)
        self._keys = list(range(max(1, plan.workers // self._group_size)))
        self._indefinite_counts: Counter[int | None] = Counter()
        self._written: dict[int, int] = {}  # the latest value requested for each key

    @staticmethod
    def describe() -> str:
        return tr("nodes.about-lin-kv")

    def next_request(self, worker: int) -> OperationRequest:
        key = self._keys[worker // self._group_size % len(self._keys)]
        kind, old, new = self.draw(), random_below(self.draw, 2 * self.VALUES), random_below(self.draw, self.VALUES)
        if (
            worker % self._group_size < len(self.plan.nodes)
            if self.plan.workers >= self._group_size
            else self.draw() < 0.5
        ):
            return OperationRequest("read", key=key)
        if kind < 1 / 3 or key not in self._written:
            self._written[key] = new
            return OperationRequest("write", new, key)
        old = old if old < self.VALUES else self._written[key]  # so that a short run sees a cas succeed
        self._written[key] = new if old == self._written[key] else self._written[key]
        return OperationRequest("cas", [old, new], key)

    def on_indefinite(self, request: OperationRequest) -> None:
        self._indefinite_counts[request.key] += 1
        if self._indefinite_counts[request.key] == self.MAX_INDEFINITE and request.key in self._keys:
            self._keys[self._keys.index(request.key)] = max(self._keys) + 1

    async def perform(self, client: MaelstromClient, request: OperationRequest) -> Any:
        timeout_s = max(1, self.plan.latency_ms / 100)
        if request.f == "write":
            await client.call(self.WRITE, {"key": request.key, "value": request.value}, timeout_s)
        elif request.f == "cas":
            await client.call(
                self.CAS, {"key": request.key, "from": request.value[0], "to": request.value[1]}, timeout_s
            )
        else:
            try:
                return (await client.call(self.READ, {"key": request.key}, timeout_s))["value"]
            except RequestFailed as failed:  # "no such key" is an answer too, and may be a stale one
                if failed.error != DEFINITE_ERRORS[20]:
                    raise
        return request.value


class KeyPool:
    """Keeps `--key-count` active keys, each twice as popular as the one before.

    A key is written with the values 1, 2, 3 and so on, and is replaced after `--max-writes-per-key` writes.
    """

    def __init__(self, workload: MaelstromWorkload) -> None:
        self._plan, self._draw = workload.plan, workload.draw
        self._live = list(range(self._plan.key_count))
        self._fresh = count(self._plan.key_count)
        self.written: Counter[int] = Counter()

    def pick(self) -> int:
        return self._live[self._draw_index()]

    def next_write(self) -> tuple[int, int]:
        index = self._draw_index()
        key = self._live[index]
        self.written[key] += 1
        if self.written[key] >= self._plan.max_writes_per_key:
            self._live[index] = next(self._fresh)
        return key, self.written[key]

    def _draw_index(self) -> int:
        return -1 - int(-math.log2(1 - self._draw())) % len(self._live)


def _txn_matches(request: MessageBody, reply: MessageBody, is_valid_read: Callable[[Any], bool]) -> bool:
    requested, returned = request["txn"], reply["txn"]
    if type(returned) is not list or len(returned) != len(requested):
        return False
    return all(
        type(step) is list
        and len(step) == 3
        and step[:2] == expected[:2]
        and (is_valid_read(step[2]) if expected[0] == "r" else step == expected)
        for expected, step in zip(requested, returned, strict=True)
    )


class ListAppendWorkload(MaelstromWorkload):
    TXN = RpcSpec(
        {"type": "txn", "txn": [["r", 1, None], ["append", 1, 6]]},
        {"type": "txn_ok", "txn": [["r", 1, [4, 5]], ["append", 1, 6]]},
        lambda request, reply: _txn_matches(request, reply, _is_list_or_null),
    )
    rpcs: ClassVar[tuple[RpcSpec, ...]] = (TXN,)
    model, keeps_client = "list-append", True
    flags = ("--consistency-models", "--key-count", "--max-txn-length", "--max-writes-per-key")
    verb = "append"

    def __init__(self, plan: MaelstromPlan) -> None:
        super().__init__(plan)
        self._keys = KeyPool(self)

    @staticmethod
    def describe() -> str:
        return tr("nodes.about-txn-list-append")

    def next_request(self, worker: int) -> OperationRequest:
        length = 1 + random_below(self.draw, self.plan.max_txn_length)
        return OperationRequest("txn", [self._step() for _ in range(length)])

    def _step(self) -> list[Any]:
        return ["r", self._keys.pick(), None] if self.draw() < 0.5 else [self.verb, *self._keys.next_write()]

    async def perform(self, client: MaelstromClient, request: OperationRequest) -> Any:
        return (await client.call(self.TXN, {"txn": request.value}))["txn"]


class RwRegisterWorkload(ListAppendWorkload):
    TXN = RpcSpec(
        {"type": "txn", "txn": [["r", 1, None], ["w", 1, 6]]},
        {"type": "txn_ok", "txn": [["r", 1, 5], ["w", 1, 6]]},
        lambda request, reply: _txn_matches(request, reply, lambda _: True),
    )
    rpcs, model, verb = (TXN,), "rw-register", "w"

    @staticmethod
    def describe() -> str:
        return tr("nodes.about-txn-rw-register")


def _is_valid_poll_reply(_: MessageBody, reply: MessageBody) -> bool:
    logs = reply["msgs"]
    if type(logs) is not dict or not all(map(_is_list_or_null, logs.values())):
        return False
    pairs = (pair for log in logs.values() for pair in log or ())
    return all(type(pair) is list and len(pair) == 2 and type(pair[0]) is int for pair in pairs)


def _is_valid_offsets_reply(_: MessageBody, reply: MessageBody) -> bool:
    return type(reply["offsets"]) is dict and all(type(offset) is int for offset in reply["offsets"].values())


class KafkaWorkload(MaelstromWorkload):
    """Append-only logs with consumers that are assigned some logs, poll them and commit their offsets.

    Occasionally a consumer crashes, and a new one starts from the committed offsets. At the end, each worker reads
    every log from offset 0.
    """

    SEND = RpcSpec(
        {"type": "send", "key": "9", "msg": 4}, {"type": "send_ok", "offset": 3},
        lambda _, reply: type(reply["offset"]) is int,
    )  # fmt: skip
    POLL = RpcSpec(
        {"type": "poll", "offsets": {"9": 2}},
        {"type": "poll_ok", "msgs": {"9": [[2, 3], [3, 4]]}},
        _is_valid_poll_reply,
    )
    COMMIT = RpcSpec({"type": "commit_offsets", "offsets": {"9": 3}}, {"type": "commit_offsets_ok"})
    COMMITTED = RpcSpec(
        {"type": "list_committed_offsets", "keys": ["8", "9"]},
        {"type": "list_committed_offsets_ok", "offsets": {"9": 3}},
        _is_valid_offsets_reply,
    )
    rpcs, model, has_final_reads = (SEND, POLL, COMMIT, COMMITTED), "kafka", True
    flags = ("--key-count", "--max-writes-per-key")
    ASSIGNED = 8  # logs assigned at a time in the final reads
    FINISH_S, FINISH_MAX_S = 10, 30

    def __init__(self, plan: MaelstromPlan) -> None:
        super().__init__(plan)
        self._keys = KeyPool(self)
        self._assigned: set[int] = set()  # workers
        self._sent: defaultdict[str, set[int]] = defaultdict(set)  # values sent to each key, acknowledged or not
        self._polled: defaultdict[str, set[int]] = defaultdict(set)

    @staticmethod
    def describe() -> str:
        return tr("nodes.about-kafka")

    def next_request(self, worker: int) -> OperationRequest:
        kind = self.draw()
        if kind < 0.1 or worker not in self._assigned:
            self._assigned.add(worker)
            return OperationRequest("assign", [str(key) for key in sorted({self._keys.pick() for _ in range(4)})])
        if kind < 0.105 and not self.plan.availability:  # a crash is never an `ok`
            self._assigned.remove(worker)
            return OperationRequest("crash")
        if kind < 0.55:
            key, value = self._keys.next_write()
            return OperationRequest("send", [["send", str(key), value]])
        return OperationRequest("poll", [["poll"]])

    async def perform(self, client: MaelstromClient, request: OperationRequest) -> Any:
        if request.f == "crash":
            raise RequestFailed("crash")
        if request.f == "poll":
            return [["poll", await self._poll(client)]]
        if request.f == "send":
            ((_, key, value),) = request.value
            self._sent[key].add(value)
            return [["send", key, [(await client.call(self.SEND, {"key": key, "msg": value}))["offset"], value]]]
        begins = (
            {}
            if request.final
            else (await client.call(self.COMMITTED, {"keys": request.value}))["offsets"] | client.offsets
        )
        # some nodes return -1 if nothing is committed
        client.offsets = {key: max(0, begins.get(key, 0)) for key in request.value}
        return request.value

    async def _poll(self, client: MaelstromClient) -> MessageBody:
        logs = {
            key: log or [] for key, log in (await client.call(self.POLL, {"offsets": client.offsets}))["msgs"].items()
        }
        seen = {key: max(offset for offset, _ in log) for key, log in logs.items() if log}
        if seen:
            await client.call(self.COMMIT, {"offsets": seen})
        for key in seen.keys() & self._sent.keys():
            self._polled[key].update(value for _, value in logs[key] if type(value) is int)
        # Advance only after the commit: a failed poll records nothing, so the next one would seem to skip offsets.
        client.offsets = {key: max(offset, seen.get(key, -1) + 1) for key, offset in client.offsets.items()}
        return logs

    async def run_final_reads(self, worker: int, perform: PerformOperation) -> None:
        """Read every log. After `FINISH_S`, read only logs with unpolled messages, and stop after `FINISH_MAX_S`."""
        keys, now = list(self._sent), asyncio.get_running_loop().time
        first, started = len(keys) * worker // self.plan.workers, now()
        keys = keys[first:] + keys[:first]  # each worker starts at a different key

        def has_time_for(assigned: list[str]) -> bool:
            has_unpolled = any(self._sent[key] - self._polled[key] for key in assigned)
            return now() - started < (self.FINISH_MAX_S if has_unpolled else self.FINISH_S)

        for assigned in filter(
            has_time_for, (keys[start : start + self.ASSIGNED] for start in range(0, len(keys), self.ASSIGNED))
        ):
            await perform(OperationRequest("assign", assigned, final=True))
            while has_time_for(assigned) and (
                polled := await perform(OperationRequest("poll", [["poll"]], final=True))
            ):
                if not any(polled[0][1].values()):
                    break


WORKLOADS: dict[str, type[MaelstromWorkload]] = {
    "echo": EchoWorkload,
    "unique-ids": UniqueIdsWorkload,
    "broadcast": BroadcastWorkload,
    "g-set": GSetWorkload,
    "g-counter": GCounterWorkload,
    "pn-counter": PnCounterWorkload,
    "lin-kv": LinKvWorkload,
    "txn-list-append": ListAppendWorkload,
    "txn-rw-register": RwRegisterWorkload,
    "kafka": KafkaWorkload,
}


def planned_duration_s(plan: MaelstromPlan) -> float:
    """Return the time from the start of the load to the final reads."""
    return plan.time_limit + plan.recovery * WORKLOADS[plan.workload].has_final_reads
