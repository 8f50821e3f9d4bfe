"""What every check of a reason starts from."""

from __future__ import annotations

from tests.oracle.truth import Truth


class ExplainedRequests:
    """The requests that an item's reason is about, with their service and the watched replay of their night."""

    def __init__(self, item, night):
        self.product = item.product
        self.watched = night.watched
        self.session = night.run.judged
        self.service = Truth(self.session).service(item.product)
        self.history = self.service.judge.history.operations
        self.all = [self.history[number - 1] for number in item.operations]
        self.explained = [self.history[number - 1] for number in item.explanation.operations]
