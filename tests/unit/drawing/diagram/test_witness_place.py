"""A witness's card stays out of the frame round a cluster's nodes."""

from designer.drawing.diagram.cluster_frames import cluster_frame
from designer.drawing.diagram.placement import places_of
from designer.drawing.symbols.display_state import standby_key
from tests.support.unstretched import replicated


def test_the_second_witness_leaves_a_gap_among_the_nodes_empty():
    design = replicated(2, 4)
    first, last, witness = (design.layout.place_of(key) for key in ("s1", "s4", "witness"))
    spread = last.evolve(x=first.x, y=witness.y + 200)
    design = design.evolve(layout=design.layout.with_places(spread))
    placing = places_of(design)

    assert not placing.cards[standby_key("witness")].overlaps(cluster_frame(design, design.site("site-s"), placing))
