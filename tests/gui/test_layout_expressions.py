"""The helpers in which layouts, buttons and labels are written."""

import pytest
from PySide6.QtCore import QMargins
from PySide6.QtWidgets import QDialog, QLabel, QLineEdit, QWidget

from designer.app.layouts import STRETCH, TOP, aligned, column, container, form, gap, grid, grows, row
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.parts import push_button, secondary_button
from designer.base.texts import msg


def _box(width: int = 0, height: int = 0) -> QWidget:
    widget = QWidget()
    widget.setMinimumSize(width, height)
    return widget


def _lay_out(qtbot, layout, width: int, height: int) -> QWidget:
    holder = container(layout)
    qtbot.addWidget(holder)
    holder.resize(width, height)
    holder.show()
    return holder


def test_parts_that_grow_share_the_room_that_margins_and_gaps_leave(qtbot):
    first, second = _box(), _box()
    _holder = _lay_out(qtbot, row(grows(first), gap(20), grows(row(second), 2), margins=(10, 5), spacing=0), 340, 50)
    assert first.geometry().getRect() == (10, 5, 100, 40)
    assert second.geometry().getRect() == (130, 5, 200, 40)


def test_a_stretch_pushes_what_follows_to_the_end(qtbot):
    last = _box(30, 10)
    _holder = _lay_out(qtbot, row(STRETCH, aligned(last, TOP)), 200, 50)
    assert last.geometry().getRect() == (170, 0, 30, 10)


@pytest.mark.parametrize(("margins", "sides"), [(3, (3, 3, 3, 3)), ((1, 2), (1, 2, 1, 2)), ((1, 2, 3, 4),) * 2])
def test_margins_are_given_for_all_sides_by_direction_or_by_side(qapp, margins, sides):
    assert column(margins=margins).contentsMargins() == QMargins(*sides)


def test_the_tab_order_follows_the_expression(qtbot):
    third, second, first = QLineEdit(), QLineEdit(), QLineEdit()
    _holder = _lay_out(qtbot, column(first, row(second), third), 200, 100)
    assert (first.nextInFocusChain(), second.nextInFocusChain()) == (second, third)


def test_a_form_names_its_fields_by_their_labels(qtbot):
    field = QLineEdit()
    holder = _lay_out(qtbot, form(("Owner", field)), 200, 50)
    assert field.accessibleName() == "Owner"
    assert holder.findChild(QLabel).buddy() is field


def test_the_columns_of_a_grid_have_their_shares(qtbot):
    left, right = _box(), _box()
    _holder = _lay_out(qtbot, grid((left, right), spacing=(10, 0), shares=(1, 3)), 410, 20)
    assert (left.width(), right.x(), right.width()) == (100, 110, 300)


@pytest.mark.parametrize(
    ("action", "text", "result"),
    [(None, "Close", QDialog.DialogCode.Rejected), (msg("Record"), "Record", QDialog.DialogCode.Accepted)],
)
def test_the_main_button_of_a_button_box_ends_the_dialog(qtbot, context, action, text, result):
    dialog = Dialog()
    qtbot.addWidget(dialog)
    box = ButtonBox(dialog, context, action)
    with qtbot.waitSignal(dialog.finished) as finished:
        box.main.click()
    assert (box.main.text(), finished.args) == (text, [result])


def test_a_button_box_with_a_slot_leaves_the_dialog_open(qtbot, context):
    dialog, calls = Dialog(), []
    qtbot.addWidget(dialog)
    box = ButtonBox(dialog, context, msg("Record"), lambda: calls.append("checked"))
    with qtbot.assertNotEmitted(dialog.finished):
        box.main.click()
    assert calls == ["checked"]


def test_a_secondary_button_does_not_become_the_default(qtbot, context):
    dialog = Dialog()
    qtbot.addWidget(dialog)
    secondary, usual = secondary_button(context, msg("Add")), push_button(context, msg("Record"))
    dialog.setLayout(row(secondary, usual))
    dialog.show()
    assert (secondary.isDefault(), usual.isDefault()) == (False, True)
