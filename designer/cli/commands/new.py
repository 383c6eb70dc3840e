"""``geocluster new``: create a project with a variant for each node count."""

import re
from argparse import Namespace
from collections.abc import Iterator, Sequence
from copy import replace
from itertools import cycle

from designer.base.texts import Message, msg, msg_n
from designer.cli.console import Console
from designer.cli.exchange_rate import note_missing_exchange_rate
from designer.cli.price_options import add_price_options, read_price_options
from designer.cli.projects import PreparedOutput, refuse_existing, refuse_onto_input
from designer.cli.usage import Options, UsageError, one_of, shortened
from designer.editing.commands.templates import LoadTemplate
from designer.infrastructure.storage.lookup import kind_for
from designer.model.defaults.names import DefaultNames, default_names_in
from designer.model.design import Design
from designer.model.era import Era, facts
from designer.model.link import SanProtocol
from designer.model.policy import FailoverPolicy
from designer.model.products import on_pools, product_named, without_replication
from designer.model.project import new_project
from designer.model.replica import MOST_INTERVAL_S, MOST_NAME_LENGTH, ReplicaProduct
from designer.model.site import SiteRole
from designer.model.storage.catalogue import CHOICES
from designer.model.storage.product import HostPaths, StorageProduct
from designer.model.switch import NetworkLayout
from designer.persistence.codec import encode
from designer.planning.advice import advised, check_fit, usual_era, usual_witness_of
from designer.planning.arithmetic.vm_mix import VM_MIXES
from designer.planning.blueprint import (
    MAX_MIGRATION_MBIT,
    MAX_NODES_PER_SITE,
    MAX_VMS,
    Blueprint,
    WitnessPlace,
    build,
    node_ids,
)
from designer.planning.labels import distinguished, joined_labels
from designer.planning.storage_choice import (
    MAX_VOLUMES,
    MediatorPlace,
    StorageChoice,
    Variant,
    host_paths,
    mediator_places,
    usual_choice,
)
from designer.planning.storage_plans import plan_for
from designer.planning.structure.unconfigured import unconfigured
from designer.report.templates.loading import load_clean_template

FORMAT = "geocluster/new/1"
_MAX_VM_MIB = 1 << 40
_MIN_NODE_MIB, _MAX_NODE_MIB = 512, 1 << 42
_MAX_LINK_MBIT = 10_000_000
_MAX_RTT_MS = 10_000
_MOST_VARIANTS = 12
_STORAGE_OPTIONS = ("volumes", "paths", "mediator", "copies", "replica_interval", "product_name")


def add_options(options: Options) -> None:
    options.option("out", metavar="OUT", about=msg("project file to create"))
    options.option(
        "--nodes",
        metavar="P+S[,P+S…]",
        required=True,
        read=parse_variants,
        about=msg("number of servers at the primary and secondary sites; one variant for each P+S; P+0 is one site"),
    )
    options.choice("--witness", WitnessPlace, about=msg("witness type and location"))
    options.repeatable("--no-vote", metavar="NODE", about=msg("remove this server's vote; repeatable"))
    options.whole("--vms", 0, MAX_VMS, metavar="N", default=6, about=msg("number of VMs"))
    options.whole("--vm-memory-mib", 8, _MAX_VM_MIB, metavar="M", about=msg("memory per VM"))
    mixes = tuple(mix.id for mix in VM_MIXES)
    options.choice("--mix", mixes, about=msg("mix of small, medium and large VMs"))
    options.whole(
        "--node-memory-mib",
        _MIN_NODE_MIB,
        _MAX_NODE_MIB,
        metavar="M",
        about=msg("memory per server (default: enough for all VMs)"),
    )
    options.whole(
        "--secondary-memory-mib",
        _MIN_NODE_MIB,
        _MAX_NODE_MIB,
        metavar="M",
        about=msg("memory per server at the secondary site"),
    )
    options.choice("--era", Era, about=msg("Windows Server version"))
    options.choice("--policy", FailoverPolicy, about=msg("Cluster Enabler failover policy"))
    options.whole("--link-mbit", 1, _MAX_LINK_MBIT, metavar="RATE", about=msg("bandwidth of the replication link"))
    options.number("--rtt-ms", 0, _MAX_RTT_MS, metavar="MS", about=msg("inter-site latency (RTT)"))
    options.whole(
        "--lm-mbit", 1, MAX_MIGRATION_MBIT, metavar="RATE", about=msg("bandwidth of the live migration network")
    )
    add_storage_option(options)
    add_unstretched_options(options)
    options.whole("--volumes", 1, MAX_VOLUMES, metavar="N", about=msg("number of CSVs"))
    options.choice("--paths", HostPaths, about=msg("host paths to active-active arrays"))
    options.choice("--mediator", MediatorPlace, about=msg("location of the arrays' mediator"))
    options.choice("--copies", ("2", "3", "4"), about=msg("data copies in a Storage Spaces Direct pool"))
    options.choice(
        "--network", NetworkLayout, about=msg("add switches, teams, VLANs and a second route in this layout")
    )
    options.choice("--san", SanProtocol, about=msg("how servers reach the arrays; iscsi implies --network converged"))
    options.flag("--spread", about=msg("start the VMs at both sites"))
    options.flag("--unconfigured", about=msg("leave the Cluster Enabler to be installed and configured"))
    options.flag("--force", about=msg("overwrite an existing file"))
    options.option("--template", metavar="FILE", about=msg("saved template (.json) to start from"))
    add_price_options(options)
    options.json_flag()


