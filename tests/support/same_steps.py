"""The five steps of the README's table, and that table as text. `python -m tests.support.same_steps` prints it."""

from __future__ import annotations

from capgame.playground.cluster_form import level_text_from_form
from capgame.playground.comparison import list_candidates
from capgame.playground.state import PlaygroundState
from capgame.playground.step_runs import run_steps
from capgame.playground.step_table import list_columns
from capgame.render.pages.step_table import answer_cell
from capgame.render.text import pad, text_width

NO_STEPS = level_text_from_form({"customers": "0/s"})
FIVE_STEPS = f"""{NO_STEPS}faults:
  - {{at: 3s, for: 12s, cut: eu | us}}
requests:
  - {{at: 1s, to: n3, op: write, key: x, value: 1}}
  - {{at: 9s, to: n1, op: write, key: x, value: 2}}
  - {{at: 11s, to: n3, op: read, key: x}}
  - {{at: 13s, to: n3, op: write, key: x, value: 3}}
  - {{at: 27s, to: n1, op: read, key: x}}
"""


def with_more_requests(count: int) -> str:
    """Return the five steps, followed by writes and reads in turn."""
    operations = ("read" if n % 2 else f"write, value: {4 + n}" for n in range(count))
    lines = (f"  - {{at: {29 + 2 * n}s, to: n{n % 3 + 1}, key: x, op: {op}}}\n" for n, op in enumerate(operations))
    return FIVE_STEPS + "".join(lines)


def step_table_text(text: str = FIVE_STEPS) -> str:
    state = PlaygroundState(text)
    columns = list_columns(state.config.level)
    rows = [
        ["", *(", ".join(step.label for step in column.before) for column in columns)],
        ["", *(column.label for column in columns)],
    ]
    for candidate in list_candidates(state):
        rows.append([candidate.name, *(answer_cell(report, brief=True).text for report in run_steps(text, candidate))])
    widths = [max(map(text_width, column)) for column in zip(*rows, strict=True)]
    return "\n".join("  ".join(map(pad, row, widths, strict=True)).rstrip() for row in rows)


if __name__ == "__main__":
    print(step_table_text())
