"""The playground's form for a manual request."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from capgame.errors import BadInput
from capgame.game.requests import RESIDENT_NAMES
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.i18n import as_sentence, tr, tr_lazy
from capgame.levels.loader import load_text
from capgame.levels.sections.requests import ManualRequest, format_request_value
from capgame.playground.cleanup import UNNAMED_LEVEL_ID, describe_first_problem
from capgame.playground.quick_requests import default_value, following_client
from capgame.playground.request_list import with_request
from capgame.render.canvas import ClickTarget
from capgame.sim.workloads.base import Workload
from capgame.tui.playground.form import FormRow
from capgame.values.sequential import READ_OPERATIONS
from capgame.values.units import TENTH_US, format_duration
from capgame.views.wording.values import DEFAULT_KEY

MAX_LISTED_KEYS = 8
# Rows whose default follows from another row.
DEPENDENT_ROWS = {"product": ("op", "key", "value"), "op": ("value",), "to": ("from",)}


class RequestForm:
    """The form for a manual request. By default it reads the last request's key. `focus` is a node, or empty."""

    title, submit_label = tr_lazy("requests.form-title"), tr_lazy("requests.form-send")

    def __init__(
        self, text: str, session: Session, focus: str, at: int | None = None, client: str | None = None
    ) -> None:
        self._follower = following_client(session.service, client)
        self._text, self._session, self._focus = text, session, focus
        self._at = at or (session.now // TENTH_US + 1) * TENTH_US

    def rows(self, answers: Mapping[str, str]) -> tuple[FormRow, ...]:
        """Return the fields of the form for a request. Which there are, and their defaults, depend on the `answers`."""
        session = self._session
        products = tuple(service.name for service in session.services)
        service = session.services[products.index(answers["product"])] if "product" in answers else session.service
        earlier = [request for request in session.level.requests if request.product == service.name]
        nodes = service.cluster.members
        default_node = self._default_node(nodes, earlier)
        region = service.cluster.geography.nodes[answers.get("to", default_node)]

        rows = [FormRow("to", tr("requests.to-help"), default_node, nodes, choices_only=True)]
        rows += _operation_rows(service, earlier, answers)
        rows += self._sender_rows(service, region, earlier, answers)
        if len(products) > 1:
            rows.append(
                FormRow("product", tr("requests.product-help"), session.service.name, products, choices_only=True)
            )
        next_us = min(self._at, session.duration - TENTH_US)
        return (*rows, FormRow("at", tr("requests.at-help"), format_duration(next_us)))

    def reset_dependents(self, answers: dict[str, str], name: str) -> dict[str, str]:
        return {row: text for row, text in answers.items() if row not in DEPENDENT_ROWS.get(name, ())}

    def answer_for_click(self, answers: Mapping[str, str], target: ClickTarget) -> tuple[str, str] | None:  # noqa: ARG002 (the protocol's)
        kind, name = target
        if kind == "second":
            return "at", f"{name}s"
        return ("to", name) if kind == "node" and name in self._session.cluster.members else None

    def validate(self, answers: Mapping[str, str]) -> str:
        try:
            load_text(self.updated_text(answers), UNNAMED_LEVEL_ID)
        except BadInput as error:
            return describe_first_problem(error)
        return ""

    def updated_text(self, answers: Mapping[str, str]) -> str:
        """Return the level's text with this request."""
        keys = {row: text.strip() for row, text in {"at": answers["at"], **answers}.items()}
        residents = self._session.service.requests.default_clients
        if not self._follower and keys.get("client") == residents.get(keys.get("from", ""), RESIDENT_NAMES[0]):
            del keys["client"]
        if keys.get("from") == self._session.cluster.geography.nodes[keys["to"]]:
            del keys["from"]  # the default, which stays right if the node moves to another region
        return with_request(self._text, keys)

    def _default_node(self, nodes: Sequence[str], earlier: Sequence[ManualRequest]) -> str:
        """Return the node in focus, or else the last request's, or else the first."""
        if self._focus in nodes:
            return self._focus
        return earlier[-1].node if earlier else nodes[0]

    def _sender_rows(
        self, service: Service, region: str, earlier: Sequence[ManualRequest], answers: Mapping[str, str]
    ) -> list[FormRow]:
        """Return the fields for the sender's group and name, where they apply. `region` is the receiving node's."""
        groups = tuple(service.clients)
        rows = []
        if len(groups) > 1:
            default_group = region if region in groups else groups[0]
            rows.append(FormRow("from", tr("requests.from-help"), default_group, groups, choices_only=True))
        if groups and not self._session.level.cluster.resource:
            residents = service.requests.default_clients
            earlier_clients = [request.client for request in earlier if request.client]
            names = tuple(dict.fromkeys((*residents.values(), *earlier_clients)))
            default_client = self._follower or residents.get(answers.get("from", region), names[0])
            rows.append(FormRow("client", tr("requests.client-help"), default_client, names))
        return rows


def _operation_rows(service: Service, earlier: Sequence[ManualRequest], answers: Mapping[str, str]) -> list[FormRow]:
    """Return the fields for the operation, its key and, if it takes one, its value."""
    workload = service.workload
    operations = tuple(workload.operations)
    reads = (name for name in operations if name in READ_OPERATIONS)
    default_operation = next(reads, operations[0])  # a lock has no read
    operation = answers.get("op", default_operation)
    keys = _key_choices(workload)
    default_key = earlier[-1].key if earlier else keys[0]
    key_help = tr("requests.stock-help" if workload.stocks else "requests.key-help")
    rows = [
        FormRow("op", as_sentence(workload.operations[operation]), default_operation, operations, choices_only=True),
        FormRow("key", key_help, default_key, keys),
    ]
    if kind := workload.arguments.get(operation):
        value = default_value(service, operation, answers.get("key", default_key))
        rows.append(FormRow("value", tr(f"requests.help-{kind.value}"), format_request_value(value)))
    return rows


def _key_choices(workload: Workload) -> tuple[str, ...]:
    if workload.stocks:
        return workload.stocks[:MAX_LISTED_KEYS]
    count = workload.demand.parameters[workload.words.keys] or 0  # None with fresh keys
    return DEFAULT_KEY, *(f"{workload.key_prefix}{number}" for number in range(min(count, MAX_LISTED_KEYS)))
