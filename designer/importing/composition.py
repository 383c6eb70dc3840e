"""Build a design from an inventory: the default blueprint, populated with the imported hosts and VMs.

The storage of existing hosts, its replication mode, the witness and the hosts' sizes are marked as unknown if the
inventory lacks them. Anything else that it does not provide comes from the blueprint and is listed as an assumption.
"""

from collections import Counter
from copy import replace
from math import ceil

from designer.base.texts import Message, msg
from designer.importing.collected.matching import match
from designer.importing.collected.networks import with_collected_networks
from designer.importing.collected.roles import with_collected_roles
from designer.importing.collected.settings import with_collected_settings
from designer.importing.collected.volumes import recognised_storage, with_collected_volumes
from designer.importing.collector_file import CollectedCluster
from designer.importing.current_state import record_of, summarise
from designer.importing.draft import ASSUMED_ERA, Draft, ImportOptions
from designer.importing.existing_storage import (
    on_unknown_storage,
    stated_storage,
    storage_assumptions,
    with_stated_mode,
)
from designer.importing.existing_witness import with_located_share, with_unstated_witness_marked
from designer.importing.import_warnings import with_warnings
from designer.importing.inventory import Host, Inventory, Subject
from designer.importing.missing_sizes import require_answers
from designer.importing.names import sanitize_name
from designer.importing.node_mapping import MappedHost, NodeMapping, map_nodes
from designer.importing.parsing import errors
from designer.importing.preferred_site import with_collected_preference
from designer.importing.scope.tier_order import with_declared_tiers, with_numbered_tiers
from designer.importing.selection import chosen, with_guests
from designer.importing.target.variants import sized_draft
from designer.importing.workload import build_workload
from designer.model.addresses import extract_addresses
from designer.model.design import Design
from designer.model.era import Era, facts
from designer.model.node import MOST_NODE_MIB, HostSize, Nic, Node
from designer.model.products import generic_product
from designer.model.project_data.last_import import ImportAnswers
from designer.model.set_values import as_set, automatic_values, with_automatic, with_set
from designer.model.site import SiteRole
from designer.model.value_kind import ValueKind
from designer.planning.auto_layout import arrange
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.kept_values import with_kept_values
from designer.planning.sizing.votes import with_kept_votes
from designer.planning.storage_choice import runs_on
from designer.planning.structure.storage_change import with_storage

_MAX_NAME, _MAX_DETAIL = 120, 80
_MIN_NODE_MIB = 512
_DEFAULT_FRAME = msg(
    "Unless the inventory specifies them, arrays, replication and inter-site links use the defaults of a new design."
)
_DEFAULT_LINKS = msg("The networks and the links between the sites are those of a new design, and are to be confirmed.")
_UNSEEN_LINKS = msg(
    "Windows cannot see the links between the sites. Their number, bandwidth and latency are assumed, and are to be "
    "confirmed."
)
_HIDDEN_WARNINGS = msg("The collector's file is incomplete. Import it with its names to see what is missing.")


def compose(estate: Inventory, wishes: ImportOptions, name: str, answers: ImportAnswers | None = None) -> Draft:
    """Build the draft. ``answers`` say how a table was read; a drawing has none, and no questions.

    Raises ``InventoryUnreadable``, citing the file ``name``, if there are no hosts or VMs, and ``AnswersNeeded``.
    """
    if not estate.hosts and not estate.machines:
        raise errors.empty(name)
    whole = with_guests(estate, wishes)
    part = chosen(whole, wishes)
    if wishes.pseudonyms:
        part = with_numbered_tiers(part)
        if part.collected is not None and part.warnings:
            part = replace(part, warnings=(_HIDDEN_WARNINGS,))
    if wishes.target:
        draft = sized_draft(part, wishes)
    elif part.collected is not None and part.collected.is_more_than_hosts:
        draft = _as_collected(part, part.collected, wishes)
    else:
        draft = _as_it_is(part, wishes, is_drawing=answers is None)
    if answers is not None:
        lines = (line for line in draft.lines if line.subject is Subject.VM)
        require_answers(whole, [vm for vm, line in zip(part.machines, lines, strict=False) if line.element_id])
    first, *others = (with_declared_tiers(design, part.tiers.names) for design in draft.designs)
    if wishes.target is None:
        first = _as_imported(first)
    draft = with_warnings(replace(draft, design=first, others=tuple(others)), part, wishes)
    origin = replace(estate.origin, server="") if wishes.pseudonyms else estate.origin
    last = None if wishes.pseudonyms else record_of(part, draft, wishes, answers or ImportAnswers())
    summary = summarise(whole, part, draft, wishes, file=name).evolve(last_import=last)
    return replace(draft, origin=origin, estate=summary)


