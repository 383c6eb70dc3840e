"""The options of ``geocluster import`` that choose VMs and size new clusters for them, and the sizing's output."""

from argparse import Namespace
from collections.abc import Sequence
from copy import replace

from designer.base.texts import Decimal, msg
from designer.cli.commands.new import (
    add_unstretched_options,
    on_site_storage,
    parse_products,
    parse_variants,
    refuse_misplaced,
    variants_of,
)
from designer.cli.console import Console
from designer.cli.usage import Options, UsageError
from designer.comparison.by_architecture import one_product_each
from designer.importing.draft import Draft
from designer.importing.target.by_architecture import load_title, sizing_for
from designer.importing.target_options import (
    FEWEST_VCPUS_PER_CORE,
    MOST_GROWTH_PERCENT,
    MOST_HEADROOM_PERCENT,
    MOST_VCPUS_PER_CORE,
    Target,
)
from designer.model.era import Era
from designer.model.link import SanProtocol
from designer.model.measured_use import measured_use_text
from designer.model.node import MOST_NODE_MIB
from designer.model.products import has_unknown_storage, without_replication
from designer.model.requirements import ArrayBasis
from designer.model.storage.catalogue import CHOICES
from designer.model.storage.product import StorageProduct
from designer.model.switch import NetworkLayout
from designer.planning.advice import products_for, usual_era
from designer.planning.blueprint import WitnessPlace
from designer.planning.storage_choice import MAX_VOLUMES, Variant, runs_on

_ANY = "any"
_NEWEST_ERA = list(Era)[-1]
_MIN_NODE_MIB = 512
_ONLY_OF_NEW = ("paths", "mediator", "copies", "link_mbit", "policy", "unconfigured", "spread")
_SIZING = (
    "era",
    "witness",
    "node_memory_mib",
    "growth",
    "vcpu_ratio",
    "headroom",
    "volumes",
    "network",
    "san",
    "site_storage",
    "replica_interval",
    "product_name",
)


def add_selection_options(options: Options) -> None:
    options.flag("--switched-off", about=msg("also import powered-off VMs"))
    options.flag("--with-appliances", about=msg("also import VMware's own appliances, such as vCenter"))
    clusters = msg("import only this cluster, by name or pattern; repeatable")
    options.repeatable("--cluster", metavar="PATTERN", about=clusters)
    excluded = msg("leave out these VMs, by name or pattern; repeatable")
    options.repeatable("--exclude-vm", metavar="PATTERN", about=excluded)


def add_target_options(options: Options) -> None:
    usual = Target()
    add_selection_options(options)
    nodes = msg("size a variant with new servers for each P+S instead of taking the hosts; auto proposes the cheapest")
    options.option("--nodes", metavar="P+S[,P+S…]|auto", read=_parse_variants, about=nodes)
    options.choice("--era", Era, about=msg("Windows Server version"))
    kinds = ", ".join((_ANY, *(product.id for product in CHOICES)))
    storage = msg("storage product of the hosts or, with --nodes, of all variants or each: {kinds}", kinds=kinds)
    options.option("--storage", metavar="KIND[,KIND…]", read=_parse_storage, about=storage)
    add_unstretched_options(options)
    witness = msg("witness type and location")
    options.choice("--witness", WitnessPlace, about=witness)
    layout = msg("add switches, teams, VLANs and a second route in this layout")
    options.choice("--network", NetworkLayout, about=layout)
    san = msg("how servers reach the arrays; iscsi implies --network converged")
    options.choice("--san", SanProtocol, about=san)
    options.whole(
        "--node-memory-mib",
        _MIN_NODE_MIB,
        MOST_NODE_MIB,
        metavar="M",
        about=msg("memory per server (default: enough for all VMs)"),
    )
    growth = msg("growth of the workload (default: {value})", value=usual.growth_percent)
    options.whole("--growth", 0, MOST_GROWTH_PERCENT, metavar="PERCENT", about=growth)
    ratio = msg(
        "vCPUs per physical core after the worst failure (default: {value})", value=Decimal(usual.vcpus_per_core)
    )
    options.number("--vcpu-ratio", FEWEST_VCPUS_PER_CORE, MOST_VCPUS_PER_CORE, metavar="RATIO", about=ratio)
    headroom = msg("memory that stays free after the worst failure (default: {value})", value=usual.headroom_percent)
    options.whole("--headroom", 0, MOST_HEADROOM_PERCENT, metavar="PERCENT", about=headroom)
    options.whole("--volumes", 1, MAX_VOLUMES, metavar="N", about=msg("number of CSVs"))


