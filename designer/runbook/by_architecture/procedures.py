"""``DesignProcedures``: the base class that gives a design's key facts, procedures and acceptance tests.

Each architecture has a subclass. The defaults are those of a design with one cluster.
"""

from abc import ABC, abstractmethod
from collections.abc import Iterator
from dataclasses import dataclass
from typing import ClassVar

from msgspec import Struct

from designer.base.job_map import JobMap
from designer.base.texts import Message, as_message, msg
from designer.infrastructure.two_clusters.clusters import is_plain_host, name_of
from designer.model.design import Design
from designer.model.policy import FailureCase
from designer.model.products import products_of
from designer.model.site import Site
from designer.runbook.dialect import Dialect
from designer.runbook.procedures.building import build
from designer.runbook.provisioning.backup import with_backup_step
from designer.runbook.steps import AcceptanceTest, RunbookProcedure, ScriptParameter

_NO_COPY = msg(
    "No data is replicated to the other site, so the VMs cannot be moved there. After the loss of the site or storage "
    "that holds their data, they stay off until it is repaired or restored from backup."
)
NO_FAILOVER = RunbookProcedure("Move", msg("Migration, failover and failback"), (_NO_COPY,))
"""Stands in for the procedures that need a copy at the other site."""

KeyFact = tuple[Message, Message | str]


class ProcedureOutline(Struct, frozen=True):
    """A procedure's title, when it is used, and its expected time in words; None where no time can be given."""

    title: Message
    purpose: Message
    time: Message | None = None


@dataclass(frozen=True)
class DesignProcedures(ABC):
    design: Design
    dialect: Dialect
    times_moves: bool = True
    """Whether each VM's move is rehearsed. Otherwise it counts as possible and takes no time."""

    worst_case: ClassVar[FailureCase] = FailureCase.SITE
    """The failure whose targets the runbook states."""

    def names(self) -> Iterator[KeyFact]:
        yield msg("Host") if is_plain_host(self.design) else msg("Cluster"), name_of(self.design)

    def products(self) -> Iterator[KeyFact]:
        if labels := tuple(product.name for product in products_of(self.design) if product.is_identified):
            yield msg("Replication") if self.design.arrays else msg("Storage"), as_message(labels)

    def parameters(self) -> tuple[ScriptParameter, ...]:
        """Return those that the commands may use, besides the parameters of every cluster."""
        return ()

    def rehearse_ahead(self, map_jobs: JobMap) -> None:  # noqa: B027 - most designs have no long rehearsal
        """Hand the long simulations to ``map_jobs`` now. Their results are taken when a procedure first needs one."""

    def building(self) -> Iterator[RunbookProcedure]:
        yield with_backup_step(build(self.design, self.dialect), self.design)

    def partition_title(self) -> Message | None:
        """Name the procedure for a cluster that failed links have split, if the design has one."""
        return None

    def loss_title(self, event: str) -> Message | None:  # noqa: ARG002 - a single site has none
        """Name the procedure that is written for this very failure, if it is the loss of a site that has one."""
        return None

    def replaceable_sites(self) -> tuple[Site, ...]:
        """Return the sites without which the VMs can run, the primary first. This needs no simulation."""
        return ()

    def before_outage(self, site: Site) -> tuple[RunbookProcedure, ...]:  # noqa: ARG002 - a single site has none
        """Return the procedures that empty one of the replaceable sites, so that it can be switched off."""
        return ()

    def after_outage(self, site: Site) -> tuple[RunbookProcedure, ...]:  # noqa: ARG002 - a single site has none
        return ()

    def outage_notes(self, site: Site) -> tuple[Message, ...]:  # noqa: ARG002 - a single site has none
        """Say what is known of a planned outage of the site before it is played."""
        return ()

    def after_disaster(self, site: Site) -> tuple[RunbookProcedure, ...]:  # noqa: ARG002 - a single site has none
        """Return the procedures from the loss of one of the replaceable sites up to its return."""
        return ()

    @abstractmethod
    def maintenance(self) -> RunbookProcedure: ...

    @abstractmethod
    def trials(self) -> tuple[AcceptanceTest, ...]: ...

    @abstractmethod
    def operating(self) -> Iterator[RunbookProcedure]: ...

    @abstractmethod
    def outline(self) -> Iterator[ProcedureOutline]:
        """Yield the procedures that follow the build, without a simulation."""
