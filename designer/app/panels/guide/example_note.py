"""The explanation of an example project, at the top of the right panel."""

from PySide6.QtCore import Qt

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import aligned, extend, grows, row
from designer.app.services.context import AppContext
from designer.app.widgets.parts import UNIT, Panel, hint_label, icon_button, plain_label
from designer.base.texts import msg
from designer.drawing.graphics.ink import Face, Role


class ExampleNote(Panel):
    """Shown until the user closes it, or makes the example their own by editing its variants or saving it elsewhere."""

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__(padding=2 * UNIT)
        self._controller = controller
        self._context = context
        self.heading = plain_label(context, "", face=Face.SEMIBOLD, role=Role.PRIMARY, wrap=True)
        self.text = hint_label(context, role=Role.TEXT)
        self.close_button = icon_button(context, "x", msg("Close the explanation"), self._close)
        head = row(grows(self.heading), aligned(self.close_button, Qt.AlignmentFlag.AlignTop), spacing=UNIT)
        self.column.setSpacing(UNIT)
        extend(self.column, head, self.text)
        controller.path_changed.connect(self.follow_sample)
        controller.document_changed.connect(self.follow_sample)

    def follow_sample(self) -> None:
        sample = self._controller.sample
        is_as_shipped = sample is not None and self._controller.project.designs is sample.shipped.designs
        if sample is None or sample.about.lesson is not None or not (sample.is_explained and is_as_shipped):
            self.hide()
            return
        self.heading.setText(self._context.text(sample.about.heading))
        self.text.setText(self._context.text(sample.about.shows))
        self.show()

    def _close(self) -> None:
        if self._controller.sample is not None:
            self._controller.sample.is_explained = False
        self.hide()
