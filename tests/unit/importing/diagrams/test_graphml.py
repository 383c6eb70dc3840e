"""GraphML as yEd and networkx write it."""

from io import BytesIO

import networkx as nx

from designer.importing.diagrams.graphml import read
from designer.importing.parsing.contents import Contents

_YED = """<?xml version="1.0" encoding="UTF-8" standalone="no"?>
<graphml xmlns="http://graphml.graphdrawing.org/xmlns" xmlns:y="http://www.yworks.com/xml/graphml">
<key attr.name="description" attr.type="string" for="node" id="d5"/>
<key for="node" id="d6" yfiles.type="nodegraphics"/>
<key for="edge" id="d10" yfiles.type="edgegraphics"/>
<graph edgedefault="directed" id="G">
 <node id="n0" yfiles.foldertype="group">
  <data key="d6"><y:ProxyAutoBoundsNode><y:Realizers active="1">
   <y:GroupNode><y:NodeLabel>closed</y:NodeLabel></y:GroupNode>
   <y:GroupNode><y:NodeLabel hasLineColor="false">Lokalita A<y:LabelModel/></y:NodeLabel></y:GroupNode>
  </y:Realizers></y:ProxyAutoBoundsNode></data>
  <graph edgedefault="directed" id="n0:"><node id="n0::n0"><data key="d5">RAM 96 GB</data>
   <data key="d6"><y:ShapeNode><y:Geometry height="30" width="90" x="20" y="60"/>
    <y:NodeLabel>Uzel 1</y:NodeLabel><y:Shape type="rectangle"/></y:ShapeNode></data></node></graph>
 </node>
 <edge id="e0" source="n0" target="n0::n0"><data key="d10"><y:PolyLineEdge><y:Path><y:Point x="1" y="2"/></y:Path>
  <y:EdgeLabel>2 Gb/s<y:LabelModel/></y:EdgeLabel></y:PolyLineEdge></data></edge>
</graph></graphml>"""


def test_groups_of_yed_keep_their_label_and_reach_round_their_members():
    (page,) = read(Contents("plan.graphml", _YED.encode()))

    group, node = page.shapes
    assert (group.label, node.label, node.container) == ("Lokalita A", "Uzel 1", "n0")
    assert group.box == node.box
    assert node.facts == (("description", "RAM 96 GB"),)
    assert node.words == ("ShapeNode", "rectangle")
    assert [(line.label, line.waypoints) for line in page.connections] == [("2 Gb/s", ((1, 2),))]


def test_a_graph_of_networkx_is_read_by_its_names_and_attributes():
    graph = nx.Graph()
    graph.add_node("p1", site="Praha", x=10.0, y=20.0)
    graph.add_edge("p1", "s1", label="LAN")
    written = BytesIO()
    nx.write_graphml(graph, written)

    (page,) = read(Contents("plan.graphml", written.getvalue()))

    assert [(shape.label, shape.fact("site"), shape.box.x) for shape in page.shapes] == [
        ("p1", "Praha", 10),
        ("s1", None, 0),
    ]
    assert [(line.source, line.target, line.label) for line in page.connections] == [("p1", "s1", "LAN")]
