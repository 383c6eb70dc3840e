"""Remove or alter one element of a sound design: the rules know at least what the evaluator and the engine know."""

from collections.abc import Iterator
from contextlib import suppress
from enum import Enum
from itertools import islice
from random import Random

import pytest

from designer.analysis.run import analyse
from designer.base.errors import EditRefused, SimulationRefused
from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.properties import SetProperty
from designer.engine.kernel.compile import compile_design
from designer.infrastructure.storage.access import reaches_witness
from designer.infrastructure.topology.down import Down
from designer.model.design import Design
from designer.model.node import Node
from designer.model.project import Project
from designer.model.storage.catalogue import OFFERED
from designer.model.workload import StartPriority
from designer.resilience.cluster.fault_syntax import failing
from designer.resilience.cluster.votes import initial_quorum, reachable_witness_vote
from designer.resilience.evaluation.verdict import evaluate
from tests.support.product_designs import design_on

SEED, ALTERATIONS = 2026, 40
RECOVERED = {"N", "L", "X", "T", "T!"}
ABOUT_OUTAGES = {
    *("SF01", "SF02", "SF03", "QU01", "QU02", "QU03", "QU04", "QU20", "ME01", "CL07", "CL08", "CL10"),
    *("ST05", "ST12", "ST17", "ST19", "ST29", "ST33", "ST34", "ST40"),
    *("QU22", "CL48", "CL49", "ST61"),  # what is broken right now
}
"""Rules that say why VMs stay down or lose data. Any other warning would satisfy the property by chance."""


def other_values(design: Design, name: str, value: object) -> list[object]:
    if isinstance(value, bool):
        return [not value]
    if isinstance(value, Enum):
        return [member for member in type(value) if member is not value]
    if isinstance(value, int):
        return [0, 1, value // 8]
    if name.endswith("owners"):
        return [(node.id,) for node in design.nodes]
    if name == "site":
        return [site.id for site in design.sites]
    return [()] if isinstance(value, tuple) and value else []


def changed_designs(design: Design) -> Iterator[tuple[object, Design]]:
    """Yield the design without each element, and with a seeded sample of fields altered."""
    project = Project(designs=(design,))
    removals = [RemoveElements(design.id, (element.id,)) for element in design.elements()]
    alterations = [
        SetProperty(design.id, element.id, name, other)
        for element in design.elements()
        for name in type(element).model_fields
        for other in other_values(design, name, getattr(element, name))
    ]
    for command in (*removals, *Random(SEED).sample(alterations, min(ALTERATIONS, len(alterations)))):
        with suppress(EditRefused):
            yield command, command.apply(project).designs[0]


def check(design: Design, change: object) -> None:
    findings = analyse(design)
    errors = {finding.rule for finding in findings if finding.severity == "error"}
    warnings = {finding.rule for finding in findings if finding.severity != "info"}
    try:
        compile_design(design)
    except SimulationRefused:
        assert errors & {"QU11", "QU21"}, change
    if not any(reaches_witness(design, Down(), node) for node in design.nodes) and design.nodes:
        assert not reachable_witness_vote(design), change
        assert initial_quorum(design).gathered <= sum(node.votes for node in design.nodes), change
    for element in design.elements():
        if element in design.vms or not (instant := failing((element,))):
            continue
        verdict = evaluate(design, (instant,))
        vms = [vm for _, end in verdict.branches or (("", verdict),) for vm in end.vms if not vm.never_ran]
        # A VM that is set to No auto start stays off because its owner wants that.
        restarting = [vm for vm in vms if design.vm(vm.vm).priority is not StartPriority.NONE]
        is_down = any(not vm.started or vm.outcome not in RECOVERED for vm in restarting)
        if is_down and isinstance(element, Node):
            assert errors & ABOUT_OUTAGES, (change, element.id)
        if is_down or any(vm.data_loss != "none" for vm in vms):
            assert warnings & ABOUT_OUTAGES, (change, element.id)


@pytest.mark.every_case
def test_no_false_all_clear_after_a_sample_of_changes():
    for change, design in islice(changed_designs(design_on(OFFERED[0], nodes=1)), None, None, 6):
        check(design, change)


@pytest.mark.release
@pytest.mark.parametrize("nodes", [1, 2])
@pytest.mark.parametrize("product", OFFERED, ids=lambda product: product.id)
def test_no_false_all_clear_after_one_change(product, nodes):
    for change, design in changed_designs(design_on(product, nodes=nodes)):
        check(design, change)
