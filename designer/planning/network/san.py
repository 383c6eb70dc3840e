"""Fit the nodes' adapters and the arrays' replication to the choice between Fibre Channel and iSCSI."""

from designer.base.texts import Message, msg
from designer.infrastructure.storage.lookup import kind_for, uses_arrays
from designer.model.design import Design
from designer.model.link import LinkProtocol, ReplicationLink, SanProtocol
from designer.model.products import products_of
from designer.model.reference import limits
from designer.model.storage.product import StorageProduct
from designer.planning.network.host_ports import port_rate_mbit


def iscsi_misfit(product: StorageProduct | None) -> Message | None:
    """Say why nodes cannot reach this product's storage over iSCSI."""
    if product is not None and not kind_for(product).has_arrays:
        return msg("{product} has no arrays, and so no iSCSI.", product=product.label)
    if product is not None and not product.has_iscsi:
        return msg("{product} serves hosts over Fibre Channel only.", product=product.label)
    return None


def usual_san(product: StorageProduct | None) -> SanProtocol:
    """Return iSCSI wherever the product has it, since it needs no switches of its own. None is the classic cluster."""
    has_iscsi = product is not None and iscsi_misfit(product) is None
    return SanProtocol.ISCSI if has_iscsi else SanProtocol.FC


def with_supported_san(design: Design) -> Design:
    """Return to Fibre Channel if the design's arrays have nothing else."""
    is_supported = design.san is SanProtocol.FC or all(product.has_iscsi for product in products_of(design))
    return design if is_supported else design.evolve(san=SanProtocol.FC)


def fitted_to_san(before: Design, design: Design) -> Design:
    """Let host adapters, host paths and replication follow the SAN. What the user set since ``before`` stays."""
    leaves_iscsi = before.san is SanProtocol.ISCSI and design.san is SanProtocol.FC
    if not (design.uses_iscsi or (leaves_iscsi and uses_arrays(design))):
        return design
    has_other_san = (before.san, before.uses_iscsi) != (design.san, design.uses_iscsi)
    is_new = has_other_san or products_of(before) != products_of(design)
    hbas = 0 if design.uses_iscsi else limits.MIN_HOST_PATHS.value
    rates = {node.id: port_rate_mbit(node) if design.uses_iscsi else node.hba_rate_mbit for node in design.nodes}
    fitted = design.evolve(
        nodes=tuple(
            node if bool(node.hbas) == bool(hbas) or node.id in design.pool_by_node else node.evolve(hbas=hbas)
            for node in design.nodes
        ),
        san_links=tuple(
            link if link.rate_mbit == rates[link.node] else link.evolve(rate_mbit=rates[link.node])
            for link in design.san_links
        ),
        replication_links=tuple(
            _with_transport(design, link) if is_new or link.id not in before.by_id else link
            for link in design.replication_links
        ),
    )
    return design if fitted == design else fitted


def _with_transport(design: Design, link: ReplicationLink) -> ReplicationLink:
    """Arrays that replicate over Fibre Channel use IP where the hosts do."""
    product = next(iter(products_of(design)), design.platform.product if design.platform else None)
    if product is None or product.protocol is not LinkProtocol.FC or link.carrier is not None:
        return link
    return link.evolve(protocol=product.ip_protocol if design.uses_iscsi else LinkProtocol.FC)
