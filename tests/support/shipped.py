"""The shipped samples and their results, computed once for all tests."""

from functools import cache

from designer.assets.loader import sample_bytes, sample_names
from designer.base.texts import ENGLISH
from designer.comparison.compare import Comparison, compare
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.design import Design
from designer.model.layout import Layout
from designer.model.policy import QuorumMode
from designer.model.project import Project
from designer.persistence.codec import decode
from designer.report.evidence import Evidence
from tests.support.designs import with_settings
from tests.support.documents import gather

_MANY_VMS = 100


@cache
def sample_project(name: str) -> Project:
    return decode(sample_bytes(name), name)


@cache
def article_with_open_error() -> Project:
    """Return the article's project before the architect accepted that SRDF/CE does not support its arrays (ST01)."""
    project = sample_project("article")
    for design in project.designs:
        waivers = tuple(waiver for waiver in design.waivers if waiver.rule != "ST01")
        project = project.with_design(design.evolve(waivers=waivers))
    return project


def with_node_majority(design: Design) -> Design:
    """Give every node of a lesson's variant a vote, and take away the witness with its site, and the second link."""
    design = design.evolve(
        sites=design.sites[:2],
        nodes=tuple(node.evolve(votes=1) for node in design.nodes),
        network_links=design.network_links[:1],
        witness=None,
        witness_paths=(),
        layout=Layout(),
    )
    return with_settings(design, "quorum", mode=QuorumMode.NODE_MAJORITY)


@cache
def compared(name: str) -> Comparison:
    return compare(sample_project(name))


@cache
def gathered(name: str) -> Evidence:
    return gather(sample_project(name), ENGLISH, BundledRuler())


def sample_designs() -> dict[str, Design]:
    """Return the designs by sample name and id; of the variants with many VMs, only the recommended one.

    The smallest come first, because the quick run takes the first case of a sweep.
    """
    projects = {name: sample_project(name) for name in sample_names()}
    designs = {
        f"{name}-{design.id}": design
        for name, project in projects.items()
        for design in project.designs
        if len(design.vms) < _MANY_VMS or design.id == project.recommended
    }
    return dict(sorted(designs.items(), key=lambda item: len(item[1].vms)))
