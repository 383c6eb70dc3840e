"""The networks that the VMs name themselves. Their VLANs go wherever the design's VM network goes."""

from collections.abc import Iterable, Set

from designer.base.grouping import multimap
from designer.model.design import Design
from designer.model.vm_devices import MOST_VLAN, Device, devices_in
from designer.model.workload import VirtualMachine

_VLAN_STEP = 100


def vm_adapters(design: Design) -> dict[str, tuple[Device, ...]]:
    """Return the adapters by VM id. One without a VLAN takes that which other VMs give its network, if they agree."""
    stated = multimap((name, vlan) for name, vlan in design.vm_networks if vlan is not None)
    agreed = {name: vlans[0] for name, vlans in stated.items() if len(vlans) == 1}
    return {
        vm.id: tuple((name, agreed.get(name) if vlan is None else vlan) for name, vlan in devices_in(vm.networks))
        for vm in design.vms
        if vm.networks and vm.is_vm
    }


def vms_by_network(design: Design) -> dict[Device, list[str]]:
    """Return the ids of the VMs on each network, in the order of the VLANs."""
    users = multimap((network, key) for key, own in vm_adapters(design).items() for network in dict.fromkeys(own))
    return dict(sorted(users.items(), key=lambda item: (item[0][1] or MOST_VLAN + 1, item[0][0])))


def guest_vlans(design: Design) -> set[int]:
    return {vlan for _, vlan in design.vm_networks if vlan}


def vlan_avoiding(usual: int, taken: Set[int | None]) -> int:
    """Go up in hundreds, so that variants with different networks come to the same number."""
    return next((vlan for vlan in range(usual, MOST_VLAN, _VLAN_STEP) if vlan not in taken), usual)


def with_vlans_avoiding(design: Design, vms: Iterable[VirtualMachine]) -> Design:
    """Move the networks of a newly generated design off the VLANs of these VMs."""
    used = {vlan for vm in vms for _, vlan in devices_in(vm.networks)}
    taken = used | {network.vlan for network in design.networks}
    networks = tuple(
        network.evolve(vlan=vlan_avoiding(network.vlan, taken)) if network.vlan and network.vlan in used else network
        for network in design.networks
    )
    return design if networks == design.networks else design.evolve(networks=networks)
