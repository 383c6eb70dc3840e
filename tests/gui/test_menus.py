"""Every command is in the search and has one other place, no menu is all grey, and older settings load."""

import json
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtCore import QSettings
from PySide6.QtGui import QAction
from PySide6.QtWidgets import QAbstractButton, QApplication, QDialog, QMenu, QWidget

from designer.app.commands.actions import SPECS, key_text
from designer.app.commands.key_lists import without_conflicts
from designer.app.commands.mnemonics import read
from designer.app.document.document_controller import Mode
from designer.app.search.command_palette import matching
from designer.app.services.preferences import Preferences
from designer.app.window.workspace import Workspace
from designer.assets.translations import translator
from designer.base.texts import LANGUAGES
from designer.editing.commands.elements import AddElement
from designer.editing.commands.placement import SetWaypoints
from designer.editing.support.new_elements import ElementKind
from designer.model.design import Design
from designer.model.project import Project
from designer.model.scenario import ActionKind
from designer.persistence.key_sets import load_keys

pytestmark = pytest.mark.every_case

ON_PAGES = {
    "file.update": "mode.requirements",
    "file.collector": "mode.requirements",
    "variant.swap_sites": "mode.requirements",
    "document.registers": "mode.requirements",
    "file.price_list": "mode.compare",
    "file.quotation": "mode.compare",
    "variant.reliability": "mode.compare",
    "variant.era": "variant.new",
    "simulate.fork": "mode.simulate",
}
"""The commands that belong to one page, with the command that opens it."""


def below(menu: QWidget) -> Iterator[QAction]:
    for entry in menu.actions():
        yield entry
        if entry.menu() is not None:
            yield from below(entry.menu())


def grey_menus(menu: QMenu) -> Iterator[str]:
    """Yield the titles of the menus that can be opened from here and have nothing to choose."""
    menu.aboutToShow.emit()
    enabled = [entry for entry in menu.actions() if entry.isEnabled() and not entry.isSeparator()]
    if not enabled:
        yield menu.title()
    for submenu in filter(None, (entry.menu() for entry in enabled)):
        yield from grey_menus(submenu)


def visible_buttons(parent: QWidget) -> dict[str, QAbstractButton]:
    buttons = (found for found in parent.findChildren(QAbstractButton) if found.isVisible())
    return {title: found for found in buttons for title in (read(found.text()), found.accessibleName())}


def button(parent: QWidget, title: str) -> QAbstractButton:
    return visible_buttons(parent)[title]


@pytest.mark.parametrize("language", LANGUAGES)
def test_the_search_finds_every_command_by_its_title(window, language) -> None:
    entries = window.search.finder.entries()

    missed = []
    for spec in SPECS.values():
        in_sight = matching(translator(language).render(spec.text), entries)[:8]
        if not any(getattr(entry.run, "args", ()) == (spec.id,) for entry in in_sight):
            missed.append(spec.id)

    assert missed == []


def test_every_command_has_a_menu_entry_a_key_or_a_page(open_window, project, workspace) -> None:
    window, controller = open_window(project), workspace.controller
    controller.run(SetWaypoints(controller.design_id, "link-replication", ((400, 600),)))
    controller.run(AddElement(controller.design_id, ElementKind.BOX))
    menus = [window.menuBar(), window.menus.background_menu(), window.menus.variant_menu()]
    for element_id in ("box-1", "link-replication", "vm-01"):
        controller.select((element_id,))
        menus.append(window._popups.element_menu())

    in_menus = {entry.objectName() for menu in menus for entry in below(menu)}
    with_keys = {spec.id for spec in SPECS.values() if key_text(spec)}
    in_preferences = {name for name in SPECS if name.startswith(("view.theme_", "view.language_"))}
    on_pages = {*ON_PAGES, "simulate.ending"}

    assert in_menus & on_pages == set()
    assert set(SPECS) - in_menus - with_keys - in_preferences - on_pages == set()


