"""From an inventory with tiers to the director's page, with four proposed variants, backup and the budget."""

import shutil
import zipfile

import pytest

from designer.cli.main import main
from designer.persistence.files import load, save
from tests.support.plain_texts import pdf_pages

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def proposed(tmp_path_factory):
    folder = tmp_path_factory.mktemp("summary")
    inventory = folder / "vms.csv"
    rows = [f"{tier}{number},4,32,400,{tier}" for tier in ("Gold", "Silver", "Test") for number in (1, 2)]
    inventory.write_text("\n".join(["Name,vCPU,RAM (GiB),Disk (GiB),Tier", *rows]), encoding="utf-8")
    project = str(folder / "a.geocluster")
    tiers = ["--tier", "Gold=900,0", "--tier", "Silver=14400,900", "--tier", "Test=backup"]
    main(["import", str(inventory), "-o", project, "--nodes", "auto", "--storage", "any", "--era", "2025"])
    main(["update", project, "-o", project, *tiers, "--backup", "days=30", "--propose"])
    return project


def pages_with_budget(project, output, language):
    assert main(["report", project, "-o", str(output), "--budget", "--language", language]) == 0
    return [" ".join(page.split()) for page in pdf_pages(output)]


def test_a_full_summary_fits_one_page_in_czech(proposed, tmp_path):
    pages = pages_with_budget(proposed, tmp_path / "hld.pdf", "cs")

    for expected in ("1 Shrnutí", "orientační rozpočet", "Ransomware", "Požadované rozhodnutí"):
        assert expected in pages[2]
    assert "vzdálenost mezi lokalitami" in pages[2]  # the questions are asked in their short form
    assert "Kam jdou peníze" in " ".join(pages[3:])


def test_the_summary_of_a_changed_recommendation_that_misses_a_target_fits_one_page(proposed, tmp_path):
    project = shutil.copy(proposed, str(tmp_path / "b.geocluster"))
    main(["export", project, "-o", str(tmp_path / "issued"), "--issue", "1.0"])
    eased = ["--tier", "Gold=7200,900", "--tier", "Silver=28800,3600"]
    main(["update", project, "-o", project, *eased, "--max-link-mbit", "20", "--follow"])

    kept = pages_with_budget(project, tmp_path / "kept.pdf", "en")
    eased_project = load(project)
    replica = next(design for design in eased_project.designs if design.replica)
    save(eased_project.evolve(recommended=replica.id), project)
    summary = pages_with_budget(project, tmp_path / "hld.pdf", "en")[2]

    for expected in ("We recommend", "2+1 Storage Replica", "Open points", "Decision requested"):  # issuing starred it
        assert expected in kept[2]
    for expected in ("1 Summary", "The recommendation has changed", "Decision requested", "Open points"):
        assert expected in summary


def test_export_adds_the_slides_with_the_budget_and_leaves_the_project_alone(tmp_path):
    project = tmp_path / "a.geocluster"
    main(["new", str(project), "--nodes", "1+0", "--era", "2025", "--vms", "1"])
    stored = project.read_bytes()

    assert main(["export", str(project), "-o", str(tmp_path / "out"), "--slides", "--budget"]) == 0

    assert len(list((tmp_path / "out").iterdir())) == 9
    with zipfile.ZipFile(tmp_path / "out" / "slides.pptx") as slides:
        assert any(b"The indicative budget is" in slides.read(name) for name in slides.namelist())
    assert project.read_bytes() == stored
