"""The form of one tier: its name, a pattern for its VMs, and its targets."""

from collections.abc import Iterator, Sequence
from contextlib import suppress

from PySide6.QtWidgets import QCheckBox, QLineEdit, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.formatting.requirement_fields import RECOVERY_FACTS, TARGET_HEADS
from designer.app.layouts import STRETCH, column, form, grid
from designer.app.modes.requirements.fact_editor import FIRST_VARIANT, FirstClickSelects
from designer.app.services.announcements import announce
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.elided_label import ElidedLabel
from designer.app.widgets.parts import plain_label, styled_label
from designer.base.errors import DesignerError
from designer.base.quantities import SECONDS
from designer.base.texts import Message, msg, msg_n
from designer.drawing.graphics.ink import Face
from designer.editing.requirements.commands import SetFact
from designer.editing.requirements.table import COVERS_SITE_LOSS
from designer.editing.requirements.tier_commands import AssignTier, SetTier, taken_text
from designer.editing.requirements.tiers import matching_vms
from designer.editing.undo.command import Command, refusal
from designer.editing.undo.macro import MacroCommand
from designer.model.design import Design
from designer.model.policy import FailureCase, allows_manual_recovery
from designer.model.requirements import TIER_NAME_LENGTH, Tier, TierTargets
from designer.model.tiers import tier_title
from designer.resilience.evaluation.name_lists import abbreviated_list


class TierDialog(Dialog):
    """``name`` is None for a new tier, and empty for the other VMs, whose targets are the design's."""

    def __init__(
        self, controller: DocumentController, context: AppContext, design: Design, name: str | None, *, parent: QWidget
    ) -> None:
        text = context.text
        super().__init__(parent, "tier", text(msg("New tier") if name is None else tier_title(name)))
        self._controller, self._context, self._design, self._old = controller, context, design, name
        self.name = QLineEdit("" if name is None else self.windowTitle(), maxLength=TIER_NAME_LENGTH)
        self.name.setEnabled(name is None)
        self.pattern = QLineEdit(placeholderText=text(msg("names or patterns, such as erp* or sql-0*")))
        self.count, self.error = ElidedLabel(role="dim"), styled_label(role="error", wrap=True)
        self.component, self.site = (_CaseFields(context, design, name, case) for case in FailureCase)
        self.buttons = ButtonBox(self, context, msg("OK"), self._submit)
        fields = form((text(msg("Name")), self.name), (text(msg("Add VMs")), self.pattern), ("", self.count))
        cases = grid((self.component, self.site), spacing=(32, 0), shares=(1, 1))
        self.setLayout(column(fields, cases, self.error, self.buttons, margins=16, spacing=10))
        self.setMinimumWidth(560)
        self.name.textEdited.connect(self._propose_pattern)
        self.pattern.textChanged.connect(self._count)
        self._count()

    def focus_column(self, place: int) -> None:
        line = (self.name, self.pattern, self.component.rto, self.site.rto)[place]
        line.selectAll()
        (line if line.isEnabled() else self.site.exempt).setFocus()

    def _propose_pattern(self, name: str) -> None:
        if not self.pattern.isModified():
            pattern = f"*{name.strip()}*"
            self.pattern.setText(pattern if len(name.strip()) > 2 and matching_vms(self._design, pattern) else "")

    def _count(self) -> None:
        pattern = self.pattern.text().strip()
        vms = (
            matching_vms(self._design, pattern) if pattern else [vm for vm in self._design.vms if vm.tier == self._old]
        )
        names = abbreviated_list(tuple(vm.name for vm in vms))
        line: Message | str = pattern and msg("No VM matches “{pattern}”.", pattern=pattern)
        if vms and pattern:
            line = msg_n("{n} VM matches: {names}", "{n} VMs match: {names}", len(vms), names=names)
        elif vms:
            line = msg("So far: {names}", names=names)
        self.count.setText(self._context.text(line))

    def _commands(self) -> Iterator[Command]:
        design, is_exempt = self._design, self.site.exempt.isChecked()
        name = " ".join(self.name.text().split()) if self._old is None else self._old
        if self._old is None and ((taken := design.cluster.requirements.tier_named(name)) or not name):
            self.focus_column(0)
            raise refusal("value-refused", taken_text(taken) if taken else msg("Give the tier a name."))
        if not self._controller.project.designs:
            yield FIRST_VARIANT
        if name:
            tier = Tier(name=name, component=self.component.own(), site=self.site.own(), from_backup=is_exempt)
            yield SetTier(design.id, tier)
        else:
            yield from self.component.changed_facts(design)
            yield from self.site.changed_facts(design)
            if is_exempt == COVERS_SITE_LOSS.read(design)[""]:
                yield SetFact(design.id, COVERS_SITE_LOSS.id, not is_exempt)
        if self.pattern.text().strip():
            yield AssignTier(design.id, self.pattern.text(), name)

    def _submit(self) -> None:
        label = msg("Set the tier {name}", name=self.name.text())
        try:
            self._controller.attempt(MacroCommand(tuple(self._commands()), label))
        except DesignerError as error:
            self.error.setText(self._context.text(error.message))
            announce(self, self.error.text())
        else:
            self.accept()


