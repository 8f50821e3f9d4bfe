"""Where a request's time went: the chain of messages that its answer waited for, as legs that add up to its time.

It is read from the traced messages (`sim/causality.py`), so it needs no knowledge of the protocol.

1. The chain is followed backwards from the reply, from each message to the one whose arrival caused it.
2. It may pass through messages that serve other requests too, such as a batch or a heartbeat. Where such a message
   leaves the node that was waiting, the chain goes on with the request's own arrival at that node.
3. A message and the one that comes back to its sender make one leg. If the sender asked several nodes, the leg lists
   those that had replied by then.
4. If a node never answered, or gave up, the messages are followed forwards instead, to the replies that are missing.

Known limitation: a quorum lists the replies that had arrived, which may be more than the protocol needed.
"""

from capgame.game.critical_path.attempts import critical_path

__all__ = ["critical_path"]
