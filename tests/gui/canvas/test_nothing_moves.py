"""Random edits in the real canvas move nothing that they do not name, never zoom, and announce their side effects.

Each seed is one sitting. ``Architect`` makes an edit with the mouse or the keys, and every function in ``CHECKS`` then
judges that ``Edit``.
"""

import re
from dataclasses import dataclass
from random import Random

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

from designer.app.canvas.inline_editing import NameEditor
from designer.app.document.document_controller import DocumentController
from designer.app.window.main_window import MainWindow
from designer.drawing.diagram.arbiter_box import moved_as_one
from designer.drawing.graphics.geometry import Point, Rect
from designer.editing.layout import bounds
from designer.editing.layout.bounds import Box
from designer.editing.support.lookups import caption
from designer.model.design import Design
from designer.model.project import Project
from designer.model.site import Site
from designer.model.workload import ResourceGroup
from tests.support.first_drawing import drop
from tests.support.hand import Hand
from tests.support.shipped import sample_project

EDITS = 20
STARTS = ["empty", "storage-replica", "quorum", "s2d-campus", "article"]
ENTRIES = ["node", "node", "array", "vm", "box", "box", "note", "witness", "site"]
NAMES = ["hv-node01", "Brno", "The data centre on the other side of the river"]


@dataclass(frozen=True)
class State:
    """What the user sees. ``boxes`` are the places of the symbols, and ``seen`` is the visible area."""

    design: Design
    boxes: dict[str, Box]
    scale: float
    seen: Rect


@dataclass(frozen=True)
class Edit:
    """One edit of a ``kind``, and the ids that the user ``named`` in it. The window still shows its result."""

    window: MainWindow
    kind: str
    named: frozenset[str]
    before: State
    after: State
    selected: frozenset[str]
    notice: str

    @property
    def added_ids(self) -> set[str]:
        return self.after.design.by_id.keys() - self.before.design.by_id.keys()


def check_zoom(edit: Edit) -> None:
    assert edit.after.scale == edit.before.scale


def check_scrolling(edit: Edit) -> None:
    """The view scrolls only for a new element that would be out of sight."""
    old, new = edit.before.seen, edit.after.seen
    if (new.x, new.y) == (old.x, old.y) or edit.kind == "undo":
        return
    symbols = [item for key in edit.added_ids for item in edit.window.canvas.picture.symbols_of(key)]
    assert not all(edit.before.seen.contains(item.bounds) for item in symbols)


def check_places(edit: Edit) -> None:
    """What the edit did not name stays. A site may grow, and only then may the others move, each with its members."""
    if edit.kind == "undo":
        return
    design, old, new = edit.after.design, edit.before.boxes, edit.after.boxes
    site_ids = [site.id for site in design.sites if site.id in old]
    grown_ids = {key for key in site_ids if new[key].area > old[key].area and key not in edit.named}
    if edit.kind == "rename":
        grown_ids |= edit.named.intersection(site_ids)

    offsets = {}
    for site_id in site_ids:
        members = bounds.members_of(design, site_id)
        if site_id in edit.named and edit.kind == "drag":
            offset = new[site_id].x - old[site_id].x, new[site_id].y - old[site_id].y
        elif site_id in grown_ids | edit.named:
            offset = 0, 0
            assert edit.kind == "resize" or new[site_id].contains(old[site_id]), site_id
        else:
            offset = new[site_id].x - old[site_id].x, new[site_id].y - old[site_id].y
            assert new[site_id] == old[site_id].moved(*offset), f"{site_id} has shrunk"
            assert offset == (0, 0) or grown_ids, f"{site_id} has moved, though no site grew"
        offsets |= dict.fromkeys(members, offset)

    for key in (old.keys() & new.keys()) - edit.named - set(site_ids):
        assert new[key] == old[key].moved(*offsets.get(key, (0, 0))), key


