"""The inspector form for one type of selection: built once and reused for any selection of that type."""

from collections.abc import Callable
from functools import partial
from html import escape
from textwrap import fill

from PySide6.QtCore import QEvent, Qt, Signal
from PySide6.QtGui import QKeyEvent, QResizeEvent
from PySide6.QtWidgets import (
    QApplication,
    QFrame,
    QLabel,
    QLineEdit,
    QPushButton,
    QScrollArea,
    QVBoxLayout,
    QWidget,
)

from designer.app.document.document_controller import DocumentController
from designer.app.formatting.descriptions import count_of, kind_of, place_of, title_of, titles_of
from designer.app.layouts import LEFT, column, container
from designer.app.panels.fields.field_spec import EditorKind, FieldSpec, SectionSpec
from designer.app.panels.fields.field_table import (
    cluster_sections,
    command_for,
    default_at,
    sections_of,
    split_usual,
    value_at,
)
from designer.app.panels.fields.product_fields import unused_fields
from designer.app.panels.fields.value_state import field_state
from designer.app.panels.properties.field_help import FieldCard, help_for, meaning_of
from designer.app.panels.properties.field_rows import LINE_CHARACTERS, ROWS, FieldRow, add_rows
from designer.app.panels.properties.fold import Fold
from designer.app.panels.properties.kind_choice import KindChoice
from designer.app.panels.properties.layout_choice import LayoutChoice
from designer.app.panels.properties.preset_bar import PresetBar
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice, NoticeSeverity
from designer.app.services.presets import Preset, is_same
from designer.app.widgets.parts import PADDING, link_button, styled_label
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg, msg_in, msg_n, sentences
from designer.drawing.graphics.ink import Role
from designer.editing.commands.network import SetReplicationCarrier
from designer.editing.commands.properties import SetProperty
from designer.editing.support.replication_carrier import with_carrier
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.infrastructure.topology.carriers import is_on_routes
from designer.model.array import Array, LunPair, ReplicationMode
from designer.model.design import Design, Element
from designer.model.link import ReplicationLink
from designer.model.mediator import Mediator
from designer.model.node import Node
from designer.model.note import Note
from designer.model.policy import ClusterSettings
from designer.model.pool import StoragePool
from designer.model.project import Project
from designer.model.site import Site, SiteRole
from designer.model.surroundings import FOLLOWS_POLICY, Arrow, ExternalBox
from designer.model.unknowns import volumes_of_unknown_mode
from designer.model.workload import ResourceGroup, VirtualMachine
lazy from designer.app.panels.properties.after_loss import AfterLoss
lazy from designer.app.panels.properties.resources_dialog import ResourcesDialog
lazy from designer.editing.revision.shared_fields import SharedFields

_MAX_NAMES = 12
"""The maximum number of selected elements listed by name."""
_LAYOUT_DEPTH = 4
"""A change of size climbs one widget with each round of layout requests: two folds, the body and the scroll area."""
_NOT_SIMULATED: dict[type, Message] = {
    ExternalBox: msg("A box is not simulated. It only goes dark when its site fails."),
    Arrow: msg("An arrow is not simulated and carries no traffic."),
}
_ASSUMED = (
    "timings.",
    "migration.",
    "replica.failover_ms",
    "replica.readdress_ms",
    "replica.move_subnet_ms",
    "dirty_mib_s",
    "hot_set_mib",
    "repair_mib_s",
)
"""Fields whose defaults are this program's assumptions, not product defaults."""


