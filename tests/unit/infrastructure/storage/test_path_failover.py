"""The pause after the loss of an iSCSI path: 15 s, the default of LinkDownTime."""

import pytest

from designer.assessment.outcome_words import impact_of
from designer.engine.run import run
from designer.model.link import SanProtocol
from designer.model.switch import NetworkLayout
from designer.planning.network.layouts import with_san
from designer.resilience.evaluation.matrix import row
from tests.support.designs import with_settings
from tests.support.switched import on_iscsi, switched
from tests.support.unstretched import replicated, script


def two_clusters():
    return with_san(replicated(2, 2, vms=2, network=NetworkLayout.CONVERGED), SanProtocol.ISCSI)


def with_timeout_of_5_s():
    return with_settings(on_iscsi(), "timings", disk_io_timeout_ms=5000)


@pytest.mark.parametrize(
    ("make", "event", "pause_s"),
    [
        (on_iscsi, "switch:switch-p-a", 15),
        (on_iscsi, "switch:switch-p-b", 15),
        (on_iscsi, "path:site-p", 15),
        (on_iscsi, "nic:p1/net-iscsi-a", 15),
        (on_iscsi, "switch:switch-p-a>witness", 15),
        (on_iscsi, "switch:switch-s-a", 0),
        (on_iscsi, "link:link-lan", 0),
        (switched, "switch:switch-p-a", 0),
        (two_clusters, "switch:switch-p-b", 15),
        (with_timeout_of_5_s, "switch:switch-p-a", 5),
    ],
)
def test_io_pauses_where_a_path_in_use_fails(make, event, pause_s):
    design = make()
    verdict, timeline = row(design, event).verdict, run(design, script(event))

    assert (verdict.outcome, timeline.outcome) == ("N", "unaffected")
    assert verdict.io_pause_us == timeline.io_pause_us == pause_s * 1_000_000
    assert ("(assumed) until it takes another path" in str(verdict.reason)) is bool(pause_s)
    assert ("assumed" in str(impact_of(design, verdict).text)) is bool(pause_s)
    assert "arbitrate" not in str(verdict.reason)
