"""The values that screens show for a real server."""

from capgame.game.real.watched_keys import MAX_KEYS_PER_POLL, WatchedKeys
from tests.support.harness import S


def poll(watched, server, now_us=0):
    keys = watched.select_for_poll(now_us)
    assert len(keys) <= MAX_KEYS_PER_POLL
    watched.record(keys, [server.get(key, 0) for key in keys])
    return keys


def test_watched_keys_track_the_newest_value_of_a_lagging_replica():
    watched, server = WatchedKeys(), {f"k{number}": number for number in range(1, 50)}

    def newest_after_polls():
        for _ in range(6):
            newest = next(filter(None, (watched.get(f"k{number}", 0) for number in range(400, 0, -1))), None)
            poll(watched, server)
        return newest

    assert newest_after_polls() == 49
    server["k60"] = 60
    assert newest_after_polls() == 60


def test_a_key_is_forgotten_once_no_screen_asks_for_it():
    watched = WatchedKeys()
    assert watched.get("k", 0) is None
    assert poll(watched, {"k": 7}) == ["k"]
    assert watched.get("k", S) == 7
    assert poll(watched, {"k": 7}, 10 * S) == []
    assert watched.get("k", 10 * S) is None
