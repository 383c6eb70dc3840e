"""Build ends in the designed network, as the collector reads it back from the mocks."""

import json
from pathlib import Path

import pytest

from designer.base.texts import ENGLISH
from designer.importing.as_built.comparison import compare
from designer.importing.collector_file import read_collected
from designer.importing.draft import ImportOptions
from designer.importing.formats import read
from designer.importing.parsing.contents import Contents
from designer.model.design import Design
from designer.model.era import Era
from designer.model.link import SanProtocol
from designer.runbook.assemble import assemble
from tests.support.designs import changed_all
from tests.support.mock_cluster import POWERSHELL, perform
from tests.support.networked import with_two_vms

pytestmark = [pytest.mark.slow, pytest.mark.skipif(POWERSHELL is None, reason="PowerShell is not installed")]

DESIGNS = {
    "converged": lambda: with_two_vms("s2d-campus", "converged"),
    "separate-storage": lambda: changed_all(
        with_two_vms("storage-replica", "separate-storage"), "networks", stretched=False
    ),
    "separate-all": lambda: with_two_vms("activecluster", "separate-all"),
    "lbfo": lambda: with_two_vms("srdf-ce", "converged", Era.W2012R2),
    "iscsi": lambda: with_two_vms("activecluster", "converged", san=SanProtocol.ISCSI),
    "s2d-stretch": lambda: with_two_vms("s2d-stretch", "separate-storage"),
}
EXPECTED = {
    "converged": ("vEthernet (Storage B)", {"VlanId": 712, "Mtu": 9000, "Rdma": True, "MappedTo": "NIC2"}),
    "separate-storage": ("NIC3", {"VlanId": 40, "Addresses": ["10.1.40.11/24"], "Routes": ["10.0.40.0/24"]}),
    "separate-all": ("NIC4", {"VlanId": 30, "Mtu": 9000, "RegistersInDns": False, "Routes": []}),
    "lbfo": ("vEthernet (Management)", {"VlanId": 10, "Mtu": 1500, "RegistersInDns": True, "Routes": ["0.0.0.0/0"]}),
    "iscsi": ("NIC4", {"VlanId": 51, "Mtu": 9000, "RegistersInDns": False, "Routes": []}),
    "s2d-stretch": ("vEthernet (Replication B)", {"MappedTo": "NIC2", "Rdma": False, "Routes": ["10.0.41.0/24"]}),
}
"""One adapter of S1 in each design."""
TAMPER = """$env:COMPUTERNAME = 'S1'
Set-VMNetworkAdapterVlan -ManagementOS -VMNetworkAdapterName 'Management' -Access -VlanId 11"""


def unequal(design: Design, contents: Contents) -> list[tuple[str, ...]]:
    checks = (check for check in compare(design, read_collected(contents)) if not check.is_equal)
    lines = ((check.subject, check.item, check.designed, check.found or "?") for check in checks)
    return [tuple(part if isinstance(part, str) else ENGLISH.render(part) for part in line) for line in lines]


@pytest.mark.parametrize("name", DESIGNS)
def test_build_ends_in_the_designed_network(name: str, tmp_path: Path) -> None:
    design = DESIGNS[name]()
    steps = [step for step in assemble(design).procedures[0].steps if "console of every" in str(step.runs_on)]
    again = "\n".join(command.text for step in steps for command in step.commands)
    acts = {
        "build": {"Run": "Build", "IsResumed": True},
        "built": {},
        "again": {"Type": f"$env:COMPUTERNAME = 'S1'\n{again}"},
        "tamper": {"Type": TAMPER},
        "tampered": {},
    }

    results = perform(design, acts, tmp_path)

    assert {act: result.error for act, result in results.items() if result.error} == {}
    assert results["again"].events == []
    built, tampered = (Contents(act, (tmp_path / f"{act}.json").read_bytes()) for act in ("built", "tampered"))
    assert unequal(design, built) == []
    assert unequal(design, tampered) == [("S1: Management", "VLAN", "10", "11")]
    found, (alias, expected) = json.loads(built.data.decode("utf-8-sig")), EXPECTED[name]
    adapter = next(it for it in found["Adapters"] if (it["ComputerName"], it["Name"]) == ("S1", alias))
    assert {key: adapter[key] for key in expected} == expected
    assert {team["Kind"] for team in found["Teams"]} == {"LBFO" if name == "lbfo" else "SET"}
    assert {vm["VlanId"] for vm in found["VMs"]} == {100}
    assert {vm.name for vm in read(built)[1].drafted(ImportOptions()).design.vms} == {vm.name for vm in design.vms}
    if name == "iscsi":  # 4 nodes, 2 arrays, 2 controllers, 2 fabrics
        sessions = [event for event in results["build"].events if event.startswith("connected: ")]
        assert len(sessions) == len(set(sessions)) == 4 * 2 * 2 * 2
        assert {it["Role"] for it in found["Networks"] if it["Name"].startswith("iSCSI")} == {0}
    if name == "separate-storage":
        assert {it["Role"] for it in found["Networks"] if it["Name"].startswith("Replication")} == {0}
        constraints = {event.partition(" to ")[2] for event in results["build"].events if "constrained" in event}
        assert constraints == {"10.0.40.0 10.1.40.0 10.0.41.0 10.1.41.0"}


def test_build_gives_each_vm_its_generation_and_networks(tmp_path: Path) -> None:
    design = changed_all(with_two_vms("activecluster", "converged"), "vms", generation=1, networks="A=7, B=8, C")

    results = perform(design, {"build": {"Run": "Build", "IsResumed": True}, "built": {}}, tmp_path)

    assert not results["build"].error
    built = Contents("built", (tmp_path / "built.json").read_bytes())
    assert unequal(design, built) == []
    assert [(vm["Generation"], vm["VlanIds"]) for vm in built.json["VMs"]] == [(1, "7, 8, 0")] * 2
