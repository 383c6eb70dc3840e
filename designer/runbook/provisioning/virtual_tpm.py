"""Steps that give VMs a virtual TPM, and let every node open it.

A VM's key protector is tied to the guardian certificates of the node that created it. Any other node, also one of
the standby cluster, needs a copy of them to start the VM (S531).
"""

from collections.abc import Iterator, Sequence

from designer.base.texts import msg
from designer.model.design import Design
from designer.model.vm_generation import has_virtual_tpm, needs_tpm
from designer.model.workload import VirtualMachine
from designer.runbook.dialect import Dialect
from designer.runbook.loops import repeated
from designer.runbook.provisioning.encryption import ADD_KEY_PROTECTOR
from designer.runbook.provisioning.guardian_certificates import SAVE_CERTIFICATES
from designer.runbook.quoting import quoted
from designer.runbook.steps import RunbookCommand, RunbookStep

_ENABLE = "Enable-VMTPM -ComputerName $Node -VMName $Name"


def tpm_steps(design: Design, dialect: Dialect, vms: Sequence[VirtualMachine]) -> Iterator[RunbookStep]:
    """Yield the steps within one cluster, for VMs that are turned off."""
    with_tpm = list(filter(needs_tpm, vms))
    if not (with_tpm and has_virtual_tpm(design)):
        return
    rows = [{"Name": quoted(vm.name), "Node": quoted(design.name_of(vm.node))} for vm in with_tpm]
    command = RunbookCommand(repeated(rows, *ADD_KEY_PROTECTOR, _ENABLE))
    yield RunbookStep(
        msg("Add a virtual TPM to the VMs that need one"),
        (command,) if dialect is Dialect.W2016 else (),
        seen=msg("Secure Boot and the TPM are enabled for {vms}.", vms=tuple(vm.name for vm in with_tpm)),
        # Several nodes save their certificates in the next step.
        points=(SAVE_CERTIFICATES,) if len(design.nodes) == 1 else (),
        notes=(msg("The new TPM is empty. Before you copy in an encrypted disk, have its BitLocker recovery key."),),
        references=("S530",),
    )
    yield from certificate_step(design, with_tpm)


def certificate_step(design: Design, vms: Sequence[VirtualMachine]) -> Iterator[RunbookStep]:
    """Yield the step after which all nodes of the design, which may have two clusters, can start these VMs."""
    names = tuple(vm.name for vm in vms if needs_tpm(vm))
    if not (names and has_virtual_tpm(design) and len(design.nodes) > 1):
        return
    copying = msg(
        "Export the store Shielded VM Local Certificates with the private keys from each server that has it, and "
        "import it on all of these servers: {nodes}.",
        nodes=tuple(node.name for node in design.nodes),
    )
    yield RunbookStep(
        msg("Copy the guardian certificates to every server"),
        points=(copying,),
        seen=msg(
            "Every server holds the certificates of all servers, with their private keys, and they are backed up."
        ),
        notes=(msg("A server without them cannot start {vms}.", vms=names),),
        references=("S531",),
        is_condition=True,
    )
