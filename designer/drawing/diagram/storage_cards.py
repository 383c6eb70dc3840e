"""The scene items of a design's storage: arrays with their LUNs, the pool with its volumes, and the mediator."""

from collections.abc import Iterator, Mapping, Sequence
from copy import replace
from dataclasses import dataclass
from functools import lru_cache
from itertools import chain

from designer.base.lazy import cached_property
from designer.base.texts import Decimal, Message, as_message, msg, msg_in, msg_n
from designer.base.units import GIB_PER_TIB, percent_text
from designer.drawing.by_architecture import architecture_look
from designer.drawing.diagram.placement import Placing, sites_of_pool
from designer.drawing.diagram.storage_links import path_key
from designer.drawing.diagram.unstretched import idle_standby
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.scene import SceneItem, placed
from designer.drawing.symbols import array as arrays
from designer.drawing.symbols import pool as pools
from designer.drawing.symbols.display_state import DisplayState, Health, down_word
from designer.drawing.symbols.volume_look import look_of
from designer.drawing.symbols.witness import mediator_card, mediator_hint
from designer.infrastructure.storage.arbitration import lacks_preference
from designer.infrastructure.storage.capacity.logs import log_volumes
from designer.infrastructure.storage.capacity.pool_capacity import capacity_of
from designer.infrastructure.storage.capacity.usage import volume_usage
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.array import Array, LunPair, model_name
from designer.model.design import Design
from designer.model.pool import StoragePool
from designer.model.products import has_unknown_storage, product_of
from designer.model.site import Site


