"""The order of a plan's steps, the outages that they name, and their costs."""

import re
from functools import cache

import pytest

from designer.comparison.plan.steps import StepGroup, plan_of
from designer.comparison.plan.work import Work
from designer.costs.parts import parts_of
from designer.editing.commands.elements import AddElement, RemoveElements
from designer.editing.commands.network import SetSan
from designer.editing.commands.properties import SetClusterSetting, SetProperty
from designer.editing.commands.storage_product import ChangeStorage
from designer.editing.commands.variants import DuplicateDesign
from designer.editing.requirements.commands import SetFact
from designer.editing.support.new_elements import ElementKind
from designer.editing.support.removal import without
from designer.infrastructure.storage.capacity.logs import logs_by_volume
from designer.model.array import PairState, ReplicationMode
from designer.model.era import Era
from designer.model.link import SanProtocol
from designer.model.node import NodeCondition
from designer.model.storage.catalogue import STORAGE_REPLICA
from designer.model.witness import WitnessKind
from designer.planning.network.array_ports import array_ports
from designer.planning.storage_choice import usual_choice
from designer.runbook.dialect import dialect_of
from designer.runbook.procedures.changing import change_procedure
from tests.support.designs import changed, changed_all
from tests.support.today import COPY_ID, TODAY_ID, edited, with_copy, with_today

GIB = 1024


def steps_of(today, design):
    return plan_of(design, today).steps


def kinds_of(today, design):
    return [step.work for step in steps_of(today, design)]


def with_memory(design, gib, *node_ids):
    for node_id in node_ids:
        design = changed(design, "nodes", node_id, memory_mib=gib * GIB)
    return design


def test_a_change_from_asynchronous_to_synchronous_replication_is_a_step():
    today, copy = with_copy(STORAGE_REPLICA).designs
    today = changed(today, "luns", today.luns[0].id, mode=ReplicationMode.ASYNC)

    switch, _test = steps_of(today, copy)

    assert (switch.work, switch.ids, switch.group) == (Work.SYNCHRONOUS, (today.luns[0].id,), StepGroup.NOW)


def test_repairs_come_first_then_what_is_free_then_what_is_bought_then_the_test():
    memory = SetProperty(COPY_ID, "s1", "memory_mib", 512 * GIB)
    cloud = SetProperty(COPY_ID, "witness", "kind", WitnessKind.CLOUD)
    today, copy = edited(with_copy(), memory, SetClusterSetting(COPY_ID, "resiliency.period_s", 10), cloud).designs
    today = changed(today, "luns", today.luns[0].id, state=PairState.SUSPENDED)
    today = changed(today, "nodes", "s2", condition=NodeCondition.DOWN)

    assert [(step.work, step.group) for step in steps_of(today, copy)] == [
        (Work.REPAIR_SERVER, StepGroup.NOW),
        (Work.RESUME_REPLICATION, StepGroup.NOW),
        (Work.WITNESS, StepGroup.NOW),
        (Work.TIMEOUTS, StepGroup.NOW),
        (Work.SERVER, StepGroup.AFTER_DELIVERY),
        (Work.PROOF, StepGroup.PROOF),
    ]


def test_a_volume_that_is_nearly_full_is_enlarged_before_the_witness_moves():
    today, copy = edited(with_copy(), SetProperty(COPY_ID, "witness", "kind", WitnessKind.CLOUD)).designs
    lun = today.luns[0]
    larger = {side: getattr(lun, side).evolve(size_gib=2 * lun.r1.size_gib) for side in ("r1", "r2")}
    copy = changed(copy, "luns", lun.id, **larger)

    assert kinds_of(changed(today, "luns", lun.id, free_gib=1), copy)[:2] == [Work.RESIZE, Work.WITNESS]
    assert kinds_of(today, copy)[:2] == [Work.WITNESS, Work.RESIZE]


def test_a_failed_witness_that_is_replaced_is_not_repaired_first():
    today, copy = edited(with_copy(), SetProperty(COPY_ID, "witness", "kind", WitnessKind.CLOUD)).designs

    assert kinds_of(today.evolve(witness=today.witness.evolve(is_failed=True)), copy) == [Work.WITNESS, Work.PROOF]


def test_servers_are_opened_one_at_a_time_in_one_step():
    today, copy = with_copy().designs

    memory, _test = steps_of(today, with_memory(copy, 512, "s1", "s2"))

    assert [(stage.drained, [edit.element for edit in stage.edits]) for stage in memory.stages] == [
        ("s1", ["s1"]),
        ("s2", ["s2"]),
    ]
    assert not memory.outage


