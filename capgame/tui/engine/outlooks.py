"""Asks for the outlooks of a stopped shift. Nothing waits for an answer."""

from __future__ import annotations

import asyncio
from dataclasses import replace
from typing import NamedTuple

from capgame.analyses.outlook.answer import Outlook, OutlookQuery
from capgame.analyses.outlook.run import outlook_job
from capgame.tui.engine.answer_cache import JobKey
from capgame.tui.engine.scheduler import JobClient


class _Request(NamedTuple):
    key: JobKey
    answer: asyncio.Future[Outlook | None]


class OutlookRequests:
    """The outlooks that a screen wants now: the one without a move, and the one with the selected move."""

    def __init__(self, jobs: JobClient) -> None:
        self._jobs = jobs
        self._requests: list[_Request] = []
        self._awaited: list[_Request] = []  # those that had no answer at the last `poll`

    def result(self, query: OutlookQuery) -> Outlook | None:
        """Return the outlook if it has arrived."""
        return self._jobs.cached(outlook_job(query))

    def has_failed(self, query: OutlookQuery) -> bool:
        request = self._find(JobKey.of(outlook_job(query)))
        if request is None or not request.answer.done():
            return False
        return request.answer.cancelled() or request.answer.result() is None

    def poll(self, query: OutlookQuery | None) -> bool:
        """Ask for the outlooks of `query`, and cancel all others. Return whether one has ended since the last call."""
        has_news = any(request.answer.done() for request in self._awaited)
        queries = [] if query is None else [replace(query, move=None)]
        if query is not None and query.move is not None:
            queries.append(query)
        wanted = [self._request(wanted_query) for wanted_query in queries]
        for request in self._requests:
            if request not in wanted:
                request.answer.cancel()
        self._requests = wanted
        self._awaited = [request for request in wanted if not request.answer.done()]
        return has_news

    def stop(self) -> None:
        """Cancel the requests. The next `poll` may make them again."""
        self.poll(None)

    def _request(self, query: OutlookQuery) -> _Request:
        job = outlook_job(query)
        key = JobKey.of(job)
        return self._find(key) or _Request(key, self._jobs.submit(job))

    def _find(self, key: JobKey) -> _Request | None:
        return next((request for request in self._requests if request.key == key), None)
