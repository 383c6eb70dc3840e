"""The runbook and the acceptance tests of a single site and of two clusters."""

import re

import pytest

from designer.base.texts import ENGLISH
from designer.model.design import Design
from designer.model.era import Era
from designer.model.layout import Layout
from designer.model.link import SanProtocol
from designer.model.replica import ReplicaSettings
from designer.model.switch import NetworkLayout
from designer.planning.blueprint import WitnessPlace
from designer.planning.network.addresses import address_plan
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import events_of, row
from designer.runbook.assemble import assemble
from designer.runbook.dialect import Dialect
from designer.runbook.outline import outline
from designer.runbook.writers.document import runbook
from tests.support.designs import changed_all
from tests.support.unstretched import replicated, single_site

SECOND_SITE = re.compile(
    r"(?i)(other|second|secondary|both|two|standby|between) sites?|the sites|cross.?site|replica|stretch|fault.?domain"
)


def text_of(design: Design, kind: str = "md", dialect: Dialect | None = None) -> str:
    return runbook(design, kind, ENGLISH, dialect=dialect).decode()


def commands_of(design: Design) -> dict[str, str]:
    return {
        procedure.word: "\n".join(it.text for step in procedure.steps for it in (*step.commands, *step.checks))
        for procedure in assemble(design).procedures
    }


@pytest.mark.sweep
@pytest.mark.parametrize("nodes", [3, 1])
@pytest.mark.parametrize("san", SanProtocol)
def test_a_single_site_hears_of_no_other(nodes: int, san: SanProtocol) -> None:
    design = single_site(nodes, vms=4, san=san)

    assert not SECOND_SITE.findall(text_of(design) + text_of(design, "ps1"))


@pytest.mark.slow
def test_a_single_host_gets_no_cluster_command() -> None:
    for text in (*commands_of(replicated(1, 1, vms=4)).values(), commands_of(replicated(3, 1))["BuildStandby"]):
        assert not re.findall(r"\w+-Cluster\w*|Failover-Clustering", text)
    assert "FailoverClusters" not in text_of(replicated(3, 1), "ps1")


@pytest.mark.slow
def test_each_cluster_is_built_with_the_addresses_of_the_whole_plan() -> None:
    design = replicated(3, 2, san=SanProtocol.ISCSI)
    commands, plan = commands_of(design), address_plan(design)
    own = {"site-p": commands["Build"], "site-s": commands["BuildStandby"]}
    addresses = [(design.node(node).site, it.address) for (_, node), it in plan.addresses.items()]
    addresses += [(it.site, it.planned.address) for it in plan.devices if it.owner is None]

    assert "New-Cluster -Name 'HVCLUSTER' -Node 'P1', 'P2', 'P3' " in own["site-p"]
    assert "New-Cluster -Name 'HVSTANDBY' -Node 'S1', 'S2' " in own["site-s"]
    for site, address in addresses:
        assert [key for key, text in own.items() if re.search(rf"'{address}['/]", text)] == [site], address


@pytest.mark.slow
def test_both_clusters_use_the_planned_address_of_a_file_share() -> None:
    design = replicated(2, 2, vms=2, san=SanProtocol.ISCSI, witness=WitnessPlace.THIRD)
    (share,) = (it.planned.address for it in address_plan(design).devices if it.owner == design.witness.id)

    assert re.findall(r"witness: address ([\d.]+)/", text_of(design)) == [str(share)] * 2


@pytest.mark.parametrize("design", [replicated(3, 2, vms=4), replicated(1, 1, vms=4), single_site(3, vms=4)])
def test_every_manual_recovery_has_its_procedure(design: Design) -> None:
    needs = {Outcome.M_T: {"Loss", "Protect", "Return"}, Outcome.Q: {"Quorum"}, Outcome.QT: {"Quorum", "Loss"}}
    commands = commands_of(design)

    for event in events_of(design):
        assert needs.get(row(design, event).verdict.outcome, set()) <= commands.keys(), event
    assert {word for word, text in commands.items() if "ForceQuorum" in text} <= {"Quorum"}


