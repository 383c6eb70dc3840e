"""Sizing an early import anew allows for the growth of its first sizing."""

import pytest

from designer.editing.requirements.commands import SetFact
from designer.editing.requirements.imported_assumptions import entries_in_use
from designer.editing.revision.regenerate import Regenerate
from designer.planning.blueprint import WitnessPlace
from tests.support.designs import changed_all, with_settings
from tests.support.edits import edited
from tests.support.old_files import growth_sentence, migrated, with_sentences
from tests.support.storage_designs import on_storage

pytestmark = pytest.mark.every_case


def outgrown():
    """The servers hold today's VMs, but not the 100 % growth for which the import once sized them."""
    design = on_storage("activecluster", 2, 2, WitnessPlace.THIRD, vms=20)
    design = changed_all(with_settings(design, "requirements", workload_growth_percent=None), "nodes", memory_mib=65536)
    project = migrated(with_sentences(design, growth_sentence(100)))
    assert project.designs[0].planned_growth_percent == 0
    return project, design.id


def test_resizing_gives_the_sizes_of_the_first_growth():
    project, design_id = outgrown()
    resize = Regenerate((design_id,), releases_sizes=True)

    resized = edited(project, resize)

    (design,), (stated,) = resized.designs, edited(project, SetFact(design_id, "growth", 100), resize).designs
    assert design.planned_growth_percent == 100
    assert (design.nodes, design.arrays, design.luns) == (stated.nodes, stated.arrays, stated.luns)
    assert resized.registers == ()


def test_a_growth_that_was_entered_since_comes_first():
    project, design_id = outgrown()

    stated = edited(project, SetFact(design_id, "growth", 10))

    assert entries_in_use(stated) == ()
    assert edited(stated, Regenerate((design_id,), releases_sizes=True)).designs[0].planned_growth_percent == 10
