"""The summary's first sentences are true of every tier."""

import pytest

from designer.model.requirements import Tier, TierTargets
from designer.report.sections.story.need import lacks_time_limit
from tests.support.designs import changed, changed_all, with_settings
from tests.support.estates import estate


@pytest.mark.parametrize(("silver_rto_s", "is_said"), [(None, True), (14_400, False)])
def test_no_recovery_time_is_said_to_be_agreed_only_if_no_tier_has_one(silver_rto_s, is_said):
    tiers = Tier(name="Gold"), Tier(name="Silver", site=TierTargets(rto_s=silver_rto_s, is_automatic=False))
    design = with_settings(estate("storage-replica", (2, 2), 4), "requirements", tiers=tiers)
    design = changed(changed_all(design, "vms", tier="Silver"), "vms", "vm-01", tier="Gold")

    assert lacks_time_limit(design) is is_said
