"""A quorum write that fails in the read before it says so, because W alone would suggest that it should succeed."""

import pytest

from capgame.render.charts.request import explain_answer
from capgame.views.wording.anomalies import shown_report
from tests.support.experiments import Experiment

LEVEL = """
capgame: 1
id: w1-refused
cluster: {regions: {us: {nodes: n1 n2, clients: 0/s}, eu: {nodes: n3, clients: 0/s}}}
strategies: {quorum: {r: 2, w: 1, sloppy: off, conflict: siblings}}
workload: {kind: register}
requests: [{at: 3s, to: n3, op: write, key: x, value: 1}]
faults: [{at: 1s, partition: us | eu}]
score: {uptime: 50%}
"""


def played(text):
    return Experiment(text).do("next", "next")


def panel_text(experiment):
    return explain_answer(shown_report(experiment.session, 0), "").text


@pytest.mark.parametrize("r", [2, 3])
def test_the_panel_says_that_a_refused_write_first_reads(r):
    experiment = played(LEVEL.replace("r: 2", f"r: {r}"))
    report = experiment.session.request_report(0)
    assert {hop.class_name for hop in report.path if hop.source and hop.target} == {"ReplicaGet"}
    assert "too few replicas" in panel_text(experiment)
    assert f"first reads from R={r} " in panel_text(experiment)


@pytest.mark.parametrize(
    ("old", "new", "completion"),
    [
        ("r: 2, w: 1", "r: 1, w: 1", "ok"),
        ("r: 2, w: 1", "r: 1, w: 2", "info"),
        ("conflict: siblings", "conflict: lww", "ok"),
        ("op: write, key: x, value: 1", "op: read, key: x", "fail"),
    ],
)
def test_no_other_outcome_is_blamed_on_a_read_before_the_write(old, new, completion):
    experiment = played(LEVEL.replace(old, new))
    assert experiment.session.request_report(0).operation.completion == completion
    assert "first reads" not in panel_text(experiment)


def test_the_headline_says_that_a_refused_write_first_reads():
    assert "first reads from R=2 " in played(LEVEL).view.headline.sentence
