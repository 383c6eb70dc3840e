"""Build makes the network of the list of cables: links, switch ports, routing, fabrics and iSCSI."""

import re

import pytest

from designer.base.texts import ENGLISH
from designer.model.design import Design
from designer.model.era import Era
from designer.model.link import SanProtocol
from designer.runbook.assemble import assemble
from designer.runbook.dialect import dialect_of
from designer.runbook.procedures.building import build
from designer.runbook.writers.markdown import markdown
from tests.support.designs import changed, changed_all
from tests.support.networked import with_two_vms
from tests.support.runbook_designs import on_s2d
from tests.support.scripts import design as design_of


def written(design: Design, title: str = "") -> str:
    """Return the items and commands of the steps whose title begins so."""
    steps = [step for step in build(design, dialect_of(design)).steps if str(step.title).startswith(title)]
    return "\n".join(str(it) for step in steps for it in (*step.points, *(command.text for command in step.commands)))


@pytest.mark.every_case
@pytest.mark.parametrize("product", ["storage-replica", "s2d-stretch"])
def test_replication_on_the_routes_is_not_ordered(product: str) -> None:
    text = written(with_two_vms(product, "converged"))

    assert re.findall(r"^(.+): \S+\sGbit/s between", text, re.MULTILINE) == ["LAN A", "LAN B"]
    assert "Replication runs over LAN A and LAN B" in text


@pytest.mark.every_case
def test_the_switches_get_one_mtu_uplinks_and_loop_prevention() -> None:
    text = written(with_two_vms("activecluster", "converged"), "Configure the switch ports")

    assert set(re.findall(r"MTU\D+(\d+)", text)) == {"9216"}
    assert re.search(r"port 9 to the core network.* VLANs: 10, 100\.", text)
    assert "to the peer switch, as one bundle" in text
    assert "Before you connect LAN A and LAN B, make each site's switches an MLAG pair" in text


@pytest.mark.slow
def test_routed_sites_get_a_gateway_for_every_route_of_the_nodes() -> None:
    design = with_two_vms("s2d-stretch", "separate-storage")
    routing = written(design, "Configure the gateways")

    hops = set(re.findall(r"'(10\.\d\.\d+\.1)'", written(design, "Assign the IP")))
    assert hops == {f"10.{site}.{vlan}.1" for site in (0, 1) for vlan in (10, 20, 30, 40, 41)}
    assert hops | {"10.0.100.1"} <= set(re.findall(r"interface (\S+)/24", routing))
    assert re.search(r"Switch P-B: route 10\.1\.10\.0/24, .* through 10\.0\.90\.12", routing)
    assert "-StaticAddress '10.0.10.10', '10.1.10.10'" in written(design, "Create the cluster")


@pytest.mark.slow
def test_stretched_pools_use_rdma_only_within_a_site() -> None:
    design = with_two_vms("s2d-stretch", "separate-storage")

    (disabling,) = (line for line in written(design, "Configure RDMA").splitlines() if "Disable-NetAdapterRdma" in line)

    assert "(Replication A)" in disabling
    assert "(Replication B)" in disabling
    assert "NIC3" not in disabling
    assert "-f -l 8972 10.1.40.11" in written(design, "Test every network")  # 9000 less 28 bytes of IP and ICMP


@pytest.mark.every_case
def test_the_fabrics_are_joined_and_the_arrays_zoned_to_each_other() -> None:
    design = with_two_vms("activecluster", "converged")

    links = re.findall(r"from (FC .+?), port \d+, to (FC .+?),", written(design, "Cable the SAN"))

    assert links == [("FC P-A", "FC S-A"), ("FC P-B", "FC S-B")]
    assert "Array P C1.R1, Array P C2.R1: Array S C1.R1 and Array S C2.R1" in written(design, "Zone the SAN")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("product", "era"),
    [("activecluster", Era.W2025), ("storage-replica", Era.W2025), ("activecluster", Era.W2008R2SP1)],
)
def test_an_iscsi_runbook_has_iqns_and_nothing_of_fibre_channel(product: str, era: Era) -> None:
    text = markdown(assemble(with_two_vms(product, "converged", era, san=SanProtocol.ISCSI)), ENGLISH)

    assert "create a host group with the IQNs of P1" in text
    assert re.findall(r"Fibre|WWPN|HBA|\bFC\b|[Zz]one|SAN fabric", text) == []


