"""Who set a value is stored, and generating never guesses it."""

from pathlib import Path

import pytest

from designer.costs.parts import parts_of
from designer.editing.commands.automatic import MakeAutomatic
from designer.editing.commands.elements import AddElement
from designer.editing.commands.properties import SetProperty
from designer.editing.commands.reshape import AddVariant
from designer.editing.requirements.commands import SetFact
from designer.editing.revision.regenerate import Regenerate
from designer.editing.support.new_elements import ElementKind
from designer.model.project import Project
from designer.model.set_values import generated_elements, kinds_of, value_of, with_automatic
from designer.model.value_kind import ValueKind
from designer.persistence.files import load
from designer.persistence.migrations import completion
from designer.planning.generate import generate
from designer.planning.reshape import Shape
from designer.planning.sizing.nodes import size_of
from designer.planning.variants import variant_of
from tests.support.client_facts import unnamed
from tests.support.commands import in_process
from tests.support.designs import changed
from tests.support.edits import edited
from tests.support.old_files import migrated

GIB = 1024
D = "two-plus-two"
TODAY = "--storage", "activecluster", "--mix", "general", "--era", "2022"
OLD_FILES = [Path(__file__).parents[2] / "golden" / "files" / f"v{schema:03d}.geocluster" for schema in range(1, 11)]


def made(folder, *options):
    in_process("new", folder / "a.geocluster", *TODAY, *options)
    return load(folder / "a.geocluster")


