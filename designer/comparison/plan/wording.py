"""What each kind of work is called, how its success is checked, and how it is undone."""

from collections import Counter
from collections.abc import Iterator, Sequence

from designer.base.texts import Message, msg, msg_n, sentences
from designer.comparison.plan.dependencies import replaced_circuits
from designer.comparison.plan.details import names_of
from designer.comparison.plan.outages import StepOutage
from designer.comparison.plan.tasks import PlanTask
from designer.comparison.plan.work import Work
from designer.costs.bom_item import BomItem
from designer.costs.parts import parts_of
from designer.costs.specifications import Upgrade, product_word
from designer.editing.hardware import measures
from designer.editing.hardware.comparison import compare_hardware
from designer.infrastructure.two_clusters.clusters import each_cluster, has_only_single_hosts
from designer.model.array import Array, LunPair
from designer.model.design import Design, Element
from designer.model.era import Era, facts, rolling_upgrades
from designer.model.link import NetworkLink, ReplicationLink, SanLink, WitnessPath
from designer.model.site import Site
from designer.model.switch import Switch
from designer.model.workload import ResourceGroup
from designer.resilience.evaluation.name_lists import sorted_list

_Names = tuple[Message | str, ...]

_SERVERS_UP = msg("Every server is up, and every VM runs.")
_SERVER_BACK = msg("The server is up again, and all copies of the data are in sync. Only then drain another server.")
_WITNESS_ONLINE = msg("The witness is online.")
_IN_SYNC = msg("The copies are in sync.")
_FIRST_COPY = msg("The first copy is complete. Wait for it before the next step.")
_NETWORK_UP = msg("Every cluster network is up, and each link carries traffic.")
_PATHS_UP = msg("Every server has all its paths to the storage.")
_VOLUMES_ONLINE = msg("The volumes are online with the planned size.")
_VMS_RUN = msg("The VMs run, and their applications answer.")
_NEW_VALUES = msg("The cluster shows the new values.")
_VOTES = msg("The cluster shows the planned votes.")

_NOTHING_TO_UNDO = msg("None is needed, since this repairs a fault.")
_OLD_VALUES = msg("Set the earlier values again.")
_DISCONNECT = msg("Disconnect the new equipment.")
_MOVE_BACK = msg("Move the VMs back.")
_FROM_BACKUP = msg("Only from a backup, so test one first.")

