"""The MTBF / MTTR dialog: edit component reliability data and the assumptions of the availability model."""

from collections.abc import Callable, Sequence

from msgspec import Struct
from PySide6.QtWidgets import QMenu, QWidget

from designer.analysis.availability.logic.components import wire
from designer.analysis.availability.texts import ASSUMED, PARTS, common_cause_meaning, plausibility_warnings
from designer.app import layouts
from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, grows
from designer.app.modes.compare.parts.figure_table import HOURS, SHARE, FigureRow, FigureTable
from designer.app.services.context import AppContext
from designer.app.widgets.draft_dialog import DraftDialog
from designer.app.widgets.parts import hint_label, plain_label, secondary_button, section_head, show_or_hide
from designer.assets.reliability import reliability
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg
from designer.drawing.graphics.ink import Role
from designer.editing.commands.reliability import ResetAssumption, ResetPartFigures, SetAssumption, SetPartFigures
from designer.editing.undo.command import Command
from designer.model.labels.field_labels import field_error_of
from designer.model.project_data.reliability import AssumedFigure, AssumptionKind, PartFigures, PartKind

_ASSUMED_HEIGHT = 214


class _PartRow(Struct, frozen=True):
    figures: PartFigures
    element: str | None


def show_reliability(controller: DocumentController, context: AppContext, window: QWidget) -> None:
    """Open the MTBF / MTTR dialog."""
    ReliabilityDialog(controller, context, window).open_once()


