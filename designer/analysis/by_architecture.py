"""What the analysis does differently for each architecture: the rules that apply, their remedies, the losses."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from copy import replace
from functools import wraps

from designer.analysis.finding import Finding
from designer.analysis.lookups import ids, is_stretched, site_pairs
from designer.base.texts import Message, msg, msg_n
from designer.infrastructure.topology.down import Down
from designer.infrastructure.topology.links import connected_sites
from designer.infrastructure.two_clusters.clusters import clusters_of, each_cluster, is_single_host
from designer.model.architecture import Architecture
from designer.model.array import Array
from designer.model.design import Design, Element
from designer.model.policy import RecoveryTargets
from designer.model.reference.limits import Standing
from designer.model.replica import ReplicaProduct
from designer.resilience.cluster.outcome import VmVerdict
from designer.resilience.evaluation.name_lists import named
from designer.resilience.evaluation.single_failures import failing_elements


def across_sites[Found](check: Callable[[Design], Iterator[Found]]) -> Callable[[Design], Iterator[Found]]:
    """Mark a check that presumes nodes at several sites, which a half-drawn stretched cluster lacks too."""

    @wraps(check)
    def guarded(design: Design) -> Iterator[Found]:
        return check(design) if is_stretched(design) else iter(())

    return guarded


class OneSiteAnalysis:
    """A cluster or a single host at one site. Each of two clusters is checked as one."""

    foreign_rules: tuple[str, ...] = ("HR", "SD12", "SD13", "SD26")
    """The ids, or their beginnings, of the rules for other architectures."""
    switches_remedy = msg("Choose a network layout to add switches, ports and VLANs.")
    vm_lun_remedy = msg("Give every VM of the cluster a LUN.")
    role_lun_remedy = msg("Assign a LUN to each of these roles.")
    witness_path_remedy = msg("Give the cluster a path to the witness.")
    disk_witness_remedy = msg("Use a cloud witness, or a file share outside the cluster.")

    def __init__(self, design: Design) -> None:
        self.design = design

    def applies(self, rule_id: str) -> bool:
        return not rule_id.startswith(self.foreign_rules)

    def cited(self, finding: Finding) -> Finding:
        """Return the finding with only the sources that concern this design."""
        return finding

    def bought_products(self) -> dict[str, Message | str]:
        """Return the titles of the products that are priced as one sum, by their untranslated names."""
        return {}

    def partition_remedy(self) -> Message:
        return msg("Give every server an adapter in the same cluster network.")

    def migration_remedy(self, needed: Message) -> Message:
        return msg("Provide a live migration network of at least {needed} on these servers.", needed=needed)

    def single_hosts(self) -> Iterable[Design]:
        """Return each host without a cluster, with the VMs and replicas that it stores."""
        return filter(is_single_host, (self.design,))

    def unsurvivable(self) -> tuple[Element, ...]:
        """Return the elements whose failure the production cluster is not built to survive."""
        cluster = each_cluster(self.design)[0]
        sites = {node.site for node in cluster.nodes}
        if len(sites) > 1 or not self.design.vms:
            return ()
        return tuple(
            self.design.by_id[element.id]
            for element in failing_elements(cluster)
            if is_single_host(cluster) or isinstance(element, Array) or element.id in sites
        )

    def late_vms(self, targets: RecoveryTargets, down: Iterable[VmVerdict]) -> set[str]:
        """Return the VMs that miss the targets after such a failure. Waiting for a repair misses every target."""
        return {vm.vm for vm in down} if targets.is_automatic or targets.rto_s is not None else set()

    def late_text(self, failed: Sequence[str], vm_ids: Sequence[str]) -> Message:
        return msg_n(
            "A failure of {elements} stops {vms} until repair, which misses the recovery target.",
            "A failure of any one of {elements} stops {vms} until repair, which misses the recovery target.",
            len(failed),
            elements=named(self.design, failed),
            vms=named(self.design, vm_ids),
        )

    def late_remedy(self) -> Message:
        if self.design.cluster.requirements.backup:
            return msg("Change the targets, or accept the risk. A restore from backup is never automatic.")
        return msg("Plan to restore from backup and accept the risk, or change the targets.")


class StretchedAnalysis(OneSiteAnalysis):
    foreign_rules = ("HR", "SD16", "SD17", "SD18", "SD19")
    switches_remedy = msg("Choose a network layout to add switches, ports, VLANs and a second route.")
    vm_lun_remedy = msg("Give every VM of the cluster a LUN that is replicated to the other site.")
    role_lun_remedy = msg("Assign a replicated LUN to each of these roles.")
    witness_path_remedy = msg("Give each site its own path to the witness.")
    disk_witness_remedy = msg("Use a cloud witness, or a file share at a third site.")

    def partition_remedy(self) -> Message:
        for sites in map(ids, site_pairs(self.design)):
            if not connected_sites(self.design, Down(), *sites):
                return msg("Draw a LAN link between {sites}.", sites=named(self.design, sites))
        return msg("Give every server an adapter in a cluster network, and let the inter-site LAN carry that network.")

    def migration_remedy(self, needed: Message) -> Message:
        return msg(
            "Provide a live migration network of at least {needed} on these servers and on the inter-site link.",
            needed=needed,
        )

    def single_hosts(self) -> Iterable[Design]:
        return ()

    def unsurvivable(self) -> tuple[Element, ...]:
        return ()


class TwoClustersAnalysis(OneSiteAnalysis):
    """Two clusters with Hyper-V Replica."""

    foreign_rules: tuple[str, ...] = ("SD12", "SD13", "SD26")
    rpo_remedy = msg(
        "Shorten the interval, add bandwidth, or change the target. Hyper-V Replica is always asynchronous."
    )
    rpo_reason = msg("One interval, and the time until its log arrives at the peak.")

    def roles_text(self, roles: Sequence[str]) -> Message:
        return msg("Hyper-V Replica copies only VMs, so it does not protect {roles}.", roles=named(self.design, roles))

    def single_hosts(self) -> Iterable[Design]:
        clusters = clusters_of(self.design)
        if is_single_host(clusters.primary):
            yield clusters.primary
        if is_single_host(clusters.standby):
            yield clusters.with_replicas

    def late_vms(self, targets: RecoveryTargets, down: Iterable[VmVerdict]) -> set[str]:
        """A manual failover misses only the demand for automatic recovery. HR rules report replicas that stay off."""
        started = {vm.vm for vm in down if vm.started} if targets.is_automatic else set()
        return started.intersection(ids(clusters_of(self.design).replicated))

    def late_text(self, failed: Sequence[str], vm_ids: Sequence[str]) -> Message:
        return msg_n(
            "After a failure of {elements}, an administrator must fail over {vms}. The target is automatic recovery.",
            "After a failure of any one of {elements}, an administrator must fail over {vms}. The target is automatic "
            "recovery.",
            len(failed),
            elements=named(self.design, failed),
            vms=named(self.design, vm_ids),
        )

    def late_remedy(self) -> Message:
        return msg("Allow manual recovery in the targets; Hyper-V Replica never fails over automatically.")


class OtherProductAnalysis(TwoClustersAnalysis):
    """Two clusters with a product of whose limits, ports and servers nothing is known."""

    foreign_rules = (*TwoClustersAnalysis.foreign_rules, "HR06", "HR09", "HR13", "HR15", "HR16", "HR17")
    rpo_remedy = msg("Shorten the interval, add bandwidth, or change the target.")
    rpo_reason = msg("One interval, and the time to send the changes of the busiest one.")

    def cited(self, finding: Finding) -> Finding:
        is_replicas = finding.rule.startswith("HR") and finding.references
        return replace(finding, references=(), standing=Standing.JUDGEMENT) if is_replicas else finding

    def bought_products(self) -> dict[str, Message | str]:
        title = clusters_of(self.design).settings.title
        return {title if isinstance(title, str) else "DR": title}

    def roles_text(self, roles: Sequence[str]) -> Message:
        return msg(
            "Only VMs count as replicated, so the results leave {roles} unprotected.", roles=named(self.design, roles)
        )

    def late_remedy(self) -> Message:
        return msg("Allow manual recovery in the targets; failover between two clusters is assumed to be manual.")


def replication_analysis_of(design: Design) -> TwoClustersAnalysis:
    is_other = clusters_of(design).settings.product is ReplicaProduct.OTHER
    return OtherProductAnalysis(design) if is_other else TwoClustersAnalysis(design)


_ANALYSES: dict[Architecture, Callable[[Design], OneSiteAnalysis]] = {
    Architecture.ONE_SITE: OneSiteAnalysis,
    Architecture.STRETCHED: StretchedAnalysis,
    Architecture.TWO_CLUSTERS: replication_analysis_of,
}


def analysis_of(design: Design) -> OneSiteAnalysis:
    return _ANALYSES[design.architecture](design)
