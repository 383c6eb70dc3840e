"""What an edit changes in a variant's hardware, as lines such as "Memory per node: 512 GiB → 768 GiB"."""

from collections.abc import Iterable, Iterator

from designer.base.grouping import group_by
from designer.base.texts import Message, msg, msg_n, with_aside
from designer.editing.hardware import measures
from designer.editing.hardware.comparison import compare_hardware
from designer.editing.hardware.measures import HardwareMeasure
from designer.infrastructure.storage.selection import protected_volumes
from designer.infrastructure.two_clusters.sizing import replicated_vms
from designer.model.design import Design
from designer.resilience.evaluation.name_lists import named

_MAIN_EQUIPMENT = (measures.PRODUCT, measures.NODES, measures.ARRAYS, measures.WITNESS)
_EQUIPMENT = (
    measures.PRODUCT,
    measures.NODES,
    measures.SITES,
    measures.ARRAYS,
    measures.SAN,
    measures.NODES_WITHOUT_VOTE,
    measures.MEDIATOR,
    measures.WITNESS,
    measures.DATA_COPIES,
    measures.CSVS,
    measures.OTHER_LUNS,
    measures.REMOTE_PATHS,
    measures.REPLICATION_LINKS,
    measures.INTERVAL,
    measures.ENABLER,
    measures.PRODUCT_NAME,
)


def main_changes(before: Design, after: Design) -> tuple[Message, ...]:
    """Return what a notice says of another product: the product, and what else there is to buy."""
    equipment = (*_MAIN_EQUIPMENT, measures.SAN) if before.arrays and after.arrays else _MAIN_EQUIPMENT
    return (*_lines(before, after, equipment), *_sizing_lines(before, after), *_moves(before, after))


def hardware_changes(before: Design, after: Design) -> tuple[Message, ...]:
    """Return every line: first the equipment, then sizes and placement."""
    return (*_lines(before, after, _EQUIPMENT), *_sizing_lines(before, after), *_moves(before, after))


def size_changes(before: Design, after: Design) -> tuple[Message, ...]:
    """Return a line for each generated value that differs, and for the VMs that gain or lose the second site."""
    return (*_sizing_lines(before, after), *_lines(before, after, [measures.INTERVAL]))


def _lines(before: Design, after: Design, chosen: Iterable[HardwareMeasure]) -> Iterator[Message]:
    for change in compare_hardware(before, after, chosen):
        old, new = change.before or msg("none"), change.after or msg("none")
        yield msg("{what}: {before} → {after}", what=change.title, before=old, after=new)


def _sizing_lines(before: Design, after: Design) -> Iterator[Message]:
    yield from _copy_changes(before, after)
    of_nodes = (measures.MEMORY, measures.CORES, measures.CPUS, measures.CPU_COMPATIBILITY, measures.VOTES)
    yield from _lines(before, after, of_nodes)

    # Single volumes are listed only if their total hides the change.
    total = list(_lines(before, after, [measures.VOLUMES]))
    yield from total or _lines(before, after, [measures.VOLUME_SIZE])
    if before.arrays and after.arrays:
        yield from _lines(before, after, [measures.SIZED_CAPACITY])
    yield from _lines(before, after, (measures.DRIVES, measures.BANDWIDTH, measures.LINK_LENGTH))


def _moves(before: Design, after: Design) -> tuple[Message, ...]:
    """Count the VMs that get another node or volume."""
    pairs = [(before.vm(vm.id), vm) for vm in after.vms if vm.id in before.by_id]
    lines = []
    if moved := sum(old.node != new.node for old, new in pairs):
        lines.append(msg_n("{n} VM moves to another server", "{n} VMs move to other servers", moved))
    if moved := sum(old.luns != new.luns for old, new in pairs):
        lines.append(msg_n("{n} VM moves to another volume", "{n} VMs move to other volumes", moved))
    return tuple(lines)


def _copy_changes(before: Design, after: Design) -> Iterator[Message]:
    pairs = ((before.vm(vm.id), vm) for vm in after.vms if vm.id in before.by_id)
    changed = (new for old, new in pairs if (old.kept_local, old.replicated) != (new.kept_local, new.replicated))
    had, has = _copied(before), _copied(after)
    for (gain, is_local), vms in group_by(changed, lambda vm: ((vm.id in has) - (vm.id in had), vm.kept_local)).items():
        if gain > 0:
            what = msg_n("{n} VM gets a second copy", "{n} VMs get a second copy", len(vms))
        elif gain < 0:
            what = msg_n("{n} VM loses its second copy", "{n} VMs lose their second copy", len(vms))
        elif is_local:
            what = msg_n("{n} VM is kept at one site", "{n} VMs are kept at one site", len(vms))
        else:
            what = msg_n("{n} VM is no longer kept at one site", "{n} VMs are no longer kept at one site", len(vms))
        yield with_aside(what, named(after, [vm.id for vm in vms]))


def _copied(design: Design) -> set[str]:
    mirrored = {lun.id for lun in protected_volumes(design)}
    return {vm.id for vm in (*replicated_vms(design), *(vm for vm in design.vms if mirrored.intersection(vm.luns)))}
