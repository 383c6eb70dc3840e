"""A storage pool in a close-up: one band below the nodes of both racks, with the VM's volumes in each."""

from collections.abc import Iterator

from designer.base.texts import msg, msg_in, msg_n
from designer.drawing.diagram.storage_links import path_key
from designer.drawing.graphics.geometry import Point, Rect, around, polyline
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import Path
from designer.drawing.graphics.scene import LINE_Z, SceneItem
from designer.drawing.overlays.storage_state import storage_healths
from designer.drawing.symbols.display_state import Health
from designer.drawing.symbols.link import LinkKind, directed, stroke_of
from designer.engine.kernel.state import ClusterState
from designer.film.closeup_layout import MAX_LUNS, CloseupLayout, Migration, item
from designer.film.closeup_luns import ACTIVE_PATH, IDLE_PATH, LunLook, lun_box, lun_marks
from designer.film.closeup_surroundings import store_card
from designer.infrastructure.storage.lookup import pool_of
from designer.model.design import Design


class PoolStorage:
    """Draws the storage of one VM whose disks are in the pool."""

    def __init__(self, design: Design, migration: Migration, layout: CloseupLayout, lettering: Lettering) -> None:
        self._design, self._migration, self._layout, self._lettering = design, migration, layout, lettering
        luns = map(design.lun, design.vm(migration.vm).luns)
        pools = {lun: pool for lun in luns if (pool := pool_of(design, lun)) is not None}
        self._pool, self.luns = next(iter(pools.values())), tuple(pools)[:MAX_LUNS]

    def items(self, state: ClusterState, _before: ClusterState, _progress: float) -> Iterator[SceneItem]:
        pool, sites = self._pool, self._layout.sites
        healths = dict(storage_healths(self._design, state))
        health = healths.get(pool.id, Health.UP)
        notes = {
            Health.UP: msg_n("{n} copy", "{n} copies", pool.copies),
            Health.DOWN: msg_in("state of a pool", "offline"),
        }
        note, band = notes.get(health, msg_in("state of a pool", "degraded")), around(site.storage for site in sites)
        serving = Health.DOWN if health is Health.DOWN else Health.UP
        marks = store_card(band, (pool.name, note), self._lettering, is_pool=True, is_writable=True, health=serving)
        yield item(pool.id, pool.id, marks)
        for row, lun in enumerate(self.luns):
            boxes = [lun_box(site, row) for site in sites]
            for site, box in zip(sites, boxes, strict=True):
                whole = health is not Health.DOWN and path_key(pool.id, site.id) not in healths
                look = LunLook(lun.name, "", msg("read/write") if whole else msg("incomplete"), is_writable=whole)
                yield item(f"{lun.id}:{site.id}", lun.id, lun_marks(look, box, self._lettering))
            if len(boxes) > 1:
                yield self._mirror(lun.id, boxes[0], boxes[1], is_whole=health is Health.UP)
        for node_id, box in self._layout.nodes:
            is_used = state.vm(self._migration.vm).node == node_id and health is not Health.DOWN
            line = polyline((Point(box.centre.x, box.bottom), Point(box.centre.x, band.y)))
            yield item(f"{node_id}:drives", pool.id, (Path(line, None, ACTIVE_PATH if is_used else IDLE_PATH),), LINE_Z)

    @staticmethod
    def _mirror(lun_id: str, left: Rect, right: Rect, *, is_whole: bool) -> SceneItem:
        ends = (Point(left.right + 2, left.centre.y), Point(right.x - 2, right.centre.y))
        stroke = stroke_of(LinkKind.TWO_WAY, replicating=is_whole)
        return item(f"{lun_id}:replication", lun_id, directed(ends, stroke, forward=is_whole, backward=is_whole))
