"""The import wizard's page for existing hosts and drawings: assigns hosts to sites and previews the design."""

from copy import replace
from functools import partial
from glob import escape

from PySide6.QtCore import QItemSelectionModel, Signal
from PySide6.QtWidgets import (
    QAbstractItemView,
    QCheckBox,
    QComboBox,
    QListWidget,
    QPushButton,
    QSplitter,
    QTabWidget,
    QWidget,
)

from designer.app.dialogs.import_wizard.host_rows import (
    HOST_HEADINGS,
    SKIPPED_HEADINGS,
    VM_HEADINGS,
    HostAssignment,
    headings,
    host_rows,
    site_name,
    skipped_rows,
    vm_rows,
)
from designer.app.dialogs.import_wizard.shape_list import ShapeList
from designer.app.layouts import STRETCH, column, container, form, grows, row, splitter
from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import FactTable
from designer.app.widgets.parts import PADDING, compact_label, plain_label, secondary_button, show_or_hide
from designer.app.widgets.preview import ScenePreview
from designer.base.texts import msg, msg_n, sentences
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.scene import Scene
from designer.importing.draft import Draft, ImportOptions, Line
from designer.importing.existing_storage import NAMEABLE_PRODUCTS
from designer.importing.import_summary import describe
from designer.importing.inventory import Subject
from designer.importing.reimport import what_is_new
from designer.model.design import Design
from designer.model.products import has_unknown_storage
from designer.model.project_data.estate import HYPER_V
from designer.model.site import SiteRole

_MOST_QUESTIONS = 3


