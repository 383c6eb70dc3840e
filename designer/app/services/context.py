"""The application context passed to every widget: language, colours, icons, preferences, background tasks.

A context is immutable and belongs to one language and theme. When either changes, the window is rebuilt with a new
context around the same controller and page settings.
"""

from msgspec import Struct, field
from PySide6.QtGui import QColor, QIcon

from designer.app.runtime.background import TaskRunner
from designer.app.services.icons import IconSet
from designer.app.services.page_settings import PageSettings
from designer.app.services.preferences import Preferences
from designer.app.services.presets import PresetLibrary
from designer.assets.translations import translator
from designer.base.texts import Message, Translator
from designer.drawing.graphics.ink import DARK, LIGHT, Palette, Role
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.defaults.names import DefaultNames, default_names_in


class AppContext(Struct, frozen=True):
    """Language, theme and services of one window."""

    translator: Translator
    ink: Palette
    preferences: Preferences
    tasks: TaskRunner
    icons: IconSet
    lettering: Lettering
    """Font metrics and language for composing scenes."""
    presets: PresetLibrary = field(default_factory=PresetLibrary)
    """Built-in and user-defined hardware presets."""
    settings: PageSettings = field(default_factory=PageSettings)

    def text(self, message: Message | str) -> str:
        """Translate the message into the window's language."""
        return self.translator.render(message)

    @property
    def wording(self) -> DefaultNames:
        """Default names of new elements in the window's language."""
        return default_names_in(self.translator)

    def colour(self, role: Role) -> QColor:
        return QColor(f"#{self.ink[role]}")

    def icon(self, name: str, role: Role = Role.DIM) -> QIcon:
        return self.icons.icon(name, role)

    @property
    def is_dark(self) -> bool:
        return self.ink is DARK


def build_context(preferences: Preferences, tasks: TaskRunner, settings: PageSettings | None = None) -> AppContext:
    """Build a context for the preferred language and theme."""
    ink = DARK if preferences.is_dark else LIGHT
    chosen = translator(preferences.language)
    shelf = PresetLibrary(preferences.folder / "presets.json")
    lettering = Lettering(BundledRuler(), chosen)
    return AppContext(chosen, ink, preferences, tasks, IconSet(ink), lettering, shelf, settings or PageSettings())
