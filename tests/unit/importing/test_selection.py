"""What an import takes from an inventory, and the summary that it keeps."""

import pytest

from designer.base.errors import DesignerError
from designer.importing.composition import compose
from designer.importing.draft import ImportOptions
from designer.importing.inventory import Host, Inventory, Machine, Origin
from designer.model.project_data.estate import ClusterSummary, HostSummary

_HOSTS = {"h1": "lab", "h2": "lab", "h3": "edge", "h4": "edge", "h0": "core", "h9": "witness"}
ESTATE = Inventory(
    Origin("RVTools"),
    tuple(
        Host(name, cluster=_HOSTS[name], sockets=2, cores_per_socket=8, memory_mib=65_536) for name in sorted(_HOSTS)
    ),
    (
        Machine("test[1]", host="h1", processors=2, memory_mib=2048, disk_mib=10_240, system="Linux"),
        Machine("proxy", host="h3", processors=2, memory_mib=4096, disk_mib=20_480, system="Linux"),
        Machine("ledger", host="h0", processors=8, memory_mib=32_768, disk_mib=512_000, system="Windows"),
        Machine("retired", host="h0", is_running=False, processors=1, memory_mib=1024),
    ),
)


def drafted(estate=ESTATE, **wishes):
    return compose(estate, ImportOptions(**wishes), "exports/acme.xlsx")


def test_a_third_cluster_with_running_vms_joins_a_site_after_its_own_hosts():
    design = drafted().design

    assert {node.id: node.name for node in design.nodes} == {"p1": "h1", "p2": "h2", "p3": "h0", "s1": "h3", "s2": "h4"}
    assert {vm.name: vm.node for vm in design.vms} == {"test[1]": "p1", "proxy": "s1", "ledger": "p3"}


def test_the_user_may_leave_a_cluster_out_by_naming_both_sites():
    assert [vm.name for vm in drafted(primary=("lab",), secondary=("edge",)).design.vms] == ["test[1]", "proxy"]


def test_vms_of_hosts_beyond_the_node_limit_are_kept():
    hosts = tuple(Host(f"h{n}", cluster="large" if n else "small") for n in range(66))

    design = drafted(Inventory(Origin("List"), hosts, (Machine("last", host="h65"),))).design

    assert (len(design.nodes), [vm.name for vm in design.vms]) == (65, ["last"])


def test_clusters_and_vms_are_chosen_by_name_or_pattern():
    draft = drafted(clusters=("C*", "lab"), excluded=("test[1]",))

    assert [vm.name for vm in draft.design.vms] == ["ledger"]
    assert {node.name for node in draft.design.nodes} == {"h0", "h1", "h2"}
    assert {line.name for line in draft.skipped} == {"test[1]", "proxy", "retired", "h3", "h4", "h9"}
    assert [(left.reason, left.vms, left.memory_mib) for left in draft.estate.left_out] == [
        ("powered-off", 1, 1024),
        ("not-chosen", 2, 6144),
    ]


@pytest.mark.parametrize("wishes", [{"clusters": ("typo",)}, {"excluded": ("proxy", "typo")}])
def test_a_name_that_matches_nothing_is_refused(wishes):
    with pytest.raises(DesignerError, match="typo"):
        drafted(**wishes)


def test_the_summary_describes_the_whole_inventory():
    found = drafted(clusters=("lab",)).estate

    assert (found.file, found.source, found.running, found.powered_off) == ("acme.xlsx", "RVTools", 3, 1)
    assert (found.vcpus, found.memory_mib, found.disk_gib) == (12, 38_912, 530)
    assert found.hosts[0] == HostSummary(name="h0", cluster="core", cores=16, memory_mib=65_536)
    assert found.clusters[0] == ClusterSummary(
        name="core", hosts=1, running=1, powered_off=1, vcpus=8, memory_mib=32_768, disk_gib=500
    )
    assert [(system.name, system.count) for system in found.systems] == [("Linux", 2), ("Windows", 1)]


def test_an_anonymised_summary_has_no_names():
    stored = drafted(pseudonyms=True).estate.model_dump_json()

    assert not [name for name in ("acme", *_HOSTS, *_HOSTS.values()) if f'"{name}"' in stored or f"{name}." in stored]
