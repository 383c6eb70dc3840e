"""Arrays that are sized by used space, and with data reduction."""

import pytest

from designer.analysis.run import analyse
from designer.assessment.assess import Assessment
from designer.assessment.requirement_table.row import RowId, Status
from designer.assessment.requirement_table.table import judged_table
from designer.base.errors import DesignerError
from designer.editing.quick_fixes.capacity import overfull_arrays
from designer.editing.requirements.commands import ConfirmAssumptions, SetFact
from designer.editing.requirements.table import ARRAY_BASIS, DATA_REDUCTION
from designer.infrastructure.storage.capacity.logs import log_volumes
from designer.infrastructure.topology.down import Down
from designer.model.project import Project
from designer.model.requirements import CONFIRMED_REDUCTION, ArrayBasis
from designer.planning.generate import generate
from designer.planning.restoring.free_space import free_space_gib
from designer.planning.sizing.array_need import needed_gib, ordered_gib
from designer.report.versions.changed_requirements import requirement_changes
from tests.support.client_facts import edited, plain
from tests.support.designs import changed_all, with_settings
from tests.support.printed_texts import printed_for
from tests.support.routes import between_sites

TIB = 1024


def estate(product="activecluster", basis="used", ratio=2):
    """Four VMs that each use 5 of 10 TiB, with 20 % growth."""
    design = changed_all(between_sites(product, growth_percent=20), "vms", disk_gib=10 * TIB, used_disk_gib=5 * TIB)
    return generate(with_settings(design, "requirements", size_arrays_by=ArrayBasis(basis), data_reduction=ratio))


def needs(design):
    return [needed_gib(design, array) for array in design.arrays]


def status(design, row_id):
    return [row.status for row in judged_table(Assessment(design)).of(row_id)]


@pytest.mark.parametrize("product", ["activecluster", "hyper-v-replica"])
@pytest.mark.parametrize(("ratio", "tib"), [(2, 15), (1, 30), (2.5, 12)])
def test_used_space_grows_keeps_its_reserve_and_is_reduced(product, ratio, tib):
    design = estate(product, ratio=ratio)

    assert needs(design) == [tib * TIB] * 2
    assert [ordered_gib(design, array) for array in design.arrays] == [tib * TIB] * 2
    assert design.luns == estate(product, "provisioned", 1).luns


def test_a_ratio_alone_divides_the_volumes():
    design = estate(basis="provisioned")

    assert needs(design) == [sum(lun.r1.size_gib for lun in design.luns) / 2] * 2
    assert 30 * TIB <= design.arrays[0].planned_gib <= 32 * TIB  # 40 TiB × 1.2 ÷ 0.8 ÷ 2, and rounded volumes


def test_logs_count_in_full():
    design = estate("storage-replica")
    logs_gib = sum(design.lun(lun_id).r1.size_gib for lun_id in log_volumes(design)) / 2

    assert logs_gib > 0
    assert needs(design) == [15 * TIB + logs_gib] * 2


@pytest.mark.parametrize("used_gib", [None, 99 * TIB])
def test_a_vm_of_unknown_use_counts_in_full_and_none_counts_for_more(used_gib):
    design = estate()
    design = design.evolve(vms=(design.vms[0].evolve(used_disk_gib=used_gib), *design.vms[1:]))

    assert needs(design) == [18.75 * TIB] * 2  # 25 TiB × 1.2 ÷ 0.8 ÷ 2


def test_recovery_points_take_space_at_the_standby():
    design = with_settings(estate("hyper-v-replica"), "replica", history_h=24)
    design = design.evolve(cluster=design.cluster.evolve(change_percent=10))

    assert needs(design) == [15 * TIB, 18 * TIB]  # a day changes 4 TiB


def test_pools_are_unchanged():
    thin, usual = estate("s2d-stretch"), estate("s2d-stretch", "provisioned", 1)

    assert (thin.nodes, thin.luns) == (usual.nodes, usual.luns)
    assert status(thin, RowId.DATA_REDUCTION) == []


@pytest.mark.parametrize("product", ["activecluster", "hyper-v-replica"])
@pytest.mark.parametrize(("usable_gib", "short_count"), [(15 * TIB, 0), (15 * TIB - 1, 2)])
def test_a_typed_capacity_is_judged_by_the_same_figure(product, usable_gib, short_count):
    design = changed_all(estate(product), "arrays", usable_gib=usable_gib)

    assert sum(finding.rule in {"ST49", "HR05"} for finding in analyse(design)) == short_count
    assert list(overfull_arrays(design).values()) == [15 * TIB] * short_count
    assert status(design, RowId.DISK) == [Status.MISSED if short_count else Status.MET]


def test_a_restore_finds_only_the_space_that_the_array_has():
    design = estate()

    assert free_space_gib(design, Down(), design.arrays[0].site) == pytest.approx(6 * TIB)  # 15 × 2 − 20 × 1.2


def test_the_ratio_is_open_in_every_variant_until_the_vendor_confirms_that_ratio():
    usual = estate(ratio=1)
    project = Project(designs=(usual.evolve(id="a", label="A"), usual.evolve(id="b", label="B")))
    stated = edited(project, SetFact("a", DATA_REDUCTION.id, 2))
    confirmed = edited(stated, ConfirmAssumptions("a", (CONFIRMED_REDUCTION,)))
    raised = edited(confirmed, SetFact("a", DATA_REDUCTION.id, 3))

    others = [step.design("b") for step in (project, stated, confirmed, raised)]
    assert [status(design, RowId.DATA_REDUCTION) for design in others] == [[], ["open"], ["met"], ["open"]]
    assert [design.arrays[0].planned_gib / TIB for design in others] == [30, 15, 15, 10]


def test_a_ratio_below_one_is_refused():
    design = estate()

    with pytest.raises(DesignerError):
        edited(Project(designs=(design,)), SetFact(design.id, DATA_REDUCTION.id, 0.5))


def test_changes_names_both_facts():
    basis, ratio = map(plain, requirement_changes(estate(basis="provisioned", ratio=1), estate()))

    assert basis == f"{ARRAY_BASIS.title}: Provisioned space → Used space."
    assert ratio == f"{DATA_REDUCTION.title}: 1:1 → 2:1."


@pytest.mark.slow
def test_the_document_orders_that_capacity_and_calls_the_ratio_an_assumption():
    words = " ".join(statement.text for statement in printed_for(Project(designs=(estate(),))).statements)

    assert "at least 15,360 GiB usable" in words
    assert "A data reduction of 2:1 is assumed" in words
    assert "Have the array vendor confirm the data reduction" in words
    assert "data reduction are not counted" not in words
