"""Runs the few jobs that the game's own process runs instead of a worker. Their errors reach the caller."""

from __future__ import annotations

import asyncio
from typing import TypeVar

from capgame.reruns.jobs import Job
from capgame.reruns.steps import finish

T = TypeVar("T")


def run_at_once(job: Job[T]) -> T:
    """Run a job without which a screen can't be drawn. No frame is painted meanwhile."""
    return finish(job.steps())


async def run_in_thread(job: Job[T]) -> T:
    """Run a job for a page that has no frames to delay, and that must also work without a worker."""
    return await asyncio.to_thread(run_at_once, job)
