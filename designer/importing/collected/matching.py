"""Find the design's node or VM for each one that was collected. Names cannot do that, since an import may hide them."""

from collections.abc import Mapping, Sequence

from msgspec import Struct

from designer.importing.collector_file import CollectedCluster, CollectedProperties
from designer.importing.draft import Line
from designer.importing.inventory import Inventory, Subject
from designer.importing.names import sanitize_name, short_name

_MAX_NAME = 120


class MatchedCluster(Struct, frozen=True):
    """A collected cluster with the ids that its hosts and VMs have in the design."""

    collected: CollectedCluster
    node_ids: Mapping[str, str]
    """By the host's short name."""
    vms: Mapping[str, CollectedProperties]
    """By the VM's id in the design."""
    hides_names: bool

    def node_id(self, host_name: str | None) -> str | None:
        """Return the id of the host's node; None if the host was not imported."""
        return self.node_ids.get(short_name(host_name or ""))

    def host_of(self, node_id: str) -> tuple[CollectedCluster, str]:
        """Return the cluster that lists the node's host, and the host's short name; empty for a planned node."""
        computer = next((name for name, own_id in self.node_ids.items() if own_id == node_id), "")
        for part in reversed(self.collected.parts):
            if any(short_name(host.name) == computer for host in (*(part.hosts or ()), *(part.nodes or ()))):
                return part, computer
        return self.collected, computer

    def name(self, collected_name: str | None, neutral_name: str, most: int = _MAX_NAME) -> str:
        """Return the collected name, unless there is none or names are hidden."""
        return neutral_name if self.hides_names else sanitize_name(collected_name or "", most) or neutral_name


def match(
    collected: CollectedCluster, estate: Inventory, lines: Sequence[Line], *, hides_names: bool
) -> MatchedCluster:
    """Pair the imported ``lines`` with the file. The lines of the VMs begin with the estate's VMs, in their order."""
    hosts = (line for line in lines if line.subject is Subject.HOST)
    node_ids = {short_name(line.name): line.element_id for line in hosts if line.element_id}
    listed = {(vm.name, vm.text("VMId") or "", vm.computer): vm for part in collected.parts for vm in part.vms or ()}
    vms = {}
    for machine, line in zip(estate.machines, (line for line in lines if line.subject is Subject.VM), strict=False):
        if line.element_id and (vm := listed.get((machine.name, machine.key, short_name(machine.host)))):
            vms[line.element_id] = vm
    return MatchedCluster(collected, node_ids, vms, hides_names)
