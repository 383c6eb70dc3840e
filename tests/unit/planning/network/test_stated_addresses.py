"""The size of subnets, and the client's gateways, domain and DNS servers."""

from itertools import combinations

import pytest

from designer.editing.commands.properties import with_setting
from designer.model.project import Project
from designer.persistence.files import save
from designer.planning.blueprint import WitnessPlace
from designer.planning.network.addresses import address_plan
from designer.report.sections.inventory.address_list import address_list
from tests.support.commands import in_process
from tests.support.designs import changed
from tests.support.findings import found
from tests.support.network_designs import cabled, network
from tests.support.switched import switched

ARCHITECTURES = pytest.mark.parametrize(
    ("product", "nodes"), [("activecluster", (2, 2)), ("hyper-v-replica", (2, 2)), ("none", (3, 0))]
)


def with_vms(count, growth=None):
    design = with_setting(cabled(), "requirements.workload_growth_percent", growth)
    more = (design.vms[0].evolve(id=f"x{at}", name=f"x{at}", luns=()) for at in range(count - 2))
    return design.evolve(vms=(*design.vms, *more))


def stated(product, nodes):
    design = with_setting(
        switched(product, nodes=nodes, witness=WitnessPlace.CLOUD), "requirements.domain", "corp.example"
    )
    design = with_setting(design, "requirements.dns_servers", "172.20.10.10, 172.20.10.11")
    subnets = {"subnet": "172.20.10.0/24", "secondary_subnet": "172.21.10.0/24"}
    return network(design, "net-client", gateway_address="172.20.10.254, 172.21.10.254", **subnets)


@pytest.mark.parametrize(("vms", "growth", "prefix"), [(200, None, 24), (470, None, 23), (470, 20, 22), (500, 900, 19)])
def test_a_proposed_subnet_holds_its_vms(vms, growth, prefix):
    subnets = address_plan(with_vms(vms, growth)).subnets
    assert subnets["net-vms", "site-p"].subnet.prefixlen == prefix
    assert not any(a.overlaps(b) for a, b in combinations({own.subnet for own in subnets.values()}, 2))


@pytest.mark.parametrize(("vms", "growth", "findings"), [(253, None, 0), (254, None, 1), (220, 20, 1)])
def test_an_entered_subnet_must_hold_the_vms_and_the_gateway(vms, growth, findings):
    assert len(found(network(with_vms(vms, growth), "net-vms", subnet="10.9.0.0/24"), "NE27")) == findings


def test_a_gateway_alone_places_the_subnet():
    plan = address_plan(network(network_id="net-vms", gateway_address="10.0.10.254"))
    subnets = [str(plan.subnets[key, "site-p"].subnet) for key in ("net-vms", "net-client")]
    assert subnets == ["10.0.10.0/24", "10.1.10.0/24"]


@pytest.mark.parametrize("gateway", ["10.9.0.7", "10.9.0.255", "10.8.0.1"])
def test_a_gateway_needs_a_free_address_in_its_subnet(gateway):
    design = changed(cabled(), "vms", "vm-01", address="10.9.0.7")
    assert found(network(design, "net-vms", subnet="10.9.0.0/24", gateway_address=gateway), "NE28")


@ARCHITECTURES
def test_the_plan_keeps_the_stated_addresses(product, nodes):
    design = stated(product, nodes)
    rows = [(str(row[0]), row[2], row[3]) for row in address_list(design).rows]
    assert ("Gateway", "172.20.10.254", "") in rows
    assert [name for name, address, _ in rows if address in {"172.20.10.10", "172.20.10.11"}] == ["DNS", "DNS"]
    assert not found(design, "NE27") + found(design, "NE28")


@pytest.mark.slow
@ARCHITECTURES
@pytest.mark.parametrize("name", ["runbook.md", "runbook.ps1"])
def test_the_runbook_has_the_stated_values(product, nodes, name, tmp_path):
    save(Project(designs=(stated(product, nodes),)), tmp_path / "a.geocluster")
    in_process("runbook", "a.geocluster", "-o", name, cwd=tmp_path)
    text = (tmp_path / name).read_text(encoding="utf-8").replace("''", "'")
    assert all(part in text for part in ("-DomainName 'corp.example'", "'172.20.10.11'", "'172.20.10.254'"))
    assert not any(part in text for part in ("<DNS", "<DOMAIN", "USERDNSDOMAIN", "'172.20.10.1'"))
    assert ("172.21.10.254" in text) == (product == "hyper-v-replica")
