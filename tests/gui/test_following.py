"""Automatic values in the window: the notice after an edit, the bar of a stale file, a variant's menu, and undo."""

import pytest
from PySide6.QtWidgets import QPushButton

from designer.app.commands.key_conflicts import key_refusal
from designer.app.commands.key_lists import key_groups
from designer.editing.commands.comparison import KeepBaseline, RestoreDesign
from designer.editing.commands.elements import AddElement, RemoveElements
from designer.editing.commands.properties import MoveVms, SetProperty
from designer.editing.requirements.commands import SetFact, SetOwnedEquipment, SwapSites
from designer.editing.revision.revise import revise
from designer.editing.support.new_elements import ElementKind
from designer.model.equipment import Equipment, EquipmentKind
from designer.model.era import Era
from designer.model.prices import Price
from designer.model.project import Project
from designer.model.set_values import as_set
from designer.model.site import SiteRole
from designer.model.value_kind import ValueKind
from designer.planning.generate import generate
from tests.support.client_facts import edited, in_brno, plain, server
from tests.support.estates import estate
from tests.support.prices import prices_for
from tests.support.shipped import sample_project
from tests.support.unstretched import single_site
from tests.support.widgets import recorded

pytestmark = pytest.mark.every_case

GIB = 1024


def variant(nodes):
    """Return 384 GiB of VMs. With a node down, two nodes need 512 GiB each, and three need 256 GiB."""
    design = single_site(nodes, vm_memory_mib=32 * GIB)
    servers = tuple(as_set(node.evolve(cores_per_socket=48), ValueKind.CPU) for node in design.nodes)
    requirements = design.cluster.requirements.evolve(workload_growth_percent=0)
    targets = design.cluster.targets.evolve(covers_site_loss=False)
    cluster = design.cluster.evolve(targets=targets, requirements=requirements)
    return generate(design.evolve(label=f"N{nodes}", nodes=servers, cluster=cluster))


@pytest.fixture(scope="module")
def project():
    designs = variant(2), variant(3)
    return Project(designs=designs, prices=prices_for(designs[0], {"server": Price(once=9000)}))


@pytest.fixture(scope="module")
def stale(project):
    """The VMs have grown to 768 GiB, and the servers have not."""
    return revise(project, SetFact(project.designs[0].id, "growth", 100), follows=False).project


@pytest.fixture
def notices(controller, project):
    controller.adopt(project, None)
    return recorded(controller.noticed)


