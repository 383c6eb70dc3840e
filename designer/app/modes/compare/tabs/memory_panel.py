"""The Memory tab: memory use per node in each variant, at startup and after each node or site failure."""

from collections.abc import Sequence

from PySide6.QtCore import QSignalBlocker
from PySide6.QtWidgets import QScrollArea

from designer.analysis.figures.memory import MemoryAfter, NodeMemory
from designer.app.layouts import STRETCH, column, grows, row
from designer.app.modes.chart_view import ChartView
from designer.app.services.context import AppContext
from designer.app.widgets.choice_box import ChoiceBox, set_choices
from designer.app.widgets.parts import PADDING, Scrolled, clear, hint_label, plain_label
from designer.base.texts import Message, msg, with_label
from designer.drawing.charts.memory_bars import memory_bars
from designer.drawing.graphics.ink import Face, Role
from designer.drawing.graphics.scene import Scene
from designer.model.design import Design

_NOTHING = ""


class MemoryPanel(QScrollArea):
    """Shows the nodes of every variant to which the selected failure applies."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._variants: tuple[tuple[Design, tuple[MemoryAfter, ...]], ...] = ()
        self.setWidgetResizable(True)
        self.setAccessibleName(context.text(msg("Memory")))
        self.loss = ChoiceBox()
        self.loss.setAccessibleName(context.text(msg("Failure after which memory is shown")))
        self.loss.setToolTip(self.loss.accessibleName())
        self.loss.currentIndexChanged.connect(self._show)
        label = plain_label(context, msg("Memory after"), role=Role.DIM)
        head = row(label, grows(self.loss), margins=(PADDING, 0), spacing=8)
        self.chart = ChartView(context)
        rule = msg("Beside each bar: VM demand plus Dynamic Memory buffer, out of the server's memory for VMs.")
        note = hint_label(context, rule, role=Role.FAINT)
        note.setContentsMargins(PADDING, 0, PADDING, 0)
        self._texts = column(margins=(PADDING, 6, PADDING, 0), spacing=4)
        layout = column(head, self.chart, note, self._texts, STRETCH, margins=(0, 8, 0, PADDING), spacing=4)
        self.setWidget(Scrolled(layout))

    def show_memory(self, designs: Sequence[Design], memory: Sequence[tuple[MemoryAfter, ...]]) -> None:
        """Show these variants, keeping the selected failure or else selecting a site failure."""
        chosen = self._context.settings.memory_loss
        self._variants = tuple(zip(designs, memory, strict=True))
        losses = self._failure_titles()
        with QSignalBlocker(self.loss):
            set_choices(self.loss, self._context, losses)
            known = list(losses)
            self.loss.setCurrentIndex(known.index(chosen) if chosen in known else self._worst_case_index(known))
        self._show()

    def _failure_titles(self) -> dict[str, Message]:
        """Return the titles of all applicable failures by the failed element's id, with the healthy state first."""
        titles: dict[str, Message] = {}
        for design, figures in self._variants:
            for after in figures:
                lost = after.lost or _NOTHING
                title = msg("startup, before any failure")
                if after.lost is not None:
                    title = msg("failure of {what}", what=design.name_of(after.lost))
                titles.setdefault(lost, title)
        return titles

    def _worst_case_index(self, known: Sequence[str]) -> int:
        """Return the index of the first site failure, which is the worst case; 0 if there is none."""
        sites = {site.id for design, _ in self._variants for site in design.sites}
        return next((at for at, lost in enumerate(known) if lost in sites), 0)

    def _show(self) -> None:
        lost = self.loss.currentData()
        self._context.settings.memory_loss = lost
        variants = [(design, _after(design, figures, lost)) for design, figures in self._variants]
        bars = [bar for design, after in variants if after is not None for bar in _bars(design, after)]
        self.chart.setVisible(bool(bars))

        def build_scene(width: float, _height: float) -> Scene:
            return memory_bars(self._context.lettering, bars, width)

        description = ". ".join(f"{name}: {self._context.text(memory.reason)}" for _, name, memory in bars)
        self.chart.show_chart(build_scene, description)
        self._show_texts(variants)

    def _show_texts(self, variants: Sequence[tuple[Design, MemoryAfter | None]]) -> None:
        clear(self._texts)
        for design, after in variants:
            self._texts.addWidget(plain_label(self._context, design.label, points=9.75, face=Face.SEMIBOLD))
            if after is None:
                self._add_text(
                    msg("This failure does not apply: the variant lacks the component, or no server survives.")
                )
                continue
            self._add_text(after.reason)
            for node in after.nodes:
                self._add_text(with_label(design.name_of(node.node), node.reason))

    def _add_text(self, text: Message) -> None:
        self._texts.addWidget(plain_label(self._context, text, points=9.5, role=Role.DIM, wrap=True))


def _bars(design: Design, after: MemoryAfter) -> list[tuple[str, str, NodeMemory]]:
    """Return a bar for each surviving node, labelled with its variant."""
    return [(f"{design.id}:{node.node}", f"{design.name_of(node.node)} · {design.label}", node) for node in after.nodes]


def _after(design: Design, figures: Sequence[MemoryAfter], lost: str | None) -> MemoryAfter | None:
    """Return the memory figures after a failure; a single-node site's failure is that of its node."""
    wanted = lost or _NOTHING
    if any(site.id == wanted for site in design.sites):
        nodes = design.nodes_in(wanted)
        wanted = nodes[0].id if len(nodes) == 1 else wanted
    return next((after for after in figures if (after.lost or _NOTHING) == wanted), None)
