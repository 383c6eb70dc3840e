"""From an inventory with tiers to the director's page, with four proposed variants, backup and the budget."""

import zipfile

import pypdfium2
import pytest

from designer.cli.main import main

pytestmark = pytest.mark.slow


def test_the_fullest_summary_fits_one_page_in_czech_and_the_options_say_what_else_was_tried(tmp_path):
    inventory = tmp_path / "vms.csv"
    rows = [f"{tier}{number},4,32,400,{tier}" for tier in ("Gold", "Silver", "Test") for number in (1, 2)]
    inventory.write_text("\n".join(["Name,vCPU,RAM (GiB),Disk (GiB),Tier", *rows]), encoding="utf-8")
    imported, proposed, output = (str(tmp_path / name) for name in ("a.geocluster", "b.geocluster", "hld.pdf"))
    tiers = ["--tier", "Gold=900,0", "--tier", "Silver=14400,900", "--tier", "Test=backup"]
    main(["import", str(inventory), "-o", imported, "--nodes", "auto", "--storage", "any", "--era", "2025"])
    main(["update", imported, "-o", proposed, *tiers, "--backup", "days=30", "--propose"])

    assert main(["report", proposed, "-o", output, "--budget", "--language", "cs"]) == 0

    with pypdfium2.PdfDocument(output) as pdf:
        pages = [" ".join(page.get_textpage().get_text_range().split()) for page in pdf]
    for expected in ("1 Shrnutí", "Orientační rozpočet", "Ransomware", "Požadované rozhodnutí"):
        assert expected in pages[2]
    for expected in ("Kam jdou peníze", "Proč toto úložiště", "Další zvažované možnosti", "Plan volumes"):
        assert expected in " ".join(pages[3:])


def test_export_adds_the_slides_with_the_budget_and_leaves_the_project_alone(tmp_path):
    project = tmp_path / "a.geocluster"
    main(["new", str(project), "--nodes", "1+0", "--era", "2025", "--vms", "1"])
    stored = project.read_bytes()

    assert main(["export", str(project), "-o", str(tmp_path / "out"), "--slides", "--budget"]) == 0

    assert len(list((tmp_path / "out").iterdir())) == 9
    with zipfile.ZipFile(tmp_path / "out" / "slides.pptx") as slides:
        assert any(b"The indicative budget is" in slides.read(name) for name in slides.namelist())
    assert project.read_bytes() == stored
