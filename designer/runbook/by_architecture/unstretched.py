"""The procedures of clusters that have one site each."""

from collections.abc import Iterator

from designer.base.texts import Message, as_message, msg
from designer.base.units import duration_text
from designer.infrastructure.two_clusters.clusters import Clusters, clusters_of, name_of
from designer.model.policy import FailureCase
from designer.model.site import Site
from designer.runbook.by_architecture.procedures import NO_FAILOVER, DesignProcedures, KeyFact, ProcedureOutline
from designer.runbook.procedures.building import trials_of
from designer.runbook.procedures.maintenance import NODE
from designer.runbook.procedures.within_site import StandbyCautions, local_procedures, maintenance_within_site
from designer.runbook.provisioning.single_host import FOLDER
from designer.runbook.steps import PARTIAL, AcceptanceTest, RunbookProcedure, ScriptParameter, own_clusters
from designer.runbook.timing.rehearsal import RehearsedMoves
from designer.runbook.two_clusters import commands
from designer.runbook.two_clusters.operations import console_of, replica_procedures, run_from
from designer.runbook.two_clusters.other_product import manual_procedures, manual_set_up
from designer.runbook.two_clusters.setup import receiver_steps, replication_procedure
from designer.runbook.two_clusters.sites import build_procedures


class OneSiteProcedures(DesignProcedures):
    worst_case = FailureCase.COMPONENT

    def parameters(self) -> tuple[ScriptParameter, ...]:
        return FOLDER, NODE

    def trials(self) -> tuple[AcceptanceTest, ...]:
        return trials_of(self.design, RehearsedMoves()) if self.design.vms else ()

    def operating(self) -> Iterator[RunbookProcedure]:
        return local_procedures(self.design, self.dialect, StandbyCautions())

    def maintenance(self) -> RunbookProcedure:
        return maintenance_within_site(self.design, self.dialect)

    def outline(self) -> Iterator[ProcedureOutline]:
        return map(_outlined, self.operating())


class TwoClusterProcedures(OneSiteProcedures):
    """The replication product is operated by hand, unless a subclass knows its commands."""

    worst_case = FailureCase.SITE
    _after_restart = msg("Check that the restarted VMs are still replicated.")

    def names(self) -> Iterator[KeyFact]:
        for cluster in own_clusters(self.design):
            yield as_message(self.design.name_of(cluster.nodes[0].site)), name_of(cluster)

    def products(self) -> Iterator[KeyFact]:
        yield msg("Replication"), self._clusters.settings.title

    def building(self) -> Iterator[RunbookProcedure]:
        yield from self._sites()
        if self._has_replicas:
            yield self._set_up()

    def operating(self) -> Iterator[RunbookProcedure]:
        if self._has_replicas:
            yield from self._failovers()
        elif self._clusters.replicated and self._clusters.standby.nodes:
            yield NO_FAILOVER
        yield from local_procedures(self.design, self.dialect, self._cautions())

    def outline(self) -> Iterator[ProcedureOutline]:
        if self._has_replicas:
            yield _outlined(self._set_up())
        yield from super().outline()

    def replaceable_sites(self) -> tuple[Site, ...]:
        return (self._clusters.primary.sites[0], self._clusters.standby.sites[0]) if self._has_replicas else ()

    def before_outage(self, site: Site) -> tuple[RunbookProcedure, ...]:
        """The standby site has nothing to hand over."""
        return self._named("Move") if self._is_primary(site) else ()

    def after_outage(self, site: Site) -> tuple[RunbookProcedure, ...]:
        return self._named("Return") if self._is_primary(site) else ()

    def outage_notes(self, site: Site) -> tuple[Message, ...]:
        if self._is_primary(site):
            return (msg("A planned failover shuts each VM down and starts it at the other site, out and back."),)
        return (msg("Nothing is replicated while {site} is off.", site=site.name),)

    def after_disaster(self, site: Site) -> tuple[RunbookProcedure, ...]:
        return self._named("Loss", "Protect", "Return") if self._is_primary(site) else self._named("Cut")

    def _is_primary(self, site: Site) -> bool:
        return site.id == self._clusters.primary.sites[0].id

    def _named(self, *words: str) -> tuple[RunbookProcedure, ...]:
        by_word = {procedure.word: procedure for procedure in self._failovers()}
        return tuple(by_word[word] for word in words)

    @property
    def _clusters(self) -> Clusters:
        return clusters_of(self.design)

    @property
    def _has_replicas(self) -> bool:
        return bool(self._clusters.copied)

    def _sites(self) -> Iterator[RunbookProcedure]:
        return build_procedures(self._clusters, self.dialect)

    def _set_up(self) -> RunbookProcedure:
        return manual_set_up(self._clusters)

    def _failovers(self) -> Iterator[RunbookProcedure]:
        return manual_procedures(self._clusters)

    def _cautions(self) -> StandbyCautions:
        partial = msg("For VMs that find no room, continue with “{procedure}”.", procedure=PARTIAL)
        no_room = (partial,) if self._has_replicas and not self._clusters.moves_subnet else ()
        own_quorum = msg("Each cluster has its own quorum, so the loss of one site does not stop the other.")
        return StandbyCautions(
            after_restart=(self._after_restart, *no_room),
            about_quorum=(own_quorum, *no_room),
            before_forcing=(
                msg("No VM has been failed over. Otherwise keep the stopped cluster's VMs cut off from the clients."),
            ),
            before_starting=(msg("No VM has been failed over; its old copy must stay off."),),
            computers=tuple(node.name for node in self._clusters.primary.nodes),
        )


class HyperVReplicaProcedures(TwoClusterProcedures):
    _after_restart = msg("The restarted VMs are unprotected until they have been resynchronized.")

    def parameters(self) -> tuple[ScriptParameter, ...]:
        return *super().parameters(), *commands.parameters(self._clusters)

    def _sites(self) -> Iterator[RunbookProcedure]:
        return build_procedures(self._clusters, self.dialect, receiver_steps)

    def _set_up(self) -> RunbookProcedure:
        return run_from(console_of(self._clusters), replication_procedure(self._clusters, self.dialect))

    def _failovers(self) -> Iterator[RunbookProcedure]:
        return replica_procedures(self._clusters)


def _outlined(procedure: RunbookProcedure) -> ProcedureOutline:
    time = msg("about {time}", time=duration_text(procedure.time_us)) if procedure.time_us else None
    return ProcedureOutline(procedure.title, procedure.about[0], time)
