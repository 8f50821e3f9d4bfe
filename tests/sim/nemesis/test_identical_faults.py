"""Two identical faults hold a machine independently."""

from __future__ import annotations

from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.machine_faults import MachineFaults


class Worker:
    still = False

    def pause(self):
        self.still = True

    def resume(self):
        self.still = False


def test_worker_resumes_only_when_both_identical_pauses_end():
    worker = Worker()
    held = MachineFaults(cluster=None, workers={"w1": worker}, over=lambda _fault: None)
    first, second = Fault(0, "pause", "w1"), Fault(0, "pause", "w1")
    held.begin(first, "w1")
    held.begin(second, "w1")
    held.end(second, "w1")
    assert worker.still
    held.end(first, "w1")
    assert not worker.still
