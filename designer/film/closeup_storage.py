"""Storage in a close-up: the VM's LUNs on each array, the SAN paths and the direction of replication."""

from collections.abc import Iterator, Sequence

from designer.base.texts import Message, msg, msg_in, msg_n
from designer.drawing.diagram.storage_links import path_key
from designer.drawing.graphics.geometry import Point, Rect, rounded_polyline, towards
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Mark, Path
from designer.drawing.graphics.scene import LABEL_Z, LINE_Z, SceneItem
from designer.drawing.overlays.storage_state import pair_look, storage_healths
from designer.drawing.symbols.display_state import Health
from designer.drawing.symbols.link import LinkKind, cross, directed, stroke_of
from designer.drawing.symbols.pill import label
from designer.drawing.symbols.volume_look import look_of
from designer.engine.kernel.compile import down_of
from designer.engine.kernel.machines.volume import PairTrigger
from designer.engine.kernel.state import (
    Access,
    Act,
    ClusterState,
    PairCondition,
    Procedure,
    ResourceKind,
    ResourceStatus,
)
from designer.film.closeup_layout import (
    LUN_TOP,
    MAX_LUNS,
    NODE_WIDTH,
    PADDING,
    CloseupLayout,
    Migration,
    SiteBox,
    eased,
    item,
)
from designer.film.closeup_luns import ACTIVE_PATH, IDLE_PATH, LunLook, lun_box, lun_marks
from designer.film.closeup_surroundings import FAILED, store_card
from designer.infrastructure.storage.access import reachable_arrays
from designer.infrastructure.storage.arbitration import lacks_preference
from designer.infrastructure.topology.links import links_in
from designer.model.array import Array, LunPair, PairState
from designer.model.design import Design
from designer.model.pool import StoragePool
from designer.model.products import product_of, words_of

_REPLICATING = frozenset({PairState.SYNCHRONIZED, PairState.CONSISTENT, PairState.SYNC_IN_PROGRESS})
_UPDATING = frozenset({PairState.R1_UPDATING, PairState.R1_UPDATED})
_ACCESS = {
    Access.READ_WRITE: msg("read/write"),
    Access.WRITE_DISABLED: msg("write-disabled"),
    Access.NOT_READY: msg("not ready"),
}
_NOTE = Style(10.5, Face.MEDIUM, Role.REPLICATION)
_REDIRECTED = Stroke(Role.PENDING, 2.8)
_SHORTEST_ARROW = 16.0
_ROWS_WITH_REPLICATION = 5
_ABOVE_BOTTOM = 14.0


def rows_for_replication(design: Design, migration: Migration) -> int:
    """Return the resource rows that the node cards need for lines to the other site to clear the clocks, or 0."""
    has_standby = any(look_of(design, design.lun(lun)).has_standby for lun in design.vm(migration.vm).luns)
    return _ROWS_WITH_REPLICATION if has_standby or _runs_between_nodes(design, migration) else 0


def _runs_between_nodes(design: Design, migration: Migration) -> bool:
    """Whether the nodes replicate the VM's volume, and the close-up shows one at each site."""
    by_hosts = any(look_of(design, design.lun(lun)).is_between_hosts for lun in design.vm(migration.vm).luns)
    return by_hosts and design.node(migration.source).site != design.node(migration.target).site


