"""Describe a kind of part that no design may have any more, from its spelling in the typed prices."""

from collections import Counter
from typing import assert_never

from designer.base.texts import Message, msg, msg_n, with_commas
from designer.base.units import MIB_PER_GIB, memory_text, rate_text
from designer.costs.additions import UPGRADE_NAMES, upgrade_size_text
from designer.costs.backup import LINE_TITLE, REPOSITORY_TITLE, repository_details
from designer.costs.licences import unit_name
from designer.costs.specifications import (
    ArraySpec,
    BackupLineSpec,
    CircuitSpec,
    DriveSpec,
    FabricSwitchSpec,
    FibreSpec,
    LicenceSpec,
    LocalDisksSpec,
    LumpSumSpec,
    OneSizeSpec,
    PartSpec,
    ReplicationProductSpec,
    RepositorySpec,
    ServerSpec,
    SwitchSpec,
    UpgradeSpec,
    WitnessSpec,
    is_windows_licence,
    product_word,
    specification_of,
)
from designer.model.drives import drive_size_text
from designer.model.labels.choice_labels import name_of_choice

PRODUCT_NAMES = {
    "server": msg("Server"),
    "array": msg("Array"),
    "own-disks": msg("Local disks"),
    "switch": msg("Switch"),
    "fabric": msg("Storage fabric"),
    "licence": msg("Licences"),
    "replication-product": msg("Licences"),
    "mediator": msg("Mediator"),
    "witness": msg("Witness"),
    "replication-link": msg("Replication link"),
    "network-link": msg("Inter-site network link"),
    "third-site-link": msg("Network link to the third site"),
    "inter-switch-link": msg("Inter-switch link for host paths"),
    "fibre": msg("Own fibre with optics"),
    "fcip-gateway": msg("FCIP gateway"),
    "witness-link": msg("Link to the witness"),
    "repository": REPOSITORY_TITLE,
    "backup-line": LINE_TITLE,
    "drive": msg("Drive"),
    **{upgrade.value: name for upgrade, name in UPGRADE_NAMES.items()},
}
"""By the first word of a kind. Any other kind, such as a box, is no product that another project could buy."""


def is_same_product(kind: str, other: str) -> bool:
    """Whether two kinds differ only in their specification, as two servers or two editions of Windows do."""
    if is_windows_licence(kind):
        return is_windows_licence(other)
    if product_word(kind) == "licence":
        return kind == other
    return product_word(kind) == product_word(other)


def quoted_details(quoted: str, kind: str) -> tuple[Message | str, ...]:
    """Describe the ``quoted`` kind by the details in which it differs from ``kind``."""
    quoted_spec = specification_of(quoted)
    spec = specification_of(kind)
    differences: tuple[Message | str, ...] = ()
    if quoted_spec is not None and spec is not None:
        differences = tuple(detail for detail in _details(quoted_spec) if detail and detail not in _details(spec))
    return differences or (msg("another specification"),)


def kind_text(kind: str) -> Message:
    """Name one of the ``PRODUCT_NAMES`` with its details. A kind that cannot be read is quoted as it is spelled."""
    title = PRODUCT_NAMES[product_word(kind)]
    spec = specification_of(kind)
    details: list[Message | str] = [kind] if spec is None else _details(spec)
    return with_commas(title, *(detail for detail in details if detail))


def kind_details(kind: str) -> list[Message | str]:
    """Return what the kind specifies, such as a server's cores, memory and adapters."""
    spec = specification_of(kind)
    return [] if spec is None else _details(spec)


def _details(spec: PartSpec) -> list[Message | str]:  # noqa: C901, PLR0912 - one case a kind
    """A detail that the part does not have, such as a switch's model, may be empty."""
    details: list[Message | str]
    match spec:
        case ServerSpec():
            details = _server_details(spec)
        case ArraySpec():
            details = _array_details(spec)
        case LocalDisksSpec():
            details = [memory_text(spec.usable_gib * MIB_PER_GIB)]
        case DriveSpec():
            details = [drive_size_text(spec.capacity_gib)]
        case SwitchSpec() | FabricSwitchSpec():
            details = [msg_n("{n} port", "{n} ports", spec.ports)]
            if isinstance(spec, SwitchSpec):
                details += ["PFC" if spec.has_pfc else "", spec.model]
        case CircuitSpec():
            paths = "" if spec.paths is None else msg_n("{n} path", "{n} paths", spec.paths)
            details = [paths, rate_text(spec.rate_mbit), msg("{n}\u00a0km", n=spec.distance_km)]
        case FibreSpec():
            details = _details(spec.circuit)
        case LicenceSpec():
            details = [msg("{product}, {unit}", product=spec.product, unit=unit_name(spec.metric))]
        case ReplicationProductSpec():
            details = [spec.name]
        case WitnessSpec():
            details = [name_of_choice(spec.witness_kind)]
        case RepositorySpec():
            details = [*repository_details(spec)]
        case BackupLineSpec():
            details = [rate_text(spec.rate_mbit)]
        case UpgradeSpec():
            details = [upgrade_size_text(spec)]
        case OneSizeSpec() | LumpSumSpec():
            details = []
        case _:
            assert_never(spec)
    return details


def _server_details(server: ServerSpec) -> list[Message | str]:
    cores = msg("{count} cores", count=f"{server.processors.count} × {server.processors.size}")
    details: list[Message | str] = [server.cpu_family, cores, memory_text(server.memory_mib)]
    for rate_mbit, count in Counter(server.nic_rates_mbit).items():
        details.append(msg("{n} × NIC {rate}", n=count, rate=rate_text(rate_mbit)))
    if server.drives is not None:
        details.append(msg("{n} × drive {size}", n=server.drives.count, size=drive_size_text(server.drives.size)))
    if server.hbas is not None:
        details.append(msg("{n} × HBA {rate}", n=server.hbas.count, rate=rate_text(server.hbas.size)))
    return details


def _array_details(array: ArraySpec) -> list[Message | str]:
    processors = msg_n("{n} storage processor", "{n} storage processors", array.storage_processors)
    details: list[Message | str] = [array.model, processors, memory_text(array.capacity_gib * MIB_PER_GIB)]
    if array.includes_mirroring:
        details.append(msg("licensed for active-active replication"))
    return details
