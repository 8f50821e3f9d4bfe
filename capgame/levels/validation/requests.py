"""Checks of a level's `requests` against its workloads and against each other."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace

from capgame.errors import BadInput, Problem, suggest_name
from capgame.i18n import join_names, tr
from capgame.levels.level import Level
from capgame.levels.schema.diagnostics import locate_problem, node_at
from capgame.levels.sections.requests import ManualRequest, format_request_value
from capgame.levels.sections.workload import WorkloadSpec
from capgame.levels.yaml.tree import YamlMapping
from capgame.sim.workloads import WORKLOADS
from capgame.sim.workloads.base import ArgumentKind, Workload, WorkloadConfig
from capgame.sim.workloads.cart import CART_ITEMS
from capgame.values.sequential import CART_ADD
from capgame.values.units import format_duration

EXAMPLE_VALUES = {
    ArgumentKind.UNIQUE: "12",
    ArgumentKind.EXISTING: "12",
    ArgumentKind.AMOUNT: "5",
    ArgumentKind.SWAP: "12 15",
    ArgumentKind.TRANSFER: "k1 5",
}


@dataclass(frozen=True, slots=True)
class Writers:
    """The indices of a level's requests, by their product and the unique number that they write."""

    indices: Mapping[tuple[str, int], tuple[int, ...]]

    @classmethod
    def of(cls, level: Level) -> Writers:
        indices: dict[tuple[str, int], tuple[int, ...]] = {}
        for index in range(len(level.requests)):
            _note_writer(indices, level, index)
        return cls(indices)

    def with_last_request(self, level: Level) -> Writers:
        """Return the writers of `level`, which has one more request."""
        indices = dict(self.indices)
        _note_writer(indices, level, len(level.requests) - 1)
        return Writers(indices)


def check_requests(level: Level, tree: YamlMapping, name: str) -> None:
    """Raise BadInput with the first problem of each request, at its position in the file."""
    problems = []
    writers = Writers.of(level)
    for index in range(len(level.requests)):
        if problem := find_request_problem(level, index, writers):
            mark = node_at(tree, ("requests", index, problem.thing)).mark
            problems.append(locate_problem(mark, replace(problem, thing=f"requests[{index}].{problem.thing}"), name)[1])
    if problems:
        raise BadInput(*problems)


def find_request_problem(level: Level, index: int, writers: Writers) -> Problem | None:
    """Return the first problem of one of the level's requests. Its `thing` is a key of the request."""
    return next(_request_problems(level, index, writers), None)


def workload_for(level: Level, product: str = "") -> Workload:
    """Return a new workload of the named product, or of a level that has only one."""
    spec = _workload_spec(level, product)
    return WORKLOADS[spec.kind](WorkloadConfig({**spec.parameters, "keys": spec.keys}, shares=dict(spec.shares)))


def _workload_spec(level: Level, product: str) -> WorkloadSpec:
    return next((candidate.workload for candidate in level.products if candidate.name == product), level.workload)


def _note_writer(indices: dict[tuple[str, int], tuple[int, ...]], level: Level, index: int) -> None:
    request = level.requests[index]
    workload = WORKLOADS[_workload_spec(level, request.product).kind]
    if (number := workload.number_in(request.operation, request.value)) is not None:
        indices[request.product, number] = (*indices.get((request.product, number), ()), index)


def _request_problems(level: Level, index: int, writers: Writers) -> Iterator[Problem]:
    """Yield problems in order. Each check assumes that those before it have passed."""
    request = level.requests[index]
    if not any(region.clients for region in level.cluster.regions):
        yield Problem("from", "", tr("requests.no-clients"), tr("loader.add", example="clients: 0/s"), missing=True)
    products = [product.name for product in level.products]
    if products and not request.product:
        yield _missing_key_problem("product", products[0])
    if request.product and request.product not in products:
        advice = suggest_name(request.product, products) if products else tr("requests.remove", key="product")
        yield Problem("product", request.product, tr("requests.a-product"), advice)
    workload = workload_for(level, request.product)
    if request.operation not in workload.operations:
        expected = tr("requests.an-operation", workload=workload.id)
        yield Problem("op", request.operation, expected, suggest_name(request.operation, workload.operations))
    if request.client and not workload.final:  # only a lock has no read
        yield Problem("client", "", tr("requests.no-named-workers"), tr("requests.remove", key="client"), missing=True)
    yield from _check_key_exists("key", request.key, workload)
    yield from _value_problems(request, workload)
    yield from _conflict_problems(level, index, workload, writers)


def _missing_key_problem(key: str, example: str) -> Problem:
    return Problem(key, "", tr("packs.missing"), tr("loader.add", example=f"{key}: {example}"), missing=True)


def _check_key_exists(field_name: str, key: str, workload: Workload) -> Iterator[Problem]:
    """Reject an unknown account or event. Those exist from the start; other kinds of key are created on first use."""
    stocks = workload.stocks
    if stocks and key not in stocks:
        choices = join_names(stocks, "or") if len(stocks) <= 3 else f"{stocks[0]}..{stocks[-1]}"
        yield Problem(field_name, key, tr("requests.an-existing-key"), tr("requests.use", choices=choices))


def _value_problems(request: ManualRequest, workload: Workload) -> Iterator[Problem]:
    kind, value = workload.arguments.get(request.operation), request.value
    if kind is None:
        if value is not None:
            expected = tr("requests.takes-no-value", operation=request.operation)
            yield Problem("value", "", expected, tr("requests.remove", key="value"), missing=True)
        return
    if value is None:
        yield _missing_key_problem("value", EXAMPLE_VALUES[kind])
        return
    first, number = value if isinstance(value, tuple) else (None, value)
    first_type = {ArgumentKind.SWAP: int, ArgumentKind.TRANSFER: str}.get(kind, type(None))
    if type(first) is not first_type or not number:
        example = tr("loader.example", example=EXAMPLE_VALUES[kind])
        yield Problem("value", format_request_value(value), tr(f"requests.expected-{kind.value}"), example)
    if isinstance(first, str):
        yield from _check_key_exists("value", first, workload)


def _conflict_problems(level: Level, index: int, workload: Workload, writers: Writers) -> Iterator[Problem]:
    """Reject a number that is written twice or removed before it is added. Checkers identify writes by their number."""
    request = level.requests[index]
    number = workload.number_in(request.operation, request.value)
    if number is not None and (first := writers.indices[request.product, number][0]) < index:
        at = format_duration(level.requests[first].at)
        advice = tr("requests.unique-advice")
        if request.operation == CART_ADD:
            advice = tr("requests.tag-advice", number=number, twin=number + len(CART_ITEMS))
        yield Problem("value", str(number), tr("requests.an-unused-number", at=at), advice)
    if workload.arguments.get(request.operation) is not ArgumentKind.EXISTING or not isinstance(request.value, int):
        return
    adds = (level.requests[writer] for writer in writers.indices.get((request.product, request.value), ()))
    if not any(add.key == request.key and add.at < request.at for add in adds):
        yield Problem("value", format_request_value(request.value), tr("requests.an-added-number", key=request.key))
