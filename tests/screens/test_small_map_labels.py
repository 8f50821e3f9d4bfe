"""At 80x24, a label is no more cryptic than its room requires."""

import pytest

from capgame.levels.catalogue import find_level
from capgame.tui.messages import StartShift
from tests.support.players import playing

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    ("name", "offer", "label"),
    [
        ("one-bad-port", "raft", "up to date  term 2"),
        ("your-monitor-is-lying", "by-hand", "n3 0 updates"),
        ("the-last-seat", "escrow", "╲cut off"),
    ],
)
async def test_the_first_page_has_a_readable_label(tmp_path, name, offer, label):
    level = find_level(name)
    async with playing(tmp_path, size=(80, 24), level=level, skip_home=True, chosen=False) as player:
        player.app.post_message(StartShift(offer, seed=level.seed))
        await player.look()
        if not player.shift.live.running:
            await player.press("space")
        await player.until_it_stops()
        assert label in player.text
