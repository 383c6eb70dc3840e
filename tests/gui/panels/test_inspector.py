"""The inspector shows every fact of the selection and hands each edit over as one command."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QCheckBox, QComboBox, QLabel, QLineEdit, QPushButton, QToolButton
from pytestqt.qtbot import QtBot

from designer.app.document.document_controller import DocumentController
from designer.app.panels.fields.field_table import cluster_sections, sections_of, value_at
from designer.app.panels.properties import field_rows
from designer.app.panels.properties.field_rows import MIXED
from designer.app.panels.properties.fold import Fold
from designer.app.panels.properties.inspector import Inspector
from designer.app.panels.properties.kind_choice import KindChoice
from designer.app.services.context import AppContext, build_context
from designer.editing.commands.properties import SetProperty
from designer.model.array import ConsistencyGroup
from designer.model.node import Edition
from designer.model.note import Note
from designer.model.project import Project
from designer.model.workload import MemoryKind
from designer.planning.blueprint import Blueprint, WitnessPlace
from tests.support.blueprints import built
from tests.support.surroundings import BACKUP
from tests.support.widgets import exposed, type_into
from tests.support.windows import activated

pytestmark = pytest.mark.slow

DESIGN = "two-plus-one"


def type_over(editor: QLineEdit, text: str) -> None:
    """Type in place of the editor's text, without ending the input."""
    editor.setFocus()
    editor.selectAll()
    QTest.keyClicks(editor, text)


@pytest.fixture
def controller(qapp) -> DocumentController:
    design = built(Blueprint(2, 1, WitnessPlace.THIRD))
    whole = design.evolve(
        notes=(Note(id="note-1", text="To be asked"),), consistency_groups=(ConsistencyGroup(id="cg-1", name="CG 1"),)
    )
    return DocumentController(Project(designs=(whole,)))


@pytest.fixture
def inspector(qtbot: QtBot, controller: DocumentController, context: AppContext) -> Inspector:
    controller.select(("array-p",))  # the cluster's own form takes many times as long to build
    inspector = Inspector(controller, context)
    inspector.form.findChild(Fold).head.click()  # More settings
    return activated(qtbot, inspector, 340, 900)


def line(inspector: Inspector, path: str) -> QLineEdit:
    editor = inspector.row(path).editor
    assert isinstance(editor, QLineEdit)
    return editor


def test_every_kind_of_element_shows_all_its_fields(inspector: Inspector, controller: DocumentController) -> None:
    design = controller.design
    for element in design.elements():
        controller.select((element.id,))

        wanted = [spec.path for section in sections_of(design, element) for spec in section.fields]
        assert sorted(row.spec.path for row in inspector.rows) == sorted(wanted)
        assert wanted


def test_the_usual_settings_come_first_and_the_rest_on_request(inspector, controller) -> None:
    controller.select(("p1",))
    more = inspector.form.findChild(Fold).head
    assert more.text() == "More settings"
    assert line(inspector, "votes").isVisible()

    more.click()

    shown = [row.spec.path for row in inspector.rows if row.isVisible()]
    assert shown == ["name", "site", "os", "owned", "memory_mib", "available", "sockets", "cores_per_socket"]


@pytest.mark.parametrize("language", ["en", "cs"])
def test_no_label_or_choice_is_cut_in_the_narrow_panel(controller, preferences, tasks, qtbot, language) -> None:
    preferences.language = language
    inspector = exposed(qtbot, Inspector(controller, build_context(preferences, tasks)), 272, 600)
    for selection in [(), *{type(element): (element.id,) for element in controller.design.elements()}.values()]:
        controller.select(selection)
        rows = inspector.rows
        for fold in inspector.form.findChildren(Fold):
            fold.head.setChecked(True)
        qtbot.wait(10)

        assert inspector.form.widget().width() <= inspector.form.viewport().width(), selection
        for row in rows:
            editor = row.editor
            if isinstance(editor, QCheckBox):
                assert editor.sizeHint().width() <= editor.width(), editor.text()
            elif isinstance(editor, QComboBox):
                assert editor.fontMetrics().horizontalAdvance(editor.currentText()) + 32 <= editor.width(), (
                    row.spec.path
                )


def test_with_nothing_selected_the_settings_of_the_cluster_show(
    inspector: Inspector, controller: DocumentController
) -> None:
    controller.select(())

    wanted = [spec.path for section in cluster_sections(controller.design) for spec in section.fields]

    assert sorted(row.spec.path for row in inspector.rows) == sorted(wanted)
    assert line(inspector, "timings.vm_boot_ms").text() == "1\u00a0min"