@pytest.mark.slow
def test_470_vms_are_listed_twice_besides_their_own_build() -> None:
    design = replicated(5, 6, vms=470)
    book = assemble(design)

    assert [word for word, text in commands_of(design).items() if "'VM-470'" in text] == ["Build", "BuildReplication"]
    assert [blank.name for blank in book.blanks if "'VM-470'" in blank.default] == ["VMNames"]


@pytest.mark.slow
def test_the_times_follow_from_the_link_and_the_settings() -> None:
    """10,000 GB that change by 5 % a day take 4.8 days over 300 Mbit/s, and 57 min to catch up after 4 h."""
    design = changed_all(replicated(3, 2, vms=4), "vms", disk_gib=2328)
    design = changed_all(design, "network_links", rate_mbit=300)
    times = {procedure.word: procedure.time_us for procedure in assemble(design).procedures}

    assert times["BuildReplication"] / 86_400e6 == pytest.approx(4.8, abs=0.05)
    assert "catching up takes about 57 min" in text_of(design)
    assert times["Loss"] == row(design, "site:site-p").verdict.rto_us


@pytest.mark.every_case
def test_the_acceptance_tests_include_each_kind_of_failover() -> None:
    tests = {ENGLISH.render(it.title): ENGLISH.render(it.expected) for it in assemble(replicated(3, 2)).trials}
    migration, test, planned, *failures = tests
    (site,) = (title for title in failures if title.startswith("Primary site"))

    assert re.match(r"Live migrate VM-\d+ to P3", migration)
    assert ("test failover" in test, "planned failover" in planned, "unplanned failover" in site) == (True,) * 3
    assert "anual failover" in tests[site]


@pytest.mark.slow
def test_unchanged_addresses_need_no_step() -> None:
    assert "addresses" not in "".join(
        ENGLISH.render(step.title)
        for procedure in assemble(replicated(settings=ReplicaSettings(changes_addresses=False))).procedures[2:]
        for step in procedure.steps
    )


def _without_nodes(design: Design, site: str) -> Design:
    gone = {node.id for node in design.nodes_in(site)}
    vms = () if site == "site-p" else design.vms
    return design.evolve(
        nodes=tuple(node for node in design.nodes if node.id not in gone),
        san_links=tuple(link for link in design.san_links if link.node not in gone),
        vms=vms,
        groups=design.groups if vms else (),
        layout=Layout(),
    )


HALF_DRAWN = {
    "no standby": lambda: _without_nodes(replicated(vms=2), "site-s"),
    "no primary": lambda: _without_nodes(replicated(vms=2), "site-p"),
    "no link": lambda: replicated(vms=2).evolve(network_links=(), layout=Layout()),
    "nothing replicated": lambda: changed_all(replicated(vms=2), "vms", replicated=False),
    "no VMs": lambda: single_site(vms=2).evolve(vms=(), groups=(), layout=Layout()),
    "file share": lambda: replicated(2, 2, vms=2, witness=WitnessPlace.THIRD),
    "2012": lambda: changed_all(replicated(2, 1, vms=2), "nodes", os=Era.W2012),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", HALF_DRAWN)
def test_an_unusual_design_has_a_runbook_in_every_dialect(name: str) -> None:
    design = HALF_DRAWN[name]()

    assert all(text_of(design, kind, dialect) for kind in ("md", "ps1") for dialect in Dialect)
    assert list(outline(design))


@pytest.mark.slow
def test_the_uplinks_are_configured_at_the_speed_that_the_wan_needs():
    design = replicated(2, 2, era=Era.W2012R2, network=NetworkLayout.CONVERGED, link_mbit=20_000)

    assert set(re.findall(r"to the core network, in one LACP[^.]*, (\d+).Gbit/s", text_of(design))) == {"25"}
