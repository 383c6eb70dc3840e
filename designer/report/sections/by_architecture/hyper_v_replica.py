"""What only a document about Hyper-V Replica says: logs, brokers, ports and authentication."""

from collections.abc import Iterator

from designer.base.texts import Message, msg, msg_n, sentences
from designer.base.units import US_PER_MS, exact_duration_text
from designer.infrastructure.two_clusters.clusters import clusters_of, each_cluster, is_single_host
from designer.infrastructure.two_clusters.sizing import vms_by_history
from designer.model.design import Design
from designer.model.replica import ReplicaAuthentication
from designer.planning.network.addresses import address_plan
from designer.report.citations import citations
from designer.report.clusters import cluster_title
from designer.report.content import Block, Cell, Column, Row, Section, Table, Text
from designer.report.sections.by_architecture.two_clusters import TwoClustersWriter
from designer.report.sections.inventory.replication import history_text, replication_table, unreplicated_table
from designer.report.sections.topics import topics_table
from designer.resilience.network.ports import MANAGEMENT_PORTS

_LISTENER_RULES = {
    ReplicaAuthentication.KERBEROS: "Hyper-V Replica HTTP Listener (TCP-In)",
    ReplicaAuthentication.CERTIFICATE: "Hyper-V Replica HTTPS Listener (TCP-In)",
}


class HyperVReplicaWriter(TwoClustersWriter):
    alerts = (msg("A VM's replication health is Warning or Critical, or its resynchronization is due."),)
    collector_limit = msg("The collector does not read Hyper-V Replica; verify its settings with Get-VMReplication.")

    routing = msg(
        "The hosts of each site have their own subnets. Replication uses the management network, which is routed over "
        "the WAN. No cluster traffic crosses the WAN. If it is cut, the VMs keep running and their replicas fall "
        "behind."
    )
    failback = sentences(
        msg("Failback is the same in the other direction. A test failover starts an isolated copy, without downtime."),
        *citations(("S271",)),
    )

    def storage_principle(self, _design: Design) -> Message:
        principle = msg(
            "The hosts log each VM's writes and send the log to a replica at the standby site. Replication is "
            "asynchronous, so the VMs do not wait for the link, and a site loss costs the writes that were not yet "
            "sent."
        )
        return sentences(principle, *citations(("S270",)))

    def replication_settings(self, design: Design) -> tuple[Block, ...]:
        crash = msg(
            "The VMs of that server are not replicated until their replicas have been resynchronized. By default, "
            "resynchronization waits for off-peak hours."
        )
        own = ((msg("After a server crashes"), sentences(crash, *citations(("S274",)))),)
        return (replication_table(design, _history(design), own),)

    def setup(self, design: Design) -> Section:
        authentication = clusters_of(design).settings.authentication
        port = sentences(
            msg(
                "TCP {port} between all hosts, in both directions for the failback.", port=str(authentication.tcp_port)
            ),
            MANAGEMENT_PORTS,
            msg("On every host, enable the rule “{rule}”.", rule=_LISTENER_RULES[authentication]),
            *citations(("S272",)),
        )
        topics = ((msg("Firewall"), port), (msg("Authentication"), _credentials(authentication)))
        settings = topics_table(
            msg("Part"), msg("Design"), topics, caption=msg("Access to the replica servers"), name="access"
        )
        return Section(
            msg("Replica servers"), (_receivers(design), settings, unreplicated_table(design)), name="replica-servers"
        )

    def wan(self, design: Design) -> Message:
        port = clusters_of(design).settings.authentication.tcp_port
        return sentences(
            msg("Replication needs TCP {port} open between the servers.", port=str(port)), MANAGEMENT_PORTS
        )

    def services(self, design: Design) -> Iterator[tuple[Text, Message]]:
        yield from super().services(design)
        if clusters_of(design).settings.authentication is ReplicaAuthentication.CERTIFICATE:
            yield msg("Certificates"), msg("One for each host and each broker, from a root that both sites trust.")

    def accounts(self, design: Design, cluster: Design) -> tuple[str, ...]:
        return cluster.cluster.name, clusters_of(design).broker_name(cluster)

    def replication_exposure(self, design: Design) -> Message:
        if clusters_of(design).settings.authentication is ReplicaAuthentication.KERBEROS:
            return msg("With Kerberos, replication is not encrypted, so it needs a private or encrypted WAN.")
        return msg("Certificates encrypt the replication. It stops when one expires.")

    def assumptions(self, design: Design) -> Iterator[tuple[Message, Message]]:
        time = exact_duration_text(clusters_of(design).settings.failover_ms * US_PER_MS)
        yield msg("Failover of one VM to its replica"), time
        yield from super().assumptions(design)


def _history(design: Design) -> Message:
    hours, *others = vms_by_history(design)
    if hours and not others:
        return msg_n("The latest point and {n} hourly one.", "The latest point and {n} hourly ones.", hours)
    return history_text(design, lambda count: msg_n("{n} hourly point", "{n} hourly points", count))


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
    return Table(msg("Replica servers"), columns, tuple(rows), note, name="receivers")


def _credentials(authentication: ReplicaAuthentication) -> Message:
    if authentication is ReplicaAuthentication.KERBEROS:
        return msg("Kerberos, without encryption. All hosts are in the same domain or in trusted ones.")
    return msg(
        "Certificates, with encryption. Each host needs one for its own name and, in a cluster, one for its broker's: "
        "with the private key, for client and server authentication, and from a root that both ends trust. The "
        "revocation list must be reachable."
    )
