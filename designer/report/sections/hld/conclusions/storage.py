"""Why this storage: what its second copy achieves, and whether the volumes hold the VMs' disks."""

from math import inf

from designer.assessment.assess import Assessment
from designer.assessment.effects import FailureKind
from designer.assessment.recovery import recovery_by
from designer.assessment.recovery_texts import recovery_clause
from designer.assessment.targets import rpo_text
from designer.base.texts import Message, msg, sentences
from designer.editing.quick_fixes.capacity import SizedPart
from designer.infrastructure.storage.racks import SiteText
from designer.model.write_load import throughput_text, write_load
from designer.resilience.cluster.second_site import lacks_replication_path


def storage_conclusion(assessment: Assessment) -> Message | None:
    """Return None where the design is too incomplete to conclude anything."""
    conclusions = tuple(filter(None, (_protection(assessment), _capacity(assessment), _load(assessment))))
    return sentences(*conclusions) if conclusions else None


def _protection(assessment: Assessment) -> Message | None:
    design = assessment.design
    if not design.vms or assessment.idle_count or lacks_replication_path(design):
        return None
    if assessment.link_need is None and assessment.site_restore:
        harm = recovery_clause(recovery_by(assessment.site_restore))
        return msg("The storage is not replicated, so after a disaster {harm}.", harm=harm)
    if assessment.link_need is None:
        return msg("No copy of the data is kept elsewhere, so after a disaster it must be restored from a backup.")
    losses = assessment.singles.worst_case(FailureKind.SITE)
    if losses is None:
        return None
    if losses.rpo_s == inf or assessment.cannot_mirror:
        return SiteText(
            msg("As designed, the storage does not guarantee that all data survives the loss of a site."),
            msg("As designed, the storage does not guarantee that all data survives the loss of a rack."),
        ).in_document(design)
    if losses.rpo_s:
        return msg(
            "The second copy of the replicated data lags behind the first, so a lost site costs up to {time} of it.",
            time=rpo_text(losses.lossiest),
        )
    return SiteText(
        msg("Both sites hold a current copy of the replicated data, so the loss of either costs none of it."),
        msg("Both racks hold a current copy of the data, so the loss of either costs none of it."),
    ).in_document(design)


def _capacity(assessment: Assessment) -> Message | None:
    """Say that storage is too small, if it is. The tables give the sizes."""
    is_short = SizedPart.VOLUMES in assessment.short_parts
    return msg("Some of the storage is too small for what it must hold.") if is_short else None


def _load(assessment: Assessment) -> Message | None:
    design = assessment.design
    if not design.vms:
        return None
    if assessment.demand.links:  # the table of each link's bandwidth gives the write rate
        return msg("The design does not size IOPS; the vendor must do that from a measurement.")
    writes = write_load(design).whole
    rate = throughput_text(writes.average_mib_s)
    if writes.is_assumed:
        rate = msg("{value} ({origin})", value=rate, origin=msg("estimated"))
    return msg(
        "Today the VMs together write {rate} on average. The design does not size IOPS; the vendor must do that from "
        "a measurement.",
        rate=rate,
    )
