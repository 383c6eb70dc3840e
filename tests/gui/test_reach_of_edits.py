"""The notice of an edit says which variants it reached."""

import pytest

from designer.app.services.notices import Notice
from designer.base.texts import msg
from designer.editing.commands.placement import MoveElements
from designer.editing.commands.properties import SetClusterSetting, SetProperty, SetVote
from designer.editing.requirements.commands import SetFact
from tests.support.shipped import sample_project
from tests.support.widgets import recorded
from tests.support.windows import one_undo_step

pytestmark = pytest.mark.slow
FIFTY_TIB = 50 * 1024


@pytest.fixture
def notices(controller):
    project = sample_project("three-variants")
    controller.adopt(project, None)
    controller.show_design(project.designs[1].id)
    return recorded(controller.noticed)


def type_capacity(controller):
    controller.run(SetProperty(controller.design_id, controller.design.arrays[0].id, "usable_gib", FIFTY_TIB))


def capacities(controller):
    return [design.arrays[0].usable_gib for design in controller.project.designs]


def test_an_array_is_applied_to_all_variants_in_the_same_undo_step(controller, notices):
    with one_undo_step(controller):
        type_capacity(controller)
        (notice,) = notices
        assert str(notice.message) == "Array capacity: changed only in 2+1."
        assert str(notice.action_text) == "Apply to all variants"
        assert capacities(controller) == [None, FIFTY_TIB, None]

        notice.action()

        assert capacities(controller) == [FIFTY_TIB] * 3
        assert str(notices[-1].message) == "Array capacity: copied from 2+1 to 1+1 and 2+2."


def test_the_witness_type_is_applied_to_all_variants(controller, notices):
    controller.run(SetProperty(controller.design_id, controller.design.witness.id, "kind", "cloud"))
    assert str(notices[-1].message).endswith("Witness type: changed only in 2+1.")

    notices[-1].action()

    witnesses = [(design.witness.kind, design.witness.site) for design in controller.project.designs]
    assert witnesses == [("cloud", None)] * 3


def test_a_cluster_setting_is_applied_to_all_variants(controller, notices):
    controller.run(SetClusterSetting(controller.design_id, "timings.vm_boot_ms", 77_000))
    assert str(notices[-1].action_text) == "Apply to all variants"

    notices[-1].action()

    assert [design.cluster.timings.vm_boot_ms for design in controller.project.designs] == [77_000] * 3


def test_a_server_among_other_node_counts_can_be_made_automatic(controller, notices):
    controller.run(SetProperty(controller.design_id, controller.design.nodes[0].id, "memory_mib", 2048 * 1024))
    (notice,) = notices
    assert str(notice.message).startswith("Memory: changed only in 2+1.")
    assert str(notice.action_text) == "Make automatic"

    notice.action()

    assert controller.design.nodes[0].memory_mib == 384 * 1024


def test_any_other_choice_says_that_it_stayed(controller, notices):
    controller.run(SetVote(controller.design_id, controller.design.nodes[0].id, 0))

    (notice,) = notices
    assert str(notice.message).endswith("Changed only in 2+1.")
    assert notice.action is None


def test_a_callers_own_notice_says_so_too(controller, notices):
    type_capacity(controller)
    controller.confirm_edit(Notice(msg("Done.")))

    assert str(notices[-1].message) == "Done. Changed only in 2+1."


def test_a_fact_names_the_variants_that_it_reached(controller, notices):
    controller.run(SetFact(controller.design_id, "growth", 21))

    assert "also applies to 1+1 and 2+2." in str(notices[0].message)


def test_a_position_gives_no_notice(controller, notices):
    assert controller.run(MoveElements(controller.design_id, (controller.design.nodes[0].id,), 8, 0))

    assert notices == []


def test_a_single_variant_gives_no_notice(controller, notices):
    controller.adopt(controller.project.evolve(designs=(controller.design,), recommended=None, scenarios=()), None)
    type_capacity(controller)

    assert notices == []
