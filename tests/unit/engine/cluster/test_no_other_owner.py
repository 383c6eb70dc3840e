"""A resource has used up its restarts and no other node can take its group: it stays failed there.

See docs/model/failover.md.
"""

from designer.engine.kernel.state import ResourceKind, ResourceStatus, Waiting
from designer.model.design import Design
from designer.model.workload import FurtherKind, FurtherResource
from tests.support.agreement import differences
from tests.support.scripts import fails, ran, repairs, running_on, with_share
from tests.unit.engine.cluster.test_shared_luns import in_one_consistency_group

VM_RESOURCE = "resource:group-01/vm"


def small_secondary(*, room_mib: int, vms: int = 1) -> Design:
    """1+1; a VM needs 4,096 MiB and some overhead to start, and ``room_mib`` is all the memory of S1."""
    return with_share(1, 1, vms=vms, secondary_memory_mib=room_mib)


def with_names(of: Design) -> Design:
    """The design whose groups each carry a network name that the VM does not need."""
    name = FurtherResource(id="name", name="Name", kind=FurtherKind.NETWORK_NAME)
    return of.evolve(groups=tuple(group.evolve(further_resources=(name,)) for group in of.groups))


def test_a_group_without_room_elsewhere_stays_failed_where_it_is():
    """One restart is tolerated; then the group has no next node, and every hour would end as the first."""
    timeline = ran(small_secondary(room_mib=4_096), None, fails(VM_RESOURCE))

    group = timeline.end.groups[0]
    assert (group.owner, group.failovers, len(group.restarts)) == ("p1", (), 1)
    assert group.resource(ResourceKind.VM).status is ResourceStatus.FAILED
    assert timeline.end.vms[0].waits_for is Waiting.RESTARTS
    assert sum("stays failed" in str(step.text) for step in timeline.steps) == 1


def test_its_repair_brings_it_back():
    timeline = ran(small_secondary(room_mib=4_096), None, fails(VM_RESOURCE), repairs(VM_RESOURCE, 10_000))

    assert running_on(timeline) == {"vm-01": "p1"}


def test_disks_that_serve_another_vm_as_well_hold_a_group_at_its_site():
    """Both LUNs change sides together or not at all, and VM-02 writes to one of them."""
    timeline = ran(in_one_consistency_group(with_share(1, 1)), None, fails(VM_RESOURCE))

    assert running_on(timeline) == {"vm-02": "p1"}
    assert timeline.end.groups[0].owner == "p1"


def test_a_vm_runs_on_where_a_resource_beside_it_has_no_other_node():
    """To save the VM would help nobody: S1 has no room to go on with it."""
    of = with_names(small_secondary(room_mib=4_096))
    timeline = ran(of, None, fails("resource:group-01/name"))

    assert timeline.outcome.value == "unaffected"
    assert timeline.end.groups[0].resource("name").status is ResourceStatus.FAILED
    assert differences(of, "resource:group-01/name") == []


def test_the_second_of_two_groups_that_leave_together_returns_to_its_node():
    """S1 has room for one VM, so one of two saved VMs goes on there and the other one where it was."""
    of = with_names(small_secondary(room_mib=8_192, vms=2))
    timeline = ran(of, None, fails("resource:group-01/name+resource:group-02/name"))

    assert running_on(timeline) == {"vm-01": "s1", "vm-02": "p1"}
    assert not any(vm.restarted for vm in timeline.end.vms)
    assert [group.held_by for group in timeline.end.groups] == ["name", "name"]


def test_two_broken_vms_that_leave_together_are_given_up():
    timeline = ran(small_secondary(room_mib=8_192, vms=2), None, fails(f"{VM_RESOURCE}+resource:group-02/vm"))

    assert running_on(timeline) == {}
    assert [vm.waits_for for vm in timeline.end.vms] == [Waiting.RESTARTS] * 2
