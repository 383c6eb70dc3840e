"""How a variant of each architecture takes part in a comparison."""

from collections.abc import Iterable, Mapping, Sequence

from designer.assessment.targets import TargetCheck
from designer.base.texts import Message, as_message, msg, sentences, with_aside
from designer.comparison.criteria import OF_TWO_SITES
from designer.comparison.single_hosts import assumes_automatic_recovery, can_do_without_cluster
from designer.editing.requirements.fact import ClientFact
from designer.editing.requirements.table import AUTOMATIC_RECOVERY, RESTART_ON_SITE
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.infrastructure.two_clusters.clusters import clusters_of, each_cluster
from designer.model.architecture import Architecture
from designer.model.design import Design
from designer.model.era import Era
from designer.model.node import Node
from designer.model.policy import FailureCase
from designer.model.products import on_pools, unstretched_product, without_replication
from designer.model.replica import ReplicaProduct
from designer.model.scenario import Action, ActionKind
from designer.model.site import SiteRole
from designer.model.storage.product import StorageProduct
from designer.model.workload import VirtualMachine
from designer.planning.advice import products_for, usual_witness_of
from designer.planning.arithmetic.packing import memory_for_vms_mib, memory_need_mib
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.storage_plans import pooled_sites

_ONE_SERVER_EACH = SiteText(
    msg("If that is not required, one server at each site may be enough, and cost less."),
    msg("If that is not required, one server in each rack may be enough, and cost less."),
)
_S2D = as_message("S2D")


class Contender:
    plain_counts = (2, 2)
    moot_criteria = frozenset[str]()
    needless_actions = frozenset[ActionKind]()
    """What it leaves out of another variant's scenario without a word."""
    any_node: Mapping[SiteRole, Message] = {
        SiteRole.PRIMARY: msg("any primary server"),
        SiteRole.SECONDARY: msg("any secondary server"),
    }

    def without_latency_limit(self, _design: Design) -> Message | None:
        """Return the note on a link for which no limit is known."""
        return None

    def distinctions(self, design: Design) -> tuple[Message, ...]:
        """Name the choices that can set it apart from a variant with the same servers."""
        sites = tuple(site.name for site in design.sites if site.role in pooled_sites(design))
        if not sites:
            return ()
        is_in_every_cluster = len(sites) >= len(each_cluster(design))
        return (_S2D if is_in_every_cluster else with_aside(_S2D, sites),)

    def needed_mib(self, design: Design, nodes: Sequence[Node]) -> int:
        """Size one site's nodes for all VMs that they may get, and for their own VMs without one node."""
        needed = _with_margins_mib(design, self._vms_for(design, nodes[0]), len(nodes))
        if not design.requires_restart_on_site or len(nodes) == 1:
            return needed
        own = [vm for node in nodes for vm in design.vms_on(node.id)]
        return max(needed, _with_margins_mib(design, own, len(nodes) - 1))

    def survivors(self, primary: int, secondary: int, *, has_local_vms: bool) -> tuple[int, ...]:
        """Return, for each site, the most nodes over which sizing divides its load."""
        del has_local_vms
        return tuple(filter(None, (max(primary - 1, 1), secondary)))

    def quotable_counts(
        self, allowed: Sequence[int], owned: tuple[int, int], *, has_local_vms: bool
    ) -> list[tuple[int, int]]:
        """Return the node counts that an architect would quote, given those ``allowed`` and ``owned`` at a site.

        The secondary site has more nodes than the primary only if the client owns them.
        """
        del has_local_vms
        return [
            (primary, secondary) for primary in allowed for secondary in allowed if secondary <= max(primary, owned[1])
        ]

    def sound_witness(self, blueprint: Blueprint) -> WitnessPlace:
        return usual_witness_of(blueprint)

    def is_beyond_nodes(self, check: TargetCheck) -> bool:
        """Whether no number of nodes would meet this missed target."""
        return check.id == "write-latency"

    def single_servers_obstacle(self, design: Design) -> ClientFact | None:
        """Return the target to ask about before a 1+1 is offered; None if there is none, or a 1+1 is no option."""
        return RESTART_ON_SITE if design.requires_restart_on_site else None

    def single_servers_offer(self, design: Design) -> Message:
        """Say what the client could have without that target."""
        return worded_for(_ONE_SERVER_EACH, design)

    def with_own_way_home(self, sequence: Sequence[Action]) -> tuple[Action, ...]:
        """Return a scenario's actions, with the return to the primary site as this architecture does it."""
        return tuple(sequence)

    def _vms_for(self, design: Design, _node: Node) -> Sequence[VirtualMachine]:
        return design.vms


class _OneSite(Contender):
    moot_criteria = OF_TWO_SITES
    any_node = dict.fromkeys(SiteRole, msg("any server"))
    plain_counts = (2, 0)

    def quotable_counts(
        self, allowed: Sequence[int], owned: tuple[int, int], *, has_local_vms: bool
    ) -> list[tuple[int, int]]:
        del owned, has_local_vms
        return [(primary, 0) for primary in allowed]

    def is_beyond_nodes(self, check: TargetCheck) -> bool:
        return check.case is FailureCase.SITE


