"""Every shipped sample, every single fault at every instant of a migration and of idle running, repaired at every one.

Pairs of faults take minutes for each design: ``geocluster explore FILE --faults 2``.
"""

import json

import pytest

from designer.assets.loader import sample_names
from designer.cli.executors import parallel_map
from designer.engine.kernel.timeline import RunOutcome
from designer.engine.verify.explore import Findings, explore_task, tasks, with_first_vms
from designer.infrastructure.two_clusters.clusters import each_cluster
from tests.support.shipped import sample_project


def different_designs():
    """Return each sample design, or its primary cluster, with its name. Skip those that differ in names only."""
    by_content = {}
    for sample in sorted(sample_names()):
        for variant in sample_project(sample).designs:
            design = with_first_vms(each_cluster(variant)[0])
            content = without_names(design.model_dump(mode="json") | {"id": ""})
            by_content.setdefault(json.dumps(content, sort_keys=True), (f"{sample}/{variant.id}", design))
    return list(by_content.values())


def without_names(value):
    if isinstance(value, dict):
        return {key: without_names(part) for key, part in value.items() if key not in {"name", "label", "layout"}}
    if isinstance(value, list):
        return [without_names(part) for part in value]
    return value


@pytest.mark.release
@pytest.mark.parametrize(
    ("name", "design"),
    different_designs(),
    ids=lambda one: one if isinstance(one, str) else "",
)
def test_single_faults_break_no_promise_and_leave_no_dead_end(name, design):
    found = sum_of(parallel_map(explore_task, tasks(design), "processes"))

    assert found.violations == found.dead_ends == ()
    assert len(found.states) > 1000
    assert {name for name, _ in found.outcomes} <= {outcome.value for outcome in RunOutcome}
    assert {"completed", "cancelled", "failed", "recovered"} <= {name for name, _ in found.outcomes}


def sum_of(parts) -> Findings:
    found = Findings()
    for part in parts:
        found = found.plus(part)
    return found
