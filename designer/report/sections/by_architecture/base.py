"""The parts of the chapters that depend on the architecture."""

from abc import ABC, abstractmethod
from collections.abc import Iterable
from typing import ClassVar

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.base.texts import Message, msg, without_full_stop
from designer.infrastructure.backup.plan import backup_plan
from designer.model.design import Design
from designer.model.link import Network
from designer.model.view import View
from designer.report.clusters import real_clusters
from designer.report.content import Block, Text
from designer.report.evidence import AnalysedDesign
from designer.report.sections.by_architecture.cluster_texts import controller_sentences, domain_sentences, witness_needs
from designer.report.sections.inventory.products import product_names
from designer.report.sections.inventory.storage import storage_section
from designer.report.sections.lld.volumes import volume_layout
from designer.report.sections.topics import Topic

_BETWEEN_SITES = frozenset(
    (
        "role_change_ms",
        "role_change_per_device_ms",
        "disk_off_ms",
        "disk_on_ms",
        "takeover_link_up_ms",
        "takeover_link_down_ms",
        "storage_per_group_ms",
        "manual_storage_ms",
    )
)
_OF_HOSTS = frozenset({"vm_boot_ms", "disk_io_timeout_ms", "manual_decision_ms"})
BOOT_NOTE = msg("Estimated times end when the guest has booted.")


class DesignPhrases(Struct, frozen=True):
    """A design in a few words.

    ``extent`` opens the builder's architecture.
    ``title`` replaces a new project's title, where that would be untrue.
    """

    extent: Message
    scope: Message
    title: Message | None = None
    times_note: Message = BOOT_NOTE


class ArchitectureWriter(ABC):
    """The defaults are those of a cluster that stays within its site."""

    usual_title = msg("Hyper-V failover cluster")
    view_captions: ClassVar[dict[View, Message]] = {
        View.NETWORK: msg("Network view: switches, ports and teams"),
        View.STORAGE: msg("Storage view: paths and volumes"),
    }
    largest_view_scale = 1.0
    glossary: ClassVar[dict[str, Message]] = {
        "fabric": msg("the storage network between servers and arrays"),
        "witness": msg("an additional quorum vote that belongs to no server; it breaks a tie between the servers"),
    }
    forcing_advice = msg("Forcing quorum should be reserved to named administrators.")
    has_repair_procedure = True
    """Whether the runbook's manual recovery of the storage also applies after a repair."""
    link_purpose = msg("for replication")
    """What a network link between the sites is ordered for."""
    backup_advice: tuple[Message, ...] = ()
    alerts: tuple[Message, ...] = ()
    collector_limit: Message | None = None
    failback: Message | None = None
    """Ends the chapter on the planned failover."""

    @abstractmethod
    def phrases(self, design: Design) -> DesignPhrases: ...

    @abstractmethod
    def introduction(self, design: Design) -> Message:
        """Describe the design in one sentence, which opens the architecture."""

    def headline(self, design: Design) -> Message:
        """Return the introduction as a slide's title."""
        return without_full_stop(self.introduction(design))

    @abstractmethod
    def operation(self, assessment: Assessment) -> Iterable[Topic]:
        """Architecture: links, quorum and maintenance."""

    def product_names(self, design: Design) -> tuple[Text, ...]:
        return product_names(design)

    def replication_settings(self, _design: Design) -> tuple[Block, ...]:
        """Storage chapter: the settings of a product that replicates between two clusters."""
        return ()

    def storage_details(self, variant: AnalysedDesign, view: tuple[Block, ...]) -> tuple[Block, ...]:
        return *storage_section(variant).blocks, *view, volume_layout(variant.design)

    def workbook_note(self, _design: Design) -> Text:
        """Stands under the list of VMs, for a reader who has no storage chapter."""
        return ""

    def addresses(self, _design: Design) -> Message | None:
        """Say whether a VM keeps its address at the other site, unless another chapter does."""
        return None

    def network_sentences(self, _design: Design) -> Iterable[Message]:
        return ()

    def latency(self, _design: Design) -> Iterable[Message]:
        """Say which latency between the sites is tolerated, and which is expected."""
        return ()

    def spanning_networks(self, _design: Design) -> Iterable[Network]:
        """Return the networks that have one subnet at both sites, and so need layer 2 between them."""
        return ()

    def wan(self, _design: Design) -> Message | None:
        """Say which ports replication between two clusters needs."""
        return None

    @abstractmethod
    def services(self, design: Design) -> Iterable[tuple[Text, Message]]:
        """Return the name services and the like that the client provides."""

    def witnesses(self, design: Design) -> Iterable[tuple[Text, Message]]:
        """Say what each witness in the bill must be."""
        return witness_needs(design, msg("Witness"))

    def directory(self, design: Design) -> Iterable[Message | None]:
        accounts = msg("The servers and the cluster account {name} belong to one domain.", name=design.cluster.name)
        return *domain_sentences(design, accounts), *controller_sentences(design)

    def security(self, design: Design) -> Message:
        """Open the security chapter with what must be protected."""
        plan = backup_plan(design)
        if plan and plan.has_second_place:
            return msg("Only the backup copy leaves the site, so it must be encrypted on its way and where it is kept.")
        return msg("All data stays at one site, so its security rests on that site and on who administers the servers.")

    def replication_exposure(self, _design: Design) -> Message | None:
        """Say what protects the replication between two clusters on its way."""
        return None

    def exposures(self, _design: Design) -> Iterable[Message]:
        """Security: what is exposed besides the cluster."""
        return ()

    def failback_after_loss(self, assessment: Assessment) -> Message:
        """Say how the VMs return to a site that was lost, as the runbook's procedures do it."""
        del assessment
        return msg(
            "The VMs stay at their site, so there is no failback. After its loss, they wait for its repair, or are "
            "restored from a backup if one is left."
        )

    def timings(self, design: Design, titles: dict[str, Message]) -> dict[str, Message]:
        """Keep the timings that the design uses, under titles that fit it."""
        used = titles.keys() - _BETWEEN_SITES if real_clusters(design) else _OF_HOSTS
        own = titles | {"manual_decision_ms": msg("Administrator decides and acts")}
        return {name: title for name, title in own.items() if name in used}

    def assumptions(self, _design: Design) -> Iterable[tuple[Message, Message]]:
        return ()
