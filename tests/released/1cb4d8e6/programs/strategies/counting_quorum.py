from capgame.strategies.quorum import Quorum


class CountingQuorum(Quorum):
    """Counts the writes that this node coordinates."""

    def __init__(self, *args):
        super().__init__(*args)
        self.stored, original = 0, self.coordinator.have_stored

        async def counted(cells, answer):
            self.stored += 1
            return await original(cells, answer)

        self.coordinator.have_stored = counted
