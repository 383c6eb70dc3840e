"""The import wizard's second step: the clusters and VMs to take, with a filter and totals."""

from collections import Counter
from collections.abc import Callable, Sequence
from copy import replace
from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QCheckBox, QHBoxLayout, QWidget

from designer.app.layouts import grid, grows, row
from designer.app.search.command_palette import folded
from designer.app.services.context import AppContext
from designer.app.widgets.check_list import CheckList
from designer.app.widgets.fact_table import FactCell, FactRow
from designer.app.widgets.parts import PADDING, filter_field, plain_label, secondary_button
from designer.base.texts import Decimal, Message, msg, msg_n, with_commas, with_label
from designer.base.units import MIB_PER_GIB, memory_text
from designer.drawing.graphics.ink import Face, Role
from designer.importing.appliances import is_vmware_appliance
from designer.importing.devices import counted_once
from designer.importing.draft import ImportOptions
from designer.importing.import_warnings import warnings_for
from designer.importing.inventory import Inventory, Machine, Origin
from designer.importing.remembered import selection_in
from designer.importing.selection import cluster_of
from designer.model.project_data.last_import import ImportAnswers

_VM_COLUMNS = (
    (msg("VM"), 0),
    (msg("Operating system"), 0),
    (msg("vCPUs"), 64),
    (msg("Memory"), 88),
    (msg("Disk size"), 104),
)
_SORT_KEYS: tuple[Callable[[Machine], tuple[str, float]], ...] = (
    lambda vm: (vm.name.casefold(), 0),
    lambda vm: (vm.system.casefold(), 0),
    lambda vm: ("", vm.processors or 0),
    lambda vm: ("", vm.memory_mib or 0),
    lambda vm: ("", vm.disk_mib or 0),
)


