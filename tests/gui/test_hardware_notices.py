"""The cards on Requirements, and the notices after a change of hardware."""

import pytest

from designer.app.modes.requirements import fit_cards
from designer.app.modes.requirements.fit_cards import FitCards
from designer.editing.commands.drawing import SetPlatform
from designer.editing.commands.elements import AddElement
from designer.editing.commands.network import SetSan
from designer.editing.commands.properties import SetClusterSetting, SetProperty, SetVote
from designer.editing.commands.variants import AddEmptyDesign
from designer.editing.fixes import fix_for
from designer.editing.support.new_elements import ElementKind
from designer.model.array import ArrayFamily
from designer.model.design_platform import Platform
from designer.model.link import SanProtocol
from designer.model.project import Project
from designer.model.set_values import as_set
from designer.model.storage.catalogue import ACTIVECLUSTER, HYPER_V_REPLICA, POWERSTORE_METRO
from designer.model.value_kind import ValueKind
from designer.planning.generate import generate
from tests.support.product_designs import design_on
from tests.support.setups import choose_setup, edit_of
from tests.support.unstretched import replicated, single_site
from tests.support.widgets import recorded

pytestmark = pytest.mark.every_case

GIB = 1024


def one_site(nodes, memory_gib):
    """Twelve VMs of 32 GiB, on servers with automatic memory and far more cores set than they need."""
    design = single_site(nodes, vm_memory_mib=32 * GIB)
    servers = (node.evolve(memory_mib=memory_gib * GIB, cores_per_socket=48) for node in design.nodes)
    servers = (as_set(node.evolve(cpu_family="Xeon 6"), ValueKind.CPU) for node in servers)
    requirements = design.cluster.requirements.evolve(vcpus_per_core=4, workload_growth_percent=0)
    targets = design.cluster.targets.evolve(covers_site_loss=False)
    return design.evolve(
        nodes=tuple(servers), cluster=design.cluster.evolve(targets=targets, requirements=requirements)
    )


@pytest.fixture
def show_cards(qtbot, controller, context):
    def show(*designs):
        controller.adopt(Project(designs=designs), None)
        cards = FitCards(controller, context)
        qtbot.addWidget(cards)
        cards.show()
        qtbot.waitUntil(lambda: "Checking…" not in texts(cards))
        return cards

    return show


@pytest.fixture
def notices(controller):
    return recorded(controller.noticed)


def texts(cards):
    return [card.text.text().replace("\u00a0", " ") for card in cards.cards]


def test_the_card_names_a_set_size_that_is_too_small(show_cards, controller):
    cards = show_cards(one_site(2, 512), one_site(3, 512))
    for node_id in ("p1", "p2"):
        controller.run(SetProperty(controller.design_id, node_id, "memory_mib", 256 * GIB))
    too_small = "Memory (P1 and P2): set manually to 256 GiB. Automatic sizing would choose 512 GiB."
    assert texts(cards)[0].split("\n")[1:3] == ["Too small.", too_small]


