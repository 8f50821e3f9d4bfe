"""Clients that roam, are shed, avoid drained nodes, and carry their session context."""

from __future__ import annotations

import pytest

from capgame.checkers.history.operation import Completion
from capgame.sim.requests import Ok, Reply, Request
from tests.sim.crowds import Crowd, asked
from tests.sim.small import MS, S

MANY = range(10 * MS, 4 * S, 20 * MS)


def yes(node: str, request: Request, now: int) -> Reply:
    return Ok(1, node)


def test_roaming_session_asks_local_nodes_for_its_home_keys() -> None:
    crowd = Crowd(yes, {"us": asked("read", *MANY), "eu": asked("read", *MANY)}, roaming_ppm=1_000_000)
    for op in crowd.play():
        home = {"us": "eu", "eu": "us"}[op.group]
        assert op.key == f"k-{home}"
        assert op.asked in {"us": ("n1", "n2"), "eu": ("n3",)}[op.group]
        assert op.ended is not None
        assert op.ended - op.at < 5 * MS, "it asks next door, where it is"
    assert not any(group.open for group in crowd.groups.values())


def test_a_process_is_never_seen_in_two_groups() -> None:
    crowd = Crowd(yes, {"us": asked("read", *MANY), "eu": asked("read", *MANY)}, roaming_ppm=400_000)
    groups: dict[int, set[str]] = {}
    for op in crowd.play():
        groups.setdefault(op.process, set()).add(op.group)
    assert all(len(seen) == 1 for seen in groups.values())


def test_roaming_session_is_shed_and_routed_with_the_group_it_visits() -> None:
    crowd = Crowd(yes, {"us": asked("read", *MANY), "eu": asked("read", *MANY)}, roaming_ppm=300_000)
    crowd.groups["eu"].shed_ppm = 1_000_000
    crowd.later(2 * S, lambda: crowd.groups["us"].send_to("n3"))
    for op in crowd.play():
        if op.group == "eu":
            assert (op.completion, op.why) == (Completion.FAIL, "shed by the operator")
        elif op.at > 2 * S:
            assert op.asked == "n3"


def test_shedding_does_not_change_the_offered_operations() -> None:
    lists = []
    for ppm in (0, 500_000):
        crowd = Crowd(yes, {"us": asked("write", *MANY), "eu": asked("write", *MANY)})
        crowd.groups["us"].shed_ppm = ppm
        lists.append([(op.at, op.key, op.group) for op in crowd.play()])
    assert lists[0] == lists[1]


def test_session_context_follows_the_session_to_another_node() -> None:
    replies: list[object] = []

    def behave(node: str, request: Request, now: int) -> Reply:
        replies.append(request.context)
        return Ok(1, node, "", f"{node} at {now // S}")

    crowd = Crowd(behave, {"us": asked("read", S, 2 * S, 3 * S), "eu": []})
    crowd.later(2500 * MS, lambda: crowd.groups["us"].send_to("n3"))
    crowd.play()
    assert replies == [None, "n1 at 1", "n1 at 2"]


def test_session_context_survives_a_timeout() -> None:
    replies: list[object] = []

    def behave(node: str, request: Request, now: int) -> Reply | None:
        replies.append(request.context)
        return None if 2 * S <= now < 3 * S else Ok(1, node, "", "news") if now < 2 * S else Ok(1, node)

    crowd = Crowd(behave, {"us": asked("write", S, 2 * S, 5 * S), "eu": []})
    one, other, third = crowd.play()
    assert replies == [None, "news", "news"]
    assert one.process == other.process != third.process, "not knowing retires the process, not the customer"


def test_retries_skip_a_drained_node() -> None:
    crowd = Crowd(lambda *_: None, {"us": asked("read", S), "eu": []}, retry=3)
    crowd.cluster.machines["n1"].drained = True
    (op,) = crowd.play()
    assert {node for node, _ in crowd.heard} == {"n2"}
    assert op.completion is Completion.FAIL


def test_retry_uses_a_node_that_was_undrained_meanwhile() -> None:
    crowd = Crowd(yes, {"us": asked("read", S), "eu": []}, retry=5)
    for name in ("n1", "n2"):
        crowd.cluster.machines[name].drained = True
    crowd.later(S + 60 * MS, lambda: setattr(crowd.cluster.machines["n2"], "drained", False))
    (op,) = crowd.play()
    assert (op.completion, op.node) == (Completion.OK, "n2")


def test_clients_never_ask_a_witness() -> None:
    crowd = Crowd(yes, {"us": asked("read", *MANY), "eu": []}, witnesses=("n1",))
    assert {op.asked for op in crowd.play()} == {"n2"}


@pytest.mark.parametrize("roaming_ppm", [0, 300_000])
def test_kernels_give_equal_traces_with_roaming_clients(roaming_ppm: int) -> None:
    def run(kernel: str) -> tuple[str, list[tuple[int, int, str]]]:
        arrivals = {"us": asked("write", *MANY), "eu": asked("read", *MANY)}
        crowd = Crowd(yes, arrivals, kernel=kernel, roaming_ppm=roaming_ppm, retry=1)
        crowd.groups["eu"].shed_ppm = 200_000
        crowd.later(S, lambda: setattr(crowd.cluster.machines["n1"], "drained", True))
        crowd.later(2 * S, lambda: crowd.cluster.machines["n2"].crash())
        found = [(op.id, op.process, str(op.completion)) for op in crowd.play(8 * S)]
        return crowd.timeline.trace.digest, found

    assert run("stepped") == run("live")


def silence(node: str, request: Request, now: int) -> None:
    return None


def test_roaming_share_does_not_depend_on_response_times() -> None:
    """A fast cluster needs few sessions and a silent one many, but 30% of requests roam in both."""
    away = []
    for behave in (yes, silence):
        crowd = Crowd(behave, {"us": asked("read", *MANY), "eu": ()}, roaming_ppm=300_000)
        away.append(sum(op.group == "eu" for op in crowd.play()))
    assert away[0] == away[1]
    assert away[0] == pytest.approx(0.3 * len(MANY), rel=0.2)
