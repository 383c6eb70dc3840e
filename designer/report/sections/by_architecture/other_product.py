"""What a document says of backup software or asynchronous arrays between two clusters. No figure is the vendor's."""

from collections.abc import Iterator

from designer.base.texts import Message, msg, sentences, with_aside, with_full_stop, with_label
from designer.base.units import US_PER_MS, US_PER_S, exact_duration_text
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.infrastructure.two_clusters.sizing import vms_by_interval
from designer.model.design import Design
from designer.model.replica import PLAN_START_MS, WAVE_VMS
from designer.report.content import Block
from designer.report.sections.by_architecture.two_clusters import TwoClustersWriter
from designer.report.sections.inventory.replication import history_text, replication_table


class OtherProductWriter(TwoClustersWriter):
    alerts = (msg("Replication has failed, or a replica is older than the RPO allows."),)
    collector_limit = msg("The collector does not read the replication settings; verify them in the product.")
    routing = msg(
        "The hosts of each site have their own subnets. Replication crosses the WAN, but cluster traffic does not. If "
        "it is cut, the VMs keep running and their replicas fall behind."
    )
    failback = msg("For failback and test failover, see the product's documentation.")

    def storage_principle(self, design: Design) -> Message:
        settings = clusters_of(design).settings
        principle = msg(
            "{product} copies the VMs' changes to the standby site asynchronously, at least once an interval. "
            "The VMs do not wait for the link, and "
            "a site loss costs the changes that have not yet arrived. The figures follow from the values below; none "
            "is the vendor's.",
            product=settings.title,
        )
        if clusters_of(design).copies_volumes:
            volumes = msg(
                "The arrays replicate whole volumes. At a failover, the standby's copies are made writable and "
                "mounted, and their VMs are registered."
            )
            return sentences(principle, volumes)
        return principle

    def replication_settings(self, design: Design) -> tuple[Block, ...]:
        unknown = msg("The product's own servers, ports, working space and limits; see its documentation.")
        if clusters_of(design).copies_volumes:
            unknown = msg("The arrays' replication ports, journals, snapshots and limits; see their documentation.")
        history = history_text(design, lambda hours: exact_duration_text(hours * 3600 * US_PER_S))
        own = _failover_time(design), (msg("Left to the vendor"), unknown)
        return (replication_table(design, history, own),)

    def workbook_note(self, design: Design) -> Message:
        settings = clusters_of(design).settings
        longest = exact_duration_text(max(vms_by_interval(design)) * US_PER_S)
        facts = (msg("Product"), settings.title), (msg("Longest interval"), longest), _failover_time(design)
        return sentences(*(with_full_stop(with_label(title, value)) for title, value in facts))

    def wan(self, _design: Design) -> Message:
        return msg("For the ports that replication needs, see the product's documentation.")

    def replication_exposure(self, _design: Design) -> Message:
        return msg("Unless the product encrypts the replication, it needs a private or encrypted WAN.")

    def assumptions(self, design: Design) -> Iterator[tuple[Message, Message]]:
        yield _failover_time(design)
        yield from super().assumptions(design)


def _failover_time(design: Design) -> tuple[Message, Message]:
    settings = clusters_of(design).settings
    if settings.product_failover_ms is not None:
        time = exact_duration_text(settings.product_failover_ms * US_PER_MS)
        entered = with_aside(time, msg("entered by the architect"))
        return msg("Failover of all VMs"), entered
    waves = msg(
        "{start}, plus {wave} for each wave of {count} VMs in start order (assumed)",
        start=exact_duration_text(PLAN_START_MS * US_PER_MS),
        wave=exact_duration_text(settings.wave_ms * US_PER_MS),
        count=WAVE_VMS,
    )
    return msg("Failover of all VMs"), waves
