"""Record why a product was not proposed, and know when that no longer holds (docs/sizing.md#also-considered).

An option is stored with a fingerprint of the prices and of the variant that it lost to. That variant has the client's
facts, so a new VM, target or price ends the option, and Undo brings it back. Names and the drawing do not count.
"""

import hashlib
from collections.abc import Iterable
from typing import Any

from designer.assessment.assess import Assessment
from designer.comparison.proposal.start import counts_of
from designer.comparison.ranking.measures import SERVERS
from designer.comparison.ranking.order import (
    deciding_measure,
    difference_of,
    is_clearly_cheaper,
    lacks_only_support,
    missed_only_by,
    standing,
)
from designer.costs.total import total_of
from designer.model.design import COLLECTIONS, Design
from designer.model.policy import FailureCase
from designer.model.project import Project
from designer.model.project_data.considered import ConsideredOption, Rejection
from designer.model.storage.catalogue import CHOICES, ON_POOLS
from designer.model.storage.product import StorageProduct

_PRODUCT_BY_ID = {product.id: product for product in (*CHOICES, *ON_POOLS)}
_NAMES = {"name", "sort_name", "place", "address", "wwpns", "vlan", "subnet", "secondary_subnet", "gateway_address"}
_WITHOUT_BEARING: dict[str, Any] = {
    **{collection: {"__all__": {*_NAMES, "set_values"}} for collection in COLLECTIONS},
    **dict.fromkeys(
        ("id", "label", "typed_label", "description", "is_proposal", "layout", "notes", "boxes", "arrows"), True
    ),
    "has_chosen_fibre_channel": True,
    "witness": _NAMES,
    "cluster": {
        "name": True,
        "entered_settings": True,
        "requirements": {"domain", "dns_servers", "networks", "confirmed"},
        "replica": {"set_values"},
    },
}
_BY_MISSED_CASE = {
    FailureCase.COMPONENT: Rejection.COMPONENT_TARGET,
    FailureCase.SITE: Rejection.SITE_TARGET,
    None: Rejection.OTHER_TARGET,
}


def current_options(project: Project) -> list[ConsideredOption]:
    """Return the stored options that still hold. Whatever shows them must ask here."""
    rival_ids = {option.rival for option in project.also_considered}
    prints = {design.id: _fingerprint(project, design) for design in project.designs if design.id in rival_ids}
    known = [option for option in project.also_considered if option.product in _PRODUCT_BY_ID]
    return [option for option in known if prints.get(option.rival) == option.fingerprint]


def products_in(options: Iterable[ConsideredOption]) -> list[StorageProduct]:
    return [_PRODUCT_BY_ID[option.product] for option in options if option.product in _PRODUCT_BY_ID]


def ruled_out_option(project: Project, product: StorageProduct, why: Rejection, rival: Design) -> ConsideredOption:
    return ConsideredOption(product=product.id, rejection=why, rival=rival.id, fingerprint=_fingerprint(project, rival))


def lost_option(
    project: Project, product: StorageProduct, variant: Assessment, winner: Assessment, *, rival: Design
) -> ConsideredOption:
    """``rival`` is the winner's design as the project will have it."""
    return _with_figures(ruled_out_option(project, product, rejection_of(variant, winner), rival), variant, winner)


def unlisted_option(
    project: Project, product: StorageProduct, variant: Assessment, winner: Assessment, *, rival: Design
) -> ConsideredOption:
    """Record a variant that loses only because the firm's price list lacks its servers."""
    return _with_figures(ruled_out_option(project, product, Rejection.UNLISTED_SERVERS, rival), variant, winner)


def _with_figures(option: ConsideredOption, variant: Assessment, winner: Assessment) -> ConsideredOption:
    difference = difference_of(variant, winner)
    return option.evolve(
        node_counts=counts_of(variant.design),
        extra_percent=round(difference.percent),
        is_estimated=bool(difference.estimated_kinds),
    )


def rejection_of(variant: Assessment, winner: Assessment) -> Rejection:
    """Return the first step of the ranking at which the variant is behind."""
    if lacks_only_support(variant, winner):
        # One that is clearly dearer would lose with the support too.
        return Rejection.COST if is_clearly_cheaper(winner, variant) else Rejection.VENDOR_SUPPORT
    if standing(variant) > standing(winner):
        if variant.cannot_mirror:
            return Rejection.BANDWIDTH
        missed = missed_only_by(variant, winner)
        return _BY_MISSED_CASE[missed[0].case] if missed else Rejection.ERRORS
    measure = deciding_measure(winner, variant) if difference_of(variant, winner).is_tie else None
    if measure is None:
        return Rejection.COST
    return Rejection.MORE_SERVERS if measure is SERVERS else Rejection.WORSE_OUTCOME


def _fingerprint(project: Project, design: Design) -> str:
    """Hash what an option rests on. The total counts too, because the estimates' rates are not in the project.

    Of the confirmations, only two change the ranking. They add nothing where they do not apply.
    """
    contents = (
        design.model_dump_json(exclude_defaults=True, exclude=_WITHOUT_BEARING),
        project.model_dump_json(exclude_defaults=True, include={"prices", "reliability"}),
        str(round(total_of(design, project.prices).amount)),
        "supported" if design.cluster.requirements.has_vendor_support else "",
        "small" if design.is_restart_on_site_dropped else "",
    )
    return hashlib.sha256("".join(contents).encode()).hexdigest()
