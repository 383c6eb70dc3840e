"""Steps for Storage Spaces Direct: what every pool needs (S151), one site's pool (S103) and a campus cluster (S87)."""

from collections.abc import Iterable, Iterator, Sequence
from copy import replace
from typing import ClassVar

from designer.base.texts import Message, msg, msg_n
from designer.base.units import MIB_PER_GIB, US_PER_H, US_PER_S
from designer.infrastructure.storage.pool_quorum import copies_per_node
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.era import Era
from designer.model.node import Node
from designer.model.pool import PoolPlatform, StoragePool
from designer.model.site import Site
from designer.runbook import cmdlets
from designer.runbook.dialect import Dialect
from designer.runbook.loops import repeated, unless_found
from designer.runbook.products.maintenance_mode import enter_maintenance_mode, leave_maintenance_mode
from designer.runbook.products.storage_steps import StorageSteps
from designer.runbook.provisioning.disks import name_folders
from designer.runbook.quoting import listed, quoted
from designer.runbook.steps import RunbookCommand, RunbookStep, ScriptParameter, StaffRole, Wait
from designer.runbook.timing.rehearsal import RehearsedFailure

MEDIA_TYPE = ScriptParameter(
    "MediaType", msg("type of the pool's capacity drives: SSD, also for NVMe, or HDD"), default="'SSD'"
)

_SOURCES = ("S87", "S60")
_LOCAL_SOURCES = ("S103", "S60")
_OFFLINE_SOURCES = ("S585", "S60")
_AZURE_LOCAL = msg("Azure Local is deployed from the Azure portal or a template; use these steps to check the result.")
_HEALTH = RunbookCommand("Get-VirtualDisk\nGet-StorageJob", ("S151", "S60"))
_VERSION = RunbookCommand(
    "(Get-CimInstance -Namespace root/microsoft/windows/storage -ClassName MSFT_StoragePool "
    "-Filter 'IsPrimordial = false').CimInstanceProperties['Version'].Value",
    _SOURCES,
)
_NESTED = msg("Microsoft gives this command for 2+2. If 1+1 refuses it, create the volumes as a nested two-way mirror.")

_ONE_AT_A_TIME = msg("The pool cannot use a server's drives during its maintenance, so service one server at a time.")
_NO_WHOLE_RACK = msg(
    "Microsoft's guides describe no way to take a whole rack down for maintenance. Ask your hardware vendor first."
)


class PoolSteps(StorageSteps):
    """Validation, maintenance and repair, wherever the pools lie."""

    services_nodes_in_turn = True
    maintenance_notes: ClassVar[tuple[Message, ...]] = (_ONE_AT_A_TIME,)

    def validation(self, design: Design) -> RunbookCommand:
        return RunbookCommand(
            f"Test-Cluster -Node {listed(node.name for node in design.nodes)} -Include ${cmdlets.POOL_TESTS}"
        )

    def before_move(self, design: Design, home: Site, to: Site) -> Iterator[RunbookStep]:
        return _repair_steps(design)

    def maintenance(self, design: Design, dialect: Dialect, site: Site) -> Iterator[RunbookStep]:
        """Pause, resume and repair each node in turn: a drain is refused while a volume is unhealthy (S151)."""
        for index, node in enumerate(design.nodes_in(site.id)):
            yield RunbookStep(
                msg("Pause {node}", node=node.name),
                (cmdlets.pause((node,), dialect),),
                (cmdlets.show_nodes(),),
                msg("{node} is Paused.", node=node.name),
                notes=self.maintenance_notes if index == 0 else (),
                references=("S151",),
                is_condition=True,
            )
            yield from enter_maintenance_mode(design, (node,), quoted(node.name))
            yield from _return_steps(design, node)
            yield from _repair_steps(design)

    def repair(self, design: Design) -> Iterator[RunbookStep]:
        return _repair_steps(design)

    def before_return(self, design: Design, luns: Iterable[LunPair], home: Site) -> Iterator[RunbookStep]:
        return _repair_steps(design)

    def before_cluster_stop(self) -> Iterator[RunbookStep]:
        yield RunbookStep(
            msg("Take the volumes offline"),
            (RunbookCommand("Get-ClusterSharedVolume | Stop-ClusterResource", _OFFLINE_SOURCES),),
            (cmdlets.show_shared_volumes(),),
            msg("Every Cluster Shared Volume is Offline."),
            owner=StaffRole.STORAGE,
            is_condition=True,
        )

    def after_cluster_start(self) -> Iterator[RunbookStep]:
        advice = msg(
            "Look for missing servers and drives, and bring an Offline pool online in Failover Cluster Manager."
        )
        yield RunbookStep(
            msg("Wait for Storage Spaces Direct"),
            checks=(RunbookCommand("Get-StoragePool", _OFFLINE_SOURCES),),
            seen=msg("Every pool is Healthy. This can take a few minutes."),
            owner=StaffRole.STORAGE,
            is_condition=True,
            wait=Wait(US_PER_H, advice),
        )


