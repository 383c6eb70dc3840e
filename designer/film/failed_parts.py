"""Whether a fault is in force in a state. What an administrator has switched off is down, but has not failed."""

from collections.abc import Collection, Hashable
from copy import replace
from operator import is_

from designer.base.memoize import memoize
from designer.engine.kernel.compile import down_of, failed_in
from designer.engine.kernel.state import ClusterState
from designer.engine.status.facts import faulty_resources
from designer.infrastructure.topology.down import Down
from designer.model.design import Design
from designer.model.services import services_of
from designer.model.tiers import is_from_backup
from designer.planning.restoring.lost_disks import has_lost_storage, vms_without_copy
from designer.resilience.cluster.fault_syntax import Loss, LossKind, down_by

_SETS = (
    "nodes",
    "arrays",
    "sites",
    "links",
    "fabrics",
    "paths",
    "nics",
    "enablers",
    "drives",
    "switches",
    "swaps",
    "first",
    "resources",
)

_Part = tuple[str, Hashable]
"""A field of :class:`Down`, and an element in it."""


class FailedParts:
    """Finds, for one state, which parts have failed, which are switched off, and which can still fail."""

    def __init__(self, design: Design, state: ClusterState) -> None:
        self._design = design
        self._degraded = {degraded.link for degraded in state.degraded}
        down = down_of(state)
        resources = frozenset(loss.id for group in state.groups for loss in faulty_resources(group))
        # A site that has lost all its fabrics has lost each path, too.
        down = replace(down, resources=resources, paths=down.paths | down.fabrics)
        self._switched_off = _parts(switched_off_in(design, state))
        self._failed = _parts(down) - self._switched_off

    @property
    def has_any(self) -> bool:
        return bool(self._failed or self._degraded)

    def has_failed(self, loss: Loss) -> bool:
        """Whether everything that the fault takes down has failed. Of a site, its own network is enough."""
        if loss.kind is LossKind.SITE:
            return ("sites", loss.id) in self._failed
        parts = self._parts_of(loss)
        return bool(parts) and parts <= self._failed

    def can_fail(self, loss: Loss) -> bool:
        """Whether the fault would take down anything that works."""
        if loss.kind is LossKind.SITE:
            return ("sites", loss.id) not in self._failed | self._switched_off
        if loss.kind is LossKind.DRIVE and not self.can_fail(Loss(LossKind.NODE, loss.id)):
            return False
        return not self._parts_of(loss) <= self._failed | self._switched_off

    def needs_repair(self, loss: Loss) -> bool:
        """Whether a repair would restore anything. A degraded link needs one too."""
        if loss.kind is LossKind.LINK and loss.id in self._degraded:
            return True
        return not self._failed.isdisjoint(self._parts_of(loss))

    def is_switched_off(self, loss: Loss) -> bool:
        parts = self._parts_of(loss)
        return bool(parts) and parts <= self._switched_off

    def _parts_of(self, loss: Loss) -> set[_Part]:
        return _parts(down_by(self._design, (loss,)))


def switched_off_in(design: Design, state: ClusterState) -> Down:
    """Return the equipment that is off because it was shut down. A mediator goes off with its site."""
    sites = frozenset(site.id for site in state.sites if site.is_switched_off)
    return Down(
        nodes=frozenset(node.id for node in state.nodes if node.is_switched_off),
        arrays=frozenset(array.id for array in state.arrays if array.is_switched_off),
        sites=sites,
        witness=state.witness is not None and state.witness.is_switched_off,
        mediator=design.mediator is not None and design.mediator.site in sites,
    )


def _parts(down: Down) -> set[_Part]:
    parts: set[_Part] = {(field, element) for field in _SETS for element in getattr(down, field)}
    parts.update((field, None) for field in ("witness", "mediator") if getattr(down, field))
    return parts


def without_working_copy(design: Design, state: ClusterState, vm_ids: Collection[str]) -> set[str]:
    """Return those of the VMs whose data is lost with their disks.

    A site or an array that is only switched off keeps its data, and so does a service while one member has its disks.
    """
    failed = failed_in(state)
    new_vms = frozenset() if state.backup is None else state.backup.new_vms.intersection(vm_ids)
    lost = _without_copy(design, failed, vm_ids) - new_vms
    for vm_id in new_vms:
        if has_lost_storage(design, design.site_by_node[state.vm(vm_id).node], failed):
            lost.add(vm_id)
    return lost


def has_lost_protected_vm(design: Design, state: ClusterState) -> bool:
    """Whether any VM is :func:`without_working_copy` although its tier does not rely on backup."""
    if state.backup is not None and state.backup.new_vms:
        protected = [vm.id for vm in design.vms if not is_from_backup(design, vm)]
        return bool(without_working_copy(design, state, protected))
    return _loses_protected_vm(design, failed_in(state))


@memoize(same=is_)
def _loses_protected_vm(design: Design, failed: Down) -> bool:
    return bool(_without_copy(design, failed, [vm.id for vm in design.vms if not is_from_backup(design, vm)]))


def _without_copy(design: Design, failed: Down, vm_ids: Collection[str]) -> set[str]:
    if not (vm_ids and (failed.sites or failed.arrays)):
        return set()
    lost = vms_without_copy(design, vm_ids, failed)
    for service in services_of(design):
        member_ids = {vm.id for vm in service.members}
        if member_ids & lost and vms_without_copy(design, member_ids, failed) != member_ids:
            lost -= member_ids
    return lost
