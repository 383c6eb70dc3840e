"""Frames of one VM's migration, with its nodes, resources and LUNs opened up."""

from collections.abc import Iterator
from functools import lru_cache, partial

from designer.base.replace import replace
from designer.base.texts import Translator, msg
from designer.drawing.diagram.compose import DEFAULT_OPTIONS, PictureOptions
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.ruler import TextRuler
from designer.drawing.graphics.scene import Scene, SceneItem, ordered
from designer.engine.kernel.state import ClusterState, GroupState, PartHealth, VmCondition
from designer.engine.kernel.timeline import Timeline
from designer.engine.operations.volume_move import volume_moves
from designer.film.beat import Cue
from designer.film.closeup_gauges import activity_items, clock_items, legend_item, network_items
from designer.film.closeup_layout import item, lay_out, single_migration
from designer.film.closeup_memory import map_items, memory_maps, round_volumes
from designer.film.closeup_pings import ping_item, pings_of
from designer.film.closeup_pool import PoolStorage
from designer.film.closeup_stack import Stack, online_directions, resources_of
from designer.film.closeup_storage import StoragePainter, rows_for_replication
from designer.film.closeup_surroundings import host_card, surroundings, widest_small_name
from designer.infrastructure.storage.lookup import kind_of
from designer.model.design import Design

_NO_CLOSEUP = "a close-up needs a run that migrates a single VM"
_FROZEN = frozenset({VmCondition.PAUSED, VmCondition.PAUSED_CRITICAL, VmCondition.STALLED})


def has_closeup(timeline: Timeline) -> bool:
    """Whether the run is about the migration of a single VM, so that a close-up leaves out nothing that matters.

    It is not if a site fails, a volume moves, another VM is affected, or the VM ends up on a third node.
    """
    migration = single_migration(timeline)
    if migration is None or any(volume_moves(step.state) for step in timeline.steps):
        return False
    others = [(vm.node, vm.condition) for vm in timeline.start.vms if vm.id != migration.vm]
    return all(
        state.vm(migration.vm).node in {migration.source, migration.target}
        and all(site.health is PartHealth.UP for site in state.sites)
        and [(vm.node, vm.condition) for vm in state.vms if vm.id != migration.vm] == others
        for state in (timeline.start, *(step.state for step in timeline.steps))
    )


class CloseUp:
    """Draws a run for which :func:`has_closeup` is true. ``bounds`` encloses every frame."""

    def __init__(
        self,
        design: Design,
        timeline: Timeline,
        ruler: TextRuler,
        translator: Translator,
        *,
        options: PictureOptions = DEFAULT_OPTIONS,  # noqa: ARG002 - layers and level of detail apply to the overview
    ) -> None:
        migration = single_migration(timeline)
        group = design.group_of(migration.vm) if migration else None
        if migration is None or group is None:
            raise ValueError(_NO_CLOSEUP)
        migration = replace(migration, is_role=not design.vm(migration.vm).is_vm)
        self._design, self._timeline, self._migration = design, timeline, migration
        self._lettering = lettering = Lettering(ruler, translator)
        resources = resources_of(design, group)
        rows = max(len(resources), rows_for_replication(design, migration))
        self._layout = layout = lay_out(design, migration, rows, widest_small_name(design, lettering))
        self._stack = Stack(resources, layout, lettering)
        self._upwards = tuple(online_directions(timeline, migration))
        pooled = any(kind_of(design, design.lun(lun)).spans_racks for lun in design.vm(migration.vm).luns)
        self._storage = (PoolStorage if pooled else StoragePainter)(design, migration, layout, lettering)
        self._volumes = round_volumes(timeline, migration)
        self._legend = legend_item(migration, layout, lettering, has_luns=bool(self._storage.luns) and not pooled)
        self._pings = pings_of(timeline, migration.vm)
        self._previous: dict[str, SceneItem] = {}
        self.bounds: Rect = layout.bounds
        # A step lasts many frames, in which these do not change.
        self._surroundings = lru_cache(maxsize=1)(self._compose_surroundings)
        self._ping_row = lru_cache(maxsize=1)(partial(ping_item, self._pings, layout.pings, lettering))
        self._resources = lru_cache(maxsize=1)(self._compose_resources)

    def frame(self, cue: Cue, *, reduced_motion: bool = False) -> Scene:
        """Return the frame at a cue. Items that equal those of the previous call are the same objects."""
        items = []
        for drawn in self._items(cue, reduced_motion=reduced_motion):
            known = self._previous.get(drawn.key, drawn)
            items.append(known if known == drawn else drawn)
        scene = ordered(items)
        self._previous = scene.by_key
        return scene

    def _items(self, cue: Cue, *, reduced_motion: bool) -> Iterator[SceneItem]:
        design, migration, layout, lettering = self._design, self._migration, self._layout, self._lettering
        state, before = self._timeline.state_after(cue.step), self._timeline.state_after(cue.step - 1)
        progress = 1.0 if reduced_motion else cue.progress
        yield from self._surroundings(cue.step)
        maps = memory_maps(migration, state, cue.time_us, self._volumes)
        for node_id, box in layout.nodes:
            note, condition = msg("memory of {vm}", vm=design.name_of(migration.vm)), state.node(node_id).condition
            yield item(node_id, node_id, host_card(box, design.name_of(node_id), note, lettering, condition=condition))
            yield from map_items(node_id, box, maps[node_id], lettering)
        group, came_from = self._group(state), self._group(before).owner
        resources_move = group.owner != came_from or state.pairs != before.pairs
        yield from self._resources(cue.step, progress if resources_move else 1.0)
        if migration.network:
            yield from network_items(
                design, migration, layout, state, lettering=lettering, flow=None if reduced_motion else progress
            )
        yield from activity_items(migration, layout, state, self._volumes, lettering=lettering)
        yield from clock_items(migration, layout, state, cue.time_us, lettering=lettering)
        yield self._ping_row(sum(ping.time_us <= cue.time_us for ping in self._pings) if cue.step >= 0 else 0)
        yield self._legend

    def _compose_surroundings(self, step: int) -> tuple[SceneItem, ...]:
        return tuple(surroundings(self._design, self._layout, self._timeline.state_after(step), self._lettering))

    def _compose_resources(self, step: int, progress: float) -> tuple[SceneItem, ...]:
        """Return the stack of the VM's resources, and its storage."""
        state, before = self._timeline.state_after(step), self._timeline.state_after(step - 1)
        came_from = self._group(before).owner
        upwards = step >= 0 and self._upwards[step]
        is_paused = state.vm(self._migration.vm).condition in _FROZEN
        stack = self._stack.items(self._group(state), came_from, progress, upwards=upwards, is_paused=is_paused)
        return *stack, *self._storage.items(state, before, progress)

    def _group(self, state: ClusterState) -> GroupState:
        return next(group for group in state.groups if group.vm == self._migration.vm)
