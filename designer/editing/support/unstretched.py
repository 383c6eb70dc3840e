"""Tell the designs that are not meant to be stretched from those that only lack their second site so far."""

from designer.model.design import Design
from designer.model.storage.catalogue import NO_REPLICATION
from designer.planning.platforms import platform_of


def stays_at_one_site(design: Design) -> bool:
    return design.is_single_site and platform_of(design).product is NO_REPLICATION


def is_unstretched(design: Design) -> bool:
    """Whether each cluster keeps to one site: with Hyper-V Replica, and without replication."""
    return design.replica is not None or stays_at_one_site(design)
