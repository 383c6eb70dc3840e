"""Manual recoveries for any failure: forced quorum, and storage that does not come online automatically."""

from collections.abc import Iterator
from copy import replace

from designer.base.texts import Message, as_message, msg
from designer.base.units import US_PER_MS, duration_text
from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.storage.selection import mirrored_volumes, protected_volumes
from designer.model.design import Design
from designer.model.site import Site
from designer.model.tiers import backup_names, is_from_backup
from designer.resilience.cluster.second_site import copies_any_data
from designer.runbook import cmdlets
from designer.runbook.dialect import Dialect
from designer.runbook.procedures.branch import only_if
from designer.runbook.products import storage
from designer.runbook.products.active_active import MAP_AGAIN
from designer.runbook.quoting import listed
from designer.runbook.steps import FORCE_QUORUM, FORCE_STORAGE, RunbookCommand, RunbookProcedure, RunbookStep, StaffRole
from designer.runbook.tiers import in_tier_order
from designer.runbook.timing.rehearsal import SitePair, copies_at

WHEN_QUORUM = msg("When the cluster has stopped at both sites for lack of votes.")
WHEN_STORAGE = msg("When the cluster runs, but VMs wait for their storage or for an administrator.")
IF_STOPPED = msg("If replication stopped before the failure, the copies lack everything written since then.")
IN_SYNC_OR_ACCEPTED = msg("The copies were in sync until the failure, or the data owner accepts the data loss.")
START_VOLUMES = RunbookCommand(
    "Get-ClusterSharedVolume | Where-Object { $_.State -ne 'Online' } | Start-ClusterResource"
)
_ONE_ARRAY = msg(
    "If both arrays have stopped, first try to restore their link or the mediator. Otherwise choose one site that has "
    "quorum, force only its array, and move all VMs there. Never force a volume on both arrays."
)
_GROUPS = RunbookCommand("Get-ClusterGroup")


def start_replicated_volumes(design: Design) -> RunbookCommand:
    """Return the command that starts the CSVs that have a second copy.

    A volume without a second copy may be lost, and its error would end the script before any VM starts.
    """
    protected = {lun.id for lun in protected_volumes(design)}
    local = listed(lun.name for lun in design.luns if lun.csv and lun.id not in protected)
    spared = f" -and @({local}) -notcontains $_.Name" if local and protected else ""
    return RunbookCommand(START_VOLUMES.text.replace(" }", f"{spared} }}"))


def quorum_procedure(design: Design, dialect: Dialect) -> RunbookProcedure:
    """Build the procedure for whichever nodes survive; the script displays its commands, which run on each node."""
    steps = (
        RunbookStep(
            msg("Choose the site that continues"),
            seen=msg("The incident lead has chosen a site and recorded the time."),
            points=(
                msg("Staff at both sites confirm that no server is Up and that no VM is running."),
                msg("The missing servers, links or witness cannot be restored soon enough."),
                msg("The chosen site has running servers, and the storage of the VMs that are to run there."),
                *((IN_SYNC_OR_ACCEPTED,) if copies_any_data(design) else ()),
                msg("Servers that cannot reach this site are powered off, or their Cluster service is disabled."),
            ),
            notes=(msg("Quorum that is forced at both sites causes split brain and data divergence."),),
            time_us=design.cluster.timings.manual_decision_ms * US_PER_MS,
            owner=StaffRole.LEAD,
            is_condition=True,
        ),
        *forcing_steps(
            dialect,
            msg("one running server of the chosen site"),
            msg("Every server that can reach the chosen site is Up."),
        ),
    )
    return RunbookProcedure("Quorum", FORCE_QUORUM, (WHEN_QUORUM,), steps)


def forcing_steps(dialect: Dialect, first_node: Message, joined: Message) -> tuple[RunbookStep, ...]:
    """Force quorum on ``first_node``, then start the other nodes until ``joined`` is seen."""
    force = RunbookStep(
        msg("Force quorum on one server"),
        (cmdlets.force_local_quorum(dialect),),
        seen=msg("Get-ClusterNode shows this server as Up."),
        notes=(msg("Its copy of the cluster configuration becomes authoritative."),),
        runs_on=first_node,
        is_condition=True,
    )
    notes = (
        *cmdlets.joining_notes(dialect),
        msg("After the repair, enable the Cluster service of each returning server and start it likewise."),
        msg("If VMs stay off, continue with “{procedure}”.", procedure=FORCE_STORAGE),
    )
    checks = (cmdlets.show_nodes(), _GROUPS)
    join = RunbookStep(
        msg("Join the other running servers"), (cmdlets.join_locally(dialect),), checks, joined, notes=notes
    )
    return force, join


