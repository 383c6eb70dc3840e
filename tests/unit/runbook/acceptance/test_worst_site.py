"""The runbook's headline outage and its handover tests cover whichever site is the worse one to lose."""

import pytest

from designer.base.texts import ENGLISH
from designer.runbook.assemble import assemble
from designer.runbook.writers.markdown import markdown
from tests.support.designs import changed_all
from tests.support.scripts import with_share


@pytest.mark.every_case
def test_vms_that_run_at_the_secondary_site_make_its_loss_the_headline():
    """Heartbeats 5 s, regroup and arbitration 4, failover 20, disk and configuration 6, boot 60, second group 1."""
    design = changed_all(with_share(), "vms", node="s1")
    design = design.evolve(luns=tuple(lun.evolve(r1=lun.r2, r2=lun.r1) for lun in design.luns))

    text = " ".join(markdown(assemble(design), ENGLISH).split())

    assert "site failure (worst case) | 1.6 min (Secondary site)" in text
    assert "| Secondary site. Cut the power" in text.partition("Acceptance tests")[2]