def check_dragged_vm(edit: Edit) -> None:
    if edit.kind == "drag_vm":
        moved_ids = {vm.id for vm in edit.after.design.vms if vm.node != edit.before.design.vm(vm.id).node}
        assert moved_ids <= edit.named


def check_notice(edit: Edit) -> None:
    """What came, went or changed its node unasked is in the notice, by its name or in the count of its kind."""
    if edit.kind == "undo":
        return
    before, after = edit.before.design, edit.after.design
    added = [after.by_id[key] for key in edit.added_ids]
    removed = [element for key, element in before.by_id.items() if key not in after.by_id]
    moved = [vm for vm in after.vms if vm.id in before.by_id and vm.node != before.vm(vm.id).node]
    asked_ids = edit.named | edit.selected
    for design, elements in ((after, added), (before, removed), (after, moved)):
        ids = {element.id for element in elements}
        parts = [element for element in elements if not (isinstance(element, ResourceGroup) and element.vm in ids)]
        for element in (part for part in parts if part.id not in asked_ids):
            count = sum(type(part) is type(element) for part in parts)
            is_counted = re.search(rf"\b{count}\s\w", edit.notice)
            assert is_counted or str(caption(design, element.id)) in edit.notice, element.id


CHECKS = [check_zoom, check_scrolling, check_places, check_dragged_vm, check_notice]


