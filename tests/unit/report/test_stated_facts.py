"""The document states today's facts: capacity after growth and origins."""

import pytest

from designer.assessment.assess import Assessment
from designer.assessment.targets import capacity_checks
from designer.base.texts import ENGLISH
from designer.drawing.graphics.ruler import BundledRuler
from designer.editing.requirements.imported_texts import is_source
from designer.importing.formats import FORMATS
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.report.chapter import Chapter
from designer.report.content import Section
from designer.report.sections.hld.architecture import architecture_section
from designer.report.sections.hld.servers import servers_section, workload_table
from designer.report.stated_facts import printed_entries, stated_facts
from designer.report.wording.typed_texts import typed_texts
from tests.support.designs import changed, changed_all, with_settings
from tests.support.documents import gather, registers_beside
from tests.support.old_files import with_sentences
from tests.support.plain_texts import plain
from tests.support.shipped import gathered
from tests.support.storage_designs import on_storage
from tests.unit.report.sections.hld.test_design_chapters import rows

SHAPES = [(2, 2, "activecluster"), (3, 2, "hyper-v-replica"), (3, 0, "none")]


def loaded(growth, ratio=None, shape=SHAPES[0]):
    """Two nodes survive, with 8 cores and memory for 16 VMs. The 8 VMs have 16 vCPUs and fill half of their volume."""
    design = on_storage(shape[2], *shape[:2], WitnessPlace.NONE, volumes=1, vms=8)
    design = changed_all(design, "nodes", sockets=1, cores_per_socket=4, memory_mib=8 * 4152 + 2048, reserve_mib=2048)
    design = changed_all(design, "vms", vcpus=2, disk_gib=100)
    (lun,) = design.luns
    design = changed_all(design, "luns", r1=lun.r1.evolve(size_gib=1600), r2=lun.r2 and lun.r2.evolve(size_gib=1600))
    design = with_settings(design, "targets", restart_on_site=False)
    return with_settings(design, "requirements", workload_growth_percent=growth, vcpus_per_core=ratio)


def missed(design):
    return {check.id for check in capacity_checks(design) if not check.is_met}


def printed(project):
    return [entry.text for entry in printed_entries(project, project.designs[0])]


@pytest.mark.sweep(every=4)
@pytest.mark.parametrize("shape", SHAPES)
@pytest.mark.parametrize(("target", "most"), [("vcpu-ratio", 50), ("headroom", 79), ("disk-space", 100)])
def test_each_capacity_lasts_up_to_its_growth(shape, target, most):
    assert target not in missed(loaded(most, 3, shape))
    assert target in missed(loaded(most + 2, 3, shape))


def test_a_fact_that_is_not_set_is_not_checked():
    assert [check.id for check in capacity_checks(loaded(None))] == ["headroom"]


def test_a_single_host_is_checked_in_normal_operation():
    host = changed_all(build(Blueprint(1, 0, vms=2)), "nodes", memory_mib=4 * 4152 + 2048, reserve_mib=2048)

    assert "headroom" in missed(with_settings(host, "requirements", workload_growth_percent=90))


def test_the_standby_array_must_hold_the_grown_replicas():
    """800 GiB on volumes that are 80 % full take 1,000 GiB today, and 1,200 after growth."""
    today, grown = (
        changed(loaded(growth, None, SHAPES[1]), "arrays", "array-s", usable_gib=1100) for growth in (0, 20)
    )

    assert (missed(today), missed(grown)) == (set(), {"disk-space"})


def test_the_capacity_table_has_the_sums_of_today_and_after_growth():
    variant = Assessment(loaded(50, 3))
    table = list(rows(Section("", (workload_table(variant, in_detail=True),)), "Capacity").values())

    assert ["2", "64.9", "48.7", "25.0 %"] in rows(servers_section(variant), "Capacity").values()
    assert ["2", "64.9", "32.4", "50.0 %", "48.7", "25.0 %"] in table
    assert ["2", "8", "16", "2", "24", "3"] in table
    assert ["", "1,600", "800", "50.0 %", "1,200", "75.0 %"] in table


def test_the_assumptions_say_that_no_growth_is_planned():
    facts = stated_facts(loaded(None))

    assert [plain(value) for title, value, _ in facts if plain(title) == "Growth"] == ["none planned"]


@pytest.mark.every_case
def test_the_documents_note_the_growth_under_the_targets():
    _, facts, *_ = registers_beside(gathered("rolling-disaster"), Chapter.SUMMARY, Chapter.TESTS).blocks

    assert plain(facts.text).startswith("Growth: 20 %.")


def test_each_assumption_has_its_origin():
    design = changed_all(loaded(30, 4), "vms", measured_write_mib_s=2)
    facts = stated_facts(design)

    assert {("30 %", "stated"), ("4", "default"), ("16 MiB/s", "measured")} <= {
        (plain(value), plain(origin)) for _, value, origin in facts
    }


def test_the_name_of_a_format_is_no_reason():
    assert all(is_source(known.product) for known in FORMATS)


@pytest.mark.parametrize(("product", "is_printed"), [("s2d-stretch", True), ("activecluster", False)])
def test_an_imports_assumption_about_pools_is_printed_only_for_a_design_with_one(product, is_printed):
    sentence = "Storage Spaces Direct is assumed to take 16\u00a0GiB on each server."
    design = on_storage(product, witness=WitnessPlace.NONE, vms=6)

    assert (sentence in printed(with_sentences(design, (sentence, "–")))) is is_printed


def test_what_an_import_assumed_for_its_own_variant_is_not_printed_for_another():
    imported = loaded(0, None).evolve(id="imported", description="Imported from CSV: 0 hosts and 45 VMs.")
    proposed = imported.evolve(id="proposed", description="")
    text = "The inventory lists no hosts; 2 servers are planned at each site."
    project = with_sentences(imported, (text, "–")).evolve(designs=(imported, proposed))

    assert [len(printed_entries(project, design)) for design in project.designs] == [1, 0]


@pytest.mark.parametrize(
    ("description", "is_own"), [("Imported from CSV: 0 hosts and 45 VMs.", False), ("Built in 2019.", True)]
)
def test_an_imports_description_is_neither_printed_nor_the_architects_text(description, is_own):
    project = Project(designs=(loaded(0, None).evolve(description=description),))

    assert (description in [typed.text for typed in typed_texts(project)]) is is_own
    section = architecture_section(gather(project, ENGLISH, BundledRuler()).chosen, with_description=True)
    assert (description in [getattr(block, "text", None) for block in section.blocks]) is is_own
