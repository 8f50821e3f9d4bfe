"""The headline names what a request did out of sight."""

import pytest

from tests.support.experiments import Experiment

LEVEL = """\
capgame: 1
id: remarks
duration: 90s
cluster:
  regions: {{us: {{nodes: n1 n2, clients: 0/s}}, eu: {{nodes: n3, clients: 0/s}}}}
  rtt: {{inside: 2ms, us~eu: 80ms}}
strategies: {{{strategy}}}
workload: {{kind: register}}
score: {{uptime: 10%}}
faults:
  - {{{fault}}}
requests:
  - {{at: 2s, to: n1, op: write, key: x, value: 1}}
"""


def after_write(strategy, fault):
    experiment = Experiment(LEVEL.format(strategy=strategy, fault=fault))
    while experiment.pacer.activity.next_step:
        experiment.do("next")
    return experiment


@pytest.mark.parametrize("coordinator", ["n1", "n3"])
def test_a_read_repair_is_named_once(coordinator):
    experiment = after_write("quorum: {anti-entropy-every: 5m}", "at: 1s, for: 5s, crash: n3")
    assert "passes the newest value to n3." in experiment.do(f"read {coordinator}").screen()
    assert "Read repair" not in experiment.do(f"read {coordinator}").screen()


@pytest.mark.parametrize(("skew", "loses"), [("+18s", True), ("+1s", False)])
def test_a_write_that_loses_at_once_shows_both_stamps(skew, loses):
    experiment = after_write("quorum: {}", f"at: 1s, clock: n1, skew: {skew}").do("write n3")
    assert ("Its stamp of 4.0 s loses to the stored stamp of 20.0 s." in experiment.screen()) == loses
    assert ("R + W > N" in experiment.do("read n3").screen()) != loses


@pytest.mark.parametrize(("kind", "is_resent"), [("hold", True), ("lose", True), ("repeat", False)])
def test_a_retransmission_is_named(kind, is_resent):
    screen = after_write("primary-backup: {}", f"at: 2s, {kind}: copy n1 -> n3").screen()
    assert ("n3 got the update anyway" in screen) == is_resent