_CHECK_AND_WAY_BACK = {
    Work.REPAIR_SERVER: (_SERVERS_UP, _NOTHING_TO_UNDO),
    Work.REPAIR_WITNESS: (_WITNESS_ONLINE, _NOTHING_TO_UNDO),
    Work.RESUME_REPLICATION: (_IN_SYNC, msg("Suspend the replication again.")),
    Work.ORDER: (msg("Everything has arrived."), msg("Return it, if the supplier's terms allow that.")),
    Work.NEW_SITE: (msg("The site has space, power and cooling."), msg("Nothing depends on it yet.")),
    Work.ARCHITECTURE: (_SERVERS_UP, _OLD_VALUES),
    Work.WITNESS: (
        _WITNESS_ONLINE,
        msg("Switch back to the old witness. Do not delete the old witness before the failover test has passed."),
    ),
    Work.MEDIATOR: (msg("Both arrays show the planned mediator."), _OLD_VALUES),
    Work.GIVE_VOTES: (_VOTES, msg("Remove the vote again.")),
    Work.TAKE_VOTES: (_VOTES, msg("Give the vote back.")),
    Work.QUORUM: (_NEW_VALUES, _OLD_VALUES),
    Work.NEW_NETWORK_PART: (_NETWORK_UP, _DISCONNECT),
    Work.NEW_LINK: (_NETWORK_UP, _DISCONNECT),
    Work.NETWORK: (
        _NETWORK_UP,
        msg("Go back to the earlier equipment and settings. Keep them until the check passes."),
    ),
    Work.NEW_STORAGE: (_PATHS_UP, _DISCONNECT),
    Work.STORAGE: (
        msg("The storage shows the new values, and every volume is online."),
        msg("Undo the change before any volume depends on it."),
    ),
    Work.MIRROR: (_FIRST_COPY, msg("Remove the replication. The original data stays as it is.")),
    Work.STOP_MIRROR: (_VMS_RUN, msg("Replicate again, which takes a full copy.")),
    Work.SYNCHRONOUS: (
        msg("The copies are in sync, and the applications accept the slower writes."),
        msg("Switch back to asynchronous replication."),
    ),
    Work.ASYNCHRONOUS: (msg("Replication keeps up with the writes."), msg("Switch back to synchronous replication.")),
    Work.REPLICATION: (_IN_SYNC, _OLD_VALUES),
    Work.RESIZE: (_VOLUMES_ONLINE, _FROM_BACKUP),
    Work.NEW_VOLUME: (_VOLUMES_ONLINE, msg("Delete the new volumes while they are empty.")),
    Work.MOVE_VOLUME: (_VMS_RUN, msg("Move the data back. Keep the old volumes until the failover test has passed.")),
    Work.SPREAD_VMS: (_VMS_RUN, _MOVE_BACK),
    Work.MOVE_VMS: (_VMS_RUN, _MOVE_BACK),
    Work.WINDOWS: (_SERVER_BACK, msg("Reinstall the earlier version, before the cluster functional level is updated.")),
    Work.VM_VERSION: (_VMS_RUN, _FROM_BACKUP),
    Work.REINSTALL: (_SERVERS_UP, _FROM_BACKUP),
    Work.NEW_SERVER: (
        msg("Cluster validation passes, and a test VM live-migrates to each new server."),
        msg("Drain the new server, and evict it."),
    ),
    Work.SERVER: (_SERVER_BACK, msg("Restore the earlier parts and cables while the server is still drained.")),
    Work.REMOVE_ADAPTERS: (
        _SERVER_BACK,
        msg("Restore the earlier parts and cables while the server is still drained."),
    ),
    Work.SAN_PROTOCOL: (_PATHS_UP, msg("Use the earlier paths again. Keep them until the check passes.")),
    Work.REPLACE_SERVER: (_SERVER_BACK, msg("Put the old server back. Keep it until the failover test has passed.")),
    Work.MOVE_SERVER: (_SERVER_BACK, msg("Take the server back, and cable it as before.")),
    Work.ROLES: (_NEW_VALUES, _OLD_VALUES),
    Work.NEW_ROLE: (
        msg("Each new role is online, and its VM live-migrates to another server."),
        msg("Remove the role. The VM keeps running on its server."),
    ),
    Work.REMOVE_ROLE: (_VMS_RUN, msg("Add the role again.")),
    Work.MORE_OWNERS: (_NEW_VALUES, _OLD_VALUES),
    Work.OWNERS: (_NEW_VALUES, _OLD_VALUES),
    Work.TIMEOUTS: (
        msg("The cluster shows the new values. During the next day, no server drops out of the cluster."),
        _OLD_VALUES,
    ),
    Work.COMPATIBILITY: (_VMS_RUN, _OLD_VALUES),
    Work.SETTING: (msg("The new values are in effect."), _OLD_VALUES),
    Work.VM_HARDWARE: (_VMS_RUN, _OLD_VALUES),
    Work.NEW_VMS: (_VMS_RUN, msg("Delete the new VMs.")),
    Work.REMOVE_VMS: (msg("No application misses them."), _FROM_BACKUP),
    Work.RETIRE_SERVER: (_SERVERS_UP, msg("Add the server again. Keep it until the failover test has passed.")),
    Work.RETIRE: (_SERVERS_UP, msg("Put it back into service. Keep it until the failover test has passed.")),
    Work.REBUILD: (_SERVERS_UP, _FROM_BACKUP),
    Work.PROOF: (
        msg("The VMs recover as this design predicts."),
        msg("Switch everything on, wait until the copies are in sync, and move the VMs back."),
    ),
}

_CONFIGURATION, _STORAGE = msg("changes to the configuration"), msg("changes to the storage")
_SUBJECTS = {
    **dict.fromkeys((Work.REPAIR_SERVER, Work.REPAIR_WITNESS, Work.RESUME_REPLICATION), msg("repairs")),
    **dict.fromkeys((Work.NEW_STORAGE, Work.STORAGE, Work.RESIZE, Work.NEW_VOLUME, Work.MOVE_VOLUME), _STORAGE),
    **dict.fromkeys((Work.STOP_MIRROR, Work.REPLICATION, Work.ASYNCHRONOUS, Work.SAN_PROTOCOL), _STORAGE),
    Work.WITNESS: msg("a change of the witness"),
    Work.MEDIATOR: msg("a change of the mediator"),
    Work.MIRROR: msg("replication of the data that is not yet replicated"),
    Work.SYNCHRONOUS: msg("synchronous replication"),
}
_UPGRADES: dict[str, Message] = {
    Upgrade.MEMORY: msg("more memory"),
    Upgrade.CPU: msg("new CPUs"),
    "drive": msg("new drives"),
    Upgrade.PORT: msg("new adapters"),
    Upgrade.CAPACITY: msg("more array capacity"),
}


