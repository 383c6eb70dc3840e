"""Draw and edit a single site and two clusters with Hyper-V Replica: each cluster keeps to its site throughout."""

import random
from contextlib import suppress

import pytest

from designer.analysis.run import analyse
from designer.base.errors import EditRefused
from designer.editing.commands.connections import Connect
from designer.editing.commands.drawing import SetPlatform
from designer.editing.commands.elements import AddElement, RemoveElements
from designer.editing.commands.properties import MoveVms, SetClusterSetting, SetProperty
from designer.editing.copying.duplicate import CopyBeside, CopyElements
from designer.editing.fixes import fix_for
from designer.editing.requirements.commands import SwapSites
from designer.editing.support.new_elements import ElementKind
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.infrastructure.two_clusters.sizing import replicated_vms
from designer.model.design import Design
from designer.model.design_platform import Platform
from designer.model.era import Era
from designer.model.project import Project
from designer.model.site import SiteRole
from designer.model.storage.catalogue import ACTIVECLUSTER, HYPER_V_REPLICA, NO_REPLICATION, S2D_CAMPUS
from designer.model.witness import WitnessKind
from designer.planning.platforms import platform_of
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import row
from tests.property.test_drawing_by_hand import DESIGN, drawing, drops, empty, errors, finished

SEEDS = (0, *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(1, 6)))
SHAPES = ((3, 2), (2, 1), (1, 1), (3, 0), (1, 0))


def parts(primary: int, secondary: int) -> list[AddElement]:
    """A single host gets no array, and only a cluster a witness."""
    counts = {"site-p": primary, "site-s": secondary}
    return [
        drop
        for drop in drops(HYPER_V_REPLICA, primary, secondary, ["p1", f"p{primary}", "p1"])
        if (drop.role is not SiteRole.SECONDARY or secondary)
        and (drop.kind is not ElementKind.ARRAY or counts[drop.inside] > 1)
        and (drop.kind is not ElementKind.WITNESS or primary > 1)
    ]


def canvas(secondary: int) -> Project:
    return empty(Era.W2025, HYPER_V_REPLICA if secondary else NO_REPLICATION)


def drawn(primary: int, secondary: int) -> Project:
    project = canvas(secondary)
    for drop in parts(primary, secondary):
        project = drop.apply(project)
    return project


def assert_unstretched(design: Design) -> None:
    assert not any((*design.replication_links, *design.mediators, *(lun.r2 for lun in design.luns)))
    assert all(design.node(path.node).site == design.site_of(path.array) for path in design.san_links)
    assert all([design.name_of(key) for key in link.networks] in ([], ["Management"]) for link in design.network_links)
    for vm in design.vms:
        site = design.node(vm.node).site
        assert {design.site_of(design.lun(key).r1.array) for key in vm.luns} <= {site}
        if (group := design.group_of(vm.id)) is not None:
            assert set(group.possible_owners) == set(group.preferred_owners) == {n.id for n in design.nodes_in(site)}


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("shape", SHAPES, ids=str)
def test_any_order_gives_a_whole_design_and_none_is_a_dead_end(shape: tuple[int, int], seed: int) -> None:
    for project in drawing(canvas(shape[1]), parts(*shape), random.Random(f"{shape}{seed}")):
        assert_unstretched(project.design(DESIGN))
        assert [error.rule for error in errors(finished(project))] == []
        for finding in analyse(project.design(DESIGN)):
            if (fix := fix_for(project, DESIGN, finding.rule, finding.subjects)) is not None:
                assert_unstretched(fix.apply(project).design(DESIGN))
        for error in errors(project):
            assert fix_for(project, DESIGN, error.rule, error.subjects) is not None, (error.rule, error.message)

    design = project.design(DESIGN)
    assert finished(project) is project
    assert (design.replica is not None, design.is_single_site) == (bool(shape[1]), not shape[1])
    assert row(design, "site:site-p").verdict.outcome is (Outcome.M_T if shape[1] else Outcome.O)


@pytest.mark.slow
def test_each_cluster_gets_a_disk_witness_on_its_own_array() -> None:
    witnesses = [cluster.witness for cluster in each_cluster(drawn(3, 2).design(DESIGN))]

    assert [(witness.kind, witness.array) for witness in witnesses] == [
        (WitnessKind.DISK, "array-p"),
        (WitnessKind.DISK, "array-s"),
    ]


@pytest.mark.every_case
def test_the_steps_alone_lead_to_two_single_hosts() -> None:
    design = finished(canvas(1)).design(DESIGN)

    assert (len(design.nodes), design.arrays, design.witness, len(replicated_vms(design))) == (2, (), None, 1)


