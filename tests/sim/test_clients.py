"""Clients are open-loop, their sessions are Jepsen processes, and an unknown outcome is recorded as `info`."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field

from capgame.checkers.history.operation import Completion, Operation
from capgame.sim.clients import ClientBehavior, RequestClients
from capgame.sim.cluster import Cluster
from capgame.sim.geography import Geography
from capgame.sim.group import Arrival, IdCounters
from capgame.sim.handlers import on
from capgame.sim.requests import Ok, Read, Refused, Reply, Request, Unsure, Write
from capgame.sim.stepped import SteppedTimeline, run_stepped
from capgame.strategies.strategy import Strategy

MS, S = 1_000, 1_000_000
Behaviour = Callable[[str, Request, int], Reply | None]


@dataclass
class HistoryRecorder:
    """Records what clients did."""

    timeline: SteppedTimeline
    operations: list[Operation] = field(default_factory=list)

    def invoke(self, op: Operation) -> None:
        self.operations.append(op)

    def complete(self, op: Operation, completion: Completion, answer: Ok, why: str) -> None:
        op.completion, op.ended, op.node, op.why = completion, self.timeline.now, answer.node or None, why


class OneKey:
    def question(self, arrival: Arrival, group: str, process: int) -> tuple[str, int | None]:
        return "k", None if arrival.f == "read" else arrival.at


def run_clients(
    behave: Behaviour, asked: list[Arrival], client_us: int = 2 * MS, **habits: int | bool
) -> tuple[RequestClients, HistoryRecorder, list[Request]]:
    """Run clients against two nodes that reply as `behave` says (None for silence). Also return the requests
    received.
    """
    timeline = SteppedTimeline("KIWI")
    heard: list[Request] = []

    class Scripted(Strategy):
        @on(Read, Write)
        def ask(self, source: str, request: Request) -> Reply | None:
            heard.append(request)
            return behave(self.name, request, len(heard))

    near, far = {("us", "us"): 2 * MS}, {("us", "us"): client_us}
    geography = Geography({"n1": "us", "n2": "us"}, {"us": "us"}, near, far)
    cluster = Cluster(timeline, geography, Scripted, {})
    book = HistoryRecorder(timeline)
    limits = ClientBehavior({"read": 100 * MS, "write": 100 * MS}, {"read": S, "write": S}, **habits)
    clients = RequestClients(cluster, "us", asked, OneKey(), limits, book, IdCounters())
    cluster.boot()
    clients.start()
    run_stepped(timeline.advance(10 * S))
    return clients, book, heard


def reads(*instants: int) -> list[Arrival]:
    return [Arrival(at, "read", 0) for at in instants]


def test_operations_arrive_on_time_however_slow_the_answers_are() -> None:
    _, book, _ = run_clients(lambda *_: None, reads(10 * MS, 20 * MS, 30 * MS))
    assert [op.at for op in book.operations] == [10 * MS, 20 * MS, 30 * MS]
    assert len({op.process for op in book.operations}) == 3


def test_longest_idle_session_is_reused_first() -> None:
    _, book, _ = run_clients(lambda node, *_: Ok(1, node), reads(10 * MS, 11 * MS, 100 * MS, 200 * MS, 300 * MS))
    assert [op.process for op in book.operations] == [1, 2, 1, 2, 1]


def test_sessions_are_assigned_round_robin_to_the_nodes_of_their_region() -> None:
    _, book, _ = run_clients(lambda node, *_: Ok(1, node), reads(10 * MS, 11 * MS, 12 * MS))
    assert [op.node for op in book.operations] == ["n1", "n2", "n1"]


def test_session_switches_node_after_a_timeout() -> None:
    _, book, _ = run_clients(lambda node, *_: None if node == "n1" else Ok(1, node), reads(10 * MS, 2 * S))
    assert [op.asked for op in book.operations] == ["n1", "n2"]
    assert book.operations[1].completion is Completion.OK


def test_unanswered_read_fails_and_unanswered_write_is_indeterminate() -> None:
    _, book, _ = run_clients(lambda *_: None, [Arrival(10 * MS, "read", 0), Arrival(20 * MS, "write", 0)])
    assert [op.completion for op in book.operations] == [Completion.FAIL, Completion.INFO]
    assert [op.ended - op.at for op in book.operations if op.ended] == [S, S]


def test_indeterminate_operation_retires_its_process() -> None:
    _, book, _ = run_clients(lambda *_: None, [Arrival(10 * MS, "write", 0), Arrival(3 * S, "write", 0)])
    assert book.operations[0].process != book.operations[1].process


def test_refused_operation_fails_definitely() -> None:
    _, book, _ = run_clients(lambda *_: Refused("no"), [Arrival(10 * MS, "write", 0)])
    assert book.operations[0].completion is Completion.FAIL
    assert book.operations[0].why == "no"


def test_retry_can_succeed_after_a_refusal() -> None:
    _, book, heard = run_clients(lambda node, _, n: Ok(1, node) if n == 2 else Refused("no"), reads(10 * MS), retry=2)
    assert book.operations[0].completion is Completion.OK
    assert len(heard) == 2


def test_refused_retry_leaves_an_indeterminate_operation_indeterminate() -> None:
    write = [Arrival(10 * MS, "write", 0)]
    _, book, _ = run_clients(lambda _, __, n: Unsure("perhaps") if n == 1 else Refused("no"), write, retry=1)
    assert book.operations[0].completion is Completion.INFO


def test_attempts_share_the_identity_of_their_operation() -> None:
    _, _, heard = run_clients(lambda *_: Refused("no"), reads(10 * MS), retry=2)
    assert len({request.identity for request in heard}) == 1


def test_attempts_without_identity_look_like_new_operations() -> None:
    _, _, heard = run_clients(lambda *_: Refused("no"), reads(10 * MS), retry=2, identity=False)
    assert len({request.identity for request in heard}) == 3


def test_overdue_attempt_is_retried_on_another_node() -> None:
    _, book, _ = run_clients(lambda node, *_: None if node == "n1" else Ok(1, node), reads(10 * MS), retry=1)
    assert book.operations[0].node == "n2"
    assert book.operations[0].ended is not None
    assert book.operations[0].ended < 300 * MS


def test_late_refusal_does_not_cancel_the_next_attempt() -> None:
    """The refusal arrives after the first attempt is overdue and before the second is sent."""

    def behave(node: str, request: Request, number: int) -> Reply:
        return Refused("busy") if number == 1 else Ok(1, node)

    _, book, heard = run_clients(behave, reads(10 * MS), client_us=105 * MS, retry=1)
    assert len(heard) == 2
    assert book.operations[0].completion is Completion.OK


def test_reply_after_the_client_gave_up_is_ignored() -> None:
    clients, book, _ = run_clients(lambda *_: None, reads(10 * MS))
    clients.arrive(("n1", -1, Ok(1, "n1")))
    assert book.operations[0].completion is Completion.FAIL
    assert clients.open == 0


def test_a_route_sends_every_session_to_one_node_until_it_is_undone() -> None:
    clients, book, _ = run_clients(lambda node, *_: Ok(1, node), [])
    asked = []
    for node in ("n2", None):
        clients.send_to(node)
        clients.ask(Arrival(0, "read", 0))
        clients.ask(Arrival(0, "read", 0))
        asked.append([op.asked for op in book.operations[-2:]])
    assert asked == [["n2", "n2"], ["n1", "n2"]]
    assert clients.routed_at == 10 * S