def texts_of(task: PlanTask, before: Design, after: Design, final: Design) -> tuple[Message, Message, Message]:
    """Return the step's title, its check and its way back. The ``final`` design has the bill."""
    check, way_back = _CHECK_AND_WAY_BACK[task.work]
    has_new_pair = any(isinstance(lun, LunPair) and lun.r2 for lun in map(after.find, task.ids))
    if task.work in {Work.NEW_VOLUME, Work.MOVE_VOLUME} and has_new_pair:
        check = sentences(check, _FIRST_COPY)
    if task.work is Work.WITNESS and after.witness is None:
        check = _VOTES
    if check is _SERVER_BACK and len(task.stages) == 1:
        check = msg("The server is up again, and every copy is in sync.")
    return _title(task, before, after, final), check, way_back


def outage_text(before: Design, after: Design, outage: StepOutage) -> Message | None:
    """Say that a step needs an outage, and why; None if it needs none."""

    def names(vm_ids: frozenset[str]) -> _Names:
        kept = [after.name_of(vm_id) for vm_id in vm_ids if vm_id in after.by_id]
        removed = [before.name_of(vm_id) for vm_id in vm_ids if vm_id not in after.by_id]
        return sorted_list(kept + removed)

    if outage.loses_quorum:
        return msg("This step needs an outage of all VMs, because the cluster has no quorum.")
    reasons = []
    if outage.homeless:
        reasons.append(
            msg("This step needs an outage of {names}, which no server can take.", names=names(outage.homeless))
        )
    if outage.has_other_cpus:
        reasons.append(msg("The servers' CPUs differ, which limits live migration."))
    if restarted := outage.restarted - outage.homeless:
        reasons.append(msg("This step needs an outage of {names} for one shutdown.", names=names(restarted)))
    return sentences(*reasons) if reasons else None


def is_rolling_upgrade(before: Design, after: Design, node_id: str) -> bool:
    """Whether the server's new Windows version comes by a rolling upgrade of its cluster."""
    cluster = next(cluster for cluster in each_cluster(before) if node_id in cluster.node_ids)
    return len(cluster.nodes) > 1 and bool(rolling_upgrades(before.node(node_id).os, after.node(node_id).os))


def subjects_of(today: Design, design: Design, tasks: Sequence[PlanTask]) -> tuple[Message, ...]:
    """Name the work for a summary. Changes to the configuration come last."""
    parts = parts_of(design)
    subjects = dict.fromkeys(
        subject for task in tasks for subject in _subjects(today, design, task, tasks, parts=parts)
    )
    return tuple(sorted(subjects, key=lambda subject: subject == _CONFIGURATION))


def _subjects(
    today: Design, design: Design, task: PlanTask, tasks: Sequence[PlanTask], *, parts: Sequence[BomItem]
) -> Iterator[Message]:
    ids = task.ids
    bought = [product_word(part.kind) for part in parts if not set(part.subjects).isdisjoint(ids)]
    added = Counter(type(design.by_id[key]) for key in ids if key in design.by_id and key not in today.by_id)
    match task.work:
        case Work.SERVER | Work.STORAGE if upgrades := [_UPGRADES[word] for word in bought if word in _UPGRADES]:
            yield from upgrades
        case Work.WINDOWS | Work.REINSTALL | Work.VM_VERSION:
            newest = [other for other in tasks if other.work in {Work.WINDOWS, Work.REINSTALL}][-1]
            yield msg("the move to {version}", version=_version(newest))
        case Work.NEW_SERVER | Work.REPLACE_SERVER:
            count = sum(other.work in {Work.NEW_SERVER, Work.REPLACE_SERVER} for other in tasks)
            yield msg_n("{n} new server", "{n} new servers", count)
        case Work.MOVE_SERVER:
            moved = [other.stages[0].drained or "" for other in tasks if other.work is task.work]
            yield msg("the move of {names} to the other site", names=names_of(today, moved))
        case Work.RETIRE | Work.RETIRE_SERVER:
            retiring = [key for other in tasks if other.work in {Work.RETIRE, Work.RETIRE_SERVER} for key in other.ids]
            yield msg("the retirement of {names}", names=names_of(today, _main_ids(today, retiring)))
        case Work.NETWORK if circuits := replaced_circuits(design).intersection(ids):
            yield msg("the replacement of {names}", names=names_of(design, [*circuits]))
        case Work.NETWORK if bought:
            yield msg("changes to the network")
        case _ if new_equipment := list(_new_equipment(added)):
            yield from new_equipment
        case Work.MIRROR | Work.REPLICATION | Work.MOVE_VOLUME if _has_other_product(today, design):
            yield msg("another storage product")
        case _:
            yield _SUBJECTS.get(task.work, _CONFIGURATION)