class SelectionPage(QWidget):
    """Lists the VMs of the ticked clusters. VMs of the same name are ticked together."""

    changed = Signal()

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._answers = ImportAnswers()
        self._context = context
        self._estate = Inventory(Origin(""))
        self._cluster_of = cluster_of(self._estate)
        self._names: Counter[str] = Counter()
        self._left_clusters: set[str] = set()
        self._left_vms: set[str] = set()
        self._cluster_ticks: dict[str, bool] = {}
        self._vm_ticks: dict[str, bool] = {}
        """The ticks that the user has set or cleared here. The others follow the last import's answers."""
        self._listed: list[Machine] = []
        self.clusters = CheckList(context, msg("Clusters"), ((msg("Cluster"), 0), (msg("VMs"), 60)), {1})
        self.clusters.setFixedWidth(240)
        self.clusters.ticked.connect(self._tick_cluster)
        self.vms = CheckList(context, msg("Virtual machines"), _VM_COLUMNS, {2, 3, 4})
        self.vms.ticked.connect(self._tick_vm)
        head = self.vms.header()
        head.setSectionsClickable(True)
        head.setSortIndicatorShown(True)
        head.setSortIndicator(-1, Qt.SortOrder.AscendingOrder)
        head.sortIndicatorChanged.connect(self._list_vms)
        self.switched_off = QCheckBox(context.text(msg("Include powered-off VMs")))
        self.switched_off.toggled.connect(self._refresh)
        self.with_appliances = QCheckBox(context.text(msg("Include VMware appliances")))
        self.with_appliances.toggled.connect(self._refresh)
        self.totals = plain_label(context, "", face=Face.SEMIBOLD)
        cells = grid(spacing=(2 * PADDING, 8))
        self.setLayout(cells)
        cells.addWidget(self.clusters, 0, 0, 2, 1)
        cells.addLayout(self._build_filter(), 0, 1)
        cells.addWidget(self.vms, 1, 1)
        cells.addWidget(self.switched_off, 2, 0)
        cells.addWidget(self.totals, 2, 1)
        cells.addWidget(self.with_appliances, 3, 0)

    def _build_filter(self) -> QHBoxLayout:
        hint = msg("Filter by name, host or operating system…")
        self.filter = filter_field(self._context, hint, hint)
        self.filter.textChanged.connect(self._list_vms)
        self.take_listed = secondary_button(self._context, msg("Tick all shown"))
        self.leave_listed = secondary_button(self._context, msg("Untick all shown"))
        for button in (self.take_listed, self.leave_listed):
            button.clicked.connect(partial(self._tick_listed, is_taken=button is self.take_listed))
        return row(grows(self.filter), self.take_listed, self.leave_listed, spacing=8)

    def start_from(self, answers: ImportAnswers) -> None:
        """Follow these answers from the next inventory on, except where the user has chosen."""
        if self.switched_off.isChecked() == self._answers.switched_off:
            self.switched_off.setChecked(answers.switched_off)
        if self.with_appliances.isChecked() == self._answers.with_appliances:
            self.with_appliances.setChecked(answers.with_appliances)
        self._answers = answers

    def show_estate(self, estate: Inventory) -> None:
        self._estate, self._cluster_of = estate, cluster_of(estate)
        self._names = Counter(map(self._cluster_of, estate.machines))
        self.with_appliances.setVisible(any(map(is_vmware_appliance, estate.machines)))
        clusters, vms = self._left_last_time()
        self._left_clusters = {name for name in self._names if not self._cluster_ticks.get(name, name not in clusters)}
        self._left_vms = {vm.name for vm in estate.machines if not self._vm_ticks.get(vm.name, vm.name not in vms)}
        text, number = self._context.text, self._context.translator.number
        # The collector's file names its cluster once, and not for each VM.
        unnamed = (estate.collected and estate.collected.name) or text(msg("no cluster"))
        rows = [
            FactRow((FactCell(name or unnamed, hint=name), FactCell(number(count))), name)
            for name, count in self._names.items()
        ]
        self.clusters.show_rows(rows, self._left_clusters)
        self._refresh()

    def applied_to(self, options: ImportOptions) -> ImportOptions:
        """Return the options with this page's choices."""
        clusters = tuple(name for name in self._names if name not in self._left_clusters)
        return replace(
            options,
            clusters=clusters if self._left_clusters else (),
            excluded=tuple(sorted(self._left_vms)),
            switched_off=self.switched_off.isChecked(),
            with_appliances=self.with_appliances.isChecked(),
        )

    def answers(self) -> ImportAnswers:
        """Return the last import's answers, with their patterns, except where the ticks have changed."""
        options, (clusters, vms) = self.applied_to(ImportOptions()), self._left_last_time()
        answers = self._answers.evolve(switched_off=options.switched_off, with_appliances=options.with_appliances)
        if clusters != self._left_clusters:
            answers = answers.evolve(clusters=options.clusters)
        if vms <= self._left_vms:
            return answers.evolve(excluded=(*answers.excluded, *sorted(self._left_vms - vms)))
        return answers.evolve(excluded=options.excluded, skipped_hosts=())

    def warnings(self) -> tuple[Message, ...]:
        """Return the inventory's warnings, with this page's choices."""
        return warnings_for(self._estate, self.applied_to(ImportOptions()))

    def leave_out(self, names: Sequence[str]) -> None:
        self._tick(set(names), is_taken=False)

    @property
    def has_several_clusters(self) -> bool:
        return len(self._names) > 1

    def _left_last_time(self) -> tuple[set[str], set[str]]:
        options = selection_in(self._estate, self._answers)
        return set(self._names).difference(options.clusters or self._names), set(options.excluded)

    @property
    def taken(self) -> list[Machine]:
        return [vm for vm in self._offered() if vm.name not in self._left_vms]

    @property
    def is_empty(self) -> bool:
        """Whether the inventory has VMs and none of them is taken."""
        return bool(self._estate.machines) and not self.taken

    def _offered(self) -> list[Machine]:
        options = self.applied_to(ImportOptions())
        machines = (vm for vm in self._estate.machines if not options.why_left_out(vm))
        return [vm for vm in machines if self._cluster_of(vm) not in self._left_clusters]

    def _refresh(self) -> None:
        self._list_vms()
        self._count()

    def _list_vms(self) -> None:
        words, head = folded(self.filter.text()).split(), self.vms.header()
        self._listed = [
            vm for vm in self._offered() if all(word in folded(f"{vm.name} {vm.host} {vm.system}") for word in words)
        ]
        if 0 <= (column := head.sortIndicatorSection()) < len(_SORT_KEYS):
            self._listed.sort(key=_SORT_KEYS[column], reverse=head.sortIndicatorOrder() is Qt.SortOrder.DescendingOrder)
        self.vms.show_rows([self._row(vm) for vm in self._listed], self._left_vms)

    def _row(self, vm: Machine) -> FactRow:
        text = self._context.text
        name = text(msg("{name} (powered off)", name=vm.name)) if vm.is_powered_off else vm.name
        sizes = (FactCell(text(size_text(mib)) if mib else "–") for mib in (vm.memory_mib, vm.disk_mib))
        system = FactCell(vm.system, Role.DIM, hint=vm.system)
        return FactRow((FactCell(name, hint=name), system, FactCell(str(vm.processors or "–")), *sizes), vm.name)

    def _count(self) -> None:
        self.totals.setText(self._context.text(totals_text(self.taken, len(self._estate.machines))))
        self.changed.emit()

    def _tick_cluster(self, name: str, is_taken: bool) -> None:
        self._cluster_ticks[name] = is_taken
        (self._left_clusters.discard if is_taken else self._left_clusters.add)(name)
        self._refresh()

    def _tick_vm(self, name: str, is_taken: bool) -> None:
        self._tick({name}, is_taken=is_taken)

    def _tick_listed(self, *, is_taken: bool) -> None:
        self._tick({vm.name for vm in self._listed}, is_taken=is_taken)

    def _tick(self, names: set[str], *, is_taken: bool) -> None:
        self._vm_ticks |= dict.fromkeys(names, is_taken)
        self._left_vms = self._left_vms - names if is_taken else self._left_vms | names
        self.vms.show_ticks(self._left_vms)
        self._count()


def size_text(mib: float) -> Message:
    """Format memory or disk capacity, in TiB where it is that large."""
    tib = mib / MIB_PER_GIB / 1024
    return memory_text(round(mib)) if tib < 1 else msg("{value}\u00a0TiB", value=Decimal(tib, 1))


def totals_text(taken: Sequence[Machine], of: int) -> Message:
    """Count the VMs and sum up those of their sizes that the inventory has."""
    vcpus = sum(vm.processors or 0 for vm in taken)
    memory_mib, disk_mib = sum(vm.memory_mib or 0 for vm in taken), sum(vm.disk_mib or 0 for vm in counted_once(taken))
    sums = (
        (vcpus, msg_n("{n} vCPU", "{n} vCPUs", vcpus)),
        (memory_mib, msg("{size} of memory", size=size_text(memory_mib))),
        (disk_mib, msg("{size} of disks", size=size_text(disk_mib))),
    )
    text = msg_n("{taken} of {n} VM selected", "{taken} of {n} VMs selected", of, taken=len(taken))
    for at, size in enumerate(size for amount, size in sums if amount):
        text = with_commas(text, size) if at else with_label(text, size)
    return text
