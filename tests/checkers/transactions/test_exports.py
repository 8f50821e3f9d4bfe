"""Names that scripts import from the package."""

from capgame.checkers import anomaly, transactions


def test_isolation_anomaly_kind_is_exported_with_levels_ruled_out():
    assert transactions.IsolationAnomalyKind is anomaly.IsolationAnomalyKind
    assert "read-committed" in transactions.levels_ruled_out([transactions.IsolationAnomalyKind.G1A])
