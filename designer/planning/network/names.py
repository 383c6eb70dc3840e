"""The letters by which the names of switches show their site."""

from designer.model.design import Design
from designer.model.site import Site, SiteRole

SITE_LETTERS = {SiteRole.PRIMARY: "P", SiteRole.SECONDARY: "S", SiteRole.THIRD: "W"}


def site_letter(design: Design, site: Site) -> str:
    """Return P, S or W, with a number for a further site of the same role."""
    number = [other.id for other in design.sites if other.role is site.role].index(site.id)
    return SITE_LETTERS[site.role] + (str(number + 1) if number else "")