def test_memory_is_typed_with_or_without_a_unit(inspector: Inspector, controller: DocumentController) -> None:
    mib = {"64 GiB": 65_536, "98304 MiB": 98_304, "0,5 TiB": 524_288, "128": 131_072, "1 024 MiB": 1024}
    controller.select(("s1",))

    for typed, expected in mib.items():
        type_into(line(inspector, "memory_mib"), typed)

        assert controller.design.node("s1").memory_mib == expected, typed


def test_what_makes_no_sense_is_refused_under_the_field_and_changes_nothing(
    inspector: Inspector, controller: DocumentController
) -> None:
    controller.select(("s1",))
    before = controller.project

    type_into(line(inspector, "memory_mib"), "much")

    row = inspector.row("memory_mib")
    assert controller.project is before
    assert "64\u00a0GiB" in row.refusal.text()
    assert row.editor.property("refused") is True


def test_what_the_model_refuses_is_said_under_the_field_and_aloud(
    inspector: Inspector, controller: DocumentController, monkeypatch: pytest.MonkeyPatch
) -> None:
    said: list[str] = []
    monkeypatch.setattr(field_rows, "announce", lambda _speaker, text: said.append(text))
    controller.select(("s1",))

    type_into(line(inspector, "votes"), "7")

    assert controller.design.node("s1").votes == 1
    assert said == [inspector.row("votes").refusal.text()]


def test_escape_goes_back_to_the_value_before_and_leaves_no_step(
    inspector: Inspector, controller: DocumentController, qtbot: QtBot
) -> None:
    controller.select(("s1",))
    editor = line(inspector, "name")
    type_over(editor, "HV-B1")
    qtbot.waitUntil(lambda: controller.design.node("s1").name == "HV-B1")

    QTest.keyClick(editor, Qt.Key.Key_Escape)

    assert editor.text() == "S1"
    assert controller.design.node("s1").name == "S1"
    assert controller.history_state().undo is None


def test_typing_in_one_field_is_one_step(inspector: Inspector, controller: DocumentController, qtbot: QtBot) -> None:
    controller.select(("s1",))
    editor = line(inspector, "name")
    type_over(editor, "HV")
    qtbot.waitUntil(lambda: controller.design.node("s1").name == "HV")
    QTest.keyClicks(editor, "-B1")
    QTest.keyClick(editor, Qt.Key.Key_Return)

    assert controller.design.node("s1").name == "HV-B1"
    assert len(controller.session._history.done) == 1


def test_several_elements_show_a_dash_and_take_a_value_together(
    inspector: Inspector, controller: DocumentController
) -> None:
    controller.select(("s1",))
    type_into(line(inspector, "memory_mib"), "64 GiB")
    controller.select(("p1", "s1"))
    assert line(inspector, "memory_mib").text() == MIXED

    type_into(line(inspector, "memory_mib"), "128 GiB")

    design = controller.design
    assert {design.node(one).memory_mib for one in ("p1", "s1")} == {131_072}
    controller.undo()
    assert controller.design.node("s1").memory_mib == 65_536


@pytest.mark.parametrize(
    "path",
    [
        "site",
        "memory_mib",
        "reserve_mib",
        "available",
        "cpu_family",
        "edition",
        "processor_compatibility",
    ],
)
def test_different_values_show_as_mixed_in_every_kind_of_field(
    inspector: Inspector, controller: DocumentController, path: str
) -> None:
    design = controller.design
    other = design.node("s1").evolve(
        memory_mib=1 << 20, cpu_family="Xeon", edition=Edition.DATACENTER, processor_compatibility=True
    )
    other = other.evolve(set_values=())  # the size of P1 is set
    nodes = tuple(other if node.id == "s1" else node for node in design.nodes)
    controller.adopt(Project(designs=(design.evolve(nodes=nodes),)), None)

    controller.select(("p1", "s1"))

    row = inspector.row(path)
    assert row.origin == "mixed"
    match row.editor:
        case QLineEdit() | QLabel() as field:
            assert field.text() == MIXED
        case QComboBox() as box:
            assert (box.currentText(), box.placeholderText()) == ("", MIXED)
        case QCheckBox() as box:
            assert box.checkState() is Qt.CheckState.PartiallyChecked


def test_a_value_computed_alike_for_all_is_shown(inspector: Inspector, controller: DocumentController) -> None:
    controller.select(("p1", "p2"))

    assert inspector.row("reserve_mib").origin == "computed"
    assert line(inspector, "reserve_mib").text() not in {"", MIXED}


