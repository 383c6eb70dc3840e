"""Put a design on another Windows version or storage product, however much of it is drawn."""

from designer.base.frozen import Frozen
from designer.editing.support.auto_storage import (
    has_storage_at_both_sites,
    on_product,
    unlinked_arrays,
    with_automatic_storage,
)
from designer.editing.support.removal import without
from designer.model.defaults.names import DefaultNames
from designer.model.design import Design
from designer.model.design_platform import Platform
from designer.model.era import Era
from designer.model.link import NetworkLink
from designer.model.node import Node
from designer.model.policy import ClusterSettings
from designer.model.replica import ReplicaSettings
from designer.model.set_values import kind_at, values_of
from designer.model.site import SiteRole
from designer.planning.generate import generate_values
from designer.planning.network.san import usual_san
from designer.planning.platforms import platform_of, template
from designer.planning.storage_choice import StorageChoice, is_unstretched, mediator_places
from designer.planning.structure import unstretched
from designer.planning.structure.era_change import built_on

_HARDWARE = ("hbas", "drives", "drive_gib", "pool_reserve_mib")


def started_on(design: Design, platform: Platform) -> Design:
    """Give a design without nodes or storage the wizard's cluster settings; entered ones are kept."""
    old = ClusterSettings() if design.platform is None else _settings(design.platform)
    replica = _replication(design, platform) if platform.product.replicates_vms else None
    cluster = _rebased(design.cluster, old, _settings(platform)).evolve(replica=replica)
    if design.platform is None or not platform.product.has_iscsi:
        design = design.evolve(san=usual_san(platform.product))
    return design.evolve(platform=platform, cluster=cluster, orders_by_need=True)


def with_platform(design: Design, platform: Platform, words: DefaultNames) -> Design:
    """Return the design on the platform. Settings at the old platform's default take the new default."""
    old = platform_of(design)
    # The version comes first, because the new product may not run on the old one.
    if design.nodes and old.era is not platform.era:
        design = built_on(design, platform.era)
        old = old.evolve(era=platform.era)
    if old.storage != platform.storage:
        design = _with_product(design, old, old.evolve(storage=platform.storage), words)
    return design.evolve(platform=platform) if design.nodes else started_on(design, platform)


def with_era(design: Design, era: Era) -> Design:
    """Return the design on this Windows version with its present product, whether or not that runs on it."""
    return built_on(design, era) if design.nodes else started_on(design, platform_of(design).evolve(era=era))


def _with_product(design: Design, old: Platform, new: Platform, words: DefaultNames) -> Design:
    if is_unstretched(design) or new.product.replicates_vms or new.product.is_for_one_site:
        if _can_convert(design, new):
            return on_product(design, new.product, words).evolve(platform=new)
        design = _reshaped(design, new)
    elif has_storage_at_both_sites(design) and not (design.platform and unlinked_arrays(design)):
        design = on_product(design, new.product, words)
        return design.evolve(platform=new, networks=_with_defaults(design, old, new).networks)
    usual = template(new).arrays
    pooled = {site.id for site in design.sites if not usual or site.role in new.product.pooled_sites}
    gone = [lun.id for lun in design.luns] + [pool.id for pool in design.pools]
    gone += [array.id for array in design.arrays if array.site in pooled]
    gone += [mediator.id for mediator in design.mediators if not mediator_places(new.product)]
    design = _with_defaults(without(design, tuple(gone)), old, new)
    if old.product.pooled_sites or new.product.pooled_sites:  # the sites may differ in their hardware
        like = {template(new).site(node.site).role: node for node in template(new).nodes}
        nodes = (node.with_fields_of(like.get(design.site(node.site).role, node), _HARDWARE) for node in design.nodes)
        design = design.evolve(nodes=tuple(nodes))
    arrays = tuple(usual[0].evolve(id=array.id, name=array.name, site=array.site) for array in design.arrays)
    design = with_automatic_storage(design.evolve(arrays=arrays, platform=new), words)
    return generate_values(design, values_of(design, [link.id for link in design.network_links]))


def _can_convert(design: Design, new: Platform) -> bool:
    """Whether each site that the conversion starts from has nodes. It adds or removes the second site itself."""
    is_one_enough = platform_of(design).product.is_for_one_site or new.product.is_for_one_site
    roles = (SiteRole.PRIMARY,) if is_one_enough else (SiteRole.PRIMARY, SiteRole.SECONDARY)
    return {design.site(node.site).role for node in design.nodes}.issuperset(roles)


def _reshaped(design: Design, new: Platform) -> Design:
    """Give a half-drawn design the sites, clusters and links of the platform."""
    if new.product.replicates_vms:
        design = without(design, tuple(link.id for link in design.replication_links))
        design = unstretched.with_replica(design, _replication(design, new))
        return generate_values(design, values_of(design, [link.id for link in design.network_links]))
    design = unstretched.as_one_cluster(design)
    standby = design.site_with_role(SiteRole.SECONDARY)
    return without(design, (standby.id,)) if standby and new.product.is_for_one_site else design


def _replication(design: Design, platform: Platform) -> ReplicaSettings:
    old = design.replica or ReplicaSettings()
    choice = StorageChoice(platform.product, interval_s=old.chosen_interval_s, product_name=old.product_name)
    return unstretched.replica_settings(design, choice)


def _with_defaults(design: Design, old: Platform, new: Platform) -> Design:
    before, after = template(old), template(new)
    # The new template may name nodes and networks that the design lacks.
    usual_group = after.groups[0].with_fields_of(before.groups[0], ("preferred_owners", "possible_owners"))
    usual_link = after.network_links[0].evolve(networks=before.network_links[0].networks)
    return design.evolve(
        cluster=_rebased(design.cluster, _settings(old), _settings(new)),
        nodes=tuple(_rebased_element(node, before.nodes[0], after.nodes[0]) for node in design.nodes),
        vms=tuple(_rebased(vm, before.vms[0], after.vms[0].evolve(luns=before.vms[0].luns)) for vm in design.vms),
        groups=tuple(_rebased(group, before.groups[0], usual_group) for group in design.groups),
        networks=after.networks if design.networks == before.networks else design.networks,
        network_links=tuple(
            _rebased_element(link, before.network_links[0], usual_link) for link in design.network_links
        ),
    )


def _settings(platform: Platform) -> ClusterSettings:
    """Return the wizard's cluster settings, without the client's facts and what depends on sites and a witness."""
    cluster = template(platform).cluster.with_fields_of(ClusterSettings(), ("requirements",))
    cluster = cluster.evolve(spreads_vms=False, is_spread_unstated=True)  # drawn VMs stay where they were put
    return cluster.evolve(quorum=ClusterSettings().quorum.evolve(dynamic=cluster.quorum.dynamic), replica=None)


def _rebased_element[Element: (Node, NetworkLink)](element: Element, old: Element, new: Element) -> Element:
    """Whether a generated value follows is stored, so its number is not compared."""
    generated = [name for name in type(element).model_fields if kind_at(element, name)]
    return _rebased(element, old, new).with_fields_of(element, generated)


def _rebased[Value: Frozen](value: Value, old: Value, new: Value) -> Value:
    """Merge three ways: each field that still has its ``old`` value takes the ``new`` one."""
    changes = {}
    for name in type(value).model_fields:
        own, before, after = getattr(value, name), getattr(old, name), getattr(new, name)
        if own == before:
            changes[name] = after
        elif isinstance(own, Frozen) and type(own) is type(before) is type(after):
            changes[name] = _rebased(own, before, after)
    return value.evolve(**changes)
