"""Why this link: what replication needs, what else uses the link, and where its rate comes from.

A rate is said to be derived only if nobody has set it, and sizing would give the same rate today.
"""

from collections.abc import Iterator, Sequence

from designer.analysis.figures.replication_link import LinkLoad, estimated_rate_text
from designer.assessment.assess import Assessment
from designer.base.texts import Message, msg, sentences
from designer.base.units import rate_text
from designer.infrastructure.backup.plan import inter_site_backup_mbit
from designer.infrastructure.topology.carriers import carriers_of
from designer.infrastructure.two_clusters.links import replica_links
from designer.infrastructure.two_clusters.sizing import replica_load
from designer.model.design import Design
from designer.model.link import NetworkLink, ReplicationLink
from designer.model.set_values import is_fixed
from designer.model.value_kind import ValueKind
from designer.planning.network.circuit_speeds import usual_mbit
from designer.planning.sizing.distance import is_own_fibre
from designer.planning.sizing.links import wan_need_mbit, with_sized_links
from designer.report.content import Paragraph
from designer.report.sections.hld.route_traffic import route_traffic_table
from designer.report.sections.passage_names import link_passage


def link_paragraphs(assessment: Assessment) -> Iterator[Paragraph]:
    """Yield a paragraph for each link that replicates."""
    design = assessment.design
    for load in assessment.demand.links:
        if load.replication_required_mbit:
            text = sentences(_mirror_need(load), *_mirror_link(design, load))
            name = link_passage("link", load, assessment.demand.links)
            yield Paragraph(text, name=name, is_optional=_is_in_table_of_route(design, load))
    if assessment.link_need is not None and not assessment.demand.links:
        need = _need(assessment.link_need.mbit)
        if inter_site_backup_mbit(design):
            rate = estimated_rate_text(wan_need_mbit(design))
            need = msg("Replication and backup need about {rate}, margins included.", rate=rate)
        yield Paragraph(sentences(need, *_wan(design)), name="link")


def _is_in_table_of_route(design: Design, load: LinkLoad) -> bool:
    """Whether the link shares the routes and has no weakness, so that the table of their traffic says it all."""
    links = [link for link in design.replication_links if link.id in load.links]
    is_shared = bool(links) and all(carriers_of(design, link) for link in links)
    is_ample = load.required_mbit <= load.surviving_mbit and load.required_mbit <= load.replication_required_mbit
    return is_shared and is_ample and route_traffic_table(design) is not None


def _have_derived_rates(design: Design, links: Sequence[NetworkLink | ReplicationLink]) -> bool:
    sized = with_sized_links(design)
    return all(not is_fixed(link, ValueKind.BANDWIDTH) and sized.by_id[link.id] == link for link in links)


def _need(mbit: float) -> Message:
    return msg("Replication needs about {rate}, margins included.", rate=estimated_rate_text(mbit))


def _mirror_need(load: LinkLoad) -> Message:
    if load.required_mbit <= load.replication_required_mbit:
        return _need(load.replication_required_mbit)
    return msg(
        "Replication needs about {rate}, margins included, and the servers' access to the other site's array can "
        "raise the need to {total}.",
        rate=estimated_rate_text(load.replication_required_mbit),
        total=estimated_rate_text(load.required_mbit),
    )


def _mirror_link(design: Design, load: LinkLoad) -> Iterator[Message]:
    links = [link for link in design.replication_links if link.id in load.links]
    routes = [route for link in links for route in carriers_of(design, link)]
    is_shared = bool(routes) or load.is_between_racks
    rate = rate_text(load.capacity_mbit)

    if load.required_mbit > load.capacity_mbit:
        yield msg("The link has only {rate}, which is too little.", rate=rate)
    elif not load.surviving_mbit:
        yield msg("The link's {rate} cover that, but on a single path.", rate=rate)
    elif load.is_saturated_when_a_path_is_lost:
        yield msg("The link's {rate} cover that only while all of its paths work.", rate=rate)
    else:
        yield msg("The link has {rate}, and can lose a path without slowing replication.", rate=rate)

    if is_shared:
        yield msg("It also carries the cluster traffic, so the two share its bandwidth and its failures.")
    elif any(link.owned for link in links):
        yield msg("The link already exists, and is reserved for storage.")
    elif load.required_mbit <= load.capacity_mbit and _have_derived_rates(design, links):
        yield msg("It is reserved for storage, and each path is rounded up to a speed that can be ordered.")
    else:
        yield msg("It is reserved for storage, and its rate was specified rather than derived from this need.")


def _wan(design: Design) -> Iterator[Message]:
    load = replica_load(design)
    if not load.link_mbit:
        yield msg("No link between the sites carries it.")
        return
    rate, next_usual_mbit = rate_text(int(load.link_mbit)), usual_mbit(wan_need_mbit(design))
    is_derived = _have_derived_rates(design, replica_links(design))
    if load.is_short:
        yield msg("The link has only {rate}, which is too little.", rate=rate)
    elif load.link_mbit < wan_need_mbit(design):
        yield msg("The link has {rate}, which is too little for both at once.", rate=rate)
    elif is_own_fibre(design):
        yield msg("The link has {rate}, which is enough.", rate=rate)
    elif is_derived and load.link_mbit == next_usual_mbit:
        yield msg("The link has {rate}, the next usual size.", rate=rate)
    elif is_derived and load.link_mbit > next_usual_mbit:
        yield msg("The link has {rate}, because with a slower one the replicas would miss the RPO.", rate=rate)
    else:
        yield msg("The link has {rate}, which is enough.", rate=rate)
    yield msg("Other traffic between the sites comes on top of this need.")
