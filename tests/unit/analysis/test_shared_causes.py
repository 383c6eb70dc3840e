"""One slip gives one finding of a rule, which counts and names what it affects."""

from collections import Counter

import pytest

from designer.analysis.run import analyse
from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.placement import MoveIntoSite
from designer.editing.fixes import fix_for
from designer.model.note import Waiver
from designer.model.project import Project
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built
from tests.support.shipped import sample_project

pytestmark = pytest.mark.slow


def slipped():
    """Six VMs with a LUN each, whose primary array was dragged to the secondary site."""
    design = built(Blueprint(2, 1))
    return MoveIntoSite(design.id, ("array-p",), "site-s").apply(Project(designs=(design,))).designs[0]


def missing_copies(design):
    return [finding for finding in analyse(design) if finding.rule == "ST05"]


def waived(design, *subject_lists):
    waivers = (Waiver(rule="ST05", subjects=subjects, reason="Agreed", owner="Eva") for subjects in subject_lists)
    return design.evolve(waivers=tuple(waivers))


def test_an_array_at_the_wrong_site_is_one_finding_that_counts_the_vms_and_volumes():
    (finding,) = missing_copies(slipped())

    assert set(finding.subjects) == {f"{kind}-0{number}" for kind in ("vm", "lun") for number in range(1, 7)}
    assert "6 VMs (VM-01, VM-02," in str(finding.message)
    assert "6 volumes (" in str(finding.message)


def test_a_waiver_for_one_vm_keeps_it_out_of_the_open_finding():
    accepted, open_finding = missing_copies(waived(slipped(), ("lun-01", "vm-01")))

    assert (accepted.waived, accepted.subjects) == (True, ("lun-01", "vm-01"))
    assert not open_finding.waived
    assert "5 VMs (VM-02," in str(open_finding.message)


def test_the_merged_finding_can_be_waived():
    (finding,) = missing_copies(slipped())

    assert [each.waived for each in missing_copies(waived(slipped(), finding.subjects))] == [True]


def test_one_fix_mends_all_its_volumes():
    design = built(Blueprint(2, 1))
    design = design.evolve(luns=tuple(lun.evolve(r2=None) for lun in design.luns))
    project = Project(designs=(design,))
    (finding,) = missing_copies(design)

    fixed = fix_for(project, design.id, finding.rule, finding.subjects).apply(project)

    assert missing_copies(fixed.designs[0]) == []


@pytest.mark.parametrize("removed_id", ["array-p", "array-s", "link-replication", "net-migration"])
def test_no_rule_repeats_itself_after_a_part_of_a_design_with_120_vms_is_deleted(removed_id):
    project = sample_project("active-active")
    design_id = project.designs[-1].id

    design = RemoveElements(design_id, (removed_id,)).apply(project).design(design_id)

    assert max(Counter(finding.rule for finding in analyse(design)).values()) == 1
