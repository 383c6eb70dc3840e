"""Help for every field: whatever the inspector lets a person set has a meaning, and no meaning is left over."""

import pytest

from designer.model.backup import BackupPolicy
from designer.model.era import Era
from designer.model.labels.cluster_help import CLUSTER_MEANINGS
from designer.model.labels.element_help import ELEMENT_MEANINGS
from designer.model.node import HostSize
from designer.model.storage.catalogue import ACTIVECLUSTER, OTHER_REPLICATION, S2D_CAMPUS, S2D_STRETCH
from designer.model.switch import NetworkLayout
from designer.model.workload import MemoryKind, SizeKind, WorkloadKind
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.storage_choice import StorageChoice
from tests.support.builders import full_project
from tests.support.surroundings import surrounded
from tests.support.tiers import ERP, tiered
from tests.support.today import with_today
from tests.support.unstretched import replicated

pytest.importorskip("PySide6.QtWidgets", exc_type=ImportError)

from designer.analysis.sources import SOURCES
from designer.app.formatting.requirement_fields import FIELDS, SIZING_CHOICES
from designer.app.panels.fields.field_spec import EditorKind
from designer.app.panels.fields.field_table import cluster_sections, holder_of, sections_of
from designer.app.panels.properties.field_help import meaning_of
from designer.app.panels.tables.table_cells import Rows, is_missing, narrowed, used_columns


def _fields():
    """Every owner with the path of each of its fields that can be set."""
    current = (
        build(
            Blueprint(
                2, 2, witness=witness, era=Era.W2025, storage=StorageChoice(product), network=NetworkLayout.CONVERGED
            )
        )
        for product, witness in (
            (ACTIVECLUSTER, WitnessPlace.DISK),
            (S2D_CAMPUS, WitnessPlace.CLOUD),
            (S2D_STRETCH, WitnessPlace.THIRD),
            (OTHER_REPLICATION, WitnessPlace.DISK),
        )
    )
    for design in (
        *full_project().designs,
        with_today().today,
        *current,
        surrounded(replicated()),
        tiered(replicated(), (ERP, slice(1))),
    ):
        dynamic = [vm.evolve(memory=vm.memory.evolve(kind=MemoryKind.DYNAMIC)) for vm in design.vms]
        roles = [vm.evolve(kind=WorkloadKind.SQL_SERVER) for vm in design.vms]
        assumed = [vm.evolve(assumed_sizes=(SizeKind.MEMORY,)) for vm in design.vms]
        assumed += [node.evolve(assumed_sizes=tuple(HostSize)) for node in design.nodes]
        unplaced = [design.witness.evolve(is_location_unknown=True)] if design.witness else []
        elements = (*design.elements(), *dynamic, *roles, *assumed, *unplaced)
        owners = [(element, sections_of(design, element)) for element in elements]
        for owner, sections in (*owners, (design.cluster, (*cluster_sections(), *cluster_sections(design)))):
            for section in sections:
                yield from ((owner, spec.path) for spec in section.fields if spec.look is not EditorKind.COMPUTED)
        for node in design.nodes:
            columns = (*used_columns(design, Rows.ADAPTERS), *used_columns(design, Rows.PORTS))
            yield from ((node, narrowed(node, spec).path) for spec in columns if not is_missing(node, spec))
        yield from ((design.cluster, name) for name in SIZING_CHOICES)


@pytest.mark.every_case
def test_every_field_of_the_inspector_has_a_meaning():
    """A new field needs an entry in model/element_meanings.py or model/cluster_meanings.py."""
    unexplained = {
        f"{type(holder_of(owner, path)).__name__}.{path.rpartition('.')[2]}"
        for owner, path in _fields()
        if meaning_of(owner, path) is None
    }

    assert unexplained == set()


@pytest.mark.every_case
def test_no_meaning_is_left_over():
    used = {id(meaning_of(owner, path)) for owner, path in _fields()}
    used |= {id(CLUSTER_MEANINGS[field.meaning]) for field in FIELDS if field.meaning}
    used |= {id(CLUSTER_MEANINGS[f"BackupPolicy.{name}"]) for name in BackupPolicy.model_fields}  # in its dialog

    assert [key for key, one in (ELEMENT_MEANINGS | CLUSTER_MEANINGS).items() if id(one) not in used] == []


def test_meanings_cite_publications_that_there_are():
    cited = {number for one in (*ELEMENT_MEANINGS.values(), *CLUSTER_MEANINGS.values()) for number in one.references}

    assert cited <= SOURCES.keys()
