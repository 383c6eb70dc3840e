"""The user's choices on the pages that are stored neither in the project nor in the preferences, such as a filter.

The workspace owns these settings and hands them to each of its windows through the context, so a change of theme or
language keeps them. A page reads them when it is built, and writes them as they change. For a plain control, one call
does both::

    context.settings.keep_text("event filter", self.filter)
"""

from collections import defaultdict
from dataclasses import dataclass, field
from functools import partial
from typing import TYPE_CHECKING, Any

from PySide6.QtGui import QAction
from PySide6.QtWidgets import QAbstractButton, QLineEdit, QStackedWidget, QTabBar, QTabWidget

if TYPE_CHECKING:
    from designer.app.services.saved_view import SavedView
    from designer.base.texts import Language
    from designer.importing.collector_file import CollectedCluster
    from designer.model.view import View
    from designer.report.profile import Profile


@dataclass
class PageSettings:
    """The settings of all pages, which outlive a window. None means that the page uses its default."""

    # Design
    canvas_views: dict[tuple[str, View], SavedView] = field(default_factory=dict)
    """The scale and position at which each view of each variant was left."""

    # Document
    profile: Profile | None = None
    document_language: Language | None = None
    """Until one is chosen, the document follows the language of the window."""
    documented_design: str | None = None
    collected: CollectedCluster | None = None
    collected_name: str = ""
    chapter: str = ""
    preview_page: int = 0
    preview_scale: float | None = None

    # Compare
    left_out_ids: frozenset[str] = frozenset()
    asked_for_ids: tuple[str, ...] = ()
    difference_sides: tuple[str, str] | None = None
    memory_loss: str | None = None

    # Simulate
    playback_speed: float = 1.0

    expanded: defaultdict[str, dict[str, bool]] = field(default_factory=lambda: defaultdict(dict))
    """For each panel, which of its folds or branches are open."""
    must_confirm_save: bool = False
    """Whether a notice reports a failed save or a missing file, which the next successful save must replace."""
    _controls: dict[str, Any] = field(default_factory=dict)

    def forget_project(self) -> None:
        """Drop the settings that refer to the content of a project, when another one is opened."""
        self.documented_design = None
        self.collected = None
        self.collected_name = ""
        self.preview_page = 0
        self.left_out_ids = frozenset()
        self.asked_for_ids = ()
        self.difference_sides = None

    def keep_text(self, name: str, line: QLineEdit) -> None:
        """Restore the field's text from the setting ``name``, and store each change there."""
        line.setText(self._controls.get(name, line.text()))
        line.textChanged.connect(partial(self._store, name))

    def keep_checked(self, name: str, switch: QAbstractButton | QAction) -> None:
        switch.setChecked(self._controls.get(name, switch.isChecked()))
        switch.toggled.connect(partial(self._store, name))

    def keep_tab(self, name: str, tabs: QTabBar | QTabWidget | QStackedWidget) -> None:
        tabs.setCurrentIndex(self._controls.get(name, tabs.currentIndex()))
        tabs.currentChanged.connect(partial(self._store, name))

    def _store(self, name: str, value: object) -> None:
        self._controls[name] = value
