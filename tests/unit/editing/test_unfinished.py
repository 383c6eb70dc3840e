"""Following the next steps leads to a design without errors, so none is shown on the way."""

import pytest

from designer.editing.commands.variants import AddEmptyDesign
from designer.editing.next_steps import next_steps
from designer.editing.quick_fixes.missing_parts import USUAL_VMS
from designer.editing.unfinished import finished, missing_steps
from designer.model.design_platform import Platform
from designer.model.project import Project
from designer.model.storage.catalogue import OFFERED
from designer.planning.blueprint import Blueprint, build
from tests.support.judging import error_rules


@pytest.mark.slow
@pytest.mark.parametrize("product", OFFERED, ids=lambda product: product.id)
def test_the_usual_number_of_vms_leaves_no_error_in_the_finished_design(product):
    project = AddEmptyDesign(platform=Platform(era=product.usual_era, storage=product.id)).apply(Project())
    while not project.designs[0].vms:
        project = next(step.command for step in next_steps(project.designs[0], vms=USUAL_VMS) if step.command).apply(
            project
        )

    design = finished(project.designs[0])

    assert (len(design.vms), missing_steps(design)) == (USUAL_VMS, ())
    assert error_rules(design) == []


def test_a_generated_design_without_a_witness_is_not_unfinished():
    design = build(Blueprint(2, 2, vms=2))

    assert design.witness is None
    assert missing_steps(design) == ()