def memory(controller):
    return [design.nodes[0].memory_mib // GIB for design in controller.project.designs]


def test_one_notice_reports_the_sizes_and_keeps_them_in_the_same_step(controller, notices, project):
    controller.run(SetFact(controller.design_id, "growth", 100))
    (notice,) = notices
    assert "N2: Memory per server 512\u00a0GiB → 1,024\u00a0GiB" in str(notice.message)
    assert "Hardware was also resized in N3. In N2, the quotation no longer applies to the changed servers." in str(
        notice.message
    )
    assert (str(notice.action_text), str(notice.other_text)) == ("Change only this variant", "Keep previous sizes")

    notice.other()

    assert memory(controller) == [512, 256]
    assert controller.design.cluster.requirements.workload_growth_percent == 100
    controller.undo()
    assert controller.project is project


def test_the_notice_reports_a_shorter_replication_interval(controller, notices):
    controller.adopt(Project(designs=(generate(estate("hyper-v-replica", (2, 2), 6)),)), None)

    controller.run(SetFact(controller.design_id, "site-rpo", 120))

    (notice,) = notices
    assert "Replication interval 5\u00a0min → 30\u00a0s" in str(notice.message)


def test_a_moved_vm_moves_no_other_and_no_other_is_flashed(controller, notices):
    flashed = []
    controller.came_back.connect(lambda touched, selected: flashed.append((set(touched), selected)))
    vm = controller.design.vms_on("p1")[0]

    controller.run(MoveVms(controller.design_id, (vm.id,), "p2"))
    assert len(controller.design.vms_on("p2")) == 7
    controller.undo()
    controller.redo()

    assert [str(notice.message) for notice in notices] == ["Changed only in N2."]
    assert flashed == [({vm.id, controller.design.group_of(vm.id).id}, (vm.id,))] * 2


def test_the_first_sizes_of_a_design_are_not_announced(controller, notices, project):
    design = project.designs[0]
    emptying = RemoveElements(design.id, tuple(vm.id for vm in design.vms))
    controller.adopt(emptying.apply(Project(designs=(design,))), None)

    controller.run(AddElement(design.id, ElementKind.VM, inside="p1"))

    assert memory(controller) < [512]
    assert not notices


def test_an_edit_keeps_stale_values_and_offers_to_update_them(open_window, workspace, stale):
    window, controller = open_window(stale), workspace.controller
    opened = controller.project
    window.stale_bar.check_now()

    controller.run(SetFact(controller.design_id, "growth", 101))
    assert memory(controller) == [512, 256]
    assert window.stale_bar.isHidden()

    next(button for button in window.strip.findChildren(QPushButton) if button.text() == "Update them").click()
    assert memory(controller) == [1024, 512]
    controller.undo()
    assert controller.project is opened


def test_the_bar_stands_until_it_is_answered_and_returns_with_undo(qtbot, open_window, workspace, stale):
    bar, controller = open_window(stale).stale_bar, workspace.controller
    qtbot.waitUntil(bar.isVisible)
    assert controller.is_clean
    assert "N2 and N3" in bar.text.text()
    controller.run(SetProperty(controller.design_id, "p1", "name", "HV01"))
    bar.check_now()

    for button, sizes in ((bar.update_button, [1024, 512]), (bar.keep_button, [512, 256])):
        assert bar.isVisible()
        button.click()
        assert (memory(controller), bar.isVisible()) == (sizes, False)
        controller.undo()
        qtbot.waitUntil(bar.isVisible)


def test_the_bar_names_a_stale_variant_that_is_restored(qtbot, open_window, workspace, stale):
    (version,) = KeepBaseline("1.0").apply(stale).kept_baselines
    bar = open_window(stale.evolve(designs=tuple(map(generate, stale.designs)), kept_baselines=(version,))).stale_bar
    bar.check_now()
    assert bar.isHidden()

    workspace.controller.run(RestoreDesign(version.id, stale.designs[0].id))

    qtbot.waitUntil(bar.isVisible)
    assert "of N2 (1.0) are" in bar.text.text()


def test_the_menu_sets_and_releases_the_values_of_one_variant(open_window, workspace, project):
    window, controller = open_window(project), workspace.controller

    window.actions_set.trigger("variant.set_values")
    controller.run(SetFact(controller.design_id, "growth", 100))
    assert memory(controller) == [512, 512]

    window.actions_set.trigger("variant.release_values")
    assert memory(controller) == [1024, 512]
    assert str(window.strip.notice.message).startswith("New sizes in N2: Memory per server 512\u00a0GiB → 1,024")


def test_the_stored_shortcut_of_a_removed_action_is_free_again():
    own = {"variant.resize": "Ctrl+Shift+F9"}

    assert key_groups(own) == key_groups({})
    assert key_refusal("variant.release_values", "Ctrl+Shift+F9", own) is None


def test_another_windows_version_says_that_the_licences_lose_their_price(controller, notices):
    controller.adopt(sample_project("active-active"), None)

    controller.run(SetFact(controller.design_id, "era", Era.W2022))

    assert "the quotation no longer applies to the changed licences." in str(notices[-1].message)


@pytest.mark.parametrize("swaps_first", [False, True])
def test_the_notice_names_a_set_size_that_an_owned_server_replaces(controller, notices, swaps_first):
    """A swap renames the first server of the primary site, so the notice uses the name that it had before the edit."""
    swap = SwapSites("stretched")
    own = SetOwnedEquipment("stretched", (server(SiteRole.PRIMARY if swaps_first else SiteRole.SECONDARY),))
    first, last = (swap, own) if swaps_first else (own, swap)
    controller.adopt(edited(in_brno(), SetProperty("stretched", "p1", "memory_mib", 1536 * GIB), first), None)

    controller.run(last)

    name = "VYS-HV01" if swaps_first else "BRN-HV01"
    assert f"In stretched, owned equipment replaces what you set: 1,536 GiB ({name})." in plain(notices[-1].message)


def test_the_notice_gives_no_earlier_size_for_the_server_that_replaces_an_owned_one(controller, notices):
    design, small = generate(estate("activecluster", (2, 2), 100)), server(memory_mib=128 * GIB)
    controller.adopt(edited(Project(designs=(design,)), SetOwnedEquipment(design.id, (small, small))), None)

    controller.run(SetOwnedEquipment(design.id, (small,)))

    assert controller.design.node("p2").memory_mib > small.memory_mib
    assert not any("(P2)" in plain(notice.message) for notice in notices)


def test_the_notice_names_a_set_capacity_that_an_owned_array_replaces(controller, notices):
    controller.adopt(edited(in_brno(), SetProperty("stretched", "array-p", "usable_gib", 50 * 1024)), None)
    family = controller.design.array("array-p").family
    array = Equipment(kind=EquipmentKind.ARRAY, site=SiteRole.PRIMARY, family=family, usable_gib=30 * 1024)

    controller.run(SetOwnedEquipment("stretched", (array,)))

    assert "owned equipment replaces what you set: 50 TiB (Array P)." in plain(notices[-1].message)