def _as_it_is(estate: Inventory, options: ImportOptions, *, is_drawing: bool) -> Draft:
    """Make the hosts the nodes.

    A list without hosts plans a cluster, so nothing in it is unknown. A drawing plans the sizes that it lacks, but not
    its storage or its witness.
    """
    wanted = tuple(machine for machine in estate.machines if not options.why_left_out(machine))
    mapping = map_nodes(estate, options, wanted)
    exists = bool(mapping.lines) and not is_drawing
    has_default_arrays = not exists and not estate.cluster.has_unnamed_storage
    era, assumed_era = _era_of(mapping, options)
    design = _with_nodes(_skeleton(estate, mapping, era, options), mapping, era, options)
    storage = stated_storage(None, options, design, era)
    states_own_luns = not storage.product.uses_csv if storage else has_default_arrays
    workload = build_workload(estate, options, mapping, era, own_luns=states_own_luns)
    lines = (*mapping.lines, *workload.lines)
    design = design.evolve(luns=workload.luns, vms=workload.vms, groups=workload.groups)
    design, widened = _with_enough_processors(design, mapping, estate)
    design = with_located_share(design, estate, lines)
    design = design.evolve(cluster=design.cluster.evolve(host_peak_mib_s=estate.host_peak_mib_s))
    if not has_default_arrays or storage is not None:  # a named product must not keep the blueprint's make of arrays
        design = on_unknown_storage(design, options)
    if storage is not None:
        design = with_storage(design, storage, options.wording)
    if exists or is_drawing:
        design = with_stated_mode(design, estate.cluster.replication_modes)
        design = with_unstated_witness_marked(design, estate.cluster)
    if exists:
        design = _with_unknown_links(_with_unknown_sizes(design, mapping))
    design = with_collected_preference(design, estate.cluster, mapping)
    design = with_kept_votes(design.evolve(layout=arrange(design)))  # the cluster is described as it is

    assumptions = [*estate.assumptions, *mapping.assumptions, *(() if exists else widened)]
    assumptions += assumed_era
    assumptions.append(_DEFAULT_FRAME if has_default_arrays else _DEFAULT_LINKS)
    if options.storage is not None:
        assumptions += storage_assumptions(options.storage, has_volumes=False)
    return Draft(estate.origin, design, lines, (*assumptions, *workload.assumptions))


