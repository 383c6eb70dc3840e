"""Removing a node's port."""

from functools import reduce

import pytest

from designer.editing.commands.switches import RemovePort
from designer.model.project import Project
from designer.model.switch import NetworkLayout
from designer.planning.blueprint import Blueprint, build
from tests.support.networked import networked
from tests.support.refusals import refused_with


@pytest.mark.parametrize("layout", [None, NetworkLayout.CONVERGED])
def test_a_node_keeps_a_port_for_each_adapter(layout):
    design = networked(layout=layout) if layout else build(Blueprint(2, 1))
    project = Project(designs=(design,))

    removals = [
        RemovePort(design.id, "p1", name) for name in [port.name for port in design.node("p1").ports] or ["NIC1"]
    ]

    with refused_with("port-in-use"):
        reduce(lambda edited, removal: removal.apply(edited), removals, project)
