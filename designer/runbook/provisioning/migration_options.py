"""The build steps that set the live migration options, so that the cluster migrates as it was simulated."""

from collections.abc import Iterator

from designer.base.texts import Message, msg
from designer.base.units import rate_text
from designer.model.design import Design
from designer.model.era import Era
from designer.model.labels.choice_labels import name_of_choice
from designer.model.node import Node
from designer.model.policy import MigrationTransport
from designer.resilience.network.migration_options import (
    allows_parallel_migrations,
    cluster_facts,
    parallel_migrations,
    transport_of,
)
from designer.resilience.network.smb_limit import smb_limits_mbit
from designer.runbook.dialect import Dialect
from designer.runbook.loops import repeated
from designer.runbook.quoting import listed, quoted
from designer.runbook.steps import RunbookCommand, RunbookStep

_OPTIONS = {
    MigrationTransport.TCP: "TCPIP",
    MigrationTransport.COMPRESSION: "Compression",
    MigrationTransport.SMB: "SMB",
}
_BYTES_PER_MBIT = 125_000
_FACTOR_OF_ALL_BANDWIDTH = 10_000
_CREDENTIAL_GUARD = msg(
    "Windows Server 2025 turns Credential Guard on by default, which blocks live migration with CredSSP. To migrate "
    "VMs from or to a host outside this cluster, set up constrained delegation."
)


def migration_steps(design: Design, dialect: Dialect) -> Iterator[RunbookStep]:
    """Set the number of parallel migrations and the transport, as far as the Windows version has these options."""
    version = cluster_facts(design)
    if not (design.nodes and dialect.knows_hyper_v_cmdlets and allows_parallel_migrations(version)):
        return
    parallel, transport = parallel_migrations(design), transport_of(design)
    hosts = listed(node.name for node in design.nodes)
    commands, notes = [], []
    if version.cluster_limits_migrations:
        commands.append(RunbookCommand(f"(Get-Cluster).MaximumParallelMigrations = {parallel}", ("S71",)))
    else:
        commands.append(_set_hosts(hosts, f"-MaximumVirtualMachineMigrations {parallel}"))
    if version.cluster_limits_migrations and Era.W2022 in design.eras:
        notes.append(msg("On Windows Server 2022, MaximumParallelMigrations needs the September 2022 update or later."))
    if version.migration_transports:
        commands.append(_set_hosts(hosts, f"-VirtualMachineMigrationPerformanceOption {_OPTIONS[transport]}"))
    if transport is MigrationTransport.SMB:
        notes.append(msg("Live migration over SMB needs TCP port 445 open between all servers on its networks."))
    has_credential_guard = Era.W2025 in design.eras
    if has_credential_guard:
        notes.append(_CREDENTIAL_GUARD)
    seen = msg(
        "Concurrent live migrations: {n}. Transport: {transport}.", n=parallel, transport=name_of_choice(transport)
    )
    title = msg("Set the live migration options")
    references = ("S576",) if has_credential_guard else ()
    yield RunbookStep(title, tuple(commands), seen=seen, notes=tuple(notes), references=references)
    if limits_mbit := smb_limits_mbit(design):
        yield _limit_step(design, limits_mbit)


def _limit_step(design: Design, limits_mbit: dict[str, int]) -> RunbookStep:
    rows = [
        {"Node": quoted(design.name_of(node_id)), "Bytes": str(limit_mbit * _BYTES_PER_MBIT)}
        for node_id, limit_mbit in limits_mbit.items()
    ]
    text = repeated(
        rows,
        "Install-WindowsFeature -ComputerName $Node -Name FS-SMBBW",
        "Set-SmbBandwidthLimit -CimSession $Node -Category LiveMigration -BytesPerSecond $Bytes",
    )
    note = msg(
        "Live migration shares the RDMA ports of the storage traffic. The limit of {rates} leaves the rest to the "
        "pool; the command takes it in bytes per second.",
        rates=tuple(rate_text(limit_mbit) for limit_mbit in sorted(set(limits_mbit.values()))),
    )
    title = msg("Limit the SMB bandwidth of live migration")
    on_nodes = RunbookCommand(text, ("S240", "S550"))
    if not cluster_facts(design).cluster_limits_migrations:
        return RunbookStep(title, (on_nodes,), notes=(note,))
    on_cluster, why = _cluster_limit(design, limits_mbit)
    return RunbookStep(title, (on_cluster, on_nodes), notes=(note, why))


def _cluster_limit(design: Design, limits_mbit: dict[str, int]) -> tuple[RunbookCommand, Message]:
    """From 2022 the cluster sets the nodes' limit itself, as one share of each node's bandwidth (S574)."""
    factors = set()
    for node_id, limit_mbit in limits_mbit.items():
        share = limit_mbit / _total_mbit(design.node(node_id))
        factors.add(round(share * _FACTOR_OF_ALL_BANDWIDTH))
    one_factor_fits = len(factors) == 1 and len(limits_mbit) == len(design.nodes)
    if one_factor_fits:
        text = f"(Get-Cluster).SMBBandwidthLimitFactor = {factors.pop()}"
        why = msg(
            "The cluster sets this limit too, by default to 25\u00a0% of all of a server's adapters. The factor gives "
            "it the same value, in hundredths of a per cent."
        )
    else:
        text = "(Get-Cluster).SetSMBBandwidthLimit = 0"
        why = msg("The servers' adapters differ, so the cluster's own limit, one share for all servers, is turned off.")
    return RunbookCommand(text, ("S574",)), why


def _total_mbit(node: Node) -> int:
    """Return the bandwidth of all physical adapters in use, whether or not they carry live migration."""
    if node.ports:
        return sum(port.rate_mbit for port in node.ports if node.uses(port))
    return sum(nic.rate_mbit for nic in node.nics)


def _set_hosts(hosts: str, option: str) -> RunbookCommand:
    return RunbookCommand(f"Set-VMHost -ComputerName {hosts} {option}", ("S13",))
