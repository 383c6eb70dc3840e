"""The commands that add the sites, nodes, VMs and arrays that a half-drawn design lacks."""

from designer.editing.commands.elements import AddElement
from designer.editing.layout.bounds import boxes, site_at
from designer.editing.support.by_architecture import editing_of
from designer.editing.support.new_elements import ElementKind
from designer.infrastructure.storage.lookup import kind_for
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.project import Project
from designer.model.site import Site
from designer.model.witness import WitnessKind
from designer.planning.extent import main_sites
from designer.planning.platforms import platform_of
from designer.planning.storage_plans import POOL_NODES, plan_for

USUAL_VMS, MOST_VMS = 6, 200


def sites(design: Design, words: DefaultNames = ENGLISH_NAMES) -> tuple[AddElement, ...]:
    roles = (role for role in editing_of(design).site_roles if design.site_with_role(role) is None)
    return tuple(AddElement(design.id, ElementKind.SITE, role=role, wording=words, wired=True) for role in roles)


def site_at_outline(design: Design, x: int, y: int, words: DefaultNames = ENGLISH_NAMES) -> AddElement | None:
    """Return the command that adds the missing site whose outline holds the point."""
    if not design.sites or site_at(design, x, y) is not None:
        return None
    project = Project(designs=(design,))
    for adding in sites(design, words):
        outline = boxes(adding.apply(project).design(design.id))[adding.new_id(project)]
        if outline.holds(x, y):
            return adding
    return None


def nodes(design: Design, words: DefaultNames = ENGLISH_NAMES) -> tuple[AddElement, ...]:
    """Add a node to each site that has none; racks get equal numbers, and the first pool of a site two nodes."""
    counts = {site.id: len(design.nodes_in(site.id)) for site in main_sites(design)}
    product = platform_of(design).product
    wanted = dict.fromkeys(counts, plan_for(product).wanted_nodes(counts.values()))
    pooled = [site.id for site in main_sites(design) if site.role in product.pooled_sites]
    if pooled and all(counts[site_id] < POOL_NODES[0] for site_id in pooled):
        wanted[pooled[0]] = POOL_NODES[0]
    return tuple(
        AddElement(design.id, ElementKind.NODE, inside=site_id, wording=words, wired=True)
        for site_id, count in counts.items()
        for _ in range(wanted[site_id] - count)
    )


def vms(design: Design, count: int, site_id: str | None = None) -> tuple[AddElement, ...]:
    """Add VMs whose nodes are automatic, to this site or to the whole cluster."""
    return (AddElement(design.id, ElementKind.VM, inside=site_id, wired=True),) * count


def arrays(design: Design, words: DefaultNames = ENGLISH_NAMES) -> tuple[AddElement, ...]:
    """Add an array to each site that has none."""
    bare = [site for site in array_sites(design) if not design.arrays_in(site.id)]
    return tuple(AddElement(design.id, ElementKind.ARRAY, inside=site.id, wording=words, wired=True) for site in bare)


def array_sites(design: Design) -> tuple[Site, ...]:
    """Return the sites that need an array. A single host may use its own disks."""
    product = platform_of(design).product
    sites = editing_of(design).storage_sites() if kind_for(product).has_arrays else ()
    return tuple(site for site in sites if site.role not in product.pooled_sites)


def witness(design: Design, words: DefaultNames = ENGLISH_NAMES) -> tuple[AddElement, ...]:
    kind = WitnessKind.CLOUD if platform_of(design).product.pooled_sites else WitnessKind.FILE_SHARE
    return (
        ()
        if design.witness
        else (AddElement(design.id, ElementKind.WITNESS, witness_kind=kind, wording=words, wired=True),)
    )
