"""NetBox's answers as its interface gives them: nested objects, pages, units that changed."""

import json

from designer.importing.draft import ImportOptions
from designer.importing.formats import read
from designer.importing.kinds import InventoryKind
from designer.importing.parsing.contents import Contents


def named(name):
    return None if name is None else {"id": 1, "url": f"https://netbox/api/x/{name}/", "display": name, "name": name}


def device(name, site, cluster=None, role="Server"):
    return {
        "id": 7,
        "name": name,
        "device_type": {"id": 2, "manufacturer": named("Dell"), "model": "R750"},
        "role": named(role),
        "site": named(site),
        "cluster": named(cluster),
        "status": {"value": "active", "label": "Active"},
        "primary_ip4": {"id": 3, "address": "10.0.0.5/24"},
    }


def machine(name, disk=None, **more):
    usual = {
        "id": 9,
        "name": name,
        "status": {"value": "active", "label": "Active"},
        "site": named("Brno"),
        "cluster": named("HV"),
        "device": None,
        "platform": named("Windows Server 2022"),
        "vcpus": 2.0,
        "memory": 8192,
        "disk": disk,
    }
    return usual | more


def answer(*found, count=None, following=None):
    return {"count": count or len(found), "next": following, "previous": None, "results": list(found)}


def drafted(data):
    found, reading = read(Contents("netbox.json", json.dumps(data).encode()))
    assert found.kind is InventoryKind.NETBOX
    return reading.drafted(ImportOptions())


def said(draft):
    return " ".join(str(text) for text in draft.assumptions)


def test_several_answers_in_one_file_become_hosts_and_machines_at_their_sites():
    """0.5 processors are one; disks of 51,200 are 50 GiB in MB."""
    draft = drafted(
        {
            "devices": answer(
                device("hv1", "Praha", "HV"),
                device("hv2", "Brno", "HV"),
                device("hv3", "Brno"),
                device("sw1", "Brno", role="Switch"),
            ),
            "virtual-machines": answer(
                machine("a", 51_200, vcpus=2.5),
                machine("b", 102_400, device=named("hv3")),
                machine("c", 10_240, status={"value": "offline", "label": "Offline"}),
            ),
        }
    )

    assert [(node.id, node.name) for node in draft.design.nodes] == [("p1", "hv2"), ("p2", "hv3"), ("s1", "hv1")]
    assert [(vm.name, vm.node, vm.vcpus) for vm in draft.design.vms] == [("a", "p1", 3), ("b", "p2", 2)]
    assert [lun.r1.size_gib for lun in draft.design.luns] == [50, 100]
    assert "Disk sizes are in MB" in said(draft)
    assert {line.name: str(line.reason) for line in draft.skipped} == {
        "sw1": "not a virtualisation host",
        "c": "powered off",
    }


def test_disks_of_older_versions_are_in_gb():
    draft = drafted(answer(machine("a", 60), machine("b", 100)))

    assert [lun.r1.size_gib for lun in draft.design.luns] == [60, 100]
    assert "Disk sizes are in GB" in said(draft)


def test_a_page_of_a_longer_list_says_what_is_missing():
    draft = drafted(answer(machine("a"), count=120, following="https://netbox/api/?offset=50"))

    assert "The file contains only 1 of a list's 120 entries" in said(draft)


def test_servers_are_recognized_by_their_role_where_nothing_else_helps():
    draft = drafted([device("hv1", "A"), device("hv2", "B"), device("sw1", "B", role="Access switch")])

    assert [node.name for node in draft.design.nodes] == ["hv1", "hv2"]