class CampusSteps(PoolSteps):
    maintenance_notes = (_ONE_AT_A_TIME, _NO_WHOLE_RACK)
    outage_notes = (_NO_WHOLE_RACK,)

    def prerequisites(self, design: Design) -> Iterator[Message]:
        if any(pool.platform is PoolPlatform.AZURE_LOCAL for pool in design.pools):
            yield _AZURE_LOCAL
        else:
            yield msg("Every server runs Windows Server 2025 with update KB5072033 or later.")
        yield msg("All pool drives are empty flash drives of one kind, and both racks have the same number of servers.")

    def create_storage(self, design: Design) -> Iterator[RunbookStep]:
        yield RunbookStep(
            msg("Define the racks as fault domains"),
            (_racks(design),),
            (RunbookCommand("Get-ClusterFaultDomain"),),
            msg("Every server is listed under its rack."),
            notes=(msg("The racks must be defined before the pool is created, because data is not moved afterwards."),),
            is_condition=True,
        )
        for pool in design.pools:
            yield from _pool_steps(design, pool)

    def check_takeover(self, design: Design, loss: RehearsedFailure) -> Iterator[RunbookStep]:
        yield RunbookStep(
            msg("Check that the volumes are online"),
            checks=(RunbookCommand("Get-ClusterSharedVolume"), _HEALTH),
            seen=msg("Every volume is Online. It is reported as degraded until the other rack returns."),
            notes=(
                msg("After forced quorum, bring any volume that stays Offline online in Failover Cluster Manager."),
                msg("Do not retire or remove the drives of a rack that is expected to return."),
            ),
            owner=StaffRole.STORAGE,
        )


class LocalPoolSteps(PoolSteps):
    """The only pool of a cluster at one site."""

    quorum_notes = (
        msg("Forcing quorum does not start a storage pool that has lost too many servers: restore those first."),
    )
    restart_points = (
        msg("The pool's servers are Up. If the pool stays Offline, bring it online in Failover Cluster Manager."),
    )

    def prerequisites(self, design: Design) -> Iterator[Message]:
        if any(pool.platform is PoolPlatform.AZURE_LOCAL for pool in design.pools):
            yield _AZURE_LOCAL
        yield msg("Every server has the same pool drives. They are empty, and attached without RAID.")

    def create_storage(self, design: Design) -> Iterator[RunbookStep]:
        for pool in design.pools:
            name, luns = quoted(pool.name), design.luns_on(pool.id)
            yield enabling_step(
                RunbookCommand(cmdlets.enable_pools(f" -PoolFriendlyName {name}"), _LOCAL_SOURCES),
                (RunbookCommand(f"Get-StoragePool -FriendlyName {name}", _LOCAL_SOURCES),),
                msg("The pool is Healthy and holds the drives of every server."),
            )
            if not luns:
                continue
            if pool.copies == 4:
                yield _nested_step(pool, luns)
            else:
                yield _volume_step(pool, luns, RunbookCommand(_volumes(pool, luns, _mirror(pool)), _LOCAL_SOURCES))
            # Later versions name a new volume's folder after it.
            if Era.W2016 in design.eras and (naming := name_folders(design, luns)):
                yield RunbookStep(msg("Name the folders after their volumes"), (RunbookCommand(naming),))


def enabling_step(command: RunbookCommand, checks: tuple[RunbookCommand, ...], seen: Message) -> RunbookStep:
    return RunbookStep(
        msg("Enable Storage Spaces Direct"),
        (command,),
        checks,
        seen,
        notes=(msg("The pool claims every eligible drive of the servers."),),
        owner=StaffRole.STORAGE,
        is_condition=True,
    )


def _pool_steps(design: Design, pool: StoragePool) -> Iterator[RunbookStep]:
    name = quoted(pool.name)
    enabling = cmdlets.enable_pools(f" -PoolFriendlyName {name}") + f"\nUpdate-StoragePool -FriendlyName {name}"
    yield enabling_step(
        RunbookCommand(enabling, _SOURCES),
        (_VERSION, RunbookCommand(f"Get-StoragePool -FriendlyName {name} | Format-List FaultDomainAwarenessDefault")),
        msg("The pool's version is 29 or later, and its fault domain awareness is StorageRack."),
    )
    if luns := design.luns_on(pool.id):
        layout = _mirror(pool) + (f" -NumberOfDataCopies {pool.copies}" if pool.copies > 2 else "")
        step = _volume_step(pool, luns, RunbookCommand(_volumes(pool, luns, layout), _SOURCES))
        yield replace(step, notes=(_NESTED,) if copies_per_node(design) > 1 else ())


def _volume_step(pool: StoragePool, luns: Sequence[LunPair], command: RunbookCommand) -> RunbookStep:
    title = msg_n(
        "Create {n} volume with {copies} copies",
        "Create {n} volumes with {copies} copies",
        len(luns),
        copies=pool.copies,
    )
    check = RunbookCommand("Get-VirtualDisk | Format-Table FriendlyName, NumberOfDataCopies, HealthStatus")
    seen = msg("Every volume is Healthy and has {copies} copies.", copies=pool.copies)
    return RunbookStep(title, (command,), (check,), seen, owner=StaffRole.STORAGE)