def test_the_origin_says_typed_default_or_computed(inspector: Inspector, controller: DocumentController) -> None:
    controller.select(("s1",))
    assert inspector.row("hbas").origin == "default"
    assert inspector.row("reserve_mib").origin == "computed"

    type_into(line(inspector, "hbas"), "4")

    assert inspector.row("hbas").origin == "entered"


def test_undo_shows_the_former_value(inspector: Inspector, controller: DocumentController) -> None:
    controller.select(("s1",))
    type_into(line(inspector, "memory_mib"), "64 GiB")

    controller.undo()

    assert line(inspector, "memory_mib").text() == "96\u00a0GiB"


def test_values_are_read_by_their_path(controller: DocumentController) -> None:
    design = controller.design

    assert value_at(design.node("p1"), "nics.1.rate_mbit") == 1000
    assert value_at(design.vm("vm-01"), "memory.startup_mib") == 4096


def test_escape_takes_back_what_was_refused(inspector: Inspector, controller: DocumentController) -> None:
    controller.select(("p1",))
    before = line(inspector, "memory_mib").text()
    type_into(line(inspector, "memory_mib"), "abc")
    assert inspector.row("memory_mib").refusal.isVisible()

    QTest.keyClick(line(inspector, "memory_mib"), Qt.Key.Key_Escape)

    assert line(inspector, "memory_mib").text() == before
    assert not inspector.row("memory_mib").refusal.isVisible()


@pytest.mark.every_case
@pytest.mark.parametrize(("path", "typed"), [("name", " "), ("fabrics", "999"), ("fabrics", "many")])
def test_what_was_refused_is_forgotten_when_the_document_changes_elsewhere(
    inspector: Inspector, controller: DocumentController, path: str, typed: str
) -> None:
    controller.run(SetProperty(DESIGN, "site-p", "place", "Praha"))
    controller.select(("site-p",))
    shown = value_at(controller.design.site("site-p"), path)
    type_into(line(inspector, path), typed)
    row = inspector.row(path)
    assert row.refusal.isVisible()

    controller.undo()

    assert row.editor.hasFocus()
    assert not row.refusal.isVisible()
    assert row.editor.property("refused") is False
    assert value_at(controller.design.site("site-p"), path) == shown


def test_a_refused_choice_is_forgotten_when_the_document_changes_elsewhere(
    inspector: Inspector, controller: DocumentController
) -> None:
    controller.run(SetProperty(DESIGN, "lun-01", "r2", None))
    controller.run(SetProperty(DESIGN, "lun-01", "domino", True))
    controller.select(("lun-01",))
    row = inspector.row("writable")
    row.editor.setFocus()
    QTest.keyClick(row.editor, Qt.Key.Key_End)  # the other array, which has no copy any more
    assert row.refusal.isVisible()

    controller.undo()

    assert not row.refusal.isVisible()
    assert row.editor.currentData() is None


@pytest.mark.qt_log_ignore("This plugin does not support", extend=True)
def test_several_values_that_were_refused_are_forgotten_too(
    inspector: Inspector, controller: DocumentController
) -> None:
    controller.run(SetProperty(DESIGN, "net-heartbeat", "subnet", "10.0.0.0/24"))
    controller.select(("net-heartbeat",))
    row = inspector.row("roles")
    menu = row.editor.menu()
    menu.popup(row.editor.pos())
    menu.setActiveAction(next(action for action in menu.actions() if action.isChecked()))
    QTest.keyClick(menu, Qt.Key.Key_Return)
    assert row.refusal.isVisible()

    controller.undo()

    assert not row.refusal.isVisible()


def test_a_refused_text_taken_back_by_hand_is_refused_no_more(
    inspector: Inspector, controller: DocumentController, qtbot: QtBot
) -> None:
    controller.select(("s1",))
    editor, row = line(inspector, "votes"), inspector.row("votes")
    type_over(editor, "7")
    qtbot.waitUntil(row.refusal.isVisible)

    QTest.keyClick(editor, Qt.Key.Key_Z, Qt.KeyboardModifier.ControlModifier)

    qtbot.waitUntil(lambda: not row.refusal.isVisible())
    assert editor.text() == "1"


def test_limits_are_shown_in_the_unit_of_the_field(inspector: Inspector, controller: DocumentController) -> None:
    controller.select(("s1",))

    type_into(line(inspector, "memory_mib"), "99999999 TiB")

    assert "4\u00a0EiB" in inspector.row("memory_mib").refusal.text()


