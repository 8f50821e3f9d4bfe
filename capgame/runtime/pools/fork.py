"""Forked copies of this process, which start instantly with everything already imported and loaded.

Whether forking is safe is for `capgame.analyses.reruns.forking` to say.
"""

from __future__ import annotations

import os
import signal
import sys
from collections.abc import Callable
from contextlib import suppress

from capgame.runtime import gc


def fork(work: Callable[[], object]) -> int:
    """Run `work` in a forked process, and return its process id."""
    pid = os.fork()
    if not pid:
        try:
            work()
        finally:
            os._exit(0)  # even after an error, the child must not return into the parent's code
    return pid


def wait_for_exit(pid: int) -> int:
    """Return a child's wait status, or 0 if it was already reaped because our parent left SIGCHLD ignored."""
    with suppress(ChildProcessError):
        return os.waitpid(pid, 0)[1]
    return 0


class ForkedProcess:
    """A fork with the part of the `subprocess.Popen` interface that the pool uses: pipes on stdin and stdout."""

    def __init__(self, work: Callable[[], object]) -> None:
        child_stdin, task_pipe = os.pipe()
        result_pipe, child_stdout = os.pipe()

        def run_child() -> None:
            os.setsid()
            os.dup2(child_stdin, 0)
            os.dup2(child_stdout, 1)
            # a pipe gets 0 or 1 if the parent had closed it
            for handle in {child_stdin, task_pipe, result_pipe, child_stdout} - {0, 1}:
                os.close(handle)
            sys.stdout = sys.stderr  # stdout's buffer may hold a line that the parent will print
            gc.collect_less_often()  # a collection would dirty the pages shared with the parent
            work()

        self.returncode: int | None = None
        self.pid = fork(run_child)
        os.close(child_stdin)
        os.close(child_stdout)
        self.stdin, self.stdout = os.fdopen(task_pipe, "wb"), os.fdopen(result_pipe, "rb")

    def kill(self) -> None:
        with suppress(ProcessLookupError):
            os.kill(self.pid, signal.SIGKILL)

    def wait(self) -> None:
        self.returncode = wait_for_exit(self.pid)
