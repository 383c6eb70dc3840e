"""The rule about the resiliency period, and its quick fix."""

import pytest

from designer.editing.fixes import fix_for
from designer.model.era import Era
from designer.model.policy import Isolation
from designer.model.project import Project
from designer.resilience.evaluation.matrix import row
from tests.support.designs import with_settings
from tests.support.findings import found
from tests.support.scripts import with_share


def stretched(era=Era.W2022, **resiliency):
    return with_settings(with_share(2, 2, era=era), "resiliency", **resiliency)


def test_the_default_period_is_reported_with_its_source():
    (finding,) = found(stretched(), "CL24")

    assert "240" in str(finding.message)
    assert finding.references == ("S56",)


@pytest.mark.parametrize(
    "design", [stretched(period_s=10), stretched(Era.W2012R2), stretched(isolation=Isolation.KNOWN_REASON)]
)
def test_nothing_is_reported_without_a_long_wait(design):
    assert found(design, "CL24") == []


def test_the_fix_shortens_the_rto_by_230_s():
    before = stretched()
    project = Project(title="Test", designs=(before,))
    after = fix_for(project, before.id, "CL24").apply(project).design(before.id)

    assert after.cluster.resiliency.period_s == 10
    assert row(before, "site:site-p").verdict.rto_us - row(after, "site:site-p").verdict.rto_us == 230_000_000
