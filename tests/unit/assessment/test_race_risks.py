"""A risk does not tell one ending of a race for the witness as certain."""

from designer.assessment.assess import assess
from designer.assets.translations import translator
from designer.cli.main import main
from designer.persistence.files import load


def test_vms_that_stay_off_in_one_ending_are_told_with_that_condition(tmp_path):
    # If the primary site wins, the secondary's last writes are lost. If it loses, the VM without a copy stops too.
    path = str(tmp_path / "a.geocluster")
    shape = ["--nodes", "2+2", "--vms", "6", "--spread", "--era", "2025", "--witness", "third"]
    main(["new", path, *shape, "--storage", "s2d-stretch", "--network", "separate-storage"])
    main(["update", path, "-o", path, "--tier", "Test=backup", "--in-tier", "VM-01=Test", "--follow"])
    project = load(path)

    risks = assess(project.designs[0], project).risks
    texts = {translator("en").render(risk.cause): translator("en").render(risk.consequence) for risk in risks}
    told = texts["all links between the sites fail"].replace("\u00a0", " ")

    assert told.startswith("1 VM that relies on backup stays off. That is the worse case; the result depends on which")
