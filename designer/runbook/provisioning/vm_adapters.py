"""Steps that connect each VM to its own networks, or else to the design's VM network."""

from collections.abc import Iterator, Sequence

from designer.base.texts import msg
from designer.model.design import Design
from designer.model.labels.network_names import adapters_text
from designer.model.vm_devices import numbers_in
from designer.model.workload import VirtualMachine
from designer.planning.network.hosts import vm_vlans
from designer.planning.network.vm_networks import vm_adapters
from designer.runbook.dialect import Dialect
from designer.runbook.loops import Row, repeated, unless_found
from designer.runbook.provisioning.checklists import merged
from designer.runbook.quoting import quoted
from designer.runbook.steps import RunbookCommand, RunbookStep

OWN_NODE = msg("the server of each VM")
_VM = "-ComputerName $Node -VMName $Name"
_FIRST, _UNKNOWN = quoted("NIC 1"), "$null"
_YES, _NO = "$true", "$false"
_FIND = f"Get-VMNetworkAdapter {_VM} -Name $Adapter"
_RENAME = f"@(Get-VMNetworkAdapter {_VM})[0] | Rename-VMNetworkAdapter -NewName $Adapter"


def adapter_steps(
    design: Design, dialect: Dialect, vms: Sequence[VirtualMachine], whole: Design
) -> Iterator[RunbookStep]:
    if plain := [vm for vm in vms if not vm.networks]:
        yield from _vlan_step(design, dialect, plain)
    if not (rows := adapter_rows(whole, vms)):
        return
    title, adapters = msg("Connect the VMs to their networks"), vm_adapters(whole)
    unknown = tuple(dict.fromkeys(name for vm in vms for name, vlan in adapters.get(vm.id, ()) if vlan is None))
    note = msg("Leave the adapters on {networks} disconnected until the VLAN is confirmed.", networks=unknown)
    notes = (note,) if unknown else ()
    if not dialect.knows_hyper_v_cmdlets or any(row["VSwitch"] == quoted("") for row in rows):
        with_networks = (vm for vm in vms if vm.networks)
        points = merged((vm.name, adapters_text(adapters[vm.id], vm.disconnected_adapters)) for vm in with_networks)
        yield RunbookStep(title, points=tuple(points), notes=notes, runs_on=OWN_NODE)
        return
    add = f"Add-VMNetworkAdapter {_VM} -Name $Adapter"
    texts = (
        repeated([row for row in rows if row["Adapter"] == _FIRST], *unless_found(_FIND, _RENAME)),
        repeated([row for row in rows if row["Adapter"] != _FIRST], *unless_found(_FIND, add)),
        *(repeated(alike, *lines) for alike, lines in connections(rows, _VM)),
    )
    yield RunbookStep(title, tuple(RunbookCommand(text) for text in texts if text), notes=notes)


def adapter_rows(design: Design, vms: Sequence[VirtualMachine]) -> list[Row]:
    """Adapters are named by their numbers, by which a replica's are found too."""
    adapters = vm_adapters(design)
    return [
        {
            "Name": quoted(vm.name),
            "Node": quoted(design.name_of(vm.node)),
            "VSwitch": quoted(design.node(vm.node).virtual_switch),
            "Adapter": quoted(f"NIC {number}"),
            "Vlan": _UNKNOWN if vlan is None else str(vlan),
            "Connected": _NO if number in numbers_in(vm.disconnected_adapters) else _YES,
        }
        for vm in vms
        for number, (_, vlan) in enumerate(adapters.get(vm.id, ()), start=1)
    ]


def connections(rows: Sequence[Row], vm: str) -> Iterator[tuple[list[Row], tuple[str, ...]]]:
    """Yield rows with the lines that connect them. ``vm`` are the parameters that name the VM."""
    tag, find = (
        f"Set-VMNetworkAdapterVlan {vm} -VMNetworkAdapterName $Adapter",
        f"Get-VMNetworkAdapter {vm} -Name $Adapter",
    )
    connect = f"{find} | Connect-VMNetworkAdapter -SwitchName $VSwitch"
    disconnect = f"{find} | Disconnect-VMNetworkAdapter"
    # A disconnected adapter gets its VLAN too, so that connecting it later does not put it on another network.
    for state, last_line in ((_YES, connect), (_NO, disconnect)):
        alike = [row for row in rows if row["Connected"] == state]
        yield [row for row in alike if row["Vlan"] not in {"0", _UNKNOWN}], (f"{tag} -Access -VlanId $Vlan", last_line)
        yield [row for row in alike if row["Vlan"] == "0"], (f"{tag} -Untagged", last_line)
    yield [row for row in rows if row["Vlan"] == _UNKNOWN], (disconnect,)


def _vlan_step(design: Design, dialect: Dialect, vms: Sequence[VirtualMachine]) -> Iterator[RunbookStep]:
    vlans = vm_vlans(design)
    if not vlans:
        return
    title, others = msg("Connect the VMs to VLAN {vlan}", vlan=str(vlans[0])), tuple(map(str, vlans[1:]))
    unknown = msg("The design does not say which VMs use VLAN {vlans}; change those afterwards.", vlans=others)
    notes = (unknown,) if others else ()
    if not dialect.knows_hyper_v_cmdlets:
        point = msg("In Hyper-V Manager, set the VLAN ID of each VM's network adapter.")
        yield RunbookStep(title, points=(point,), notes=notes, runs_on=OWN_NODE)
        return
    rows = [{"Name": quoted(vm.name), "Node": quoted(design.name_of(vm.node))} for vm in vms]
    line = f"Set-VMNetworkAdapterVlan -ComputerName $Node -VMName $Name -Access -VlanId {vlans[0]}"
    yield RunbookStep(title, (RunbookCommand(repeated(rows, line)),), notes=notes)
