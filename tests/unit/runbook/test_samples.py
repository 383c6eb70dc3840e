"""Every design that ships has a runbook in the words of its Windows, as a checklist and as a script."""

import pytest

from designer.assets.translations import translator
from designer.model.design import Design
from designer.model.tiers import is_from_backup
from designer.runbook.assemble import assemble
from designer.runbook.writers.markdown import markdown
from designer.runbook.writers.script import script
from tests.support.powershell import code_of
from tests.support.shipped import sample_designs

DESIGNS = [pytest.param(design, id=name) for name, design in sample_designs().items()]
STRETCHED = (
    "Build Move Loss LossSecondary Cut Quorum Storage Return MoveSecondary ReturnSecondary Maintain Shutdown ColdStart"
)
ONE_SITE = "Build Maintain Node Quorum Storage"
TWO_CLUSTERS = (
    "Build BuildStandby BuildReplication Health Test Move Loss Partial Protect "
    "Return Cut Resync Maintain Node Quorum Storage"
)


@pytest.mark.slow
@pytest.mark.parametrize("design", DESIGNS)
def test_a_sample_has_a_runbook(design: Design) -> None:
    runbook = assemble(design)

    expected = TWO_CLUSTERS if design.replica else ONE_SITE if design.is_single_site else STRETCHED
    if design.cluster.requirements.backup or any(is_from_backup(design, vm) for vm in design.vms):
        expected = expected.replace("Maintain", "Restore Maintain") if expected == STRETCHED else f"{expected} Restore"
    if design.is_in_service:
        expected = expected.removeprefix("Build ")
    assert " ".join(procedure.word for procedure in runbook.procedures) == expected
    text, code = markdown(runbook, translator("cs")), code_of(script(runbook, translator("cs")))
    assert all(node.name in text for node in design.nodes)
    assert all(code.count(opened) == code.count(closed) for opened, closed in ("()", "{}"))
