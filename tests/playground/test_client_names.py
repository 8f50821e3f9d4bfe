"""An experiment's explanations use the names and values of its strip."""

import re

import pytest

from capgame.views.experiment.strip import StepStrip
from capgame.views.wording.regions import client_label
from tests.support.experiments import Experiment

LEVEL = """
capgame: 1
id: names
cluster: {regions: {us: {nodes: n1 n2, clients: 0/s}, eu: {nodes: n3, clients: 0/s}}}
strategies: {crdt: {}}
workload: {kind: KIND}
score: {uptime: 50%, model: linearizable}
"""


@pytest.mark.parametrize(("kind", "update"), [("register", "write"), ("feed, users: 2, post: 50%, read: 50%", "post")])
def test_a_wrong_read_is_explained_with_the_names_and_values_of_the_strip(kind, update):
    experiment = Experiment(LEVEL.replace("KIND", kind)).do("cut us | eu", f"{update} n1", "read n3")
    judge = experiment.session.judge
    cells = StepStrip(experiment.pacer.activity).view().cells[1:]
    names = [cell.label.partition("@")[0] for cell in cells]
    assert list(map(client_label, judge.history.operations)) == names == ["Ann", "Bob"]
    sentence = judge.charges[0].anomaly.sentence
    assert sentence.startswith("Bob read")
    assert not re.search(r"\b(v|eu|us)\d", sentence)
