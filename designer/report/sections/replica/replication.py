"""Hyper-V Replica in the storage chapter: its settings, the link that it needs, and how the ends are set up."""

from collections.abc import Iterator

from designer.analysis.bom.sizing import SizingRow, replica_sizes
from designer.base.texts import Decimal, Message, msg, msg_n, sentences
from designer.base.units import US_PER_S, exact_duration_text, rate_text
from designer.model.design import Design
from designer.model.replica import ReplicaAuthentication
from designer.model.write_load import change_text
from designer.planning.network.addresses import address_plan
from designer.replica.clusters import clusters_of, each_cluster, is_single_host
from designer.replica.sizing import production_vms, replica_load, replica_writes, vms_by_history, vms_by_interval
from designer.report.citations import citations
from designer.report.clusters import cluster_title
from designer.report.content import Block, Cell, Column, Paragraph, Row, Section, Table, Text
from designer.report.row_grouping import rows_of_equals
from designer.report.sections.inventory.sizing import sizing_table
from designer.report.sections.topics import Topic, topics_table
from designer.resilience.evaluation.name_lists import named
from designer.resilience.network.ports import MANAGEMENT_PORTS

_LISTENER_RULES = {
    ReplicaAuthentication.KERBEROS: "Hyper-V Replica HTTP Listener (TCP-In)",
    ReplicaAuthentication.CERTIFICATE: "Hyper-V Replica HTTPS Listener (TCP-In)",
}


def replication_blocks(design: Design) -> tuple[Block, ...]:
    """The principle, the settings and the link."""
    principle = sentences(
        msg(
            "The hosts log each VM's writes and send the log to a replica at the standby site. Replication is "
            "asynchronous, so the VMs do not wait for the link, and a site loss costs the writes that were not yet "
            "sent."
        ),
        *citations(("S270",)),
    )
    return Paragraph(principle), topics_table(msg("Replication"), msg("Design"), _topics(design)), _link_table(design)


def setup_section(design: Design) -> Section:
    """What an engineer sets at both ends, and the VMs that take no part."""
    clusters = clusters_of(design)
    authentication = clusters.settings.authentication
    port = sentences(
        msg("TCP {port} between all hosts, in both directions for the failback.", port=str(authentication.tcp_port)),
        MANAGEMENT_PORTS,
        msg("On every host, enable the rule “{rule}”.", rule=_LISTENER_RULES[authentication]),
        *citations(("S272",)),
    )
    topics = ((msg("Firewall"), port), (msg("Authentication"), _credentials(authentication)))
    replicated = {vm.id for vm in clusters.replicated}
    bare: dict[tuple[Text, ...], list[str]] = {}
    for vm in production_vms(design):
        if vm.id not in replicated:
            bare.setdefault((msg("switched off in the design") if vm.is_vm else msg("not a VM"),), []).append(vm.name)
    columns = Column(msg("Name"), share=3), Column(msg("Reason"))
    return Section(
        msg("Replica servers"),
        (
            _receivers(design),
            topics_table(msg("Part"), msg("Design"), topics),
            Table(msg("Without a replica"), columns, rows_of_equals(bare)),
        ),
    )


def change_rate_text(design: Design) -> Message:
    """State the average with its origin and, unless the origin does, as a share of the disks."""
    writes = replica_writes(design)
    if writes.assumed_mib_s == writes.average_mib_s:
        return writes.text
    return msg("{first}, {second}", first=writes.text, second=change_text(replica_load(design).change_percent))


def addresses_text(design: Design) -> Message:
    if clusters_of(design).settings.changes_addresses:
        return msg("The VMs get other IP addresses at failover. DNS, firewall rules and load balancers must follow.")
    if not clusters_of(design).moves_subnet:
        return msg("The VMs keep their IP addresses, in a subnet that spans both sites.")
    return msg("The VMs keep their IP addresses, so the network team must move their subnet to the standby site.")


