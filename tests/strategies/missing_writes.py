"""Reads from the disks of a primary-backup cluster how far each replica is behind."""

from capgame.sim.cluster import Cluster
from capgame.strategies.primary_backup.admin import running_replicas
from capgame.strategies.primary_backup.primary import Primary
from capgame.values.log import TermLog


def count_missing_writes(cluster: Cluster) -> dict[str, int]:
    """Return how many acknowledged writes each replica lacks, which promoting it would lose.

    A write counts as acknowledged if the newest primary considers it safe. If that primary is down, all its writes
    count.
    """
    disks = [cluster.machines[name].disk for name in cluster.copies]
    primary_name = max(disks, key=lambda disk: disk.get("epoch", 0)).get("primary")
    if primary_name is None:
        return dict.fromkeys(cluster.copies, 0)
    log = TermLog(cluster.machines[primary_name].disk.log("log"))
    replica = running_replicas(cluster).get(primary_name)
    role = replica.node.role if replica is not None else None
    safe = role.safe_index if isinstance(role, Primary) else log.last
    return {name: _count_missing(TermLog(cluster.machines[name].disk.log("log")), log, safe) for name in cluster.copies}


def _count_missing(replica_log: TermLog, log: TermLog, safe: int) -> int:
    """Return how many of the writes in `log`, up to index `safe`, are missing from `replica_log`."""
    agreed = replica_log.last
    while agreed and not (agreed <= log.last and replica_log.term(agreed) == log.term(agreed)):
        agreed -= 1
    return sum(entry.command is not None for entry in log.after(agreed, max(0, safe - agreed)))