def test_a_server_is_emptied_before_it_is_moved_to_the_other_site():
    today, copy = with_copy(STORAGE_REPLICA, 3, 2).designs
    vms = tuple(vm.evolve(node="p1") if vm.node == "p3" else vm for vm in copy.vms)
    paths = tuple(link.evolve(array="array-s") if link.node == "p3" else link for link in copy.san_links)
    copy = changed(copy.evolve(vms=vms, san_links=paths), "nodes", "p3", site="site-s")

    assert kinds_of(today, copy) == [Work.MOVE_VMS, Work.MOVE_SERVER, Work.PROOF]


def test_a_mirror_waits_for_the_capacity_of_its_array_and_then_for_its_first_copy():
    project = edited(with_copy(), SetProperty(TODAY_ID, "array-s", "usable_gib", 40 * GIB))
    today, copy = edited(project, SetProperty(COPY_ID, "array-s", "usable_gib", 50 * GIB)).designs
    today = changed(today, "luns", today.luns[0].id, r2=None)

    capacity, mirror, _test = steps_of(today, copy)

    assert (capacity.work, mirror.work, mirror.group) == (Work.STORAGE, Work.MIRROR, StepGroup.AFTER_DELIVERY)
    assert "first copy" in str(mirror.check)


def test_a_new_mirror_gets_the_new_log_volumes_even_if_it_is_the_first_volume():
    today, copy = with_copy(STORAGE_REPLICA).designs
    new_logs = logs_by_volume(copy)[[lun.id for lun in copy.luns if lun.r2][-1]]
    today = without(changed(today, "luns", today.luns[0].id, r2=None), tuple(new_logs))

    mirror, _test = steps_of(today, copy)

    assert len(new_logs) == 2
    assert set(mirror.ids) == {today.luns[0].id, *new_logs}


def test_another_replication_product_is_a_new_mirror_with_a_first_copy():
    today, copy = edited(with_copy(), ChangeStorage(COPY_ID, usual_choice(STORAGE_REPLICA, 2, 2))).designs

    (mirror,) = (step for step in steps_of(today, copy) if step.work is Work.MIRROR)

    assert set(mirror.ids) == {lun.id for lun in copy.luns}  # the volumes and their logs


def test_a_drain_without_room_waits_for_the_memory_that_gives_it_room():
    """The secondary site has next to no memory, and P2 is nearly full, so P1's VMs have nowhere to go at first."""
    today, copy = (with_memory(design, 8, "s1", "s2") for design in with_copy().designs)
    used_gib = sum(vm.memory.startup_mib for vm in today.vms_on("p2")) // GIB
    today, copy = (with_memory(design, used_gib + 32, "p2") for design in (today, copy))
    only_p1 = with_memory(copy, 768, "p1")

    (opened, _), (both, _) = steps_of(today, only_p1), steps_of(today, with_memory(only_p1, 768, "s2"))

    assert opened.outage.homeless
    assert opened.outage.homeless <= {vm.id for vm in today.vms_on("p1")}
    assert "needs an outage" in str(opened.outage_text)
    assert ([stage.drained for stage in both.stages], bool(both.outage)) == (["s2", "p1"], False)


def test_a_drain_that_costs_quorum_says_so():
    """With static votes and no witness, the only two voters are both needed."""

    def with_two_voters(design):
        design = changed(changed(without(design, ("witness",)), "nodes", "p2", votes=0), "nodes", "s2", votes=0)
        return design.evolve(cluster=design.cluster.evolve(quorum=design.cluster.quorum.evolve(dynamic=False)))

    today, copy = map(with_two_voters, with_copy().designs)

    outages = [steps_of(today, with_memory(copy, 768, key))[0].outage.loses_quorum for key in ("s1", "s2")]

    assert outages == [True, False]


def test_vms_on_the_newest_cpu_cannot_be_drained_to_older_ones():
    def with_mixed_cpus(design):
        older = changed_all(design, "nodes", cpu_family="Xeon E5-2600 v4", processor_compatibility=False)
        return changed(older, "nodes", "p1", cpu_family="Xeon Gold 6500")

    today, copy = map(with_mixed_cpus, with_copy().designs)

    opened, _test = steps_of(today, with_memory(copy, 768, "p1"))

    assert opened.outage.homeless == {vm.id for vm in today.vms_on("p1")}
    assert "CPUs differ" in str(opened.outage_text)


def test_the_new_adapters_are_in_before_the_protocol_changes_and_the_old_ones_go_after_it():
    kinds = kinds_of(*edited(with_copy(), SetSan(COPY_ID, SanProtocol.ISCSI)).designs)

    assert kinds[-4:] == [Work.SERVER, Work.SAN_PROTOCOL, Work.REMOVE_ADAPTERS, Work.PROOF]


