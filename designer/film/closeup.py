"""Frames of one VM's migration, with its nodes, resources and LUNs opened up."""

from collections.abc import Iterator, Sequence
from functools import lru_cache

from designer.base.texts import Translator
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.ruler import TextRuler
from designer.drawing.graphics.scene import Scene, SceneItem, ordered
from designer.drawing.overlays.storage_state import paused_volumes
from designer.engine.kernel.guest_status import is_powered_on
from designer.engine.kernel.state import PartHealth
from designer.engine.kernel.timeline import Timeline
from designer.engine.operations.volume_move import volume_moves
from designer.film.beat import Beat, BeatKind, Cue
from designer.film.closeup_layout import item, lay_out, single_migration
from designer.film.closeup_network import network_items
from designer.film.closeup_pool import PoolStorage
from designer.film.closeup_stack import Stack, resources_of
from designer.film.closeup_storage import StoragePainter, has_crossings
from designer.film.closeup_surroundings import host_card, surroundings
from designer.film.closeup_user import User
from designer.film.closeup_vm import VmCard
from designer.film.closeup_writes import WritePath, write_item
from designer.infrastructure.storage.lookup import kind_of
from designer.model.design import Design
from designer.model.labels.role_texts import counted, has_only_vms

_NO_CLOSEUP = "a close-up needs a run that migrates a single VM"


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
    """Draws a run for which :func:`has_closeup` is true. ``bounds`` encloses every frame.

    The script's ``beats`` and the screen times at which its steps begin give a write its steady pace.
    """

    def __init__(  # noqa: PLR0913 - the run, its script and how it is lettered
        self,
        design: Design,
        timeline: Timeline,
        ruler: TextRuler,
        translator: Translator,
        *,
        beats: Sequence[Beat],
        starts_s: Sequence[float],
        least_text: float = 0.0,
    ) -> None:
        migration = single_migration(timeline)
        group = design.group_of(migration.vm) if migration else None
        if migration is None or group is None:
            raise ValueError(_NO_CLOSEUP)
        self._design, self._timeline, self._migration = design, timeline, migration
        self._lettering = lettering = Lettering(ruler, translator, least_text)
        resources = resources_of(design, group)
        crosses = has_crossings(design, timeline, migration)
        self._layout = layout = lay_out(design, migration, lettering, resources=len(resources), has_crossings=crosses)
        vm_name = design.name_of(migration.vm)
        self._vm = VmCard(timeline, migration, Stack(resources, layout, lettering), lettering, vm_name=vm_name)
        self._user = User(timeline, migration, layout, lettering, vm_name=vm_name)
        self._beats, self._edges_s = beats, (0.0, *starts_s, beats[-1].end_s)
        pooled = any(kind_of(design, design.lun(lun)).spans_racks for lun in design.vm(migration.vm).luns)
        self._storage = (PoolStorage if pooled else StoragePainter)(design, migration, layout, lettering)
        self._previous: dict[str, SceneItem] = {}
        self.bounds: Rect = layout.bounds
        # A step lasts many frames, in which these do not change.
        self._surroundings = lru_cache(maxsize=1)(self._compose_surroundings)
        self._writing = lru_cache(maxsize=1)(self._find_writing)
        self._stores = lru_cache(maxsize=1)(self._compose_stores)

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
        yield from self._vm.items(cue.step, cue.time_us, progress)
        yield from self._stores(cue.step, progress if state.pairs != before.pairs else 1.0)
        if migration.network:
            yield from network_items(
                design, migration, layout, state, lettering=lettering, flow=None if reduced_motion else progress
            )
        yield from self._user.items(cue, progress)
        if writing := self._writing(cue.step):
            path, since_s = writing
            yield write_item(path, self._screen_time(cue) - since_s if progress < 1 else None, lettering)

    def _screen_time(self, cue: Cue) -> float:
        index = cue.step + (2 if self._beats[cue.beat].kind is BeatKind.CLOSING else 1)
        start_s, end_s = self._edges_s[index : index + 2]
        return start_s + cue.progress * (end_s - start_s)

    def _find_writing(self, step: int) -> tuple[WritePath, float] | None:
        """Return the way of the VM's writes and the screen time since which it has been writing, if it is."""
        path = self._storage.write_path(self._timeline.state_after(step)) if self._is_writing(step) else None
        if path is None:
            return None
        while step >= 0 and self._is_writing(step - 1):
            step -= 1
        return path, self._edges_s[step + 1]

    def _is_writing(self, step: int) -> bool:
        state, vm = self._timeline.state_after(step), self._design.vm(self._migration.vm)
        return is_powered_on(state, state.vm(vm.id)) and paused_volumes(state).isdisjoint(vm.luns)

    def _compose_surroundings(self, step: int) -> tuple[SceneItem, ...]:
        """Return the sites, and the cards of all nodes and of the witness."""
        design, lettering, state = self._design, self._lettering, self._timeline.state_after(step)
        items = list(surroundings(design, self._layout, state, lettering))
        for node_id, box in self._layout.nodes:
            note = counted(sum(vm.node == node_id for vm in state.vms), roles=not has_only_vms(design))
            marks = host_card(box, design.name_of(node_id), note, lettering, condition=state.node(node_id).condition)
            items.append(item(node_id, node_id, marks))
        return tuple(items)

    def _compose_stores(self, step: int, progress: float) -> tuple[SceneItem, ...]:
        state, before = self._timeline.state_after(step), self._timeline.state_after(step - 1)
        return tuple(self._storage.items(state, before, progress))
