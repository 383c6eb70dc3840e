"""Make a design the record of today's cluster or a change of it, and keep both so through every edit.

Today is never generated: its equipment is owned, and its sizes, placement and votes are set. A CPU family that nobody
entered is not known. The links' latency stays automatic, which is how the documents know that it is assumed.
"""

from designer.editing.support.imported_description import is_as_imported
from designer.editing.support.lookups import with_element
from designer.infrastructure.storage.racks import site_to_prefer
from designer.model.array import Array
from designer.model.design import Design, Element
from designer.model.entered_settings import ADVISED_SETTINGS, DNS_TTL, PREFERRED_SITE, RESILIENCY_PERIOD, with_entered
from designer.model.era import Era
from designer.model.health import as_healthy
from designer.model.node import Node
from designer.model.ownership import as_new_cluster, with_owned
from designer.model.policy import AccessPoint, ResiliencySettings
from designer.model.project import Project
from designer.model.reference import limits
from designer.model.set_values import PLACEMENT, SIZES, automatic_paths, automatic_values, is_fixed, value_of, with_set
from designer.model.value_kind import ValueKind
from designer.planning.arithmetic.hardware import cpu_families
from designer.planning.platforms import platform_of
from designer.resilience.cluster.votes import has_preferred_site
lazy from designer.costs.parts import existing_parts_of

_RECORDED = (*SIZES, *PLACEMENT, ValueKind.VOTE, ValueKind.INTERVAL)
_SIZE_FIELDS = {"memory_mib", "sockets", "cores_per_socket", "drives", "drive_gib", "cpu_family", "rate_mbit"}


def as_today(design: Design) -> Design:
    """Mark the design as Today. The settings that the program has advised return to Windows' defaults.

    What was typed or collected stays, even if it equals the advice.
    """
    if is_as_imported(design):
        # An import of hosts advises neither setting, so another value than Windows' default is the client's.
        design = with_entered(design, RESILIENCY_PERIOD, DNS_TTL)
    cluster, entered = design.cluster, design.cluster.entered_settings
    if RESILIENCY_PERIOD not in entered and cluster.resiliency.period_s == limits.STRETCHED_PERIOD_S.value:
        cluster = cluster.evolve(resiliency=cluster.resiliency.with_fields_of(ResiliencySettings(), ("period_s",)))
    if DNS_TTL not in entered and cluster.access_point.host_record_ttl_s == limits.HOST_RECORD_TTL_S.value:
        cluster = cluster.evolve(
            access_point=cluster.access_point.with_fields_of(AccessPoint(), ("host_record_ttl_s",))
        )
    usual_site = site_to_prefer(design)
    prefers_usual_site = usual_site is not None and cluster.quorum.preferred_site == usual_site.id
    if PREFERRED_SITE not in entered and prefers_usual_site and has_preferred_site(design):
        cluster = cluster.evolve(quorum=cluster.quorum.evolve(preferred_site=None))
    return _as_record(design.evolve(is_today=True, existing_parts=None, is_proposal=False, cluster=cluster))


def as_unmarked(design: Design) -> Design:
    """Make the design neither Today nor a change of it. Its settings stay facts, in case it is marked again."""
    if not design.is_in_service:
        return design
    return with_entered(design, *ADVISED_SETTINGS).evolve(is_today=False, existing_parts=None)


def as_change_of(design: Design, today: Design) -> Design:
    """Link the design to Today. Today's equipment in it is owned, and has Today's sizes wherever none was set.

    The design is then the cluster after the work, so nothing in it is down or suspended.
    """
    design = as_healthy(design)
    resized: list[Element] = []
    for array in design.arrays:
        existing = today.find(array.id)
        if isinstance(existing, Array) and array.usable_gib is None:
            resized.append(array.evolve(usable_gib=existing.usable_gib))
    sized: tuple[Element, ...] = (*design.nodes, *design.network_links, *design.replication_links)
    for element in sized:
        existing = today.find(element.id)
        if type(existing) is type(element):
            automatic = _SIZE_FIELDS.intersection(automatic_paths(element))
            resized.append(element.evolve(**{name: getattr(existing, name) for name in automatic}))
    design = with_owned(with_element(design, *resized), today.by_id)
    return design.evolve(is_today=False, is_proposal=False, existing_parts=existing_parts_of(today))


