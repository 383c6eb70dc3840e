"""The shipped samples are contracts: each opens, is what its builder makes, shows what it says, and is laid out."""

import json
import re
from collections.abc import Iterator
from functools import cache

import pytest

from designer.analysis.run import analyse
from designer.assets.loader import sample_names
from designer.assets.samples import EXAMPLES, LESSONS, SAMPLES, sample
from designer.base.errors import UnknownElement
from designer.comparison.compare import compare
from designer.comparison.proposal.propose import ProposalScope, proposal_command, propose
from designer.costs.bill import costs
from designer.costs.parts import parts_of
from designer.editing.requirements.table import GROWTH
from designer.engine.sequence.timed_form import has_same_events
from designer.engine.standard_scenarios.catalogue import standard_failures, standard_moves
from designer.engine.standard_scenarios.offer import parameters_of
from designer.model.prices import PriceList
from designer.model.requirements import FactOrigin
from designer.model.scenario import MovementKind
from designer.planning.auto_layout import NODE_HEIGHT, NODE_WIDTH
from designer.planning.generate import generate
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.evaluation.verdict import evaluate
from tests.support.refusals import refused_with
from tests.support.sample_projects import all_projects, file_of
from tests.support.shipped import sample_project

NAMES = [sample.name for sample in SAMPLES]
USUAL = {"NE02", "QU15"}
"""Memory sent in clear, and the time to notice a dead node: true of every sample."""
TWO_ROUTES = {
    "existing-cluster",
    "three-variants",
    "active-active",
    "storage-replica",
    "s2d-campus",
    "stretch-or-replicate",
    "rolling-disaster",
    "small-survivor",
}
"""The others have one LAN for everything (QU14)."""

WITHOUT_ARGUMENT = {MovementKind.FAILBACK, MovementKind.PLANNED_FAILOVER}

MACHINE_PATH = re.compile(r"(?<![\w.])(?<!\w/)(?:[~.]{0,2}/\w|[A-Za-z]:[\\/]|\\\\\w|file:)")
"""How a path of one machine starts: at a root, a home, a drive, a server's share."""

EXPECTED: dict[tuple[str, str], set[str]] = {
    ("three-variants", "one-plus-one"): {"CL06"},
    ("three-variants", "two-plus-one"): {"CL05"},
    ("three-variants", "two-plus-two"): set(),
    ("article", "one-plus-one"): {"ST01", "SF02", "CL06"},
    ("article", "two-plus-two"): {"ST01", "SF02"},
    ("article", "two-plus-one"): {"ST01", "SF02", "CL05", "ME02", "ME03"},
    ("active-active", "three-plus-three"): set(),
    ("active-active", "four-plus-two"): {"QU04", "QU05"},
    ("active-active", "two-plus-two"): set(),
    ("stretch-or-replicate", "three-plus-three"): {"SF04"},
    ("stretch-or-replicate", "three-plus-two"): {"HR13", "SF04"},
    ("stretch-or-replicate", "three-plus-zero"): {"BK05", "SF04"},
    ("storage-replica", "two-plus-two"): set(),
    ("existing-cluster", "today"): {"ME01", "ME04", "ST05", "QU02", "CL19", "CL24", "CL26"},
    ("existing-cluster", "improved"): {"CL19"},
    ("s2d-campus", "one-plus-one"): {"QU18", "CL06", "ME11", "ME14", "SD11"},  # 70 vCPUs on 16 cores
    ("s2d-campus", "two-plus-two"): {"QU18"},
    ("quorum", "one-plus-one-share"): {"CL06"},
    ("quorum", "two-plus-one-share"): {"QU03", "QU04", "QU05", "QU11", "CL05"},
    ("quorum", "two-plus-one-adjusted"): {"CL05"},
    ("quorum", "two-plus-two-share"): set(),
    ("rolling-disaster", "two-plus-two"): set(),
    ("lan-cut", "one-plus-one"): {"CL06"},
    ("lan-cut", "two-plus-one"): {"QU04", "QU05", "CL05"},
    ("small-survivor", "static-memory"): {"ME01", "ME04", "CL05"},
    ("small-survivor", "dynamic-memory"): {"ME02", "ME03", "ME11", "CL05"},
}