class HostsPage(QWidget):
    """``designs`` are the variants that the draft joins, which the summary compares it with."""

    changed = Signal()

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self.designs: tuple[Design, ...] = ()
        self._draft: Draft | None = None
        self._hosts: tuple[Line, ...] = ()
        self._places: dict[str, HostAssignment] = {}
        self.setLayout(column(self._build()))

    def applied_to(self, options: ImportOptions) -> ImportOptions:
        """Return the options with this page's assignments."""
        assignments = self._places.items()
        assigned = replace(
            options,
            places=tuple((name, place.value) for name, place in assignments if place is not HostAssignment.VM),
            guests=tuple(escape(name) for name, place in assignments if place is HostAssignment.VM),
            storage=(None, *NAMEABLE_PRODUCTS)[self.storage.currentIndex()],
        )
        return self.shapes.applied_to(assigned)

    def _build(self) -> QSplitter:
        self.tabs = QTabWidget()
        self.tabs.tabBar().setAccessibleName(self._context.text(msg("Hosts and their sites")))
        self.hosts = FactTable(self._context, "importedHosts", msg("Hosts and their sites"))
        self.hosts.setSelectionMode(QAbstractItemView.SelectionMode.ExtendedSelection)
        self.hosts.selectionModel().selectionChanged.connect(self._update_move_buttons)
        self.hosts.doubleClicked.connect(self._swap_site)
        self.vms = FactTable(self._context, "importedVms")
        self.skipped = FactTable(self._context, "skippedLines")
        self.assumed = QListWidget()
        self.assumed.setWordWrap(True)
        self.assumed.setSelectionMode(QAbstractItemView.SelectionMode.NoSelection)
        self._hosts_page = self._build_hosts()
        for page in (self._hosts_page, self.vms, self.skipped, self.assumed):
            page.setParent(self.tabs)  # or a page that never gets a tab would outlive the dialog
            page.hide()
        self.shapes = ShapeList(self._context)
        self.shapes.changed.connect(self.changed)
        self.picture = ScenePreview(self._context)
        self.summary = plain_label(self._context, "", role=Role.DIM, wrap=True)
        self.is_today = QCheckBox(self._context.text(msg("This is what the client has today")))
        parts = (grows(self.picture), self.summary, self._build_storage(), self.is_today)
        side = container(column(*parts, margins=(PADDING, 0, 0, 0)))
        across = splitter(splitter(self.tabs, self.shapes, vertical=True), side)
        across.setSizes([600, 400])
        return across

    def _build_storage(self) -> QWidget:
        text = self._context.text
        self.storage = QComboBox(maxVisibleItems=16, minimumContentsLength=12)
        self.storage.setSizeAdjustPolicy(QComboBox.SizeAdjustPolicy.AdjustToMinimumContentsLengthWithIcon)
        self.storage.addItems([text(msg("Not known yet")), *(text(product.title) for product in NAMEABLE_PRODUCTS)])
        self.storage.setToolTip(text(msg("Until you name the storage, the results of failures are unknown.")))
        self.storage.currentIndexChanged.connect(self.changed)
        self._storage_row = container(form((text(msg("Storage of the hosts")), self.storage)))
        self._storage_row.hide()
        return self._storage_row

    def _build_hosts(self) -> QWidget:
        self.movers: dict[HostAssignment, QPushButton] = {}
        for place in HostAssignment:
            text = msg("Treat as VM") if place is HostAssignment.VM else msg("Skip")
            self.movers[place] = secondary_button(self._context, text, partial(self.move_chosen, place))
        self._guide = plain_label(self._context, msg("Select hosts to reassign them"), points=9.0, role=Role.FAINT)
        buttons = row(*self.movers.values(), self._guide, STRETCH, spacing=8)
        self.question = compact_label(self._context, Role.PENDING)
        return container(column(grows(self.hosts), self.question, buttons, margins=(0, 0, 0, 8)))

    def show_no_proposal(self) -> None:
        """Hide the last proposal, which no longer matches the ticked shapes."""
        for part in (self.tabs, self.picture, self.summary):
            part.hide()

    def show_proposal(self, draft: Draft, scene: Scene) -> None:
        for part in (self.tabs, self.picture, self.summary):
            part.show()
        context = self._context
        self._draft = draft
        is_hyper_v = draft.estate is not None and draft.estate.source == HYPER_V
        self._storage_row.setVisible(has_unknown_storage(draft.design) or self.storage.currentIndex() > 0)
        self.is_today.setVisible(is_hyper_v)
        self.is_today.setChecked(is_hyper_v and self.is_today.isChecked())
        moved = {host.name for host in self._hosts if self._places.get(host.name) is HostAssignment.VM}
        hosts = tuple(line for line in draft.lines if line.subject is Subject.HOST)
        if {host.name for host in self._hosts} != {host.name for host in hosts} | moved:
            self._hosts = hosts
        self._fill_hosts()
        self.vms.facts.show(headings(context, VM_HEADINGS), vm_rows(context, draft))
        self.vms.set_widths((170, 120, 90, 160), stretch=3)
        self.skipped.facts.show(headings(context, SKIPPED_HEADINGS), skipped_rows(context, draft))
        self.skipped.set_widths((220, 300), stretch=1)
        self.assumed.clear()
        self.assumed.addItems([context.text(assumption) for assumption in draft.assumptions])
        self._show_tabs()
        self.picture.show_scene(scene)
        self.summary.setText(context.text(sentences(describe(draft), what_is_new(draft.design, self.designs))))

    def _show_tabs(self) -> None:
        """Show the non-empty tabs, with their counts."""
        chosen = self.tabs.currentWidget()
        self.tabs.clear()
        for page, text, count in (
            (self._hosts_page, msg_n("{n} host", "{n} hosts", len(self._hosts)), len(self._hosts)),
            (self.vms, msg_n("{n} VM", "{n} VMs", self.vms.facts.rowCount()), self.vms.facts.rowCount()),
            (self.skipped, msg("Skipped: {n}", n=self.skipped.facts.rowCount()), self.skipped.facts.rowCount()),
            (self.assumed, msg("Assumptions: {n}", n=self.assumed.count()), self.assumed.count()),
        ):
            if count:
                self.tabs.addTab(page, self._context.text(text))
                page.setAccessibleName(self._context.text(text))
        if chosen is not None:
            self.tabs.setCurrentWidget(chosen)

    # Hosts and their sites

    def _fill_hosts(self) -> None:
        assert self._draft is not None
        draft = self._draft
        rows = host_rows(self._context, self._hosts, draft)
        if self.hosts.facts.rowCount():
            self.hosts.facts.change(rows)
        else:
            self.hosts.facts.show(headings(self._context, HOST_HEADINGS), rows)
            self.hosts.set_widths((190, 190, 160), stretch=2)
            self.hosts.selectionModel().setCurrentIndex(
                self.hosts.facts.index(0, 0), QItemSelectionModel.SelectionFlag.NoUpdate
            )
        for place in (HostAssignment.PRIMARY, HostAssignment.SECONDARY):
            # A cluster at one site gets its second with the first host that is moved there.
            name = site_name(draft, place.value) or self._context.wording.site(place.value)
            self.movers[place].setText(self._context.text(msg("To {site}", site=name)))
        self.movers[HostAssignment.VM].setVisible(any(host.may_be_vm for host in self._hosts))
        self._update_move_buttons()

    def _selected_hosts(self) -> list[Line]:
        return [self._hosts[index.row()] for index in self.hosts.selectionModel().selectedRows()]

    def _update_move_buttons(self) -> None:
        chosen = self._selected_hosts()
        self._guide.setVisible(not chosen)
        unsure = sum(host.may_be_vm and host.name not in self._places for host in self._hosts)
        question = msg_n(
            "Is it a host or a VM? The file does not say for {n} server. Select it and choose below.",
            "Are they hosts or VMs? The file does not say for {n} servers. Select them and choose below.",
            unsure,
        )
        assumptions = () if self._draft is None else self._draft.assumptions
        asked = [*([question] if unsure else []), *(entry for entry in assumptions if "?" in entry.text)]
        if len(asked) > _MOST_QUESTIONS:
            asked[_MOST_QUESTIONS:] = [msg("Further questions are listed with the assumptions.")]
        show_or_hide(self.question, "\n".join(map(self._context.text, asked)))
        for place, button in self.movers.items():
            button.setEnabled(
                bool(chosen) and (place is not HostAssignment.VM or any(host.may_be_vm for host in chosen))
            )

    def move_chosen(self, place: HostAssignment) -> None:
        """Assign the selected hosts to a site, skip them, or treat them as VMs."""
        for host in self._selected_hosts():
            if place is not HostAssignment.VM or host.may_be_vm:
                self._places[host.name] = place
        self.changed.emit()

    def _swap_site(self) -> None:
        """Move the selected hosts to the other site, on a double click."""
        assert self._draft is not None
        now = {line.name: line.site for line in self._draft.lines if line.subject is Subject.HOST}
        for host in self._selected_hosts():
            self._places[host.name] = (
                HostAssignment.SECONDARY if now.get(host.name) is SiteRole.PRIMARY else HostAssignment.PRIMARY
            )
        self.changed.emit()
