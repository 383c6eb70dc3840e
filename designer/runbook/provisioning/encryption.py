"""The build step that encrypts live migrations between the sites, as rule NE02 advises."""

from collections.abc import Iterator, Sequence

from designer.base.texts import msg
from designer.model.design import Design
from designer.model.vm_generation import vm_generation
from designer.model.workload import VirtualMachine
from designer.resilience.network.migration_options import encrypts_migrations
from designer.runbook.dialect import Dialect
from designer.runbook.loops import repeated, when
from designer.runbook.quoting import quoted
from designer.runbook.steps import RunbookCommand, RunbookStep

_VM = "-ComputerName $Node -VMName $Name"
# An empty key protector has 4 bytes. A new one in place of an existing one would lock the VM's virtual TPM.
ADD_KEY_PROTECTOR = when(f"(Get-VMKeyProtector {_VM}).Length -le 4", f"Set-VMKeyProtector {_VM} -NewLocalKeyProtector")
_ENCRYPT = (*ADD_KEY_PROTECTOR, f"Set-VMSecurity {_VM} -EncryptStateAndVmMigrationTraffic $true")


def encryption_step(design: Design, dialect: Dialect, vms: Sequence[VirtualMachine]) -> Iterator[RunbookStep]:
    rows = [{"Name": quoted(vm.name), "Node": quoted(design.name_of(vm.node))} for vm in vms if vm_generation(vm) == 2]
    if rows and dialect is Dialect.W2016 and encrypts_migrations(design):
        yield RunbookStep(
            msg("Encrypt the live migrations of the VMs"),
            (RunbookCommand(repeated(rows, *_ENCRYPT), ("S60", "S66")),),
            seen=msg(
                "Every server holds the certificates of all servers, with their private keys, and they are backed up."
            ),
            points=(
                msg(
                    "Afterwards, export the store Shielded VM Local Certificates of each server with the private "
                    "keys, and import it on all other servers. A VM cannot start on a server that lacks its "
                    "certificates."
                ),
            ),
            notes=(msg("Skip this step if the links between the sites are encrypted."),),
        )
