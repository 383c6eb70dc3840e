"""Storage in a close-up: the VM's LUNs on each array, the SAN paths and the direction of replication."""

from collections.abc import Iterator

from designer.base.texts import Message, msg, msg_in, msg_n, with_dot
from designer.drawing.diagram.storage_links import path_key
from designer.drawing.graphics.geometry import Point, Rect, distance, point_along, towards
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style
from designer.drawing.graphics.scene import LABEL_Z, LINE_Z, SceneItem
from designer.drawing.overlays.storage_state import pair_look, storage_healths
from designer.drawing.symbols.display_state import Health
from designer.drawing.symbols.link import LinkKind, cross, directed, quality_text, stroke_of
from designer.drawing.symbols.volume_look import look_of
from designer.engine.kernel.compile import down_of
from designer.engine.kernel.link_quality import quality_of_link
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
from designer.engine.kernel.timeline import Timeline
from designer.film.closeup_layout import (
    MAX_LUNS,
    PADDING,
    TEXT,
    CloseupLayout,
    Migration,
    SiteBox,
    eased,
    item,
    line_label,
    line_note,
)
from designer.film.closeup_luns import WRITABLE, LunLook, lun_marks, path_marks
from designer.film.closeup_surroundings import FAILED, store_card
from designer.film.closeup_writes import Leg, Mirroring, WritePath
from designer.infrastructure.storage.access import reachable_arrays
from designer.infrastructure.storage.arbitration import lacks_preference
from designer.infrastructure.topology.links import links_in
from designer.model.array import Array, LunPair, PairState, ReplicationMode
from designer.model.design import Design
from designer.model.pool import StoragePool
from designer.model.products import product_of
from designer.resilience.network.link_quality import NO_DEGRADATION, Quality

_IN_STEP = frozenset({PairState.SYNCHRONIZED, PairState.CONSISTENT})
_UPDATING = frozenset({PairState.R1_UPDATING, PairState.R1_UPDATED})
_ACCESS = {
    Access.READ_WRITE: WRITABLE,
    Access.WRITE_DISABLED: msg_in("copy of a volume", "read-only"),
    Access.NOT_READY: msg_in("copy of a volume", "not ready"),
}
_EXPLAINED: dict[Message | str, Message] = {"R1": msg("source (R1)"), "R2": msg("copy (R2)")}
_NOTE = Style(11.5, Face.MEDIUM, Role.REPLICATION)
_SHORTEST_ARROW = 16.0
_REDIRECTED_LANE, _MIRROR_LANE = (36.0, 36.0), (14.0, 76.0)
"""Where a line from a node to the other site runs: how far above the storage, and how far inside the cards it turns."""


