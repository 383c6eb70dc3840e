"""Rules are asked anew only where what they read has changed: so they must say what they read."""

from collections.abc import Callable, Iterator

import pytest
from hypothesis import given
from hypothesis import strategies as st

from designer.analysis.finding import Finding
from designer.analysis.joined_findings import is_of_whole_design, joined_findings
from designer.analysis.rule import FIGURES, Rule
from designer.analysis.run import RULES, analyse
from designer.base.frozen import Frozen
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design
from designer.model.workload import MemoryKind, VmMemory
from tests.support.designs import changed, never_seen
from tests.support.otherwise import otherwise
from tests.support.shipped import sample_designs
from tests.support.unstretched import replicated, single_site
from tests.unit.analysis.rules.test_every_rule import CASES

pytestmark = pytest.mark.usefixtures("no_results_of_equals")

SHIPPED = (*sample_designs().values(), replicated(vms=4), single_site(vms=4))


def cases(rule: Rule) -> Iterator[Design]:
    """Designs of which nothing is remembered: one that breaks the rule, one that just does not, and all that ship."""
    for design in (*(make() for make in CASES[rule.id]), *SHIPPED):
        yield from map(never_seen, (design,) if is_of_whole_design(rule) else each_cluster(design))


@pytest.fixture
def read(monkeypatch: pytest.MonkeyPatch) -> set[str]:
    """The names of all fields of elements that are read while the test runs."""
    names: set[str] = set()
    get: Callable[[Frozen, str], object] = Frozen.__getattribute__

    def noting(element: Frozen, name: str) -> object:
        names.add(name)
        return get(element, name)

    monkeypatch.setattr(Frozen, "__getattribute__", noting)
    return names


@pytest.mark.sweep(every=77)
@pytest.mark.parametrize("rule", RULES, ids=lambda rule: rule.id)
def test_a_rule_heeds_every_figure_that_it_reads(rule, read):
    for design in cases(rule):
        read.clear()
        list(rule.findings(design))

        assert read & FIGURES <= rule.heeds


@pytest.mark.every_case
def test_rules_that_judge_by_make_read_neither_figures_nor_names():
    assert not [rule.id for rule in RULES if rule.by_make and (rule.heeds or rule.judges_names)]


@pytest.mark.slow
def test_names_break_no_rule_but_those_that_judge_them():
    for rule in RULES:
        for make in CASES[rule.id]:
            design = make()
            renamed = otherwise(design, "name")
            same = [found.subjects for found in rule.findings(design)] == [
                found.subjects for found in rule.findings(renamed)
            ]
            assert same or rule.judges_names, rule.id


def asked_one_by_one(design: Design) -> tuple[Finding, ...]:
    def asked(checked: Design, *, of_whole: bool = False) -> Iterator[Finding]:
        rules = (rule for rule in RULES if is_of_whole_design(rule) is of_whole)
        return (finding for rule in rules for finding in rule.findings(checked))

    found = (*(joined_findings(design, asked) if design.replica else asked(design)), *asked(design, of_whole=True))
    return tuple(sorted(found, key=lambda finding: (finding.severity.rank, finding.rule, finding.subjects)))


@pytest.mark.slow
@given(data=st.data())
def test_after_any_edits_the_findings_are_those_of_all_rules(data):
    design = data.draw(st.sampled_from(SHIPPED)).evolve(waivers=())
    for _ in range(4):
        node, vm = data.draw(st.sampled_from(design.nodes)), data.draw(st.sampled_from(design.vms))
        memory = VmMemory(kind=MemoryKind.DYNAMIC, startup_mib=data.draw(st.sampled_from((1024, 65_536))))
        edits = {
            "name": ("nodes", node.id, {"name": data.draw(st.sampled_from(("A", "B")))}),
            "vote": ("nodes", node.id, {"votes": data.draw(st.integers(0, 1))}),
            "processors": ("nodes", node.id, {"sockets": data.draw(st.integers(1, 4))}),
            "memory": ("vms", vm.id, {"memory": memory}),
            "writes": ("vms", vm.id, {"dirty_mib_s": data.draw(st.sampled_from((1.0, 900.0)))}),
            "machine": ("vms", vm.id, {"name": data.draw(st.sampled_from(("A", "B")))}),
        }
        collection, element, changes = edits[data.draw(st.sampled_from(sorted(edits)))]
        design = changed(design, collection, element, **changes)

        assert analyse(design) == asked_one_by_one(never_seen(design))