def target_of(arguments: Namespace) -> Target | None:
    """Return the requested target, or None to take the hosts as they are; refuse options that would be ignored."""
    if arguments.nodes is None:
        _refuse_sizing_options(arguments)
        return None
    if arguments.primary or arguments.secondary:
        message = msg("--primary and --secondary place the existing hosts; with --nodes, choose VMs with --cluster.")
        raise UsageError("usage-sizing", message)
    if arguments.storage == _ANY:
        return _target_of_any_storage(arguments)

    products = _named_products(arguments)
    era = Era(arguments.era) if arguments.era else usual_era(products)
    target = Target(
        nodes=_variants(arguments, products),
        era=era,
        storage=products[0] if products else None,
        products=_products_to_propose(arguments, products, era),
        witness=arguments.witness and WitnessPlace(arguments.witness),
        node_memory_mib=arguments.node_memory_mib,
        volumes=arguments.volumes,
        interval_s=arguments.replica_interval,
        product_name=arguments.product_name or "",
        size_arrays_by=ArrayBasis(arguments.size_arrays_by or ArrayBasis.PROVISIONED),
        data_reduction=arguments.data_reduction or 1,
    )
    return _with_margins(_with_networks(target, arguments), arguments)


def storage_of_hosts(arguments: Namespace) -> StorageProduct | None:
    """Return the product that ``--storage`` names for hosts that are taken as they are."""
    if arguments.nodes is not None or arguments.storage is None:
        return None
    if arguments.storage == _ANY or len(arguments.storage) > 1:
        raise UsageError("usage-storage", msg("Without --nodes, --storage takes the one product that the hosts use."))
    product: StorageProduct = arguments.storage[0]
    return product


def _refuse_sizing_options(arguments: Namespace) -> None:
    for name in _SIZING:
        if getattr(arguments, name) is not None:
            option = f"--{name.replace('_', '-')}"
            raise UsageError("usage-sizing", msg("{option} needs --nodes, such as --nodes auto.", option=option))


def _named_products(arguments: Namespace) -> Sequence[StorageProduct]:
    """Return the products of ``--storage``. At one site, ``--site-storage`` alone implies one without replication."""
    products = arguments.storage or ()
    has_second_site = any(secondary for _, secondary in arguments.nodes)
    if not products and arguments.site_storage and not has_second_site:
        products = (without_replication(None),)
    return on_site_storage(products, arguments.site_storage) or ()


def _variants(arguments: Namespace, products: Sequence[StorageProduct]) -> tuple[Variant, ...]:
    """Return the variants of ``--nodes``, or none for ``auto``. Refuse a storage option that applies to none."""
    variants = variants_of(arguments.nodes, products) if arguments.nodes else ()
    if products or arguments.replica_interval or arguments.product_name:
        # The check is that of ``geocluster new``, which has further options.
        as_for_new = Namespace(**vars(arguments) | dict.fromkeys(_ONLY_OF_NEW))
        refuse_misplaced(as_for_new, variants or _smallest_variants(products))
    return variants


def _smallest_variants(products: Sequence[StorageProduct]) -> list[Variant]:
    """These stand in for the variants that are yet to be proposed."""
    return [sizing_for(product).smallest(1)._replace(product=product) for product in products or (None,)]


def _products_to_propose(
    arguments: Namespace, named: Sequence[StorageProduct], era: Era | None
) -> tuple[StorageProduct, ...]:
    """Return the products for which the cheapest node counts are searched."""
    if arguments.nodes:
        return ()
    distinct = tuple(dict.fromkeys(named))
    # With a given memory nothing is searched, and one product gets its three smallest node counts to choose from.
    if arguments.node_memory_mib and len(distinct) <= 1:
        return ()
    return distinct or products_for(era or _NEWEST_ERA)[:1]