def storage_procedure(design: Design, ends: SitePair, dialect: Dialect) -> RunbookProcedure:
    """Build the procedure that makes either site's copies writable, and starts what the cluster has not started."""
    forcing = tuple(step for site in (ends.other, ends.home) for step in _force_copies(design, dialect, site))
    spared = backup_names(design, design.vms)
    volumes = (
        (start_replicated_volumes(design) if spared else START_VOLUMES,) if any(lun.csv for lun in design.luns) else ()
    )
    groups = [it for it in in_tier_order(design, design.groups) if not is_from_backup(design, design.vm(it.vm))]
    by_hand = msg("Start these by hand, and only where they have their storage and room: {vms}.", vms=spared)
    starting = RunbookStep(
        msg("Start the VMs that are still off"),
        (*volumes, cmdlets.start_groups(groups)) if groups else volumes,
        (_GROUPS,),
        msg("All other VMs are Online and accessible to their users.")
        if spared
        else msg("Every VM is Online and accessible to its users."),
        points=(msg("First move each role whose server cannot write to its storage, with Move-ClusterGroup."),),
        notes=(by_hand,) if spared else (),
    )
    if not forcing:
        return RunbookProcedure("Storage", FORCE_STORAGE, (WHEN_STORAGE,), (starting,))
    timings = design.cluster.timings
    allowed = msg(
        "The calculated outages allow {decision} for the decision, and {check} more to check the copies if quorum was "
        "forced or replication had stopped earlier.",
        decision=duration_text(timings.manual_decision_ms * US_PER_MS),
        check=duration_text(timings.manual_storage_ms * US_PER_MS),
    )
    about = (WHEN_STORAGE, *((_ONE_ARRAY,) if mirrored_volumes(design) else ()), allowed)
    return RunbookProcedure("Storage", FORCE_STORAGE, about, (*forcing, starting, _resync(design, dialect)))


def _resync(design: Design, dialect: Dialect) -> RunbookStep:
    """Return the step that resumes replication after the repair.

    Storage Replica resumes automatically; arrays must be told the direction.
    """
    luns = [lun for lun in design.luns if lun.r2 is not None]
    mirrors = storage.mirrors_of(design, (lun.id for lun in luns))
    step = RunbookStep(
        msg("Resume replication after the repair"),
        checks=storage.show(mirrors, dialect).commands,
        seen=storage.in_sync(design, luns),
        owner=StaffRole.STORAGE,
    )
    if storage.consoles_of(mirrors) is None:
        return replace(step, title=msg("Check that replication resumes after the repair"))
    points = [msg("Resynchronise from the copies that the VMs now use, as the vendor's guide describes.")]
    if mirrored_volumes(design):
        points.append(MAP_AGAIN)
    warning = msg("A resync in the wrong direction irreversibly overwrites new data with old.")
    consoles = as_message(tuple(array.name for array in design.arrays))
    return replace(step, points=tuple(points), notes=(warning,), runs_on=consoles)


def consent_step(mirrors: tuple[storage.Mirrors, ...], dialect: Dialect) -> RunbookStep:
    states = storage.show(mirrors, dialect)
    return RunbookStep(
        msg("Decide whether to use the stale copies"),
        runs_on=storage.consoles_of(mirrors),
        checks=states.commands,
        seen=msg("No write is missing, or the data owner has accepted the data loss in writing."),
        points=(*states.points, msg("No host is still writing to the copies at the other site.")),
        notes=(IF_STOPPED, msg("A stale copy is never brought online automatically."), *states.notes),
        owner=StaffRole.LEAD,
        is_condition=True,
    )


def promotion_step(
    design: Design, dialect: Dialect, site: Site, mirrors: tuple[storage.Mirrors, ...], *notes: Message
) -> RunbookStep:
    words = storage.take_over(mirrors, dialect, design.cluster.name)
    return writable_step(site, mirrors, words, msg("Skip copies that are already writable."), *notes)


def writable_step(
    site: Site, mirrors: tuple[storage.Mirrors, ...], words: storage.StorageCommands, *notes: Message
) -> RunbookStep:
    return RunbookStep(
        msg("Make the copies at {site} writable", site=site.name),
        words.commands,
        seen=msg("Hosts at {site} can write to them.", site=site.name),
        points=words.points,
        notes=(*notes, *words.notes),
        owner=StaffRole.STORAGE,
        runs_on=storage.consoles_of(mirrors),
        is_condition=True,
    )


def _force_copies(design: Design, dialect: Dialect, site: Site) -> Iterator[RunbookStep]:
    """Either side can be the one that waits, since the source may have changed sides before the failure."""
    pairs = [(lun, kind_of(design, lun)) for lun in design.luns if lun.r2 is not None]
    waiting = (lun.id for lun, kind in pairs if kind.has_mediator or kind.has_one_source)
    if copies := copies_at(design, waiting, site):
        mirrors = storage.mirrors_of(design, copies, copies)
        planned = msg("While the copies still replicate, switch them as in a planned move, which loses no data.")
        notes = (planned,) if any(kind.has_one_source for _, kind in pairs) else ()
        yield from only_if(
            msg("Check the storage at {site}", site=site.name),
            _GROUPS,
            msg(
                "Are the copies at {site} offline or read-only, and the only ones that VMs are to use?", site=site.name
            ),
            (consent_step(mirrors, dialect), promotion_step(design, dialect, site, mirrors, *notes)),
        )