class Architect:
    """Makes random edits. Each gesture returns the ids that it names."""

    def __init__(self, window: MainWindow, controller: DocumentController, seed: int) -> None:
        self.window, self.controller, self.canvas = window, controller, window.canvas
        self.random = Random(seed)
        self.hand = Hand(window.canvas)
        self.history = [self.state().boxes]
        self.notices = []
        controller.noticed.connect(self.notices.append)
        # A click on a handle offers a menu, which this architect would only close again.
        self.canvas.insert_offered.disconnect()

    def state(self) -> State:
        design, view = self.controller.design, self.canvas.view
        return State(design, bounds.boxes(design), view.current_scale, view.seen())

    def edit(self) -> Edit:
        gestures = [self.place]
        if self._visible_ids():
            gestures += [self.place, self.place, self.drag, self.drag, self.drag, self.drag_vm, self.resize]
            gestures += [self.delete, self.rename, self.duplicate, self.connect, self.undo]
        gesture = self.random.choice(gestures)
        self.controller.select(())
        self.notices.clear()
        before = self.state()
        named = gesture()
        selected = frozenset(self.controller.selection)
        self._close_field()
        self.canvas.use_select()
        QTest.qWait(1)
        after = self.state()
        assert gesture != self.undo or after.boxes in self.history
        self.history.append(after.boxes)
        notice = str(self.notices[-1].message) if self.notices else ""
        return Edit(self.window, gesture.__name__, frozenset(named), before, after, selected, notice)

    def place(self) -> tuple[str, ...]:
        entry = self.random.choice(ENTRIES) if self.controller.design.sites[1:] else "site"
        drop(self.window, entry, self.hand.at(self._point()))
        return ()

    def drag(self) -> tuple[str, ...]:
        start = self._grip(self._chosen())
        self.hand.drag(start, self._point())
        return moved_as_one(self.controller.design, self.controller.selection)

    def drag_vm(self) -> tuple[str, ...]:
        design = self.controller.design
        vm_ids = [vm.id for vm in design.vms if self._is_within_reach(vm.id)]
        node_ids = [node.id for node in design.nodes if self._is_within_reach(node.id)]
        if not vm_ids or not node_ids:
            return ()
        self.hand.drag(self._grip(self.random.choice(vm_ids)), self._grip(self.random.choice(node_ids)))
        return self.controller.selection

    def resize(self) -> tuple[str, ...]:
        sizable_ids = [key for key in self._visible_ids() if bounds.is_sizable(self.controller.design.by_id[key])]
        if not sizable_ids:
            return ()
        key = self.random.choice(sizable_ids)
        self.controller.select((key,))
        box = self.canvas.picture.symbol_of(key).outline.bounds()
        corner = Point(box.right, box.bottom)
        if not self._area().holds(corner):
            return ()
        self.hand.hover(corner)
        if self.canvas.view.viewport().cursor().shape() is not Qt.CursorShape.SizeFDiagCursor:
            return ()
        self.hand.drag(corner, self._point())
        return (key,)

    def delete(self) -> tuple[str, ...]:
        key = self._chosen()
        self.window.actions_set.trigger("edit.delete")
        return (key,)

    def rename(self) -> tuple[str, ...]:
        key = self._chosen()
        self.window.actions_set.trigger("edit.rename")
        for field in self.canvas.findChildren(NameEditor):
            if field.isVisible():
                field.setText(self.random.choice(NAMES))
                QTest.keyClick(field, Qt.Key.Key_Return)
        return (key,) if isinstance(self.controller.design.by_id[key], Site) else ()

    def duplicate(self) -> tuple[str, ...]:
        self._chosen()
        self.window.actions_set.trigger("edit.duplicate")
        return ()

    def connect(self) -> tuple[str, ...]:
        start, end = (self._grip(self.random.choice(self._visible_ids())) for _ in range(2))
        self.window.actions_set.trigger("tool.link")
        self.hand.drag(start, end)
        return ()

    def undo(self) -> tuple[str, ...]:
        self.window.actions_set.trigger("edit.undo")
        return ()

    def _chosen(self) -> str:
        key = self.random.choice(self._visible_ids())
        self.controller.select((key,))
        return key

    def _visible_ids(self) -> list[str]:
        return [key for key in bounds.boxes(self.controller.design) if self._is_within_reach(key)]

    def _is_within_reach(self, key: str) -> bool:
        if self.canvas.picture.symbol_of(key) is None:
            return False
        grip = self._grip(key)
        return self._area().holds(grip) and self.canvas.host.element_at(grip) == key

    def _grip(self, key: str) -> Point:
        """Return a point in the heading of a symbol, clear of its handles."""
        box = self.canvas.picture.symbol_of(key).outline.bounds()
        return Point(box.x + box.width * 0.3, box.y + min(24, box.height / 2))

    def _area(self) -> Rect:
        """Return the visible area without its edges, at which a drag would scroll."""
        return self.canvas.view.seen().grown(-40 / self.canvas.view.current_scale)

    def _point(self) -> Point:
        area = self._area()
        return Point(self.random.uniform(area.x, area.right), self.random.uniform(area.y, area.bottom))

    def _close_field(self) -> None:
        """Leave the field that asks for a new element's name, or for the number of VMs."""
        field = self.window.focusWidget()
        if field is not None and self.canvas.view.isAncestorOf(field):
            QTest.keyClick(field, Qt.Key.Key_Escape)


def _project(start: str) -> Project:
    return Project(designs=(Design(id="d", label="d"),)) if start == "empty" else sample_project(start)


def sit(window: MainWindow, controller: DocumentController, seed: int) -> None:
    architect, changes = Architect(window, controller, seed), 0
    for _ in range(EDITS):
        edit = architect.edit()
        print(edit.kind, sorted(edit.named), sorted(edit.added_ids))  # noqa: T201 - shown if the test fails
        for check in CHECKS:
            check(edit)
        changes += edit.after.design != edit.before.design
    assert changes >= EDITS // 3, "the gestures must reach the design"


@pytest.mark.every_case
@pytest.mark.parametrize("start", STARTS[:2])
def test_an_edit_moves_only_what_it_names(open_window, workspace, start: str) -> None:
    sit(open_window(_project(start)), workspace.controller, seed=0)


@pytest.mark.release
@pytest.mark.parametrize("seed", range(1, 5))
@pytest.mark.parametrize("start", STARTS)
def test_nor_does_one_in_further_sittings(open_window, workspace, start: str, seed: int) -> None:
    sit(open_window(_project(start)), workspace.controller, seed)
