"""A node's memory load after the other site fails: allocation bar, memory pressure and VMs that cannot start."""

from functools import partial

from msgspec import Struct
from PySide6.QtCore import QRectF, Qt
from PySide6.QtGui import QPainter, QPaintEvent
from PySide6.QtWidgets import QSizePolicy, QWidget

from designer.analysis.figures.site_loss import carried_after_loss, lost_site
from designer.analysis.figures.survivors import not_counted_text
from designer.app.document.document_controller import CheckResult, DocumentController
from designer.app.layouts import column
from designer.app.runtime.background import JobOutcome
from designer.app.services.context import AppContext
from designer.app.widgets.parts import section_head, styled_label
from designer.base.texts import Message, msg, msg_n
from designer.base.units import memory_text, percent_text
from designer.drawing.graphics.ink import Role
from designer.model.design import Design
from designer.model.labels.role_texts import has_only_vms, role_counts
from designer.model.node import Node
from designer.resilience.cluster.admission import Share
from designer.resilience.evaluation.name_lists import abbreviated_list, named

_SHADES = (Role.PRIMARY, Role.SECONDARY, Role.THIRD)
_CHANNEL = "after-loss"


class _NodeLoad(Struct, frozen=True):
    shares: tuple[Share, ...]
    available_mib: int
    sentences: tuple[Message, ...]


class AfterLoss(QWidget):
    """Shows the node's share of the VMs after the other site fails."""

    def __init__(
        self, controller: DocumentController, context: AppContext, node_id: str, parent: QWidget | None = None
    ) -> None:
        super().__init__(parent)
        self._controller = controller
        self._context = context
        self._node_id = node_id
        self._head = section_head(context, msg("After the other site fails"))
        self._head.setWordWrap(True)  # a site's long name must not widen the inspector
        self._bar = _Bar(context)
        self._text = styled_label(role="dim", wrap=True)
        self._text.setStyleSheet("font-size: 9pt;")
        self.setLayout(column(self._head, self._bar, self._text, margins=(0, 8, 0, 0), spacing=5))
        controller.findings_changed.connect(self._on_findings_changed)
        self.refresh()

    def show_node(self, node_id: str) -> None:
        """Switch to another node; an empty id clears the widget."""
        if node_id != self._node_id:
            self._node_id = node_id
            self._context.tasks.forget(_CHANNEL)
            # Reserve the height for the next text, or the form shrinks, grows again and jumps when scrolled.
            self._text.setMinimumHeight(self._text.height() if self._text.text() else self._text.minimumHeight())
            self._text.clear()
            self._bar.show_shares((), 0)
            self.refresh()

    def refresh(self) -> None:
        """Recompute in the background; with hundreds of VMs it is too slow for the UI thread."""
        design = self._controller.design
        node = design.find(self._node_id) if design is not None else None
        if design is None or not isinstance(node, Node):
            return
        lost = lost_site(design, node)
        if lost is None:
            self.hide()
            return
        self.show()
        head = msg("After {site} fails", site=design.name_of(lost))
        self._head.setText(self._context.text(head).upper())
        if not self._controller.judgement.is_stale:  # otherwise it would delay the diagram and the findings
            self._context.tasks.submit(_CHANNEL, partial(_node_load, design, node, lost), self._show, automatic=True)

    def _on_findings_changed(self, judgement: CheckResult) -> None:
        """Refresh once the findings are current; they are recomputed after every relevant edit."""
        if not judgement.is_stale:
            self.refresh()

    def _show(self, outcome: JobOutcome[_NodeLoad]) -> None:
        if (carried := outcome.value) is not None:
            self._bar.show_shares(carried.shares, carried.available_mib)
            self._text.setText(" ".join(self._context.text(sentence) for sentence in carried.sentences))
            self._text.setMinimumHeight(0)


def _node_load(design: Design, node: Node, lost: str) -> _NodeLoad:
    shares, waiting = carried_after_loss(design, node, lost)
    lines = *sentences(design, node, shares, waiting), not_counted_text(design, lost)
    return _NodeLoad(shares, node.available_mib, tuple(filter(None, lines)))


def sentences(design: Design, node: Node, shares: tuple[Share, ...], waiting: tuple[str, ...]) -> tuple[Message, ...]:
    """Describe the load: VM count, memory, VMs under pressure and VMs that cannot start."""
    target_mib = sum(share.target_mib + design.vm(share.vm).memory.overhead_mib for share in shares)
    memory = {"available": memory_text(node.available_mib), "required": memory_text(target_mib)}
    if has_only_vms(design):
        load = msg_n(
            "{n} VM runs here; memory: {required} required, {available} available.",
            "{n} VMs run here; memory: {required} required, {available} available.",
            len(shares),
            **memory,
        )
    else:
        roles = role_counts(design.vm(share.vm) for share in shares)
        load = msg("Running here: {roles}; memory: {required} required, {available} available.", roles=roles, **memory)
    messages = [load]
    squeezed = tuple(
        msg("{vm} at {pressure}", vm=design.name_of(share.vm), pressure=percent_text(share.pressure_percent))
        for share in sorted(shares, key=lambda share: -share.pressure_percent)
        if share.pressure_percent > 100
    )
    if squeezed:
        messages.append(msg("Under memory pressure: {vms}.", vms=abbreviated_list(squeezed)))
    if waiting:
        messages.append(msg("Cannot be placed: {vms}.", vms=named(design, waiting)))
    return tuple(messages)


class _Bar(QWidget):
    """A stacked bar of the VMs' assigned memory."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._shares: tuple[Share, ...] = ()
        self._available = 1
        self.setFixedHeight(14)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)

    def show_shares(self, shares: tuple[Share, ...], available_mib: int) -> None:
        self._shares, self._available = shares, max(1, available_mib)
        self.update()

    def paintEvent(self, event: QPaintEvent) -> None:
        whole = max(self._available, sum(share.assigned_mib for share in self._shares))
        with QPainter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setPen(Qt.PenStyle.NoPen)
            painter.setBrush(self._context.colour(Role.TRACK))
            painter.drawRoundedRect(QRectF(self.rect()), 3, 3)
            left = 0.0
            for index, share in enumerate(self._shares):
                width = self.width() * share.assigned_mib / whole
                shade = self._context.colour(_SHADES[index % len(_SHADES)])
                shade.setAlpha(255 if index // len(_SHADES) % 2 == 0 else 150)
                painter.fillRect(QRectF(left, 0, max(1.0, width - 1), self.height()), shade)
                left += width
