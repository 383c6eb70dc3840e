"""What a client does about a row that is open or missed. No action names a field or a command of the program."""

from collections.abc import Sequence

from designer.base.texts import Message, msg
from designer.base.units import rate_text
from designer.infrastructure.storage.racks import SiteText
from designer.model.design import Design
from designer.resilience.evaluation.name_lists import hosts_text

# Failures
ALLOW_RESTART = msg("Have the design changed so that all VMs can restart")
ADD_SECOND_SITE = msg("Add a second site, or agree that a lost site is not covered")
REPLICATE = msg("Have these VMs replicated, or agree that they rely on backup")
AGREE_DELIVERY = msg("Agree on a delivery time for replacement hardware")
DECIDE_WITNESS = msg("Add a witness at a third site, or accept that an administrator recovers a lost site")
AGREE_MANUAL = msg("Agree on recovery by an administrator, or have the design changed")
AGREE_RESTART_ELSEWHERE = SiteText(
    msg("Accept that VMs restart at the other site, or add a server"),
    msg("Accept that VMs restart in the other rack, or add a server"),
)
ORDER_OWNERS = msg("Have the nearest servers listed first among the VMs' preferred owners")
PROTECT_BACKUP = msg("Add an immutable or offline backup")
COPY_BACKUP = msg("Keep a copy of the backups at another site")
AGREE_TARGET = msg("Agree on an easier target, or have the design changed")

# Capacity
ORDER_MEMORY = msg("Order more memory, or another server")
ORDER_CORES = msg("Order more cores, or another server")
ORDER_STORAGE = msg("Order more storage")
CONFIRM_SIZES = msg("Provide the missing sizes of the VMs")
CONFIRM_REDUCTION = msg("Have the array vendor confirm the data reduction in writing")

# Links
ORDER_BANDWIDTH = msg("Order more bandwidth between the sites")
CHOOSE_NEARER_SITE = msg("Choose a nearer site, or replication that tolerates the distance")

# Products
CONFIRM_SUPPORT = msg("Have the vendor confirm its support in writing")
CHOOSE_STORAGE = msg("Agree on this storage, or choose another design")
CHOOSE_WINDOWS = msg("Agree on a later Windows Server version, or choose other storage")
UPGRADE_WINDOWS = msg("Plan the upgrade to a supported Windows Server version")
CORRECT_ERROR = msg("Have the design corrected before ordering")


def provide(value: Message) -> Message:
    """Ask for a value that nobody has given, such as "the storage product"."""
    return msg("Provide {value}", value=value)


def remove_weak_point(part: Message) -> Message:
    return msg("Remove the single point of failure: {part}", part=part)


def agree_on_downtime(time: Message) -> Message:
    return msg("Agree on {time} of downtime, or have the design changed", time=time)


def agree_on_data_loss(time: Message) -> Message:
    return msg("Agree on {time} of data loss, or have the design changed", time=time)


def agree_on_both(downtime: Message, loss: Message) -> Message:
    return msg(
        "Agree on {time} of downtime and {loss} of data loss, or have the design changed", time=downtime, loss=loss
    )


def add_memory(design: Design, node_ids: Sequence[str], *, stays_manual: bool = False) -> Message:
    """Name the servers that lack memory. With ``stays_manual``, say that memory mends only a part of the miss."""
    if not node_ids:
        return ORDER_MEMORY
    nodes = hosts_text(design, node_ids)
    if stays_manual:
        return msg("Add memory to {nodes}; recovery will still be manual", nodes=nodes)
    return msg("Add memory to {nodes}, or order more servers", nodes=nodes)


def add_memory_on_site(design: Design, node_ids: Sequence[str]) -> Message:
    return msg("Add memory to {nodes}, or accept that VMs restart elsewhere", nodes=hosts_text(design, node_ids))


def order_bandwidth(rate_mbit: int) -> Message:
    return msg("Order {rate} between the sites", rate=rate_text(rate_mbit))


def upgrade_route(name: str, rate_mbit: int) -> Message:
    return msg("Upgrade {link} to {rate}", link=name, rate=rate_text(rate_mbit))


def obtain_bandwidth(rate: Message) -> Message:
    """The client has said that this much cannot be had."""
    return msg("Obtain {rate} between the sites, or replicate fewer VMs", rate=rate)


def confirm_bandwidth(rate_mbit: int) -> Message:
    return msg("Confirm that the carrier can deliver {rate}", rate=rate_text(rate_mbit))


def order_product(product: Message | str) -> Message:
    return msg("Order {product} instead", product=product)


def lock_first_backup(time: Message) -> Message:
    return msg("Make the primary backup immutable, not just its copy, to cut the restore to {time}", time=time)


def change_design(changes: tuple[Message, ...]) -> Message:
    """The ``changes`` have been tried, and the design then meets every target."""
    return msg("Ask us to change the design to have {changes}", changes=changes)