def _with_networks(target: Target, arguments: Namespace) -> Target:
    """Unless they are given, a proposed variant gets the network and the SAN that suit its product."""
    is_proposed = not target.nodes
    default_san = None if is_proposed else SanProtocol.FC
    return replace(
        target,
        network=arguments.network and NetworkLayout(arguments.network),
        automatic_network=is_proposed and not arguments.network,
        san=SanProtocol(arguments.san) if arguments.san else default_san,
        has_chosen_fibre_channel=arguments.san == SanProtocol.FC,
    )


def _with_margins(target: Target, arguments: Namespace) -> Target:
    """A margin that is given replaces the default, and counts as the client's fact."""
    given = {"growth": arguments.growth, "headroom": arguments.headroom, "vcpu-ratio": arguments.vcpu_ratio}
    return replace(
        target,
        growth_percent=target.growth_percent if arguments.growth is None else arguments.growth,
        vcpus_per_core=arguments.vcpu_ratio or target.vcpus_per_core,
        headroom_percent=target.headroom_percent if arguments.headroom is None else arguments.headroom,
        confirmed=tuple(fact for fact, value in given.items() if value is not None),
    )


def _target_of_any_storage(arguments: Namespace) -> Target | None:
    """Start from the usual product of each architecture, as the window does."""
    if arguments.nodes or arguments.site_storage or arguments.node_memory_mib:
        message = msg("--storage any needs --nodes auto, without --site-storage and --node-memory-mib.")
        raise UsageError("usage-storage", message)
    era = Era(arguments.era or _NEWEST_ERA)
    products = tuple(product for product in one_product_each((), era) if runs_on(product, era))
    target = target_of(Namespace(**vars(arguments) | {"storage": products}))
    return target and replace(target, tries_storage=True)


def _parse_storage(text: str) -> tuple[StorageProduct, ...] | str:
    return _ANY if text.strip().casefold() == _ANY else parse_products(text)


def _parse_variants(text: str) -> tuple[tuple[int, int], ...]:
    return () if {part.strip() for part in text.casefold().split(",")} == {"auto"} else parse_variants(text)


def sizing_document(draft: Draft) -> dict[str, object]:
    """Return the JSON keys for the sized variants and the existing environment."""
    return {
        "designs": [design.id for design in draft.designs],
        "variants": [
            {
                "design": design.id,
                "label": design.label,
                "sockets": sized.size.sockets,
                "cores_per_socket": sized.size.cores_per_socket,
                "node_memory_mib": sized.size.memory_mib,
                "memory_percent": sized.memory_percent,
                "vcpus_per_core": sized.vcpus_per_core,
                "measured_cpu_percent": sized.busy_percent or None,
                "fits": sized.fits,
                "meets_targets": sized.meets_targets,
            }
            for design, sized in zip(draft.designs, draft.sizes, strict=False)
        ],
        "estate": None if draft.estate is None else draft.estate.model_dump(mode="json", exclude={"last_import"}),
    }


def print_sizing(draft: Draft, console: Console) -> None:
    """Print the sized variants or, for hosts taken as they are, the options that choose and size."""
    if not draft.sizes:
        if has_unknown_storage(draft.design):
            console.say(msg("The inventory does not say what the hosts' storage is. Name it with --storage."))
        if draft.estate is not None and draft.design.vms:
            console.say(
                msg(
                    "Choose what to import with --cluster and --exclude-vm, and the hosts' sites with --primary and "
                    "--secondary. --nodes auto sizes a new cluster instead."
                )
            )
        return
    console.say(load_title(draft.sizes))
    heads = (
        msg("variant"),
        msg("server size"),
        msg("memory in use"),
        msg("vCPUs per core"),
        msg("busy cores"),
        msg("sizing targets"),
    )
    verdicts = {True: msg("met"), False: msg("missed"), None: msg("not assessed")}
    rows = []
    for design, sized in zip(draft.designs, draft.sizes, strict=True):
        memory = msg("{percent}\u00a0%", percent=sized.memory_percent)
        ratio = msg("{ratio}:1", ratio=Decimal(sized.vcpus_per_core))
        busy = msg("{percent}\u00a0%", percent=sized.busy_percent) if sized.busy_percent else "–"
        rows.append((design.label, sized.size_text, memory, ratio, busy, verdicts[sized.meets_targets]))
    console.table(heads, rows)
    console.say(measured_use_text(draft.design))
    for shortfall in draft.shortfalls:
        console.say(shortfall)
    console.line("")
