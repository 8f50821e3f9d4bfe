"""The page that sets a real run beside its simulation, drawn from fixed results so that it needs no server."""

from pathlib import Path

from capgame.tui.real.comparison import RunColumn, comparison_table, mark_if_unfinished
from tests.render.report_views import lost_by_truth, report, won
from tests.support.golden import check_golden_with_messages


def test_the_table_has_a_column_for_each_run():
    def draw():
        columns = [
            RunColumn("redis", report(lost_by_truth())),
            RunColumn("simulator", report(won())),
            RunColumn("etcd", placeholder="running"),
        ]
        return "".join(" | ".join(cell.text for cell in row).rstrip() + "\n" for row in comparison_table(columns))

    check_golden_with_messages(Path(__file__).parents[1] / "golden" / "real-comparison.txt", draw)


def test_a_run_is_pending_only_if_it_stopped_before_the_end():
    assert mark_if_unfinished(won(), 9_000_000, 9_000_000) == won()
    early = mark_if_unfinished(won(), 8_500_000, 9_000_000)
    assert (early.outcome, early.virtual_s) == ("pending", 8.5)
