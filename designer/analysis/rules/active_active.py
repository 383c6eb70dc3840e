"""Rules for active-active arrays: preferred side, mediator and host paths (docs/storage/active-active.md)."""

from collections.abc import Iterator

from designer.analysis.finding import Severity
from designer.analysis.lookups import ids, links_between, pairs_by_arrays
from designer.analysis.rule import Observation, Rule
from designer.base.texts import msg
from designer.base.units import milliseconds_text
from designer.infrastructure.storage.arbitration import lacks_preference, witness_mirror
from designer.infrastructure.storage.selection import arbitrated_volumes
from designer.infrastructure.topology.down import Down
from designer.infrastructure.topology.links import connected_sites
from designer.model.defaults.names import mediator_title
from designer.model.design import Design
from designer.model.labels.choice_labels import name_of_choice
from designer.model.link import PLAIN_IP_PROTOCOLS, LinkProtocol, NetworkLink, WitnessPath
from designer.model.products import product_of
from designer.model.reference.limits import Limit, Standing
from designer.model.storage.product import Arbitration, HostPaths, StorageProduct
from designer.resilience.cluster.array_race import site_with_quorum_after_split
from designer.resilience.evaluation.name_lists import named


def preferences_differ(design: Design) -> Iterator[Observation]:
    """ST39: cluster and arrays arbitrate independently; when the sites lose contact, both must choose the same one."""
    volumes = arbitrated_volumes(design)
    site = site_with_quorum_after_split(design, set(_array_sites(design))) if volumes else None
    if site is None:
        return
    luns = [lun for lun in volumes if any(design.array(array).site == site for array in lun.arrays)]
    racing = [lun for lun in luns if lacks_preference(lun)]
    wrong = [lun for lun in luns if not lacks_preference(lun) and design.array(lun.writable_array).site != site]
    if racing:
        text = msg(
            "If all links between the sites fail, the cluster keeps quorum at {site}, but no array is preferred "
            "for {luns}. If the other site's array wins the race, the VMs on these volumes stop at both sites.",
            site=design.name_of(site),
            luns=named(design, ids(racing)),
        )
        yield Observation((site, *ids(racing)), text, msg("Prefer the same site in the cluster and on the arrays."))
    if wrong:
        text = msg(
            "If all links between the sites fail, the cluster keeps quorum at {site}, but the arrays keep {luns} "
            "online at {other}. The VMs on these volumes then stop at both sites.",
            site=design.name_of(site),
            luns=named(design, ids(wrong)),
            other=named(design, dict.fromkeys(design.array(lun.writable_array).site for lun in wrong)),
        )
        yield Observation((site, *ids(wrong)), text, msg("Prefer the same site in the cluster and on the arrays."))


def mediator_beside_array(design: Design) -> Iterator[Observation]:
    """ST40: a mediator at the site of an array is lost together with it."""
    mediator = design.mediator
    if mediator is not None and mediator.site is not None and mediator.site in _array_sites(design):
        yield Observation(
            (mediator.id, mediator.site),
            msg(
                "{mediator} is at {site}, together with one of the arrays that it arbitrates. If that site fails, the "
                "other array cannot reach it and stops too.",
                mediator=mediator_title(mediator.name),
                site=design.name_of(mediator.site),
            ),
            msg("Move the mediator to a third site."),
        )


def mediator_without_path(design: Design) -> Iterator[Observation]:
    """ST41: each array needs a path to the mediator that does not lead through the other array's site."""
    mediator, sites = design.mediator, _array_sites(design)
    if mediator is None or mediator.site in sites:
        return
    for site in (site for site in sites if not _ways_to_mediator(design, site)):
        others = frozenset(sites) - {site}
        if mediator.site is not None and connected_sites(design, Down(sites=others), site, mediator.site):
            continue
        yield Observation(
            (mediator.id, site),
            msg(
                "{site} has no path of its own to {mediator}. If the other site fails, the array at {site} cannot "
                "take over automatically.",
                site=design.name_of(site),
                mediator=mediator_title(mediator.name),
            ),
            msg("Add a witness path from {site} that is independent of the other site.", site=design.name_of(site)),
        )


