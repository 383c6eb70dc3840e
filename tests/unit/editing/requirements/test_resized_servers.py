"""Resizing names no CPU that does not exist, and keeps domain controllers apart."""

import pytest

from designer.model.era import Era
from designer.model.node import CpuVendor
from designer.planning.blueprint import Blueprint, build
from designer.planning.sizing.nodes import NodeSize, with_set_size
from designer.planning.sizing.placement import with_balanced_vms


@pytest.mark.parametrize(
    ("family", "cores", "expected"),
    [("EPYC 9355P", 32, "EPYC 9355P"), ("EPYC 9355P", 48, "EPYC Turin"), ("EPYC 9005", 48, "EPYC 9005")],
)
def test_a_model_with_other_cores_is_named_by_its_generation(family, cores, expected):
    node = build(Blueprint(1, 1, era=Era.W2025)).nodes[0]
    node = node.evolve(cpu_vendor=CpuVendor.AMD, cpu_family=family, sockets=1, cores_per_socket=32)

    assert with_set_size(node, NodeSize(1, cores, node.memory_mib), None).cpu_family == expected


@pytest.mark.parametrize(("stem", "hosts"), [("web-0", 1), ("PRG-DC0", 2)])
def test_domain_controllers_get_different_nodes(stem, hosts):
    """Equal VMs alternate between two nodes, so the first and the third would meet."""
    design = build(Blueprint(2, 1, vms=4))
    vms = (vm.evolve(name=f"{stem}{at}" + "x" * (at % 2)) for at, vm in enumerate(design.vms))

    placed = with_balanced_vms(design.evolve(vms=tuple(vms)), (), on_equal_nodes=True)

    assert len({vm.node for vm in placed.vms[::2]}) == hosts
