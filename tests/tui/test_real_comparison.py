"""The page that sets a real run beside its simulation, drawn from fixed results so that it needs no server."""

from pathlib import Path

from golden import check_golden_with_messages

from capgame.render.state import RenderState
from capgame.tui.real.comparison import RunColumn, draw_comparison_page, mark_if_unfinished
from tests.render.report_views import lost_by_truth, report, won


def test_the_page_has_a_column_for_each_run_and_a_chart_for_each_result():
    def draw():
        columns = [
            RunColumn("redis", report(lost_by_truth())),
            RunColumn("simulator", report(won())),
            RunColumn("a name too long for its column", placeholder="running"),
        ]
        return draw_comparison_page(["A note.\nIts second line."], columns, "The lesson.", 80, RenderState()).text()

    check_golden_with_messages(Path(__file__).parents[1] / "golden" / "real-comparison.txt", draw)


def test_a_run_is_pending_only_if_it_stopped_before_the_end():
    assert mark_if_unfinished(won(), 9_000_000, 9_000_000) == won()
    early = mark_if_unfinished(won(), 8_500_000, 9_000_000)
    assert (early.outcome, early.virtual_s) == ("pending", 8.5)
