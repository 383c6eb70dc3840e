"""The window's style: controls that stand side by side are of one height."""

import pytest
from PySide6.QtWidgets import QComboBox, QDoubleSpinBox, QLineEdit, QPushButton, QSpinBox, QTimeEdit, QWidget

from designer.app.widgets.parts import ROW
from designer.app.window.workspace import Workspace


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("kind", [QLineEdit, QComboBox, QSpinBox, QDoubleSpinBox, QTimeEdit, QPushButton])
def test_every_control_is_as_high_as_a_row(workspace: Workspace, kind: type[QWidget]) -> None:
    control = kind()
    control.ensurePolished()

    assert control.sizeHint().height() == ROW
