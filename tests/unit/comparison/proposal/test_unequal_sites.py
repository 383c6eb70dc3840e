"""Tiers let Propose give a stretched cluster a smaller secondary site, but only for a noticeable saving."""

import pytest

from designer.comparison.proposal.propose import ProposalScope, propose
from designer.comparison.proposal.start import counts_of
from designer.model.project import Project
from designer.model.storage.catalogue import STORAGE_REPLICA
from designer.planning.generate import generate
from tests.support.designs import with_settings
from tests.support.estates import estate
from tests.support.tiers import TEST, tiered

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(("from_backup", "counts"), [(50, (2, 1)), (120, (5, 1))])
def test_a_smaller_secondary_site_must_save_a_twentieth(from_backup, counts):
    """With 50 of the 160 VMs restored from backup, 3+2 would cost less than 2+1, but not by 5 %."""
    design = with_settings(estate("storage-replica", (6, 6), 160), "requirements", vcpus_per_core=5)
    design = generate(tiered(design, (TEST, slice(from_backup))))

    (proposed,) = propose(Project(designs=(design,)), ProposalScope(products=(STORAGE_REPLICA,)))

    assert counts_of(proposed.design) == counts
