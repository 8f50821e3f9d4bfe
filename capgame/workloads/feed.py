"""The feed workload: users post, choose who may see it, and read each other. A wrong answer is a leak: an effect seen
without its cause; or one's own post missing.

Who has just changed a list posts for that user next: "unfriend, then post" is the story. With `own` nobody writes for
anybody else: a customer has one user, of their region, and changes list and post of that one in turn.
"""

from __future__ import annotations

from typing import Any

from capgame.checkers.durability import Ending
from capgame.checkers.sentence import Context, no_context
from capgame.checkers.verdict import Anomaly, Kind, Referee
from capgame.sim.clients import Arrival
from capgame.values.sequential import FEED_READ, POST, SET_ACL, Feed
from capgame.words import later
from capgame.workloads.register import RegisterWorkload, finish_registers, register_referee
from capgame.workloads.workload import Demand, Parameter, Words, Workload


class FeedWorkload(Workload):
    """Friends and posts."""

    id = "feed"
    title = later("workloads.feed")
    wrong = later("workloads.feed-wrong")
    wrong_in_brief = later("workloads.feed-brief")
    operations = {
        FEED_READ: later("workloads.feed-read"),
        POST: later("workloads.post"),
        SET_ACL: later("workloads.set-acl"),
    }
    nouns = {SET_ACL: ("list change", "list changes")}
    parameters = (
        Parameter("users", "count", later("workloads.users")),
        Parameter("own", "switch", later("workloads.own-user"), "off"),
    )
    models = ("causal", "transactional-causal", "sessions", "eventual", "linearizable", "sequential")
    letter = "u"
    anomalies = RegisterWorkload.anomalies
    words = Words(
        past="workloads.feed-past",
        harms={
            Kind.LEAK: "workloads.leak",
            Kind.LOST_OWN_WRITE: "workloads.lost-own-write",
        },
        keys="users",
        versions=True,
    )
    sequential = Feed()

    def __init__(self, demand: Demand) -> None:
        super().__init__(demand)
        self._users: int = demand.parameters["users"]
        self._own = demand.parameters.get("own", False)
        self._written = 0
        self._about: dict[int, str] = {}  # by process: whose list it changed, and has not posted for since
        self._model = self.models[0]
        self._referee: Referee | None = None

    def question(self, arrival: Arrival, group: str, process: int) -> tuple[str, Any]:
        key = self.pick(arrival.draw, group)
        if arrival.f == FEED_READ:
            return key, None
        self._written += 1
        if self._own:
            return self._user_of(process, group), self._written
        if arrival.f == POST:
            return self._about.pop(process, key), self._written
        self._about[process] = key
        return key, self._written

    def _user_of(self, process: int, group: str) -> str:
        """The one for whom a customer writes."""
        groups = self.demand.groups
        theirs = range(groups.index(group) % self._users, self._users, len(groups))
        return f"{self.letter}{theirs[process % len(theirs)]}"

    def referee(self, model: str, context: Context = no_context) -> Referee:
        from capgame.checkers.register_referee import FeedReferee

        self._model = model
        self._referee = register_referee(model, context, plain=True)
        return FeedReferee(self._referee, at_once=model == "transactional-causal")

    def finish(self, ending: Ending) -> list[Anomaly]:
        from capgame.checkers.register_referee import all_as_registers, finals_as_registers

        writes, shown = all_as_registers(ending.operations), finals_as_registers(ending.finals)
        return finish_registers(ending._replace(operations=writes, finals=shown), self._model, self._referee)
