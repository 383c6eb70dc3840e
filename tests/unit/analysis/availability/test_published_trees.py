"""Decision diagrams against fault trees of real plants (the Aralia set), with SCRAM, which ships them, as the referee.

They have 25 to 61 events and 392 to 46,188 minimal cut sets. Where SCRAM is not installed there is nothing to read.
"""

from functools import cache
from itertools import combinations
from pathlib import Path
from xml.etree import ElementTree as ET

import pytest

from designer.analysis.availability.logic.bdd import Bdd
from designer.analysis.availability.logic.frequencies import Passes
from tests.support.scram import scram_probability

TREES = Path("/usr/share/scram/input")


@pytest.mark.skipif(not TREES.is_dir(), reason="SCRAM, which brings the trees, is not installed")
@pytest.mark.parametrize("name", ["Chinese/chinese", "Baobab/baobab1", "Baobab/baobab2"])
def test_the_top_event_is_as_likely_as_scram_finds_it(name, tmp_path):
    """SCRAM prints six digits."""
    files = [TREES / f"{name}.xml", TREES / f"{name}-basic-events.xml"]

    tree, events = (ET.parse(file).getroot() for file in files)
    chances = {one.attrib["name"]: float(one[0].attrib["value"]) for one in events.iter("define-basic-event")}

    assert _top_chance(tree, chances) == pytest.approx(scram_probability(tmp_path, *files), rel=5e-6)


def _top_chance(tree: ET.Element, chances: dict[str, float]) -> float:
    """The chance of the one gate that no other names; variables in the order in which a walk from there meets them."""
    diagram, variables = Bdd(), dict[str, int]()
    gates = {gate.attrib["name"]: gate[-1] for gate in tree.iter("define-gate")}
    (top,) = gates.keys() - {
        one.attrib["name"] for gate in gates.values() for one in gate.iter() if "name" in one.attrib
    }

    @cache
    def function(name: str) -> int:
        if name not in gates:
            return diagram.down(variables.setdefault(name, len(variables)))
        inputs = [function(one.attrib["name"]) for one in gates[name]]
        needed = {"and": len(inputs), "or": 1}.get(gates[name].tag) or int(gates[name].attrib["min"])
        return diagram.some(diagram.every(chosen) for chosen in combinations(inputs, needed))

    root = function(top)
    passes = Passes(diagram, [root])
    return passes.values([chances[name] for name in variables], (0.0, 1.0))[passes.place(root)]
