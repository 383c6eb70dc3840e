"""The About dialog: description, version and third-party licences."""

import platform

from PySide6 import __version__ as pyside_version
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QPlainTextEdit, QTabWidget, QWidget

from designer import __version__
from designer.app.canvas.rendering.fonts import interface_font
from designer.app.layouts import column, grows, row
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.fact_table import FactCell, FactRow, FactTable
from designer.app.widgets.parts import PADDING, plain_area, plain_label
from designer.assets.loader import resource_bytes
from designer.base.texts import msg
from designer.drawing.graphics.ink import Face, Role

PARTS: tuple[tuple[str, str], ...] = (
    ("Python", "PSF-2.0"),
    ("Qt for Python (PySide6)", "LGPL-3.0"),
    ("pydantic", "MIT"),
    ("networkx", "BSD-3-Clause"),
    ("numpy", "BSD-3-Clause"),
    ("ReportLab", "BSD-3-Clause"),
    ("pypdfium2, PDFium", "Apache-2.0, BSD-3-Clause"),
    ("Pillow", "MIT-CMU"),
    ("Babel", "BSD-3-Clause"),
    ("IBM Plex", "OFL-1.1"),
    ("Tabler Icons", "MIT"),
)
"""Third-party components and their licences."""

_TEXTS = (("IBM Plex", "fonts/OFL-IBM-Plex.txt"), ("Tabler Icons", "icons/LICENSE-tabler.txt"))


class AboutDialog(Dialog):
    def __init__(self, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(parent, "aboutDialog", context.text(msg("About Geocluster Designer")), size=(560, 520))
        self._context = context
        picture = plain_label(context, "")
        picture.setPixmap(context.icons.pixmap("topology-star-3", Role.PRIMARY, 40))
        python = platform.python_version()
        versions = msg(
            "Version {version} · Python {python} · Qt {qt}", version=__version__, python=python, qt=pyside_version
        )
        self.version = plain_label(context, versions, role=Role.DIM)
        self.version.setTextInteractionFlags(Qt.TextInteractionFlag.TextSelectableByMouse)
        name = plain_label(context, "Geocluster Designer", points=15, face=Face.SEMIBOLD)
        head = row(picture, grows(column(name, self.version, spacing=0)), spacing=PADDING)
        text = msg(
            "Draws, checks, simulates, compares and documents two-site failover clusters. Works offline, with no "
            "account and no telemetry."
        )
        purpose = plain_label(context, text, wrap=True)
        licence = plain_label(context, msg("Free software under the MIT licence."), role=Role.DIM)
        buttons = ButtonBox(self, context)
        self.setLayout(column(head, purpose, licence, grows(self._build_tabs()), buttons, margins=16, spacing=8))

    def _build_tabs(self) -> QTabWidget:
        tabs = QTabWidget(documentMode=True)
        tabs.tabBar().setAccessibleName(self.windowTitle())
        self.parts = FactTable(self._context, "licenceTable", msg("Components"))
        self.parts.facts.show(
            [FactCell(self._context.text(msg("Built with"))), FactCell(self._context.text(msg("Licence")))],
            [FactRow((FactCell(name), FactCell(licence, Role.DIM))) for name, licence in PARTS],
        )
        self.parts.set_widths((260, 200), stretch=0)
        tabs.addTab(self.parts, self._context.text(msg("Components")))
        for name, path in _TEXTS:
            text = QPlainTextEdit(resource_bytes(path).decode("utf-8"), readOnly=True)
            text.setAccessibleName(name)
            text.setFont(interface_font(8.5, Face.MONO))
            text.setLineWrapMode(QPlainTextEdit.LineWrapMode.WidgetWidth)
            tabs.addTab(plain_area(column(text, margins=(0, 8, 0, 0), spacing=0)), name)
        return tabs
