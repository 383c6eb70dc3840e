"""The connector in the network view, where it also lays cables.

From a switch to a node's port, it moves that port's cable. To the rest of the node, it cables a free or a new port. To
another switch, it makes a peer link or a route between the sites. All other lines are drawn as in any view.
"""

from designer.app.canvas.tools.connect import ConnectTool
from designer.app.canvas.tools.host import ToolHost
from designer.app.canvas.tools.wire import LinkDrag
from designer.base.texts import msg
from designer.drawing.graphics.geometry import Point
from designer.editing.commands.switches import ConnectSwitches, cable_nodes, recable
from designer.model.design import Design
from designer.model.node import Node
from designer.model.switch import Switch


class CableTool(ConnectTool):
    def __init__(self, host: ToolHost) -> None:
        super().__init__(host)
        self._pull = _CableDrag(host)


class _CableDrag(LinkDrag):
    def __init__(self, host: ToolHost) -> None:
        super().__init__(host)
        self._points: dict[str | None, Point] = {}
        """Where the line touches each of its ends, which chooses a node's port."""

    def begin(self, element_id: str, at: Point) -> bool:
        self._points = {element_id: at}
        return super().begin(element_id, at)

    def follow(self, at: Point) -> None:
        super().follow(at)
        if self._cable_ends(self.target_at(at)) is not None:
            self._host.show_hint(None)  # it would announce an arrow

    def end(self, at: Point, *, repeats: bool = False) -> bool:
        self._points[self.target_at(at)] = at
        return super().end(at, repeats=repeats)

    def connect(self, target: str, *, repeats: bool = False) -> bool:
        design, ends = self._host.design, self._cable_ends(target)
        if design is None or ends is None:
            return super().connect(target, repeats=repeats)
        switch, other = ends
        if isinstance(other, Node) and other.site != switch.site:
            self._host.show_hint(msg("Drop the cable on a switch of the server's site."))
            return False
        self.drop()
        if isinstance(other, Node):
            is_done = self._plug(design, other, switch)
        else:
            is_done = self._host.commit_new(ConnectSwitches(design.id, switch.id, other.id))
        if is_done and not repeats:
            self._host.finish_tool()
        return True

    def _cable_ends(self, target: str | None) -> tuple[Switch, Switch | Node] | None:
        """Return a switch and what is to be cabled to it; None if a line to this target is no cable."""
        design = self._host.design
        if design is None or self.source is None or target in {None, self.source}:
            return None
        ends = design.find(self.source), design.find(target or "")
        for first, second in (ends, ends[::-1]):
            if isinstance(first, Switch) and isinstance(second, Switch | Node) and second.ports:
                return first, second
        return None

    def _plug(self, design: Design, node: Node, switch: Switch) -> bool:
        """Cable all the nodes that the node's card stands for."""
        card = self._host.picture.symbol_of(node.id)
        node_ids = tuple(dict.fromkeys((node.id, *(card.members if card else ()))))
        part = self._host.part_at(self._points[node.id]) if node.id in self._points else None
        if part is not None and part.path.endswith(".switch"):
            return self._host.commit(recable(design, node_ids, part.path, switch.id))
        return self._host.commit(cable_nodes(design, node_ids, switch.id))
