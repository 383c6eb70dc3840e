"""The view model of a run's storage: arrays, mediator, pool and volumes, in the product's words."""

from collections.abc import Iterator
from dataclasses import dataclass

from msgspec import Struct

from designer.app.modes.simulate.views.number_strip import StripMetric
from designer.base.texts import Message, msg, msg_in, sentences
from designer.drawing.graphics.ink import Role
from designer.drawing.overlays.storage_state import pair_look, paused_volumes, storage_healths
from designer.drawing.symbols import display_state
from designer.drawing.symbols.volume_look import look_of
from designer.engine.kernel.state import (
    REPLICA,
    ClusterState,
    FabricCondition,
    PairCondition,
    PartHealth,
    PartState,
    ReplicaStatus,
)
from designer.engine.status.run_status import replica_texts
from designer.infrastructure.storage.arbitration import lacks_preference
from designer.infrastructure.storage.lookup import kind_for, pool_of
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.array import LunPair, PairState
from designer.model.design import Design
from designer.model.pool import StoragePool
from designer.model.products import product_of, words_of
from designer.model.site import SiteRole

_PAIR_STATES = frozenset(state.value for state in PairState)
_HEALTHY_PAIRS = frozenset({PairState.SYNCHRONIZED, PairState.CONSISTENT})
_TRANSIENT_PAIRS = frozenset(
    {PairState.SYNC_IN_PROGRESS, PairState.R1_UPDATING, PairState.R1_UPDATED, PairState.FAILED_OVER}
)
"""Transient states that planned migrations also pass through."""
_NONE = "–"
SWITCHED_OFF = msg_in("health", "switched off"), Role.OFFLINE
_REPLICA_STATES = {
    ReplicaStatus.REPLICATING: (msg_in("replication", "normal"), Role.ONLINE),
    ReplicaStatus.STOPPED: (msg_in("replication", "stopped"), Role.FAILED),
    ReplicaStatus.BEHIND: (msg_in("replication", "behind"), Role.FAILED),
    ReplicaStatus.CATCHING_UP: (msg_in("replication", "catching up"), Role.PENDING),
    ReplicaStatus.RESYNC_DUE: (msg_in("replication", "resync due"), Role.PENDING),
    ReplicaStatus.RESYNCHRONIZING: (msg_in("replication", "resynchronizing"), Role.PENDING),
    ReplicaStatus.FAILED_OVER: (msg_in("replication", "failed over"), Role.PENDING),
    ReplicaStatus.REVERSED: (msg_in("replication", "reversed"), Role.ONLINE),
}


class ObjectState(Struct, frozen=True):
    """One row of the state table."""

    id: str
    name: Message | str
    kind: Message
    state: Message | str
    role: Role
    detail: Message | str = ""