class _CaseFields(QWidget):
    """The targets for one case. A tier shows the design's until one of them is edited."""

    def __init__(self, context: AppContext, design: Design, name: str | None, case: FailureCase) -> None:
        super().__init__()
        text, is_site, is_tier = context.text, case is FailureCase.SITE, name is None or bool(name)
        self._words, self.facts = context.translator, RECOVERY_FACTS[case]
        self._shown: dict[QLineEdit, str] = {}
        self.rto, self.rpo = (QLineEdit(placeholderText=text(msg("not set"))) for _ in range(2))
        self.automatic = QCheckBox(text(msg("Recovery must be automatic")))
        self.follows = QCheckBox(text(msg("Use the targets of VMs without a tier")))
        self.exempt = QCheckBox(text(msg("A restore from backup is enough") if is_tier else msg("No target")))
        head = plain_label(context, TARGET_HEADS[is_site], face=Face.SEMIBOLD)
        times = form((text(msg("RTO")), self.rto), (text(msg("RPO")), self.rpo))
        self.setLayout(column(head, times, self.automatic, self.follows, self.exempt, STRETCH, spacing=8))
        self.follows.setVisible(is_tier)
        self.exempt.setVisible(is_site)
        for field, fact in zip((self.rto, self.rpo, self.automatic), self.facts, strict=True):
            field.installEventFilter(FirstClickSelects(field))
            field.setAccessibleName(text(fact.title))
            self.exempt.toggled.connect(field.setDisabled)
        if is_tier:
            self.exempt.toggled.connect(self._clear_or_follow)
            self.follows.clicked.connect(lambda: self.exempt.setChecked(False))
        for edited in (self.rto.textEdited, self.rpo.textEdited, self.automatic.clicked):
            edited.connect(lambda: self.follows.setChecked(False))
        self.rto.textEdited.connect(self._follow_rto)
        tier, usual = design.cluster.requirements.tier_by_name.get(name or ""), design.cluster.recovery_targets(case)
        own = (tier.site if is_site else tier.component) if tier else None
        followed = usual.rto_s, usual.rpo_s, usual.is_automatic
        self.follows.toggled.connect(lambda is_on: self._show(followed) if is_on else None)
        self._show((own.rto_s, own.rpo_s, own.is_automatic) if own else [it.read(design)[""] for it in self.facts])
        self._is_tick_deliberate = own is not None and own.is_automatic and allows_manual_recovery(own.rto_s)
        self.follows.setChecked(is_tier and own is None)
        is_exempt = bool(tier and tier.from_backup) if is_tier else not design.cluster.targets.covers_site_loss
        self.exempt.setChecked(is_site and is_exempt)

    def values(self) -> tuple[int | None, int | None, bool]:
        return self._seconds(self.rto), self._seconds(self.rpo), self.automatic.isChecked()

    def changed_facts(self, design: Design) -> Iterator[SetFact]:
        """An RTO of hours withdraws the demand for automatic recovery, so a tick that is back is stated again."""
        (rto, rpo, automatic), (rto_s, rpo_s, is_automatic) = self.facts, self.values()
        is_new_rto = rto_s != rto.read(design)[""]
        if is_new_rto:
            yield SetFact(design.id, rto.id, rto_s)
        if rpo_s != rpo.read(design)[""]:
            yield SetFact(design.id, rpo.id, rpo_s)
        if is_automatic != automatic.read(design)[""] or (is_new_rto and allows_manual_recovery(rto_s)):
            yield SetFact(design.id, automatic.id, is_automatic)

    def own(self) -> TierTargets | None:
        if self.follows.isChecked() or self.exempt.isChecked():
            return None
        rto_s, rpo_s, is_automatic = self.values()
        return TierTargets(rto_s=rto_s, rpo_s=rpo_s, is_automatic=is_automatic)

    def _follow_rto(self) -> None:
        """Clear the tick when an RTO of hours is typed. Once the user has set it again, it stays."""
        if self._is_tick_deliberate:
            return
        with suppress(ValueError, OverflowError):  # OK reports what is no time
            if allows_manual_recovery(self._parsed(self.rto)):
                self.automatic.setChecked(False)

    def _clear_or_follow(self) -> None:
        self.follows.setChecked(not self.exempt.isChecked())
        if self.exempt.isChecked():
            self._show((None, None, False))

    def _show(self, values: Sequence[int | None]) -> None:
        for line, time_s in zip((self.rto, self.rpo), values, strict=False):
            line.setText("" if time_s is None else SECONDS.shown(time_s, self._words))
            self._shown[line] = line.text()
        self.automatic.setChecked(bool(values[2]))

    def _parsed(self, line: QLineEdit) -> int | None:
        typed = line.text().strip()
        if not typed:
            return None
        seconds = SECONDS.parse(typed, self._words.language, over=self._shown.get(line, ""))
        return TierTargets(rto_s=int(seconds)).rto_s

    def _seconds(self, line: QLineEdit) -> int | None:
        try:
            return self._parsed(line)
        except ValueError, OverflowError:
            line.setFocus()
            line.selectAll()
            raise refusal(
                "value-refused", msg("Enter a time of up to a year, such as 0, 15\u00a0min or 4\u00a0h.")
            ) from None
