"""The smallest change with which a variant would meet every target, and rank first, is an improvement."""

import pytest

from designer.assessment.assess import Assessment
from designer.comparison.improvements import search
from designer.comparison.improvements.remedy import changes_to_meet_targets
from designer.editing.commands.properties import SetClusterSetting
from designer.editing.requirements.commands import SetFact
from designer.editing.requirements.table import AUTOMATIC_SITE_RECOVERY, CONFIRMED
from designer.model.project import Project
from designer.model.storage.catalogue import OFFERED
from designer.model.value_kind import ValueKind
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.sizing.links import with_set_rate
from designer.planning.storage_choice import MediatorPlace
from tests.support.client_facts import edited, unnamed
from tests.support.designs import changed, with_settings
from tests.support.improvements import best_improvement, changes, improvements_of
from tests.support.product_designs import design_on

pytestmark = pytest.mark.every_case

THIRD = WitnessPlace.THIRD


def test_the_cheapest_of_the_variants_that_can_be_mended_comes_first():
    """1+1 never restarts on site, and 2+2 with a witness has a server more."""
    designs = (build(Blueprint(*nodes)) for nodes in ((1, 1), (2, 2), (2, 1)))
    found = best_improvement(*(CONFIRMED.write(design, {AUTOMATIC_SITE_RECOVERY.id: True}) for design in designs))

    assert (found.based_on, str(found.label)) == ("two-plus-one", "2+1 with a witness")
    assert changes(found) == ["a file share witness at a third site", "no quorum vote for P2"]


def test_a_cheaper_variant_is_mended_although_another_meets_every_target():
    found = best_improvement(*(build(Blueprint(*nodes, witness=THIRD)) for nodes in ((1, 1), (2, 2), (2, 1))))

    assert (found.based_on, changes(found)) == ("two-plus-one", ["no quorum vote for P2"])
    assert not any(ValueKind.VOTE in node.set_values for node in found.design.nodes)


def test_a_clearly_dearer_variant_is_not_tried(monkeypatch):
    sound, larger = (build(Blueprint(*nodes, witness=THIRD)) for nodes in ((2, 2), (4, 3)))
    monkeypatch.delattr(search, "with_other_settings")

    assert not Assessment(larger).meets_targets
    assert "four-plus-three" not in [found.based_on for found in improvements_of(Project(designs=(sound, larger)))]


def test_nothing_is_suggested_if_no_small_change_helps():
    sound = build(Blueprint(2, 2, witness=THIRD))

    assert not changes_to_meet_targets(Assessment(build(Blueprint(1, 1))))
    assert not changes_to_meet_targets(Assessment(with_settings(sound, "targets", recovery_s=1)))


def test_a_witness_is_not_suggested_while_the_link_is_too_slow_for_the_writes():
    design = build(Blueprint(2, 2))
    slow = with_set_rate(design, [link.id for link in design.replication_links], 2)

    assert changes_to_meet_targets(Assessment(design))
    assert not changes_to_meet_targets(Assessment(slow))


def test_memory_is_added_only_where_it_is_short():
    """Six VMs of 4 GiB need 24.3 GiB, and the two nodes of the secondary site have 8 GiB each."""
    found = best_improvement(build(Blueprint(2, 2, witness=THIRD, node_memory_mib=65_536, secondary_memory_mib=8192)))
    memory = {node.id: node.memory_mib for node in found.design.nodes}

    assert (memory["p1"], len(found.changes)) == (65_536, 1)
    assert changes(found)[0].endswith("of memory in S1 and S2")
    assert 0.9 * sum(node.available_mib for node in found.design.nodes_in("site-s")) >= 24.3 * 1024


def test_active_active_arrays_get_their_mediator():
    product = next(product for product in OFFERED if product.id == "activecluster")

    for place in (MediatorPlace.NONE, MediatorPlace.PRIMARY):
        assert changes(best_improvement(design_on(product, mediator=place))) == ["a mediator at a third site"]


def test_the_vms_stay_where_the_architect_put_them():
    design = changed(build(Blueprint(2, 2)), "vms", "vm-01", node="p2")

    assert [vm.node for vm in best_improvement(design).design.vms] == [vm.node for vm in design.vms]


def test_a_shorter_interval_is_suggested_where_the_mended_variant_would_rank_first():
    """Replication every 5 minutes loses more than 5 minutes of data; the next shorter interval is 30 s."""
    project = edited(unnamed(), SetClusterSetting("replica", "replica.interval_s", 300))
    project = edited(project, SetFact("stretched", "site-rto", 14_400), SetFact("stretched", "site-rpo", 300))
    designs = [project.design(key) for key in ("stretched", "replica")]
    assert [Assessment(design).meets_targets for design in designs] == [True, False]

    found = best_improvement(*designs)

    assert (found.based_on, found.design.replica.interval_s) == ("replica", 30)
    assert best_improvement(*designs, found.design.evolve(id="added")).based_on != "replica"