@dataclass(frozen=True)
class StorageCards:
    """Builds the storage items of one design in one condition."""

    design: Design
    placing: Placing
    condition: DisplayState
    lettering: Lettering
    is_standby: bool = False
    """The design is a cluster that runs no VM, so that its storage holds only the replicas of another's."""

    def items(self) -> Iterator[SceneItem]:
        clusters = each_cluster(self.design)
        for cluster in clusters:
            cards = self._of_cluster(cluster)
            stores = (
                *(cards.array_items(it, self.design) for it in cluster.arrays),
                *map(cards.pool_items, cluster.pools),
            )
            for item in chain(*stores):
                yield item if item.element_id in self.design.by_id else replace(item, element_id=item.part_of)
        for pool in self.design.pools:
            if not any(pool.id in cluster.by_id for cluster in clusters):
                yield from self.pool_items(pool)
        for mediator in self.design.mediators:
            in_cloud = mediator.site is None
            marks = mediator_card(
                mediator.name,
                self.condition.health_of(mediator.id),
                self.lettering,
                in_cloud=in_cloud,
            )
            hint = mediator_hint(mediator.name, in_cloud=in_cloud)
            yield placed(mediator.id, marks, self.placing.cards[mediator.id], 8, hint=hint, title=mediator.name)

    def access_shown(self) -> set[bool]:
        """Return which drums the diagram has: True for a writable one, and False for a copy."""
        shown = set()
        for cluster in each_cluster(self.design):
            cards = self._of_cluster(cluster)
            shown |= {cards.is_writable(array.id) for array in cluster.arrays}
            shown |= {cards.is_writable(pool.id) for pool in cluster.pools}
        return shown

    def is_writable(self, store_id: str) -> bool:
        """Whether hosts write to the store; one that holds nothing but copies is not writable."""
        data = [lun for lun in self.design.luns_on(store_id) if lun.id not in self._logs]
        return any(self._is_written_at(lun, store_id) for lun in data) if data else not self.is_standby

    def _of_cluster(self, cluster: Design) -> StorageCards:
        if cluster is self.design:
            return self
        idle = idle_standby(self.design, self.condition)
        is_standby = any(site.id in idle for site in cluster.sites)
        return replace(self, design=cluster, is_standby=is_standby)

    @cached_property
    def _fills(self) -> Mapping[str, float]:
        """How full each CSV is, if its VMs have disk sizes."""
        shared = {lun.id for lun in self.design.luns if lun.csv}
        usage = volume_usage(self.design) if shared else {}
        return {lun_id: used.percent / 100 for lun_id, used in usage.items() if lun_id in shared}

    @cached_property
    def _logs(self) -> frozenset[str]:
        return log_volumes(self.design)

    def array_items(self, array: Array, whole: Design) -> Iterator[SceneItem]:
        """Yield an array of this cluster of the ``whole`` design, and its LUNs."""
        rect = self.placing.cards[array.id]
        luns = self.design.luns_on(array.id)
        health = self.condition.health_of(array.id)
        logs, data = [lun for lun in luns if lun.id in self._logs], [lun for lun in luns if lun.id not in self._logs]
        facts, volumes = arrays.array_facts(array, len(data), len(logs)), arrays.volumes_text(len(data), len(logs))
        if data and all(lun.csv for lun in luns) and (csvs := architecture_look(whole).csvs_text(len(data))):
            facts, volumes = arrays.with_model(array, csvs), csvs
        is_even = all(look_of(self.design, lun).is_two_way for lun in data)
        role = "" if is_even else role_label(self.design, array.id, self.condition)
        is_writable = self.is_writable(array.id)
        is_mixed = is_writable and not all(self._is_written_at(lun, array.id) for lun in data)
        brief_facts = model_name(array) or volumes
        if has_unknown_storage(self.design):
            facts = brief_facts = msg("unknown storage")
        look = arrays.ArrayLook(array.name, facts, role, health, brief_facts, is_writable, is_mixed, rect.width)
        if any(arrays.hides_role(it.name, self.placing.cards[it.id].width, self.lettering) for it in whole.arrays):
            look = replace(look, is_role_hidden=True)
        if health is Health.UP and (halt := self._halt(array.id, luns)) is not None:
            look = replace(look, role=halt, health=Health.PENDING)
        hint = msg("{name} – {facts}", name=array.name, facts=facts)
        yield placed(
            array.id, arrays.array_card(look, self.lettering), rect, arrays.RADIUS, hint=hint, title=array.name
        )
        if not arrays.has_strip(self.lettering):
            return
        for lun, slot in zip(data, arrays.lun_slots(len(data)), strict=False):
            yield _lun_item(
                lun.id,
                lun.name,
                array.id,
                slot.moved(rect.x, rect.y),
                health,
                writable=self._is_written_at(lun, array.id),
                copied=self.is_standby or self.condition.pair_of(lun).is_replicating,
                fill=self._fills.get(lun.id),
            )

    def _is_written_at(self, lun: LunPair, store_id: str) -> bool:
        if lun.r2 is None:
            return not self.is_standby
        return store_id in look_of(self.design, lun).written_at(self.condition.pair_of(lun))

    def _halt(self, array_id: str, luns: Sequence[LunPair]) -> Message | None:
        """Say that an array serves no I/O although it runs: for the moment, after arbitration, or after an attack."""
        if array_id in self.condition.store_notes:
            return self.condition.store_notes[array_id]
        serving = [lun for lun in luns if self._is_written_at(lun, array_id)]
        if any(lun.id in self.condition.paused for lun in serving):
            return msg("I/O paused")
        has_lost = all(
            look_of(self.design, lun).can_stop and not self.condition.pair_of(lun).is_replicating for lun in luns
        )
        return msg("I/O stopped") if luns and has_lost and not serving else None

    def pool_items(self, pool: StoragePool) -> Iterator[SceneItem]:
        rect = self.placing.cards[pool.id]
        racks = sorted(sites_of_pool(self.design, pool), key=lambda site: self.placing.sites[site.id].x)[:2]
        health = self.condition.health_of(pool.id)
        facts = pool_facts(self.design, pool)
        shelves = pools.shelves_of(rect, [self.placing.sites[rack.id] for rack in racks], self.lettering)
        halves = tuple(self._rack_look(pool, rack, shelf) for rack, shelf in zip(racks, shelves, strict=True))
        state, is_writable = self._pool_state(pool), self.is_writable(pool.id)
        look = pools.PoolLook(pool.name, facts, halves, state, rect.width, health, is_writable)
        hint = msg("{name} – {facts}", name=pool.name, facts=facts)
        yield placed(pool.id, pools.pool_band(look, self.lettering), rect, arrays.RADIUS, hint=hint, title=pool.name)
        if pools.has_volumes(self.lettering):
            for half, rack in zip(halves, racks, strict=True):
                yield from self._shelf(pool, rack, half.shelf, half.health)

    def _rack_look(self, pool: StoragePool, rack: Site, shelf: Rect) -> pools.RackLook:
        cards = self.placing.cards
        members = (node for node in self.design.nodes_in(rack.id) if node.drives)
        columns = tuple(cards[node.id].centre.x - cards[pool.id].x for node in members)
        health = self.condition.health_of(pool.id)
        if not health.is_down:
            health = self.condition.health_of(path_key(pool.id, rack.id))
        return pools.RackLook(shelf, columns, self._rack_caption(pool, rack), health)

    def _shelf(self, pool: StoragePool, rack: Site, shelf: Rect, state: Health) -> Iterator[SceneItem]:
        rect, luns = self.placing.cards[pool.id], self.design.luns_on(pool.id)
        volumes = [lun for lun in luns if lun.id not in self._logs]
        slots = pools.volume_slots(shelf, [lun.name for lun in volumes], self.lettering)
        if volumes and not slots:
            count = msg_n("{n} volume", "{n} volumes", len(volumes))
            marks = pools.volume_tile(count, shelf, health=state, lettering=self.lettering)
            place, names = shelf.moved(rect.x, rect.y), as_message(tuple(lun.name for lun in volumes))
            yield placed(f"{pool.id}@{rack.id}", marks, place, 4, part_of=pool.id, element_id=pool.id, hint=names)
        for lun, slot in zip(volumes, slots, strict=False):
            fill, writable = self._fills.get(lun.id), self._is_written_at(lun, pool.id)
            marks = pools.volume_tile(lun.name, slot, health=state, lettering=self.lettering, writable=writable)
            place, words = slot.moved(rect.x, rect.y), _volume_hint(lun.name, fill)
            yield placed(f"{lun.id}@{rack.id}", marks, place, 4, part_of=pool.id, element_id=lun.id, hint=words)

    def _pool_state(self, pool: StoragePool) -> Message:
        health, done = self.condition.health_of(pool.id), self.condition.progress.get(pool.id)
        if health is Health.OFF:
            return down_word(health)
        if health is Health.DOWN:
            return msg_in("state of a pool", "offline")
        if pool.id in self.condition.store_notes:
            return self.condition.store_notes[pool.id]
        if done is not None:
            return msg("repair {share}", share=percent_text(done * 100))
        return _copies(pool.copies) if health is Health.UP else msg_in("state of a pool", "degraded")

    def _rack_caption(self, pool: StoragePool, rack: Site) -> tuple[Message | str, ...]:
        drives = msg_n("{n} drive", "{n} drives", sum(node.drives for node in self.design.nodes_in(rack.id)))
        role = role_label(self.design, pool.id, self.condition)
        if pool.site and not role:  # the state gives the copies
            return (drives,)
        return role or _copies(pool.site_copies), drives


