"""Steps on each server: adapters, domain membership, the virtual switch and the Cluster service."""

from collections.abc import Iterator

from designer.base.texts import msg
from designer.base.units import rate_text
from designer.model.design import Design
from designer.model.labels.network_names import name_service_texts
from designer.model.link import NetworkRole
from designer.model.node import Node
from designer.runbook.dialect import Dialect
from designer.runbook.loops import repeated, unless_found, when
from designer.runbook.provisioning.checklists import merged
from designer.runbook.quoting import quoted
from designer.runbook.steps import EVERY_NODE, RunbookCommand, RunbookStep, StaffRole


def domain_steps(design: Design) -> Iterator[RunbookStep]:
    """Yield the steps that address the adapters of nodes without ports, and join the domain."""
    by_node = []
    for node in design.nodes:
        for nic in () if node.ports else node.nics:
            name = f"{node.name} ({nic.address})" if nic.address else node.name
            rate, network = rate_text(nic.rate_mbit), design.name_of(nic.network)
            by_node.append((name, msg("an adapter of {rate} named {network}.", rate=rate, network=network)))
    adapters = tuple(merged(by_node))
    if adapters:
        yield RunbookStep(
            msg("Name the network adapters and assign their IP addresses"),
            points=(*adapters, *name_service_texts(design)),
            notes=(msg("Each adapter or team takes the name of its network; later commands rely on these names."),),
            owner=StaffRole.NETWORK,
            runs_on=EVERY_NODE,
        )
    domain = design.cluster.requirements.domain
    joining = when(
        "-not (Get-WmiObject -Class Win32_ComputerSystem).PartOfDomain",
        f"Add-Computer -DomainName {quoted(domain or '<DOMAIN>')} -Credential (Get-Credential) -ErrorAction Stop",
        "Restart-Computer",
    )
    yield RunbookStep(
        msg("Join every server to the domain"),
        (RunbookCommand("\n".join(joining), by_hand=True),),
        seen=msg("All servers are members of one Active Directory domain."),
        points=(msg("A domain controller and a DNS server run outside the cluster."),)
        if design.cluster.name_services_outside
        else (),
        notes=(
            msg("Give each server its name from the design first.")
            if domain
            else msg("Give each server its name from the design first, and replace <DOMAIN> with the domain's name."),
        ),
        runs_on=EVERY_NODE,
    )


def multipath_step(design: Design, dialect: Dialect) -> Iterator[RunbookStep]:
    """Yield the step that installs MPIO for Fibre Channel. Even one adapter has a path to each storage processor."""
    if design.san_links and not design.uses_iscsi:
        verb = "Install" if dialect.knows_hyper_v_cmdlets else "Import-Module ServerManager\nAdd"
        claiming = msg(
            "After the command below, claim the arrays' devices for MPIO and set the load balancing policy as the "
            "vendor's guide describes. Restart the server."
        )
        yield RunbookStep(
            msg("Configure MPIO on every server"),
            (RunbookCommand(f"{verb}-WindowsFeature Multipath-IO", by_hand=True),),
            points=(claiming,),
            runs_on=EVERY_NODE,
        )


def switch_step(design: Design, dialect: Dialect) -> Iterator[RunbookStep]:
    """Yield the step that creates the virtual switch of each node without ports, on its adapter for clients."""
    title, rows, manual = msg("Create the virtual switch"), [], []
    for node in (node for node in design.nodes if node.virtual_switch and not node.ports):
        network = _client_network(design, node)
        if network is not None and dialect.knows_hyper_v_cmdlets:
            rows.append({"Node": quoted(node.name), "VSwitch": quoted(node.virtual_switch), "Adapter": quoted(network)})
        else:
            text = msg(
                "in Hyper-V Manager, create the external virtual switch {switch} on the adapter for clients.",
                switch=node.virtual_switch,
            )
            manual.append((node.name, text))
    line = "New-VMSwitch -ComputerName $Node -Name $VSwitch -NetAdapterName $Adapter -AllowManagementOS $true"
    if rows or manual:
        yield RunbookStep(
            title,
            (RunbookCommand(repeated(rows, *unless_found("Get-VMSwitch -ComputerName $Node -Name $VSwitch", line))),)
            if rows
            else (),
            seen=msg("Every server has its virtual switch and is reachable again."),
            points=tuple(merged(manual)),
            notes=(msg("A server loses this network for a few seconds."),),
            runs_on=EVERY_NODE if manual else None,
        )


def service_step(design: Design) -> Iterator[RunbookStep]:
    """Yield the step that stops the Cluster service from starting at boot, if the design asks for that."""
    if not design.cluster.auto_start:
        yield RunbookStep(
            msg("Set the Cluster service to manual start on every server"),
            (RunbookCommand("Set-Service -Name ClusSvc -StartupType Manual", by_hand=True),),
            runs_on=EVERY_NODE,
        )


def _client_network(design: Design, node: Node) -> str | None:
    networks = (design.network(nic.network) for nic in node.nics)
    return next((network.name for network in networks if NetworkRole.CLIENT in network.roles), None)
