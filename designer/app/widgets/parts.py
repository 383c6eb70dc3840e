"""Building blocks of the pages: panels, headings, labels, buttons, empty states and their shared style."""

from collections.abc import Callable

from PySide6.QtCore import QSize, Qt, SignalInstance
from PySide6.QtGui import QAction, QFont
from PySide6.QtWidgets import (
    QAbstractSpinBox,
    QFrame,
    QLabel,
    QLayout,
    QLineEdit,
    QProgressBar,
    QPushButton,
    QSizePolicy,
    QToolButton,
    QWidget,
)

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.layouts import STRETCH, column, container, row
from designer.app.services.context import AppContext
from designer.base.texts import Message, msg
from designer.drawing.graphics.ink import Face, Role

UNIT = 4
PADDING = 12
RADIUS = 6
ROW = 26
ICON = 18

type Slot = Callable[..., object] | SignalInstance


class Panel(QFrame):
    """A bordered area of the panel colour with a column of content."""

    def __init__(self, *, padding: int = PADDING) -> None:
        super().__init__()
        self.setObjectName("card")
        self.column = column(margins=padding, spacing=2 * UNIT)
        self.setLayout(self.column)


class EmptyState(QWidget):
    """Placeholder for an area with nothing to show: icon, title, text and buttons."""

    def __init__(self, context: AppContext, icon: str, title: Message, text: Message | None = None) -> None:
        super().__init__()
        picture = QLabel(pixmap=context.icons.pixmap(icon, Role.FAINT, 32))
        self.title = plain_label(context, title, points=11.0, face=Face.SEMIBOLD, wrap=True)
        self.text = plain_label(context, text or "", role=Role.DIM, wrap=True)
        self.buttons = row(spacing=2 * UNIT)
        parts = (picture, self.title, self.text, self.buttons)
        for part in parts:
            part.setAlignment(Qt.AlignmentFlag.AlignCenter)
        self.setLayout(column(STRETCH, *parts, STRETCH, margins=PADDING, spacing=2 * UNIT))
        self.text.setVisible(text is not None)

    def set_text(self, context: AppContext, title: Message, text: Message | None) -> None:
        """Replace the title and the text."""
        self.title.setText(context.text(title))
        show_or_hide(self.text, context.text(text or ""))


def page_style(context: AppContext) -> str:
    """Return the style sheet that a page adds to the window's."""
    c = {role: f"#{context.ink[role]}" for role in Role}
    return f"""
#modePage, #modePage QScrollArea#onGround {{ background: {c[Role.BACKGROUND]}; }}
#plainArea {{ background: {c[Role.PANEL]}; }}
QScrollArea > QWidget > QWidget#scrolled {{ background: transparent; }}
QToolButton[kind="play"] {{ background: {c[Role.PRIMARY]}; border-radius: 8px; }}
QToolButton[kind="play"]:disabled {{ background: {c[Role.TRACK]}; }}
QToolButton[kind="play"]:focus {{ border-color: {c[Role.TEXT]}; }}
QPushButton[kind="chip"] {{ padding: 3px 10px; min-height: 16px; color: {c[Role.DIM]}; font-weight: 600; }}
QPushButton[kind="chip"]:checked {{ background: {c[Role.PRIMARY_TINT]}; color: {c[Role.PRIMARY]};
  border-color: {c[Role.PRIMARY]}; }}
QTabWidget > QTabBar::tab {{ font-size: 9.5pt; }}
"""


def plain_label(
    context: AppContext,
    text: Message | str,
    *,
    points: float = 10.0,
    face: Face = Face.REGULAR,
    role: Role = Role.TEXT,
    wrap: bool = False,
) -> QLabel:
    """Create a plain-text label in the bundled font and the role's colour."""
    shown = QLabel(context.text(text), wordWrap=wrap)
    shown.setTextFormat(Qt.TextFormat.PlainText)
    shown.setFont(interface_font(points, face))
    shown.setStyleSheet(f"color: #{context.ink[role]};")
    if wrap:
        shown.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.MinimumExpanding)
    return shown


def hint_label(context: AppContext, text: Message | str = "", role: Role = Role.DIM) -> QLabel:
    """Create a wrapping label in small print."""
    return plain_label(context, text, points=9.0, role=role, wrap=True)


def compact_label(context: AppContext, role: Role = Role.TEXT) -> QLabel:
    """Create an empty wrapping label that leaves spare height to its neighbours."""
    label = plain_label(context, "", role=role, wrap=True)
    label.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Preferred)
    return label


def show_or_hide(widget: QLabel | QPushButton, text: str) -> None:
    """Set the text, and hide the widget if it is empty."""
    widget.setText(text)
    widget.setVisible(bool(text))


def restyle(widget: QWidget, name: str, value: object) -> None:
    """Set a property by which the style sheet selects, and apply the sheet again."""
    widget.setProperty(name, value)
    if widget.testAttribute(Qt.WidgetAttribute.WA_WState_Polished):  # otherwise Qt applies it before the first show
        widget.style().unpolish(widget)
        widget.style().polish(widget)


def styled_label(text: str = "", *, role: str = "", wrap: bool = False) -> QLabel:
    """Create a label that the style sheet formats by its role, such as "dim", "title" or "error"."""
    label = QLabel(text, wordWrap=wrap)
    label.setProperty("role", role)
    return label