@pytest.mark.parametrize("page", dict.fromkeys(ON_PAGES.values()))
def test_a_command_of_one_page_has_its_button_there(window, page) -> None:
    window.actions_set.trigger(page)
    shown = QApplication.activeModalWidget() or window.pages.currentWidget()

    buttons = visible_buttons(shown)
    for tab in (shown.cost, shown.year) if page == "mode.compare" else ():
        shown.tabs.setCurrentWidget(tab)
        QApplication.processEvents()
        buttons |= visible_buttons(shown)
    if isinstance(shown, QDialog):
        shown.reject()

    titles = {str(SPECS[action_id].text) for action_id, home in ON_PAGES.items() if home == page}
    assert {title.removesuffix("…") for title in titles} - {title.removesuffix("…") for title in buttons} == set()


def test_add_variants_leads_to_the_comparison_of_windows_versions(open_window, project) -> None:
    open_window(project).actions_set.trigger("variant.new")

    button(QApplication.activeModalWidget(), "Compare Windows versions…").click()

    assert QApplication.activeModalWidget().windowTitle() == "Another Windows version"
    QApplication.activeModalWidget().reject()


def test_requirements_saves_the_inventory_script(window) -> None:
    window.actions_set.trigger("mode.requirements")

    button(window.pages.requirements, "Hyper-V inventory script…").click()

    (dialog,) = (found for found in window.findChildren(QDialog) if found.isVisible())
    assert dialog.windowTitle() == "Save the Hyper-V inventory script"
    dialog.reject()


@pytest.mark.parametrize("is_empty", [False, True])
def test_no_menu_is_all_grey(open_window, project, workspace, *, is_empty) -> None:
    window = open_window(Project(designs=(Design(id="d", label="d"),)) if is_empty else project)

    for mode in Mode:
        workspace.set_mode(mode)
        for selection in ((), ("vm-01",), ("p1", "s1"), ("lun-01",)):
            workspace.controller.select(selection)
            grey = [title for top in window.menuBar().actions() for title in grey_menus(top.menu())]
            assert (mode, selection, grey) == (mode, selection, [])


@pytest.mark.parametrize(("selection", "moved"), [((), "vm-01"), (("vm-02",), "vm-02")])
def test_the_simulate_menu_plays_a_migration(window, workspace, selection, moved) -> None:
    workspace.controller.select(selection)

    assert window.actions_set.trigger("simulate.move")

    (result,) = workspace.controller.timeline.actions
    assert (workspace.controller.mode, result.action.kind, result.action.target) == (
        Mode.SIMULATE,
        ActionKind.MIGRATE,
        moved,
    )


def test_settings_of_1_0_0_keep_their_layout_and_shortcuts(qapp, qtbot, tasks, project, tmp_path) -> None:
    """Saved with the model's tree open, Tables 190 pixels high, and keys for three merged commands."""
    file = shutil.copy(Path(__file__).with_name("settings-1.0.0.ini"), tmp_path)
    preferences = Preferences(QSettings(file, QSettings.Format.IniFormat))
    workspace = Workspace(qapp, preferences, tasks, recovery_folder=tmp_path / "recovery")
    try:
        with qtbot.waitExposed(workspace.window):
            workspace.show()
        workspace.controller.adopt(project, None)
        window = workspace.window
        keys = {name: window.actions_set.action(name).shortcut().toString() for name in SPECS}

        assert window.panels.is_showing("left", "model")
        window.actions_set.trigger("window.bottom")
        assert window.panels.is_showing("bottom", "tables")
        qtbot.waitUntil(lambda: window.docks["bottom"].height() == 190)
        assert [keys[name] for name in ("tools.palette", "window.left", "tools.properties")] == [
            "F9",
            "Ctrl+8",
            "Ctrl+9",
        ]
        assert [keys[name] for name in ("arrange.auto", "variant.era", "file.save")] == ["Ctrl+T", "Ctrl+U", "Ctrl+S"]
    finally:
        workspace.dispose()


def test_a_shortcut_file_of_1_0_0_keeps_every_key_that_has_a_command(tmp_path) -> None:
    stored = {"edit.find": "", "arrange.auto": "Ctrl+F", "panel.model": "Ctrl+8", "view.rulers": "Ctrl+R"}
    file = tmp_path / "keys.json"
    file.write_text(json.dumps({"format": "geocluster/keys/1", "keys": stored}), encoding="utf-8")

    taken, reasons = without_conflicts(load_keys(file))

    assert taken == {"arrange.auto": "Ctrl+F", "window.left": "Ctrl+8"}
    assert [str(reason) for reason in reasons] == ["There is no action “view.rulers”."]
