"""How a design is put into service: the phases from ordering to hand-over, and who carries out each.

The client reads what happens and when a phase is complete. The steps and the single tests are in the low-level design.
"""

from msgspec import Struct

from designer.analysis.rules.products import fitting_product, is_wrong_enabler_accepted
from designer.assessment.site_link import site_switch
from designer.base.texts import Message, msg, msg_in, sentences
from designer.infrastructure.backup.plan import backup_plan
from designer.infrastructure.storage.copies import has_second_copy
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.design import Design
from designer.report.clusters import real_clusters
from designer.resilience.cluster.fault_syntax import LossKind, parse_target
from designer.resilience.evaluation.matrix import events_of

_CLIENT = msg_in("who does it", "You")
_SUPPLIER = msg_in("who does it", "Supplier")
_TOGETHER = msg_in("who does it", "Together")

_LOST_PARTS: dict[LossKind, Message | SiteText] = {
    LossKind.NODE: msg_in("failure of", "a server"),
    LossKind.DRIVE: msg_in("failure of", "a drive"),
    LossKind.ARRAY: msg_in("failure of", "an array"),
    LossKind.SWITCH: msg_in("failure of", "a switch"),
    LossKind.LINK: msg_in("failure of", "a link"),
    LossKind.WITNESS: msg_in("failure of", "the witness"),
    LossKind.SITE: SiteText(msg_in("failure of", "a whole site"), msg_in("failure of", "a whole rack")),
}
"""The tested failures that the plan names, from the smallest to the largest."""


class ImplementationPhase(Struct, frozen=True):
    """A phase: its short name, who does it, what is done, and what must be true before the next begins."""

    name: Message
    who: Message
    work: Message
    exit_criteria: Message


def phases(design: Design) -> tuple[ImplementationPhase, ...]:
    """Return the phases in their order. A design without nodes has none, and one without VMs has no move."""
    if not design.nodes:
        return ()
    move = (_move(design),) if any(vm.is_vm for vm in design.vms) else ()
    return _order(design), _build(design), _test(design), *move, _hand_over()


def reuses_equipment(design: Design) -> bool:
    """Whether the client already owns a server or an array of the design, which may run VMs today."""
    return any(node.owned for node in design.nodes) or any(array.owned for array in design.arrays)


def _order(design: Design) -> ImplementationPhase:
    work = [msg("You order the equipment and licences, and prepare the prerequisites.")]
    exit_criteria = [msg("Everything is delivered and ready for use.")]
    fitting = fitting_product(design)
    if fitting and not is_wrong_enabler_accepted(design):
        work.append(msg("You ask the vendor to confirm {product}.", product=fitting))
    if reuses_equipment(design):
        work.append(msg("You also move VMs off any server or volume that will be reinstalled."))
        exit_criteria.append(msg("No production VM depends on a server or volume that will be reinstalled."))
    return ImplementationPhase(msg_in("phase", "Order"), _CLIENT, sentences(*work), sentences(*exit_criteria))


def _build(design: Design) -> ImplementationPhase:
    cluster_count = len(real_clusters(design))
    if cluster_count > 1:
        installing = msg("The supplier installs the equipment, and builds a cluster at each site.")
        validated = msg("Both clusters pass Microsoft's validation.")
    elif cluster_count:
        installing = msg("The supplier installs the equipment, and builds the cluster.")
        validated = msg("The cluster passes Microsoft's validation.")
    else:
        installing = msg("The supplier installs the equipment and Hyper-V.")
        validated = msg("Hyper-V is ready to run VMs.")

    is_mirrored = _has_mirrored_volumes(design)
    replicates = is_mirrored or design.replica is not None
    has_backup = backup_plan(design) is not None
    configuring = None
    if replicates and has_backup:
        configuring = msg("The supplier then sets up replication and the backup.")
    elif replicates:
        configuring = msg("The supplier then sets up replication.")
    elif has_backup:
        configuring = msg("The supplier then sets up the backup.")

    exit_criteria = sentences(
        validated,
        msg("The copies of the data are in sync.") if is_mirrored else None,
        msg("The first backup has succeeded.") if has_backup else None,
    )
    return ImplementationPhase(msg_in("phase", "Build"), _SUPPLIER, sentences(installing, configuring), exit_criteria)


def _test(design: Design) -> ImplementationPhase:
    work = [msg("The supplier runs the tests on test VMs, and you check the results.")]
    if parts := _lost_parts(design):
        work.append(msg("The tests cover the failure of {parts}.", parts=parts))
    if _can_move_between_sites(design):
        rehearsal = SiteText(
            msg("A planned move to the other site and back is rehearsed."),
            msg("A planned move to the other rack and back is rehearsed."),
        )
        work.append(worded_for(rehearsal, design))
    if backup_plan(design):
        work.append(msg("A restore from the backup is timed."))
    exit_criteria = msg("Every test has passed, or you have accepted its result.")
    return ImplementationPhase(msg_in("phase", "Test"), _TOGETHER, sentences(*work), exit_criteria)


def _move(design: Design) -> ImplementationPhase:
    has_replicas = bool(design.replica and clusters_of(design).replicated)
    work = sentences(
        msg("You agree the downtime with your users, and the supplier moves the VMs in waves."),
        msg("Replication starts after a VM has moved.") if has_replicas else None,
    )
    exit_criteria = sentences(
        msg("Your application owners confirm that everything works."),
        msg("Replication is healthy.") if has_replicas or _has_mirrored_volumes(design) else None,
        msg("Every VM has been backed up.") if backup_plan(design) else None,
    )
    return ImplementationPhase(msg_in("phase", "Move the VMs"), _TOGETHER, work, exit_criteria)


def _hand_over() -> ImplementationPhase:
    return ImplementationPhase(
        msg_in("phase", "Hand over"),
        _SUPPLIER,
        msg("The supplier documents what was built, and trains your administrators."),
        msg("You have signed the as-built documentation."),
    )


def _has_mirrored_volumes(design: Design) -> bool:
    return any(has_second_copy(design, lun) for lun in design.luns)


def _can_move_between_sites(design: Design) -> bool:
    switch = site_switch(design)
    if switch is None:
        return False
    if design.replica is not None:
        return switch.downtime_s is not None
    return switch.is_live and bool(switch.total_s) and _has_mirrored_volumes(design)


def _lost_parts(design: Design) -> tuple[Message, ...]:
    """Name the kinds of parts that can fail alone, each of which the test plan has."""
    kinds: set[LossKind] = set()
    for event in events_of(design):
        first_losses, *later = parse_target(event, design)
        if len(first_losses) == 1 and not later:
            kinds.add(first_losses[0].kind)
    return tuple(worded_for(part, design) for kind, part in _LOST_PARTS.items() if kind in kinds)
