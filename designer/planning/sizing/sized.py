"""The one function that sizes a design (docs/sizing.md)."""

from collections.abc import Collection
from enum import StrEnum
from functools import partial

from designer.model.design import Design
from designer.model.tiers import tier_groups
from designer.planning.sizing.capacity import movable_volumes, separable_vms, with_sized_volumes
from designer.planning.sizing.links import with_sized_links
from designer.planning.sizing.nodes import with_sized_nodes
from designer.planning.sizing.placement import confinable_vms, with_balanced_vms
from designer.planning.structure.by_architecture import structure_of
from designer.planning.structure.local_vms import local_vms
from designer.replica.clusters import clusters_of


class SizedPart(StrEnum):
    """``VOLUMES`` includes the drives of pools and the capacity of arrays. ``PLACEMENT`` changes no hardware.

    ``COPIES`` decides by their tiers which VMs use the second site. The volumes and the placement follow a change.
    """

    COPIES = "copies"
    MEMORY = "memory"
    CPU = "cpu"
    VOLUMES = "volumes"
    LINKS = "links"
    PLACEMENT = "placement"


ALL_PARTS = frozenset(SizedPart)


def sized(design: Design, parts: Collection[SizedPart] = ALL_PARTS) -> Design:
    """Grow or shrink these parts to what the design's facts and choices need, whatever their sizes were before.

    Names, ids, addresses, positions, prices and what the client owns stay.
    """
    memory, cpu, volumes = (part in parts for part in (SizedPart.MEMORY, SizedPart.CPU, SizedPart.VOLUMES))
    start, has_owned = design, any(node.owned for node in design.nodes)
    if has_owned:  # the nodes will differ, so the VMs are placed by their sizes
        design = with_sized_nodes(design, memory=memory, cpu=cpu)
    if SizedPart.COPIES in parts and (tier_groups(design) or local_vms(design)):
        design = structure_of(design).with_copies(
            design, partial(confinable_vms, memory=memory, cpu=cpu), separable_vms
        )
        volumes |= design.groups != start.groups or (design.vms != start.vms and clusters_of(design).copies_volumes)
    if SizedPart.PLACEMENT in parts or design.groups != start.groups:
        design = with_balanced_vms(
            design, movable_volumes(design) if volumes else (), on_equal_nodes=memory and not has_owned
        )
    if volumes:
        design = with_sized_volumes(design)
    if memory or cpu:
        design = with_sized_nodes(design, memory=memory, cpu=cpu)
    if SizedPart.LINKS in parts:
        design = with_sized_links(design)
    return start if design == start else design
