"""Which of a design's witness paths lead somewhere."""

from designer.model.design import Design
from designer.model.link import WitnessPath
from designer.model.site import SiteRole
from designer.model.witness import WitnessKind


def is_remote(design: Design, site_id: str | None) -> bool:
    """Whether the place is the cloud or a third site, which is where witness paths lead."""
    return site_id is None or design.site(site_id).role is SiteRole.THIRD


def live_witness_paths(design: Design) -> tuple[WitnessPath, ...]:
    """Return the paths, unless they are left over from a witness or mediator that is no longer outside the sites.

    A site can also have a path to a share at the other site. If the share's own site has one too, both led elsewhere.
    """
    witness, paths = design.witness, design.witness_paths
    share_sites = [] if witness is None or witness.kind is WitnessKind.DISK else [witness.site]
    if any(is_remote(design, site) for site in (*share_sites, *(mediator.site for mediator in design.mediators))):
        return paths
    return paths if share_sites and all(path.site not in share_sites for path in paths) else ()