built = cache(all_projects)


@pytest.mark.every_case
@pytest.mark.parametrize("name", NAMES)
def test_file_is_what_its_builder_makes(name):
    assert sample(name).content == file_of(built()[name])
    assert sample_project(name) == built()[name]


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    ["three-variants", "article", "active-active", "s2d-campus", "quorum", "small-survivor", "stretch-or-replicate"],
)
def test_the_facts_rank_the_recommended_variant_first(name):
    project = sample_project(name)

    assert compare(project.evolve(designs=project.designs[::-1])).recommendation.design == project.recommended


@pytest.mark.parametrize("name", NAMES)
def test_sample_opens_and_says_what_it_shows(name):
    project = sample_project(name)

    assert project.shows == str(sample(name).shows)
    assert project.title == str(sample(name).title)
    assert project.main_design() is not None


@pytest.mark.parametrize("name", NAMES)
def test_sample_states_its_growth_and_is_sized_for_it(name):
    for design in sample_project(name).planned_designs:
        assert GROWTH.origin(design) is FactOrigin.STATED
        assert generate(design) is design


def test_list_of_samples_is_the_folder():
    assert tuple(sorted(NAMES)) == sample_names()


def test_unknown_sample_is_refused_by_name():
    with refused_with("sample-unknown", UnknownElement):
        sample("nothing")


@pytest.mark.parametrize(("name", "design_id"), EXPECTED)
def test_findings_are_those_that_the_sample_is_there_for(name, design_id):
    design = sample_project(name).design(design_id)
    found = analyse(design)

    usual = USUAL if design.is_stretched else {"QU15"}  # no memory crosses a link
    one_lan = set() if name in TWO_ROUTES else {"QU14"}
    assert {finding.rule for finding in found} == EXPECTED[name, design_id] | usual | one_lan


def test_every_design_of_the_samples_is_judged_here():
    assert set(EXPECTED) == {(name, design.id) for name in NAMES for design in sample_project(name).designs}


@pytest.mark.parametrize("name", NAMES)
def test_scenarios_name_targets_that_their_designs_have(name):
    project = sample_project(name)

    for scenario in project.scenarios:
        designs = project.designs if scenario.design is None else (project.design(scenario.design),)
        for design in designs:
            assert all(parse_target(action.target, design) for action in scenario.actions)
            if scenario.movement is not None and scenario.movement.kind not in WITHOUT_ARGUMENT:
                assert (scenario.movement.vm or scenario.movement.lun) in design.by_id
                design.node(scenario.movement.to)


def test_a_saved_scenario_repeats_one_that_simulate_offers_only_to_keep_a_released_id():
    repeats = set()
    for project in map(sample_project, NAMES):
        for saved in project.scenarios:
            design, wanted = project.design(saved.design or project.recommended), parameters_of(saved)
            offers = (*standard_moves(design, wanted), *standard_failures(design, wanted))
            if any(has_same_events(offer.scenario, saved) for offer in offers):
                repeats.add(saved.id)

    assert repeats == {"lateral-migration", "all-at-once", "rack-loss", "link-cut"}


@pytest.mark.parametrize("name", NAMES)
def test_every_symbol_has_a_place_and_nodes_do_not_overlap(name):
    for design in sample_project(name).designs:
        places = {place.element: place for place in design.layout.places}
        assert {one.id for one in (*design.sites, *design.nodes, *design.arrays)} <= set(places)
        boxes = [(places[node.id].x, places[node.id].y) for node in design.nodes]
        apart = [
            abs(ax - bx) >= NODE_WIDTH or abs(ay - by) >= NODE_HEIGHT
            for index, (ax, ay) in enumerate(boxes)
            for bx, by in boxes[:index]
        ]
        assert all(apart)


@pytest.mark.every_case
def test_three_variants_opens_on_two_plus_one_with_nothing_to_mend_and_nothing_typed():
    project = sample_project("three-variants")

    assert [design.id for design in project.designs] == ["one-plus-one", "two-plus-one", "two-plus-two"]
    assert project.main_design().id == "two-plus-one"
    assert project.prices == PriceList()
    for design in project.designs:
        assert {node.os for node in design.nodes} == {"2025"}
        assert [finding.rule for finding in analyse(design) if finding.severity != "info" and not finding.waived] == []
        assert [element.id for element in design.elements() if getattr(element, "set_values", ())] == []