def has_crossings(design: Design, timeline: Timeline, migration: Migration) -> bool:
    """Whether a line ever runs from a node to the other site."""
    has_standby = any(look_of(design, design.lun(lun)).has_standby for lun in design.vm(migration.vm).luns)
    is_redirected = any(step.state.vm(migration.vm).through for step in timeline.steps)
    return has_standby or is_redirected or _runs_between_nodes(design, migration)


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
        mirrored = [(row, lun) for row, lun in enumerate(self.luns) if self._spans_sites(lun)]
        self._arrows = mirrored[:1] if self._between_nodes else mirrored

    def items(self, state: ClusterState, before: ClusterState, progress: float) -> Iterator[SceneItem]:
        """Draw the storage in ``state``; an arrow that has turned since ``before`` grows with ``progress``."""
        for site in self._layout.sites:
            yield from self._array_items(site, state)
        for node_id, _ in self._layout.nodes:
            yield from self._san_items(node_id, state)
        yield from self._redirected_items(state)
        for row, lun in self._arrows:
            has_turned = _sender(before.pair(lun.id)) != _sender(state.pair(lun.id))
            yield self._arrow(row, lun, state, eased(progress) if has_turned else 1.0)
        if self._arrows:
            yield self._mirror_label(state)

    def write_path(self, state: ClusterState) -> WritePath | None:
        """Return the way of a write to the VM's disk; None if it has none, or replication has stopped."""
        writer = self._design.node(self._carrier(state) or state.vm(self._migration.vm).node)
        to_storage: tuple[Leg, ...] = ()
        site_id = writer.site
        if crossing := self._crossing(state):
            site_id, leg = crossing
            to_storage = (leg,)
        if writer.id in dict(self._layout.nodes) and self._carries_io(writer.id, state):
            to_storage += (self._layout.storage_path(writer.id, writer.site),)
        if not to_storage:
            return None
        if not self._arrows:
            return WritePath(to_storage)
        mirroring = self._mirroring(state)
        if not mirroring.is_sending:
            return None
        to_mirror: tuple[Leg, ...] = (self._mirror_line(self._arrows[0][0], site_id, state),)
        if self._joins_nodes(state):
            partner = next(node for node, _ in self._layout.nodes if self._design.node(node).site != site_id)
            to_mirror += (self._layout.storage_path(partner, self._design.node(partner).site),)
        return WritePath(to_storage, to_mirror, waits=mirroring < Mirroring.ASYNCHRONOUS)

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
            (site.storage,),
            (title, note),
            self._lettering,
            is_pool=self._is_pool(arrays[0]),
            # The drum speaks of this VM's volumes, so it changes sides with them.
            is_writable=not looks or any(look.is_writable for look in looks.values()),
            health=Health.DOWN if has_failed else Health.UP,
        )
        yield item(arrays[0], arrays[0], marks)
        for row, lun in rows.items():
            box = self._layout.lun_box(site, row)
            yield item(f"{lun.id}:{site.id}", lun.id, lun_marks(looks[row], box, self._lettering))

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
        name = words.source if array_id == leading else words.target
        return _EXPLAINED.get(name, name)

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

    def _crossing(self, state: ClusterState) -> tuple[str, Leg] | None:
        """Return the other site and the line to it, if the VM's I/O goes there: to a node, or on a host path."""
        node = self._design.node(state.vm(self._migration.vm).node)
        far = next((other for other in self._layout.sites if other.id != node.site), None)
        if far is None:
            return None
        carrier, arrays = self._carrier(state), self._arrays(node.site)
        is_redirected = bool(carrier) and self._design.node(carrier).site == far.id
        has_standby = any(self._stands_by(lun, state.pair(lun.id), array) for lun in self.luns for array in arrays)
        if not is_redirected and not has_standby:
            return None
        end = dict(self._layout.nodes).get(carrier, far.storage) if is_redirected else far.storage
        return far.id, self._lane(self._layout.card(node.id), end, _REDIRECTED_LANE)

    def _lane(self, start: Rect, end: Rect, lane: tuple[float, float]) -> Leg:
        """Return a line that leaves a node at its bottom, passes below the user, and ends at a node or a store."""
        above, inside = lane
        y = self._layout.sites[0].storage.y - above
        if start.x < end.x:
            start_x, end_x = start.right - inside, end.x + inside
        else:
            start_x, end_x = start.x + inside, end.right - inside
        end_y = end.y if end.y > y else end.bottom
        return Point(start_x, start.bottom), Point(start_x, y), Point(end_x, y), Point(end_x, end_y)

    def _redirected_items(self, state: ClusterState) -> Iterator[SceneItem]:
        crossing = self._crossing(state)
        if crossing is None:
            return
        far, leg = crossing
        words: Message | str = msg("I/O to the other site")
        if (carrier := self._carrier(state)) and self._design.node(carrier).site == far:
            named = msg("redirected I/O via {node}", node=self._design.name_of(carrier))
            words = self._lettering.fitting((named, msg("redirected I/O")), TEXT, self._layout.user.width - PADDING)
        yield item("redirected", self._migration.vm, path_marks(leg, is_active=True), LINE_Z)
        pill = line_label(words, _middle(leg), Role.PRIMARY, self._lettering)
        yield item("redirected:label", self._migration.vm, pill, LABEL_Z)

    def _san_items(self, node_id: str, state: ClusterState) -> Iterator[SceneItem]:
        node = self._design.node(node_id)
        arrays = self._arrays(node.site)
        lines = [(link.id, link.id) for link in self._design.san_links_of(node_id) if link.array in arrays]
        lines += [(path_key(pool.id, node_id), pool.id) for pool in self._design.pools if pool.id in arrays]
        if not lines:
            return
        leg = self._layout.storage_path(node_id, node.site)
        middle = _middle(leg)
        if self._reached(node_id, state):
            marks = path_marks(leg, is_active=self._carries_io(node_id, state))
        else:
            marks = directed(leg, stroke_of(LinkKind.SAN, Health.DOWN), forward=False, backward=False) + cross(middle)
        vm, carrier = state.vm(self._migration.vm), self._carrier(state)
        if carrier and vm.node == node_id and self._design.node(carrier).site == node.site:
            words = msg("I/O via {node}", node=self._design.name_of(carrier))
            marks += self._lettering.whole(words, Rect(middle.x + 12, middle.y - 14, 120, 28), _NOTE)
        yield item(*lines[0], marks, LINE_Z)

    def _reached(self, node_id: str, state: ClusterState) -> set[str]:
        """Return the arrays at the node's site that hold a LUN of the VM and to which the node has a path."""
        node = self._design.node(node_id)
        return set(reachable_arrays(self._design, down_of(state), node)).intersection(self._arrays(node.site))

    def _carries_io(self, node_id: str, state: ClusterState) -> bool:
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
                for array in self._reached(node_id, state).intersection(state.pair(lun.id).arrays_writable)
            )
        )

    def _mirroring(self, state: ClusterState) -> Mirroring:
        """Return what becomes of the writes to the VM's disk that is worst off."""
        luns = map(self._design.lun, self._design.vm(self._migration.vm).luns)
        return max(self._mirroring_of(lun, state) for lun in luns)

    def _mirroring_of(self, lun: LunPair, state: ClusterState) -> Mirroring:
        if lun.r2 is None:
            return Mirroring.PARTIAL
        works = links_in(self._design, down_of(state)).replication_link_works
        if not any(works(link.id) for link in self._design.replication_links if {link.a, link.b} == lun.arrays):
            return Mirroring.CUT
        pair = state.pair(lun.id)
        if _sender(pair) is None:
            return Mirroring.STOPPED
        if pair.state not in _IN_STEP:
            return Mirroring.CATCHING_UP
        return Mirroring.ASYNCHRONOUS if lun.mode is ReplicationMode.ASYNC else Mirroring.SYNCHRONOUS

    def _degradation(self, lun: LunPair, state: ClusterState) -> Quality | None:
        """Return the quality of a degraded link that replicates the volume; None if there is none."""
        for link in self._design.replication_links:
            quality = quality_of_link(self._design, state, link)
            if {link.a, link.b} == lun.arrays and quality != NO_DEGRADATION:
                return quality
        return None

    def _joins_nodes(self, state: ClusterState) -> bool:
        """Whether the two opened nodes replicate. If one is cut off from its storage, others do it unseen."""
        return self._between_nodes and all(self._reached(node_id, state) for node_id, _ in self._layout.nodes)

    def _mirror_line(self, row: int, from_site: str, state: ClusterState) -> Leg:
        """Return the line of replication: between the two nodes if they replicate, else between the stores."""
        left, right = self._layout.sites
        if self._joins_nodes(state):
            leg = self._lane(self._layout.nodes[0][1], self._layout.nodes[1][1], _MIRROR_LANE)
        else:
            y = self._layout.lun_box(left, row).centre.y
            leg = Point(left.storage.right, y), Point(right.storage.x, y)
        return leg[::-1] if from_site == right.id else leg

    def _arrow(self, row: int, lun: LunPair, state: ClusterState, share: float) -> SceneItem:
        pair, mirroring = state.pair(lun.id), self._mirroring_of(lun, state)
        leg = self._mirror_line(row, self._design.site_of(_sender(pair) or pair.source) or "", state)
        if mirroring is Mirroring.CUT:
            stroke = stroke_of(LinkKind.REPLICATION, Health.DOWN)
            marks = directed(leg, stroke, forward=False, backward=False) + cross(_middle(leg))
        elif mirroring is Mirroring.STOPPED:
            marks = directed(leg, Stroke(Role.REPLICATION, 2.4, (7.0, 5.0)), forward=False, backward=False)
        else:
            tip = towards(leg[-2], leg[-1], max(round(distance(leg[-2], leg[-1]) * share), _SHORTEST_ARROW))
            serving = [array for array in pair.arrays_writable if not self._stands_by(lun, pair, array)]
            both = len(serving) > 1 and look_of(self._design, lun).is_two_way
            health = Health.UP if self._degradation(lun, state) is None else Health.DEGRADED
            marks = directed((*leg[:-1], tip), stroke_of(LinkKind.REPLICATION, health), forward=True, backward=both)
        return item(f"{lun.id}:replication", lun.id, marks, LINE_Z)

    def _mirror_label(self, state: ClusterState) -> SceneItem:
        """Say what becomes of the writes, and below the lines which product replicates them."""
        (first_row, lun), (last_row, _) = self._arrows[0], self._arrows[-1]
        look, mirroring = look_of(self._design, lun), self._mirroring(state)
        is_cut = mirroring is Mirroring.CUT
        is_swapping = not is_cut and _is_swapping(state.procedure_of(self._migration.vm))
        words, role = look.reversal if is_swapping else mirroring.text, Role.FAILED if is_cut else Role.REPLICATION
        if quality := self._degradation(lun, state):
            words, role = with_dot(words, quality_text(quality)), role if is_cut else Role.PENDING
        top, bottom = (_middle(self._mirror_line(row, "", state)) for row in (first_row, last_row))
        joins_nodes = self._joins_nodes(state)
        marks = line_label(words, top, role, self._lettering, is_below=joins_nodes)
        if look.names_product:
            at = Point(bottom.x, bottom.y + (32 if joins_nodes else 6))
            note = look.replicator
            if look.sender and not joins_nodes:
                note = with_dot(note, look.sender)
            marks += line_note(note, at, self._lettering)
        return item("mirroring", lun.id, marks, LABEL_Z)


def _middle(leg: Leg) -> Point:
    """Return the middle of a straight line, or of the part of a lane that runs across."""
    return point_along(leg[1:-1] or leg, 0.5)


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
    return pair.source if pair.state in _IN_STEP or pair.state is PairState.SYNC_IN_PROGRESS else None