def mediator_too_far(design: Design) -> Iterator[Observation]:
    """ST42: the highest supported latency between an array and the mediator."""
    mediator = design.mediator
    for product, arbitration in _arbitrated(design):
        most = arbitration.max_mediator_rtt_us
        if mediator is None or most is None:
            continue
        for site in _array_sites(design):
            best = min(_ways_to_mediator(design, site), key=lambda way: way.rtt_us, default=None)
            if site != mediator.site and best is not None and best.rtt_us > most.value:
                yield Observation(
                    (best.id, mediator.id),
                    msg(
                        "The latency (RTT) from {site} to {mediator} is {rtt}; {product} allows {most}.",
                        site=design.name_of(site),
                        mediator=mediator_title(mediator.name),
                        rtt=milliseconds_text(best.rtt_us),
                        product=product.name,
                        most=milliseconds_text(most.value),
                    ),
                    msg("Move the mediator closer, or use a faster path."),
                    limit=most,
                )


def no_cloud_mediator(design: Design) -> Iterator[Observation]:
    """ST43: only some vendors run the mediator as a cloud service."""
    # The setting stands for a mediator anywhere outside the sites, not for one in the cloud.
    mediator = None if design.cluster.metro_witness else design.mediator
    for product, arbitration in _arbitrated(design):
        if mediator is not None and mediator.site is None and mediator.hosted_by is None and not arbitration.in_cloud:
            yield Observation(
                (mediator.id,),
                msg(
                    "{mediator} has no site, so it counts as a cloud service. No such service is known for {product}.",
                    mediator=mediator_title(mediator.name),
                    product=product.name,
                ),
                msg("Run the mediator at a third site, or ask the vendor whether it is supported in a cloud VM."),
                limit=Limit(None, product.sources, Standing.TO_VERIFY),
            )


def mediator_on_its_own_storage(design: Design) -> Iterator[Observation]:
    """ST44: a mediator on a volume that it arbitrates is frozen exactly when the arrays need it."""
    mediator = design.mediator
    if mediator is None or mediator.hosted_by is None:
        return
    host = design.vm(mediator.hosted_by)
    judged = {array for lun in arbitrated_volumes(design) for array in lun.arrays}
    luns = [lun_id for lun_id in host.luns if design.lun(lun_id).arrays & judged]
    if luns:
        yield Observation(
            (mediator.id, host.id),
            msg(
                "{mediator} runs in {vm}, whose disks ({luns}) are on the arrays that it arbitrates. It cannot answer "
                "while they wait for its decision.",
                mediator=mediator_title(mediator.name),
                vm=host.name,
                luns=named(design, luns),
            ),
            msg("Run the mediator outside this cluster, on storage of its own."),
        )


def unsupported_host_paths(design: Design) -> Iterator[Observation]:
    """ST45: where one array serves a volume and the other stands by, every node needs paths to both."""
    for product, arbitration in _arbitrated(design):
        arrays = {lun.arrays for lun in arbitrated_volumes(design) if product_of(design, lun) == product}
        lacking = [node for node in design.nodes if not all(pair <= _wired(design, node.id) for pair in arrays)]
        remote = [node for node in design.nodes if any(pair <= _wired(design, node.id) for pair in arrays)]
        unverified = Limit(None, product.sources, Standing.TO_VERIFY)
        if lacking and HostPaths.LOCAL not in arbitration.host_paths:
            text = msg(
                "{product} needs host paths to both arrays (uniform access). They are missing on {nodes}.",
                product=product.opening_name,
                nodes=named(design, ids(lacking)),
            )
            yield Observation(ids(lacking), text, msg("Connect every server to both arrays."), limit=unverified)
        if remote and HostPaths.UNIFORM not in arbitration.host_paths:
            text = msg(
                "{product} supports host paths to the local array only. There are paths to both on {nodes}.",
                product=product.opening_name,
                nodes=named(design, ids(remote)),
            )
            remedy = msg("Remove the host paths to the other site's array.")
            yield Observation(ids(remote), text, remedy, limit=unverified)