def test_the_bill_has_whole_gib_of_memory_and_no_link_to_a_cloud_witness():
    reported = SetProperty(TODAY_ID, "s1", "memory_mib", 192 * GIB - 400)
    upgrade = SetProperty(COPY_ID, "s1", "memory_mib", 384 * GIB)
    project = edited(with_copy(), reported, upgrade, SetProperty(COPY_ID, "witness", "kind", WitnessKind.CLOUD))
    today, copy = project.designs
    copy = without(copy, tuple(site.id for site in copy.sites[2:]))
    copy = copy.evolve(
        witness_paths=today.witness_paths,
        existing_parts=tuple(part for part in copy.existing_parts if part.kind != "witness-link"),
    )

    assert copy.witness_paths
    assert {part.kind for part in parts_of(copy)} == {f"memory/{192 * GIB}", "witness/cloud"}


@cache
def with_second_switch():
    """Today has one switch at the secondary site. The copy has two, and also another server, witness and memory."""
    second = [switch.id for switch in with_copy().today.switches if switch.site == "site-s"][1]
    copy = edited(
        with_copy(),
        SetProperty(COPY_ID, "s1", "memory_mib", 512 * GIB),
        AddElement(COPY_ID, ElementKind.NODE, inside="site-s", wired=True),
        RemoveElements(COPY_ID, ("p2",)),
        SetProperty(COPY_ID, "witness", "site", "site-s"),
        SetSan(TODAY_ID, SanProtocol.ISCSI),
        SetSan(COPY_ID, SanProtocol.ISCSI),
    )
    return without(copy.today, (second,)), copy.design(COPY_ID)


def test_a_switch_comes_before_the_servers_that_use_it_and_nothing_is_retired_until_the_end():
    kinds = kinds_of(*with_second_switch())

    assert kinds.index(Work.NEW_NETWORK_PART) < min(kinds.index(Work.SERVER), kinds.index(Work.NEW_SERVER))
    assert kinds[-2:] == [Work.RETIRE_SERVER, Work.PROOF]


def test_every_port_of_an_array_that_gets_another_switch_is_listed():
    today, design = with_second_switch()
    old, new = (
        {port.name: port.switch for port in array_ports(variant) if port.array == "array-s"}
        for variant in (today, design)
    )
    moved = {name for name, switch in new.items() if old.get(name) != switch}

    lines = [str(line) for step in steps_of(today, design) for line in step.details if "Connect Array S" in str(line)]

    assert moved
    assert set(re.findall(r"C\d\.\w+", " ".join(lines))) == moved


def upgraded(old, new, *edits):
    """Return Today on the old version, and a copy on the new one that has another server."""
    copied = edited(with_today(), SetFact(TODAY_ID, "era", old), DuplicateDesign(TODAY_ID))
    copied = copied.evolve(designs=(copied.today, copied.designs[1].evolve(id=COPY_ID)))
    server = AddElement(COPY_ID, ElementKind.NODE, inside="site-s", wired=True)
    return edited(copied, server, SetFact(COPY_ID, "era", new), *edits).designs


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        (Era.W2016, Era.W2025, ["rolling 2019", "rolling 2022", "rolling 2025"]),
        (Era.W2012R2, Era.W2022, ["rolling 2016", "rolling 2019", "configuration 2019", "rolling 2022"]),
        (Era.W2012, Era.W2016, ["new cluster 2016"]),
        (Era.W2022, Era.W2019, ["new cluster 2019"]),
    ],
)
def test_windows_is_upgraded_one_version_at_a_time_before_a_new_server_joins(old, new, expected):
    steps = steps_of(*upgraded(old, new, RemoveElements(COPY_ID, ("p2",))))
    joining = [step.work for step in steps].index(Work.NEW_SERVER)

    words = {Work.WINDOWS: "rolling", Work.REINSTALL: "new cluster", Work.VM_VERSION: "configuration"}
    of_windows = [step for step in steps[:joining] if step.work in words]

    assert [f"{words[step.work]} {step.after.node('p1').os.value}" for step in of_windows] == expected
    assert "p2" in of_windows[0].ids  # it is a member until it is retired
    assert [bool(step.outage.restarted) for step in of_windows] == ["rolling" not in text for text in expected]


@pytest.mark.parametrize(("old", "is_first"), [(Era.W2016, True), (Era.W2012R2, False)])
def test_the_witness_moves_before_the_upgrades_if_todays_windows_can_use_it(old, is_first):
    today, copy = upgraded(old, Era.W2025)
    cloud = copy.witness.evolve(kind=WitnessKind.CLOUD, site=None)  # from Windows Server 2016 on

    kinds = kinds_of(today, copy.evolve(witness=cloud))

    assert (kinds.index(Work.WITNESS) < kinds.index(Work.WINDOWS)) is is_first
    assert kinds.index(Work.TIMEOUTS) > kinds.index(Work.WINDOWS)


def runbook_text(today, design):
    steps = change_procedure(plan_of(design, today), dialect_of(design)).steps
    return "\n".join(command.text for step in steps for command in step.commands)


