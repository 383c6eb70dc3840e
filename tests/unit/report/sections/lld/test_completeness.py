"""The low-level design gives a builder what it refers to, and speaks of nothing that the design lacks."""

from functools import cache

import pytest

from designer.base.texts import ENGLISH
from designer.costs.equipment_titles import array_text
from designer.costs.parts import backup_parts
from designer.infrastructure.backup.connection import repository_ports_text
from designer.infrastructure.backup.plan import backup_plan
from designer.model.backup import CopyPlace
from designer.model.prices import PriceList
from designer.report.sections.bill.lines import bill_lines
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.failures import failure_list
from designer.report.sections.hld.core_network import client_topics, core_network_blocks
from designer.report.sections.inventory.materials import bill_note
from designer.report.sections.lld.cabling import cabling_section
from designer.runbook.assemble import assemble
from designer.runbook.outline import outline
from designer.runbook.provisioning.addressing import routing_step
from designer.runbook.writers.markdown import markdown
from tests.support.designs import changed_all
from tests.support.evidence import evidence_of
from tests.support.plain_texts import prose_of
from tests.support.storage_designs import on_storage
from tests.support.switched import switched
from tests.support.tiers import STANDARD, TEST, tiered
from tests.support.unstretched import replicated, single_site
from tests.unit.report.sections.hld.test_backup import backed_up, plain

RESTORE = "Restore from backup"


@cache
def on_arrays():
    return assemble(backed_up(switched(), copy_place=CopyPlace.SECONDARY))


@cache
def on_pools():
    return assemble(switched("s2d-stretch"))


def one_site():
    return assemble(backed_up(single_site(2, vms=2)))


def two_clusters_without_a_policy():
    design = tiered(replicated(2, 2, vms=2), (STANDARD, slice(1)), (TEST, slice(1, 2)))
    return assemble(design.evolve(vms=tuple(vm.evolve(replicated=vm.tier != "Test") for vm in design.vms)))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("make", "expected"),
    [
        (on_arrays, RESTORE),
        (on_pools, "Link failure between the primary site and the secondary site"),
        (one_site, RESTORE),
        (two_clusters_without_a_policy, RESTORE),
    ],
)
def test_every_procedure_of_the_failure_table_exists(make, expected):
    runbook = make()
    named = set()
    for *_, procedures, _ in failure_list(evidence_of(runbook.design).chosen).rows:
        named.update(title.removesuffix(" (HVSTANDBY)") for title in plain(procedures).split(", then "))
    named.discard("–")

    assert expected in named
    assert named <= {plain(procedure.title) for procedure in runbook.procedures if procedure.steps}
    assert named <= {plain(procedure.title) for procedure in outline(runbook.design)}


@pytest.mark.parametrize(("mb_s", "count", "gbit"), [(100, 2, 1), (1000, 2, 10), (1001, 2, 25), (15_000, 3, 100)])
def test_a_repository_has_ports_for_the_restore_rate_and_a_spare(mb_s, count, gbit):
    """At 80 % load, each Gbit/s carries 100 MB/s."""
    plan = backup_plan(backed_up(single_site(2, vms=2), restore_mb_s=mb_s))

    assert plain(repository_ports_text(plan)) == f"{count} × Ethernet at {gbit} Gbit/s"


@pytest.mark.slow
def test_every_output_connects_the_repositories():
    design = on_arrays().design
    duties = plain(*(text for _, text in client_topics(design)))
    step = plain(*on_arrays().procedures[0].steps[-1].points)

    assert all("2 × Ethernet at 10 Gbit/s" in plain(part.title) for part in backup_parts(design))
    for text in (duties, step, prose_of(core_network_blocks(design)[-1]), prose_of(cabling_section(design))):
        assert "2 × Ethernet at 10 Gbit/s" in text
        assert "management network at 5 Gbit/s. The copy must be routed over" in text


@pytest.mark.slow
def test_encrypted_data_is_restored_from_the_immutable_copy():
    assert "After an attack, restore from the repository at the secondary site." in markdown(on_arrays(), ENGLISH)


@pytest.mark.slow
def test_the_runbook_names_only_what_the_design_has():
    assert "servers and arrays" not in markdown(on_pools(), ENGLISH)
    for absent in ("RoCE", "(Other)", "Third site. Cut the power"):
        assert absent not in markdown(on_arrays(), ENGLISH)


def test_the_vlans_that_the_vms_bring_along_get_gateways_too():
    (step,) = routing_step(changed_all(switched(), "vms", networks="Staff=110, Pupils=120"))

    assert "own VLANs (110, 120)" in str(step.points[-1])


@pytest.mark.parametrize(("product", "is_mirrored_by_arrays"), [("active-active", True), ("storage-replica", False)])
def test_a_vendor_neutral_array_is_ordered_with_the_replication_that_it_needs(product, is_mirrored_by_arrays):
    design = switched(product)

    assert ("active-active" in str(array_text(design, design.arrays[0]))) == is_mirrored_by_arrays


@pytest.mark.parametrize(
    ("product", "has_pool"), [("s2d-stretch", True), ("s2d-campus", True), ("storage-replica", False)]
)
def test_the_bill_gives_the_hardware_conditions_of_a_pool(product, has_pool):
    note = str(bill_note(switched(product), None))

    assert ("Windows Server Catalog" in note) == has_pool
    assert ("power-loss protection" in note) == has_pool


@pytest.mark.parametrize(
    ("product", "is_stretched", "is_said"),
    [("s2d-stretch", True, True), ("s2d-stretch", False, False), ("s2d-campus", True, False)],
)
def test_a_vm_vlan_across_sites_comes_with_the_advice_against_it(product, is_stretched, is_said):
    design = changed_all(switched(product), "networks", stretched=is_stretched)

    said = " ".join(map(str, writer_of(design).network_sentences(design)))

    assert ("advises against a stretched VLAN" in said) == is_said


def three_plus_two():
    """Every node votes, so the primary site has the majority."""
    return on_storage("activecluster", 3, 2)


@pytest.mark.slow
def test_a_failure_names_the_procedure_that_is_written_for_it_and_redirected_io():
    table = failure_list(evidence_of(three_plus_two()).chosen)
    rows = {str(getattr(row[0], "text", row[0])): row for row in table.rows}

    assert str(rows["Primary site"][6]) == "The primary site fails"
    assert str(rows["witness, then Primary site"][6]) == "Force quorum"
    assert "redirected I/O" in str(rows["all server-to-array fabrics of the primary site"][1].text)


def test_the_bill_says_what_the_link_to_the_witness_is():
    groups = bill_lines(three_plus_two(), PriceList(), in_detail=True)
    (link,) = (line for lines in groups.values() for line in lines if str(line.title) == "Link to the witness")

    assert "WAN or internet access" in str(link.remark)
