"""The procedure Change turns a mock cluster that was built as Today into the improved variant."""

import json
from pathlib import Path

from designer.comparison.plan.steps import plan_of
from designer.model.array import ReplicationMode
from designer.runbook.dialect import dialect_of
from designer.runbook.procedures.changing import change_procedure
from tests.e2e import test_runbook_in_powershell as life
from tests.support.designs import changed
from tests.support.mock_cluster import perform

pytestmark = life.pytestmark


def test_the_collector_reads_the_planned_cluster_afterwards(tmp_path: Path) -> None:
    design = life.on("storage-replica")
    first, second = design.nodes[:2]
    vm, lun = design.vms_on(first.id)[0], design.luns[0]
    today = changed(changed(design, "luns", lun.id, mode=ReplicationMode.ASYNC), "nodes", second.id, votes=0)
    heartbeat = design.cluster.heartbeat.evolve(cross_site_threshold=33)
    design = changed(design.evolve(cluster=design.cluster.evolve(heartbeat=heartbeat)), "vms", vm.id, node=second.id)
    design = changed(design, "groups", design.group_of(vm.id).id, preferred_owners=(second.id, first.id))
    design = changed(design, "nodes", design.nodes[-1].id, memory_mib=2 * first.memory_mib)
    change = change_procedure(plan_of(design, today), dialect_of(design))
    acts: dict[str, dict[str, object]] = {
        "build": {"Run": "Build"},
        "before": {},
        "change": {"Run": "Change"},
        "after": {},
    }

    results = perform(today, acts, tmp_path, further=(change,))

    assert [result.error for result in results.values()] == [None] * 4
    assert results["change"].vms[vm.name] == ["Online", second.name]
    assert any(event.endswith(f"Drain {design.nodes[-1].name}") for event in results["change"].events)
    before, after = (
        json.dumps(json.loads((tmp_path / f"{name}.json").read_text("utf-8-sig"))) for name in ("before", "after")
    )
    for old in ("Asynchronous", '"NodeWeight": 0'):
        assert (old in before, old in after) == (True, False)
    assert '"CrossSiteThreshold": 33' in after
