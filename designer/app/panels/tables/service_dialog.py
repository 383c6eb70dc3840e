"""Marks some VMs as one service that protects itself, from the VM table or from Compare."""

from collections.abc import Sequence

from PySide6.QtWidgets import QButtonGroup, QLineEdit, QRadioButton, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import column, form
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.parts import PADDING, compact_label, show_or_hide
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg
from designer.base.units import duration_text, microseconds
from designer.drawing.graphics.ink import Role
from designer.editing.requirements.service_marks import MarkService
from designer.model.labels.choice_labels import name_of_choice
from designer.model.services import ASYNC_GROUP_LOSS_S, DIRECTORY_LOSS_S, GROUP_TAKEOVER_S
from designer.model.workload import SERVICE_NAME_LENGTH, ServiceKind, VirtualMachine
from designer.resilience.evaluation.name_lists import named

_WIDTH = 520
_INDENT = 26


class ServiceDialog(Dialog):
    def __init__(
        self,
        controller: DocumentController,
        context: AppContext,
        design_id: str,
        vm_ids: Sequence[str],
        *,
        parent: QWidget,
    ) -> None:
        super().__init__(parent, "service", context.text(msg("Service that protects itself")))
        self._controller = controller
        self._context = context
        self._design_id = design_id
        self._vm_ids = tuple(vm_ids)
        design = controller.project.design(design_id)
        vms = design.vms_by_id(vm_ids)

        about = compact_label(context)
        text = msg(
            "If one of {vms} is lost, another takes over. The times are our assumptions.", vms=named(design, vm_ids)
        )
        about.setText(context.text(text))
        self.name = QLineEdit(_proposed_name(vms), maxLength=SERVICE_NAME_LENGTH)
        layout = column(about, form((context.text(msg("Service")), self.name)), margins=16, spacing=PADDING)
        self.kinds: dict[ServiceKind | None, QRadioButton] = {}
        group = QButtonGroup(self)
        for kind, meaning in _meanings().items():
            button = self.kinds[kind] = QRadioButton(context.text(name_of_choice(kind) if kind else msg("Not marked")))
            group.addButton(button)
            hint = compact_label(context, Role.DIM)
            hint.setText(context.text(meaning))
            hint.setContentsMargins(_INDENT, 0, 0, 0)
            layout.addLayout(column(button, hint, spacing=0))
        self.error_label = compact_label(context, Role.FAILED)
        self.buttons = ButtonBox(self, context, msg("OK"), self._mark)
        layout.addLayout(column(self.error_label, self.buttons))
        self.setLayout(layout)

        self.error_label.hide()
        self.kinds[_proposed_kind(vms)].setChecked(True)
        self.name.textChanged.connect(self._check)
        self._check()
        self.resize(_WIDTH, self.heightForWidth(_WIDTH))

    def _check(self) -> None:
        self.buttons.main.setEnabled(bool(self.name.text().strip()))

    def _mark(self) -> None:
        kind = next(kind for kind, button in self.kinds.items() if button.isChecked())
        try:
            self._controller.attempt(MarkService(self._design_id, self.name.text(), kind, self._vm_ids))
        except DesignerError as refused:
            show_or_hide(self.error_label, self._context.text(refused.message))
            return
        self.accept()


def _meanings() -> dict[ServiceKind | None, Message]:
    takeover = duration_text(microseconds(GROUP_TAKEOVER_S))
    return {
        ServiceKind.CONTROLLERS: msg(
            "At once. With a controller's disks, the directory loses up to {loss} of changes.",
            loss=duration_text(microseconds(DIRECTORY_LOSS_S)),
        ),
        ServiceKind.SYNC_GROUP: msg(
            "Automatically after {time}, without loss of data. The group has its own witness at a third site.",
            time=takeover,
        ),
        ServiceKind.ASYNC_GROUP: msg(
            "{time} after an administrator has decided. Up to {loss} of data is lost.",
            time=takeover,
            loss=duration_text(microseconds(ASYNC_GROUP_LOSS_S)),
        ),
        None: msg("No VM takes over from another."),
    }


def _proposed_name(vms: Sequence[VirtualMachine]) -> str:
    """Propose the service's name: one that a VM already has, or else "SQL" for a first VM called SQL01."""
    stem = vms[0].name.rstrip("0123456789-_ ") or vms[0].name
    return next((vm.service for vm in vms if vm.service.strip()), stem[:SERVICE_NAME_LENGTH])


def _proposed_kind(vms: Sequence[VirtualMachine]) -> ServiceKind:
    """Propose the service's kind: one that a VM already has, or else domain controllers if all VMs are such.

    Otherwise propose an asynchronous group, which promises least.
    """
    for vm in vms:
        if vm.service_kind is not None:
            return vm.service_kind
    return ServiceKind.CONTROLLERS if all(vm.is_domain_controller for vm in vms) else ServiceKind.ASYNC_GROUP