class _Stretched(Contender):
    needless_actions = frozenset({ActionKind.REVERSE})

    def single_servers_obstacle(self, design: Design) -> ClientFact | None:
        """Return the target to ask about before a 1+1 is offered; None if there is none, or a 1+1 is no option."""
        return RESTART_ON_SITE if design.requires_restart_on_site else None

    def single_servers_offer(self, design: Design) -> Message:
        """Say what the client could have without that target."""
        return worded_for(_ONE_SERVER_EACH, design)

    def with_own_way_home(self, sequence: Sequence[Action]) -> tuple[Action, ...]:
        """The planned failover by which two clusters return is a failback here."""
        actions = []
        is_at_standby = False
        for action in sequence:
            is_way_back = is_at_standby and action.kind is ActionKind.PLANNED_FAILOVER
            actions.append(action.evolve(kind=ActionKind.FAILBACK) if is_way_back else action)
            if action.kind in {ActionKind.FAILOVER, ActionKind.PLANNED_FAILOVER}:
                is_at_standby = not is_way_back
        return tuple(actions)

    def distinctions(self, _design: Design) -> tuple[Message, ...]:
        """Its label names the product."""
        return ()

    def survivors(self, primary: int, secondary: int, *, has_local_vms: bool) -> tuple[int, ...]:
        return (primary, secondary) if has_local_vms else (min(primary, secondary),) * 2

    def quotable_counts(
        self, allowed: Sequence[int], owned: tuple[int, int], *, has_local_vms: bool
    ) -> list[tuple[int, int]]:
        """The sites are equal, except in 2+1, for VMs that need only the primary, and for a site of owned servers."""
        quotable = []
        for primary, secondary in super().quotable_counts(allowed, owned, has_local_vms=has_local_vms):
            may_primary_be_larger = has_local_vms or primary <= owned[0] or (primary, secondary) == (2, 1)
            if primary <= secondary or may_primary_be_larger:
                quotable.append((primary, secondary))
        return quotable

    def sound_witness(self, blueprint: Blueprint) -> WitnessPlace:
        """Either site must reach it without the other."""
        del blueprint
        return WitnessPlace.THIRD


class _TwoClusters(Contender):
    def without_latency_limit(self, design: Design) -> Message | None:
        return msg("no latency limit") if clusters_of(design).settings.product is ReplicaProduct.HYPER_V else None

    def distinctions(self, design: Design) -> tuple[Message, ...]:
        return *super().distinctions(design), as_message(clusters_of(design).settings.title)

    def is_beyond_nodes(self, check: TargetCheck) -> bool:
        return check.case is FailureCase.SITE and check.id != "rto"

    def single_servers_obstacle(self, design: Design) -> ClientFact | None:
        if not can_do_without_cluster(design):
            return None
        return AUTOMATIC_RECOVERY if assumes_automatic_recovery(design) else super().single_servers_obstacle(design)

    def single_servers_offer(self, design: Design) -> Message:
        hosts = msg(
            "If that is not required, two unclustered hosts with {product} may be enough, and cost less.",
            product=clusters_of(design).settings.title,
        )
        drawbacks = msg(
            "But a failed server would then be like a lost site: an administrator starts the replicas, and the latest "
            "data is lost. Patching would stop the VMs too."
        )
        return sentences(hosts, drawbacks)

    def _vms_for(self, design: Design, node: Node) -> Sequence[VirtualMachine]:
        standby = clusters_of(design).failed_over
        return standby.vms if node.id in standby.node_ids else design.vms


_CONTENDERS = {
    Architecture.ONE_SITE: _OneSite(),
    Architecture.STRETCHED: _Stretched(),
    Architecture.TWO_CLUSTERS: _TwoClusters(),
}


def contender_of(subject: Design | StorageProduct) -> Contender:
    return _CONTENDERS[subject.architecture]


def one_product_each(products: Iterable[StorageProduct | None], era: Era) -> tuple[StorageProduct, ...]:
    """Return the first product of each architecture, or else its default."""
    own = [product for product in products if product]
    pooled = any(product.pooled_sites for product in own)
    replica = on_pools(unstretched_product(has_standby=True), SiteRole if pooled else ())
    defaults = products_for(era)[0], replica, without_replication(replica)
    return tuple(next((it for it in own if it.architecture is usual.architecture), usual) for usual in defaults)


def distinguishing_notes(design: Design, designs: Sequence[Design]) -> list[Message]:
    """Name the design's choices that another variant of its architecture does not share."""
    contender = contender_of(design)
    peers = [contender.distinctions(other) for other in designs if contender_of(other) is contender]
    return [note for note in contender.distinctions(design) if not all(note in notes for notes in peers)]


def _with_margins_mib(design: Design, vms: Sequence[VirtualMachine], node_count: int) -> int:
    headroom, growth = design.cluster.targets.headroom_percent, design.growth_percent
    return memory_for_vms_mib(list(map(memory_need_mib, vms)), node_count, headroom or 0, growth or 0)