def test_the_fix_for_headroom_enlarges_only_the_small_node(controller):
    design = one_site(3, 192)
    design = design.evolve(nodes=(design.nodes[0].evolve(memory_mib=512 * GIB), *design.nodes[1:]))
    controller.adopt(Project(designs=(design,)), None)

    controller.run(fix_for(controller.project, design.id, "ME11"))

    assert [node.memory_mib // GIB for node in controller.design.nodes] == [512, 256, 256]


def test_a_card_names_the_missed_target_and_judges_no_empty_design(show_cards, controller):
    cards = show_cards(one_site(3, 512))

    controller.run(SetClusterSetting(controller.design_id, "targets.recovery_s", 1))
    controller.run(AddEmptyDesign(platform=Platform()))

    assert texts(cards)[0].startswith("Misses ")
    assert "Too small" not in texts(cards)[0]
    assert "A server fails (target missed)" in texts(cards)[0]
    assert texts(cards)[1] == "The design is not finished."


def test_cards_drop_a_stale_result_and_wait_while_hidden(show_cards, controller, context, monkeypatch):
    cards, jobs = show_cards(one_site(3, 512)), []
    monkeypatch.setattr(context.tasks, "submit", lambda _, job, done, **__: jobs.append((job, done)))
    for seconds in (1, 2):
        controller.run(SetClusterSetting(controller.design_id, "targets.recovery_s", seconds))
    cards.hide()

    job, done = jobs.pop()
    done(fit_cards.JobOutcome(job()))
    assert not jobs
    cards.show()

    assert (texts(cards), len(jobs)) == (["Checking…"], 1)


def test_added_nodes_get_vms(controller):
    controller.adopt(Project(designs=(generate(one_site(2, 512)),)), None)
    for _ in range(2):
        controller.run(AddElement(controller.design_id, ElementKind.NODE, wired=True))

    assert [len(controller.design.vms_on(node.id)) for node in controller.design.nodes] == [3, 3, 3, 3]


def test_a_node_is_added_to_all_variants_that_have_its_site(controller, notices):
    controller.adopt(Project(designs=tuple(map(generate, (replicated(2, 1), replicated(3, 2), single_site(3))))), None)
    for site in ("site-p", "site-s"):
        controller.run(AddElement(controller.design_id, ElementKind.NODE, inside=site, wired=True))
        notices[-1].action()

    loads = [{node.id: len(each.vms_on(node.id)) for node in each.nodes} for each in controller.project.designs]
    assert [[load[key] for key in sorted(load)] for load in loads] == [[4, 4, 4, 0, 0], [3, 3, 3, 3, 0, 0, 0], [3] * 4]


def test_a_change_of_product_says_what_changed(controller, context, notices):
    controller.adopt(Project(designs=(design_on(ACTIVECLUSTER),)), None)
    controller.run(SetVote(controller.design_id, "p2", 0))
    controller.run(SetVote(controller.design_id, "s2", 1))  # or it would follow, to keep the votes equal
    notices.clear()

    controller.run(SetPlatform(controller.design_id, Platform(storage=HYPER_V_REPLICA.id)))

    (notice,) = notices
    assert "Servers without a vote" not in context.text(notice.message)
    assert "Storage product: Pure ActiveCluster → Hyper-V Replica." in context.text(notice.message)
    assert "Host paths" not in context.text(notice.message)


def test_new_arrays_and_their_protocol_are_offered_to_the_other_variants(qtbot, controller, context, notices):
    controller.adopt(
        Project(designs=(design_on(ACTIVECLUSTER), single_site(), design_on(ACTIVECLUSTER, nodes=1), replicated())),
        None,
    )
    controller.run(SetProperty(single_site().id, "array-p", "family", ArrayFamily.FLASHARRAY))
    edit = edit_of(qtbot, controller, context)
    choose_setup(edit.popup, POWERSTORE_METRO.id, "iSCSI")
    edit.popup.accept()

    notices[-1].action()

    assert [(design.arrays[0].model[:10], design.san) for design in controller.project.designs] == [
        ("PowerStore", SanProtocol.ISCSI),
        ("PowerStore", SanProtocol.ISCSI),
        ("FlashArray", SanProtocol.ISCSI),
        ("PowerStore", SanProtocol.ISCSI),
    ]


def test_the_protocol_alone_is_offered_too(controller, notices):
    controller.adopt(Project(designs=(design_on(ACTIVECLUSTER), replicated())), None)
    controller.run(SetSan(controller.design_id, SanProtocol.ISCSI))

    notices[-1].action()

    assert (controller.project.designs[1].san, controller.project.designs[1].arrays[0].model) == ("iscsi", "SAN")


def test_an_array_of_another_family_does_not_keep_its_model(controller):
    controller.adopt(Project(designs=(design_on(ACTIVECLUSTER),)), None)

    controller.run(SetProperty(controller.design_id, "array-p", "family", ArrayFamily.POWERSTORE))

    assert controller.design.array("array-p").model.startswith("PowerStore")
