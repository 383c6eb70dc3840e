"""The title and the unit of each rate from which parts are estimated."""

from collections.abc import Mapping

from designer.base.texts import Message, msg
from designer.model.prices import Rate

_ONCE, _YEARLY, _PERCENT = msg("EUR"), msg("EUR a year"), msg("% of the estimate, a year")

_TEXTS: Mapping[Rate, tuple[Message, Message]] = {
    Rate.SERVER: (msg("Server, base price"), _ONCE),
    Rate.SERVER_CORE: (msg("Server, per core"), _ONCE),
    Rate.SERVER_GIB: (msg("Server, per GiB of memory"), _ONCE),
    Rate.FOUR_SOCKET_PERCENT: (msg("Server with more than two CPUs"), msg("% on top")),
    Rate.SERVER_YEARLY: (msg("Server, ports, space, power and care"), _YEARLY),
    Rate.DRIVE: (msg("Drive, base price"), _ONCE),
    Rate.DRIVE_TIB: (msg("Drive, per TiB"), _ONCE),
    Rate.SUPPORT_PERCENT: (msg("Support of servers, drives and arrays"), _PERCENT),
    Rate.DATACENTER_PACK: (msg("Windows Server Datacenter, per two-core pack"), _ONCE),
    Rate.STANDARD_PACK: (msg("Windows Server Standard, per two-core pack"), _ONCE),
    Rate.ARRAY: (msg("Array, base price"), _ONCE),
    Rate.ARRAY_TIB: (msg("Array, per usable TiB"), _ONCE),
    Rate.ARRAY_ACTIVE_ACTIVE: (msg("Array, extra for active-active replication"), _ONCE),
    Rate.SWITCH: (msg("Ethernet switch, base price"), _ONCE),
    Rate.SWITCH_PORT: (msg("Ethernet switch, per port"), _ONCE),
    Rate.FABRIC: (msg("Fibre Channel switch, for 24 ports"), _ONCE),
    Rate.CIRCUIT_YEARLY: (msg("Inter-site circuit, base price"), _YEARLY),
    Rate.CIRCUIT_GBIT_YEARLY: (msg("Inter-site circuit, per Gbit/s (a third above 10)"), _YEARLY),
    Rate.CIRCUIT_DISTANCE_PERCENT: (msg("Inter-site circuit, per 100\u00a0km"), msg("% on top")),
    Rate.FIBRE: (msg("Own fibre, per path"), _ONCE),
    Rate.OPTICS_GBIT: (msg("Optics for both ends, per Gbit/s"), _ONCE),
    Rate.FCIP_GATEWAY: (msg("FCIP gateway"), _ONCE),
    Rate.WITNESS: (msg("Witness or mediator"), _ONCE),
    Rate.WITNESS_LINK_YEARLY: (msg("Link to the witness"), _YEARLY),
    Rate.ENABLER_LICENCE: (msg("Cluster Enabler licence, per server"), _ONCE),
    Rate.ARRAY_LICENCE: (msg("Replication licence, per array"), _ONCE),
    Rate.REPLICATION_PRODUCT: (msg("Third-party replication, base price"), _ONCE),
    Rate.REPLICATION_VM_YEARLY: (msg("Third-party replication, per VM"), _YEARLY),
    Rate.REPOSITORY: (msg("Backup repository, base price"), _ONCE),
    Rate.REPOSITORY_TIB: (msg("Backup repository, per usable TiB"), _ONCE),
    Rate.BACKUP_LINE_YEARLY: (msg("Line to the off-site copy, base price"), _YEARLY),
    Rate.BACKUP_LINE_GBIT_YEARLY: (msg("Line to the off-site copy, per Gbit/s"), _YEARLY),
}


def rate_title(rate: Rate) -> Message:
    return _TEXTS[rate][0]


def rate_unit(rate: Rate) -> Message:
    return _TEXTS[rate][1]


def is_yearly_amount(rate: Rate) -> bool:
    return rate_unit(rate) == _YEARLY