def replication_not_over_ip(design: Design) -> Iterator[Observation]:
    """ST48: some arrays replicate only over IP, whatever their hosts use."""
    for arrays, luns in pairs_by_arrays(design).items():
        products = (product_of(design, lun) for lun in luns)
        product = next((product for product in products if product.protocol is LinkProtocol.IP), None)
        links = [link for link in links_between(design, arrays) if link.protocol not in PLAIN_IP_PROTOCOLS]
        if product is not None and links:
            yield Observation(
                ids(links),
                msg(
                    "{product} cannot use {links} ({protocols}): its arrays replicate only over an IP network.",
                    product=product.opening_name,
                    links=tuple(link.name for link in links),
                    protocols=tuple(map(name_of_choice, dict.fromkeys(link.protocol for link in links))),
                ),
                msg("Set the protocol to TCP/IP, and check that the bandwidth is that of the Ethernet ports."),
            )


def _wired(design: Design, node_id: str) -> set[str]:
    return {link.array for link in design.san_links_of(node_id)}


def _arbitrated(design: Design) -> list[tuple[StorageProduct, Arbitration]]:
    products = {product.id: product for product in (product_of(design, lun) for lun in arbitrated_volumes(design))}
    return [(product, product.arbitration) for product in products.values() if product.arbitration is not None]


def _array_sites(design: Design) -> tuple[str, ...]:
    return tuple(
        dict.fromkeys(design.array(copy.array).site for lun in arbitrated_volumes(design) for copy in lun.copies)
    )


def _ways_to_mediator(design: Design, site: str) -> list[WitnessPath | NetworkLink]:
    """Return the site's direct connections to the mediator."""
    place = None if design.mediator is None else design.mediator.site
    paths = [] if place in _array_sites(design) else [path for path in design.witness_paths if path.site == site]
    return [*paths, *(link for link in design.network_links if {link.a, link.b} == {site, place})]


def witness_on_mirrored_volume(design: Design) -> Iterator[Observation]:
    """ST47: a mirrored witness disk survives either site, but ties the cluster's quorum to the arrays' arbitration."""
    if design.witness is not None and witness_mirror(design) is not None:
        yield Observation(
            (design.witness.id,),
            msg(
                "{witness} is taken to be mirrored on both arrays. Its vote then depends on the arrays' arbitration.",
                witness=design.witness.name,
            ),
            msg("Confirm that the disk is an active-active volume. A file share or cloud witness is the usual advice."),
        )


_E, _W = Severity.ERROR, Severity.WARNING
RULES: tuple[Rule, ...] = (
    Rule("ST39", _W, msg("Cluster and arrays prefer different sites"), preferences_differ, ("S80",)),
    Rule("ST40", _W, msg("Mediator at the site of an array"), mediator_beside_array, ("S82", "S84", "S86")),
    Rule("ST41", _W, msg("No independent path to the mediator"), mediator_without_path, ("S82", "S84")),
    Rule("ST42", _E, msg("Mediator latency above the product limit"), mediator_too_far, ("S84",)),
    Rule("ST43", Severity.INFO, msg("No cloud mediator for this product"), no_cloud_mediator, (), Standing.TO_VERIFY),
    Rule(
        "ST44",
        _E,
        msg("Mediator on the storage that it arbitrates"),
        mediator_on_its_own_storage,
        (),
        Standing.JUDGEMENT,
    ),
    Rule("ST45", _E, msg("Host paths not supported"), unsupported_host_paths, ("S83",), Standing.TO_VERIFY),
    Rule("ST47", Severity.INFO, msg("Mirrored witness disk"), witness_on_mirrored_volume, (), Standing.JUDGEMENT),
    Rule("ST48", _E, msg("Replication needs an IP link"), replication_not_over_ip, ("S84",)),
)
