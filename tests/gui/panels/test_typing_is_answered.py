"""No field of the inspector and no cell of a table ignores input: it takes the value or says why not."""

from collections.abc import Iterator, Sequence
from copy import replace

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QCheckBox, QComboBox, QLabel, QLineEdit, QPushButton

from designer.app.document.document_controller import DocumentController
from designer.app.panels.fields.field_spec import EditorKind, FieldSpec
from designer.app.panels.properties.field_rows import FieldRow
from designer.app.panels.properties.inspector import Inspector
from designer.app.panels.tables.cell_model import CellModel
from designer.app.panels.tables.table_cells import Rows, shown
from designer.base.texts import Translator
from designer.model.project import Project
from designer.model.storage.catalogue import ACTIVE_ACTIVE, CHOICES
from designer.model.storage.product import StorageProduct
from designer.planning.advice import advised, todays_blueprint
from designer.planning.blueprint import build
from designer.planning.network.layouts import layout_for
from designer.planning.network.san import usual_san
from designer.planning.storage_choice import usual_choice
from tests.support.widgets import enter_text, exposed

_TEXTS = {
    "address": "10.0.10.77",
    "gateway_address": "10.0.10.254",
    "subnet": "10.77.0.0/24",
    "secondary_subnet": "10.78.0.0/24",
    "wwpns": "50:06:01:60:3b:20:11:77",
    "version": "4.0",
}


def controller_on(product: StorageProduct) -> DocumentController:
    era, secondary = product.usual_era, 0 if product.is_for_one_site else 2
    blueprint = replace(todays_blueprint(), era=era, secondary=secondary, storage=usual_choice(product, 2, 2), vms=2)
    blueprint = advised(replace(blueprint, san=usual_san(product), network=layout_for(product, era)))
    return DocumentController(Project(designs=(build(blueprint),)))


def other_text(spec: FieldSpec, shown: str, words: Translator) -> str:
    """Return what somebody might type in place of the shown text."""
    if spec.look not in {EditorKind.QUANTITY, EditorKind.COMPUTED}:
        return _TEXTS.get(spec.path.rpartition(".")[2], "Other")
    value = spec.quantity.parse(shown or spec.quantity.example)
    return spec.quantity.shown(value * 2 if value else 1, words).replace("\u00a0", " ")


def shown_in(row: FieldRow) -> object:
    if isinstance(row.editor, QComboBox):
        return row.editor.currentText()
    return row.editor.isChecked() if isinstance(row.editor, QCheckBox) else row.editor.text()


def enter_other_value(row: FieldRow, words: Translator) -> bool:
    """Type, choose or tick another value. Return False if the field offers none."""
    editor = row.editor
    if isinstance(editor, QLineEdit):
        text = other_text(row.spec, editor.text(), words)
        enter_text(editor, text)
    elif isinstance(editor, QComboBox):
        if editor.count() < 2:
            return False
        is_last = editor.currentIndex() == editor.count() - 1
        QTest.keyClick(editor, Qt.Key.Key_Up if is_last else Qt.Key.Key_Down)
    elif isinstance(editor, QPushButton):
        editor.menu().aboutToShow.emit()
        if editor.menu().isEmpty():
            return False
        editor.menu().actions()[0].trigger()
    else:
        editor.click()
    return True


def ignoring_fields(inspector: Inspector, controller: DocumentController, words: Translator) -> Iterator[str]:
    """Try each field of the selection, and yield the paths of those that neither change nor give a reason."""
    project, selection = controller.project, controller.selection
    for path in [row.spec.path for row in inspector.rows]:
        row = inspector.row(path)
        if isinstance(row.editor, QLabel):
            if not row.source.text():
                yield path
            continue
        before = shown_in(row)
        if not enter_other_value(row, words):
            continue
        # An edit can bring other fields, and so another form.
        after = next((shown_in(row) for row in inspector.rows if row.spec.path == path), None)
        is_taken = controller.project != project and after != before
        if not is_taken and row.refusal.isHidden():
            yield path
        row.discard_input()
        while controller.project is not project:
            controller.undo()
        controller.select(selection)
        inspector.refresh()


@pytest.mark.slow
@pytest.mark.parametrize("product", CHOICES, ids=lambda product: product.id)
def test_every_field_takes_a_value_or_says_why_not(qtbot, context, product):
    controller = controller_on(product)
    inspector = Inspector(controller, context)
    qtbot.addWidget(inspector)

    ignoring = []
    for selection in [(), *((element.id,) for element in controller.design.elements())]:
        controller.select(selection)
        ignoring += [(*selection, path) for path in ignoring_fields(inspector, controller, context.translator)]

    assert not ignoring, str(ignoring)


@pytest.mark.every_case
def test_a_figure_of_the_routes_takes_no_typing_and_leads_to_them(qtbot, context):
    controller = controller_on(ACTIVE_ACTIVE)
    inspector = exposed(qtbot, Inspector(controller, context))
    controller.select(("link-replication",))
    row = inspector.row("carried.rate_mbit")
    assert row.editor.focusPolicy() is Qt.FocusPolicy.NoFocus
    assert "From the routes" in row.source.text()

    qtbot.waitUntil(row.source.isVisible)
    QTest.mouseClick(row.source, Qt.MouseButton.LeftButton, pos=QPoint(10, row.source.height() // 2))
    routes = inspector.row("rate_mbit").editor
    routes.selectAll()
    QTest.keyClicks(routes, "5 Gbit/s\r")

    controller.select(("link-replication",))
    assert inspector.row("carried.rate_mbit").editor.text() == "10\u00a0Gbit/s"


def other_choice(choices: Sequence[str], shown: str) -> str | None:
    return next((choice for choice in reversed(choices) if choice != shown), None)


@pytest.mark.slow
@pytest.mark.parametrize("product", CHOICES, ids=lambda product: product.id)
def test_every_cell_takes_a_value_or_says_why_not(context, product):
    controller = controller_on(product)
    project, cells, notices = controller.project, CellModel(controller, context), []
    controller.noticed.connect(notices.append)

    ignoring = []
    for rows in Rows:
        cells.rows = rows
        cells.take(controller.design)
        for row, element in enumerate(cells.elements):
            for column, spec in enumerate(cells.columns):
                before, choices = cells.text_at(row, column), cells.choices(column, row)
                text = other_choice(choices, before) or other_text(spec, before, context.translator)
                notices.clear()
                is_accepted = cells.enter(cells.index(row, column), text, is_typed=True)
                after = shown(controller.design, controller.design.by_id[element.id], spec, context.translator)
                if not (after != before if is_accepted else notices):
                    ignoring.append((element.id, spec.path))
                while controller.project is not project:
                    controller.undo()
                cells.take(controller.design)

    assert not ignoring, str(ignoring)
