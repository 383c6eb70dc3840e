"""Which building is the primary site. A site keeps its id and its role, so a building is known by its name alone."""

from collections.abc import Sequence

from designer.base.texts import msg
from designer.infrastructure.storage.racks import site_fault_domains
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.site import Site, SiteRole
from designer.planning.extent import main_sites

PRIMARY_SITE = "primary-site"
"""The id of this fact."""
SITES_ALIKE = msg("The two sites do not differ yet. Give them names first.")
"""What a swap says if it changes nothing."""


def building_name(site: Site) -> str:
    """Return the site's name, or its place while the name is the program's. Empty if neither is known."""
    return site.place if is_default_name(site, (ENGLISH_NAMES,)) else site.name


def is_default_name(site: Site, wordings: Sequence[DefaultNames]) -> bool:
    return any(site.name in {words.site(site.role), words.rack(site.role)} for words in wordings)


def both_sites(design: Design, others: Sequence[Design]) -> tuple[Site, Site] | None:
    """Return the primary and the secondary site. A single site learns of the other building from the ``others``."""
    own = main_sites(design)
    if len(own) == 2:
        return own[0], own[1]
    primary = design.site_with_role(SiteRole.PRIMARY)
    if primary is None:
        return None
    # The racks of a campus cluster are no buildings.
    pairs = [sites for other in others if site_fault_domains(other) and len(sites := main_sites(other)) == 2]
    for sites in pairs:
        if building_name(primary) and building_name(primary) == building_name(sites[1]):
            return primary, sites[0].evolve(id=sites[1].id, role=SiteRole.SECONDARY)
    return (primary, pairs[0][1]) if pairs else None


def are_reversed(sites: tuple[Site, Site] | None, others: tuple[Site, Site] | None) -> bool:
    """Whether the primary site of one pair is the secondary of the other. A new name alone does not make it so."""
    if sites is None or others is None:
        return False
    (primary, secondary), (other_primary, other_secondary) = (map(building_name, pair) for pair in (sites, others))
    if primary == other_primary != "" or secondary == other_secondary != "":
        return False
    return primary == other_secondary != "" or secondary == other_primary != ""


def reversed_designs(design: Design, designs: Sequence[Design]) -> list[Design]:
    """Return those of the designs whose primary site is the secondary site of this one."""
    sites = both_sites(design, designs)
    return [other for other in designs if are_reversed(sites, both_sites(other, designs))]