def memory_gib(design):
    return [node.memory_mib // GIB for node in design.nodes]


def numbers(project):
    return [
        value_of(element, kind)
        for design in project.designs
        for element in generated_elements(design)
        for kind in kinds_of(element)
    ]


@pytest.fixture(scope="module")
def hundred(tmp_path_factory):
    """60 × 4 + 30 × 16 + 10 × 32 = 1,040 GiB on a 2+2. Two nodes with 10 % free need 578 GiB each, so they have 768."""
    return made(tmp_path_factory.mktemp("new"), "--nodes", "2+2", "--vms", "100", "--spread")


@pytest.mark.every_case
@pytest.mark.parametrize("resizes_first", [True, False])
def test_a_new_variant_has_the_same_nodes_before_and_after_resize(hundred, resizes_first):
    steps = [Regenerate((D,)), AddVariant(D, 4, 4)]

    project = edited(hundred, SetFact(D, "growth", 40), *(steps if resizes_first else reversed(steps)))

    # 1,040 × 1.4 ÷ 4 ÷ 0.9 = 404 GiB, and 320 vCPUs × 1.4 ÷ 4 ÷ 4 = 28 cores.
    assert {(node.memory_mib // GIB, size_of(node).cores) for node in project.designs[1].nodes} == {(512, 32)}


@pytest.mark.every_case
def test_a_sweep_sizes_a_design_that_is_out_of_date(tmp_path):
    project = made(tmp_path, "--nodes", "1+1", "--vms", "50")
    (design,) = edited(project, SetFact("one-plus-one", "growth", 40)).designs

    licences = [part.count for part in parts_of(variant_of(design, Shape(2, 2))) if "core-pack" in part.kind]

    assert licences == [4 * 64 // 2]  # 160 vCPUs × 1.4 ÷ 4 = 56 cores on a failed node's neighbour, in packs of two


@pytest.mark.every_case
def test_a_typed_size_stays_until_it_is_made_automatic(hundred):
    """P1 alone must hold its site: under 768 × 0.9 of 2,080 GiB. The other site needs over 1,389 ÷ 0.9 = 1,543 GiB."""
    typed = edited(hundred, SetProperty(D, "p1", "memory_mib", 768 * GIB), SetFact(D, "growth", 100), Regenerate((D,)))
    assert (memory_gib(typed.designs[0])[0], memory_gib(typed.designs[0])[2:]) == (768, [2048, 2048])

    automatic = edited(typed, MakeAutomatic(D, (("p1", ValueKind.MEMORY),)), Regenerate((D,)))
    assert memory_gib(automatic.designs[0]) == [1536] * 4


@pytest.mark.every_case
@pytest.mark.parametrize(("typed", "is_set"), [(("p2",), False), (("p1", "p2"), True)])
@pytest.mark.parametrize(
    "command", [AddVariant(D, 3, 3), AddElement(D, ElementKind.NODE, inside="site-p", wired=True)], ids=type
)
def test_a_further_node_takes_a_size_that_is_set_for_its_whole_site(hundred, command, typed, is_set):
    project = edited(hundred, *(SetProperty(D, key, "memory_mib", 2048 * GIB) for key in typed), command)

    assert (generate(project.designs[-1]).node("p3").memory_mib == 2048 * GIB) is is_set


@pytest.mark.every_case
def test_update_resize_makes_every_size_automatic_but_no_vote_or_latency(tmp_path):
    options = "--node-memory-mib", "65536", "--link-mbit", "300", "--rtt-ms", "3", "--no-vote", "p2"
    made(tmp_path, "--nodes", "2+2", "--vms", "10", *options)

    in_process("update", tmp_path / "a.geocluster", "-o", tmp_path / "a.geocluster", "--resize")

    (design,) = load(tmp_path / "a.geocluster").designs
    still_set = {kind for element in generated_elements(design) for kind in element.set_values}
    assert still_set == {ValueKind.VOTE, ValueKind.LATENCY}
    assert (memory_gib(design), design.node("p2").votes, design.network_links[0].rtt_us) == ([256] * 4, 0, 3000)


@pytest.mark.every_case
def test_in_an_old_file_a_value_counts_as_set_unless_it_is_the_generated_one(hundred):
    old = changed(hundred.designs[0], "nodes", "s2", memory_mib=1024 * GIB)

    known = migrated(Project(designs=(old,)), records_set_values=False).designs[0]

    assert {it.id: it.set_values for it in generated_elements(known) if it.set_values} == {"s2": (ValueKind.MEMORY,)}


@pytest.mark.every_case
def test_its_other_values_follow_an_edit(hundred):
    old = migrated(Project(designs=hundred.designs[:1]), records_set_values=False)

    assert memory_gib(edited(old, SetFact(D, "growth", 100), Regenerate((D,))).designs[0]) == [1536] * 4


@pytest.mark.parametrize("path", OLD_FILES, ids=lambda path: path.name)
def test_deciding_changes_no_size(path, monkeypatch):
    decided = load(path)

    monkeypatch.setattr(completion, "with_decided_set_values", lambda project, _undecided: project)

    assert numbers(decided) == numbers(load(path))


@pytest.mark.parametrize("name", ["stretched", "replica", "single"])
def test_setting_a_size_to_its_automatic_value_changes_no_other(name):
    design = generate(unnamed().design(name))
    typed = SetProperty(name, "p1", "memory_mib", design.node("p1").memory_mib)

    project = edited(Project(designs=(design,)), typed, Regenerate((name,)))

    assert numbers(project) == numbers(Project(designs=(design,)))


@pytest.mark.every_case
def test_a_node_that_is_set_small_among_automatic_ones_gets_only_the_vms_that_fit(tmp_path):
    """An equal share would be ten VMs of 16 GiB; 128 GiB hold seven beside the host's own memory."""
    options = "--nodes", "2+2", "--storage", "activecluster", "--spread", "--vms", "40", "--vm-memory-mib", "16384"
    in_process("new", tmp_path / "a.geocluster", *options)
    design = with_automatic(load(tmp_path / "a.geocluster").design(D))

    design = generate(changed(design, "nodes", "p1", memory_mib=128 * GIB, set_values=(ValueKind.MEMORY,)))

    assert design.node("p1").memory_mib == 128 * GIB
    assert 1 <= len(design.vms_on("p1")) <= 7
