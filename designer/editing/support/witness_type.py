"""What changes with the type of a witness: the quorum model, its usual name, its place and its paths."""

from designer.editing.layout.spacing import with_free_positions
from designer.editing.support.auto_wiring import with_witness_paths
from designer.editing.support.new_elements import QUORUM_MODES
from designer.editing.support.removal import without
from designer.editing.support.witness_name import WITNESS_NAMES, names_location
from designer.model.design import Design
from designer.model.site import SiteRole
from designer.model.witness import Witness, WitnessKind
from designer.planning.reshape import is_site_used


def following_witness_type(design: Design, old: Witness) -> Design:
    """A cloud witness leaves its site. A third site that it leaves empty goes."""
    witness, quorum = design.witness, design.cluster.quorum
    if witness is None or witness.kind is old.kind:
        return design
    if witness.name == WITNESS_NAMES[old.kind] or names_location(design, old):
        witness = witness.evolve(name=WITNESS_NAMES[witness.kind])
    if quorum.mode is QUORUM_MODES[old.kind]:
        quorum = quorum.evolve(mode=QUORUM_MODES[witness.kind])
    design = design.evolve(witness=witness, cluster=design.cluster.evolve(quorum=quorum))
    if witness.kind is not WitnessKind.CLOUD:
        return design
    design = design.evolve(witness=witness.evolve(site=None, array=None, hosted_by=None, mirrored=False))
    if old.site is not None and design.site(old.site).role is not SiteRole.THIRD:
        design = design.evolve(layout=design.layout.without(frozenset({witness.id})))
    left = (site for site in design.sites if site.id == old.site and site.role is SiteRole.THIRD)
    design = without(design, tuple(site.id for site in left if not is_site_used(design, site)))
    return with_free_positions(with_witness_paths(design), (witness.id,))
