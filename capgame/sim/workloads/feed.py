"""The feed workload: users post, change who may see their posts, and read each other's feeds.

Its anomalies are leaks (an effect seen without its cause) and users missing their own posts. A client that has just
changed a user's access list posts for that user next, which is the "unfriend, then post" scenario. With `own`, each
client writes only for one user of its region.
"""

from __future__ import annotations

from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.final_state import FinalState
from capgame.checkers.history.operation import Operation
from capgame.checkers.messages.phrases import NodeContext, no_context
from capgame.checkers.online import FallbackChecker, OnlineChecker
from capgame.i18n import tr_lazy
from capgame.sim.group import Arrival
from capgame.sim.workloads.base import ArgumentKind, Workload, WorkloadConfig, WorkloadParameter, WorkloadVocabulary
from capgame.sim.workloads.register import RegisterWorkload
from capgame.sim.workloads.register_checks import create_register_checker, final_register_anomalies
from capgame.values.sequential import FEED_READ, POST, SET_ACL, Feed
from capgame.values.write_order import WriteOrder


class FeedWorkload(Workload):
    """Posts and access lists, checked as two registers per user."""

    id = "feed"
    title = tr_lazy("workloads.feed")
    wrong = tr_lazy("workloads.feed-wrong")
    wrong_in_brief = tr_lazy("workloads.feed-brief")
    operations = {
        FEED_READ: tr_lazy("workloads.feed-read"),
        POST: tr_lazy("workloads.post"),
        SET_ACL: tr_lazy("workloads.set-acl"),
    }
    arguments = {POST: ArgumentKind.UNIQUE, SET_ACL: ArgumentKind.UNIQUE}
    nouns = {SET_ACL: ("list change", "list changes")}
    parameters = (
        WorkloadParameter("users", "count", tr_lazy("workloads.users")),
        WorkloadParameter("own", "switch", tr_lazy("workloads.own-user"), "off"),
    )
    models = ("causal", "transactional-causal", "sessions", "eventual", "linearizable", "sequential")
    needs_order_search = True
    key_prefix = "u"
    anomalies = RegisterWorkload.anomalies
    weaker_anomalies = frozenset((AnomalyKind.LEAK,))
    words = WorkloadVocabulary(
        past="workloads.feed-past",
        harms={
            AnomalyKind.LEAK: "workloads.leak",
            AnomalyKind.LOST_OWN_WRITE: "workloads.lost-own-write",
        },
        keys="users",
        versions=True,
        subject="post",
    )
    sequential = Feed()

    def __init__(self, demand: WorkloadConfig) -> None:
        super().__init__(demand)
        self._users: int = demand.parameters["users"]
        self._own_user_only = demand.parameters.get("own", False)
        self._next_post_for: dict[
            int, str
        ] = {}  # by process: the user whose list it changed and has not yet posted for
        self._model = self.models[0]
        self._checker: OnlineChecker | None = None
        self.write_order = WriteOrder(self.sequential)

    def question(self, arrival: Arrival, group: str, process: int) -> tuple[str, Any]:
        key = self.pick(arrival.draw, group)
        if arrival.f == FEED_READ:
            return key, None
        number = self.next_number()
        if self._own_user_only:
            return self._user_of(process, group), number
        if arrival.f == POST:
            return self._next_post_for.pop(process, key), number
        self._next_post_for[process] = key
        return key, number

    def _user_of(self, process: int, group: str) -> str:
        """Return the one user for whom this client writes."""
        groups = self.demand.groups
        group_users = range(groups.index(group) % self._users, self._users, len(groups))
        return f"{self.key_prefix}{group_users[process % len(group_users)]}"

    def online_checker(self, model: str, context: NodeContext = no_context) -> OnlineChecker:
        from capgame.checkers.registers.feeds import FeedChecker

        self._model = model
        self._checker = create_register_checker(model, context, plain=True, order=self.write_order)
        checker = FeedChecker(self._checker, at_once=model == "transactional-causal")
        if model == "linearizable":  # a slow read can leak, although each of its two registers is linearizable
            return FallbackChecker(checker, FeedChecker(create_register_checker("causal", context), at_once=True))
        return checker

    def register_operations(self, op: Operation) -> tuple[Operation, ...]:
        from capgame.checkers.registers.feeds import to_register_operations

        return to_register_operations(op)

    def finish(self, ending: FinalState) -> list[Anomaly]:
        from capgame.checkers.registers.feeds import feed_history_as_registers, final_feeds_as_registers

        writes, finals = feed_history_as_registers(ending.operations), final_feeds_as_registers(ending.finals)
        registers = ending._replace(operations=writes, finals=finals)
        return final_register_anomalies(registers, self._model, self._checker, self.write_order)
