"""Call the sites as the client does, such as "Praha", where the architect has named them."""

from designer.base.default_sites import has_default_name
from designer.base.texts import Message
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.design import Design
from designer.model.site import Site, SiteRole
from designer.report.sections.by_architecture.lookup import writer_of

_LONGEST_NAME = 24


def named_sites(design: Design) -> tuple[Site, ...]:
    """Return the primary and the secondary site if both have servers and a short name of their own; otherwise none."""
    sites = [design.site_with_role(role) for role in (SiteRole.PRIMARY, SiteRole.SECONDARY)]
    named = tuple(site for site in sites if site is not None and design.nodes_in(site.id) and _has_own_name(site))
    return named if len(named) == len(sites) else ()


def layout_text(design: Design) -> Message:
    """Say where the servers are, with the sites' names if they have any: "2 servers in Praha and 1 in Kolín"."""
    sites = named_sites(design)
    layout = writer_of(design).phrases(design).layout
    if not sites:
        return layout
    first, second = sites
    servers = (len(design.nodes_in(first.id)), len(design.nodes_in(second.id)))
    named = writer_of(design).named_layout(servers, (first.name, second.name))
    return worded_for(SiteText(named, layout), design)


def _has_own_name(site: Site) -> bool:
    return not has_default_name((site.name,)) and 0 < len(site.name) <= _LONGEST_NAME