def add_storage_option(options: Options) -> None:
    kinds = ", ".join(product.id for product in CHOICES)
    about = msg("storage product, for all variants or for each: {kinds}", kinds=kinds)
    options.option("--storage", metavar="KIND[,KIND…]", read=parse_products, about=about)


def add_unstretched_options(options: Options) -> None:
    options.choice("--site-storage", ("array", "s2d"), about=msg("storage of a single site, or of two clusters"))
    about = msg("replication interval between two clusters; Hyper-V Replica has 30, 300 or 900")
    options.whole("--replica-interval", 1, MOST_INTERVAL_S, metavar="SECONDS", about=about)
    options.option("--product-name", metavar="TEXT", read=_parse_name, about=msg("product name for other-replication"))


def _parse_name(text: str) -> str:
    if len(name := " ".join(text.split())) > MOST_NAME_LENGTH:
        raise UsageError("usage-storage", msg("--product-name takes at most {most} characters.", most=MOST_NAME_LENGTH))
    return name


def run(arguments: Namespace, console: Console) -> int:
    refuse_existing(arguments.out, force=arguments.force)
    if arguments.site_storage and not any(secondary for _, secondary in arguments.nodes):
        arguments.storage = arguments.storage or (without_replication(None),)
    template = None
    if arguments.template is not None:
        refuse_onto_input(arguments.out, arguments.template)
        template = load_clean_template(arguments.template)
    template_list = template.product_list if template else None
    prices = read_price_options(arguments, arguments.out, console, template_list, is_new=True)
    words = default_names_in(console.translator)
    wanted = variants_of(arguments.nodes, on_site_storage(_products(arguments), arguments.site_storage))
    refuse_misplaced(arguments, wanted)
    designs = distinguished([build(_blueprint(arguments, variant, words)) for variant in wanted], words)
    if arguments.unconfigured:
        designs = tuple(map(unconfigured, designs))
    labels = joined_labels(designs)
    project = new_project(f"Cluster {labels}", words, designs)
    if template is not None:
        project = LoadTemplate(template).apply(project)
    project, price_lines = prices.loaded_into_new(project)
    note_missing_exchange_rate(project, console)
    console.put_after_answer(PreparedOutput(encode(project), arguments.out, keep_backup=True))
    if arguments.json:
        variants = {"variants": [_facts(design) for design in designs]} if len(designs) > 1 else {}
        document = {"format": FORMAT, "file": arguments.out, **_facts(designs[0]), **variants}
        console.json(document | prices.document(price_lines, console))
        return 0
    for line in price_lines:
        console.say(line)
    for design in designs:
        console.say(
            msg(
                "{file}: design {label} ({id}) with {nodes} and {vms}.",
                file=arguments.out,
                label=design.label,
                id=design.id,
                nodes=msg_n("{n} server", "{n} servers", len(design.nodes)),
                vms=msg_n("{n} VM", "{n} VMs", len(design.vms)),
            )
        )
    return 0