def _has_other_product(today: Design, design: Design) -> bool:
    return bool(compare_hardware(today, design, [measures.PRODUCT]))


def _new_equipment(counts: Counter[type[Element]]) -> Iterator[Message]:
    if count := counts[Site]:
        yield msg_n("{n} new site", "{n} new sites", count)
    if count := counts[Array]:
        yield msg_n("{n} new array", "{n} new arrays", count)
    if count := counts[Switch]:
        yield msg_n("{n} new switch", "{n} new switches", count)
    if count := counts[NetworkLink] + counts[ReplicationLink]:
        yield msg_n("{n} new link between the sites", "{n} new links between the sites", count)


def _named_ids(task: PlanTask, before: Design, after: Design) -> tuple[list[str], _Names]:
    """Return the elements that the title names, with their names."""
    is_removal = task.work in {Work.RETIRE, Work.RETIRE_SERVER, Work.REMOVE_VMS, Work.REMOVE_ROLE}
    design = before if is_removal else after
    ids = [key for key in task.ids if key in design.by_id]
    # The log volumes that come with a mirror are only a detail.
    if task.work is Work.MIRROR:
        ids = [key for key in ids if key in before.by_id]
    if task.work is Work.NEW_VOLUME:
        ids = [key for key in ids if after.lun(key).r2] or ids
    ids = _main_ids(design, ids)
    return ids, names_of(design, ids)


def _title(task: PlanTask, before: Design, after: Design, final: Design) -> Message:
    work = task.work
    ids, names = _named_ids(task, before, after)
    match work:
        case Work.WINDOWS | Work.REINSTALL:
            return _windows_title(task, before, after, names)
        case Work.SERVER | Work.REMOVE_ADAPTERS:
            return _server_title(task, names)
        case Work.MOVE_SERVER:
            sites = names_of(after, [*{after.node(key).site for key in ids}])
            return msg("Drain {names}, move the hardware to {site}, and cable it there", names=names, site=sites)
        case Work.NEW_SERVER:
            joining = msg_n(
                "Install and cable {names}, and add it to the cluster",
                "Install and cable {names}, and add them to the cluster",
                len(ids),
                names=names,
            )
            return msg("Install and cable {names}", names=names) if has_only_single_hosts(after) else joining
        case Work.WITNESS if after.witness is None and before.witness is not None:
            return msg("Remove the witness")
        case Work.STORAGE if all(edit.path == ("usable_gib",) for edit in task.edits):
            return msg("Change the capacity of {names}", names=names)
        case Work.NETWORK if ids and replaced_circuits(final).issuperset(ids):
            return msg_n(
                "Replace {names} with a faster circuit, and cancel the old one",
                "Replace {names} with faster circuits, and cancel the old ones",
                len(ids),
                names=names,
            )
    return _plain_titles(names)[work]


