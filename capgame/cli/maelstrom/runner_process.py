"""The process that runs a `capgame test` while the screen watches its recording.

It is a new interpreter, because forking is unsafe on macOS.
"""

from __future__ import annotations

import os
import pickle
import subprocess
import sys
import traceback
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from capgame.errors import CapgameError, Crashed
from capgame.i18n import current_language, set_language, tr
from capgame.tools import maelstrom
from capgame.tools.maelstrom import MaelstromPlan, ReplayScript

EXIT_REFUSED, EXIT_CRASHED = 2, 70  # the process's exit codes; the reason is sent on its error pipe
# The module path comes by standard input: PYTHONPATH would reach the programs under test.
BOOTSTRAP_CODE = """
import pickle, sys
sys.path[:], job = pickle.load(sys.stdin.buffer)
from capgame.cli.maelstrom.runner_process import subprocess_main
sys.exit(subprocess_main(job, int(sys.argv[1]), int(sys.argv[2])))
"""


@contextmanager
def run_in_subprocess(plan: MaelstromPlan, path: Path, script: ReplayScript | None) -> Iterator[tuple[int, int]]:
    """Start the test. Yield the pipe for its orders, and a pipe that becomes readable when it ends.

    Leaving the block stops the test, waits for it, and raises CapgameError or Crashed if it failed.
    """
    child_orders, orders = os.pipe()
    errors, child_errors = os.pipe()
    process = subprocess.Popen(
        [sys.executable, "-P", "-c", BOOTSTRAP_CODE, str(child_orders), str(child_errors)],
        stdin=subprocess.PIPE,
        pass_fds=(child_orders, child_errors),
        start_new_session=True,  # terminal signals are for the screen; the child stops when `orders` closes
    )
    os.close(child_orders)
    os.close(child_errors)
    try:
        assert process.stdin is not None
        with suppress(BrokenPipeError), process.stdin:
            pickle.dump((sys.path, pickle.dumps((current_language(), plan, path, script))), process.stdin)
        yield orders, errors
    finally:
        os.close(orders)
        with os.fdopen(errors, "rb") as pipe:
            reason = pipe.read().decode(errors="replace")
        code = process.wait()
        if code:
            raise CapgameError(reason) if code == EXIT_REFUSED else Crashed(reason or tr("nodes.runner-killed"))


def subprocess_main(job: bytes, orders: int, errors: int) -> int:
    """Run the test in the new process, and return its exit code."""
    try:
        language, plan, path, script = pickle.loads(job)
        set_language(language)
        maelstrom.run_plan(plan, path, script, maelstrom.HarnessHooks(orders=orders))
    except CapgameError as error:
        os.write(errors, str(error).encode(errors="replace"))
        return EXIT_REFUSED
    except Exception:
        os.write(errors, traceback.format_exc()[-4000:].encode(errors="replace"))
        return EXIT_CRASHED
    return 0
