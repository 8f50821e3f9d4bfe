"""What is reported when the clock stops, besides the level's own pages: findings, and how moves ended."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.game.fog import PROBE_VISIBILITY_US
from capgame.game.session import Session
from capgame.i18n import join_names, join_sentences, punctuate, tr, tr_reason
from capgame.sim.moves import MoveStatus
from capgame.sim.nemesis.runner import ActiveFault
from capgame.views.shift.nodes import node_views
from capgame.views.shift.pager import describe_discovery
from capgame.views.shift.resyncs import describe_resyncs
from capgame.views.shift.visibility import VisibilityFilter


def has_active_probe(session: Session) -> bool:
    """Return whether a recent probe is revealing a node in the fog."""
    looks = session.operator.effects.probed_at.values()
    return any(session.now - at < PROBE_VISIBILITY_US for at in looks) and not VisibilityFilter(session).shows_protocol


def current_findings(session: Session, lately_us: int) -> list[str]:
    """Return what probes and monitoring report at this instant.

    A finding is omitted if a fault seen within the last `lately_us` has superseded it.
    """
    now = session.now
    if not session.discovery.reports(now - 1, now):
        return []
    reports = _probe_reports(session)
    if not reports and not any(service.has_failing_clients for service in session.services):
        return []  # a pager line is enough
    due = session.discovery.by_monitoring(now - 1, now).get(now, ())
    news = [active for active in due if not session.discovery.is_overtaken(active, now - lately_us)]
    if not news:
        return reports
    return [
        *reports,
        join_sentences(
            describe_discovery(news, tuple(session.nemesis.topology.regions)),
            _describe_unused_clock_nodes(session, news),
        ),
    ]


def _describe_unused_clock_nodes(session: Session, faults: Sequence[ActiveFault]) -> str:
    """Note that no customer uses a node whose clock was found wrong.

    Without a leader a node timestamps only its own customers' writes. The finding would otherwise be mistaken for the
    cause of the current trouble.
    """
    if not session.service.config.strategy.leaderless:
        return ""
    asked = {name for clients in session.clients.values() for name in clients.current_nodes}
    asked = {name for name in asked if not session.cluster.machines[name].drained}
    idle = [name for active in faults for name in active.wrong_clock_nodes if name not in asked]
    return tr("console.found-unused", nodes=join_names([*dict.fromkeys(idle)])) if idle else ""


def _probe_reports(session: Session) -> list[str]:
    """Return a report for each node probed at this instant, with its load and resync progress."""
    probe_times = session.operator.effects.probed_at
    reports = []
    for node in (node for node in node_views(session) if probe_times.get(node.name) == session.now):
        load = tr("trouble.load-of", node=node.name, parts=node.load_parts) if node.load_parts else ""
        reports.append(
            join_sentences(
                punctuate("{}.", session.service.probe_reports[node.name]), load, describe_resyncs([node], pace=True)
            )
        )
    return reports


def describe_moves_finished_since(session: Session, since: int) -> str:
    """Describe the repairs and membership changes whose work was finished after `since`."""
    sentences = []
    for service in session.services:
        for at, report in service.move_tracker.completions:
            if at > since:
                sentences.append(punctuate("{}.", tr_reason(report)))
    return join_sentences(*sentences)


def describe_moves_failed_since(session: Session, since: int) -> str:
    """Describe the accepted moves that failed after `since`, with their reasons."""
    failed = (record for record in session.operator.records if record.fate is MoveStatus.FAILED and record.due > since)
    return join_sentences(
        *(punctuate("{}.", tr("game.came-to-nothing", move=record.move.text, why=record.why)) for record in failed)
    )
