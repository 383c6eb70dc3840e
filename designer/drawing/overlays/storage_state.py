"""The display state of mediator, pool and paused volumes at a moment of a simulation."""

from collections import Counter
from collections.abc import Iterator

from designer.base.texts import Message, msg, msg_n
from designer.drawing.diagram.storage_links import path_key
from designer.drawing.symbols.display_state import Health, MemoryTransfer, PairLook
from designer.drawing.symbols.volume_look import look_of
from designer.engine.kernel.compile import down_of
from designer.engine.kernel.guest_status import is_powered_on
from designer.engine.kernel.state import Act, ClusterState, PairCondition, VmData
from designer.infrastructure.storage.arbitration import reaches_mediator
from designer.infrastructure.storage.pair import REPLICATING_STATES
from designer.infrastructure.storage.pool_quorum import complete_racks
from designer.model.design import Design


def storage_healths(design: Design, state: ClusterState) -> Iterator[tuple[str, Health]]:
    """Yield the mediator, its paths, the host paths on a failed link, the pool and its racks, where they are not up."""
    down = down_of(state)
    for link in design.san_links:
        if link.carried_by in down.links:
            yield link.id, Health.DOWN
    for mediator in design.mediators:
        if down.mediator or mediator.site in down.sites:
            yield mediator.id, Health.DOWN
        for array in design.arrays:
            if not reaches_mediator(design, down, array.id):
                yield path_key(mediator.id, array.id), Health.DOWN
    for pool in design.pools:
        present = [node for quorum in state.quorums for node in quorum.active_members if node not in down.nodes]
        complete = complete_racks(design, down, present)
        members = [node for node in design.pool_nodes if pool.site in {None, node.site}]
        incomplete = sorted({node.site for node in members} - set(complete))
        yield from ((path_key(pool.id, rack), Health.DOWN) for rack in incomplete)
        if pool.id in state.pools_offline or pool.site in down.sites:
            yield pool.id, Health.DOWN
        elif any(node.id in down.stale | down.unrebuilt or node.id not in present for node in members):
            yield pool.id, Health.PENDING


def pair_look(design: Design, pair: PairCondition) -> PairLook:
    """Return a pair's look; active-active arrays that have both stopped have no writable side."""
    is_stopped = not pair.arrays_writable and look_of(design, design.lun(pair.id)).can_stop
    return PairLook(pair.state, pair.source, None if is_stopped else pair.writable)


def paused_volumes(state: ClusterState) -> frozenset[str]:
    """Return the LUNs whose I/O stands while the arrays arbitrate or replication is reversed."""
    holding = (move for move in state.procedures if move.stage is not None and move.stage.act is Act.HOLD_VOLUME)
    return frozenset((*state.io_pauses, *(stage.pair for move in holding for stage in move.stages if stage.pair)))


def redirected_flows(state: ClusterState) -> Iterator[MemoryTransfer]:
    """Yield a flow from each node with running VMs in redirected access to the node that carries their I/O."""
    routes = Counter((vm.node, vm.through) for vm in state.vms if vm.through and is_powered_on(state, vm))
    for (node, through), count in routes.items():
        words = msg_n("redirected I/O · {n} VM", "redirected I/O · {n} VMs", count)
        yield MemoryTransfer(f"{node}:{through}", node, through, words, is_io=True)


def store_notes(design: Design, state: ClusterState) -> dict[str, Message]:
    """Say of each array or pool with the disks of damaged VMs whether they are encrypted, or being restored."""
    if state.backup is None:
        return {}
    pairs = {pair.id: pair for pair in state.pairs}
    notes: dict[str, Message] = {}
    encrypted = msg("data encrypted")
    for vm in state.vms:
        if vm.data is VmData.SOUND:
            continue
        is_encrypted = vm.data is VmData.ENCRYPTED
        stores: set[str | None] = set()
        for pair in (pairs[lun_id] for lun_id in design.vm(vm.id).luns):
            stores |= {pair.source, pair.target} if pair.state in REPLICATING_STATES else {pair.writable}
        for store_id in filter(None, stores):
            notes[store_id] = encrypted if is_encrypted else msg("restoring data")
        # A replica stays encrypted until its VM has been restored.
        if state.backup.has_encrypted_replicas and design.vm(vm.id).replicated:
            for store in design.stores:
                notes.setdefault(store.id, encrypted)
    return notes
