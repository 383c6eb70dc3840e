"""The certificates without which a restored VM cannot start.

Build gives a VM a key protector for its virtual TPM, or to encrypt its migrations. Only the nodes hold the certificates
that open it (S531). A backup of the VM lacks them, and a reinstalled node has lost them, so they are saved separately.
"""

from designer.base.texts import msg
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design
from designer.model.vm_generation import has_virtual_tpm, needs_tpm, vm_generation
from designer.resilience.network.migration_options import encrypts_migrations

SAVE_CERTIFICATES = msg(
    "Export the store Shielded VM Local Certificates of each server with the private keys. Keep the files with the "
    "best-protected backup, outside any VM, and their password offline."
)
IMPORT_CERTIFICATES = msg(
    "On each new or reinstalled host, import the saved certificates of all servers, with their private keys, into the "
    "store Shielded VM Local Certificates."
)


def has_key_protectors(design: Design) -> bool:
    """Whether Build gives any VM a key protector."""
    for cluster in each_cluster(design):
        if has_virtual_tpm(cluster) and any(map(needs_tpm, cluster.vms)):
            return True
        if encrypts_migrations(cluster) and any(vm.is_vm and vm_generation(vm) == 2 for vm in cluster.vms):
            return True
    return False
