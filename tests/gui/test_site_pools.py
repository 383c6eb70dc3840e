"""The inspector and Simulate with Storage Spaces Direct as a site's storage."""

import pytest

from designer.app.panels.fields.field_table import sections_of
from designer.engine.standard_scenarios.catalogue import standard_failures
from designer.model.link import SanProtocol
from designer.planning.network.layouts import with_san
from tests.unit.editing.support.test_site_pools import stages


def fields(design, element_id):
    return {spec.path: spec for part in sections_of(design, design.by_id[element_id]) for spec in part.fields}


@pytest.mark.slow
def test_each_node_has_the_fields_of_its_own_sites_storage():
    (design,) = stages("hyper-v-replica-s2d-primary")[-1].designs
    design = with_san(design, SanProtocol.FC)

    assert [fields(design, node).keys() & {"drives", "hbas"} for node in ("p1", "s1")] == [{"drives"}, {"hbas"}]
    assert [count for count, _ in fields(design, "pool-p")["copies"].entries] == [2, 4]


@pytest.mark.slow
def test_the_standbys_pool_counts_the_volumes_of_the_replicas():
    """Three disks of 80 GiB, on volumes that are at most 80 % full."""
    (design,) = stages("hyper-v-replica-s2d")[-1].designs
    spec = next(spec for spec in fields(design, "pool-s").values() if str(spec.text) == "In volumes")

    assert spec.computed(design, design.by_id["pool-s"]) >= 300


@pytest.mark.slow
def test_pools_offer_the_failure_of_a_drive_and_not_of_an_array():
    (design,) = stages("hyper-v-replica-s2d")[-1].designs

    assert {str(offer.title) for offer in standard_failures(design, {})} & {"A drive", "An array"} == {"A drive"}