def label_for(field: QWidget, label: QLabel) -> QLabel:
    """Make the label the field's buddy and accessible name, and return it."""
    label.setBuddy(field)
    field.setAccessibleName(label.text())
    return label


def named[Widget: QWidget](widget: Widget, object_name: str, accessible_name: str) -> Widget:
    widget.setObjectName(object_name)
    widget.setAccessibleName(accessible_name)
    return widget


class Scrolled(QWidget):
    """Content of a scroll area, as high as its wrapped text needs at the current width.

    Without this, the layout reserves the height needed at the minimum width and leaves a gap below.
    """

    def __init__(self, layout: QLayout) -> None:
        super().__init__()
        self.setObjectName("scrolled")
        self.setLayout(layout)

    def minimumSizeHint(self) -> QSize:
        least, layout, room = super().minimumSizeHint(), self.layout(), self.parentWidget()
        if layout is None or room is None or not layout.hasHeightForWidth():
            return least
        width = min(room.width(), self.maximumWidth())
        return QSize(least.width(), layout.heightForWidth(max(width, least.width())))


def section_head(context: AppContext, text: Message) -> QLabel:
    """Create a section heading in small, faint capitals."""
    head = plain_label(context, context.text(text).upper(), points=8.25, face=Face.SEMIBOLD, role=Role.FAINT)
    font = head.font()
    font.setLetterSpacing(QFont.SpacingType.PercentageSpacing, 106)
    head.setFont(font)
    head.setAccessibleName(context.text(text))
    return head


def push_button(
    context: AppContext,
    text: Message,
    slot: Slot | None = None,
    *,
    icon: str = "",
    accent: bool = False,
    tip: Message | None = None,
) -> QPushButton:
    """Create a text button; ``accent`` marks the primary action."""
    button = QPushButton(context.text(text))
    if icon:
        button.setIcon(context.icon(icon, Role.ON_SOLID if accent else Role.DIM))
        button.setIconSize(QSize(ICON, ICON))
    if accent:
        button.setProperty("kind", "primary")
    if tip is not None:
        button.setToolTip(context.text(tip))
    if slot is not None:
        button.clicked.connect(slot)
    return button


def secondary_button(
    context: AppContext, text: Message, slot: Slot | None = None, *, icon: str = "", tip: Message | None = None
) -> QPushButton:
    """Create a text button that never becomes its dialog's default button."""
    button = push_button(context, text, slot, icon=icon, tip=tip)
    button.setAutoDefault(False)
    return button


def link_button(context: AppContext, text: Message, slot: Slot | None = None) -> QPushButton:
    """Create a button that looks like a link."""
    button = push_button(context, text, slot)
    button.setProperty("kind", "link")
    button.setCursor(Qt.CursorShape.PointingHandCursor)
    return button


def icon_button(context: AppContext, icon: str, tip: Message, slot: Slot | None = None) -> QToolButton:
    """Create a button without text, whose tooltip is also its accessible name."""
    button = QToolButton()
    button.setIcon(context.icon(icon))
    button.setToolTip(context.text(tip))
    button.setAccessibleName(button.toolTip())
    if slot is not None:
        button.clicked.connect(slot)
    return button


def filter_field(context: AppContext, name: Message, placeholder: Message | None = None) -> QLineEdit:
    """Create a field with a clear button and this accessible name."""
    field = QLineEdit(placeholderText=context.text(placeholder or msg("Filter…")), clearButtonEnabled=True)
    field.setAccessibleName(context.text(name))
    return field


def busy_bar() -> QProgressBar:
    """Create a short progress bar for work of unknown length."""
    bar = QProgressBar(textVisible=False)
    bar.setRange(0, 0)
    bar.setFixedWidth(96)
    return bar


def pad_spin_box(field: QAbstractSpinBox) -> None:
    """Give a spin box the same text margin as other fields; style sheets cannot set it."""
    field.lineEdit().setTextMargins(UNIT, 0, 0, 0)


def tool_button(action: QAction, *, accent: bool = False) -> QToolButton:
    """Create an icon button for the action."""
    button = QToolButton()
    button.setDefaultAction(action)
    button.setIconSize(QSize(ICON, ICON))
    button.setFixedSize(36 if accent else 30, 30)
    if accent:
        button.setProperty("kind", "play")
    button.setAccessibleName(action.text())
    return button


def separator(context: AppContext, *, vertical: bool = False) -> QFrame:
    line = QFrame()
    line.setStyleSheet(f"background: #{context.ink[Role.LINE]}; border: 0;")
    if vertical:
        line.setFixedWidth(1)
    else:
        line.setFixedHeight(1)
    return line


def plain_area(layout: QLayout) -> QWidget:
    """Wrap a layout in a borderless area of the panel colour."""
    area = container(layout, "plainArea")
    area.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
    return area


def clear(layout: QLayout) -> None:
    """Remove and delete everything in a layout, recursively."""
    while (item := layout.takeAt(0)) is not None:
        widget = item.widget()
        inner = item.layout()
        if widget is not None:
            widget.hide()
            widget.setParent(None)
            widget.deleteLater()
        elif inner is not None:
            clear(inner)
