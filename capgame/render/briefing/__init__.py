"""The drawings of a briefing: a level's cluster and load, a strategy's latencies, and the animation of how it works."""
