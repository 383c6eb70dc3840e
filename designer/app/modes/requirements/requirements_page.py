"""The Requirements mode: the client's facts, and beside them whether each variant still fits."""

from collections.abc import Callable, Sequence

from PySide6.QtCore import Qt, QTimer
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QBoxLayout, QGridLayout, QVBoxLayout, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.document.site_swap import swap_sites
from designer.app.formatting import requirement_fields
from designer.app.formatting.vm_totals import vm_totals
from designer.app.layouts import LEFT, STRETCH, TOP, Part, column, container, extend, gap, grid, grows, row, scroll_area
from designer.app.modes.assumed_list import AssumedList
from designer.app.modes.requirements.backup_summary import BackupSummary
from designer.app.modes.requirements.difference_note import DifferenceNote
from designer.app.modes.requirements.fact_editor import FIRST_VARIANT, FactEditor
from designer.app.modes.requirements.fit_cards import FitCards
from designer.app.modes.requirements.owned_summary import OwnedSummary
from designer.app.modes.requirements.register_summary import RegisterSummary
from designer.app.modes.requirements.sizing_choices import SizingChoices
from designer.app.modes.requirements.tier_table import TierTable
from designer.app.modes.unequal_box import UnequalBox
from designer.app.panels.properties.fold import Fold
from designer.app.services.context import AppContext
from designer.app.widgets.elided_label import ElidedLabel
from designer.app.widgets.lazy_refresh import LazyRefresh
from designer.app.widgets.parts import (
    PADDING,
    UNIT,
    Scrolled,
    icon_button,
    link_button,
    plain_label,
    push_button,
    section_head,
    separator,
    styled_label,
)
from designer.base.lazy import cached_property
from designer.base.texts import Message, msg
from designer.comparison.assumptions import assumptions_of
from designer.drawing.graphics.ink import Face, Role
from designer.editing.requirements.differences import VMS, differences
from designer.editing.requirements.like_for_like.unequal import unequal_equipment
from designer.editing.requirements.primary_site import PRIMARY_SITE, both_sites
from designer.editing.requirements.table import (
    ACCEPTED_STORAGE,
    AUTOMATIC_SITE_RECOVERY,
    BACKUP,
    COVERS_SITE_LOSS,
    ERA,
    OWNED,
    SITE_RPO,
    SITE_RTO,
    TARGETS,
    TIER_TARGETS,
    TIERS,
)
from designer.editing.requirements.update import source_text
from designer.model.design import Design
lazy from designer.app.modes.requirements.network_table import NetworkTable

_FORM_WIDTH, _CARDS_WIDTH, _CARDS_HEIGHT = 940, 320, 150
_COLUMN_GAP = 2 * PADDING