class StoragePainter:
    """Draws the storage of one VM."""

    def __init__(self, design: Design, migration: Migration, layout: CloseupLayout, lettering: Lettering) -> None:
        self._design, self._migration, self._layout, self._lettering = design, migration, layout, lettering
        self.luns = tuple(design.lun(lun_id) for lun_id in design.vm(migration.vm).luns[:MAX_LUNS])
        self._used = {array for lun in self.luns for array in lun.arrays}
        self._between_nodes = _runs_between_nodes(design, migration)

    def items(self, state: ClusterState, before: ClusterState, progress: float) -> Iterator[SceneItem]:
        """Draw the storage in ``state``; an arrow that has turned since ``before`` grows with ``progress``."""
        for site in self._layout.sites:
            yield from self._array_items(site, state)
        for node_id, box in self._layout.nodes:
            yield from self._san_items(node_id, box, state)
        yield from self._redirected_items(state)
        mirrored = [(row, lun) for row, lun in enumerate(self.luns) if self._spans_sites(lun)]
        for row, lun in mirrored[: 1 if self._between_nodes else None]:
            has_turned = _sender(before.pair(lun.id)) != _sender(state.pair(lun.id))
            yield self._arrow(row, lun, state, eased(progress) if has_turned else 1.0)
        if mirrored:
            yield self._pair_label([lun for _, lun in mirrored], state)

    def _arrays(self, site_id: str) -> list[str]:
        return [store for store in self._stores_at(site_id) if store in self._used]

    def _stores_at(self, site_id: str) -> list[str]:
        stores: tuple[Array | StoragePool, ...] = (*self._design.arrays, *self._design.pools)
        return [store.id for store in stores if store.site == site_id]

    def _spans_sites(self, lun: LunPair) -> bool:
        sites = {self._design.site_of(array) for array in lun.arrays}
        return len(sites) > 1 and sites == {site.id for site in self._layout.sites}

    def _array_items(self, site: SiteBox, state: ClusterState) -> Iterator[SceneItem]:
        """Draw one card for the site's arrays or its pool, and in it a row for each of the VM's LUNs there."""
        design = self._design
        arrays = self._arrays(site.id) or self._stores_at(site.id)
        if not arrays:
            return
        down = down_of(state).arrays | {key for key, health in storage_healths(design, state) if health is Health.DOWN}
        has_failed = not down.isdisjoint(arrays)
        rows = {row: lun for row, lun in enumerate(self.luns) if lun.arrays.intersection(arrays)}
        looks = {row: self._lun_look(lun, state.pair(lun.id), arrays, down) for row, lun in rows.items()}

        title = ", ".join(self._lettering.shown(design.name_of(array)) for array in arrays)
        note = FAILED if has_failed else self._other_luns_text(arrays, shown_count=len(rows))
        marks = store_card(
            site.storage,
            (title, note),
            self._lettering,
            is_pool=self._is_pool(arrays[0]),
            # The drum speaks of this VM's volumes, so it changes sides with them.
            is_writable=not looks or any(look.is_writable for look in looks.values()),
            health=Health.DOWN if has_failed else Health.UP,
        )
        yield item(arrays[0], arrays[0], marks)
        for row, lun in rows.items():
            yield item(f"{lun.id}:{site.id}", lun.id, lun_marks(looks[row], lun_box(site, row), self._lettering))

    def _is_pool(self, store_id: str) -> bool:
        return isinstance(self._design.store(store_id), StoragePool)

    def _other_luns_text(self, arrays: list[str], shown_count: int) -> Message | str:
        """Count the LUNs on these arrays that have no row: "+ 3 LUNs", or "3 LUNs" if none has one."""
        lun_ids = {lun.id for array in arrays for lun in self._design.luns_on(array)}
        count = len(lun_ids) - shown_count
        if not count:
            return ""
        if self._is_pool(arrays[0]) and not any(lun.r2 for lun in self.luns):
            volumes = msg_n("{n} volume", "{n} volumes", count)
            return msg("+ {volumes}", volumes=volumes) if shown_count else volumes
        return msg_n("+ {n} LUN", "+ {n} LUNs", count) if shown_count else msg_n("{n} LUN", "{n} LUNs", count)

    def _lun_look(self, lun: LunPair, pair: PairCondition, arrays: list[str], down: frozenset[str]) -> LunLook:
        """Describe the copy of the LUN that is on one of these arrays."""
        if pair.source in arrays or not pair.target:
            array, access = pair.source, pair.source_access
        else:
            array, access = pair.target, pair.target_access
        role = self._role_name(lun, pair, array)
        if array in down:
            return LunLook(lun.name, role, FAILED, is_writable=False)
        is_writable = access is Access.READ_WRITE and not self._stands_by(lun, pair, array)
        return LunLook(lun.name, role, self._access_name(lun, pair, array, access), is_writable=is_writable)

    def _role_name(self, lun: LunPair, pair: PairCondition, array_id: str) -> Message | str:
        if lun.r2 is None or lacks_preference(lun):
            return ""
        words = product_of(self._design, lun).words
        leading = look_of(self._design, lun).leading_store(pair_look(self._design, pair))
        return words.source if array_id == leading else words.target

    def _access_name(self, lun: LunPair, pair: PairCondition, array_id: str, access: Access) -> Message:
        if access is Access.READ_WRITE:
            return msg_in("host paths", "standby") if self._stands_by(lun, pair, array_id) else _ACCESS[access]
        return look_of(self._design, lun).closed_copy or _ACCESS[access]

    def _stands_by(self, lun: LunPair, pair: PairCondition, array_id: str) -> bool:
        """Whether the array's paths only stand by, and hosts write through the other one."""
        return look_of(self._design, lun).has_standby and array_id != (pair.writable or pair.source)

    def _carrier(self, state: ClusterState) -> str:
        """Return the node that carries the VM's I/O, or an empty string if its own node does.

        The state names the source's carrier until the move is over, even on a target that has its own path.
        """
        vm = state.vm(self._migration.vm)
        if not vm.through or vm.node == self._migration.source:
            return vm.through
        reached = set(reachable_arrays(self._design, down_of(state), self._design.node(vm.node)))
        has_own_path = all(reached.intersection(state.pair(lun.id).arrays_writable) for lun in self.luns)
        return "" if has_own_path else vm.through

    def _redirected_items(self, state: ClusterState) -> Iterator[SceneItem]:
        """Draw the VM's I/O if it goes to the other site's storage: through a node there, or on a host path."""
        vm = state.vm(self._migration.vm)
        box, site = self._layout.card(vm.node), self._design.node(vm.node).site
        far = next((other for other in self._layout.sites if other.id != site), None)
        if far is None:
            return
        if (carrier := self._carrier(state)) and self._design.node(carrier).site == far.id:
            words, stroke = msg("redirected I/O via {node}", node=self._design.name_of(carrier)), _REDIRECTED
        elif any(self._stands_by(lun, state.pair(lun.id), array) for lun in self.luns for array in self._arrays(site)):
            words, stroke = msg("I/O to the other site"), ACTIVE_PATH
        else:
            return
        inward = 1 if far.storage.x > box.x else -1
        start, end = box.centre.x + inward * NODE_WIDTH / 4, far.storage.centre.x - inward * far.storage.width / 4
        y = box.bottom + (far.storage.y - box.bottom) * 0.3
        points = (Point(start, box.bottom), Point(start, y), Point(end, y), Point(end, far.storage.y))
        marks = directed(points, stroke, forward=True, backward=False)
        yield item("redirected", vm.id, marks, LINE_Z)
        pill = label(self._lettering, words, Point((start + end) / 2, y), role=stroke.role)
        yield item("redirected:label", vm.id, pill.marks, LABEL_Z)

    def _san_items(self, node_id: str, box: Rect, state: ClusterState) -> Iterator[SceneItem]:
        node = self._design.node(node_id)
        arrays = self._arrays(node.site)
        lines = [(link.id, link.id) for link in self._design.san_links_of(node_id) if link.array in arrays]
        lines += [(path_key(pool.id, node_id), pool.id) for pool in self._design.pools if pool.id in arrays]
        if not lines:
            return
        storage = next(site.storage for site in self._layout.sites if site.id == node.site)
        x = min(max(box.centre.x, storage.x + 2 * PADDING), storage.right - 2 * PADDING)
        points = (Point(x, box.bottom), Point(x, storage.y))
        middle = Point(x, (box.bottom + storage.y) / 2)
        reached = set(reachable_arrays(self._design, down_of(state), node)).intersection(arrays)
        marks: list[Mark]
        if not reached:
            marks = [Path(rounded_polyline(points, 0), None, stroke_of(LinkKind.SAN, Health.DOWN)), *cross(middle)]
        else:
            stroke = ACTIVE_PATH if self._carries_io(node_id, reached, state) else IDLE_PATH
            marks = [Path(rounded_polyline(points, 0), None, stroke)]
        vm, carrier = state.vm(self._migration.vm), self._carrier(state)
        if carrier and vm.node == node_id and self._design.node(carrier).site == node.site:
            words = msg("I/O via {node}", node=self._design.name_of(carrier))
            at = Point(x + 10, baseline(middle.y, _NOTE.size))
            marks.append(self._lettering.line(words, at, _NOTE, room=NODE_WIDTH / 2 - PADDING))
        yield item(*lines[0], marks, LINE_Z)

    def _carries_io(self, node_id: str, reached: set[str], state: ClusterState) -> bool:
        """Whether the node has the VM's disk mounted; on a shared volume, while the VM's configuration is online."""
        vm, group = state.vm(self._migration.vm), state.group_of(self._migration.vm)
        disk = group and (group.resource(ResourceKind.DISK) or group.resource(ResourceKind.CONFIGURATION))
        return (
            node_id == (self._carrier(state) or vm.node)
            and disk is not None
            and disk.status in {ResourceStatus.ONLINE, ResourceStatus.OFFLINE_PENDING}
            and any(
                not self._stands_by(lun, state.pair(lun.id), array)
                for lun in self.luns
                for array in reached.intersection(state.pair(lun.id).arrays_writable)
            )
        )

    def _is_cut(self, lun: LunPair, state: ClusterState) -> bool:
        works = links_in(self._design, down_of(state)).replication_link_works
        return not any(works(link.id) for link in self._design.replication_links if {link.a, link.b} == lun.arrays)

    def _arrow(self, row: int, lun: LunPair, state: ClusterState, share: float) -> SceneItem:
        left, right = self._layout.sites
        y = self._layout.gap.bottom - _ABOVE_BOTTOM if self._between_nodes else lun_box(left, row).centre.y
        start, end = Point(left.storage.right, y), Point(right.storage.x, y)
        sender = _sender(state.pair(lun.id))
        marks: tuple[Mark, ...]
        if self._is_cut(lun, state):
            stroke = stroke_of(LinkKind.REPLICATION, Health.DOWN)
            marks = (*directed((start, end), stroke, forward=False, backward=False), *cross(self._between(y)))
        elif sender is None:
            marks = directed((start, end), Stroke(Role.REPLICATION, 2.4, (7.0, 5.0)), forward=False, backward=False)
        else:
            if self._design.site_of(sender) == right.id:
                start, end = end, start
            tip = towards(start, end, max(round(abs(end.x - start.x) * share), _SHORTEST_ARROW))
            pair = state.pair(lun.id)
            serving = [array for array in pair.arrays_writable if not self._stands_by(lun, pair, array)]
            both = len(serving) > 1 and look_of(self._design, lun).is_two_way
            marks = directed((start, tip), stroke_of(LinkKind.REPLICATION), forward=True, backward=both)
        return item(f"{lun.id}:replication", lun.id, marks, LINE_Z)

    def _between(self, y: float) -> Point:
        left, right = self._layout.sites
        return Point((left.storage.right + right.storage.x) / 2, y)

    def _pair_label(self, luns: Sequence[LunPair], state: ClusterState) -> SceneItem:
        names = {words_of(self._design, lun).state(state.pair(lun.id).state) for lun in luns}
        words = names.pop() if len(names) == 1 else PairState.MIXED.value
        top = (
            self._layout.gap.bottom - _ABOVE_BOTTOM - 12 - LUN_TOP
            if self._between_nodes
            else self._layout.sites[0].storage.y
        )
        role = Role.FAILED if any(self._is_cut(lun, state) for lun in luns) else Role.REPLICATION
        marks = list(label(self._lettering, words, self._between(top + LUN_TOP - 8), role=role).marks)
        named = [lun for lun in luns if look_of(self._design, lun).names_product]
        note: Message | str = look_of(self._design, named[0]).replicator if named else ""
        if _is_swapping(state.procedure_of(self._migration.vm)):
            note = look_of(self._design, (named or luns)[0]).reversal
        if note:
            marks.append(self._lettering.line(note, self._between(top + 2), _NOTE, anchor="middle"))
        return item("pair-state", luns[0].id, marks, LABEL_Z)


def _is_swapping(procedure: Procedure | None) -> bool:
    """Whether the current stage belongs to a role swap, as opposed to a failback that keeps the roles."""
    if procedure is None or procedure.stage is None or procedure.stage.act is not Act.PAIR:
        return False
    is_last = procedure.stage.trigger == PairTrigger.SYNCHRONIZED.value
    return not is_last and any(stage.trigger == PairTrigger.SWAP.value for stage in procedure.stages)


def _sender(pair: PairCondition) -> str | None:
    """Return the array from which data is being replicated, if any."""
    if pair.state in _UPDATING:
        return pair.target
    return pair.source if pair.state in _REPLICATING else None