def test_a_section_opened_late_takes_the_keyboard_after_its_own_head(
    inspector: Inspector, controller: DocumentController
) -> None:
    """Rows are made when their section is first open; Tab must go on inside it, not behind the last section."""
    controller.select(())
    heads = [widget for widget in inspector.form.findChildren(QToolButton) if widget.property("kind") == "section"]
    shut = next(head for head in heads if not head.isChecked())

    shut.setChecked(True)

    following = shut.nextInFocusChain()
    while following.focusPolicy() is Qt.FocusPolicy.NoFocus or not following.isVisible():
        following = following.nextInFocusChain()
    own = [row.editor for row in inspector.rows if row.editor.isVisible()]
    assert any(editor is following or editor.isAncestorOf(following) for editor in own)
    assert following not in heads


def test_a_vm_with_static_memory_is_not_asked_about_dynamic_memory(
    inspector: Inspector, controller: DocumentController
) -> None:
    controller.select(("vm-01",))
    static = {row.spec.path for row in inspector.rows}

    controller.run(SetProperty(DESIGN, "vm-01", "memory.kind", MemoryKind.DYNAMIC))

    assert {row.spec.path for row in inspector.rows} - static >= {"memory.maximum_mib", "memory.buffer_percent"}


@pytest.mark.parametrize("chosen", [("vm-01",), ("vm-01", "vm-02")])
def test_a_choice_that_brings_more_fields_leaves_the_keyboard_in_its_field(inspector, controller, chosen) -> None:
    controller.select(chosen)
    inspector.resize(340, 300)
    inspector.row("memory.kind").editor.setFocus()
    inspector.form.verticalScrollBar().setValue(120)

    QTest.keyClick(inspector.row("memory.kind").editor, Qt.Key.Key_Down)

    assert inspector.row("memory.kind").editor.hasFocus()
    assert inspector.form.verticalScrollBar().value() == 120
    QTest.keyClick(inspector.row("memory.kind").editor, Qt.Key.Key_Tab)
    assert line(inspector, "memory.minimum_mib").hasFocus()


def test_what_is_half_typed_for_one_element_is_not_given_to_the_next(
    inspector: Inspector, controller: DocumentController
) -> None:
    controller.select(("p1",))
    editor = line(inspector, "name")
    type_over(editor, "Half")

    controller.select(("s1",))
    QTest.keyClick(line(inspector, "name"), Qt.Key.Key_Return)

    design = controller.design
    assert line(inspector, "name").text() == "S1"
    assert (design.node("p1").name, design.node("s1").name) == ("P1", "S1")


@pytest.mark.every_case
@pytest.mark.parametrize(("first", "path"), [("p1", "name"), ("note-1", "text")])
def test_what_is_half_typed_is_not_given_to_another_kind_either(inspector, controller, first, path) -> None:
    before = controller.project
    controller.select((first,))
    row = inspector.row(path)
    row.editor.setFocus()
    QTest.keyClicks(row.editor, "Half")

    controller.select(("array-p",))

    assert controller.project is before
    assert row.refusal.isHidden()
    assert inspector.form.hasFocus()


def test_a_kind_comes_back_at_the_top_with_the_facts_of_now(inspector, controller) -> None:
    inspector.resize(340, 200)
    controller.select(("array-p",))
    inspector.form.verticalScrollBar().setValue(80)
    controller.select(("p1",))
    controller.run(SetProperty(DESIGN, "array-s", "name", "Brno"))
    inspector.resize(400, 200)

    controller.select(("array-s",))

    assert inspector.form.verticalScrollBar().value() == 0
    assert inspector.form.width() == 400
    assert line(inspector, "name").text() == "Brno"


def test_a_section_shut_for_one_kind_is_shut_for_one_seen_before(inspector, controller) -> None:
    controller.select(("p1",))
    controller.select(("array-p",))
    next(
        widget
        for widget in inspector.form.findChildren(QToolButton)
        if widget.text() == "Capacity" and widget.isVisible()
    ).click()

    controller.select(("p1",))

    assert not line(inspector, "threads_per_core").isVisible()


def test_other_elements_of_a_kind_are_named_as_they_are_called_now(inspector, controller) -> None:
    controller.select(("p1", "p2"))
    controller.select(("p1", "s1"))

    controller.run(SetProperty(DESIGN, "s1", "name", "Brno"))

    assert inspector.form.findChild(QLabel, "names-of-selected").text() == "P1 and Brno"


