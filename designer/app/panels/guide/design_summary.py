"""The main choices of a whole design, each a link that leads to where it is changed."""

from collections.abc import Iterator

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QPushButton, QSizePolicy, QWidget

from designer.app.cluster_setup.own_disks import has_only_own_disks
from designer.app.document.document_controller import DocumentController
from designer.app.layouts import FROM_STYLE, column, form
from designer.app.panels.fields.by_architecture import fields_of
from designer.app.panels.guide.distance_field import DistanceField
from designer.app.panels.guide.replica_summary import ReplicaRows
from designer.app.services.context import AppContext
from designer.app.widgets.distance_box import explain_distance
from designer.app.widgets.parts import UNIT, plain_label, section_head
from designer.base.texts import Decimal, Message, msg, msg_in, msg_n
from designer.base.units import duration_text, memory_text, microseconds, milliseconds_text, percent_text
from designer.drawing.graphics.ink import Role
from designer.editing.requirements.table import DISTANCE
from designer.infrastructure.topology.carriers import is_on_routes
from designer.infrastructure.two_clusters.sizing import production_vms, replicated_vms
from designer.model.design import Design
from designer.model.labels.choice_labels import name_of_choice
from designer.model.labels.network_help import layout_name
from designer.model.labels.role_texts import role_counts
from designer.model.link import NetworkLink, ReplicationLink
from designer.model.policy import FailureCase, RecoveryTargets
from designer.model.tiers import tier_groups
from designer.planning.extent import inter_site_links
from designer.planning.sizing.distance import is_one_location, known_distance_km

_TITLES = {
    "replicated": msg("Replicated"),
    "workload": msg("Workload"),
    "distance": msg("Distance"),
    "network": msg("Network"),
    "targets": msg("Targets"),
}


class DesignSummary(QWidget):
    """Windows and the storage product are left to the platform button, which is always in sight."""

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self.buttons = {name: QPushButton() for name in _TITLES}
        self.distance = DistanceField(context.text(_TITLES["distance"]))
        explain_distance(context, self.distance)
        self._distance_km: int | None = None
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Minimum)  # scroll rather than lose lines
        self._cells = {name: column() for name in _TITLES}
        self._form = form(spacing=(FROM_STYLE, UNIT))
        self.setLayout(self._form)
        self._form.addRow(section_head(context, msg("Design")))
        for name, button in self.buttons.items():
            button.setProperty("kind", "link")
            button.setCursor(Qt.CursorShape.PointingHandCursor)
            button.setStyleSheet("QPushButton { text-align: left; padding: 3px 0; }")
            button.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
            title = plain_label(context, _TITLES[name], role=Role.DIM)
            title.setAlignment(Qt.AlignmentFlag.AlignTop)
            title.setContentsMargins(0, UNIT, 0, 0)
            cell = self._cells[name]
            cell.addWidget(button)
            if name == "distance":
                cell.addWidget(self.distance)
            self._form.addRow(title, cell)
            if name == "replicated":
                self.replica_rows = ReplicaRows(controller, context, self._form)
        self.buttons["distance"].clicked.connect(self._open_distance)
        self.distance.closed.connect(self._close_distance)

    def _open_distance(self) -> None:
        self.distance.open_at(self._distance_km)
        self.buttons["distance"].hide()

    def _close_distance(self) -> None:
        self.buttons["distance"].show()
        if self.distance.hasFocus():
            self.buttons["distance"].setFocus(Qt.FocusReason.OtherFocusReason)

    def show_design(self, design: Design) -> None:
        link = _longest_link(design)
        self._distance_km = known_distance_km(design)
        self.buttons["distance"].setEnabled(link is not None)
        for name, cell in self._cells.items():
            is_used = name not in fields_of(design).unused_guide_rows
            if self._form.isRowVisible(cell) is not is_used:
                self._form.setRowVisible(cell, is_used)
                self.distance.hide()
        self.replica_rows.show_design(design)
        for name, facts in _facts(design).items():
            lines = [self._context.text(fact) for fact in facts or (msg("not set"),)]
            value = " · ".join(lines)
            self.buttons[name].setText("\n".join(lines))
            self.buttons[name].setToolTip(value)
            self.buttons[name].setAccessibleName(f"{self._context.text(_TITLES[name])}: {value}")


