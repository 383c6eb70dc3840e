"""The high-level design says only what is known, and what the client can order from."""

import re

import pytest

from designer.assessment.assess import Assessment
from designer.base.texts import ENGLISH
from designer.model.era import Era
from designer.model.link import LinkProtocol
from designer.model.prices import NamedCost, Price, PriceList
from designer.model.surroundings import BoxIcon, ExternalBox
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.sizing.distance import with_site_distance
from designer.report.content import Paragraph, texts_in
from designer.report.languages import document_translators
from designer.report.left_out import further_needs, main_needs
from designer.report.profile import Profile
from designer.report.sections.hld.core_network import client_topics
from designer.report.sections.hld.operations import (
    backup_section,
    directory_section,
    monitoring_section,
    security_section,
)
from designer.report.sections.hld.purchase import purchase_section
from tests.support.blueprints import built
from tests.support.designs import changed_all
from tests.support.documents import assemble, texts_of
from tests.support.plain_texts import plain
from tests.support.shipped import gathered, sample_project

SMALL = built(Blueprint(2, 2, WitnessPlace.THIRD, era=Era.W2025, vms=2))
MIRRORED = sample_project("active-active").main_design()
"""Pure ActiveCluster over 30 km, with two LAN routes of 10 Gbit/s and two replication paths of 8 Gbit/s."""


def provided(design) -> dict[str, str]:
    return {plain(topic): plain(text) for topic, text in client_topics(design)}


def left_out(design) -> list[str]:
    return [plain(item) for item in further_needs(design)]


def test_the_carrier_gets_the_circuits_that_the_bill_has():
    order = provided(MIRRORED)["From the carrier"]
    bill = purchase_section(Assessment(MIRRORED)).blocks[1]
    counts = {plain(title): count for title, count in (row for row in bill.rows if isinstance(row, tuple))}

    assert "2 × Ethernet layer 2 at 5 Gbit/s for the LAN. 2 × Fibre Channel at 8 Gbit/s for replication." in order
    assert "no shared duct" in order
    assert counts["Inter-site network link, 5 Gbit/s, 30 km"] == "2"
    assert counts["Replication link, 2 × 8 Gbit/s, 30 km, Fibre Channel"] == "1"
    assert [title[:8] for title in counts][4:6] == ["Ethernet", "Fibre Ch"]


def test_the_limit_of_latency_is_the_strictest_and_the_distance_gives_what_to_expect():
    """Light takes 0.3 ms for 30 km and back, and the equipment adds 0.1 ms."""
    latency = provided(MIRRORED)["Latency (RTT)"]

    assert latency.startswith("Replication needs a latency of at most 4.3 ms")
    assert latency.endswith("The expected latency is 0.4 ms.")


def test_without_a_distance_no_latency_is_expected_and_the_assumption_is_no_limit():
    latency = provided(with_site_distance(with_automatic_links(MIRRORED), None))["Latency (RTT)"]

    assert latency.startswith("Replication needs a latency of at most 4.3 ms")
    assert "expected" not in latency
    assert latency.endswith("assumes a link latency of 1 ms.")


def with_automatic_links(design):
    """Make the links' lengths and latencies automatic."""
    return changed_all(changed_all(design, "network_links", set_values=()), "replication_links", set_values=())


def test_the_bill_leaves_out_what_has_no_price():
    box = ExternalBox(id="box", name="Veeam", icon=BoxIcon.BACKUP, price=Price(once=9000))

    assert left_out(SMALL)[:3] == ["backup", "the migration of the VMs", "installation services"]
    assert "FCIP gateways" not in left_out(changed_all(SMALL, "replication_links", protocol=LinkProtocol.FCIP))
    assert "immutable copy, are not in the bill" in plain(backup_section(SMALL).blocks[0].text)
    assert "the bill of materials lists “Veeam”" in plain(backup_section(SMALL.evolve(boxes=(box,))).blocks[0].text)


@pytest.mark.parametrize("needs", [further_needs, main_needs])
def test_the_exclusions_name_sql_server_and_management_licences_although_no_vm_is_known_to_need_them(needs):
    named = " | ".join(map(plain, needs(SMALL)))

    assert named.count("SQL Server") == 1
    assert named.count("management licences") == 1


@pytest.mark.parametrize("name", ["Installation and migration", "Veeam", "Backup power (UPS)"])
def test_a_bill_with_own_items_says_what_is_needed_and_not_that_it_is_left_out(name):
    prices = PriceList(named_costs=(NamedCost(name=name, price=Price(once=900)),))

    chapters = (purchase_section(Assessment(SMALL, prices=prices)), backup_section(SMALL, prices))
    text = " | ".join(map(plain, texts_in(chapters)))

    assert "Unless the bill of materials lists them, you pay extra for backup, the migration of the VMs" in text
    assert not re.search(r"leaves out|[Nn]ot included, |not in the bill|are extra|You provide \|", text)


def test_the_client_provides_no_circuit_witness_or_switch_that_the_bill_has():
    needs = client_topics(MIRRORED)

    assert {"From the carrier", "Latency (RTT)", "Witness"} <= {plain(topic) for topic, _ in needs.billed}
    assert [plain(topic) for topic, _ in needs.provided] == ["Core network", "Active Directory and DNS"]
    assert not any("switches" in plain(text) for _, text in needs.provided)


def test_the_client_provides_the_circuits_that_it_owns():
    owned = changed_all(changed_all(MIRRORED, "network_links", owned=True), "replication_links", owned=True)

    assert "From the carrier" in {plain(topic) for topic, _ in client_topics(owned).provided}


def test_the_closing_chapters_open_with_a_sentence_and_give_the_architect_no_orders():
    writers = (directory_section, security_section, backup_section, monitoring_section)
    sections = (*(write(SMALL) for write in writers), purchase_section(Assessment(SMALL)))
    text = " ".join(map(plain, texts_in(sections)))

    assert all(isinstance(section.blocks[0], Paragraph) for section in sections)
    assert not re.search(r"not yet|enable |to be chosen", text)
    assert "A file share at the third site" in text


@pytest.mark.slow
@pytest.mark.parametrize("sample", ["quorum", "active-active", "stretch-or-replicate"])
def test_no_default_site_name_is_capitalised_inside_a_sentence(sample):
    evidence = gathered(sample)
    texts = tuple(texts_of(assemble(evidence, Profile.HLD, "")))
    inside = re.compile(r"\w[ ,]+\(?((Primary|Secondary|Third) site|(Primární|Sekundární|Třetí) lokalita)")

    for translator in document_translators(evidence.project.document, ENGLISH):
        assert [text for text in map(translator.render, texts) if inside.search(text)] == []
