"""What the evaluator does differently for each architecture."""

from collections.abc import Iterable

from designer.model.architecture import Architecture
from designer.model.design import Design
from designer.model.site import SiteRole
from designer.resilience.evaluation import outcome_sentences as say
from designer.resilience.evaluation.standard_events import (
    local_events,
    stale_replica_events,
    stretched_events,
    switch_events,
)


class FailureModel:
    """The defaults describe one site."""

    restart_sentence = say.RESTART

    def events(self, design: Design, primary: str, further: Iterable[str]) -> Iterable[str]:
        """Return the events of the failure matrix in their order, the ``further`` ones among them."""
        own = (*local_events(design, primary), *further) if design.nodes_in(primary) else ()
        return dict.fromkeys((*own, *switch_events(design)))


class _Stretched(FailureModel):
    restart_sentence = say.LOCAL

    def events(self, design: Design, primary: str, further: Iterable[str]) -> Iterable[str]:
        secondary = next(site.id for site in design.sites if site.role is SiteRole.SECONDARY)
        return *stretched_events(design, primary, secondary), *switch_events(design), *further


class _TwoClusters(FailureModel):
    def events(self, design: Design, primary: str, further: Iterable[str]) -> Iterable[str]:
        return super().events(design, primary, (*stale_replica_events(design, primary), *further))


_MODELS = {
    Architecture.ONE_SITE: FailureModel(),
    Architecture.STRETCHED: _Stretched(),
    Architecture.TWO_CLUSTERS: _TwoClusters(),
}


def failure_model_of(design: Design) -> FailureModel:
    return _MODELS[design.architecture]