def pool_facts(design: Design, pool: StoragePool) -> Message:
    """``4 volumes · 24 TiB usable of 56 TiB raw``."""
    capacity, logs = capacity_of(design, pool), log_volumes(design)
    return msg(
        "{volumes} · {usable} usable of {raw} raw",
        volumes=msg_n("{n} volume", "{n} volumes", sum(lun.id not in logs for lun in design.luns_on(pool.id))),
        usable=_size(capacity.usable_gib),
        raw=_size(capacity.raw_gib),
    )


def role_label(design: Design, array_id: str, condition: DisplayState) -> Message | str:
    """Return an array's role in its product's words, with counts if it has different roles for different LUNs."""
    luns: Sequence[LunPair] = [lun for lun in design.luns_on(array_id) if lun.r2 is not None]
    luns = [lun for lun in luns if not lacks_preference(lun)]
    if not luns:
        return ""
    words = product_of(design, luns[0]).words
    leading = sum(look_of(design, lun).leading_store(condition.pair_of(lun)) == array_id for lun in luns)
    if leading in {0, len(luns)}:
        return words.source if leading else words.target
    if isinstance(words.source, str):
        return f"{leading} {words.source} · {len(luns) - leading} {words.target}"
    if isinstance(design.by_id[array_id], StoragePool):
        return msg_n("{n} source volume", "{n} source volumes", leading)
    return msg_n("{role} for {n} LUN", "{role} for {n} LUNs", leading, role=words.source)


def _size(gib: int) -> Message:
    return msg("{value}\u00a0TiB", value=Decimal(gib / GIB_PER_TIB, 1, keep_zeros=False))


def _copies(count: int) -> Message:
    return msg_n("{n} copy", "{n} copies", count)


def _volume_hint(name: str, fill: float | None) -> Message | str:
    return name if fill is None else msg("{name} – {share} full", name=name, share=percent_text(fill * 100))


@lru_cache(maxsize=4096)
def _lun_item(  # noqa: PLR0913, PLR0917 - all that a LUN on the strip shows
    lun_id: str,
    name: str,
    array_id: str,
    slot: Rect,
    health: Health,
    *,
    writable: bool,
    copied: bool,
    fill: float | None,
) -> SceneItem:
    marks = arrays.lun_segment(slot.width, writable=writable, replicating=copied, health=health)
    hint = _volume_hint(name, fill)
    return placed(f"{lun_id}@{array_id}", marks, slot, 2, part_of=array_id, element_id=lun_id, hint=hint)