def _products(arguments: Namespace) -> Sequence[StorageProduct] | None:
    """A project of single sites on a current Windows version needs no replicating array.

    Nor does one for which a storage option is given, since ``none`` is the only product for one site.
    """
    is_current = arguments.era is not None and facts(Era(arguments.era)).vm_resiliency
    has_option = any(getattr(arguments, name) is not None for name in _STORAGE_OPTIONS)
    is_implied = (is_current or has_option) and not any(secondary for _, secondary in arguments.nodes)
    return arguments.storage or ((without_replication(None),) if is_implied else None)


def on_site_storage(products: Sequence[StorageProduct] | None, storage: str | None) -> Sequence[StorageProduct] | None:
    """Apply ``--site-storage`` to the products that leave the choice."""
    if storage != "s2d":
        return products
    pooled = tuple(on_pools(product, SiteRole) for product in products or ())
    if not any(product.pooled_sites for product in pooled):
        message = msg("--site-storage s2d needs --storage none, hyper-v-replica or other-replication.")
        raise UsageError("usage-storage", message)
    return pooled


def _facts(design: Design) -> dict[str, object]:
    return {
        "design": design.id,
        "label": design.label,
        "nodes": [node.id for node in design.nodes],
        "vms": [vm.id for vm in design.vms],
        "witness": None if design.witness is None else design.witness.kind.value,
    }


def _blueprint(arguments: Namespace, variant: Variant, words: DefaultNames) -> Blueprint:
    """Start from the defaults, or from the advice for the storage product, and apply the options that were given."""
    shape = primary, secondary = variant.primary, variant.secondary
    storage = _storage(arguments, variant)
    blueprint = Blueprint(
        primary,
        secondary,
        no_votes=_no_votes(arguments, shape),
        vms=arguments.vms,
        node_memory_mib=arguments.node_memory_mib,
        secondary_memory_mib=arguments.secondary_memory_mib,
        wording=words,
        storage=storage,
        automatic_csvs=arguments.volumes is None,
        spread=arguments.spread,
        network=None if arguments.network is None else NetworkLayout(arguments.network),
        san=SanProtocol(arguments.san or SanProtocol.FC),
        has_chosen_fibre_channel=arguments.san == SanProtocol.FC,
        mix=next((mix for mix in VM_MIXES if mix.id == arguments.mix), None),
    )
    if arguments.mix is not None and arguments.vm_memory_mib is not None:
        raise UsageError("usage-mix", msg("--mix sets the memory of the VMs; leave out --vm-memory-mib."))
    blueprint = replace(blueprint, era=Era(arguments.era or usual_era(arguments.storage or ()) or blueprint.era))
    if storage is not None or not secondary:
        blueprint = replace(blueprint, witness=usual_witness_of(blueprint))
    if arguments.storage is not None:
        blueprint = advised(blueprint)
    given = {
        "witness": arguments.witness and WitnessPlace(arguments.witness),
        "policy": arguments.policy and FailoverPolicy(arguments.policy),
        "vm_memory_mib": arguments.vm_memory_mib,
        "link_mbit": arguments.link_mbit,
        "migration_mbit": arguments.lm_mbit,
        "migration_is_typed": arguments.lm_mbit is not None,
        "rtt_us": None if arguments.rtt_ms is None else round(arguments.rtt_ms * 1000),
    }
    blueprint = replace(blueprint, **{name: value for name, value in given.items() if value is not None})
    check_fit(blueprint)
    return blueprint


def _no_votes(arguments: Namespace, shape: tuple[int, int]) -> tuple[str, ...]:
    """Leave out the nodes that only other variants have. One that none has stays, for the blueprint to refuse."""
    anywhere = {node for other in arguments.nodes for node in node_ids(Blueprint(*other))}
    elsewhere = anywhere.difference(node_ids(Blueprint(*shape)))
    # A node's id is its name in lower case.
    asked = (name.lower() if name.lower() in anywhere else name for name in arguments.no_vote)
    return tuple(node for node in dict.fromkeys(asked) if node not in elsewhere)


def _storage(arguments: Namespace, variant: Variant) -> StorageChoice | None:
    """Return the variant's product with the options that were given."""
    if variant.product is None:
        return None
    given = {
        "volumes": arguments.volumes,
        "paths": arguments.paths and host_paths(variant.product) and HostPaths(arguments.paths),
        "mediator": arguments.mediator and MediatorPlace(arguments.mediator),
        "copies": arguments.copies and int(arguments.copies),
        "interval_s": arguments.replica_interval,
        "product_name": arguments.product_name,
    }
    usual = usual_choice(variant.product, variant.primary, variant.secondary)
    return replace(usual, **{name: value for name, value in given.items() if value})