def _as_collected(estate: Inventory, collected: CollectedCluster, options: ImportOptions) -> Draft:
    """Draw the cluster that the collector has read."""
    # 1. The hosts and VMs, on the sites and stores of their storage product.
    wanted = tuple(machine for machine in estate.machines if not options.why_left_out(machine))
    mapping = map_nodes(estate, options, wanted)
    era, assumed_era = _era_of(mapping, options)
    design = _with_nodes(_skeleton(estate, mapping, era, options), mapping, era, options)
    recognised = recognised_storage(collected, design)
    storage = stated_storage(recognised, options, design, era)
    workload = build_workload(estate, options, mapping, era, own_luns=False)
    lines = (*mapping.lines, *workload.lines)
    vms = tuple(vm.evolve(luns=()) for vm in workload.vms)
    design, _ = _with_enough_processors(design.evolve(vms=vms, groups=workload.groups), mapping, estate)
    if not design.is_single_site:
        design = on_unknown_storage(design, options)
    if storage is not None:
        design = with_storage(design, storage, options.wording)
    design = _with_unknown_links(_with_unknown_sizes(design, mapping))

    # 2. All else that was collected.
    matched = match(collected, estate, lines, hides_names=options.pseudonyms)
    design = with_located_share(with_unstated_witness_marked(design, estate.cluster), estate, lines)
    design = with_collected_roles(with_collected_settings(design, matched), matched)
    product = storage.product if storage else generic_product(design.cluster.generic_arrays)
    design, assumed_volumes = with_collected_volumes(design, matched, product)
    design = with_collected_networks(design, matched)
    design = with_collected_preference(design, estate.cluster, mapping)
    design = with_kept_votes(design.evolve(layout=arrange(design)))

    assumptions = [*mapping.assumptions, *assumed_era, *assumed_volumes]
    if not collected.used_networks:
        assumptions.append(_DEFAULT_LINKS)
    elif not design.is_single_site:
        assumptions.append(_UNSEEN_LINKS)
    if design.arrays:
        assumptions.append(
            msg("Each host is assumed to reach its array through two Fibre Channel adapters and fabrics.")
        )
    if storage is not None and storage is not recognised:
        assumptions += storage_assumptions(storage.product, has_volumes=bool(collected.shared_volumes))
    return Draft(estate.origin, design, lines, (*assumptions, *workload.assumptions))


def _era_of(mapping: NodeMapping, options: ImportOptions) -> tuple[Era, tuple[Message, ...]]:
    """Return the Windows version of most hosts. Failing that, assume one that has the named storage."""
    eras = Counter(post.host.era for post in mapping.posts if post.host.era is not None)
    if eras:
        return eras.most_common(1)[0][0], ()
    product = options.storage
    era = ASSUMED_ERA if product is None or runs_on(product, ASSUMED_ERA) else product.first_era
    return era, (msg("Servers run {system}.", system=facts(era).label),)


def _with_unknown_sizes(design: Design, mapping: NodeMapping) -> Design:
    """Mark the sizes that the inventory does not give. No inventory lists the drives of a pool."""
    unknown_by_node = {post.node_id: post.unknown_sizes for post in mapping.posts}
    nodes = []
    for node in design.nodes:
        unknown = (*unknown_by_node[node.id], HostSize.DRIVES) if node.drives else unknown_by_node[node.id]
        nodes.append(as_set(node, *map(ValueKind, unknown)).evolve(assumed_sizes=unknown))
    return design.evolve(nodes=tuple(nodes))


def _with_unknown_links(design: Design) -> Design:
    """No inventory describes the links between the sites."""
    return design.evolve(cluster=design.cluster.evolve(are_links_unknown=not design.is_single_site))


def _as_imported(design: Design) -> Design:
    """Keep the hosts and the VMs as they are. No inventory states the links' bandwidth, so that follows the VMs."""
    design = with_automatic(design, [ValueKind.BANDWIDTH])
    design = with_set(design, automatic_values(design, [ValueKind.NODE]))
    return with_kept_values(design, set(ValueKind) - {ValueKind.BANDWIDTH})


def _skeleton(estate: Inventory, mapping: NodeMapping, era: Era, options: ImportOptions) -> Design:
    """Build the default sites, arrays, networks, links and witness for these node counts."""
    witness = estate.cluster.witness or WitnessPlace.NONE
    if witness is WitnessPlace.CLOUD and not facts(era).cloud_witness:
        witness = WitnessPlace.NONE
    if estate.cluster.share_server is not None:
        witness = WitnessPlace.PRIMARY  # until ``with_located_share`` moves it
    primary, secondary = (len(mapping.at(role)) for role in (SiteRole.PRIMARY, SiteRole.SECONDARY))
    design = build(Blueprint(primary, secondary, vms=0, era=era, witness=witness, wording=options.wording))
    if options.pseudonyms:
        return design
    names = dict(zip((site.id for site in design.sites), mapping.placement.names, strict=False))
    sites = tuple(
        site.evolve(name=sanitize_name(names.get(site.id, ""), _MAX_NAME) or site.name) for site in design.sites
    )
    called = sanitize_name(estate.cluster.name, _MAX_DETAIL)
    cluster = design.cluster.evolve(name=called) if called else design.cluster
    return design.evolve(sites=sites, cluster=cluster)


