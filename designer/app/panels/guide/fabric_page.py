"""A Fibre Channel switch in the right panel. It is derived, so each of its ports leads to the field that makes it."""

from html import escape

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QLabel

from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING
from designer.base.texts import Message, msg, msg_n
from designer.base.units import rate_text
from designer.drawing.clicked_part import ClickedPart, fabric_ports
from designer.drawing.graphics.ink import Role
from designer.model.design import Design
from designer.model.labels.field_labels import field_label
from designer.planning.network.fabrics import FabricSwitch


class FabricPage(QLabel):
    field_asked = Signal(str, str)
    """The element's id and the field's path."""

    def __init__(self, context: AppContext) -> None:
        super().__init__(wordWrap=True, margin=PADDING, alignment=Qt.AlignmentFlag.AlignTop)
        self._context = context
        self.setTextFormat(Qt.TextFormat.RichText)
        self.linkActivated.connect(self._follow_link)

    def show_switch(self, design: Design, switch: FabricSwitch) -> None:
        text, dim = self._escaped, f"style='color:{self._context.colour(Role.DIM).name()}'"
        used = msg_n("{used} of {n} port", "{used} of {n} ports", switch.ports, used=switch.used)
        note = msg("Its size and speed follow from what is cabled to it. Click a port to change that.")
        rows = "".join(
            f"<tr><td {dim}>{number}</td><td>{self._link(part.text, part)}</td>"
            f"<td align='right'>{text(rate_text(rate_mbit))}</td></tr>"
            for number, part, rate_mbit in fabric_ports(design, switch)
        )
        self.setText(
            f"<span style='font-size:11pt; font-weight:600'>{text(switch.name)}</span><br>"
            f"<span {dim}>{text(msg('Fibre Channel switch'))} · {text(design.name_of(switch.site))}</span>"
            f"<p>{text(used)} · {text(rate_text(switch.rate_mbit))}</p>"
            f"<table width='100%' cellpadding='3'>{rows}</table><p {dim}>{text(note)}</p>"
            f"<p>{self._link(field_label('fabrics'), ClickedPart(switch.site, 'fabrics'))}</p>"
        )

    def _escaped(self, text: Message | str) -> str:
        return escape(self._context.text(text))

    def _link(self, text: Message | str, part: ClickedPart) -> str:
        style = f"text-decoration:none; color:{self._context.colour(Role.PRIMARY).name()}"
        return f"<a style='{style}' href='{escape(part.element_id)} {part.path}'>{self._escaped(text)}</a>"

    def _follow_link(self, target: str) -> None:
        self.field_asked.emit(*target.rsplit(" ", 1))
