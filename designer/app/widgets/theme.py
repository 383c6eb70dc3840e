"""The application theme: a QPalette and a style sheet on top of Fusion, both generated from colour roles.

Metrics in pixels: rows 26, toolbar 44, tabs 32, status bar 26, padding 12, corner radius 6.
"""

import atexit
from functools import cache
from pathlib import Path
from string import Template

from PySide6.QtCore import QTemporaryDir
from PySide6.QtGui import QColor, QPalette
from PySide6.QtWidgets import QApplication, QWidget

from designer.app.canvas.rendering.fonts import interface_font
from designer.assets.loader import resource_bytes
from designer.drawing.graphics.ink import DARK, Palette, Role

TOOL_BAR, TABS = 44, 32
WINDOW_POINTS = 10.0

_IMAGES = {
    "chevron-down": ("chevron-down", Role.DIM),
    "chevron-up": ("chevron-up", Role.DIM),
    "chevron-right": ("chevron-right", Role.DIM),
    "check": ("check", Role.ON_SOLID),
    "menu-check": ("check", Role.PRIMARY),
    "x": ("x", Role.DIM),
}
"""Maps each image name in the style sheet to its source icon and colour."""


def apply_theme(application: QApplication, ink: Palette) -> None:
    """Set the application's palette, and its style sheet only once: replacing that restyles every hidden window too."""
    if application.palette() != (palette := widget_palette(ink)):
        application.setPalette(palette)
    if not application.styleSheet():
        application.setStyleSheet(style_sheet(ink, _icon_files(ink)))
        # Last, because the first style sheet restores the platform's own fonts for menus, item views and headers.
        application.setFont(interface_font(WINDOW_POINTS))


def style_window(application: QApplication, window: QWidget, ink: Palette) -> None:
    """Override the application's style sheet in a window of another theme."""
    sheet = style_sheet(ink, _icon_files(ink))
    if application.styleSheet() != sheet:
        window.setStyleSheet(sheet)


def style_apart(window: QWidget, ink: Palette) -> None:
    """Give a window these colours, whatever the theme of the application and of its parent."""
    window.setPalette(widget_palette(ink))
    window.setStyleSheet(style_sheet(ink, _icon_files(ink)))


def _icon_files(ink: Palette) -> dict[str, str]:
    """Write the recoloured icons to files, since a style sheet refers to images by path."""
    paths = {}
    for name, (icon, role) in _IMAGES.items():
        path = _icon_folder() / f"{name}-{ink.name}.svg"
        if not path.exists():
            source = resource_bytes(f"icons/{icon}.svg").decode()
            path.write_text(source.replace("currentColor", f"#{ink[role]}"), encoding="utf-8")
        paths[name] = path.as_posix()
    return paths


@cache
def _icon_folder() -> Path:
    """Return a temporary folder that lasts until exit, because the style sheet outlives every window."""
    folder = QTemporaryDir()
    atexit.register(folder.remove)
    return Path(folder.path())


def widget_palette(ink: Palette) -> QPalette:
    """Return the QPalette for whatever the style sheet does not cover."""
    kinds = {
        QPalette.ColorRole.Window: Role.PANEL,
        QPalette.ColorRole.WindowText: Role.TEXT,
        QPalette.ColorRole.Base: Role.PANEL,
        QPalette.ColorRole.AlternateBase: Role.BACKGROUND,
        QPalette.ColorRole.Text: Role.TEXT,
        QPalette.ColorRole.Button: Role.PANEL,
        QPalette.ColorRole.ButtonText: Role.TEXT,
        QPalette.ColorRole.BrightText: Role.ON_SOLID,
        QPalette.ColorRole.Highlight: Role.PRIMARY,
        QPalette.ColorRole.HighlightedText: Role.ON_SOLID,
        QPalette.ColorRole.ToolTipBase: Role.PANEL,
        QPalette.ColorRole.ToolTipText: Role.TEXT,
        QPalette.ColorRole.PlaceholderText: Role.FAINT,
        QPalette.ColorRole.Link: Role.PRIMARY,
        QPalette.ColorRole.LinkVisited: Role.PRIMARY,
        QPalette.ColorRole.Accent: Role.PRIMARY,
        QPalette.ColorRole.Light: Role.PANEL,
        QPalette.ColorRole.Midlight: Role.LINE,
        QPalette.ColorRole.Mid: Role.LINE,
        QPalette.ColorRole.Dark: Role.LINE,
    }
    palette = QPalette()
    for kind, role in kinds.items():
        palette.setColor(kind, QColor(f"#{ink[role]}"))
    faded = QColor(f"#{ink[Role.FAINT]}")
    for kind in (QPalette.ColorRole.Text, QPalette.ColorRole.WindowText, QPalette.ColorRole.ButtonText):
        palette.setColor(QPalette.ColorGroup.Disabled, kind, faded)
    return palette


def mixed(ink: Palette, first: Role, second: Role, share: float) -> str:
    """Blend two roles into ``#rrggbb``; ``share`` is the weight of the first."""
    mix = [round(255 * (a * share + b * (1 - share))) for a, b in zip(ink.rgb(first), ink.rgb(second), strict=True)]
    return "#" + "".join(f"{part:02x}" for part in mix)


def style_sheet(ink: Palette, pictures: dict[str, str]) -> str:
    """Return the application's style sheet; ``pictures`` maps icon names to files."""
    values = {role.name.lower(): f"#{ink[role]}" for role in Role}
    values |= {name.replace("-", "_"): path for name, path in pictures.items()}
    values["hover"] = mixed(ink, Role.TEXT, Role.PANEL, 0.07)
    values["pressed"] = mixed(ink, Role.TEXT, Role.PANEL, 0.13)
    values["off"] = mixed(ink, Role.TEXT, Role.PANEL, 0.42)
    values["field"] = f"#{ink[Role.CANVAS]}" if ink is not DARK else f"#{ink[Role.BACKGROUND]}"
    values["field_line"] = mixed(ink, Role.TEXT, Role.LINE, 0.08)
    values["solid_hover"] = mixed(ink, Role.PRIMARY, Role.TEXT, 0.86)
    return Template(resource_bytes("style/window.qss").decode()).substitute(values)
