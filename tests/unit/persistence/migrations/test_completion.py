"""What an older file does not say is worked out when it is read, also for its baselines and when it is damaged."""

import json

import pytest

from designer.model.note import Waiver
from designer.model.project import Project
from designer.model.project_data.baseline import Baseline
from designer.model.project_data.register import DocumentDetails, Translation
from designer.model.value_kind import ValueKind
from designer.persistence.migrations.malformed import is_malformed
from designer.persistence.salvage import salvage
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built
from tests.support.designs import changed, with_settings
from tests.support.old_files import growth_sentence, in_format_15, migrated, with_sentences

SIZED_FOR = "Sized for 4 VMs from CSV."


def design_with(growth=None):
    return with_settings(built(Blueprint(2, 2, vms=4)), "requirements", workload_growth_percent=growth)


def with_baseline(project):
    return project.evolve(kept_baselines=(Baseline(id="baseline-1", name="Offer", designs=project.designs),))


def all_designs(project):
    return [design for holder in (project, *project.kept_baselines) for design in holder.designs]


def growths(project):
    return [design.cluster.requirements.workload_growth_percent for design in all_designs(project)]


def with_large_node():
    return Project(designs=(changed(design_with(), "nodes", "s2", memory_mib=1 << 20),))


@pytest.mark.parametrize("is_czech", [False, True])
@pytest.mark.parametrize(("growth", "stored", "stated"), [(None, [20], 20), (None, [20, 30], 30), (10, [20], 10)])
def test_the_latest_sentence_states_the_growth_unless_the_design_has_one(growth, stored, stated, is_czech):
    older = with_sentences(design_with(growth), *map(growth_sentence, stored), is_czech=is_czech)

    project = migrated(with_baseline(older))

    assert growths(project) == [stated, stated]
    assert (project.registers, project.document.translations) == ((), ())


def test_a_sentence_states_the_vcpus_per_core():
    sentence = "After the loss of a site, a physical core is to carry at most 2.5 vCPUs; CPU use is not considered."

    (design,) = migrated(with_sentences(design_with(), (sentence, "–"))).designs

    assert design.cluster.requirements.vcpus_per_core == 2.5


def test_a_growth_that_the_vms_have_outgrown_stays_an_assumption():
    """Eleven times the VMs' disks do not fit on their LUNs."""
    older = with_sentences(design_with(), growth_sentence(20), growth_sentence(1000))

    project = migrated(older)

    assert project.designs == older.designs
    (assumption,) = project.registers
    assert "1,000" in assumption.text
    assert "1\u00a0000" in project.document.own_words("cs")[assumption.text]


def test_an_impossible_growth_does_not_keep_the_file_from_opening():
    assert growths(migrated(with_sentences(design_with(), growth_sentence(99_999)))) == [None]


@pytest.mark.parametrize("edit", [{"text": growth_sentence(25)[0]}, {"reason": "The budget"}, {"status": "agreed"}])
def test_a_sentence_that_the_architect_has_worked_on_stays_and_states_nothing(edit):
    older = with_sentences(design_with(), growth_sentence(20))
    entry = older.registers[0].evolve(**edit)

    project = migrated(older.evolve(registers=(entry,)))

    assert [(kept.text, kept.status) for kept in project.registers] == [(entry.text, entry.status)]
    assert growths(project) == [None]


def test_an_imports_question_is_removed_and_its_other_assumptions_stay():
    texts = ("Warning: Column “RPO”: It holds numbers.", "Hosts are assigned to sites by cluster.")

    project = migrated(with_sentences(design_with(), *((text, "–") for text in texts)))

    assert [(entry.text, entry.reason) for entry in project.registers] == [(texts[1], "CSV")]


@pytest.mark.parametrize(
    ("generated", "stored", "kept"),
    [
        (SIZED_FOR, SIZED_FOR, ""),
        (f"{SIZED_FOR} 1 entry was skipped: template (1).", f"{SIZED_FOR} 1 entry was skipped: template (1).", ""),
        (SIZED_FOR, f"{SIZED_FOR} Ours.", f"{SIZED_FOR} Ours."),
        ("Sized for 6 VMs from CSV.", "Sized for 6 VMs from CSV. Ours.", "Ours."),
        (SIZED_FOR, "Sized for 200 VMs from the roadmap.", "Sized for 200 VMs from the roadmap."),
    ],
)
def test_a_description_keeps_the_architects_words(generated, stored, kept):
    document = DocumentDetails(translations=(Translation(text=generated, language="cs", said="–"),))

    project = migrated(Project(designs=(design_with().evolve(description=stored),), document=document))

    assert project.designs[0].description == kept


def test_a_baseline_learns_of_its_set_values_and_of_the_vendors_support():
    (design,) = with_large_node().designs
    older = Project(designs=(design.evolve(waivers=(Waiver(rule="SD26", reason="In writing"),)),))

    current, earlier = all_designs(migrated(with_baseline(older), records_set_values=False))

    assert ValueKind.MEMORY in earlier.node("s2").set_values
    assert earlier.cluster.requirements.has_vendor_support
    assert earlier == current


def test_a_design_that_records_its_set_values_is_left_as_it_is():
    assert migrated(with_large_node()) == with_large_node()


def test_retired_keys_are_no_damage():
    assert not is_malformed(json.loads(in_format_15(with_large_node())))


@pytest.mark.parametrize(
    "damage",
    [
        lambda data: data,
        lambda data: data[: data.index(b'\n "schema"')],
        lambda data: data.replace(b'"networks": [', b"\0" * 20),
    ],
    ids=["none", "schema-cut-off", "overwritten"],
)
def test_a_rescue_keeps_the_sizes_and_links_of_an_older_file(damage):
    older = with_large_node()

    rescued = salvage(damage(in_format_15(older, records_set_values=False)), "old.geocluster")

    (design,) = rescued.project.designs
    assert ValueKind.MEMORY in design.node("s2").set_values
    assert len(design.replication_links) == 1
    assert not any("growth_percent" in str(line) or "priorities" in str(line) for line in rescued.dropped)
