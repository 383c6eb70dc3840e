"""Propose names what the architect may prefer to its best proposal, with the figures that building it gives."""

import random
from functools import cache

import pytest

from designer.assessment.assess import assess
from designer.comparison.improvements.search import improvements_of_proposal
from designer.comparison.proposal.first_place import assessed_in
from designer.comparison.proposal.propose import ProposalScope, proposal_command, propose
from designer.comparison.proposal.start import counts_of
from designer.comparison.proposal_preview import preview_proposals
from designer.comparison.ranking.order import difference_of, first_lead, standing
from designer.editing.commands.properties import SetClusterSetting
from designer.editing.commands.reshape import AddVariant
from designer.editing.revision.revise import revise
from designer.model.defaults.names import ENGLISH_NAMES
from designer.model.project import Project
from designer.model.storage.catalogue import STORAGE_REPLICA
from designer.persistence.files import read_project
from designer.planning.generate import generate
from designer.planning.sizing.nodes import size_of
from tests.support.commands import in_process
from tests.support.designs import with_settings
from tests.support.estates import estate
from tests.support.tiers import TEST, tiered

pytestmark = pytest.mark.slow

ON_STORAGE_REPLICA = ProposalScope(products=(STORAGE_REPLICA,))


@cache
def client(vms, from_backup=0, vcpus_per_core=4):
    design = with_settings(estate("storage-replica", (6, 6), vms), "requirements", vcpus_per_core=vcpus_per_core)
    if from_backup:
        design = tiered(design, (TEST, slice(from_backup)))
    return Project(designs=(generate(design).evolve(is_proposal=True),))


def proposed(project):
    """Return the project with its proposal, that design, and its improvements."""
    (result,) = propose(project, ON_STORAGE_REPLICA)
    after = revise(project, proposal_command([result])).project
    best = assessed_in(after, result)
    return after, best.design, improvements_of_proposal(after, best, ENGLISH_NAMES)


def bought_sizes(design):
    return sorted({size_of(node) for node in design.nodes}, key=lambda size: (size.cores, size.memory_mib))


def with_improvement(project, best, improvement):
    """Do what the advice says: add its node counts, and turn the same servers off if it needs different ones."""
    project = revise(project, AddVariant(best.id, *counts_of(improvement.design))).project
    if "different sizes" in str(improvement.text):
        project = revise(project, SetClusterSetting(project.designs[-1].id, "same_servers", False)).project
    return project


def inventory(path, seed):
    chance = random.Random(seed)
    rows = ["Name,vCPU,Memory GiB,Disk GiB,Tier"]
    for number in range(chance.choice((35, 60, 90))):
        tier = chance.choice(("Gold", "Gold", "Bronze"))
        rows.append(f"vm{number},{chance.choice((2, 4, 8, 12))},{chance.choice((8, 16, 32, 64))},200,{tier}")
    path.write_text("\n".join(rows), encoding="utf-8")
    return path


def imported(folder, seed):
    file = folder / "plan.geocluster"
    source = inventory(folder / "vms.csv", seed)
    in_process("import", source, "-o", file, "--nodes", "auto", "--storage", "storage-replica").check_returncode()
    tiers = "--tier", "Gold=15min,0", "--tier", "Bronze=backup"
    in_process("update", file, "-o", file, *tiers, "--distance-km", "25", "--follow").check_returncode()
    return file


@pytest.mark.parametrize("seed", [1, 5, 3])
def test_building_an_improvement_gives_its_figures(tmp_path, seed):
    project, best, improvements = proposed(read_project(imported(tmp_path, seed), name="plan")[0])

    assert improvements
    for improvement in improvements:
        with_it = with_improvement(project, best, improvement)
        built, proposal = assess(with_it.designs[-1], with_it), assess(best, with_it)
        assert difference_of(built, proposal).percent == pytest.approx(
            difference_of(improvement.assessment, proposal).percent
        )
        assert bought_sizes(built.design) == bought_sizes(improvement.design)
        assert standing(built) <= standing(proposal)
        if "% less" not in str(improvement.text):
            assert proposal.total.amount < built.total.amount < 1.1 * proposal.total.amount
            assert first_lead(built, proposal) is not None
        else:
            assert built.total.amount < proposal.total.amount


def test_a_cheaper_count_on_unequal_servers_and_a_larger_one_are_named():
    _, best, (cheaper, larger) = proposed(client(160, from_backup=50, vcpus_per_core=5))

    assert len(bought_sizes(best)) == 1 < len(bought_sizes(cheaper.design))
    assert "servers of different sizes" in str(cheaper.text)
    assert counts_of(best)[1] == 1 < counts_of(larger.design)[1]
    assert "leaves fewer VMs down if a server fails after a site is lost" in str(larger.text)


def test_a_cheaper_count_on_servers_above_the_usual_size_is_named(tmp_path):
    """Two nodes must hold 560 vCPUs. At four to a core, that takes more than the usual 64 cores each."""
    source, file = tmp_path / "vms.csv", tmp_path / "plan.geocluster"
    rows = [f"vm{number},8,16,200" for number in range(70)]
    source.write_text("\n".join(["Name,vCPU,Memory GiB,Disk GiB", *rows]), encoding="utf-8")

    result = in_process("import", source, "-o", file, "--nodes", "auto", "--storage", "storage-replica")
    _, _, (cheaper, *_) = proposed(read_project(file, name="plan")[0])

    assert counts_of(cheaper.design) == (2, 2)
    assert bought_sizes(cheaper.design)[0].cores > 64
    assert " ".join(str(cheaper.text).split()) in " ".join(result.stdout.decode().split())


def test_an_improvement_that_the_architect_has_built_is_not_named_again():
    project, best, (*_, larger) = proposed(client(160, from_backup=50))

    _, _, improvements = proposed(with_improvement(project, best, larger))

    assert counts_of(larger.design) not in [counts_of(improvement.design) for improvement in improvements]


@pytest.mark.release
def test_the_terminal_and_the_dialog_give_the_same_advice(tmp_path):
    file = imported(tmp_path, seed=1)
    project = read_project(file, name="plan")[0]

    printed = " ".join(in_process("update", file, "-o", file, "--propose").stdout.decode().split())
    advice = [" ".join(str(line).split()) for line in preview_proposals(project).advice]

    assert advice
    assert all(line in printed for line in advice)