def _plain_titles(names: _Names) -> dict[Work, Message]:
    set_up, move = msg("Set up {names}", names=names), msg("Move {names}", names=names)
    return {
        Work.REPAIR_SERVER: msg("Bring {names} back into service", names=names),
        Work.REPAIR_WITNESS: msg("Repair the witness"),
        Work.RESUME_REPLICATION: msg("Resume the replication of {names}", names=names),
        Work.ORDER: msg("Obtain the licences and other items"),
        Work.NEW_SITE: set_up,
        Work.ARCHITECTURE: msg("Change how the two sites form clusters"),
        Work.WITNESS: msg("Change the witness"),
        Work.MEDIATOR: msg("Change the mediator"),
        Work.GIVE_VOTES: msg("Give {names} a vote", names=names),
        Work.TAKE_VOTES: msg("Remove the vote of {names}", names=names),
        Work.QUORUM: msg("Change the quorum settings"),
        Work.NEW_NETWORK_PART: set_up,
        Work.NEW_LINK: set_up,
        Work.NETWORK: msg("Change the network"),
        Work.NEW_STORAGE: set_up,
        Work.STORAGE: msg("Change the storage"),
        Work.SAN_PROTOCOL: msg("Change the protocol between the servers and the arrays"),
        Work.MIRROR: msg("Replicate {names}", names=names),
        Work.STOP_MIRROR: msg("Stop replicating {names}", names=names),
        Work.SYNCHRONOUS: msg("Switch {names} to synchronous replication", names=names),
        Work.ASYNCHRONOUS: msg("Switch {names} to asynchronous replication", names=names),
        Work.REPLICATION: msg("Change the replication settings"),
        Work.RESIZE: msg("Resize {names}", names=names),
        Work.NEW_VOLUME: msg("Create {names}", names=names),
        Work.MOVE_VOLUME: msg("Move the data of {names} to the planned storage", names=names),
        Work.SPREAD_VMS: move,
        Work.MOVE_VMS: move,
        Work.VM_VERSION: msg("Shut down each VM once, and update its configuration version"),
        Work.REPLACE_SERVER: msg("Drain and replace {names}", names=names),
        Work.ROLES: msg("Change how the cluster handles {names}", names=names),
        Work.NEW_ROLE: msg("Add {names} to the cluster's roles, for automatic failover", names=names),
        Work.REMOVE_ROLE: msg("Remove {names} from the cluster's roles", names=names),
        Work.MORE_OWNERS: msg("Add more of the existing servers to the owners of {names}", names=names),
        Work.OWNERS: msg("Update the preferred and possible owners of {names}", names=names),
        Work.TIMEOUTS: msg("Change how long the cluster waits for a server that does not answer"),
        Work.COMPATIBILITY: msg(
            "Change the processor compatibility of the VMs on {names}, one VM at a time", names=names
        ),
        Work.SETTING: msg("Change other settings"),
        Work.VM_HARDWARE: msg("Change the virtual hardware of {names}", names=names),
        Work.NEW_VMS: msg("Create {names}", names=names),
        Work.REMOVE_VMS: msg("Retire {names}", names=names),
        Work.RETIRE_SERVER: msg("Drain and retire {names}", names=names),
        Work.RETIRE: msg("Retire {names}", names=names),
        Work.REBUILD: msg("Make the remaining changes together, since each depends on another"),
        Work.PROOF: msg("Test the failover"),
    }


def _server_title(task: PlanTask, names: _Names) -> Message:
    is_only_memory = all(edit.path == ("memory_mib",) for edit in task.edits)
    if is_only_memory:
        one = msg("Drain {names}, and change its memory", names=names)
        several = msg("Change the memory of {names}, one drained server at a time", names=names)
    else:
        one = msg("Drain {names}, and change its hardware or cabling", names=names)
        several = msg("Change the hardware or cabling of {names}, one drained server at a time", names=names)
    return one if len(task.stages) == 1 else several


def _windows_title(task: PlanTask, before: Design, after: Design, names: _Names) -> Message:
    version = _version(task)
    if task.work is Work.REINSTALL:
        return msg(
            "Reinstall {names} as a new cluster with {version} and move the VMs to it, since no rolling upgrade leads "
            "to this version",
            names=names,
            version=version,
        )
    if is_rolling_upgrade(before, after, task.ids[0]):
        return msg(
            "Run a rolling upgrade of {names} to {version}, one drained server at a time, and update the cluster "
            "functional level",
            names=names,
            version=version,
        )
    return msg("Install {version} on {names}, one drained server at a time", names=names, version=version)


def _version(task: PlanTask) -> str:
    return facts(Era(str(task.edits[0].value))).label


def _main_ids(design: Design, ids: Sequence[str]) -> list[str]:
    """Leave out the paths and roles that only go with the other elements. A role alone stands for its VM."""
    elements = [design.by_id[key] for key in ids]
    main = [element for element in elements if not isinstance(element, SanLink | WitnessPath)] or elements
    main_ids = [element.vm if isinstance(element, ResourceGroup) else element.id for element in main]
    return list(dict.fromkeys(main_ids))  # a VM and its role are named once
