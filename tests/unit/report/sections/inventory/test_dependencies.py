"""The document prints one dependency tree for each class of groups."""

import pytest

from designer.base.texts import ENGLISH
from designer.model.workload import WorkloadKind
from designer.planning.blueprint import Blueprint, build
from designer.report.chapter import Chapter
from designer.report.content import Figure, Section, Table, walk
from designer.report.evidence import Evidence
from designer.report.profile import Profile
from tests.support.designs import changed
from tests.support.documents import assemble
from tests.support.evidence import evidence_of


@pytest.fixture(scope="module")
def evidence() -> Evidence:
    return evidence_of(changed(build(Blueprint(1, 1, vms=7)), "vms", "vm-01", kind=WorkloadKind.FILE_SERVER))


@pytest.mark.slow
@pytest.mark.parametrize(("profile", "tables"), [(Profile.HLD, 0), (Profile.LLD, 1), (Profile.AS_BUILT, 1)])
def test_equal_groups_share_a_figure(evidence, profile, tables):
    document = assemble(evidence, profile, "", also=(Chapter.QUORUM,))
    sections = (block for block in walk(document.blocks) if isinstance(block, Section))
    (section,) = (found for found in sections if ENGLISH.render(found.title) == "Resource dependencies")

    machines, files = (block for block in section.blocks if isinstance(block, Figure))

    assert ENGLISH.render(machines.caption).endswith("VM-03 and 4 more")
    assert "depends on [Network Name] and [Physical Disk]" in ENGLISH.render(files.alt)
    assert sum(isinstance(block, Table) for block in section.blocks) == tables