class RequirementsPage(QWidget):
    """The fields are built once, so that an edit keeps the focus and the tab order."""

    def __init__(self, controller: DocumentController, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setStyleSheet(f"#scrolled {{ background: #{context.ink[Role.PANEL]}; }}")
        self._controller, self._context = controller, context
        self.editors = {field.name: FactEditor(controller, context, field) for field in requirement_fields.FIELDS}
        self.totals, self.source = styled_label(role="title", wrap=True), ElidedLabel(role="dim")
        self.edit_vms = push_button(context, msg("Edit VMs"))
        self.update_vms = push_button(context, msg("Update from inventory…"))
        self.import_vms = push_button(context, msg("Import…"))
        self.collector = link_button(context, msg("Hyper-V inventory script…"))
        self.vm_note, self.other_note = DifferenceNote(controller, context), DifferenceNote(controller, context)
        self.cards = FitCards(controller, context)
        self.assumed = AssumedList(controller, context)
        self.assumed.change_asked.connect(self.focus_field)
        self.tiers, self.tier_note = TierTable(controller, context), DifferenceNote(controller, context)
        self._heads = [plain_label(context, head, face=Face.SEMIBOLD) for head in requirement_fields.TARGET_HEADS]
        self._targets = self._grid(requirement_fields.TARGETS, self._heads)
        self._targets.addWidget(self.tiers.add)
        self._no_sites = styled_label(context.text(msg("Add the sites in Design, then name them here.")), role="dim")
        swap_tip = msg("Swap primary and secondary site")
        self.swap = icon_button(context, "switch-horizontal", swap_tip, self._swap_sites)
        self.swap.setFixedWidth(_COLUMN_GAP)
        self.swap.setStyleSheet("QToolButton { padding-left: 0; padding-right: 0; }")
        self.primary_note, self.owned = DifferenceNote(controller, context), OwnedSummary(controller, context)
        self.unequal = UnequalBox(controller, context)
        self.backup = BackupSummary(controller, context)
        self.sizing = SizingChoices(controller, context)
        self.registers = RegisterSummary(controller, context)
        self._network_fold = self._fold(requirement_fields.NETWORKS_TITLE, self._add_networks)
        self._rare_fold = self._fold(msg("More requirements"), self._add_rare_fields)
        self._rare_fold.build()  # a difference in one of its fields opens it
        tip = msg("Tries the accepted storage in each architecture, and shows the best variants to choose from")
        self.propose = push_button(context, msg("Propose variants…"), accent=True, tip=tip)
        self._lay_out()
        for fold in (self._network_fold, self._rare_fold):
            fold.follow()
        refresh = LazyRefresh(self)
        refresh.due.connect(self._refresh)
        for signal in (controller.document_changed, controller.design_shown):
            signal.connect(refresh.ask)
        self._refresh()  # before the page is shown, or each field that it hides would lay the page out again

    @cached_property
    def networks(self) -> NetworkTable:
        """The table of networks, which is built when its fold first opens."""
        table = NetworkTable(self._controller, self._context)
        table.show_designs(self._designs())
        return table

    def focus_field(self, name: str) -> None:
        """Go to the field of this name, or else to the table of networks."""
        if name in requirement_fields.IN_TIER_TABLE and not self.tiers.isHidden():
            self.tiers.edit("", requirement_fields.IN_TIER_TABLE[name])
            return
        if name == TIERS.id:
            self.tiers.edit(None)
            return
        others: dict[str, QWidget] = {
            PRIMARY_SITE: self.swap,
            OWNED.id: self.owned.button,
            BACKUP.id: self.backup.button,
            "registers": self.registers.button,
            **self.sizing.ticks,
        }
        widget = self.editors[name].input if name in self.editors else others.get(name)
        if widget is None:
            self._network_fold.build()
            widget = self.networks
        for fold in (self._network_fold, self._rare_fold):
            fold.open_around(widget)
        widget.setFocus(Qt.FocusReason.ShortcutFocusReason)
        self._reveal(widget)

    def _reveal(self, widget: QWidget) -> None:
        """Scroll to the widget once the page is laid out."""
        QTimer.singleShot(50, self, lambda: self._area.ensureWidgetVisible(widget, 0, widget.height()))

    def _lay_out(self) -> None:
        """The form is filled in its place, because Qt styles every field again when an ancestor gets a new parent."""
        form = column(margins=(2 * PADDING, PADDING + UNIT, 2 * PADDING, UNIT), spacing=2 * UNIT)
        self._area = scroll_area(Scrolled(form), sideways=True, framed=False)
        self._across = row(grows(self._area), spacing=0)
        self.setLayout(self._across)
        extend(form, *self._form_parts())
        cards = scroll_area(
            Scrolled(column(self.cards, self.assumed, STRETCH, margins=PADDING + UNIT, spacing=PADDING)), framed=False
        )
        foot = container(column(STRETCH, self.propose, margins=PADDING + UNIT), "scrolled")
        self._side_parts = column(grows(cards), foot, spacing=0)
        self._side = container(self._side_parts)
        self._rules = separator(self._context, vertical=True), separator(self._context)
        extend(self._across, *self._rules, self._side)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Put the cards below the form where its three columns do not fit beside them."""
        super().resizeEvent(event)
        down, across = QBoxLayout.Direction.TopToBottom, QBoxLayout.Direction.LeftToRight
        is_wide = self.width() >= _FORM_WIDTH + _CARDS_WIDTH
        self._across.setDirection(across if is_wide else down)
        self._side_parts.setDirection(down if is_wide else across)
        self._side.setMaximumSize(*(_CARDS_WIDTH, self.height()) if is_wide else (self.width(), _CARDS_HEIGHT))
        self._side.setMinimumSize(*(_CARDS_WIDTH, 0) if is_wide else (0, _CARDS_HEIGHT))
        self._rules[0].setVisible(is_wide)
        self._rules[1].setHidden(is_wide)

    def _form_parts(self) -> tuple[Part, ...]:
        return (
            section_head(self._context, msg("Workload")),
            row(grows(column(self.totals, self.source, spacing=0)), self.edit_vms, self.update_vms, self.import_vms),
            row(STRETCH, self.collector),
            self.vm_note,
            self._grid(requirement_fields.WORKLOAD),
            *self._section(msg("Targets"), self.tiers, self.tier_note, self._targets, self.backup, self.registers),
            *self._section(msg("Sites"), self._no_sites, self._sites(), self.primary_note, self.sizing),
            *self._section(msg("Windows and equipment"), self._platform(), self.unequal),
            *self._section(msg("Network and names"), self._grid(requirement_fields.NAMES)),
            column(self._network_fold, self.other_note, self._rare_fold, spacing=0),
            STRETCH,
        )

    def _section(self, title: Message, *parts: Part) -> tuple[Part, ...]:
        return gap(2 * UNIT), separator(self._context), gap(UNIT), section_head(self._context, title), *parts

    def _grid(self, section: requirement_fields.Section, heads: Sequence[QWidget] = ()) -> QGridLayout:
        rows = ([self.editors[field.name] for field in fields] for fields in section)
        return grid(heads, *rows, spacing=(_COLUMN_GAP, 2 * UNIT), shares=(1, 1, 1))

    def _sites(self) -> QGridLayout:
        layout = _grid_with_gaps()
        for line, fields in enumerate(requirement_fields.SITES):
            for place, field in enumerate(fields):
                layout.addWidget(self.editors[field.name], line, 2 * place)
                if (line, place) == (0, 0):
                    layout.addWidget(self.swap, 0, 1, TOP)
        return layout

    def _platform(self) -> QGridLayout:
        layout = _grid_with_gaps()
        choices = row(self.editors[ERA.id], self.editors[ACCEPTED_STORAGE.id], STRETCH, spacing=_COLUMN_GAP)
        layout.addLayout(choices, 0, 0, 1, 5)
        layout.addLayout(self._grid(requirement_fields.ARRAYS), 1, 0, 1, 5)
        layout.addWidget(self.owned, 2, 0, 1, 5)
        return layout

    def _swap_sites(self) -> None:
        """Swap the sites that the fields show."""
        if source := self.editors[requirement_fields.SITES[0][0].name].source:
            swap_sites(self._controller, source.id)

    def _fold(self, title: Message, fill: Callable[[QVBoxLayout], None]) -> Fold:
        expanded = self._context.settings.expanded["requirements"]
        fold = Fold(self._context, title, expanded, fill, parent=None)
        fold.head.clicked.connect(lambda: self._reveal(fold))
        return fold

    def _add_networks(self, body: QVBoxLayout) -> None:
        body.addWidget(self.networks)

    def _add_rare_fields(self, body: QVBoxLayout) -> None:
        body.addLayout(self._grid(requirement_fields.RARE))

    def _designs(self) -> list[Design]:
        """Return the variants with the current one first; in a project without any, the one that an edit would add.

        Requirements are for the planned variants, so Today is among them only while it is alone.
        """
        project = self._controller.project
        designs = project.planned_designs or FIRST_VARIANT.apply(project).designs
        return sorted(designs, key=lambda design: design.id != self._controller.design_id)

    def _refresh(self) -> None:
        self.assumed.show_assumptions(assumptions_of(self._controller.project.designs))
        self.assumed.setVisible(any(design.vms for design in self._controller.project.designs))
        project = self._controller.project
        designs = self._designs()
        self._show_fields(designs)
        for fact in (SITE_RTO, SITE_RPO, AUTOMATIC_SITE_RECOVERY):
            self.editors[fact.id].setEnabled(any(design.cluster.targets.covers_site_loss for design in designs))
        with_vms = next((design for design in designs if design.vms), None)
        self.totals.setText(vm_totals(with_vms, self._context.translator))
        self.source.setText(self._context.text(source_text(project) or ""))
        self.source.setVisible(project.estate is not None)
        has_nodes = any(design.nodes for design in designs)
        self.import_vms.setHidden(has_nodes)
        for button in (self.edit_vms, self.update_vms):
            button.setVisible(has_nodes)
        self._no_sites.setHidden(any(design.sites for design in designs))
        primary = self.editors[requirement_fields.SITES[0][0].name].source
        self.swap.setVisible(primary is not None and both_sites(primary, designs) is not None)
        self.owned.show_designs([design for design in designs if not design.is_in_service])
        self.unequal.show_unequal(unequal_equipment(project.designs))
        self.backup.show_design(designs[0])
        self.sizing.show_designs([design for design in project.designs if not design.is_in_service])
        self.registers.show_project(project)
        if "networks" in vars(self):
            self.networks.show_designs(designs)
        self._network_fold.setVisible(any(design.networks for design in designs))
        self._show_differences(designs)

    def _show_fields(self, designs: Sequence[Design]) -> None:
        """With tiers, their table replaces the targets for recovery, and the other targets close up."""
        self.tiers.show_design(next((design for design in designs if design.vms), designs[0]))
        has_tiers = not self.tiers.isHidden()
        for name, editor in self.editors.items():
            editor.show_first_of(() if has_tiers and name in requirement_fields.IN_TIER_TABLE else designs)
        for head in self._heads:
            head.setHidden(has_tiers)
        for line, fields in enumerate(requirement_fields.BELOW_TIERS if has_tiers else requirement_fields.TARGETS, 1):
            for place, field in enumerate(fields):
                columns = -1 if field is fields[-1] and field.is_flag else 1  # a long label takes the free columns
                self._targets.addWidget(self.editors[field.name], line, place, 1, columns)
        self._targets.addWidget(self.tiers.add, 0 if has_tiers else len(requirement_fields.TARGETS) + 1, 0, LEFT)
        self.setTabOrder(self.tier_note if has_tiers else self.editors[COVERS_SITE_LOSS.id].input, self.tiers.add)

    def _show_differences(self, designs: Sequence[Design]) -> None:
        """Show each below its field, and those without a field below the networks."""
        rest = list(differences(self._controller.project.designs))
        for editor in self.editors.values():
            keys = {(editor.field.fact.id, key) for design in designs for key in editor.field.values(design)}
            own = [difference for difference in rest if (difference.fact, difference.key) in keys and editor.source]
            rest = [difference for difference in rest if difference not in own]
            editor.note.show_differences(own, designs)
            if own:
                self._rare_fold.open_around(editor)
        notes = {PRIMARY_SITE: self.primary_note, OWNED.id: self.owned.note, BACKUP.id: self.backup.note}
        for fact_id, note in notes.items():
            note.show_differences([difference for difference in rest if difference.fact == fact_id], designs)
            rest = [difference for difference in rest if difference.fact != fact_id]
        of_tiers = [it for it in rest if it.fact in {fact.id for fact in (*TARGETS, TIERS, *TIER_TARGETS)}]
        rest = [difference for difference in rest if difference not in of_tiers]
        self.tier_note.show_differences(of_tiers, designs)
        self.vm_note.show_differences([difference for difference in rest if difference.fact == VMS], designs)
        self.other_note.show_differences([difference for difference in rest if difference.fact != VMS], designs)


def _grid_with_gaps() -> QGridLayout:
    """The page's three columns, whose gaps are columns too. A button can stand in one, and the fields stay in line."""
    layout = grid(spacing=(0, 2 * UNIT), shares=(1, 0, 1, 0, 1))
    for place in (1, 3):
        layout.setColumnMinimumWidth(place, _COLUMN_GAP)
    return layout
