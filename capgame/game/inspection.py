"""Asks a strategy's inspector, which may be the user's own."""

from __future__ import annotations

from collections.abc import Callable

from capgame.i18n import tr
from capgame.runtime.user_errors import print_notice
from capgame.sim.cluster import Cluster
from capgame.strategies.inspector import ReplicaInspector
from capgame.strategies.progress import MessageKind
from capgame.values.rejection import Rejection


def ask[T](question: Callable[..., T], *args: object) -> T | None:
    """Return None, with a notice, if it raises. The run doesn't depend on the answer."""
    try:
        return question(*args)
    except Exception as error:
        print_notice(tr("experiment.inspector-failed", name=question.__qualname__, why=repr(error)))
        return None


def message_kind(inspector: ReplicaInspector, body: object) -> MessageKind:
    """A message that the inspector fails to classify is `OTHER`."""
    kind = ask(inspector.message_kind, body)
    return kind if isinstance(kind, MessageKind) else MessageKind.OTHER


def explain_rejection(
    inspector_class: type[ReplicaInspector], cluster: Cluster, name: str, source: str, body: object
) -> Rejection | None:
    """Return why a node is about to turn a message down, or None if it isn't or its inspector doesn't say."""
    if name not in cluster.machines:  # a monitor site
        return None
    rejection = ask(inspector_class(cluster).rejection, name, source, body)
    if not isinstance(rejection, Rejection):
        return None
    return Rejection(str(rejection.label), str(rejection.why))