class ReliabilityDialog(DraftDialog):
    """Tables of the figures and the assumptions. Entered values can be reset to the catalogue's."""

    def __init__(self, controller: DocumentController, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(controller, context, parent, msg("MTBF / MTTR"))
        self.setObjectName("reliability")
        self.resize(1240, 690)
        self._rows: tuple[_PartRow, ...] = ()
        self._assumed: tuple[AssumedFigure, ...] = ()
        low, usual, high = msg("low"), msg("typical"), msg("high")
        self.parts = FigureTable(
            context,
            "partFigures",
            (msg("Component"), msg("MTBF: low"), usual, high, msg("MTTR: low"), usual, high),
        )
        self.parts.setAccessibleName(context.text(msg("MTBF and MTTR in hours, by component type")))
        self.assumed = FigureTable(context, "assumedFigures", (msg("Assumption"), low, usual, high))
        self.assumed.setAccessibleName(context.text(msg("Assumptions of the availability model")))
        self.assumed.setFixedHeight(_ASSUMED_HEIGHT)
        self.message_label = plain_label(context, "", role=Role.FAILED, wrap=True)
        self.message_label.hide()
        self.doubts = plain_label(context, "", role=Role.PENDING, wrap=True)
        self._build()
        self._connect()
        self.draft.document_changed.connect(self.refresh)
        self.refresh()

    def refresh(self) -> None:
        project = self.draft.project
        known = reliability(project.reliability)
        rows = [_PartRow(known.of(kind), None) for kind in PARTS]
        for element, figures in known.own:
            at = max(number for number, row in enumerate(rows) if row.figures.kind is figures.kind)
            rows.insert(at + 1, _PartRow(figures, element))
        self._rows, self._assumed = tuple(rows), known.assumptions
        self.parts.show_lines([self._part_line(row) for row in rows])
        self.assumed.show_lines([_assumed_line(assumption) for assumption in known.assumptions])
        doubts = plausibility_warnings(known, reliability())
        show_or_hide(self.doubts, "\n".join(self._context.text(text) for text in doubts))
        self._show_buttons()

    def _select_row(self, kind: PartKind, element: str) -> None:
        """Select the row of the element's own figures, or the row of its kind if it has none."""
        for number, row in enumerate(self._rows):
            if row.figures.kind is kind and row.element in {None, element}:
                self.parts.setCurrentCell(number, 2)

    # Building

    def _build(self) -> None:
        tip = msg("Sets different values for one server, site or link than for the others of its type")
        self.own = secondary_button(self._context, msg("Override for an element"), tip=tip)
        self.own.setMenu(QMenu(self.own))
        tip = msg("Discards the values entered in the selected row")
        self.reset, self.reset_assumed = (
            secondary_button(self._context, msg("Reset to catalogue"), icon="arrow-back-up", tip=tip) for _ in range(2)
        )
        hint = msg(
            "Type to replace a value; the units h, min, d and a (years) are accepted. Changing a typical value scales "
            "low and high in proportion. Entered values apply to all variants."
        )
        parts = (grows(self.parts), layouts.row(self.own, self.reset, STRETCH))
        assumptions = (section_head(self._context, msg("Assumptions")), self.assumed, self.message_label, self.doubts)
        notes = (hint_label(self._context, note, role=Role.FAINT) for note in (common_cause_meaning(), hint))
        foot = layouts.row(self.reset_assumed, STRETCH, self.buttons)
        self.setLayout(layouts.column(*parts, *assumptions, *notes, foot, margins=(16, 12), spacing=8))

    def _connect(self) -> None:
        self.parts.value_typed.connect(self._on_hours_entered)
        self.parts.grade_chosen.connect(lambda row, grade: self._change_part(row, grade=grade))
        self.parts.source_typed.connect(lambda row, source: self._change_part(row, source=source))
        self.assumed.value_typed.connect(self._on_assumption_entered)
        self.assumed.grade_chosen.connect(lambda row, grade: self._change_assumed(row, grade=grade))
        self.assumed.source_typed.connect(lambda row, source: self._change_assumed(row, source=source))
        for table in (self.parts, self.assumed):
            table.unreadable.connect(self._show_error)
            table.currentCellChanged.connect(self._show_buttons)
        self.own.menu().aboutToShow.connect(self._fill_override_menu)
        self.reset.clicked.connect(self._reset)
        self.reset_assumed.clicked.connect(self._reset_assumed)

    # Display

    def _part_line(self, row: _PartRow) -> FigureRow:
        figures, title = row.figures, PARTS[row.figures.kind]
        if row.element is not None:
            title = msg("{part}, {element}", part=title, element=self._name(row.element))
        hours = (figures.mttf_h, figures.mttr_h)
        values = tuple(value for spread in hours for value in (spread.low, spread.base, spread.high))
        return FigureRow(title, values, HOURS, figures.grade, figures.source, figures.is_typed)

    def _name(self, element: str) -> str:
        designs = self.draft.project.designs
        return next((design.name_of(element) for design in designs if element in design.by_id), element)

    def _show_buttons(self) -> None:
        row, assumed = self.parts.currentRow(), self.assumed.currentRow()
        self.reset.setEnabled(0 <= row < len(self._rows) and self._rows[row].figures.is_typed)
        self.reset_assumed.setEnabled(0 <= assumed < len(self._assumed) and self._assumed[assumed].is_typed)

    def _fill_override_menu(self) -> None:
        """Fill the menu with the elements that have a component of the selected type and no override yet."""
        menu = self.own.menu()
        menu.clear()
        row = self._rows[max(0, self.parts.currentRow())]
        taken = {other.element for other in self._rows if other.figures.kind is row.figures.kind}
        for element in self._elements(row.figures.kind):
            if element not in taken:
                action = menu.addAction(self._name(element))
                action.triggered.connect(lambda _=False, element=element: self._add_override(row.figures, element))
        if menu.isEmpty():
            none = menu.addAction(self._context.text(msg("No element with this component is left to override")))
            none.setEnabled(False)

    def _elements(self, kind: PartKind) -> Sequence[str]:
        known = reliability()
        parts = (part for design in self.draft.project.designs for part in wire(design, known).parts)
        return tuple(dict.fromkeys(part.element for part in parts if part.kind is kind))

    # Editing

    def _on_hours_entered(self, row: int, place: int, value: float) -> None:
        """Apply an entered value; a typical value scales its bounds, whereas a bound changes alone."""
        figures = self._rows[row].figures
        name, at = ("mttf_h", place) if place < 3 else ("mttr_h", place - 3)
        if at == 1:
            mttf, mttr = figures.mttf_h.base, figures.mttr_h.base
            hours = (value, mttr) if name == "mttf_h" else (mttf, value)
            self._run(lambda: SetPartFigures(figures.typed(self._rows[row].element, *hours)))
            return
        spread = getattr(figures, name)
        values = [spread.low, spread.base, spread.high]
        values[at] = value
        self._change_part(row, **{name: tuple(values)})

    def _change_part(self, row: int, **changes: object) -> None:
        chosen = self._rows[row]
        figures = chosen.figures
        self._run(
            lambda: SetPartFigures(
                figures.typed(chosen.element, figures.mttf_h.base, figures.mttr_h.base).evolve(**changes)
            )
        )

    def _on_assumption_entered(self, row: int, place: int, value: float) -> None:
        figure = self._assumed[row]
        if place == 1:
            self._run(lambda: SetAssumption(figure.typed(value)))
            return
        values = [figure.value.low, figure.value.base, figure.value.high]
        values[place] = value
        self._change_assumed(row, value=tuple(values))

    def _change_assumed(self, row: int, **changes: object) -> None:
        figure = self._assumed[row]
        self._run(lambda: SetAssumption(figure.typed(figure.value.base).evolve(**changes)))

    def _add_override(self, figures: PartFigures, element: str) -> None:
        if self._run(lambda: SetPartFigures(figures.typed(element, figures.mttf_h.base, figures.mttr_h.base))):
            self._select_row(figures.kind, element)

    def _reset(self) -> None:
        row = self._rows[self.parts.currentRow()]
        self._run(lambda: ResetPartFigures(row.figures.kind, row.element))

    def _reset_assumed(self) -> None:
        kind = self._assumed[self.assumed.currentRow()].kind
        self._run(lambda: ResetAssumption(kind))

    def _run(self, make_command: Callable[[], Command]) -> bool:
        """Run one edit. If it is rejected, show the error and restore the old value."""
        try:
            self.draft.attempt(make_command(), self)
        except DesignerError as refusal:
            self._show_error(refusal.message)
            return False
        except ValueError as error:
            misfit = field_error_of(error)
            if misfit is None:
                raise
            self._show_error(msg("{field} {problem}.", field=misfit.label, problem=misfit.problem))
            return False
        self.message_label.hide()
        return True

    def _show_error(self, reason: Message) -> None:
        for table in self.findChildren(FigureTable):
            table.typing.refuse()
        self.refresh()
        self.message_label.setText(self._context.text(reason))
        self.message_label.show()


def _assumed_line(assumption: AssumedFigure) -> FigureRow:
    quantity = HOURS if assumption.kind is AssumptionKind.PATCHING else SHARE
    values = (assumption.value.low, assumption.value.base, assumption.value.high)
    return FigureRow(
        ASSUMED[assumption.kind], values, quantity, assumption.grade, assumption.source, assumption.is_typed
    )