def _topics(design: Design) -> Iterator[Topic]:
    clusters, load = clusters_of(design), replica_load(design)
    replicated = {vm.id for vm in clusters.replicated}
    bare = [vm.id for vm in production_vms(design) if vm.id not in replicated]
    count = msg(
        "{n} of {total}, with {size} of disks.",
        n=len(replicated),
        total=len(replicated) + len(bare),
        size=msg("{size}\u00a0GB", size=Decimal(load.data_gb, 0)),
    )
    restored = msg("After a site loss, these must be restored from a backup: {vms}.", vms=named(design, bare))
    yield msg("VMs replicated"), sentences(count, restored if bare else None)
    yield msg("Interval"), _interval_text(vms_by_interval(design))
    yield msg("History"), _history_text(vms_by_history(design))
    yield msg("Change rate"), change_rate_text(design)
    crash = msg(
        "Its VMs are unprotected until they have been resynchronized, which by default waits for an off-peak window."
    )
    yield msg("After a host crashes"), sentences(crash, *citations(("S274",)))
    yield msg("VM addresses"), addresses_text(design)


def _interval_text(counts: dict[int, int]) -> Message:
    times = {exact_duration_text(interval_s * US_PER_S): n for interval_s, n in counts.items()}
    if len(times) == 1:
        return next(iter(times))
    return sentences(*(_for_vms(n, time) for time, n in times.items()), msg("The longest sets the RPO."))


def _history_text(counts: dict[int, int]) -> Message:
    if len(counts) > 1:
        return sentences(*(_for_vms(n, _points_text(hours)) for hours, n in counts.items()))
    if hours := max(counts):
        return msg_n("The latest point and {n} hourly one.", "The latest point and {n} hourly ones.", hours)
    return msg("The latest point only, so damage in a guest reaches the replica within an interval.")


def _points_text(hours: int) -> Message:
    return msg_n("{n} hourly point", "{n} hourly points", hours) if hours else msg("latest point only")


def _for_vms(count: int, value: Message) -> Message:
    return msg_n("{n} VM: {value}.", "{n} VMs: {value}.", count, value=value)


def _link_table(design: Design) -> Table:
    sizes, planned = replica_sizes(design), int(replica_load(design).link_mbit)
    advice = msg("Measure the change rate before ordering it.")
    provided = SizingRow(msg("Link planned"), rate_text(planned) if planned else None, advice)
    return sizing_table("", (sizes[0], provided, *sizes[1:]) if sizes else ())


def _receivers(design: Design) -> Table:
    brokers = {device.site: device.planned.address for device in address_plan(design).devices if device.is_broker}
    rows: list[Row] = []
    for cluster in (cluster for cluster in each_cluster(design) if cluster.nodes):
        address = brokers.get(cluster.nodes[0].site)
        rows.append(
            (
                Cell(cluster_title(cluster), strong=True),
                clusters_of(design).broker_name(cluster),
                msg("the host itself") if is_single_host(cluster) else "Hyper-V Replica Broker",
                "–" if address is None else msg("{value} (proposed)", value=str(address)),
            )
        )
    columns = tuple(map(Column, (msg("Receiver"), msg("Name"), msg("Type"), msg("IP address"))))
    note = sentences(
        msg("Both ends receive, because a failback reverses the direction."),
        msg("A broker is a clustered role with a computer account of its own.") if brokers else None,
    )
    return Table(msg("Replica servers"), columns, tuple(rows), note)


def _credentials(authentication: ReplicaAuthentication) -> Message:
    if authentication is ReplicaAuthentication.KERBEROS:
        return msg("Kerberos, without encryption. All hosts are in the same domain or in trusted ones.")
    return msg(
        "Certificates, with encryption. Each host needs one for its own name and, in a cluster, one for its broker's: "
        "with the private key, for client and server authentication, and from a root that both ends trust. The "
        "revocation list must be reachable."
    )