def _longest_link(design: Design) -> NetworkLink | ReplicationLink | None:
    own = (link for link in inter_site_links(design) if isinstance(link, NetworkLink) or not is_on_routes(design, link))
    return max(own, key=lambda link: (link.distance_km, link.rtt_us), default=None)


def _distance(design: Design) -> Iterator[Message | str]:
    if (link := _longest_link(design)) is not None and (link.distance_km or is_one_location(design)):
        yield DISTANCE.text(link.distance_km)
        yield msg("{name} {time}", name="RTT", time=milliseconds_text(link.rtt_us))


def _facts(design: Design) -> dict[str, tuple[Message | str, ...]]:
    memory_mib = sum(vm.memory.startup_mib for vm in design.vms if vm.is_vm)
    vms = sum(vm.is_vm for vm in production_vms(design))
    san = (name_of_choice(design.san),) if design.uses_iscsi and not has_only_own_disks(design) else ()
    return {
        "replicated": (msg_n("{some} of {n} VM", "{some} of {n} VMs", vms, some=len(replicated_vms(design))),),
        "workload": (role_counts(design.vms), msg("{memory} at startup", memory=memory_text(memory_mib))),
        "distance": tuple(_distance(design)),
        "network": (layout_name(design.network_layout), *san),
        "targets": tuple(_targets(design)),
    }


def _targets(design: Design) -> Iterator[Message]:
    """Yield every target that Compare checks, including the default ones."""
    targets = design.cluster.targets
    yield from _by_case(design)
    if design.requires_restart_on_site:
        yield msg("Restart on site")
    if targets.headroom_percent is not None:
        yield msg("{percent} free memory", percent=percent_text(targets.headroom_percent))
    if targets.availability_percent is not None:
        share = msg("{value}\u00a0%", value=Decimal(targets.availability_percent, 6, keep_zeros=False))
        yield msg("{percent} available", percent=share)
    for title, time_ms in ((msg("Blackout"), targets.blackout_ms), (msg("Write latency"), targets.write_ms)):
        if time_ms is not None:
            yield msg("{name} {time}", name=title, time=duration_text(microseconds(time_ms / 1000)))
    if design.cluster.has_only_assumed_targets and not tier_groups(design):
        yield msg("(defaults)")


def _by_case(design: Design) -> Iterator[Message]:
    targets = design.cluster.targets
    component, site = map(design.cluster.recovery_targets, FailureCase)
    if groups := tier_groups(design):
        yield msg_n("Recovery in {n} tier", "Recovery in {n} tiers", sum(bool(group.tier) for group in groups))
        if count := sum(len(group.vms) for group in groups if group.is_from_backup):
            yield msg_n("{n} VM from backup", "{n} VMs from backup", count)
    elif component == site or not targets.covers_site_loss:
        yield from _recovery(component)
    else:
        yield from (msg("Component: {target}", target=target) for target in _recovery(component, is_brief=True))
        yield from (msg("Site: {target}", target=target) for target in _recovery(site, is_brief=True))
    if not targets.covers_site_loss and not groups:
        yield msg("Site: {target}", target=msg("not set"))


def _recovery(targets: RecoveryTargets, *, is_brief: bool = False) -> Iterator[Message]:
    if targets.is_automatic:
        yield msg_in("recovery", "automatic") if is_brief else msg("Automatic recovery")
    else:
        yield msg_in("recovery", "may be manual") if is_brief else msg("Recovery may be manual")
    for name, time_s in (("RTO", targets.rto_s), ("RPO", targets.rpo_s)):
        if time_s is not None:
            yield msg("{name} {time}", name=name, time=duration_text(microseconds(time_s)) if time_s else "0")
