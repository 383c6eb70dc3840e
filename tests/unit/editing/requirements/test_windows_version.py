"""The Windows version is stated once, and a product that lacks it says so."""

import pytest

from designer.assessment.assess import assess
from designer.assessment.fit import FitState, fit_of
from designer.comparison.ranking.order import ranked
from designer.editing.commands.drawing import SetPlatform
from designer.editing.commands.properties import SetClusterSetting, SetProperty
from designer.editing.commands.server_model import UseUsualServers
from designer.editing.commands.variants import AddDesign, AddEmptyDesign
from designer.editing.requirements.commands import AddOnOtherVersion, SetFact, SetOwnedEquipment
from designer.editing.requirements.table import ERA
from designer.editing.revision.revise import revise
from designer.model.design_platform import Platform
from designer.model.era import Era
from designer.model.project import Project
from designer.model.project_data.part_kinds import server_kind
from designer.planning.advice import todays_blueprint
from designer.planning.blueprint import WitnessPlace
from designer.planning.generate import generate
from tests.support.client_facts import difference_texts, edited, plain, server, unnamed
from tests.support.designs import changed_all
from tests.support.estates import estate
from tests.support.findings import found


def on(era):
    return SetFact("stretched", "era", era)


@pytest.mark.parametrize("era", [Era.W2022, Era.W2019])
def test_on_a_current_version_the_equipment_is_that_of_a_project_made_on_the_version(era):
    changed = edited(unnamed(), on(era))

    for design, fresh in zip(changed.designs, unnamed(era=era).designs, strict=True):
        assert (design.nodes, design.links(), design.switches) == (fresh.nodes, fresh.links(), fresh.switches)
        assert (design.cluster.heartbeat, design.cluster.resiliency) == (
            fresh.cluster.heartbeat,
            fresh.cluster.resiliency,
        )


@pytest.mark.parametrize("product", ["none", "storage-replica"])
def test_platform_of_one_variant_gives_its_version_to_all_but_not_its_product(product):
    revision = revise(unnamed(), SetPlatform("single", Platform(era=Era.W2019, storage=product)))

    assert (revision.reached, difference_texts(revision.project)) == (("stretched", "replica"), [])
    assert revision.project.design("replica").replica is not None
    assert difference_texts(revision.unshared()) == [
        "Windows version: Windows Server 2025 in “stretched” and “replica”; Windows Server 2019 in “single”."
    ]


@pytest.mark.every_case
def test_the_usual_servers_replace_neither_owned_ones_nor_presets():
    project = edited(unnamed(), SetOwnedEquipment("single", (server(),)), SetProperty("single", "p2", "preset", "r760"))

    nodes = edited(project, on(Era.W2016), UseUsualServers("single")).design("single").nodes

    assert [(node.os, node.cpu_family, node.hba_rate_mbit, node.ports[0].rate_mbit) for node in nodes] == [
        (Era.W2016, "Xeon Gold 6226", 32_000, 25_000),
        (Era.W2016, "Xeon Gold 6500", 32_000, 25_000),
        (Era.W2016, "Xeon E5-2600 v4", 16_000, 10_000),
    ]


@pytest.mark.every_case
@pytest.mark.parametrize("era", [Era.W2012, Era.W2008R2, Era.W2022])
def test_there_and_back_keeps_product_witness_and_interval(era):
    project = edited(unnamed(witness=WitnessPlace.CLOUD), SetClusterSetting("replica", "replica.interval_s", 30))

    assert edited(project, on(era), on(Era.W2025)) == project


@pytest.mark.every_case
@pytest.mark.parametrize("product", ["s2d-campus", "s2d-stretch"])
def test_product_that_lacks_the_version_says_so_and_comes_last(product):
    pooled = estate(product, (2, 2), 6).evolve(id="pooled")
    project = edited(Project(designs=(pooled, unnamed().design("single"))), SetFact("single", "era", Era.W2022))

    fit = fit_of(assess(project.design("pooled"), project))
    order = ranked([assess(design, project) for design in project.designs])

    assert (fit.state, fit.meets_targets) == (FitState.MISSES, False)
    assert "needs Windows Server 2025 or later" in plain(fit.lines[0]) + plain(fit.lines[1])
    assert order[-1].design.id == "pooled"


@pytest.mark.every_case
@pytest.mark.parametrize("command", [AddDesign(todays_blueprint()), AddEmptyDesign(platform=Platform())], ids=type)
def test_new_variant_gets_the_version(command):
    project = edited(unnamed(), on(Era.W2019), command)

    assert ERA.read(project.designs[-1]) == {"": Era.W2019}


def test_variant_that_is_added_for_another_version_keeps_it():
    project = edited(unnamed(), AddOnOtherVersion("single", Era.W2019, "older"))

    assert [design.nodes[0].os for design in project.designs] == [Era.W2025] * 3 + [Era.W2019]


def servers(design):
    return [server_kind(design, node) for node in design.nodes]


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("old", "new", "is_doubtful"),
    [(Era.W2025, Era.W2022, False), (Era.W2025, Era.W2012R2, True), (Era.W2016, Era.W2025, True)],
)
def test_the_servers_stay_and_a_finding_says_if_they_are_of_another_time(old, new, is_doubtful):
    project = unnamed(era=old)

    for before, after in zip(project.designs, edited(project, on(new)).designs, strict=True):
        assert servers(after) == servers(before)
        assert bool(found(after, "CL47")) is is_doubtful


def test_the_version_of_a_single_node_keeps_its_server():
    project = edited(unnamed(), SetProperty("single", "p1", "os", "2016"))

    assert servers(project.design("single")) == servers(unnamed().design("single"))


@pytest.mark.every_case
def test_stored_servers_of_2019_stay_up_to_date_and_a_new_variant_gets_their_like():
    stored = {"made_for": None, "cpu_family": "Xeon Gold 6200", "memory_mib": 192 * 1024}
    design = changed_all(estate("activecluster", (2, 2), 1, era=Era.W2019), "nodes", **stored)
    assert generate(design) is design

    project = edited(Project(designs=(design,)), SetFact(design.id, "era", Era.W2025), AddDesign(todays_blueprint()))

    assert servers(project.designs[0]) == servers(design)
    assert {node.cpu_family for node in project.designs[1].nodes} == {"Xeon Gold 6200"}
