"""The pages about nodes: the storage that each one sees, and the installation of the service."""

from collections.abc import Iterator
from copy import replace

from designer.app.dialogs.enabler_wizard.page import EnablerPage, names
from designer.app.layouts import extend, gap, grows
from designer.app.services.context import AppContext
from designer.app.widgets.elided_label import ElidedLabel
from designer.app.widgets.fact_table import FactCell, FactRow
from designer.app.widgets.parts import section_head
from designer.base.texts import Message, msg, msg_n
from designer.base.units import MIB_PER_GIB, memory_text, rate_text
from designer.drawing.graphics.ink import Role
from designer.editing.cluster_enabler.discovery import SeenArray, SeenLun
from designer.editing.cluster_enabler.draft import EnablerDraft
from designer.model.era import ERA_FACTS
from designer.model.labels.choice_labels import name_of_choice
from designer.model.node import Node


class DiscoveryPage(EnablerPage):
    """A row for each node and array that it reaches, above the LUNs of the selected row."""

    def __init__(self, context: AppContext, draft: EnablerDraft) -> None:
        intro = msg(
            "Every server needs a path to the array at its own site. The tables show which arrays and LUNs each "
            "server sees."
        )
        super().__init__(context, draft, intro)
        self._seen: list[tuple[Node, SeenArray | None]] = []
        headings: tuple[Message, ...] = (msg("Server"), msg("Site"), msg("Array"), msg("SAN paths"), msg("LUNs"))
        self.nodes = self._table(msg("Servers"), headings, (3, 5, 7, 4, 6))
        headings = (msg("LUN"), msg("Size"), msg("Role"), msg("Access"), msg("Pair state"), msg("Other copy"))
        self.luns = self._table(msg("LUNs"), headings, (5, 3, 2, 4, 4, 4), numeric={1})
        self.caption = ElidedLabel(role="dim")
        extend(self.column, grows(self.nodes, 2), self.caption, grows(self.luns, 3))
        self.nodes.selectionModel().currentRowChanged.connect(self._show_luns)
        self.first_control = self.nodes

    def _refresh(self) -> None:
        design, current = self._draft.design, self.nodes.currentIndex().row()
        views = self._draft.discovery.nodes
        self._seen = [(design.node(view.node), seen) for view in views for seen in view.arrays or (None,)]
        self.nodes.facts.change([FactRow(tuple(self._node_cells(node, seen)), node.id) for node, seen in self._seen])
        self.nodes.selectRow(current if 0 <= current < len(self._seen) else 0)
        self._show_luns()

    def _node_cells(self, node: Node, seen: SeenArray | None) -> Iterator[FactCell]:
        design = self._draft.design
        yield self._cell(node.name, bold=True)
        yield self._cell(design.name_of(node.site))
        if seen is None:
            yield from (FactCell("–"), self._cell(msg("No path"), Role.FAILED, bold=True), FactCell("–"))
            return
        array, writable = design.array(seen.array), sum(lun.writable for lun in seen.luns)
        yield self._cell(f"{array.name} ({array.model})" if array.model else array.name)
        yield self._cell(msg("{paths} × {rate}", paths=seen.paths, rate=rate_text(seen.rate_mbit)))
        yield self._cell(msg("{seen} seen, {writable} writable", seen=len(seen.luns), writable=writable))

    def _show_luns(self) -> None:
        row = self.nodes.currentIndex().row()
        node, seen = self._seen[row] if 0 <= row < len(self._seen) else (None, None)
        caption: Message | str = "" if node is None else msg("{node} sees no storage.", node=node.name)
        rows = []
        if node is not None and seen is not None:
            array = self._draft.design.name_of(seen.array)
            caption = msg("LUNs that {node} sees on {array}", node=node.name, array=array)
            rows = [FactRow(tuple(self._lun_cells(lun, seen.array)), lun.lun) for lun in seen.luns]
        self.caption.setText(self._context.text(caption))
        self.luns.facts.change(rows)

    def _lun_cells(self, seen: SeenLun, array_id: str) -> Iterator[FactCell]:
        design = self._draft.design
        lun = design.lun(seen.lun)
        size_gib = next(copy.size_gib for copy in lun.copies if copy.array == array_id)
        yield self._cell(lun.name)
        yield replace(self._cell(memory_text(size_gib * MIB_PER_GIB)), right=True)
        yield self._cell(seen.side or "–", Role.REPLICATION, bold=True)
        yield self._cell(msg("Read/write")) if seen.writable else self._cell(msg("No write access"), Role.DIM)
        if seen.partner is None:
            yield from (self._cell(msg("Not replicated"), Role.PENDING, bold=True), FactCell("–"))
        else:
            yield from (self._cell(name_of_choice(lun.state)), self._cell(names(design, (seen.partner,))))


class InstallPage(EnablerPage):
    """What is installed already, and what finishing installs."""

    def __init__(self, context: AppContext, draft: EnablerDraft) -> None:
        intro = msg(
            "The wizard installs the Cluster Enabler service on every server and then enables it as a cluster resource."
        )
        super().__init__(context, draft, intro)
        headings: tuple[Message, ...] = (
            msg("Server"),
            msg("Site"),
            msg("Operating system"),
            msg("Product"),
            msg("State"),
        )
        self.nodes = self._table(msg("Servers"), headings, (3, 5, 7, 5, 6))
        headings = (msg("Resource"), msg("Possible owners"), msg("State"))
        self.resource = self._table(msg("Cluster resource"), headings, (8, 12, 6))
        extend(self.column, section_head(context, msg("Service on the servers")), self.nodes, gap(8))
        extend(self.column, section_head(context, msg("Cluster resource")), grows(self.resource))
        self.first_control = self.nodes

    def _refresh(self) -> None:
        design, enabler = self._draft.design, self._draft.after.cluster.enabler
        product = f"{self._context.text(name_of_choice(enabler.product))} {enabler.version}"
        had = self._draft.before.cluster.enabler
        is_same = (had.product, had.version) == (enabler.product, enabler.version)
        done = self._cell(msg("Already installed"), Role.ONLINE) if is_same else self._planned(msg("Will be replaced"))
        rows = []
        for node in design.nodes:
            texts = (design.name_of(node.site), ERA_FACTS[node.os].label, product)
            state = done if node.cluster_enabler_installed else self._planned(msg("Will be installed"))
            rows.append(FactRow((self._cell(node.name, bold=True), *map(self._cell, texts), state), node.id))
        self.nodes.facts.change(rows)
        self.nodes.setMaximumHeight(self.nodes.horizontalHeader().height() + self.nodes.verticalHeader().length() + 2)
        self.column.setStretchFactor(self.nodes, len(rows))
        is_enabled = all(node.cluster_enabler_installed for node in design.nodes)
        state = self._cell(msg("Already enabled"), Role.ONLINE) if is_enabled else self._planned(msg("Will be enabled"))
        owners = self._cell(msg_n("{n} server", "{n} servers", len(design.nodes)))
        self.resource.facts.change([FactRow((self._cell("Cluster Enabler Service", bold=True), owners, state))])

    def _planned(self, text: Message) -> FactCell:
        return self._cell(text, Role.PRIMARY, bold=True)
