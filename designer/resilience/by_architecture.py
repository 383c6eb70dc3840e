"""What the evaluator does differently for each architecture."""

from collections.abc import Iterable

from designer.model.architecture import Architecture
from designer.model.design import Design
from designer.model.link import PortUse
from designer.model.replica import ReplicaAuthentication, ReplicaProduct
from designer.model.site import SiteRole
from designer.replica.clusters import clusters_of
from designer.resilience.evaluation import outcome_sentences as say
from designer.resilience.evaluation.standard_events import (
    local_events,
    stale_replica_events,
    stretched_events,
    switch_events,
)

REPLICA_PORTS = {
    ReplicaAuthentication.KERBEROS: PortUse.REPLICA_HTTP,
    ReplicaAuthentication.CERTIFICATE: PortUse.REPLICA_HTTPS,
}


class FailureModel:
    """The defaults describe one site."""

    restart_sentence = say.RESTART

    def events(self, design: Design, primary: str, further: Iterable[str]) -> Iterable[str]:
        """Return the events of the failure matrix in their order, the ``further`` ones among them."""
        own = (*local_events(design, primary), *further) if design.nodes_in(primary) else ()
        return dict.fromkeys((*own, *switch_events(design)))

    def link_ports(self, design: Design, cluster_ports: tuple[PortUse, ...]) -> tuple[PortUse, ...]:
        """Return the ports that a link between sites must allow."""
        return cluster_ports


class _Stretched(FailureModel):
    restart_sentence = say.LOCAL

    def events(self, design: Design, primary: str, further: Iterable[str]) -> Iterable[str]:
        secondary = next(site.id for site in design.sites if site.role is SiteRole.SECONDARY)
        return *stretched_events(design, primary, secondary), *switch_events(design), *further


class _TwoClusters(FailureModel):
    def events(self, design: Design, primary: str, further: Iterable[str]) -> Iterable[str]:
        return super().events(design, primary, (*stale_replica_events(design, primary), *further))

    def link_ports(self, design: Design, cluster_ports: tuple[PortUse, ...]) -> tuple[PortUse, ...]:
        """Another product's ports are not modelled."""
        settings = clusters_of(design).settings
        return (REPLICA_PORTS[settings.authentication],) if settings.product is ReplicaProduct.HYPER_V else ()


_MODELS = {
    Architecture.ONE_SITE: FailureModel(),
    Architecture.STRETCHED: _Stretched(),
    Architecture.TWO_CLUSTERS: _TwoClusters(),
}


def failure_model_of(design: Design) -> FailureModel:
    return _MODELS[design.architecture]
