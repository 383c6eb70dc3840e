"""Run the design rules on the current variant after each change, in a background thread."""

from copy import replace
from functools import partial

from PySide6.QtCore import QObject, QTimer

from designer.analysis.finding import Finding, Severity
from designer.app.document.document_controller import CheckResult, DocumentChange, DocumentController
from designer.app.runtime.background import JobOutcome, TaskRunner
from designer.base.texts import msg
from designer.editing.unfinished import finished, missing_steps
from designer.model.design import Design
from designer.persistence.clock import local_date
lazy from designer.analysis.run import analyse

CHANNEL = "findings"
OPENED_MS = 150
"""Delay before the first check, so that it does not compete with painting a newly opened diagram."""
_MANY_VMS = 150
"""Above this many VMs the check takes long enough to be shown in the status bar."""


class LiveChecks(QObject):
    """Keeps the controller's findings up to date. Layout-only changes are not checked."""

    def __init__(self, controller: DocumentController, tasks: TaskRunner, parent: QObject | None = None) -> None:
        super().__init__(parent)
        self._controller = controller
        self._tasks = tasks
        self._delay = QTimer(self, singleShot=True)
        self._delay.timeout.connect(self.check_now)
        controller.document_changed.connect(self._follow)
        controller.design_shown.connect(self._restart)
        controller.document_opened.connect(self._restart)

    def move_to(self, tasks: TaskRunner) -> None:
        """Go on with another runner, and repeat the check that the former one may have dropped."""
        self._tasks = tasks
        if self._controller.judgement.is_stale:
            self._restart()

    def check_now(self) -> None:
        self._delay.stop()
        design = self._controller.design
        if design is None:
            self._tasks.forget(CHANNEL)
            self._controller.set_judgement(CheckResult(""))
            return
        job = partial(_run_rules, design, local_date())
        name = msg("Checking the design") if len(design.vms) > _MANY_VMS else None
        self._tasks.submit(CHANNEL, job, self._show, name=name, automatic=True)

    def _follow(self, change: DocumentChange) -> None:
        if change.alters(self._controller.design_id):
            self._delay.start(0)

    def _restart(self) -> None:
        # Start the delay from the event loop: at startup the window is still being built.
        QTimer.singleShot(0, self, partial(self._delay.start, OPENED_MS))

    def _show(self, outcome: JobOutcome[CheckResult]) -> None:
        if outcome.value is not None and outcome.value.design_id == self._controller.design_id:
            self._controller.set_judgement(outcome.value)


def _run_rules(design: Design, today: str) -> CheckResult:
    """Check the design. What its next steps will resolve is only a remark.

    A cluster may go without a witness or a mediator on purpose, so their warnings stay if nothing else is missing.
    """
    findings, missing = analyse(design, today), missing_steps(design)
    if missing:
        lasting = {(finding.rule, finding.severity) for finding in analyse(finished(design), today)}
        if all(step.is_optional for step in missing):
            lasting |= {(finding.rule, Severity.WARNING) for finding in findings}
        rated = (
            finding if (finding.rule, finding.severity) in lasting else _as_remark(finding) for finding in findings
        )
        findings = tuple(sorted(rated, key=lambda finding: finding.severity.rank))
    return CheckResult(design.id, findings, steps_left=len(missing))


def _as_remark(finding: Finding) -> Finding:
    message = msg("Until the design is complete: {finding}", finding=finding.message)
    return replace(finding, severity=Severity.INFO, message=message)