def has_equipment_of(design: Design, today: Design) -> bool:
    """Whether the design has Today's storage product and all of its servers, perhaps with more memory."""
    if design.is_proposal or not today.nodes or platform_of(design).storage != platform_of(today).storage:
        return False
    for server in today.nodes:
        twin = design.find(server.id)
        if not isinstance(twin, Node):
            return False
        has_same_cpus = value_of(twin, ValueKind.CPU) == value_of(server, ValueKind.CPU)
        has_its_memory = twin.memory_mib == server.memory_mib or is_fixed(twin, ValueKind.MEMORY)
        if not (twin.owned or (has_same_cpus and has_its_memory)):
            return False
    return True


def with_settled_today(before: Project, project: Project) -> Project:
    """Complete an edit: what it added to Today becomes part of the record, and the linked variants learn of it."""
    today = project.today
    if today is not None and today is not before.today:
        today = _as_record(_without_advice(before.today, today))
        project = project.with_design(today)
    old_by_id = {design.id: design for design in before.designs}
    for design in project.designs:
        if design.changes_today and (today is not before.today or design.id not in old_by_id):
            if today is None:
                project = project.with_design(as_unmarked(design))
            elif (parts := existing_parts_of(today)) != design.existing_parts:
                project = project.with_design(design.evolve(existing_parts=parts))
    return project


def with_one_today(before: Project, project: Project) -> Project:
    """Turn a second Today, such as one that is restored from an earlier version, into a new cluster."""
    first = before.today or project.today
    for design in project.designs:
        if design.is_today and first is not None and design.id != first.id and first in project.designs:
            project = project.with_design(as_new_cluster(design))
    return project


def _as_record(design: Design) -> Design:
    recorded = with_owned(design.evolve(nodes=tuple(map(_as_entered, design.nodes))), design.by_id)
    recorded = with_set(recorded, automatic_values(recorded, _RECORDED))
    return design if recorded == design else recorded


def _as_entered(node: Node) -> Node:
    """Take back the vote that the program has removed, and the CPU family that it has assumed."""
    if not is_fixed(node, ValueKind.VOTE):
        node = node.evolve(votes=1)
    # Imports of earlier releases, and scripts, state a CPU family without marking it as set.
    is_usual_family = any(node.cpu_family in cpu_families(era) for era in Era)
    is_assumed = is_usual_family and not node.preset and not is_fixed(node, ValueKind.CPU_FAMILY)
    return node.evolve(cpu_family="") if is_assumed else node


def _without_advice(old: Design | None, new: Design) -> Design:
    """Take back the settings that another Windows version, storage product or network layout has brought."""
    if old is None or old.id != new.id:
        return new
    if old.nodes and platform_of(old) == platform_of(new) and old.network_layout is new.network_layout:
        return new
    cluster, entered = new.cluster, new.cluster.entered_settings
    # Another Windows version can also replace a period that was entered before this edit.
    had_default = old.cluster.resiliency.period_s == ResiliencySettings().period_s
    if RESILIENCY_PERIOD not in entered or had_default or platform_of(old).era is not platform_of(new).era:
        cluster = cluster.evolve(resiliency=cluster.resiliency.with_fields_of(old.cluster.resiliency, ("period_s",)))
    if DNS_TTL not in entered:
        access_point = cluster.access_point.with_fields_of(old.cluster.access_point, ("host_record_ttl_s",))
        cluster = cluster.evolve(access_point=access_point)
    if PREFERRED_SITE not in entered and old.cluster.quorum.preferred_site is None:
        cluster = cluster.evolve(quorum=cluster.quorum.evolve(preferred_site=None))
    return new if cluster == new.cluster else new.evolve(cluster=cluster)
