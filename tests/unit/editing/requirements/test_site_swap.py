"""In a swap, sizes follow the role. Names, addresses and owned equipment stay in their building."""

from functools import cache

import pytest

from designer.assets.translations import all_default_names
from designer.base.errors import EditRefused
from designer.editing.commands.elements import RenameElement
from designer.editing.commands.properties import SetProperty
from designer.editing.requirements.commands import SetFact, SetOwnedEquipment, SwapSites, UseEverywhere
from designer.editing.revision.revise import revise
from designer.model.project import Project
from designer.model.surroundings import ExternalBox
from tests.support.client_facts import GIB, LINE, difference_texts, edited, in_brno, server, unnamed

SWAP = SwapSites("stretched")


@cache
def furnished():
    """Brno has three owned servers and 10.1.0.0/24, Vyskov 10.2.0.0/24. Some sizes and names are typed."""
    replica = in_brno().design("replica")
    assert replica.node("p1").nics[0].network == "net-client"
    return edited(
        in_brno(),
        SetFact("replica", "subnet", "10.1.0.0/24", "net-client"),
        SetFact("replica", "secondary-subnet", "10.2.0.0/24", "net-client"),
        SetProperty("replica", "p1", "nics.0.address", "10.1.0.11"),
        SetProperty("replica", "p3", "nics.0.address", "10.1.0.13"),
        SetProperty("replica", "s1", "nics.0.address", "10.2.0.21"),
        RenameElement("replica", "array-p", "BRN-SAN"),
        RenameElement("single", "array-p", "BRN-SAN"),
        SetProperty("replica", "s1", "memory_mib", 1024 * GIB),
        SetOwnedEquipment("single", (server(), server(), server(), LINE)),
    )


def test_names_change_places_and_everything_else_keeps_its_role():
    revision = revise(in_brno(), SWAP)

    assert (revision.reached, difference_texts(revision.project)) == (("replica", "single"), [])
    replica, single = (revision.project.design(key) for key in revision.reached)
    assert [node.name for node in replica.nodes] == ["VYS-HV01", "VYS-HV02", "VYS-HV03", "BRN-HV01", "BRN-HV02"]
    assert [site.name for site in replica.sites] == ["Vyskov", "Brno", "Third site"]
    assert (single.name_of("site-p"), single.name_of("p3")) == ("Vyskov", "VYS-HV03")
    before = in_brno().design("replica")
    assert (replica.vms, replica.luns, replica.arrays) == (before.vms, before.luns, before.arrays)


def test_series_goes_on_where_the_other_building_had_fewer_hosts():
    alone = Project(designs=(in_brno().design("replica"),))

    assert edited(alone, SwapSites("replica")).designs[0].name_of("p3") == "VYS-HV03"


def test_default_names_follow_the_role_in_any_language():
    czech = all_default_names()[1]
    project = edited(
        unnamed(),
        SetFact("stretched", "site-name", "Brno", "primary"),
        SetFact("stretched", "site-name", czech.secondary_site, "secondary"),
    )

    design = edited(project, SwapSites("single", all_default_names())).design("stretched")

    assert [site.name for site in design.sites[:2]] == [czech.primary_site, "Brno"]
    assert design.nodes + design.switches == project.designs[0].nodes + project.designs[0].switches


@pytest.mark.every_case
def test_addresses_and_typed_names_stay_in_their_building():
    project = edited(furnished(), SWAP)
    replica = project.design("replica")

    network = replica.network("net-client")
    assert (network.subnet, network.secondary_subnet) == ("10.2.0.0/24", "10.1.0.0/24")
    assert [node.nics[0].address for node in replica.nodes] == ["10.2.0.21", "", "10.2.0.13", "10.1.0.11", ""]
    assert [array.name for array in replica.arrays + project.design("single").arrays] == [
        "Array P",
        "BRN-SAN",
        "Array P",
    ]
    assert difference_texts(project) == []


def test_box_stays_in_its_building():
    box = ExternalBox(id="box", name="Backup", site="site-p")
    project = Project(designs=tuple(design.evolve(boxes=(box,)) for design in in_brno().designs))

    assert {design.boxes[0].site for design in edited(project, SWAP).designs} == {"site-s"}


@pytest.mark.every_case
def test_owned_servers_stay_in_their_building_and_none_is_lost():
    designs = edited(furnished(), SWAP).designs

    assert [[node.id for node in design.nodes if node.owned] for design in designs] == [
        ["s1", "s2", "s3"],
        ["s1", "s2"],
        [],
    ]
    assert [len(design.cluster.requirements.unused_equipment) for design in designs] == [0, 1, 3 + 1]
    assert designs[0].node("p1").memory_mib == in_brno().designs[0].node("p1").memory_mib


@pytest.mark.every_case
def test_swapping_twice_restores_the_project():
    assert edited(furnished(), SWAP, SWAP) == furnished()


@pytest.mark.every_case
def test_swap_in_one_variant_is_one_difference_which_another_swap_ends():
    apart = revise(furnished(), SwapSites("replica")).unshared()

    assert difference_texts(apart) == ["Primary site: Brno in “stretched” and “single”; Vyskov in “replica”."]
    assert edited(apart, UseEverywhere("stretched", "primary-site")) == furnished()
    assert edited(apart, UseEverywhere("replica", "primary-site")) == edited(furnished(), SWAP)


def test_single_site_alone_has_nowhere_to_go():
    with pytest.raises(EditRefused, match="secondary site"):
        revise(Project(designs=(in_brno().design("single"),)), SwapSites("single"))