class InspectorForm(QScrollArea):
    """A form for the current selection. ``expanded`` holds the state of sections, shared by all forms."""

    presets_changed = Signal()
    roles_asked = Signal()
    storage_asked = Signal()
    adapters_asked = Signal()
    preset_name_asked = Signal(str)

    def __init__(
        self, controller: DocumentController, context: AppContext, expanded: dict[str, bool], parent: QWidget
    ) -> None:
        super().__init__(parent)
        self._controller = controller
        self._context = context
        self._expanded = expanded
        self._folds: list[Fold] = []
        self._built: list[FieldRow] = []
        """The rows built so far; a section builds its rows when first expanded."""
        self._after_loss: AfterLoss | None = None
        self._first = column()
        self._links = column()
        self._heading = QLabel(self)
        """Lies above the viewport, so that it does not scroll."""
        self._names: QLabel | None = None
        self._is_inactive = True
        self._provisional: tuple[Project, Project] | None = None
        """The project before and after the provisional commits of text that is still being typed."""
        controller.open_field.wanted.connect(self._commit_pending)
        self.preset_bar: PresetBar | None = None
        self.layout_choice: LayoutChoice | None = None
        self.setAccessibleName(context.text(msg("Inspector")))
        self.setWidgetResizable(True)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setFrameShape(QFrame.Shape.NoFrame)
        self.resize(parent.size())
        assert controller.design is not None
        self._build(controller.design, selected(controller))

    def bind_to(self, design: Design, elements: tuple[Element, ...]) -> None:
        """Bind the form to these elements."""
        self._is_inactive = False
        self.verticalScrollBar().setValue(0)
        for fold in self._folds:
            fold.follow()
        if len(elements) == 1:
            self._fill_links(design, elements[0])
        if self._after_loss is not None:
            self._after_loss.show_node(elements[0].id)

    def show_first(self, widget: QWidget) -> None:
        """Show a widget above the fields, until it is given another parent."""
        if not self.isAncestorOf(widget):
            self._first.addWidget(widget)
            widget.show()

    def rest(self) -> None:
        """Deactivate the form, so that pending input cannot reach the next selection."""
        self._is_inactive, self._provisional = True, None
        for row in self._built:
            if not row.refusal.isHidden():  # a click elsewhere would hide the error before it is read
                message = msg("The entry for “{field}” is invalid; the value is unchanged.", field=row.spec.text)
                self._controller.notify(Notice(message, NoticeSeverity.WARNING, of_edit=True))
            row.discard_input()
        if self._after_loss is not None:
            self._after_loss.show_node("")

    @property
    def rows(self) -> tuple[FieldRow, ...]:
        """The current rows, including those of collapsed sections."""
        for fold in self._folds:  # grows while it is walked
            fold.build()
        return tuple(self._built)

    def focus_default(self) -> None:
        """Focus the first field."""
        first = next((row for row in self._built if row.editor.isVisibleTo(self)), None)
        if first is not None:
            first.editor.setFocus(Qt.FocusReason.ShortcutFocusReason)
            self.ensureWidgetVisible(first.editor, 0, self.height() // 2)

    def reveal(self, path: str) -> FieldRow | None:
        """Open the sections around the field and scroll to it. Return its row, if any."""
        row = next((row for row in self._built if row.spec.path == path), None)
        row = row or next((row for row in self.rows if row.spec.path == path), None)
        if row is None or (body := self.widget()) is None:
            return None
        for fold in self._folds:
            fold.open_around(row)
        for _ in range(_LAYOUT_DEPTH):
            QApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest)
        if any(fold.isAncestorOf(row) for fold in self._folds):
            self.verticalScrollBar().setValue(row.mapTo(body, row.rect().topLeft()).y())
        else:
            self.ensureWidgetVisible(row)
        return row

    def row_showing(self, text: str) -> FieldRow | None:
        """Return the one visible line editor that holds this text, if there is exactly one."""
        lines = (row for row in self._built if row.isVisibleTo(self) and row.spec.look is not EditorKind.COMPUTED)
        rows = [row for row in lines if isinstance(row.editor, QLineEdit) and row.editor.text().split() == text.split()]
        return rows[0] if text and len(rows) == 1 else None

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._place_heading()

    def _place_heading(self) -> None:
        height = self._heading.heightForWidth(self.width())
        self._heading.setGeometry(0, 0, self.width(), height)
        if height != self.viewportMargins().top():
            self.setViewportMargins(0, height, 0, 0)

    def show_help(self, path: str) -> None:
        """Open the help popup of the field."""
        owner, row = self._owner(), next((candidate for candidate in self._built if candidate.spec.path == path), None)
        if owner is None or row is None:
            return
        preset = None if isinstance(owner, ClusterSettings) else self._context.presets.preset_of(owner)
        field_help = help_for(self._context, owner, row.spec, preset, origin=row.origin, state=row.state)
        if field_help is not None:
            FieldCard(self._context, field_help, row.editor).show_beside(row)

    def event(self, event: QEvent) -> bool:
        """Override the window's F1 shortcut while a field has focus."""
        asks = isinstance(event, QKeyEvent) and event.type() is QEvent.Type.ShortcutOverride
        if asks and _is_help(event) and self.focused_row() is not None:
            event.accept()
            return True
        return super().event(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Show the focused field's help on F1 or Shift+F1."""
        row = self.focused_row()
        if _is_help(event) and row is not None:
            row.ask_help()
            return
        super().keyPressEvent(event)

    def focused_row(self) -> FieldRow | None:
        """Return the row that has focus, if any."""
        return next((row for row in self._built if row.editor.hasFocus()), None)

    def return_to(self, path: str, scrolled: int) -> None:
        """Restore the focus and the scroll position."""
        row = next((row for row in self._built if row.spec.path == path), None)
        if row is not None:
            row.editor.setFocus(Qt.FocusReason.OtherFocusReason)
        if (body := self.widget()) is not None:
            body.adjustSize()
        self.verticalScrollBar().setValue(scrolled)

    def _owner(self) -> Element | ClusterSettings | None:
        """Return the first selected element, or the cluster settings."""
        design = self._controller.design
        return None if design is None else next(iter(selected(self._controller)), design.cluster)

    # Building

    def _build(self, design: Design, elements: tuple[Element, ...]) -> None:
        layout = column(margins=(PADDING, 0, PADDING, PADDING), spacing=4)
        body = container(layout, "inspector-body")
        body.setAttribute(Qt.WidgetAttribute.WA_StaticContents)  # growing by a line repaints no field
        self.setWidget(body)  # before filling it: reparenting restyles every widget
        self._heading.setTextFormat(Qt.TextFormat.RichText)
        self._heading.setWordWrap(True)
        self._heading.setContentsMargins(PADDING, PADDING, PADDING, 4)
        layout.addLayout(self._first)
        if len(elements) > 1:
            self._names = _names_label()
            layout.addWidget(self._names)
        layout.addLayout(self._links)
        if len({type(element) for element in elements}) > 1:
            kinds = KindChoice(self._context, elements)
            kinds.chosen.connect(self._controller.select)
            layout.addWidget(kinds)
        usual, others = split_usual(type(elements[0]) if elements else ClusterSettings, sections_for(design, elements))
        self._add_fields(usual, layout)
        if any(isinstance(element, ExternalBox) and element.is_repository for element in elements):
            layout.addWidget(styled_label(self._context.text(FOLLOWS_POLICY), role="field", wrap=True))
        are_frames = all(isinstance(element, ExternalBox) and element.is_frame for element in elements)
        if usual and not are_frames and (caveat := _NOT_SIMULATED.get(type(elements[0]))):
            layout.addWidget(styled_label(self._context.text(caveat), role="field", wrap=True))
        if not elements:
            self.layout_choice = LayoutChoice(self._controller, self._context)
            layout.addWidget(self.layout_choice)
        self._add_preset_bar(elements, layout)
        if len(elements) == 1 and isinstance(elements[0], Node):
            self._after_loss = AfterLoss(self._controller, self._context, "", body)
            layout.addWidget(self._after_loss)
        if elements and all(isinstance(element, Node) for element in elements):
            link = link_button(self._context, msg("Adapters and ports"), self.adapters_asked)
            link.setObjectName("adaptersOfNode")
            layout.addWidget(link, 0, LEFT)
        if others:
            self._add_fold(msg("More settings"), partial(self._add_sections, others), layout)
        layout.addStretch(1)

    def _title(self, design: Design, elements: tuple[Element, ...]) -> str:
        text = self._context.text
        if not elements:
            name, note = design.cluster.name, text(msg("cluster settings"))
        elif len(elements) == 1:
            name = text(title_of(design, elements[0].id))
            note = text(kind_of(elements[0], design))
            place = text(place_of(design, elements[0]))
            note = f"{note} · {place}" if place else note
        else:
            are_alike = len({type(element) for element in elements}) == 1
            name = text(count_of(elements) if are_alike else msg_n("{n} element", "{n} elements", len(elements)))
            note = ""
        dim = self._context.colour(Role.DIM).name()
        return (
            f"<span style='font-size:11pt; font-weight:600'>{escape(name, quote=False)}</span>"
            f"&nbsp; <span style='color:{dim}; font-size:9pt'>{escape(note, quote=False)}</span>"
        )

    def _fill_links(self, design: Design, element: Element) -> None:
        """Add links to related objects that have their own properties."""
        while (former := self._links.takeAt(0)) is not None:
            link = former.widget()
            if link is not None:
                link.hide()
                link.deleteLater()
        if isinstance(element, VirtualMachine) and (group := design.group_of(element.id)) is not None:
            self._add_link(msg("Edit owners and failover policy"), f"way:{group.id}").clicked.connect(self._follow_link)
        elif isinstance(element, Array) and (luns := design.luns_on(element.id)):
            text = msg_n("Select its {n} LUN pair", "Select its {n} LUN pairs", len(luns))
            if not any(lun.r2 for lun in luns):
                text = msg_n("Select the {n} LUN on this array", "Select the {n} LUNs on this array", len(luns))
            self._add_link(text, "lunsOfArray").clicked.connect(partial(self._select_luns, element.id))
        elif isinstance(element, Site) and _has_counterpart(design, element):
            self._add_link(msg("Swap primary and secondary site"), "swapSites").clicked.connect(self.roles_asked)
        elif isinstance(element, ResourceGroup):
            button = self._add_link(msg("Resources and dependencies…"), "resourcesOfGroup")
            button.clicked.connect(partial(self._show_resources, element.id))
        elif isinstance(element, ReplicationLink):
            self._offer_other_mode(design, element)
            self._offer_other_carrier(design, element)
        if isinstance(element, Array | StoragePool | Mediator | LunPair):
            self._add_link(msg("Change storage product…"), "changeStorage").clicked.connect(self.storage_asked)

    def _offer_other_mode(self, design: Design, link: ReplicationLink) -> None:
        """The mode is a field of each pair on the link. Active-active arrays are always synchronous."""
        pairs = [lun for lun in design.luns_on(link.a) if link.b in lun.arrays]
        if not pairs:
            return
        texts = {
            ReplicationMode.SYNC: msg("Replicate synchronously"),
            ReplicationMode.ASYNC: msg("Replicate asynchronously"),
        }
        if volumes_of_unknown_mode(design):
            modes = list(texts)
        elif any(lun.mode is ReplicationMode.ASYNC for lun in pairs):
            modes = [ReplicationMode.SYNC]
        elif all("mode" not in unused_fields(design, lun) for lun in pairs):
            modes = [ReplicationMode.ASYNC]
        else:
            text = msg("Replicate asynchronously with another product…")
            self._add_link(text, "otherMode").clicked.connect(self.storage_asked)
            return
        for mode in modes:
            command = MacroCommand(tuple(SetProperty(design.id, lun.id, "mode", mode) for lun in pairs), texts[mode])
            self._add_link(texts[mode], "otherMode").clicked.connect(partial(self._controller.run, command))

    def _offer_other_carrier(self, design: Design, link: ReplicationLink) -> None:
        on_routes = not is_on_routes(design, link)
        if with_carrier(design, link.id, on_routes=on_routes) is not None:
            text = msg("Use the routes between the sites") if on_routes else msg("Use dedicated circuits")
            command = SetReplicationCarrier(design.id, link.id, on_routes)
            self._add_link(text, "otherCarrier").clicked.connect(partial(self._controller.run, command))

    def _add_link(self, text: Message, name: str) -> QPushButton:
        button = QPushButton(fill(self._context.text(text), LINE_CHARACTERS))
        button.setProperty("kind", "link")
        button.setObjectName(name)
        self._links.addWidget(button, 0, Qt.AlignmentFlag.AlignLeft)
        QWidget.setTabOrder(self, button)  # it is created after the rows below it
        return button

    def _add_preset_bar(self, elements: tuple[Element, ...], column: QVBoxLayout) -> None:
        shown = [element for element in elements if isinstance(element, Node | Array)]
        if shown and len(shown) == len(elements) and len({type(element) for element in shown}) == 1:
            self.preset_bar = PresetBar(self._controller, self._context, shown)
            self.preset_bar.presets_changed.connect(self.presets_changed)
            self.preset_bar.name_asked.connect(self.preset_name_asked)
            column.addWidget(self.preset_bar)

    def _show_resources(self, group_id: str) -> None:
        ResourcesDialog(self._controller, self._context, group_id, self).open_once()

    def _select_luns(self, array_id: str) -> None:
        if (design := self._controller.design) is not None:
            self._controller.select(lun.id for lun in design.luns_on(array_id))

    def _follow_link(self) -> None:
        name = self.sender().objectName()
        self._controller.select((name.removeprefix("way:"),))

    def _add_fold(self, title: Message, build: Callable[[QVBoxLayout], None], column: QVBoxLayout) -> None:
        fold = Fold(self._context, title, self._expanded, build, parent=column.parentWidget())
        self._folds.append(fold)
        column.addWidget(fold)
        fold.follow()

    def _add_sections(self, sections: tuple[SectionSpec, ...], column: QVBoxLayout) -> None:
        for section in sections:
            self._expanded.setdefault(section.title.text, section.is_open)
            self._add_fold(section.title, partial(self._add_fields, section.fields), column)

    def _add_fields(self, fields: tuple[FieldSpec, ...], column: QVBoxLayout) -> None:
        owner, design = self._owner(), self._controller.design
        rows = [ROWS[spec.look](spec, self._context, column.parentWidget()) for spec in fields]
        for spec, row in zip(fields, rows, strict=True):
            row.committed.connect(self._commit)
            row.reset_wanted.connect(self._reset)
            row.help_wanted.connect(self.show_help)
            meaning = None if owner is None or spec.look is EditorKind.COMPUTED else meaning_of(owner, spec.path)
            if meaning is not None:
                row.describe(self._context.text(meaning.text))
            row.selection_wanted.connect(self._controller.select)
            row.left.connect(self._end_typing)
            row.withdrawn.connect(self._roll_back)
        add_rows(column, rows)
        self._built += rows
        if design is not None:
            self._show_rows(rows, design, selected(self._controller))

    def _names_of(self, design: Design, elements: tuple[Element, ...]) -> str:
        """List the first names of the selection and count the rest."""
        names = titles_of(design, (element.id for element in elements[:_MAX_NAMES]))
        more = len(elements) - _MAX_NAMES
        return self._context.translator.listing((*names, msg_n("{n} more", "{n} more", more)) if more > 0 else names)

    # Values

    def show_values(self, design: Design, elements: tuple[Element, ...]) -> None:
        """Show the values of these elements, or the cluster settings if there are none."""
        self._heading.setText(self._title(design, elements))
        self._place_heading()
        if self._names is not None:
            self._names.setText(self._names_of(design, elements))
        if self.layout_choice is not None:
            self.layout_choice.show_design(design)
        if self.preset_bar is not None:
            self.preset_bar.show_elements(elements)
        if len(elements) == 1 and isinstance(elements[0], ReplicationLink):  # the offers depend on its values
            self._fill_links(design, elements[0])
        self._show_rows(self._built, design, elements)

    def _show_rows(self, rows: list[FieldRow], design: Design, elements: tuple[Element, ...]) -> None:
        owners: tuple[object, ...] = elements or (design.cluster,)
        presets = tuple(self._context.presets.preset_of(element) for element in elements)
        is_shared = self._sharing_of(design, elements[0] if elements else design.cluster)
        for row in rows:
            row.show_shared(is_shared=is_shared(row.spec.path))
            if row.spec.look is EditorKind.COMPUTED and row.spec.computed is not None:
                values: list[object] = [row.spec.computed(design, element) for element in elements]
                origin: Message | str = msg_in("origin of a value", "computed")
            else:
                values = [value_at(owner, row.spec.path) for owner in owners]
                origin = _origin(owners[0], row.spec, values[0], presets[0] if presets else None)
            row.show_state(field_state(design, elements, row.spec.path))
            if row.state is None:
                self._offer_reset(row, values, presets)
            row.show_values(design, values, elements, origin)

    def _sharing_of(self, design: Design, owner: Element | ClusterSettings) -> Callable[[str], bool]:
        """Return the test of whether an edit of the owner's field at a path also changes another variant."""
        designs = self._controller.project.designs
        if len(designs) == 1:
            return lambda _path: False

        return SharedFields(designs, design, owner).is_shared

    def _offer_reset(self, row: FieldRow, values: list[object], presets: tuple[Preset | None, ...]) -> None:
        """Offer a reset where a value differs from the element's preset."""
        path = row.spec.path
        given = [
            (preset, value)
            for preset, value in zip(presets, values, strict=False)
            if preset and preset.value(path) is not ...
        ]
        differing = {preset.title for preset, value in given if not is_same(value, preset.value(path))}
        tip: Message | str = ""
        if len(differing) == 1:
            tip = msg("Reset to the value of {name}", name=differing.pop())
        elif differing:
            tip = msg("Reset to preset values")
        row.offer_reset(self._context.text(tip))

    def _reset(self, path: str) -> None:
        design, row = self._controller.design, self.sender()
        if design is None or not isinstance(row, FieldRow):
            return
        if row.state is not None:
            self._end_typing()
            self._controller.run(row.state.automatic_command())
            self._end_typing()
            return
        presets = ((element, self._context.presets.preset_of(element)) for element in selected(self._controller))
        wanted = ((element, preset.value(path)) for element, preset in presets if preset is not None)
        if commands := [command_for(design, element, path, value) for element, value in wanted if value is not ...]:
            self._controller.run(self._as_one_step(design, row, commands))
            self._end_typing()

    def _as_one_step(self, design: Design, row: FieldRow, commands: list[Command]) -> Command:
        if len(commands) == 1:
            return commands[0]
        what = msg_n("{n} element", "{n} elements", len(commands))
        name = msg("Set {field} of {what}", field=row.spec.text, what=what)
        return MacroCommand(
            tuple(commands), name, merge_key=("set-all", design.id, row.spec.path, self._controller.selection)
        )

    def _commit(self, path: str, value: object) -> None:
        design, row = self._controller.design, self.sender()
        if self._is_inactive or design is None or not isinstance(row, FieldRow):
            return
        owners = selected(self._controller) or (None,)
        commands = [command_for(design, owner, path, value, wording=self._context.wording) for owner in owners]
        command = self._as_one_step(design, row, commands)
        before = self._before_typing
        try:
            self._controller.attempt(command, self)
        except DesignerError as refusal:
            self._roll_back()
            row.refuse(sentences(refusal.message, msg("Press F1 for the valid values.")))
        else:
            self._provisional = (before, self._controller.project) if row.is_being_typed else None
            row.refuse(None)
            self._refresh_quietly()

    @property
    def _before_typing(self) -> Project:
        """The project without the provisional commits; the current project if anything else has changed since."""
        now = self._controller.project
        return self._provisional[0] if self._provisional is not None and self._provisional[1] is now else now

    def _roll_back(self) -> None:
        before, self._provisional = self._before_typing, None
        if before is not self._controller.project:
            self._controller.withdraw(before)

    def _end_typing(self) -> None:
        self._provisional = None
        self._controller.break_merging()

    def _commit_pending(self) -> None:
        for row in self._built:
            row.commit_pending()

    def _refresh_quietly(self) -> None:
        design = self._controller.design
        if design is not None and not self._is_inactive:
            self.show_values(design, selected(self._controller))


def selected(controller: DocumentController) -> tuple[Element, ...]:
    """Return the selected elements of the shown variant, in selection order."""
    known = {} if controller.design is None else controller.design.by_id
    return tuple(known[element_id] for element_id in controller.selection if element_id in known)


def sections_for(design: Design, elements: tuple[Element, ...]) -> tuple[SectionSpec, ...]:
    """Return the sections for a selection: the cluster's if it is empty, the shared fields but the name if several."""
    if not elements:
        return cluster_sections(design)
    kinds = {type(element) for element in elements}
    if len(kinds) > 1 and kinds != {ExternalBox, Note}:  # these two share their colour
        return ()
    if len(elements) == 1:
        return sections_of(design, elements[0])
    keys = [
        {(spec.path, spec.scope) for part in sections_of(design, element) for spec in part.fields}
        for element in elements
    ]
    shared = {path for path, _ in set.intersection(*keys)} - {"name"}
    parts = (
        SectionSpec(part.title, tuple(spec for spec in part.fields if spec.path in shared), part.is_open)
        for part in sections_of(design, elements[0])
    )
    return tuple(part for part in parts if part.fields)


def _names_label() -> QLabel:
    label = styled_label(role="field", wrap=True)
    label.setObjectName("names-of-selected")
    label.setTextFormat(Qt.TextFormat.PlainText)
    return label


def _has_counterpart(design: Design, site: Site) -> bool:
    other = {SiteRole.PRIMARY: SiteRole.SECONDARY, SiteRole.SECONDARY: SiteRole.PRIMARY}.get(site.role)
    return other is not None and design.site_with_role(other) is not None


def _origin(owner: object, spec: FieldSpec, value: object, preset: Preset | None) -> Message | str:
    """Derive the origin of a value that is not generated: entered, set, preset, assumed, default or computed."""
    if value is None:
        return msg_in("origin of a value", "computed") if spec.computed is not None else ""
    if spec.look is EditorKind.LONG_TEXT:
        return ""
    if preset is not None and is_same(value, preset.value(spec.path)):
        return msg_in("origin of a value", "preset")
    if default_at(owner, spec.path) == value:
        is_assumed = spec.path.removeprefix("replica.").startswith(_ASSUMED)
        return msg_in("origin of a value", "assumed") if is_assumed else msg_in("origin of a value", "default")
    # Other edits (placing, connecting, adding a witness) also set names, references and choices.
    return (
        msg_in("origin of a value", "entered")
        if spec.look is EditorKind.QUANTITY
        else msg_in("origin of a value", "set")
    )


def _is_help(event: QEvent) -> bool:
    return isinstance(event, QKeyEvent) and event.key() == Qt.Key.Key_F1
