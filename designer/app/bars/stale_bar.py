"""The bar above every page while a variant holds automatic values that are out of date (docs/sizing.md).

Such a variant comes from a file or a stored version, and returns with Undo. Finding it means generating it, so that is
done in the background, and only for variants of which the last edit does not already know the answer.
"""

from functools import partial

from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QFrame

from designer.app.document.document_controller import DocumentController
from designer.app.document.live_checks import OPENED_MS
from designer.app.layouts import grows, row
from designer.app.runtime.background import JobOutcome
from designer.app.services.announcements import announce
from designer.app.services.context import AppContext
from designer.app.widgets.parts import UNIT, push_button, styled_label
from designer.app.widgets.theme import mixed
from designer.base.texts import msg, msg_in
from designer.drawing.graphics.ink import Role
from designer.model.design import Design
from designer.model.project import Project
lazy from designer.editing.requirements.out_of_date import has_stale_values
lazy from designer.editing.revision.following import has_same_inputs
lazy from designer.editing.revision.regenerate import KeepValues, Regenerate

_CHANNEL = "stale-values"


class StaleBar(QFrame):
    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self._checked: dict[str, Design] = {}
        """Each variant as it was when it was last found to be stale or not."""
        self._stale_ids: set[str] = set()

        self.text = styled_label(wrap=True)
        self.update_button = push_button(context, msg_in("action", "Update"), self._update_values)
        self.keep_button = push_button(context, msg("Keep previous sizes"), self._keep_values)
        buttons = self.update_button, self.keep_button
        self.setLayout(row(grows(self.text), *buttons, margins=(3 * UNIT, UNIT), spacing=2 * UNIT))
        self.setStyleSheet(f"StaleBar {{ background: {mixed(context.ink, Role.PENDING, Role.PANEL, 0.15)}; }}")

        self._delay = QTimer(self, singleShot=True, interval=OPENED_MS)
        self._delay.timeout.connect(self.check_now)
        controller.document_opened.connect(self._restart)
        controller.document_changed.connect(self._follow)
        self._restart()

    def check_now(self) -> None:
        self._delay.stop()
        project = self._controller.project
        due = [design for design in project.designs if self._checked.get(design.id) is not design]
        if due:
            job = partial(_check, project, due, dict(self._checked), frozenset(self._stale_ids))
            self._context.tasks.submit(_CHANNEL, job, self._take, automatic=True)

    def _restart(self) -> None:
        self._context.tasks.forget(_CHANNEL)
        self._checked.clear()
        self._stale_ids.clear()
        self.hide()
        # Start the delay from the event loop: at startup the window is still being built.
        QTimer.singleShot(0, self, self._delay.start)

    def _follow(self) -> None:
        self._context.tasks.forget(_CHANNEL)
        self._record(dict.fromkeys(self._controller.up_to_date_ids, False))
        self._delay.start()

    def _take(self, outcome: JobOutcome[dict[str, bool]]) -> None:
        self._record(outcome.value or {})

    def _record(self, is_stale_by_id: dict[str, bool]) -> None:
        for design in self._controller.project.designs:
            if design.id not in is_stale_by_id:
                continue
            self._checked[design.id] = design
            if is_stale_by_id[design.id]:
                self._stale_ids.add(design.id)
            else:
                self._stale_ids.discard(design.id)
        self._show()

    def _show(self) -> None:
        labels = tuple(self._controller.project.design(design_id).label for design_id in self._shown_ids())
        if not labels:
            self.hide()
            return
        message = msg("The automatic sizes or VM placement of {labels} are out of date.", labels=labels)
        self.text.setText(self._context.text(message))
        if self.isHidden():
            self.show()
            announce(self, self.text.text())

    def _shown_ids(self) -> tuple[str, ...]:
        return tuple(design.id for design in self._controller.project.designs if design.id in self._stale_ids)

    def _update_values(self) -> None:
        self._controller.run(Regenerate(self._shown_ids()))

    def _keep_values(self) -> None:
        self._controller.run(KeepValues(self._shown_ids()))


def _check(
    project: Project, due: list[Design], checked: dict[str, Design], stale_ids: frozenset[str]
) -> dict[str, bool]:
    """Return whether each due variant is stale. A rename or a drag leaves the earlier answer true."""
    answers = {}
    for design in due:
        if design.id in checked and has_same_inputs(checked[design.id], design):
            answers[design.id] = design.id in stale_ids
        else:
            answers[design.id] = has_stale_values(project, design.id)
    return answers
