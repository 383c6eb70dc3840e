"""Order the servers, drives, arrays and switches of the price list by their cost, for sizing to choose from.

Only the list and the rates count here, so that typing a price never changes a size. A server costs its purchase, its
yearly cost over the cost period, and its Windows Server licences. So 32 cores for 18,000 can lose to 24 for 20,000.
"""

from operator import is_

from designer.base.memoize import memoize
from designer.base.texts import as_message
from designer.costs.bom_item import BomItem, PartGroup
from designer.costs.licences import host_licence
from designer.costs.parts import licence_kind
from designer.costs.pricing import Pricing, cost_terms
from designer.model.design import Design
from designer.model.design_platform import USUAL_PLATFORM
from designer.model.node import Node, default_edition
from designer.model.prices import PriceList, ProductList
from designer.model.product_size import (
    NO_LISTED_SIZES,
    ListedArray,
    ListedDrive,
    ListedServer,
    ListedSizes,
    ListedSwitch,
    ProductKind,
)
from designer.model.project import Project
from designer.planning.network.switching import with_fitting_switches


def with_listed_sizes(project: Project) -> Project:
    """Give each variant the sizes of the project's list. Its automatic values stay until it is generated again."""
    for design in project.designs:
        sizes = listed_sizes_for(design, project.prices)
        if sizes != design.listed_sizes:
            listed = design.evolve(listed_sizes=sizes)
            if design.listed_sizes.switches and not sizes.switches:
                listed = with_fitting_switches(listed)  # generating sizes only switches that come from a list
            project = project.with_design(listed)
    return project


def listed_sizes_for(design: Design, prices: PriceList) -> ListedSizes:
    if prices.product_list is None:
        return NO_LISTED_SIZES
    return _ordered_sizes(prices.product_list, design, prices)


def _order_key(_list: ProductList, design: Design, prices: PriceList) -> tuple[object, ...]:
    """Return all that the order depends on, besides the list. Every edit asks for it, and few change it."""
    host = _usual_host(design)
    return cost_terms(design, prices), prices.rates, prices.exchange_rate, host.os, host.edition


@memoize(_order_key, same=is_)
def _ordered_sizes(_list: ProductList, design: Design, prices: PriceList) -> ListedSizes:
    pricing = Pricing(design, prices.evolve(items=()))
    host = _usual_host(design)
    licence_amount = _licence_amount(pricing, host)

    servers: dict[ListedServer, float] = {}
    drives: dict[int, float] = {}
    arrays: dict[ListedArray, float] = {}
    switches: dict[ListedSwitch, float] = {}
    for row in pricing.price_list.preferred_rows:
        size = row.product.size
        if size.kind is ProductKind.SERVER:
            cpus = {"sockets": size.sockets, "cores_per_socket": size.cores // size.sockets}
            server = ListedServer(**cpus, memory_mib=size.memory_mib)
            licence = host_licence(host.evolve(**cpus))
            servers[server] = pricing.row_amount(row) + (licence.count if licence else 0) * licence_amount
        elif size.kind is ProductKind.DRIVE:
            drives[size.capacity_gib] = pricing.row_amount(row)
        elif size.kind in {ProductKind.ARRAY, ProductKind.ACTIVE_ACTIVE_ARRAY}:
            arrays[row.product.as_array] = pricing.row_amount(row)
        elif size.kind in {ProductKind.SWITCH, ProductKind.FC_SWITCH}:
            is_fibre_channel = size.kind is ProductKind.FC_SWITCH
            switch = ListedSwitch(ports=size.ports, rate_mbit=size.rate_mbit, is_fibre_channel=is_fibre_channel)
            switches[switch] = pricing.row_amount(row)

    # At equal cost the larger comes first, so the order of the file's rows cannot matter.
    by_cost = sorted(servers, key=lambda server: (servers[server], -server.memory_mib, -server.cores, server.sockets))
    return ListedSizes(
        servers=tuple(by_cost),
        drives=tuple(ListedDrive(capacity_gib=gib, amount=round(drives[gib], 2)) for gib in sorted(drives)),
        arrays=tuple(sorted(arrays, key=lambda array: (arrays[array], -array.capacity_gib))),
        switches=tuple(sorted(switches, key=lambda switch: (switches[switch], -switch.ports, switch.rate_mbit))),
    )


def _usual_host(design: Design) -> Node:
    """Return a node with the Windows version and edition that the design's servers have, or will get."""
    if design.nodes:
        return design.nodes[0]
    era = (design.platform or USUAL_PLATFORM).era
    return Node(id="host", name="Host", site="site", os=era, edition=default_edition(era))


def _licence_amount(pricing: Pricing, host: Node) -> float:
    licence = host_licence(host)
    if licence is None:
        return 0.0
    part = BomItem(licence_kind(licence), PartGroup.LICENCES, as_message(licence.product), 1)
    return pricing.cost_of(part).unit_amount
