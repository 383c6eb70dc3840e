"""What an import does not know about a witness: whether there is one, or at which site its file share is."""

from designer.importing.draft import Line
from designer.importing.inventory import ClusterFacts, Inventory, Subject
from designer.model.design import Design
from designer.model.node import computer_name
from designer.planning.blueprint import OUTSIDE_PATHS


def with_unstated_witness_marked(design: Design, facts: ClusterFacts) -> Design:
    """Mark the witness as unknown if the source names none, but does not say that there is none either."""
    if facts.witness is not None or facts.share_server is not None:
        return design
    quorum = design.cluster.quorum.evolve(is_witness_unknown=True)
    return design.evolve(cluster=design.cluster.evolve(quorum=quorum))


def with_located_share(design: Design, estate: Inventory, lines: tuple[Line, ...]) -> Design:
    """Put the witness on the imported VM or host that serves its share. Otherwise its location is unknown."""
    server = estate.cluster.share_server
    if design.witness is None or server is None:
        return design
    for line in lines:
        is_server = line.subject in {Subject.HOST, Subject.VM} and computer_name(line.name) == computer_name(server)
        if is_server and line.element_id is not None and line.site is not None:
            site = design.site_with_role(line.site)
            witness = design.witness.evolve(hosted_by=line.element_id, site=site and site.id)
            return design.evolve(witness=witness)
    witness = design.witness.evolve(site=None, is_location_unknown=True)
    return design.evolve(
        witness=witness, witness_paths=tuple(path for path in OUTSIDE_PATHS if path.site in design.by_id)
    )