def with_doubled_volume(design):
    lun = design.luns[0]
    larger = {side: getattr(lun, side).evolve(size_gib=2 * lun.r1.size_gib) for side in ("r1", "r2")}
    return changed(design, "luns", lun.id, **larger)


def test_a_full_volume_is_enlarged_at_once_although_its_new_mirror_waits_for_an_array():
    project = edited(with_copy(), SetProperty(TODAY_ID, "array-s", "usable_gib", 40 * GIB))
    today, copy = edited(project, SetProperty(COPY_ID, "array-s", "usable_gib", 50 * GIB)).designs
    lun = today.luns[0]

    steps = steps_of(changed(today, "luns", lun.id, r2=None, free_gib=1), with_doubled_volume(copy))

    assert [step.work for step in steps] == [Work.RESIZE, Work.STORAGE, Work.MIRROR, Work.PROOF]
    assert steps[0].group is StepGroup.NOW
    assert [side.size_gib for side in steps[0].after.lun(lun.id).copies] == [2 * lun.r1.size_gib]


def test_a_volume_whose_mirror_is_stopped_is_still_enlarged():
    today, copy = with_copy().designs
    copy = changed(with_doubled_volume(copy), "luns", today.luns[0].id, r2=None)

    assert kinds_of(today, copy) == [Work.RESIZE, Work.STOP_MIRROR, Work.PROOF]


def test_a_volume_that_moves_to_another_array_is_listed_with_its_new_size():
    today, copy = with_copy().designs
    lun = today.luns[0]
    today = changed(today, "luns", lun.id, r1=lun.r1.evolve(size_gib=700), r2=None)
    copy = changed(copy, "luns", lun.id, r1=lun.r2.evolve(size_gib=900), r2=None)

    (move,) = (step for step in steps_of(today, copy) if step.work is Work.MOVE_VOLUME)

    assert any(re.search(r"700.*900", str(line)) for line in move.details)


def with_new_server_as_owner():
    """Return Today, a copy whose first role may run on every server, a new one included, and that role."""
    today, copy = edited(with_copy(), AddElement(COPY_ID, ElementKind.NODE, inside="site-s", wired=True)).designs
    group = today.groups[0]
    return today, changed(copy, "groups", group.id, possible_owners=tuple(node.id for node in copy.nodes)), group


def test_todays_servers_become_owners_now_and_only_a_new_server_waits():
    today, copy, group = with_new_server_as_owner()
    today = changed(today, "groups", group.id, possible_owners=("p1", "p2"))

    first, *_, last, _test = steps_of(today, copy)

    assert (first.work, first.group, first.ids) == (Work.MORE_OWNERS, StepGroup.NOW, (group.id,))
    assert today.name_of(group.vm) in str(first.title)
    assert set(first.after.group_of(group.vm).possible_owners) == today.node_ids
    assert (last.work, last.group) == (Work.OWNERS, StepGroup.AFTER_DELIVERY)
    assert set(last.after.group_of(group.vm).possible_owners) == copy.node_ids


def test_a_vm_becomes_a_clustered_role_before_the_new_server_arrives():
    today, copy, group = with_new_server_as_owner()
    today = today.evolve(groups=today.groups[1:])

    first, *_, last = steps_of(today, copy)

    assert (first.work, first.group, first.ids) == (Work.NEW_ROLE, StepGroup.NOW, (group.id,))
    assert last.after.group_of(group.vm) == copy.group_of(group.vm)
    assert f"Add-ClusterVirtualMachineRole -VirtualMachine '{today.name_of(group.vm)}'" in runbook_text(today, copy)
    assert Work.REMOVE_ROLE in kinds_of(with_copy().today, today.evolve(is_today=False))


def test_processor_compatibility_comes_before_the_move_that_needs_it():
    def with_mixed_cpus(design, *, is_compatible):
        older = changed_all(design, "nodes", cpu_family="Xeon E5-2600 v4", processor_compatibility=is_compatible)
        return changed(older, "nodes", "p1", cpu_family="Xeon Gold 6500")

    today, copy = with_copy().designs
    vm = today.vms_on("p1")[0]
    today = with_mixed_cpus(today, is_compatible=False)
    copy = changed(with_mixed_cpus(copy, is_compatible=True), "vms", vm.id, node="s1")

    compatibility, move, _test = steps_of(today, copy)

    assert (compatibility.work, move.work) == (Work.COMPATIBILITY, Work.SPREAD_VMS)
    assert vm.id in compatibility.outage.restarted
    assert not move.outage
    one_vm = r"foreach.*Stop-VM.*-CompatibilityForMigrationEnabled \$true.*Start-VM.*Read-Host"
    assert re.search(one_vm, runbook_text(today, copy), re.DOTALL)
