"""A risk does not state one ending of a race for the witness as certain."""

import pytest

from designer.assessment.assess import assess
from designer.assessment.failure_lines import lines_of_tiers
from designer.assessment.risk_texts import consequence
from designer.cli.main import main
from designer.persistence.files import load


@pytest.mark.every_case
def test_vms_that_stay_off_in_one_ending_are_described_with_that_condition(tmp_path):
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

    assert "stays off" not in str(risk.statement)  # it is about the protected VMs
    assert str(consequence(variant.design, line)) == (
        "The only Test VM stays off until the repair. "
        "Whether this happens depends on which site claims the witness's vote first."
    )


def split_tiers(tmp_path):
    """Six VMs spread over a stretched pool: Gold at one site, Silver at the other, and Test without a second copy."""
    path = str(tmp_path / "a.geocluster")
    shape = ["--nodes", "2+2", "--vms", "6", "--spread", "--era", "2025", "--witness", "third"]
    main(["new", path, *shape, "--storage", "s2d-stretch", "--network", "separate-storage"])
    design = load(path).designs[0]
    first, second = ([vm for vm in design.vms if design.node(vm.node).site == site] for site in ("site-p", "site-s"))
    members = {"Test": first[:1], "Gold": first[1:], "Silver": second}
    tiers = ["--tier", "Gold=15min,0", "--tier", "Silver=15min,0", "--tier", "Test=backup"]
    assigned = [part for name, vms in members.items() for vm in vms for part in ("--in-tier", f"{vm.name}={name}")]
    main(["update", path, "-o", path, *tiers, *assigned, "--follow"])
    project = load(path)
    variant = assess(project.designs[0], project)
    (risk,) = (risk for risk in variant.risks if risk.key == "all-links")
    return risk, members


@pytest.mark.every_case
def test_the_vms_of_two_endings_are_not_added_up(tmp_path):
    risk, members = split_tiers(tmp_path)

    # Only the site that loses the race stops its VMs.
    most_of_one_site = max(len(members["Gold"]), len(members["Silver"]))
    assert risk.effect.of_tiers(("Gold", "Silver")).stopped_count == most_of_one_site


@pytest.mark.every_case
def test_a_tier_that_relies_on_backup_does_not_make_a_risk_an_outage(tmp_path):
    risk, _ = split_tiers(tmp_path)

    assert risk.effect.of_tier("Test").left_off
    assert risk.recovery.is_automatic