@dataclass(frozen=True)
class StorageFacts:
    """Queries on the storage of one design."""

    design: Design

    def pair_state(self, pair: PairCondition) -> str:
        """Return a pair's state in its product's words."""
        return words_of(self.design, self.design.lun(pair.id)).state(pair.state)

    def state_word(self, subject: str, state: str) -> str:
        """Return a step's state before or after; that of a LUN in its product's words."""
        lun = self.design.find(subject)
        if isinstance(lun, LunPair) and state in _PAIR_STATES:
            return words_of(self.design, lun).state(PairState(state))
        return state

    def figures(self, state: ClusterState) -> Iterator[StripMetric]:
        """Yield the state of the replication, and of each pool that holds the only copy of its volumes."""
        design = self.design
        if state.replica is not None:
            yield StripMetric(msg("replication"), *_REPLICA_STATES[state.replica.status])
        elif design.is_stretched and design.pool is None:
            yield self._pairs_figure(state)
            return
        for pool in design.pools:
            is_standby = pool.site is not None and design.site(pool.site).role is SiteRole.SECONDARY
            name = msg("standby pool") if is_standby else msg("pool")
            yield StripMetric(name, *self._pool_state(state, pool), msg("Whether the pool has all its copies."))

    def _pairs_figure(self, state: ClusterState) -> StripMetric:
        pairs = [pair for pair in state.pairs if pair.target is not None]
        if not pairs:
            return StripMetric(msg("replication"), _NONE)
        worst = max(pairs, key=lambda pair: _pair_rank(pair.state))
        if worst.state is PairState.SYNCHRONIZED and self._has_lost_array(state, pairs):
            # The steps that change the pairs' states follow the failure within the same instant.
            return StripMetric(msg("replication"), msg("array down"), Role.FAILED, msg("The worst state of any pair."))
        shown: Message | str = self.pair_state(worst)
        count = sum(self.pair_state(pair) == shown for pair in pairs)
        if count < len(pairs):
            shown = msg("{n} of {total} {state}", n=count, total=len(pairs), state=self.pair_state(worst))
        return StripMetric(msg("replication"), shown, pair_role(worst.state), msg("The worst state of any pair."))

    def _pool_state(self, state: ClusterState, pool: StoragePool) -> tuple[Message, Role]:
        health = dict(storage_healths(self.design, state)).get(pool.id)
        if health is None:
            return msg_in("state of a pool", "healthy"), Role.ONLINE
        if health is display_state.Health.DOWN:
            return msg_in("state of a pool", "offline"), Role.FAILED
        if state.procedure_of(pool.id) is not None:
            return msg_in("state of a pool", "repairing"), Role.PENDING
        return msg_in("state of a pool", "degraded"), Role.PENDING

    @staticmethod
    def _has_lost_array(state: ClusterState, pairs: list[PairCondition]) -> bool:
        down = {array.id for array in state.arrays if array.health is PartHealth.DOWN}
        return any(pair.source in down or pair.target in down for pair in pairs)

    def objects(self, state: ClusterState) -> Iterator[ObjectState]:
        if state.replica is not None:
            words, detail = _REPLICA_STATES[state.replica.status], sentences(*replica_texts(self.design, state))
            yield ObjectState(REPLICA, clusters_of(self.design).settings.title, msg("Replication"), *words, detail)
        for array in state.arrays:
            yield ObjectState(array.id, self.design.name_of(array.id), msg("Array"), *_array_words(array))
        for fabric in state.fabrics:
            if fabric.condition is not FabricCondition.FULL:
                lost = fabric.condition is FabricCondition.LOST
                text = msg_in("fabric", "failed") if lost else msg_in("fabric", "one path failed")
                role = Role.FAILED if lost else Role.PENDING
                yield ObjectState(fabric.site, self.design.name_of(fabric.site), msg("Host fabric"), text, role)
        for mediator in self.design.mediators:
            health = PartHealth.DOWN if mediator.id in dict(storage_healths(self.design, state)) else PartHealth.UP
            is_off = any(site.id == mediator.site and site.is_switched_off for site in state.sites)
            words = SWITCHED_OFF if is_off else health_words(health)
            yield ObjectState(mediator.id, mediator.name, msg("Mediator"), *words)
        for pool in self.design.pools:
            failed = tuple(self.design.name_of(node.id) for node in state.nodes if node.lost_drive)
            drives = msg("failed drive in {nodes}", nodes=failed) if failed else ""
            yield ObjectState(pool.id, pool.name, msg("Storage pool"), *self._pool_state(state, pool), drives)
        paused = paused_volumes(state)
        yield from (self._volume_state(state, pair, is_paused=pair.id in paused) for pair in state.pairs)

    def _volume_state(self, state: ClusterState, pair: PairCondition, *, is_paused: bool) -> ObjectState:
        lun = self.design.lun(pair.id)
        if lun.r2 is None and (pool := pool_of(self.design, lun)) is not None:
            return ObjectState(lun.id, lun.name, msg("Volume"), *self._pool_state(state, pool))
        product = product_of(self.design, lun)
        writable: str | tuple[str, ...] = self.design.name_of(pair.writable) if pair.writable else _NONE
        if len(pair.arrays_writable) > 1 or not kind_for(product).has_one_source:
            writable = tuple(map(self.design.name_of, pair.arrays_writable)) or _NONE
        source = self.design.name_of(look_of(self.design, lun).leading_store(pair_look(self.design, pair)))
        detail = msg(
            "{role} {source} · writable: {writable}", role=product.words.source, source=source, writable=writable
        )
        if lacks_preference(lun):
            detail = msg("No preferred side · writable: {writable}", writable=writable)
        if pair.target is None and not self.design.is_stretched:
            return ObjectState(lun.id, lun.name, msg("LUN"), *_array_words(state.array(pair.source)), source)
        if pair.target is None:
            return ObjectState(lun.id, lun.name, msg("LUN"), msg("not replicated"), Role.DIM, source)
        if is_paused:
            return ObjectState(lun.id, lun.name, msg("LUN pair"), msg("I/O paused"), Role.PENDING, detail)
        return ObjectState(lun.id, lun.name, msg("LUN pair"), self.pair_state(pair), pair_role(pair.state), detail)


def pair_role(state: PairState) -> Role:
    if state in _HEALTHY_PAIRS:
        return Role.ONLINE
    return Role.PENDING if state in _TRANSIENT_PAIRS else Role.FAILED


def _pair_rank(state: PairState) -> int:
    return (Role.ONLINE, Role.PENDING, Role.FAILED).index(pair_role(state))


def _array_words(array: PartState) -> tuple[Message, Role]:
    return SWITCHED_OFF if array.is_switched_off else health_words(array.health)


def health_words(health: PartHealth) -> tuple[Message, Role]:
    return (msg_in("health", "up"), Role.ONLINE) if health is PartHealth.UP else (msg_in("health", "down"), Role.FAILED)