def test_the_field_that_gets_the_keyboard_is_scrolled_into_sight(inspector, controller) -> None:
    inspector.resize(340, 200)
    controller.select(("p1",))
    inspector.form.verticalScrollBar().setValue(500)

    inspector.focus_default()

    assert not line(inspector, "name").visibleRegion().isEmpty()


def test_tab_comes_to_the_link_under_the_heading_first(inspector, controller, qapp) -> None:
    for vm in ("vm-01", "vm-02"):
        controller.select((vm,))
    qapp.processEvents()
    inspector.form.setFocus()

    QTest.keyClick(inspector.form, Qt.Key.Key_Tab)

    assert qapp.focusWidget().objectName() == "way:group-02"


def test_a_box_that_was_mixed_is_painted_as_checked_for_those_that_agree(inspector, controller, qtbot) -> None:
    controller.run(SetProperty(DESIGN, "group-01", "cluster_enabler_resource", False))
    controller.select(("group-01", "group-02"))
    box = inspector.row("cluster_enabler_resource").editor

    def on_screen() -> object:
        qtbot.wait(1)
        whole = QApplication.primaryScreen().grabWindow(inspector.winId()).toImage()
        return whole.copy(box.rect().translated(box.mapTo(inspector, box.rect().topLeft())))

    qtbot.wait(20)
    mixed = on_screen()
    controller.select(("group-03", "group-02"))

    qtbot.waitUntil(lambda: on_screen() != mixed)


def test_forms_do_not_pile_up(inspector, controller, qtbot) -> None:
    for one in controller.design.by_id:
        controller.select((one, "site-p"))

    qtbot.waitUntil(lambda: len(inspector.findChildren(type(inspector.form))) <= 12)


def test_the_way_to_the_group_is_that_of_the_vm_shown(inspector: Inspector, controller: DocumentController) -> None:
    for vm in ("vm-01", "vm-02"):
        controller.select((vm,))
        way = inspector.form.findChild(QPushButton, f"way:group-{vm.removeprefix('vm-')}")
        assert way is not None

    QTest.mouseClick(way, Qt.MouseButton.LeftButton)

    assert controller.selection == ("group-02",)


def test_nothing_flashes_on_the_screen_while_the_selection_changes(
    inspector: Inspector, controller: DocumentController, shown_windows: list[str]
) -> None:
    for one in ("p1", "array-p", "vm-01", "site-p", "lun-01"):
        controller.select((one,))

    assert shown_windows == []


def test_sites_of_different_roles_are_sites(inspector, controller) -> None:
    controller.select(("site-p", "site-s", "p1"))

    assert [button.text() for button in inspector.form.findChild(KindChoice).buttons] == ["2 sites", "1 server"]


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("chosen", "head", "names"),
    [(("p1", "s1"), "2 servers", "P1 and S1"), (("p1", "array-p"), "2 elements", "P1 and Array P")],
)
def test_several_elements_are_counted_by_their_kind_and_named(inspector, controller, chosen, head, names) -> None:
    controller.select(chosen)

    labels = inspector.form.findChildren(QLabel)
    assert any(f">{head}<" in label.text() for label in labels)
    assert names in [label.text() for label in labels]


def test_a_mixed_selection_is_narrowed_to_one_kind(inspector, controller, qtbot) -> None:
    controller.select(("p1", "vm-01", "p2"))
    choice = inspector.form.findChild(KindChoice)
    assert [button.text() for button in choice.buttons] == ["2 servers", "1 virtual machine"]

    qtbot.mouseClick(choice.buttons[0], Qt.MouseButton.LeftButton)

    assert controller.selection == ("p1", "p2")
    assert inspector.row("memory_mib") is not None


def test_a_time_that_nobody_has_typed_is_called_assumed(inspector: Inspector, controller: DocumentController) -> None:
    controller.select(())
    assert inspector.row("timings.vm_boot_ms").origin == "assumed"


@pytest.mark.every_case
@pytest.mark.qt_log_ignore("This plugin does not support", extend=True)  # the offscreen platform
@pytest.mark.parametrize("path", ["price.once", "price.yearly"])
def test_a_monthly_price_of_a_box_becomes_its_cost_per_year(inspector, controller, path):
    controller.adopt(Project(designs=(controller.design.evolve(boxes=(BACKUP,)),)), None)
    controller.select((BACKUP.id,))
    editor = line(inspector, path)
    type_into(editor, "900", Qt.Key.Key_End)
    editor.commit_pending()

    QTest.keyClicks(editor, "/month\r")

    assert [line(inspector, f"price.{name}").text() for name in ("once", "yearly")] == ["9,000", "10,800"]
    assert "10,800 a year" in inspector.row(path).reading.text()
