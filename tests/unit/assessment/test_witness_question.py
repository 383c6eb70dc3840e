"""Without a witness outside the two sites, automatic recovery of a lost site is one question for the whole project."""

import pytest

from designer.assessment.assess import assess
from designer.assessment.requirement_table.row import RowId, Status
from designer.assessment.requirement_table.table import judged_table
from designer.assessment.targets_verdict import targets_verdict_of
from designer.editing.requirements.table import AUTOMATIC_SITE_RECOVERY, CONFIRMED
from designer.editing.requirements.third_site import SetThirdSite
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, WitnessPlace
from tests.support.blueprints import built

pytestmark = pytest.mark.every_case


def project_of(*shapes):
    designs = (built(Blueprint(*shape, vms=2)) for shape in shapes)
    return Project(designs=tuple(AUTOMATIC_SITE_RECOVERY.write(design, {"": True}) for design in designs))


def site_statuses(project):
    return [judged_table(assess(design, project)).overall(RowId.SITE).status for design in project.designs]


def with_each(project, change):
    return project.evolve(designs=tuple(map(change, project.designs)))


WITHOUT = (2, 1, WitnessPlace.NONE), (2, 2, WitnessPlace.PRIMARY)


def test_the_row_is_open_and_counts_against_no_variant():
    project = project_of(*WITHOUT)
    variants = [assess(design, project) for design in project.designs]

    assert site_statuses(project) == [Status.OPEN, Status.OPEN]
    assert [variant.missed_targets for variant in variants] == [(), ()]
    assert {targets_verdict_of(variant, judged_table(variant)).status for variant in variants} == {Status.OPEN}


def test_either_answer_meets_the_target():
    project = project_of(*WITHOUT)
    manual = with_each(project, lambda design: AUTOMATIC_SITE_RECOVERY.write(design, {"": False}))

    assert site_statuses(SetThirdSite(exists=True).apply(project)) == [Status.MET, Status.MET]
    assert site_statuses(manual) == [Status.MET, Status.MET]


def test_a_stated_target_is_missed():
    stated = with_each(project_of(*WITHOUT), lambda design: CONFIRMED.write(design, {AUTOMATIC_SITE_RECOVERY.id: True}))

    assert site_statuses(stated) == [Status.MISSED, Status.MISSED]


def test_beside_a_variant_with_such_a_witness_there_is_no_question():
    project = project_of((2, 1, WitnessPlace.NONE), (2, 2, WitnessPlace.THIRD))

    assert site_statuses(project) == [Status.MISSED, Status.MET]


def test_vms_that_stay_off_miss_the_target_whatever_the_answer():
    project = project_of((2, 1, WitnessPlace.NONE))
    design = project.designs[0]
    small = design.evolve(
        nodes=tuple(node.evolve(memory_mib=4096) if node.id == "s1" else node for node in design.nodes)
    )

    assert site_statuses(project.with_design(small)) == [Status.MISSED]
