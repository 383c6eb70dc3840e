"""A risk does not tell one ending of a race for the witness as certain."""

import pytest

from designer.assessment.assess import assess
from designer.assessment.failure_lines import lines_of_tiers
from designer.assessment.risk_texts import consequence
from designer.cli.main import main
from designer.persistence.files import load


@pytest.mark.every_case
def test_vms_that_stay_off_in_one_ending_are_told_with_that_condition(tmp_path):
    # If the primary site wins, the secondary's last writes are lost. If it loses, the VM without a copy stops too.
    path = str(tmp_path / "a.geocluster")
    shape = ["--nodes", "2+2", "--vms", "6", "--spread", "--era", "2025", "--witness", "third"]
    main(["new", path, *shape, "--storage", "s2d-stretch", "--network", "separate-storage"])
    main(["update", path, "-o", path, "--tier", "Test=backup", "--in-tier", "VM-01=Test", "--follow"])
    project = load(path)

    variant = assess(project.designs[0], project)
    (risk,) = (risk for risk in variant.risks if str(risk.cause) == "all links between the sites fail")
    (cut,) = (failure for failure in variant.failure_classes if failure.name == risk.name)
    (line,) = lines_of_tiers(variant.design, cut.worst, ["Test"])

    assert "stays off" not in str(risk.statement)  # it tells of the protected VMs
    assert str(consequence(variant.design, line)) == (
        "The only Test VM stays off until the repair. "
        "This happens only if the wrong site wins the race for the witness."
    )
