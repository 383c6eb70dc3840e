"""Requirements reach a site's pool, a single host's drives and another replication product."""

from copy import replace

import pytest

from designer.assessment.assess import Assessment
from designer.assessment.fit import FitState, fit_of
from designer.costs.price_rows import unused_price_rows
from designer.editing.hardware.change_lines import hardware_changes, size_changes
from designer.editing.requirements.vms import with_vms
from designer.editing.revision.regenerate import Regenerate
from designer.model.project import Project
from designer.planning.variants import with_product
from tests.support.networked import Form, fresh
from tests.support.prices import enter, row, totals


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("form", "priced"),
    [
        (Form("none-s2d", 2, 0), "server"),
        (Form("none", 1, 0), "own-disks"),
        (Form("other-replication-s2d", 3, 1), "own-disks"),
    ],
)
def test_a_large_new_vm_needs_drives_at_every_site_and_their_price_scales_the_estimate(form, priced):
    design = fresh(form)
    start = enter(Project(designs=(design,)), priced, 100.0)
    grown = start.with_design(with_vms(design, [*design.vms, design.vms[0].evolve(name="Files", disk_gib=9000)]))

    fit = fit_of(Assessment(grown.designs[0]))
    resized = Regenerate((design.id,)).apply(grown)

    assert fit.state is FitState.TOO_SMALL
    changes = size_changes(grown.designs[0], resized.designs[0])
    assert sum(str(line).startswith("Drives per server") for line in changes) == len(design.sites)
    assert all(node.drives * node.drive_gib > 9000 for node in resized.designs[0].nodes)
    assert [unused.price.once for unused in unused_price_rows(resized)] == [100]


@pytest.mark.every_case
def test_another_name_is_listed_and_has_its_own_price():
    form = Form("other-replication", 2, 2)
    old, new = (with_product(fresh(form), replace(form.choice, product_name=name)) for name in ("Alpha", "Beta"))
    start = enter(Project(designs=(old,)), "replication-product", 100.0)

    renamed = start.with_design(new)

    assert [*map(str, hardware_changes(old, new))] == ["Replication product: Alpha → Beta"]
    assert not row(renamed, "replication-product").price.is_entered
    assert totals(renamed.with_design(old)) == [100]
