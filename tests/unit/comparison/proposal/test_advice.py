"""What the advice on a proposed project promises comes true when it is followed."""

import json
from functools import cache

import pytest

from designer.assessment.assess import assess
from designer.comparison.compare import rank
from designer.comparison.proposal.considered_texts import considered_rows
from designer.comparison.proposal.propose import proposal_command, propose
from designer.editing.requirements.commands import SetFact
from designer.model.defaults.names import ENGLISH_NAMES
from designer.persistence.files import load
from tests.support.client_facts import edited, plain
from tests.support.commands import in_process
from tests.support.open_questions import stated_price
from tests.support.price_lists import array, with_list
from tests.support.prices import enter
from tests.support.recommendations import advice_on

pytestmark = pytest.mark.slow

# Each row gives a number of VMs, with their vCPUs, GB of memory and GB of disk.
OFFICE = ((3, 2, 4, 80), (2, 4, 32, 500), (1, 4, 8, 2000), (2, 4, 16, 150), (2, 6, 24, 150), (2, 2, 8, 100))
BRANCH = (*OFFICE, (6, 6, 32, 150))
ARCHIVE = ((2, 2, 4, 80), (4, 4, 16, 6000), (4, 8, 64, 1000))
ENTRY_SERVER = "Kind,Name,CPUs,Cores,Memory (GB),Price,Per year,Currency\nserver,Entry,1,16,128,9500,950,EUR\n"


@pytest.fixture(scope="module")
def imported(tmp_path_factory):
    @cache
    def project_file(client, price_list, storage):
        folder = tmp_path_factory.mktemp("client")
        sizes = [size for count, *size in client for _ in range(count)]
        rows = [f"VM{at:02},{vcpus},{memory},{disk}\n" for at, (vcpus, memory, disk) in enumerate(sizes)]
        (folder / "vms.csv").write_text("Name,vCPU,RAM GB,Disk GB\n" + "".join(rows), encoding="utf-8")
        options = ["--nodes", "auto", "--storage", storage]
        if price_list:
            (folder / "list.csv").write_text(price_list, encoding="utf-8")
            options += ["--price-list", folder / "list.csv"]
        assert in_process("import", folder / "vms.csv", "-o", folder / "p.geocluster", *options).returncode == 0
        path = folder / "p.geocluster"
        if storage == "any":  # with the vendor's support, S2D stretch competes on cost
            assert in_process("update", path, "-o", path, "--confirm", "vendor-support", "--propose").returncode == 0
        return path

    return lambda client, price_list="", storage="any": project_file(client, price_list, storage)


@pytest.fixture(scope="module")
def office_in_one_location(imported):
    """Nine small VMs more take it beyond the 20 for which restart on site is not assumed."""
    project = load(imported((*OFFICE, (9, 1, 1, 10))))
    return proposed(edited(project, SetFact(project.designs[0].id, "distance", 0)))


def proposed(project):
    return edited(project, proposal_command(propose(project)))


def advice(project):
    return rank(project, [assess(design, project) for design in project.designs]).recommendation


def winner(project):
    return project.design(advice(project).design)


def about_storage(project):
    return next(question for question in advice(project).questions if question.topic == "storage")


def assert_stated_price_decides(project):
    question = about_storage(project)
    label, winning, losing = stated_price(question)

    assert winner(enter(project, question.part_kind, winning)).label == label != winner(project).label
    assert winner(enter(project, question.part_kind, losing)).label == winner(project).label


def test_single_servers_are_asked_about_before_the_smaller_saving_of_manual_recovery(office_in_one_location):
    fields = [question.field for question in advice(office_in_one_location).questions]

    assert list(filter(None, fields)) == ["restart-on-site", "automatic-site-recovery"]


def test_the_stated_price_wins_the_tie_that_a_lower_total_loses(office_in_one_location):
    """At 19,000 an array, Storage Replica costs less, but leaves the VMs off after a rack and then a node."""
    project = office_in_one_location
    label, winning, _ = stated_price(about_storage(project))
    at_19_000, at_stated = (proposed(with_list(project, array(8192, price))) for price in (19_000, winning))

    assert_stated_price_decides(project)
    assert (winner(at_19_000).label, winner(at_stated).label) == (winner(project).label, label)
    assert_stated_price_decides(at_19_000)  # now that of the pool's servers


@pytest.mark.every_case
@pytest.mark.parametrize("client", [(OFFICE,), (ARCHIVE,), (BRANCH, ENTRY_SERVER)], ids=["office", "archive", "listed"])
def test_typing_the_stated_price_changes_the_winner_and_the_next_round_one_does_not(imported, client):
    assert_stated_price_decides(load(imported(*client)))


@pytest.mark.every_case
@pytest.mark.parametrize("storage", ["any", "s2d-stretch"])
def test_the_saving_on_servers_that_the_price_list_lacks_is_named(imported, storage):
    """Ten entry servers carry what four usual ones do."""
    path = imported(BRANCH, ENTRY_SERVER, storage)
    project = load(path)
    printed = json.loads(in_process("compare", path, "--json").stdout)
    (option,) = (option for option in printed["also_considered"] if option["rejection"] == "unlisted-servers")
    saving = f"about {-option['extra_percent']} % less by our estimate."

    assert len(winner(project).nodes) == 10
    assert (option["product"], option["node_counts"]) == ("s2d-stretch", [2, 2])
    assert 25 <= -option["extra_percent"] <= 40
    assert plain(printed["recommendation"]["deciding"]).endswith(f"price list, 2+2 S2D stretch would cost {saving}")
    assert plain(dict(considered_rows(project, ENGLISH_NAMES))["2+2 S2D stretch"]).endswith(saving)


def test_after_an_edit_the_cheaper_servers_are_named_without_a_figure(imported):
    project = enter(load(imported(BRANCH, ENTRY_SERVER)), "switch", 3000)
    deciding = advice_on(project).deciding

    assert plain(deciding).endswith("not in the price list, 2+2 S2D stretch may cost less.")
    assert advice(project).deciding == deciding


def test_nothing_is_said_where_the_listed_servers_are_the_cheaper_ones(imported):
    project = load(imported(BRANCH, ENTRY_SERVER + "server,Large,2,24,512,12000,1200,EUR\n", "s2d-stretch"))

    assert (project.also_considered, "price list" in plain(advice(project).deciding)) == ((), False)
