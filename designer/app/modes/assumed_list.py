"""The list "Assumed so far", in which each input can be confirmed or changed. Compare and Requirements both show it."""

from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QFrame, QPushButton, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import LEFT, aligned, column, container, grows, row
from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING, RADIUS, UNIT, clear, link_button, plain_label, section_head
from designer.assessment.witness_question import is_witness_undecided
from designer.base.texts import Message, msg, msg_in, sentences_in
from designer.comparison.assumptions import ASSUMED_TITLE, WITNESS_QUESTION, Assumption, uses_third_site
from designer.drawing.graphics.ink import Face, Role
from designer.editing.requirements.commands import ConfirmAssumptions, SetFact
from designer.editing.requirements.table import AUTOMATIC_SITE_RECOVERY, THIRD_SITE
from designer.editing.requirements.third_site import SetThirdSite
from designer.editing.undo.macro import MacroCommand

_TITLE_POINTS, _VALUE_POINTS = 9.5, 8.75


class AssumedList(QWidget):
    """An answer reaches all variants, like any edit of a fact."""

    change_asked = Signal(str)
    """The field of the Requirements page that takes another value."""

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self._items = column(spacing=UNIT)
        self.setLayout(self._items)
        self.setObjectName("assumedList")
        self.assumptions: Sequence[Assumption] = ()

    def show_assumptions(self, assumptions: Sequence[Assumption]) -> None:
        self.assumptions = assumptions
        clear(self._items)
        listed = list(assumptions)
        if listed and is_witness_undecided(self._controller.project.designs):
            self._add(self._witness_question())
            self._items.addSpacing(UNIT)
            listed = [assumption for assumption in listed if assumption.id != THIRD_SITE]
        if listed or not assumptions:
            self._add(section_head(self._context, ASSUMED_TITLE))
        if not assumptions:
            nothing = msg("Nothing is left for the client to confirm.")
            self._add(plain_label(self._context, nothing, points=_TITLE_POINTS, role=Role.DIM, wrap=True))
        for assumption in listed:
            self._add(self._item(assumption))

    def _add(self, widget: QWidget) -> None:
        self._items.addWidget(widget)
        widget.show()

    def _item(self, assumption: Assumption) -> QWidget:
        context = self._context
        title = plain_label(context, assumption.title, points=_TITLE_POINTS, face=Face.MEDIUM, wrap=True)
        value = plain_label(context, assumption.value, points=_VALUE_POINTS, role=Role.DIM, wrap=True)
        links = []
        if assumption.can_be_confirmed:
            links.append(self._link(msg_in("an assumption", "Confirm"), assumption, "confirm"))
            links[-1].clicked.connect(partial(self._confirm, assumption))
        links.append(self._link(self._change_text(assumption), assumption, "change"))
        links[-1].clicked.connect(partial(self._change, assumption))

        lines = column(title, row(grows(value), *links, spacing=2 * UNIT), spacing=0)
        item = container(lines)
        if assumption.consequence is not None:
            first, *_ = sentences_in(assumption.consequence)
            lines.addWidget(plain_label(context, first, points=_VALUE_POINTS, role=Role.DIM, wrap=True))
            item.setToolTip(context.text(assumption.consequence))
        return item

    def _link(self, text: Message, assumption: Assumption, verb: str) -> QPushButton:
        link = link_button(self._context, text)
        link.setObjectName(f"{verb} {assumption.id}")
        link.setAccessibleDescription(self._context.text(assumption.text))
        link.setStyleSheet(f"font-size: {_VALUE_POINTS}pt; min-height: 0; padding: 0;")
        return link

    def _change_text(self, assumption: Assumption) -> Message:
        """The third site has no field. Its link gives the other answer at once, and says so."""
        if assumption.id != THIRD_SITE:
            return msg_in("an assumption", "Change…")
        return msg("There is none") if uses_third_site(self._controller.project.designs) else msg("There is one")

    def _witness_question(self) -> QFrame:
        context, box = self._context, QFrame()
        box.setObjectName("witnessQuestion")
        tint = context.ink[Role.REPLICATION_TINT]
        box.setStyleSheet(f"#witnessQuestion {{ background: #{tint}; border-radius: {RADIUS}px; }}")
        title = plain_label(context, WITNESS_QUESTION, points=_TITLE_POINTS, face=Face.SEMIBOLD, wrap=True)
        why = msg("Without such a witness, no variant recovers from a lost site automatically.")
        text = plain_label(context, why, points=_TITLE_POINTS, wrap=True)
        add = link_button(context, msg("Add a witness to all variants"), partial(self._set_third_site, exists=True))
        add.setObjectName("addWitness")
        accept = link_button(context, msg("Accept manual recovery"), self._accept_manual_recovery)
        accept.setObjectName("acceptManual")
        for answer in (add, accept):
            answer.setStyleSheet("padding-left: 0;")
        parts = (title, text, aligned(add, LEFT), aligned(accept, LEFT))
        box.setLayout(column(*parts, margins=(PADDING, UNIT), spacing=0))
        return box

    # Answers

    def _confirm(self, assumption: Assumption) -> None:
        self._controller.run(ConfirmAssumptions(self._design_id(), (assumption.id,)))

    def _change(self, assumption: Assumption) -> None:
        if assumption.id == THIRD_SITE:
            self._set_third_site(exists=not uses_third_site(self._controller.project.designs))
        else:
            self.change_asked.emit(assumption.field)

    def _set_third_site(self, *, exists: bool) -> None:
        self._controller.run(SetThirdSite(exists, self._context.wording))

    def _accept_manual_recovery(self) -> None:
        design_id = self._design_id()
        steps = (
            SetFact(design_id, AUTOMATIC_SITE_RECOVERY.id, value=False),
            ConfirmAssumptions(design_id, (THIRD_SITE,)),
        )
        self._controller.run(MacroCommand(steps, msg("Accept manual recovery")))

    def _design_id(self) -> str:
        """Return a variant to which every fact applies: one with two sites, if there is any."""
        project = self._controller.project
        designs = project.planned_designs or project.designs
        return min(designs, key=lambda design: (not design.vms, not design.is_stretched, design.is_single_site)).id