def random_edit(design: Design, chance: random.Random):
    node, site = chance.choice(design.nodes).id, chance.choice(design.nodes).site
    vms = tuple(vm.id for vm in chance.sample(design.vms, min(1, len(design.vms))))
    return chance.choice(
        (
            MoveVms(DESIGN, vms, node),
            AddElement(DESIGN, ElementKind.NODE, inside=site, wired=True),
            AddElement(DESIGN, ElementKind.VM, inside=node, wired=True),
            AddElement(DESIGN, ElementKind.LUN, inside=site, wired=True),
            CopyBeside(DESIGN, node, 200, 0),
            CopyElements(DESIGN, vms, 20, 20),
            SetProperty(DESIGN, node, "site", site),
            RemoveElements(DESIGN, (node,)),
            RemoveElements(DESIGN, (site,)),
            SwapSites(DESIGN),
            Connect(DESIGN, "array-p", "array-s"),
            Connect(DESIGN, "site-p", "site-s"),
        )
    )


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("shape", SHAPES, ids=str)
def test_edits_leave_a_sound_design(shape: tuple[int, int], seed: int) -> None:
    project, chance, edits = drawn(*shape), random.Random(f"{shape}{seed}"), []
    for _ in range(6):
        edits.append(random_edit(project.design(DESIGN), chance))
        with suppress(EditRefused):
            project = edits[-1].apply(project)
        assert_unstretched(project.design(DESIGN))
        project = finished(project)
        assert [error.message for error in errors(project)] == [], edits


@pytest.mark.slow
def test_swapping_the_sites_keeps_every_vm_replicated() -> None:
    design = SwapSites(DESIGN).apply(drawn(3, 2)).design(DESIGN)

    assert {design.site(design.node(vm.node).site).role.value for vm in replicated_vms(design)} == {"primary"}
    assert replicated_vms(design) == design.vms
    assert_unstretched(design)


@pytest.mark.every_case
def test_the_vms_of_a_single_host_get_roles_with_its_second_node() -> None:
    host = drawn(1, 0).design(DESIGN).evolve(groups=())

    project = finished(CopyBeside(DESIGN, "p1", 200, 0).apply(Project(designs=(host,))))

    assert row(project.design(DESIGN), "node:p1").verdict.outcome is Outcome.L


@pytest.mark.every_case
def test_one_site_takes_no_second() -> None:
    with pytest.raises(EditRefused, match="can have only one site"):
        AddElement(DESIGN, ElementKind.SITE, wired=True).apply(drawn(3, 0))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new"),
    [
        pytest.param(old, new, id=f"{old.id}-{new.id}", marks=() if new is HYPER_V_REPLICA else pytest.mark.slow)
        for old in (ACTIVECLUSTER, S2D_CAMPUS, HYPER_V_REPLICA, NO_REPLICATION)
        for new in (ACTIVECLUSTER, S2D_CAMPUS, HYPER_V_REPLICA, NO_REPLICATION)
        if old is not new and {old.id, new.id} & {"none", "hyper-v-replica"}
    ],
)
@pytest.mark.parametrize("seed", SEEDS[:3])
def test_the_platform_can_change_at_any_time(old, new, seed: int) -> None:
    waiting = parts(2, 0) if old is NO_REPLICATION else drops(old, 2, 2, ["p1", "s1"])
    for project in drawing(empty(Era.W2025, old), waiting, random.Random(seed)):
        done = finished(SetPlatform(DESIGN, Platform(era=Era.W2025, storage=new.id)).apply(project))
        design = done.design(DESIGN)
        assert platform_of(design).product == new
        assert (design.replica is not None, design.is_single_site) == (new is HYPER_V_REPLICA, new is NO_REPLICATION)
        assert [error.message for error in errors(done)] == []
        if not design.is_stretched:
            assert_unstretched(design)


@pytest.mark.slow
def test_a_link_that_never_catches_up_is_raised_by_its_fix() -> None:
    """3 VMs of 80 GiB that change ten times a day: 239 Mbit/s on average, and 895 at the peak with its margin."""
    project = SetClusterSetting(DESIGN, "replica.change_percent", 1000.0).apply(drawn(3, 2))
    project = SetProperty(DESIGN, "link-lan", "rate_mbit", 100).apply(project)
    (error,) = errors(project)

    project = fix_for(project, DESIGN, error.rule, error.subjects).apply(project)

    assert project.design(DESIGN).network_links[0].rate_mbit >= 895
    assert errors(project) == []