def test_a_csv_folder_gets_its_name_unless_windows_forbids_it() -> None:
    design = changed(with_two_vms("activecluster", "converged"), "luns", "csv-02", name="..\\up")

    text = written(design, "Add the Cluster Shared")

    renaming = text[text.rindex("Add-ClusterSharedVolume") :]
    assert "Rename-Item" in renaming
    assert "'CSV-01'" in renaming
    assert "..\\up" not in renaming


def test_with_switches_the_cables_say_whether_replication_shares_the_host_fabrics() -> None:
    cabled = changed_all(with_two_vms("activecluster", "converged"), "replication_links", shares_host_fabric=True)
    plain = changed_all(design_of(2, 2), "replication_links", shares_host_fabric=True)

    assert "on the host fabrics" in written(plain)
    assert "on the host fabrics" not in written(cabled)


@pytest.mark.parametrize(("era", "is_encrypted"), [(Era.W2025, True), (Era.W2012R2, False)])
def test_migrations_are_encrypted_where_windows_can(era: Era, *, is_encrypted: bool) -> None:
    text = written(with_two_vms("srdf-ce", "converged", era))

    assert ("-EncryptStateAndVmMigrationTraffic $true" in text) is is_encrypted


@pytest.mark.slow
def test_a_forced_array_has_a_way_back_and_long_links_get_credits() -> None:
    procedures = {it.word: it for it in assemble(with_two_vms("activecluster", "converged")).procedures}

    def points(word: str) -> str:
        return " ".join(ENGLISH.render(point) for step in procedures[word].steps for point in step.points)

    assert all(
        "every server has all its paths again" in points(word) for word in ("Storage", "Return", "LossSecondary")
    )
    assert "Never force a volume on both arrays" in " ".join(map(ENGLISH.render, procedures["Storage"].about))
    assert "buffer credits" in points("Build")


@pytest.mark.slow
def test_a_planned_move_counts_the_pause_of_each_replicated_volume() -> None:
    design = with_two_vms("storage-replica", "separate-storage")
    move = next(it for it in assemble(design).procedures if it.word == "Move")

    step = next(step for step in move.steps if "Shared Volumes" in ENGLISH.render(step.title))

    assert "pauses the I/O of its VMs for 5" in ENGLISH.render(step.notes[0])
    assert step.time_us
    assert move.time_us == sum(step.time_us or 0 for step in move.steps)


@pytest.mark.slow
def test_either_site_can_be_made_the_source_of_a_replicated_volume() -> None:
    runbook = assemble(with_two_vms("s2d-stretch", "separate-storage"))
    recovery = next(it for it in runbook.procedures if it.word == "Storage")

    text = " ".join(command.text for step in recovery.steps for command in step.commands)

    assert {"'CSV-01 copy'", "'CSV-01'"} <= set(re.findall("-SourceRGName ('.*?')", text))


def test_peers_without_a_ring_form_an_mlag_pair_too() -> None:
    assert "make each switch and its peer an MLAG pair" in written(on_s2d(2, 0), "Configure the switch ports")


def test_exit_criteria_allow_for_disabled_ports_and_unnamed_destination_disks() -> None:
    design = with_two_vms("storage-replica", "converged")
    criteria = " ".join(str(step.seen) for step in build(design, dialect_of(design)).steps)

    assert "every enabled adapter as Up" in criteria
    assert "Every disk except the destinations has the name of its LUN" in criteria


def test_a_destination_disk_is_labelled_apart_from_its_source() -> None:
    assert "Add “-copy” to the label" in build_points(with_two_vms("storage-replica", "converged"))
    assert "-copy" not in build_points(with_two_vms("activecluster", "converged"))


@pytest.mark.parametrize(("rate_mbit", "is_shaped"), [(2000, True), (10_000, False)])
def test_a_port_that_is_faster_than_its_circuit_is_shaped(rate_mbit: int, *, is_shaped: bool) -> None:
    design = with_two_vms("activecluster", "converged")
    for route in design.routes:
        design = changed(design, "network_links", route.id, rate_mbit=rate_mbit)

    assert ("to the rate of its circuit" in build_points(design)) is is_shaped


@pytest.mark.slow
def test_both_sites_must_reach_witness_and_mediator_without_their_links() -> None:
    design = with_two_vms("activecluster", "converged")
    demand = f"{design.witness.name} and {design.mediator.name} stay reachable from both sites"

    checking = [str(test.title) for test in assemble(design).trials if demand in str(test.limit)]

    assert demand in build_points(design)
    assert checking
    assert all("LAN A" in title and "LAN B" in title for title in checking)


def build_points(design: Design) -> str:
    return " ".join(str(point) for step in build(design, dialect_of(design)).steps for point in step.points)
