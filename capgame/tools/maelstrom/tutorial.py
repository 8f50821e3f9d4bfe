"""Help for a first test: example messages for each protocol, the list of challenges, and a starter node."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterator
from pathlib import Path

from capgame.i18n import tr
from capgame.tools.maelstrom.analysis.load import required_operations
from capgame.tools.maelstrom.analysis.output import VerdictLine
from capgame.tools.maelstrom.challenges import CHALLENGES, Challenge
from capgame.tools.maelstrom.plan import MaelstromPlan
from capgame.tools.maelstrom.transport.client import DEFINITE_ERRORS, INDEFINITE_ERRORS, INIT_RPC, RpcSpec
from capgame.tools.maelstrom.workloads import WORKLOADS, LinKvWorkload

TOPICS = (*WORKLOADS, "services", "errors")
CREATE_RPC = RpcSpec({"type": "cas", "key": "k", "from": 0, "to": 1, "create_if_not_exists": True}, {"type": "cas_ok"})
TIMESTAMP_RPC = RpcSpec({"type": "ts"}, {"type": "ts_ok", "ts": 17})


def starter_node_source() -> str:
    return Path(__file__).with_name("starter_node.py").read_text(encoding="utf-8")


def explain_topic(topic: str) -> Iterator[VerdictLine]:
    yield VerdictLine("", topic, "title")
    if topic == "services":
        yield VerdictLine("", tr("nodes.about-services"))
        for msg_id, rpc in enumerate(
            (LinKvWorkload.READ, LinKvWorkload.WRITE, LinKvWorkload.CAS, CREATE_RPC, TIMESTAMP_RPC), 1
        ):
            yield from _exchange_lines(rpc, "n0", "lin-tso" if rpc is TIMESTAMP_RPC else "lin-kv", msg_id)
    elif topic == "errors":
        yield VerdictLine("", tr("nodes.about-errors"))
        yield from _exchange_lines(
            RpcSpec(LinKvWorkload.READ.request, {"type": "error", "code": 11, "text": "no leader"}), "c3", "n0", 1
        )
        for title, codes in (
            (tr("nodes.errors-definite"), DEFINITE_ERRORS),
            (tr("nodes.errors-indefinite"), INDEFINITE_ERRORS),
        ):
            yield from (
                VerdictLine(""),
                VerdictLine("", title),
                *(VerdictLine(f"{code:>4}  ", name) for code, name in codes.items()),
            )
    else:
        yield from (
            VerdictLine("", WORKLOADS[topic].describe()),
            VerdictLine(""),
            VerdictLine("", tr("nodes.about-protocol")),
        )
        yield from _exchange_lines(INIT_RPC, "c0", "n0", 1)
        for msg_id, rpc in enumerate(WORKLOADS[topic].rpcs, 1):
            yield from _exchange_lines(rpc, "c3", "n0", msg_id)
        yield from (VerdictLine(""), VerdictLine("", tr("nodes.about-more")))
        yield VerdictLine("  ", f"capgame test -w {topic} --bin ./node --node-count 3 --time-limit 10", "code")


def _exchange_lines(rpc: RpcSpec, src: str, dest: str, number: int) -> Iterator[VerdictLine]:
    request = {"src": src, "dest": dest, "body": rpc.request | {"msg_id": number}}
    reply = {"src": dest, "dest": src, "body": rpc.reply | {"in_reply_to": number}}
    heads = ("stdin   ", "stdout  ") if dest == "n0" else ("stdout  ", "stdin   ")
    yield VerdictLine("")
    for head, message in zip(heads, (request, reply), strict=True):
        yield VerdictLine(f"  {head}", json.dumps(message, separators=(",", ":")), "code")


def challenge_list_lines(passed: Collection[str]) -> Iterator[VerdictLine]:
    yield VerdictLine(
        "", tr("nodes.path", passed=sum(name in passed for name in CHALLENGES), count=len(CHALLENGES)), "title"
    )
    for name, challenge in CHALLENGES.items():
        yield VerdictLine("")
        yield VerdictLine(
            f"{'✓' if name in passed else '·'} {name:<17} ", challenge.describe(), "valid" if name in passed else ""
        )
        yield VerdictLine(" " * 20, " ".join(plan_flags(challenge.plan)), "muted")
        yield from (VerdictLine(" " * 20, target) for target in _describe_targets(challenge))
    if (upcoming := next_challenge(passed)) is not None:
        yield from (VerdictLine(""), VerdictLine("", tr("nodes.path-next", name=upcoming), "code"))


def next_challenge(passed: Collection[str], after: str = "") -> str | None:
    names = list(CHALLENGES)
    begin = names.index(after) if after else 0
    return next((name for name in names[begin:] + names[:begin] if name not in passed), None)


def _describe_targets(challenge: Challenge) -> Iterator[str]:
    if challenge.messages_per_op is not None and challenge.stable_ms is not None:
        median, maximum = challenge.stable_ms
        yield tr("nodes.target", messages=challenge.messages_per_op, median=median, most=maximum)
    if challenge.plan.availability:
        yield tr("nodes.target-available")
    intended = round(challenge.plan.rate * challenge.plan.time_limit)
    yield tr("nodes.target-load", least=required_operations(intended, challenge.load_share), intended=intended)


def plan_flags(plan: MaelstromPlan) -> Iterator[str]:
    """Yield the command-line flags that select a challenge's plan."""
    defaults = MaelstromPlan()
    node_count = len(plan.nodes)
    yield f"-w {plan.workload} --node-count {node_count} --time-limit {plan.time_limit:g} --rate {plan.rate:g}"
    if plan.workers > node_count:
        yield f"--concurrency {plan.workers // node_count}n"
    if plan.latency_ms:
        yield f"--latency {plan.latency_ms:g}"
    if plan.nemesis:
        yield f"--nemesis {','.join(plan.nemesis)}"
    if plan.nemesis_interval != defaults.nemesis_interval:
        yield f"--nemesis-interval {plan.nemesis_interval:g}"
    if plan.availability:
        yield "--availability total"
    if plan.consistency_models != defaults.consistency_models:
        yield f"--consistency-models {','.join(plan.consistency_models)}"