def refuse_misplaced(arguments: Namespace, variants: Sequence[Variant]) -> None:
    """Refuse an option that applies to no variant."""
    if all(variant.product is None for variant in variants):
        for name in _STORAGE_OPTIONS:
            if getattr(arguments, name) is not None:
                raise UsageError(
                    "usage-storage", msg("{option} needs --storage.", option=f"--{name.replace('_', '-')}")
                )
    first, *others = (dict(_misplaced(arguments, variant)) for variant in variants)
    for option, message in first.items():
        if all(option in other for other in others):
            raise UsageError("usage-storage", message)


def _misplaced(arguments: Namespace, variant: Variant) -> Iterator[tuple[str, Message]]:
    product = variant.product if variant.secondary else without_replication(variant.product)
    if product is None:
        return
    kind, is_replica = kind_for(product), product.replicates_vms
    no_arbitration, no_enabler = msg("it has no active-active arrays"), msg("it has no Cluster Enabler")
    has_link = is_replica or product.protocol is not None
    for option, is_misplaced, reason in (
        ("--volumes", arguments.volumes and not product.uses_csv, msg("each VM has its own LUN")),
        ("--paths", arguments.paths and not host_paths(product), no_arbitration),
        ("--mediator", arguments.mediator and not mediator_places(product), no_arbitration),
        ("--copies", arguments.copies and not plan_for(product).copy_counts, msg("it has no storage pool")),
        ("--link-mbit", arguments.link_mbit and not has_link, msg("it has no replication link")),
        ("--policy", arguments.policy == FailoverPolicy.RESTRICT and not kind.needs_enabler, no_enabler),
        ("--unconfigured", arguments.unconfigured and not kind.needs_enabler, no_enabler),
        ("--spread", arguments.spread and not kind.is_protected, msg("its VMs run at the primary site")),
        ("--replica-interval", arguments.replica_interval and not is_replica, msg("it has no standby cluster")),
        (
            "--product-name",
            arguments.product_name and product.plain_id != ReplicaProduct.OTHER,
            msg("its product is known"),
        ),
    ):
        if is_misplaced:
            subject = product.title if variant.secondary else f"{variant.primary}+0"
            text = msg(
                "{option} does not apply to {product}, because {reason}; leave it out.",
                option=option,
                product=subject,
                reason=reason,
            )
            yield option, text


def variants_of(shapes: Sequence[tuple[int, int]], products: Sequence[StorageProduct] | None) -> tuple[Variant, ...]:
    """Pair the shapes with one product for all, or one for each; a repeated variant counts once."""
    if products and len(products) not in {1, len(shapes)}:
        message = msg("--storage takes one product for all variants, or one for each entry of --nodes.")
        raise UsageError("usage-storage", message)
    variants: dict[object, Variant] = {}
    for (primary, secondary), product in zip(shapes, cycle(products or [None])):
        variants.setdefault(
            (primary, secondary, secondary and product and product.id), Variant(primary, secondary, product)
        )
    if len(variants) > _MOST_VARIANTS:
        raise UsageError("usage-nodes", msg("--nodes takes at most {most} variants.", most=_MOST_VARIANTS))
    return tuple(variants.values())


def parse_products(text: str) -> tuple[StorageProduct, ...]:
    read = one_of("--storage", *(product.id for product in CHOICES))
    return tuple(product_named(read(part.strip())) for part in text.split(","))


def parse_variants(text: str) -> tuple[tuple[int, int], ...]:
    """Parse a list such as ``1+1,2+2``."""
    return tuple(parse_nodes(part.strip()) for part in text.split(","))


def parse_nodes(text: str) -> tuple[int, int]:
    """Parse ``2+1`` into the node counts of the primary and the secondary site."""
    match = re.fullmatch(r"(\d{1,4})\+(\d{1,4})", text, re.ASCII)
    counts = (int(match[1]), int(match[2])) if match else (0, 0)
    if counts[0] < 1 or max(counts) > MAX_NODES_PER_SITE:
        message = msg(
            "--nodes must be two numbers up to {most}, such as 2+1, or 3+0 for one site, not “{text}”.",
            most=MAX_NODES_PER_SITE,
            text=shortened(text),
        )
        raise UsageError("usage-nodes", message)
    return counts
