"""The targets of an older file apply to a failed component and to a lost site."""

import pytest

from designer.model.policy import ClusterSettings, FailureCase, RecoveryTargets
from designer.persistence.migrations.v008_to_v009 import upgrade


@pytest.mark.parametrize("is_automatic", [True, False])
def test_stored_targets_apply_to_both_cases(is_automatic):
    stored = {"targets": {"recovery_s": 900, "data_loss_s": 0}, "quorum": {"automatic_failover_wanted": is_automatic}}

    (design,) = upgrade({"designs": [{"cluster": stored}]})["designs"]

    cluster = ClusterSettings.model_validate(design["cluster"])
    assert [cluster.recovery_targets(case) for case in FailureCase] == [RecoveryTargets(900, 0, is_automatic)] * 2