def _nested_step(pool: StoragePool, luns: Sequence[LunPair]) -> RunbookStep:
    """Return the step that creates the volumes as nested mirrors.

    A nested mirror is made from a tier template, which Windows Server 2019 lacks at first (S110).
    """
    lines = (
        f"$Tier = 'NestedMirrorOn' + ${MEDIA_TYPE.name}",
        *unless_found(
            "Get-StorageTier -FriendlyName $Tier",
            f"New-StorageTier -StoragePoolFriendlyName {quoted(pool.name)} -FriendlyName $Tier "
            f"-ResiliencySettingName Mirror -MediaType ${MEDIA_TYPE.name} -NumberOfDataCopies {pool.copies}",
        ),
        _volumes(pool, luns, "-FileSystem CSVFS_ReFS -StorageTierFriendlyNames $Tier -StorageTierSizes $Size"),
    )
    return replace(
        _volume_step(pool, luns, RunbookCommand("\n".join(lines), ("S110", "S60"))),
        checks=(RunbookCommand("Get-VirtualDisk\nGet-StorageTier | Format-Table FriendlyName, NumberOfDataCopies"),),
        notes=(msg("A nested mirror keeps two copies on each server. A volume cannot be converted later."),),
    )


def _return_steps(design: Design, node: Node) -> tuple[RunbookStep, ...]:
    """Return the steps after a node's maintenance. The first of them waits for the work to end."""
    resume = RunbookStep(
        msg("Resume {node} after its maintenance", node=node.name),
        (RunbookCommand(f"Resume-ClusterNode -Name {quoted(node.name)}", ("S151", "S60")),),
        (cmdlets.show_nodes(),),
        msg("Every server is Up."),
        is_condition=True,
    )
    first, *others = *leave_maintenance_mode(design, (node,), quoted(node.name)), resume
    is_complete = msg("The maintenance of {node} is complete, and the server is running.", node=node.name)
    return replace(first, points=(is_complete,)), *others


def _repair_steps(design: Design) -> Iterator[RunbookStep]:
    """Yield the wait until every volume has all its copies, which must precede any further interruption."""
    if design.pools:
        pool = design.pools[0]  # pools that replicate each other hold the same volumes
        yield RunbookStep(
            msg("Wait until the pool has all its copies")
            if len(design.pools) == 1
            else msg("Wait until the pools have all their copies"),
            checks=(_HEALTH,),
            seen=msg("Every volume is Healthy, and no repair job is running."),
            notes=(
                msg("The pool repairs itself. Pausing or restarting a server before then can take volumes offline."),
            ),
            owner=StaffRole.STORAGE,
            is_condition=True,
            wait=_repair_wait(design, pool),
        )


def _repair_wait(design: Design, pool: StoragePool) -> Wait:
    """Allow twice the time to write all copies of one rack or site at the pool's repair rate, and at least an hour."""
    size_gib = sum(lun.r1.size_gib for lun in design.luns_on(pool.id)) * pool.site_copies
    return Wait(
        max(US_PER_H, round(2 * size_gib * MIB_PER_GIB * US_PER_S / pool.repair_mib_s)),
        msg("Keep waiting while the repair jobs advance. Otherwise look for failed drives, and pause no server."),
        until="-not (Get-VirtualDisk | Where-Object { $_.HealthStatus -ne 'Healthy' })",
    )


def _racks(design: Design) -> RunbookCommand:
    campus = f"{design.cluster.name} campus"
    lines = [*cmdlets.add_fault_domain(campus, "Site")]
    for site in design.sites:
        if nodes := design.nodes_in(site.id):
            rack = quoted(site.name)
            lines += cmdlets.add_fault_domain(site.name, f"Rack -FaultDomain {quoted(campus)}")
            rows = [{"Node": quoted(node.name), "Rack": rack} for node in nodes]
            lines.append(repeated(rows, "Set-ClusterFaultDomain -Name $Node -FaultDomain $Rack"))
    return RunbookCommand("\n".join(lines), _SOURCES)


def _mirror(pool: StoragePool) -> str:
    return f"-Size $Size -FileSystem CSVFS_ReFS -ResiliencySettingName Mirror -PhysicalDiskRedundancy {pool.copies - 1}"


def _volumes(pool: StoragePool, luns: Iterable[LunPair], layout: str) -> str:
    rows = [{"Name": quoted(lun.name), "Size": f"{lun.r1.size_gib}GB", "Pool": quoted(pool.name)} for lun in luns]
    line = f"New-Volume -StoragePoolFriendlyName $Pool -FriendlyName $Name {layout}"
    return repeated(rows, *unless_found("Get-VirtualDisk -FriendlyName $Name", line))
