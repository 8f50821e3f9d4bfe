"""Times `capgame rank --roster` on a class list and on one ten times as long: python -m tests.bench.rosters"""

import io
import time
from contextlib import redirect_stdout
from pathlib import Path
from tempfile import TemporaryDirectory

from capgame.cli.app import run
from tests.bench.submissions import CODE


def cpu_seconds(students: int) -> float:
    with TemporaryDirectory() as folder:
        roster = Path(folder, "roster.csv")
        rows = (f"Pupil N{number},s{number},p{number}@example.org\n" for number in range(students))
        roster.write_text("name,id,email\n" + "".join(rows))
        began = time.process_time()
        with redirect_stdout(io.StringIO()) as output:
            run(["rank", CODE, f"--roster={roster}", "--json", "--jobs=1"], "en")
        assert f"Pupil N{students - 1}" in output.getvalue()
        return time.process_time() - began


if __name__ == "__main__":
    cpu_seconds(1)  # imports
    small, large = cpu_seconds(3_000), cpu_seconds(30_000)
    print(f"30,000 students: {large:.1f} s, {large / small:.1f} times as long as 3,000")
