"""Who plays the runs of a command: `--jobs N` processes of this machine, or a cluster by `--dask ADDRESS`."""

from __future__ import annotations

import argparse
from collections.abc import Iterator
from contextlib import contextmanager

from capgame.cli import arguments
from capgame.cli.arguments import Argument
from capgame.cli.output import complain
from capgame.errors import BadInput, Problem
from capgame.pool.pool import Gone, Pool, ThisProcess
from capgame.words import later, say

DASK = Argument("--dask", later("usage.dask"), "ADDRESS")


def pool_of(
    options: argparse.Namespace, *, usual: int | None = None, most: int | None = None, apart: bool = False
) -> Pool:
    """`usual` is how many processes there are if nobody says (one a core), `most` how many have anything to do. Where
    one is enough it is this one, unless the runs have to be `apart`."""
    if options.dask is not None:
        if options.jobs is not None:
            raise BadInput(Problem("--jobs", options.jobs, say("cli.with", other="--dask"), say("cli.dask-advice")))
        from capgame.pool.dask_cluster import DaskCluster

        return DaskCluster(options.dask)
    jobs = usual if usual is not None and options.jobs is None else arguments.jobs(options.jobs)
    if most is not None:
        jobs = min(jobs, most)
    if jobs <= 1 and not apart:
        return ThisProcess()
    from capgame.pool.pool import Processes

    return Processes(jobs, copies=True)


@contextmanager
def as_far_as_it_comes() -> Iterator[None]:
    """Ctrl-C ends the runs, and so does a cluster that is gone: the command can still tell of those that are done."""
    try:
        yield
    except KeyboardInterrupt:
        pass
    except Gone as gone:
        complain(str(gone))