def _with_nodes(design: Design, mapping: NodeMapping, era: Era, options: ImportOptions) -> Design:
    short = Counter(post.host.name.split(".")[0].casefold() for post in mapping.posts)
    by_node = {post.node_id: post for post in mapping.posts}
    nodes = (_node(node, by_node[node.id], era, short) for node in design.nodes)
    if options.pseudonyms:
        nodes = (
            node.without_addresses().evolve(name=usual.name) for node, usual in zip(nodes, design.nodes, strict=True)
        )
    return design.evolve(nodes=tuple(nodes))


def _node(default: Node, post: MappedHost, era: Era, short: Counter[str]) -> Node:
    """Apply the host's known values to the blueprint's default node."""
    host = post.host
    label = host.name.split(".")[0]
    is_plain = short[label.casefold()] == 1 and not label.isdigit()
    reported: dict[str, object] = {
        "cpu_vendor": host.processor_maker,
        "cpu_family": sanitize_name(host.processor, _MAX_DETAIL) or None,
        "sockets": _within(host.sockets, 64),
        "cores_per_socket": _within(host.cores_per_socket, 256),
        "threads_per_core": _within(host.threads_per_core, 8),
        "hbas": _within(host.storage_adapters, 64),
        "votes": host.votes,
    }
    node = default.running(host.era or era).evolve(
        name=sanitize_name(label if is_plain else host.name, _MAX_NAME) or default.name,
        memory_mib=min(max(host.memory_mib or default.memory_mib, _MIN_NODE_MIB), MOST_NODE_MIB),
        nics=_nics(default, host),
        **{name: value for name, value in reported.items() if value is not None},
    )
    node = as_set(node, ValueKind.MEMORY, ValueKind.CPU)
    if reported["cpu_family"] is not None:
        node = as_set(node, ValueKind.CPU_FAMILY)
    return node if host.votes is None else as_set(node, ValueKind.VOTE)


def _with_enough_processors(
    design: Design, mapping: NodeMapping, estate: Inventory
) -> tuple[Design, tuple[Message, ...]]:
    """Raise the guessed cores or sockets until the widest VM can start, and return that assumption."""
    vcpus = max((vm.vcpus for vm in design.vms if vm.is_vm), default=0)
    reported = {host.name: host for host in estate.hosts}
    hosts = {post.node_id: reported.get(post.host.name, Host(post.host.name)) for post in mapping.posts}
    nodes = tuple(_widened(node, hosts[node.id], vcpus) for node in design.nodes)
    if nodes == design.nodes:
        return design, ()
    text = msg("Servers with unknown CPUs are assumed to have enough cores for the largest VM ({n} vCPUs).", n=vcpus)
    return design.evolve(nodes=nodes), (text,)


def _widened(node: Node, host: Host, vcpus: int) -> Node:
    if node.logical_processors < vcpus and host.cores_per_socket != node.cores_per_socket:
        node = node.evolve(cores_per_socket=min(ceil(vcpus / (node.sockets * node.threads_per_core)), 256))
    if node.logical_processors < vcpus and host.sockets != node.sockets:
        node = node.evolve(sockets=min(ceil(vcpus / (node.cores_per_socket * node.threads_per_core)), 64))
    return node


def _nics(default: Node, host: Host) -> tuple[Nic, ...]:
    """Apply the host's adapter speed, and put its management address on the first network."""
    rate, address = _within(host.adapter_mbit, 1_000_000), extract_addresses(host.address)
    nics = default.nics if rate is None else tuple(nic.evolve(rate_mbit=rate) for nic in default.nics)
    return (nics[0].evolve(address=address), *nics[1:]) if nics and address else nics


def _within(value: int | None, most: int) -> int | None:
    """Return the value if it is between 1 and ``most``, else None."""
    return value if value is not None and 1 <= value <= most else None