@pytest.mark.slow
def test_propose_adds_no_stretched_variant_to_three_variants():
    project = sample_project("three-variants")

    proposed = proposal_command(propose(project, ProposalScope())).apply(project)

    assert tuple(design for design in proposed.designs if design.is_stretched) == project.designs


def test_article_keeps_its_products_names_and_ids():
    project = sample_project("article")
    design = project.main_design()

    assert [design.id for design in project.designs] == ["one-plus-one", "two-plus-two", "two-plus-one"]
    assert design.id == "two-plus-one"
    assert {array.model for array in design.arrays} == {"CX4-240"}
    assert (design.cluster.enabler.product, design.cluster.enabler.version) == ("srdf-ce", "3.1")
    assert {node.os for node in design.nodes} == {"2008r2sp1"}
    assert design.witness is None
    assert design.cluster.quorum.mode == "node-majority"
    assert all(vm.memory.is_dynamic for vm in design.vms)
    assert [vm.id for vm in design.vms] == [f"vm-{number:02d}" for number in range(1, 7)]
    assert [vm.node for vm in design.vms] == ["p1", "p2"] * 3
    assert [(node.id, node.memory_mib // 1024) for node in design.nodes] == [("p1", 96), ("p2", 96), ("s1", 64)]


def test_article_leaves_no_error_or_warning_of_its_choice_open():
    found = [finding for finding in analyse(sample_project("article").main_design()) if finding.severity != "info"]

    assert [finding.rule for finding in found if not finding.waived] == []
    assert any("forces quorum on S1" in str(finding.message) for finding in found if finding.waived)


@pytest.mark.every_case
@pytest.mark.parametrize("name", [example.name for example in EXAMPLES])
def test_no_example_has_an_open_error_outside_today(name):
    for design in sample_project(name).planned_designs:
        assert [finding.rule for finding in analyse(design) if finding.is_open_error] == []


TAUGHT = {
    "quorum": {"QU03", "QU04", "QU11", "QU14"},  # the votes, and the race that one link allows
    "lan-cut": {"QU14", "QU04"},  # one link, and the manual failover of 2+1
    "rolling-disaster": set(),
    "small-survivor": {"ME01", "ME02", "ME04", "ME11"},  # too little memory
    "storage-replica": set(),
    "s2d-campus": {"ME11", "ME14"},  # the memory and cores of 1+1
}
"""The errors and warnings that each lesson's texts speak of."""


@pytest.mark.parametrize("name", [lesson.name for lesson in LESSONS])
def test_a_lesson_leaves_open_only_what_it_teaches_and_accepts_only_a_single_server(name):
    found = [finding for design in sample_project(name).designs for finding in analyse(design)]

    assert {finding.rule for finding in found if finding.severity != "info" and not finding.waived} == TAUGHT[name]
    assert {finding.rule for finding in found if finding.waived} <= {"CL05", "CL06"}


def test_every_part_of_the_large_sample_has_an_example_price():
    project = sample_project("active-active")

    for design in project.designs:
        *priced, services = (item.part for item in costs(design, project.prices).parts)

        assert priced == list(parts_of(design))
        assert str(services.title) == "Installation services"
        assert "example prices" in str(costs(design, project.prices).text)


def test_article_fills_every_register_and_the_control_block():
    project = sample_project("article")

    assert len({entry.kind for entry in project.registers}) == 5
    assert all((project.document.title, project.document.summary, project.document.revisions))


def test_adjusted_quorum_differs_from_the_plain_one_by_one_vote():
    project = sample_project("quorum")
    plain, adjusted = (project.design(f"two-plus-one-{kind}") for kind in ("share", "adjusted"))

    assert [node.votes for node in plain.nodes] == [1, 1, 1]
    assert [node.votes for node in adjusted.nodes] == [1, 0, 1]
    assert plain.witness == adjusted.witness
    assert plain.witness.site == "site-w"


def test_small_survivor_designs_differ_in_memory_only():
    static, dynamic = sample_project("small-survivor").designs

    assert static.nodes == dynamic.nodes
    assert {vm.memory.is_dynamic for vm in static.vms} == {False}
    assert {vm.memory.is_dynamic for vm in dynamic.vms} == {True}


@pytest.mark.parametrize("name", NAMES)
def test_file_names_no_machine_and_no_person_of_its_making(name):
    texts = list(_texts(json.loads(sample(name).content)))

    assert len(texts) > 100
    assert [text for text in texts if MACHINE_PATH.search(text)] == []


def _texts(value: object) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict):
        for one in (*value, *value.values()):
            yield from _texts(one)
    elif isinstance(value, list):
        for one in value:
            yield from _texts(one)


@pytest.mark.parametrize(
    ("text", "is_path"),
    [
        ("/home/anna/cluster", True),
        ("saved in /srv", True),
        ("from “/tmp/x”", True),
        ("C:\\Users\\anna", True),
        ("d:/data", True),
        ("\\\\server\\share", True),
        ("file:///tmp/x", True),
        ("~/cluster", True),
        ("geocluster/project/1", False),
        ("LAN / replication", False),
        ("1/2 of all VMs: no", False),
    ],
)
def test_path_of_a_machine_is_known_by_its_start(text, is_path):
    assert bool(MACHINE_PATH.search(text)) is is_path


REPLICATION_THEN_SITE = "link:link-replication>site:site-p"
SHOWN = [
    # No variant of the article fails over by itself: the pair is fine, the votes are not.
    ("article", "one-plus-one", "site:site-p", "QT"),
    ("article", "two-plus-two", "site:site-p", "QT"),
    ("article", "two-plus-one", "site:site-p", "QT"),
    # In 1+1 the VMs of a failed server restart at the other site; with a neighbour they stay inside the site.
    ("article", "one-plus-one", "node:p1", "X"),
    ("article", "two-plus-two", "node:p1", "L"),
    ("article", "two-plus-one", "node:p1", "L"),
    ("article", "two-plus-one", "link:link-lan", "N"),
    ("three-variants", "one-plus-one", "node:p1", "T"),  # Storage Replica needs a node to reach an array
    ("three-variants", "two-plus-one", "node:p1", "L"),
    ("three-variants", "two-plus-one", "site:site-p", "T"),
    ("active-active", "three-plus-three", "array:array-p", "N"),
    ("storage-replica", "two-plus-two", "site:site-p", "T"),
    ("quorum", "one-plus-one-share", "site:site-p", "T"),
    ("quorum", "two-plus-one-share", "site:site-p", "QT"),
    ("quorum", "two-plus-one-adjusted", "site:site-p", "T"),
    ("quorum", "two-plus-two-share", "site:site-p", "T"),
    ("quorum", "two-plus-one-adjusted", "link:link-lan", "R"),
    ("rolling-disaster", "two-plus-two", REPLICATION_THEN_SITE, "M-T"),
    ("rolling-disaster", "two-plus-two", "site:site-p", "T"),
    ("lan-cut", "one-plus-one", "link:link-lan", "R"),
    ("lan-cut", "two-plus-one", "link:link-lan", "N"),
]


@pytest.mark.parametrize(("name", "design_id", "event", "outcome"), SHOWN)
def test_sample_shows_the_failure_it_is_there_for(name, design_id, event, outcome):
    design = sample_project(name).design(design_id)

    assert evaluate(design, parse_target(event, design)).outcome == outcome


def test_rolling_disaster_loses_what_was_written_since_the_suspend():
    design = sample_project("rolling-disaster").main_design()

    assert evaluate(design, parse_target(REPLICATION_THEN_SITE, design)).data_loss == "since-suspend"


@pytest.mark.parametrize(("design_id", "left_out"), [("static-memory", ("vm-04", "vm-05")), ("dynamic-memory", ())])
def test_small_survivor_starts_all_machines_with_dynamic_memory_only(design_id, left_out):
    design = sample_project("small-survivor").design(design_id)

    assert evaluate(design, parse_target("nodes:site-p", design)).not_started == left_out
